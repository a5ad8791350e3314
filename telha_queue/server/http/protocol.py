"""uvicorn's HTTP/1 protocol with limits on connections and headers, and timeouts for slow clients.

Without the timeouts, clients that send very slowly or never read could occupy every connection.
"""

from __future__ import annotations

import asyncio
import re
from typing import Any

import h11
from uvicorn.protocols.http.h11_impl import H11Protocol

MAX_HEADER_BYTES = 64 * 1024
MAX_HEADER_LINES = 256
_END_OF_HEADERS = re.compile(rb"\n\r?\n")


class _BoundedConnection(h11.Connection):
    """Checks the request headers before parsing them. h11 limits their size only while they are incomplete."""

    def next_event(self) -> Any:
        if self.their_state is h11.IDLE:
            data, _ = self.trailing_data
            end = _END_OF_HEADERS.search(data)
            if end and (end.start() > MAX_HEADER_BYTES or data.count(b"\n", 0, end.start()) > MAX_HEADER_LINES):
                raise h11.RemoteProtocolError("the request headers are too large")
        return super().next_event()


def bounded_protocol(max_connections: int, header_secs: float, idle_secs: float) -> type[asyncio.Protocol]:
    """Return a protocol class that enforces these limits."""

    class BoundedProtocol(H11Protocol):
        _header_timer: asyncio.TimerHandle | None = None
        _read_timer: asyncio.TimerHandle | None = None

        def connection_made(self, transport: Any) -> None:
            self.conn = _BoundedConnection(h11.SERVER, MAX_HEADER_BYTES)
            super().connection_made(transport)
            if len(self.connections) > max_connections:
                transport.abort()
            else:
                self._start_header_timer()

        def connection_lost(self, exc: Exception | None) -> None:
            self._stop_header_timer()
            self._stop_read_timer()
            super().connection_lost(exc)

        def data_received(self, data: bytes) -> None:
            super().data_received(data)
            if self.cycle is not None and not self.cycle.response_complete:
                self._stop_header_timer()  # The headers are complete.
            elif self._header_timer is None and self.timeout_keep_alive_task is None:
                self._start_header_timer()  # The next request has begun to arrive.

        def pause_writing(self) -> None:
            super().pause_writing()
            self._read_timer = self.loop.call_later(idle_secs, self.transport.abort)  # Cancelled if the client reads.

        def resume_writing(self) -> None:
            self._stop_read_timer()
            super().resume_writing()

        def _stop_read_timer(self) -> None:
            if self._read_timer is not None:
                self._read_timer.cancel()
                self._read_timer = None

        def _start_header_timer(self) -> None:
            self._header_timer = self.loop.call_later(header_secs, self.transport.abort)

        def _stop_header_timer(self) -> None:
            if self._header_timer is not None:
                self._header_timer.cancel()
                self._header_timer = None

    return BoundedProtocol
