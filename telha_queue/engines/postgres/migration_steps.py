"""Runs the steps of an upgrade that lock existing tables, without blocking writers.

The catalog shows which steps are pending, so any process can continue after another one was killed.
"""

from __future__ import annotations

import math
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from functools import partial
from typing import TypeVar

from telha_queue._internal.platform import after_fork
from telha_queue.engines.postgres.address import Address
from telha_queue.engines.postgres.failures import ROLLED_BACK, sqlstate
from telha_queue.engines.postgres.migration_script import HAS_LZ4, LOCK_TIMEOUT, NAMESPACE, Step, steps
from telha_queue.engines.postgres.session import OwnedSession, Session, log
from telha_queue.engines.postgres.timeouts import KEEPALIVES, NO_TIME_LIMITS, set_statement
from telha_queue.errors import JobError, TooBusy

T = TypeVar("T")

CONNECT_WAIT_SECS = 2
"""How long `connect` waits for the steps before it leaves them to a thread."""
_FIRST_PAUSE_SECS = 0.05
_MAX_PAUSE_SECS = 2
_LOCK_CONFLICTS = ("55P03", *ROLLED_BACK)

# A compression method that an administrator has chosen is left alone.
_RELATIONS = f"""
SELECT relname::text, coalesce(indisvalid, relreplident = 'f') FROM pg_class LEFT JOIN pg_index ON indexrelid = oid
WHERE relnamespace = {NAMESPACE}
UNION ALL SELECT relname || '.' || attname, attcompression <> '' OR NOT {HAS_LZ4}
FROM pg_class JOIN pg_attribute ON attrelid = oid
WHERE relnamespace = {NAMESPACE} AND relkind = 'r' AND attlen < 0"""
# Two concurrent builds on one table deadlock. A build continues on the server after its client has been killed.
_TAKE_TURN = f"""
SELECT pg_try_advisory_xact_lock(hashtextextended('telha steps {{schema}}', 0)) AND NOT EXISTS (
    SELECT FROM pg_stat_progress_create_index JOIN pg_class ON oid = relid
    WHERE datname = current_database() AND relnamespace = {NAMESPACE}
)"""
# Writers queue up behind a request for an exclusive lock, so none is made while a long transaction would block it.
# Other roles' start times are hidden, so this watches whether the present holders end. Autovacuum yields when asked.
_AWAIT_HOLDERS = """
DO $$
DECLARE
    v_holders text[];
BEGIN
    FOR attempt IN 1 .. 10 LOOP
        v_holders := ARRAY(
            SELECT virtualtransaction FROM pg_locks
            WHERE database = (SELECT oid FROM pg_database WHERE datname = current_database())
                AND relation = '{table}'::regclass AND mode <> 'ShareUpdateExclusiveLock'
                AND (v_holders IS NULL OR virtualtransaction = ANY (v_holders))
        );
        IF v_holders = '{}' THEN
            RETURN;
        END IF;
        PERFORM pg_sleep(0.025);
    END LOOP;
    RAISE lock_not_available USING MESSAGE = 'a long transaction is using {table}';
END $$"""

_sessions: set[OwnedSession] = set()


def pending(session: Session) -> list[Step]:
    """Return the steps that the schema lacks."""
    is_done: dict[str, bool] = dict(session.execute(_RELATIONS))
    if "job" not in is_done:  # a copy is in progress
        return []
    return [step for step in steps() if (step.name in is_done if step.action == "DROP" else not is_done.get(step.name))]


def finish(address: Address, patience_secs: float) -> None:
    """Run the pending steps, or wait for the process that is running them.

    An index build waits for older transactions without a limit. Raises TooBusy if a table stays locked for
    `patience_secs`, unless only optional steps remain.
    """
    try:
        while not retry_while_locked(partial(_try_to_finish, address), patience_secs):
            time.sleep(_FIRST_PAUSE_SECS * 10)
    except TooBusy as error:
        with _session(address) as session:
            if not all(step.is_optional for step in pending(session)):
                raise
        log.warning("the schema is usable, but lz4 is not enabled yet; run telha migrate again later: %s", error)


def finish_in_background(address: Address) -> None:
    """Run the pending steps in a thread, unless another process is running them.

    Waits briefly, and only for the first attempt: a table that it finds locked may stay so for hours.
    """
    found_lock = threading.Event()

    def attempt() -> None:
        try:
            _try_to_finish(address)
        except JobError as error:
            if sqlstate(error) in _LOCK_CONFLICTS:
                found_lock.set()
            raise

    def run() -> None:
        try:
            retry_while_locked(attempt, math.inf)
        except JobError as error:
            log.warning("the schema upgrade is incomplete; run telha migrate as the schema's owner: %s", error)

    thread = threading.Thread(target=run, name="telha-migrate", daemon=True)
    thread.start()
    deadline = time.monotonic() + CONNECT_WAIT_SECS
    while thread.is_alive() and not found_lock.is_set() and time.monotonic() < deadline:
        thread.join(_FIRST_PAUSE_SECS)
    if thread.is_alive():
        log.info("%s: finishing the schema upgrade in the background", address.name)


def retry_while_locked(work: Callable[[], T], patience_secs: float) -> T:
    """Call `work` until it gets its locks, with pauses in which writers catch up."""
    deadline, pause_secs = time.monotonic() + patience_secs, _FIRST_PAUSE_SECS
    while True:
        try:
            return work()
        except JobError as error:
            if sqlstate(error) not in _LOCK_CONFLICTS or time.monotonic() >= deadline:
                raise
        time.sleep(pause_secs)
        pause_secs = min(2 * pause_secs, _MAX_PAUSE_SECS)


def _try_to_finish(address: Address) -> bool:
    # CONCURRENTLY cannot run in a transaction and a pooler loses session locks, so a second connection holds the lock.
    with _session(address) as guard:
        guard.script(f"BEGIN; {NO_TIME_LIMITS}; {set_statement(KEEPALIVES, is_local=True)}")
        [(has_turn,)] = guard.execute(_TAKE_TURN)
        if has_turn:
            guard.script("SELECT")  # drops the previous statement's snapshot, for which a build would wait
            with _session(address) as session:
                if session.is_direct:
                    session.script(NO_TIME_LIMITS.replace("true", "false") + "; SET lock_timeout = 0")
                for step in sorted(pending(session), key=lambda step: step.is_optional):  # those may wait for hours
                    _run(session, step)
        guard.script("COMMIT")
    return bool(has_turn)


def _run(session: Session, step: Step) -> None:
    if step.action == "ALTER":
        table = "{schema}." + step.name.partition(".")[0]
        session.script(_AWAIT_HOLDERS.replace("{table}", table))
        # The first lock blocks no writer, so it can wait until autovacuum yields.
        lock = f"LOCK TABLE {table} IN SHARE UPDATE EXCLUSIVE MODE;"
        session.script(f"BEGIN; SET LOCAL lock_timeout = '3s'; {lock} {LOCK_TIMEOUT} {step.sql} COMMIT")
        return
    session.script(f"DROP INDEX CONCURRENTLY IF EXISTS {{schema}}.{step.name}")  # a failed build leaves an invalid one
    if step.action == "CREATE":
        session.script(step.sql.replace("CREATE INDEX", "CREATE INDEX CONCURRENTLY", 1))


@contextmanager
def _session(address: Address) -> Iterator[OwnedSession]:
    with closing(OwnedSession(address)) as session:
        session.timeout_secs = math.inf
        try:
            _sessions.add(session)
            yield session
        finally:
            _sessions.discard(session)


def _abandon_sessions() -> None:
    """Keep a forked child from holding the lock after its parent has exited."""
    while _sessions:
        _sessions.pop().abandon()


after_fork(_abandon_sessions)
