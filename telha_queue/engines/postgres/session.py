"""Runs statements on one connection.

This uses psycopg's libpq wrapper instead of cursors. That gives each statement a timeout, and works the same on an
application's connection, whatever its row factory and adapters, and whether it is blocking or asynchronous.
"""

from __future__ import annotations

import logging
import math
import os
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

import psycopg
from psycopg.adapt import Transformer
from psycopg.pq import ConnStatus, ExecStatus, Format, TransactionStatus
from psycopg.pq.abc import PGconn, PGresult

from telha_queue._internal.green import wait_for_socket
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue.engines.postgres import failures
from telha_queue.engines.postgres.address import Address
from telha_queue.engines.postgres.parameters import encode
from telha_queue.errors import ConfigError, JobError, ServerUnreachable

Rows = list[tuple[Any, ...]]

log = logging.getLogger("telha_queue.postgres")

SIGNAL_CHECK_SECS = 0.05
"""Longest uninterrupted wait of the main thread. A signal that another thread receives does not end its wait."""
_MIN_SERVER_VERSION = 15
_CANCEL_SECS = 1
_SETUP_SECS = 30
_SETTINGS = """
SELECT pg_backend_pid(), current_setting('transaction_read_only'), current_setting('transaction_isolation'),
    current_setting('synchronous_commit')
"""


class Session:
    """A connection that one thread uses at a time. Its methods raise the queue's errors."""

    is_direct = False
    """No pooler is in between, so prepared statements and LISTEN work."""

    def __init__(self, pgconn: PGconn, address: Address) -> None:
        self.pgconn = pgconn
        self.timeout_secs = math.inf
        """How long a statement may take."""
        self._address = address
        self._loader = Transformer()
        self._prepared: dict[str, bytes] = {}

    def execute(self, sql: str, parameters: Sequence[Any] = (), prepare: bool = False) -> Rows:
        """Run one statement and return its rows."""
        values, formats = encode(parameters)
        if prepare and self.is_direct:
            name = self._prepared.get(sql) or self._prepare(sql)
            result = self._exchange(self.pgconn.send_query_prepared, name, values, formats, Format.BINARY)
        else:
            text = self._address.sql(sql).encode()
            result = self._exchange(self.pgconn.send_query_params, text, values, None, formats, Format.BINARY)
        if not result.ntuples:
            return []
        self._loader.set_pgresult(result)
        rows: Rows = self._loader.load_rows(0, result.ntuples, tuple)
        result.clear()  # the loader would otherwise keep a large result in memory
        return rows

    def script(self, sql: str) -> bytes | None:
        """Run statements without parameters in one round trip, and return the command tag of the last one."""
        return self._exchange(self.pgconn.send_query, self._address.sql(sql).encode()).command_status

    def _prepare(self, sql: str) -> bytes:
        name = b"telha_" + os.urandom(8).hex().encode()
        self._exchange(self.pgconn.send_prepare, name, self._address.sql(sql).encode())
        self._prepared[sql] = name
        return name

    def _exchange(self, send: Callable[..., None], *arguments: Any) -> PGresult:
        try:
            send(*arguments)
            results = self._receive(time.monotonic() + self.timeout_secs)
            for result in results:
                if result.status == ExecStatus.FATAL_ERROR:
                    error = psycopg.errors.error_from_result(result)
                    is_lost = self.pgconn.status == ConnStatus.BAD or not error.sqlstate
                    raise psycopg.OperationalError(str(error)) if is_lost else error
            return results[-1]
        except psycopg.Error as error:
            raise failures.translate(error, self._address.name) from None
        except BaseException:
            if self.pgconn.transaction_status == TransactionStatus.ACTIVE:
                self._interrupt()
            raise

    def _receive(self, deadline: float) -> list[PGresult]:
        pgconn = self.pgconn
        while pgconn.flush():
            self._wait(deadline, is_writing=True)
        results: list[PGresult] = []
        while True:
            while pgconn.is_busy():
                self._wait(deadline, is_writing=False)
            if (result := pgconn.get_result()) is None:
                return results
            results.append(result)

    def _wait(self, deadline: float, is_writing: bool) -> None:
        is_last_chance = time.monotonic() > deadline  # the reply may have arrived while this process was stopped
        wait_for_socket(self.pgconn.socket, is_writing, int(1000 * SIGNAL_CHECK_SECS))
        self.pgconn.consume_input()
        if is_last_chance and self.pgconn.is_busy():
            raise ServerUnreachable(
                f"{self._address.name}: no reply within {self.timeout_secs:g} s; "
                "the server may be down, or waiting for a lock or a synchronous standby"
            )

    def _interrupt(self) -> None:
        """Cancel the running statement. If it does not end promptly, close the connection."""
        with suppress(psycopg.Error, JobError):
            self.pgconn.get_cancel().cancel()
            self._receive(time.monotonic() + _CANCEL_SECS)
            return
        self.pgconn.finish()


class _Connection(psycopg.Connection[Any]):
    def __del__(self, *_: Any) -> None:
        """Omit psycopg's ResourceWarning: a forked child must drop inherited connections without closing them."""


class OwnedSession(Session):
    """A connection that the queue opened, to a primary, in autocommit mode."""

    def __init__(self, address: Address, **overrides: str) -> None:
        reserve_standard_descriptors()
        parameters: dict[str, Any] = address.parameters | overrides
        try:
            self.connection = _Connection.connect(autocommit=True, prepare_threshold=None, **parameters)
        except (psycopg.Error, UnicodeError, OSError) as error:
            raise failures.connection_error(error, address.name) from None
        super().__init__(self.connection.pgconn, address)
        self.timeout_secs = _SETUP_SECS
        try:
            self._set_up()
        except BaseException:
            self.close()
            raise

    def is_usable(self) -> bool:
        """Return whether the connection is idle and the server has not closed it. Needs no round trip."""
        if self.pgconn.transaction_status != TransactionStatus.IDLE:
            return False
        with suppress(psycopg.Error):
            self.pgconn.consume_input()  # the server's farewell message, if any
            self.pgconn.consume_input()  # the end of the stream
            return True
        return False

    def close(self) -> None:
        """Close the connection, which rolls back any open transaction. Idempotent."""
        self.connection.close()

    def abandon(self) -> None:
        """In a forked child, close the inherited socket without ending the parent's session."""
        with suppress(psycopg.Error, OSError), open(os.devnull, "rb") as null:
            os.dup2(null.fileno(), self.pgconn.socket, inheritable=False)  # libpq still knows the descriptor

    def _interrupt(self) -> None:
        with suppress(psycopg.Error):
            self.connection.cancel_safe(timeout=_CANCEL_SECS)
        self.close()  # a late cancellation must not hit another caller's statement

    def _set_up(self) -> None:
        name, version = self._address.name, self.pgconn.server_version // 10_000
        if version < _MIN_SERVER_VERSION:
            raise ConfigError(f"{name} runs PostgreSQL {version}; upgrade it to {_MIN_SERVER_VERSION} or later")
        [(pid, read_only, isolation, synchronous_commit)] = self.execute(_SETTINGS)
        if read_only == "on":
            raise ServerUnreachable(f"{name}: {failures.STANDBY}")
        self.is_direct = pid == self.pgconn.backend_pid  # a pooler announces a process id of its own
        if isolation != "read committed":
            self._require("default_transaction_isolation = 'read committed'")
        # Setting "on" again keeps a configuration reload from turning it off.
        if synchronous_commit == "off" or (synchronous_commit == "on" and self.is_direct):
            self._require("synchronous_commit = on")

    def _require(self, setting: str) -> None:
        if not self.is_direct:
            raise ConfigError(
                f"{self._address.name}: the queue needs {setting} and cannot set it through a pooler; "
                f"run ALTER ROLE ... SET {setting}"
            )
        self.script(f"SET {setting}")
