"""Runs the engine's statements on an application's asyncpg connection."""

from __future__ import annotations

import asyncio
import re
import threading
from collections.abc import Coroutine, Sequence
from concurrent import futures
from contextlib import suppress
from io import BytesIO
from typing import Any, Self, TypeVar

import asyncpg
import psycopg

from telha_queue.engines.postgres.database import RELEASE_SAVEPOINT, UNDO_SAVEPOINT, Database, with_unknown_outcome
from telha_queue.engines.postgres.failures import translate
from telha_queue.engines.postgres.parameters import BOOLEAN, BYTEA
from telha_queue.engines.postgres.session import Rows, Session
from telha_queue.errors import InvalidArgument, JobError, StorageError
from telha_queue.facade.caller_transaction import ENDED, CallerTransaction

T = TypeVar("T")

_CANCELLED = "57014"
_LOOP_CHECK_SECS = 1
_BEGIN_COMMAND = re.compile(r"\s*(BEGIN|START)\b", re.IGNORECASE)
_ENDING_COMMAND = re.compile(r"\s*(ABORT|COMMIT|END|RELEASE|ROLLBACK)\b", re.IGNORECASE)
_beginning: set[int] = set()
"""The ids of the connections in `begin`. Their BEGIN may be logged after another call has seen its effect."""


class AsyncpgSession(Session):
    """Create it on the connection's event loop. Call `execute` and `script` in another thread, which they block."""

    def __init__(self, connection: Any, caller: CallerTransaction) -> None:
        self._connection = connection
        self._caller = caller
        self._loop = asyncio.get_running_loop()
        self._statement: asyncio.Task[Any] | None = None
        self._saw_end = self._may_have_written = False
        self._had_begun = self.in_transaction() and id(connection) not in _beginning
        self._logged = getattr(connection, "_con", connection)  # a pool's proxy stops working when it is released
        if hasattr(self._logged, "add_query_logger"):  # since asyncpg 0.29
            self._logged.add_query_logger(self._note_end)

    def for_database(self, database: Database) -> Self:
        """Set the queue whose statements this runs."""
        self._address = database.address
        return self

    def close(self) -> None:
        """Stop watching the connection."""
        if hasattr(self._logged, "remove_query_logger"):
            self._logged.remove_query_logger(self._note_end)

    def execute(self, sql: str, parameters: Sequence[Any] = (), prepare: bool = False) -> Rows:
        return self._wait_for(self._fetch(self._address.sql(sql), parameters))

    def script(self, sql: str) -> bytes:
        tag: str = self._wait_for(self._script(self._address.sql(sql)))
        return tag.encode()

    def in_transaction(self) -> bool:
        """Return whether a transaction is open. Raises InvalidArgument if the connection cannot be used."""
        with suppress(asyncpg.InterfaceError):
            if not self._connection.is_closed():
                return bool(self._connection.is_in_transaction())
        raise InvalidArgument(
            "the connection is closed or back in its pool; pass the one that runs the application's transaction"
        )

    async def begin(self, source: Any) -> None:
        """Make a SQLAlchemy connection send BEGIN, as any statement does."""
        _beginning.add(id(self._connection))
        try:
            await source.exec_driver_sql("SELECT")
        finally:
            _beginning.discard(id(self._connection))

    async def cancel(self) -> None:
        """Cancel the running `execute`, if any. A `script` always finishes, so that savepoints stay balanced."""
        if self._statement is not None:
            self._statement.cancel()

    def _note_end(self, logged: Any) -> None:
        """Notice the end of the transaction or of a savepoint, even if another begins before our next statement."""
        if logged.query not in (RELEASE_SAVEPOINT, UNDO_SAVEPOINT) and _ENDING_COMMAND.match(logged.query):
            self._saw_end = True
        if self._had_begun and _BEGIN_COMMAND.match(logged.query):  # an end that was already in progress is not logged
            self._saw_end = True

    def _require_current(self) -> None:
        if (
            self._saw_end
            or self._caller.has_ended()
            or self._logged.is_closed()
            or not self._logged.is_in_transaction()
        ):
            raise StorageError(ENDED, outcome="unknown") if self._may_have_written else InvalidArgument(ENDED)

    async def _script(self, sql: str) -> Any:
        self._require_current()
        self._may_have_written = True  # the first script is the savepoint
        return await self._connection.execute(sql)

    async def _fetch(self, sql: str, parameters: Sequence[Any]) -> Rows:
        self._statement = asyncio.current_task()
        self._require_current()
        # An unnamed statement leaves nothing in a pooler's server session.
        statement = await self._connection.prepare(sql, name="", record_class=asyncpg.Record)
        values = [
            _unpack_array(value) if expected.kind == "array" and isinstance(value, bytes) else value
            for expected, value in zip(statement.get_parameters(), parameters, strict=True)
        ]
        self._require_current()
        return [*map(tuple, await statement.fetch(*values))]

    def _wait_for(self, coroutine: Coroutine[Any, Any, T]) -> T:
        future = asyncio.run_coroutine_threadsafe(coroutine, self._loop)
        ended = threading.Event()  # futures.wait would miss a cancellation
        future.add_done_callback(lambda _: ended.set())
        while not ended.wait(_LOOP_CHECK_SECS):
            if not self._loop.is_running():  # otherwise this thread would keep the process from exiting
                future.cancel()
        try:
            return future.result()
        except (futures.CancelledError, TimeoutError):
            raise self._error("the call was cancelled, or exceeded command_timeout", _CANCELLED) from None
        except asyncpg.PostgresError as error:
            raise self._error(error.args[0], error.sqlstate) from None  # str() would add row data
        except (asyncpg.InterfaceError, asyncpg.InternalClientError, OSError) as error:
            failure = self._error(str(error), None)  # the application's COMMIT may be what occupies the connection
            raise (with_unknown_outcome(failure) if self._may_have_written else failure) from None

    def _error(self, message: str, sqlstate: str | None) -> JobError:
        error = psycopg.OperationalError(message)
        error.sqlstate = sqlstate
        return translate(error, self._address.name)


def _unpack_array(packed: bytes) -> list[Any]:
    """Undo `bytea_array` or `array_of`, because asyncpg cannot send an array that is already encoded."""
    read = BytesIO(packed).read

    def integer(size: int = 4) -> int:
        return int.from_bytes(read(size), signed=True)

    def value(oid: int) -> Any:
        if (size := integer()) < 0:
            return None
        if oid == BYTEA:
            return read(size)
        if oid == element_oid:  # a composite value
            return tuple([value(integer()) for _ in range(integer())])
        return bool(integer(size)) if oid == BOOLEAN else integer(size)

    _, _, element_oid, count, _ = (integer() for _ in range(5))
    return [value(element_oid) for _ in range(count)]
