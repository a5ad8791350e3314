"""`Database`: the engine's access to PostgreSQL, with transactions and retries.

Statements use $1 placeholders, and `{schema}` for the queue's schema. See parameters.py for the parameter types.
"""

from __future__ import annotations

import math
import os
import threading
import time
import weakref
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from typing import Any, TypeVar

import psycopg

from telha_queue.engines.postgres import failures, migration
from telha_queue.engines.postgres.address import parse_url
from telha_queue.engines.postgres.clock import DatabaseClock
from telha_queue.engines.postgres.notifications import FINISHED, READY, Notifications
from telha_queue.engines.postgres.pool import Pool
from telha_queue.engines.postgres.session import OwnedSession, Rows, Session, log
from telha_queue.errors import ConfigError, JobError, ServerUnreachable, StorageError, StoreClosed, short_repr

T = TypeVar("T")

MAX_PATIENCE_SECS = 3600
"""Receipts must outlive the retries of a call."""
MIN_STATEMENT_SECS = 10
"""Time allowed for a statement even if `patience_secs` is less."""
MIN_POOL_WAIT_SECS = 0.5
_FIRST_PAUSE_SECS = 0.005
_MAX_PAUSE_SECS = 0.5
# The timeout frees the row locks of a client that has stopped.
_BEGIN = "BEGIN; SET LOCAL idle_in_transaction_session_timeout = '10s'"
_BEGIN_SNAPSHOT = """BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0"""


class _ThreadState(threading.local):
    session: Session | None = None
    """Set while the thread is in a transaction."""
    events: set[str]
    """The topics to publish when that transaction commits."""
    is_urgent = False


class Database:
    """The connections to one queue's schema. Thread-safe; a forked child opens its own connections.

    `checks_clock` is false if the queue has an injected clock, whose times the database must not reject.
    """

    def __init__(
        self,
        url: str,
        *,
        patience_secs: float = 30,
        checks_clock: bool = True,
        create: bool = True,
        checks_schema: bool = True,
        is_copy_target: bool = False,
    ) -> None:
        if type(patience_secs) not in (int, float) or not patience_secs >= 0:
            raise ConfigError(f"patience_secs must be a number of at least 0, not {short_repr(patience_secs)}")
        self.address = parse_url(url)
        self.name, self.schema, self.sql = self.address.name, self.address.schema, self.address.sql
        self.patience_secs = min(patience_secs, MAX_PATIENCE_SECS)
        self.checks_clock = checks_clock
        self.clock = DatabaseClock()
        self.failure: str | None = None
        """Why the latest attempt to reach the server failed, or None if it succeeded."""
        self._is_closed = False
        self._has_logged_outage = False
        self._fork_callbacks: list[Callable[[], object]] = []
        self._start()
        _databases.add(self)
        try:
            self.dbname: str = self.read("SELECT current_database()")[0][0]
            if not is_copy_target:
                self.run(lambda session: migration.reject_unfinished_copy(session, self.address))
            if checks_schema:
                self.run(lambda session: migration.require_current(session, self.address, create))
        except BaseException:
            self.close()
            raise

    # Statements

    def read(self, sql: str, params: Sequence[Any] = (), *, prepare: bool = False) -> Rows:
        """Run a statement, in this thread's transaction if it has one. `prepare` is for frequent statements."""
        if (session := self._thread.session) is not None:
            return session.execute(sql, params, prepare)
        return self.run(lambda session: session.execute(sql, params, prepare))

    def write(self, sql: str, params: Sequence[Any] = (), *, prepare: bool = False) -> Rows:
        """Like `read`. The statement is resent after a lost connection, so it must be idempotent or have a receipt."""
        if (session := self._thread.session) is not None:
            return session.execute(sql, params, prepare)
        return self.run(lambda session: session.execute(sql, params, prepare), writes=True)

    def run(self, work: Callable[[Session], T], *, writes: bool = False) -> T:
        """Call `work` with a pooled connection, and again after transient errors for up to `patience_secs`.

        Once the reply to a write is lost, every error is a StorageError with the outcome "unknown".
        """
        deadline, pause_secs, is_in_doubt = time.monotonic() + self.patience_secs, 0.0, False

        def attempt(session: Session) -> T:
            nonlocal is_in_doubt
            session.timeout_secs = max(self.patience_secs, MIN_STATEMENT_SECS)
            self.failure, self._has_logged_outage = None, False
            try:
                return work(session)
            except ServerUnreachable as error:
                is_in_doubt |= writes and failures.sqlstate(error) != failures.READ_ONLY
                raise

        while True:
            try:
                self.require_open()
                wait_secs = max(deadline - time.monotonic(), MIN_POOL_WAIT_SECS)
                return self._pool.run(attempt, wait_secs, self._thread.is_urgent)
            except JobError as error:
                if isinstance(error, ServerUnreachable):
                    self.failure = str(error)
                elif failures.sqlstate(error) == failures.CLOCK_REFUSED:
                    self._resync()
                if not failures.is_transient(error) or time.monotonic() >= deadline:
                    if is_in_doubt:
                        raise _with_unknown_outcome(error) from None
                    raise
                if pause_secs and not self._has_logged_outage:
                    self._has_logged_outage = True
                    log.warning("%s; retrying for up to %g s", str(error), self.patience_secs)
            time.sleep(max(min(pause_secs, deadline - time.monotonic()), 0))
            pause_secs = min(2 * pause_secs or _FIRST_PAUSE_SECS, _MAX_PAUSE_SECS)

    @contextmanager
    def connection(self) -> Iterator[psycopg.Connection[Any]]:
        """Open a separate psycopg connection in autocommit mode, for bulk work. Nothing is retried."""
        self.require_open()
        with closing(OwnedSession(self.address)) as session:
            try:
                yield session.connection
            except psycopg.Error as error:
                raise failures.translate(error, self.name) from None

    def urgently(self, work: Callable[[], T]) -> T:
        """Call `work` with access to the reserved connection, so that a busy pool cannot delay heartbeats."""
        try:
            self._thread.is_urgent = True
            return work()
        finally:
            self._thread.is_urgent = False

    # Transactions

    @property
    def in_transaction(self) -> bool:
        """Whether this thread's statements run in a transaction."""
        return self._thread.session is not None

    @property
    def is_borrowed(self) -> bool:
        """Whether that transaction is the application's, which may still roll back after the call returns."""
        return type(self._thread.session) is Session

    def transaction(self, work: Callable[[], T], *, snapshot: bool = False) -> T:
        """Run the statements of `work` in one transaction, or in a savepoint if one is already open.

        `work` is called again after a deadlock or a lost connection, even if COMMIT may have succeeded. A `snapshot`
        is read-only, sees one point in time and has no time limit.
        """
        if (session := self._thread.session) is not None:
            return _in_savepoint(session, work)
        events: set[str] = set()

        def attempt(session: Session) -> T:
            if snapshot:
                session.timeout_secs = math.inf
            try:
                session.script(_BEGIN_SNAPSHOT if snapshot else _BEGIN)
                result = self._bound_to(session, events, work)
                if session.script("COMMIT") != b"COMMIT":
                    raise StorageError(f"{self.name}: the transaction was rolled back after a failed statement")
            except BaseException:
                with suppress(JobError):
                    session.script("ROLLBACK")
                raise
            return result

        result = self.run(attempt, writes=not snapshot)
        self.notify(ready=READY in events, finished=FINISHED in events)
        return result

    def borrow(self, session: Session, work: Callable[[], T], notifies: bool) -> T:
        """Run the statements of `work` in a savepoint of the application's transaction. Nothing is retried."""
        events: set[str] = set()

        def attempt() -> T:
            result = self._bound_to(session, events, work)
            if notifies and events:
                self.notifications.send(session, events)
            return result

        return _in_savepoint(session, attempt)

    def notify(self, *, ready: bool = False, finished: bool = False) -> None:
        """Wake the waiters of all processes after a write. In a transaction, this takes effect when it commits."""
        publish = self.notifications.publish if self._thread.session is None else self._thread.events.add
        if ready:
            publish(READY)
        if finished:
            publish(FINISHED)

    def _bound_to(self, session: Session, events: set[str], work: Callable[[], T]) -> T:
        try:
            self._thread.events, self._thread.session = events, session
            return work()
        finally:
            self._thread.session = None

    # Lifetime

    def require_open(self) -> None:
        """Raise StoreClosed after `close`."""
        if self._is_closed:
            raise StoreClosed

    def reopen(self) -> None:
        """Replace the idle connections and check the schema again."""
        self._pool.disconnect_idle()
        self.run(lambda session: migration.require_current(session, self.address, create=False))

    def close(self) -> None:
        """Wake waiters, wait for running statements and disconnect. Idempotent."""
        self._is_closed = True
        self._finalizer.detach()
        self.notifications.close()
        self._pool.close()

    def after_fork(self, callback: Callable[[], object]) -> None:
        """Call `callback` in every forked child, before it uses the queue."""
        self._fork_callbacks.append(callback)

    def _resync(self) -> None:
        self.clock.invalidate()
        with suppress(JobError):
            self._pool.run(lambda session: None, 0)

    def _start(self) -> None:
        self._thread = _ThreadState()
        self._pool = Pool(self.address, self.clock)
        self.notifications = Notifications(self.address, self._pool)
        self._finalizer = weakref.finalize(self, self.notifications.stop)  # the threads keep the connections alive
        self._finalizer.atexit = False

    def _restart_in_child(self) -> None:
        self._finalizer.detach()
        self._pool.abandon()
        self.notifications.abandon()
        self._start()
        for callback in self._fork_callbacks:
            callback()


def _in_savepoint(session: Session, work: Callable[[], T]) -> T:
    session.script("SAVEPOINT telha")
    try:
        result = work()
    except BaseException:
        with suppress(JobError):
            session.script("ROLLBACK TO telha; RELEASE telha")
        raise
    session.script("RELEASE telha")
    return result


def _with_unknown_outcome(error: JobError) -> StorageError:
    if not isinstance(error, StorageError):  # the other types promise that nothing was changed
        error = StorageError(f"the reply to a write was lost, and resending it failed: {error}")
    error.outcome = "unknown"
    return error


_databases: weakref.WeakSet[Database] = weakref.WeakSet()


def _restart_all() -> None:
    for database in list(_databases):
        database._restart_in_child()


os.register_at_fork(after_in_child=_restart_all)
