"""Runs the engine's statements on an application's asyncpg connection."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Coroutine, Sequence
from concurrent import futures
from contextlib import suppress
from io import BytesIO
from typing import Any, TypeVar

import asyncpg
import psycopg

from telha_queue.engines.postgres.address import Address
from telha_queue.engines.postgres.failures import translate
from telha_queue.engines.postgres.parameters import BOOLEAN, BYTEA
from telha_queue.engines.postgres.session import Rows, Session
from telha_queue.errors import InvalidArgument, JobError

T = TypeVar("T")

_CANCELLED = "57014"
_LOOP_CHECK_SECS = 1


class AsyncpgSession(Session):
    """Create it on the connection's event loop. Call `execute` and `script` in another thread, which they block."""

    def __init__(self, connection: Any, address: Address) -> None:
        self._connection = connection
        self._address = address
        self._loop = asyncio.get_running_loop()
        self._statement: asyncio.Task[Any] | None = None

    def execute(self, sql: str, parameters: Sequence[Any] = (), prepare: bool = False) -> Rows:
        return self._wait_for(self._fetch(self._address.sql(sql), parameters))

    def script(self, sql: str) -> bytes:
        tag: str = self._wait_for(self._connection.execute(self._address.sql(sql)))
        return tag.encode()

    def in_transaction(self) -> bool:
        """Return whether a transaction is open. Raises InvalidArgument if the connection cannot be used."""
        with suppress(asyncpg.InterfaceError):
            if not self._connection.is_closed():
                return bool(self._connection.is_in_transaction())
        raise InvalidArgument(
            "the connection is closed or back in its pool; pass the one that runs the application's transaction"
        )

    async def cancel(self) -> None:
        """Cancel the running `execute`, if any. A `script` always finishes, so that savepoints stay balanced."""
        if self._statement is not None:
            self._statement.cancel()

    async def _fetch(self, sql: str, parameters: Sequence[Any]) -> Rows:
        self._statement = asyncio.current_task()
        # An unnamed statement leaves nothing in a pooler's server session.
        statement = await self._connection.prepare(sql, name="", record_class=asyncpg.Record)
        values = [
            _unpack_array(value) if expected.kind == "array" and isinstance(value, bytes) else value
            for expected, value in zip(statement.get_parameters(), parameters, strict=True)
        ]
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
            raise self._error(str(error), None) from None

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
