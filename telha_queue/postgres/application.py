"""Runs queue writes in the application's own transaction. Supports SQLAlchemy and Django without importing them."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any, NoReturn, TypeVar

import psycopg
from psycopg.pq import PipelineStatus, TransactionStatus

from telha_queue.engines.postgres.clock import TIME_QUERY
from telha_queue.engines.postgres.database import IDENTITY_COLUMNS, Database
from telha_queue.engines.postgres.failures import translate
from telha_queue.engines.postgres.session import Session
from telha_queue.errors import InvalidArgument, InvalidType, UnsupportedByEngine
from telha_queue.queue import Queue

T = TypeVar("T")
Runner = Callable[[Callable[[], Any]], Any]
AnyConnection = psycopg.Connection[Any] | psycopg.AsyncConnection[Any]

START_TRANSACTION = "SELECT"
"""Any statement makes psycopg, or SQLAlchemy on asyncpg, begin a transaction with the application's settings."""
NO_TRANSACTION = (
    "the connection is in autocommit mode and has no open transaction; "
    "enqueue inside connection.transaction() or Django's atomic(), or omit using()"
)
_SETTINGS = f"SELECT {IDENTITY_COLUMNS}, current_setting('transaction_isolation')"
_ONLY_WRITES = "using() supports enqueue, enqueue_many, enqueue_chained and transaction; use the queue for other calls"


class TransactionalQueue(Queue):
    """The result of `Queue.using`. It owns no resources, so it is cheap to create and need not be closed."""

    def __init__(self, queue: Queue, run: Runner) -> None:
        self._engine: Any = _TransactionalEngine(queue._engine, run)
        self._past_ttls_us = queue._past_ttls_us
        self._use_config(queue.config)
        self._now_us = queue._now_us
        self._named_scopes = queue._named_scopes

    def close(self) -> None:
        """Do nothing: the queue and the connection stay open."""

    def _fsync(self) -> None:
        """Do nothing: the application's commit makes the write durable."""

    def _unsupported(self, *args: object, **kwargs: object) -> NoReturn:
        raise UnsupportedByEngine(_ONLY_WRITES)

    keeper = start_reaper = last_seen_us = reap_expired = using = _unsupported


class _TransactionalEngine:
    def __init__(self, engine: Any, run: Runner) -> None:
        self._engine = engine
        self._run = run
        # Committed separately: an uncommitted name would block every other producer of that scope.
        self.set_scope_name = engine.set_scope_name

    def __getattr__(self, name: str) -> Callable[..., Any]:
        if name not in ("enqueue", "enqueue_many", "transact"):
            raise UnsupportedByEngine(_ONLY_WRITES)
        return lambda *args: self._run(partial(getattr(self._engine, name), *args))


def run_blocking(database: Database, source: object, notifies: bool, work: Callable[[], T]) -> T:
    """Call `work` in the current transaction of a blocking connection or session."""
    connection = driver_connection(source)
    if not isinstance(connection, psycopg.Connection):
        raise wrong_type(connection, "a psycopg 3 Connection")
    if needs_begin(connection):
        try:
            connection.execute(START_TRANSACTION, prepare=False)
        except psycopg.Error as error:
            raise translate(error, database.name) from None
    with connection.lock:
        return run_locked(database, Session(connection.pgconn, database.address), notifies, work)


def driver_connection(source: Any) -> Any:
    """Return the driver's connection that carries the current transaction of `source`."""
    if hasattr(source, "ensure_connection"):  # Django
        source.validate_no_broken_transaction()
        source.ensure_connection()
        source = source.connection
    elif hasattr(source, "get_bind") and not is_async_session(source):  # a SQLAlchemy session
        source = source.connection()
    if hasattr(source, "exec_driver_sql") and not hasattr(source, "sync_connection"):  # a SQLAlchemy connection
        if not source.in_transaction():
            source.begin()  # otherwise its commit() would do nothing
        source = source.connection.driver_connection
    return source


def wrong_type(connection: object, expected: str) -> InvalidType:
    """Return the error for a connection that the call cannot use."""
    return InvalidType(
        f"connection must be {expected}, or a SQLAlchemy or Django connection or session that uses one, "
        f"not {type(connection).__module__}.{type(connection).__name__}; blocking connections go with connect, "
        "and asynchronous ones, also of asyncpg, with connect_async or a task's enqueue_async; "
        "pass a session or connection, not its factory, engine or pool"
    )


def is_async_session(source: object) -> bool:
    """Return whether `source` is SQLAlchemy's AsyncSession or async_scoped_session."""
    return hasattr(source, "get_bind") and hasattr(source, "stream_scalars")


def needs_begin(connection: AnyConnection) -> bool:
    """Return whether the transaction has yet to start. Raises InvalidArgument if the connection cannot be used."""
    if connection.closed:
        raise InvalidArgument("the connection is closed; pass the one that runs the application's transaction")
    if connection.pgconn.pipeline_status != PipelineStatus.OFF:
        raise InvalidArgument("the connection is in pipeline mode; enqueue outside the pipeline block")
    is_idle = connection.pgconn.transaction_status == TransactionStatus.IDLE
    if is_idle and connection.autocommit:
        raise InvalidArgument(NO_TRANSACTION)
    return is_idle


def run_locked(database: Database, session: Session, notifies: bool, work: Callable[[], T]) -> T:
    """Call `work` in an open transaction. Requires the connection's lock."""
    database.require_open()
    [(name, started_at, isolation)] = session.execute(_SETTINGS)
    if name != (own_name := database.identity[0]):
        raise InvalidArgument(
            f"the connection uses database {name.decode()!r}, but the queue is in {own_name.decode()!r}; "
            "they must be the same"
        )
    if started_at != database.identity[1] and started_at != database.identify()[1]:
        raise InvalidArgument(
            f"the connection leads to another PostgreSQL server than the queue's, {database.name}; "
            "pass a connection to the same primary"
        )
    if isolation != "read committed":  # an older snapshot could miss the holder of a key
        raise InvalidArgument(f"the transaction's isolation level must be READ COMMITTED, not {isolation.upper()}")
    if database.clock.is_stale():
        database.clock.sync(lambda: session.execute(TIME_QUERY)[0][0])
    return database.borrow(session, work, notifies)
