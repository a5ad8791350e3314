"""HTTP listener: runs uvicorn on an event loop in a dedicated thread, and bounds its connections."""

from __future__ import annotations

import asyncio
import re
import socket
import ssl
import sys
import threading
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any

import h11
import uvicorn
from uvicorn.protocols.http.h11_impl import H11Protocol

from telha_queue._internal.platform import unacknowledged_bytes
from telha_queue._internal.unix_socket import BACKLOG, SocketFile
from telha_queue.errors import ConfigError
from telha_queue.server.address import Address
from telha_queue.server.http.app import make_app
from telha_queue.server.http.request_guard import REST_OF_BODY, RequestGuard
from telha_queue.server.session import SessionFactory
from telha_queue.server.settings import ServerSettings
from telha_queue.server.sockets import listen

MAX_HEADER_BYTES = 64 * 1024
MAX_HEADER_LINES = 256
_JOINED_BODY_BYTES = 64 * 1024
"""A larger body is not copied just to share a write with its headers."""
_STREAM_GRACE_SECS = 0.5
_CLOSE_POLL_SECS = 0.1
_END_OF_HEADERS = re.compile(rb"\n\r?\n")

_CANCEL_SECS = 2
"""How long requests get to unwind after the grace period."""


class HttpListener:
    """Serves the application at one address."""

    def __init__(
        self,
        sessions: SessionFactory,
        address: Address,
        settings: ServerSettings,
        grpc_addresses: Callable[[], Iterable[str]],
    ) -> None:
        """`grpc_addresses` returns the addresses to suggest to a gRPC client that connects here by mistake."""
        self._address = address
        self.exposure = address.exposure
        self._file = None if address.path is None else SocketFile(address.path)
        self._header_secs = settings.header_secs
        tls = None if address.path or address.is_proxied else _ssl_context_factory(settings)
        self._scheme = "http" if tls is None else "https"
        self._app = make_app(sessions, address.exposure, settings)
        self._server = uvicorn.Server(
            uvicorn.Config(
                RequestGuard(self._app, self._app.state.auth, address, settings, grpc_addresses),
                http=bounded_protocol(settings.max_connections, settings.header_secs, settings.idle_secs),
                ws="none",
                loop="asyncio",
                lifespan="on",
                log_config=None,
                log_level="error",  # uvicorn warns about each malformed request, so a client could flood the log.
                access_log=False,
                proxy_headers=False,
                server_header=False,
                backlog=BACKLOG,
                timeout_keep_alive=max(1, round(settings.idle_secs)),
                ssl_context_factory=tls,
            )
        )
        self._thread: threading.Thread | None = None

    @property
    def address(self) -> str:
        """The listening address: a URL or `unix:PATH`."""
        return str(self._address) if self._address.path else f"{self._scheme}://{self._address}"

    def open(self) -> None:
        """Start serving in a thread. Raises ConfigError if the address cannot be bound."""
        try:
            sock = listen(self._address, self._file)
        except ConfigError as error:
            raise ConfigError(f"{error}; use --http HOST:PORT or --http none") from None
        if self._address.path is None:
            self._address = self._address._replace(port=sock.getsockname()[1])
        self._thread = threading.Thread(target=self._serve, args=(sock,), name="telha-http")
        self._thread.start()

    def close(self, grace_secs: float) -> None:
        """Stop accepting connections, and block until in-flight requests finish or the grace period ends."""
        self._app.state.auth.close()
        self._server.config.timeout_graceful_shutdown = grace_secs  # type: ignore[assignment]  # a float works too
        self._server.should_exit = True
        if self._thread is not None:
            # AnyIO may keep a cancelled stream or MCP call waiting for its thread, and the loop waits for that.
            self._thread.join(min(grace_secs + _CANCEL_SECS, threading.TIMEOUT_MAX))
        if self._file is not None:
            self._file.remove()

    def _serve(self, sock: socket.socket) -> None:
        with asyncio.Runner(loop_factory=lambda: _Loop(self._header_secs)) as runner:
            runner.run(self._server.serve([sock]))


class _Loop(asyncio.SelectorEventLoop):
    """Event loop that sets the TLS handshake timeout, which uvicorn does not expose."""

    def __init__(self, handshake_secs: float) -> None:
        selector = None
        if sys.platform == "win32":  # its default loop stops listening after one failed accept
            from telha_queue._internal.windows import UnboundedSelector

            selector = UnboundedSelector()
        super().__init__(selector)
        self._handshake_secs = handshake_secs

    async def create_server(self, *args: Any, **options: Any) -> asyncio.Server:
        if options.get("ssl") is not None:
            options["ssl_handshake_timeout"] = self._handshake_secs
        return await super().create_server(*args, **options)


def _ssl_context_factory(settings: ServerSettings) -> Callable[..., ssl.SSLContext] | None:
    """Return an SSL context factory for uvicorn, or None if no certificate is configured."""
    if settings.tls_cert is None:
        return None
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    try:
        context.load_cert_chain(settings.tls_cert, settings.tls_key)
    except (OSError, ssl.SSLError) as error:
        raise ConfigError(f"the certificate {settings.tls_cert} cannot be used: {error}") from None
    return lambda *_: context


def _is_delivered(transport: asyncio.Transport) -> bool:
    """Whether the peer has all output. After a close, input would make the kernel discard the rest.

    Where the system does not report that, it suffices that the kernel has the output, as for a connection without TLS.
    """
    sock = transport.get_extra_info("socket")
    return transport.get_write_buffer_size() == 0 and unacknowledged_bytes(sock) in (0, None)


def _has_short_body(response: h11.Response) -> bool:
    """False for a stream, whose client must get the headers at once."""
    fields = response.headers.raw_items()
    return any(name == b"content-length" and int(value) <= _JOINED_BODY_BYTES for name, value in fields)


class _BoundedConnection(h11.Connection):
    """Checks the request headers before parsing them. h11 limits their size only while they are incomplete.

    It also sends a short response in one write, which saves a packet and wakes the client only once.
    """

    _unsent_headers = b""

    def send(self, event: Any) -> Any:
        data = super().send(event)
        if type(event) is h11.Response and _has_short_body(event):
            self._unsent_headers = data
            return b""
        if self._unsent_headers:
            data, self._unsent_headers = self._unsent_headers + (data or b""), b""
        return data

    def next_event(self) -> Any:
        if self.their_state is h11.IDLE:
            data, _ = self.trailing_data
            end = _END_OF_HEADERS.search(data)
            if end and (end.start() > MAX_HEADER_BYTES or data.count(b"\n", 0, end.start()) > MAX_HEADER_LINES):
                raise h11.RemoteProtocolError("the request headers are too large")
        return super().next_event()


def bounded_protocol(max_connections: int, header_secs: float, idle_secs: float) -> type[asyncio.Protocol]:
    """Return uvicorn's HTTP/1 protocol with limits on connections and headers, and timeouts for slow clients.

    Without the timeouts, clients that send very slowly or never read could occupy every connection.
    """

    class BoundedProtocol(H11Protocol):
        _header_timer: asyncio.TimerHandle | None = None
        _read_timer: asyncio.TimerHandle | None = None
        _close_timer: asyncio.TimerHandle | None = None
        _beneath_tls: asyncio.Transport | None = None

        def connection_made(self, transport: Any) -> None:
            self.conn = _BoundedConnection(h11.SERVER, MAX_HEADER_BYTES)
            super().connection_made(transport)
            with suppress(AttributeError):  # Only a TLS transport wraps another. asyncio has no public name for it.
                self._beneath_tls = transport._ssl_protocol._transport
            if len(self.connections) > max_connections:
                transport.abort()
            else:
                self._start_header_timer()

        def connection_lost(self, exc: Exception | None) -> None:
            # Any timer would keep the connection's buffers in memory.
            self._stop_header_timer()
            self._stop_read_timer()
            self._unset_keepalive_if_required()  # uvicorn omits this after a reset.
            if self._close_timer is not None:
                self._close_timer.cancel()
            if self.cycle is not None and not self.cycle.more_body:  # The request is whole, so it still runs.
                self.cycle.scope["state"][REST_OF_BODY] = self.cycle.body
            super().connection_lost(exc)

        def send_400_response(self, msg: str) -> None:
            if self.cycle is not None:
                self.cycle.disconnected = True  # Otherwise the application's own response would raise an error.
            try:
                super().send_400_response(msg)
            except h11.LocalProtocolError:  # A response has already begun, or the method is HEAD.
                self.transport.abort()  # With TLS, closing would wait for the client.
            else:
                # A TLS client gets time to send its body before it reads. The header timer may have stopped.
                self._close_timer = self.loop.call_later(header_secs, self._skip_tls_close_wait)

        def data_received(self, data: bytes) -> None:
            if self.conn.their_state is h11.MUST_CLOSE:
                return  # The connection's final request will run, so stray bytes must not cause a 400.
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

        def shutdown(self) -> None:
            super().shutdown()
            if self.cycle is not None and self.cycle.scope["state"].get("is_stream"):  # its client may not be reading
                self.loop.call_later(_STREAM_GRACE_SECS, self._abort_if_open)
            self._skip_tls_close_wait()

        def _skip_tls_close_wait(self) -> None:
            """Disconnect as soon as a TLS connection has been closed and its output delivered.

            asyncio would wait 30 s for the client to confirm, which an idle client in a connection pool never does.
            """
            if self._beneath_tls is None or self._beneath_tls.is_closing():
                return
            if self.transport.is_closing() and _is_delivered(self._beneath_tls):
                self._beneath_tls.close()
            else:
                self.loop.call_later(_CLOSE_POLL_SECS, self._skip_tls_close_wait)

        def _abort_if_open(self) -> None:
            if self in self.connections:
                self.transport.abort()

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
