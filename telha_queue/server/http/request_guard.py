"""ASGI middleware that checks Host, Origin, query and body size, and body timeout before routing.

Any web page can make a browser call a loopback address, and with DNS rebinding it can also read the response. Host must
therefore name this server, and Origin, if present, must match Host.
"""

from __future__ import annotations

import asyncio
import ipaddress
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import lru_cache
from typing import Any

from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from telha_queue.config import MAX_FILTER_KINDS
from telha_queue.errors import InvalidArgument, JobError, PayloadTooLarge, PermissionDenied, TooBusy, Unauthenticated
from telha_queue.server.address import Address, Exposure
from telha_queue.server.http.auth import Authenticator
from telha_queue.server.http.errors import error_response, job_error_response
from telha_queue.server.http.proxy import host_name, public_scope
from telha_queue.server.settings import ServerSettings

PROBES = ("/healthz", "/readyz")
"""Exempt from the Host and Origin checks: orchestrators use arbitrary names, and the responses are not sensitive."""
MAX_UNAUTHENTICATED_BYTES = 16 * 1024
"""Body limit for unauthenticated requests; enough for the sign-in form."""
MAX_FIELDS = MAX_FILTER_KINDS + 256
"""Fields in a query string or a form. The longest valid one lists `MAX_FILTER_KINDS` kinds."""
REST_OF_BODY = "rest_of_body"
"""Key in the state of a whole request whose client has left. It holds the unread bytes, which uvicorn withholds."""
_HTTP2_PREFACE_METHOD = "PRI"
"""The HTTP/2 connection preface parses as an HTTP/1 request with this method."""
_LOCAL_NAMES = ("localhost", "127.0.0.1", "::1")
_DEFAULT_PORTS = {"http": ":80", "https": ":443"}
_HEADERS = ((b"x-content-type-options", b"nosniff"), (b"referrer-policy", b"same-origin"))


class RequestGuard:
    """Validates requests and adds security headers to responses."""

    def __init__(
        self,
        app: ASGIApp,
        auth: Authenticator,
        address: Address,
        settings: ServerSettings,
        grpc_addresses: Callable[[], Iterable[str]],
    ) -> None:
        """`grpc_addresses` returns the addresses that `telha_queue.connect` accepts."""
        self._app = app
        self._grpc_addresses = grpc_addresses
        self._is_network = address.exposure is Exposure.NETWORK
        self._is_proxied = address.is_proxied
        self._auth = auth
        self._checks_host = address.exposure is not Exposure.OWNER  # Browsers cannot reach a Unix socket.
        self._allowed_hosts = frozenset({"localhost", address.host.lower(), *map(str.lower, settings.hosts)})
        self._max_bytes = settings.max_message_bytes
        self._body_secs = settings.idle_secs
        self._discard_secs = settings.header_secs

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Reject the request, or pass it to the application with its body buffered."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        if scope["method"] == _HTTP2_PREFACE_METHOD:
            await error_response(421, "MisdirectedRequest", self._grpc_hint(), headers={"Connection": "close"})(
                scope, receive, send
            )
            return
        request, upload = Request(scope), _Upload(scope, receive)
        try:
            if self._checks_host and scope["path"] not in PROBES:
                self._check_host_and_origin(request)
            if scope["query_string"].count(b"&") >= MAX_FIELDS:  # A parsed field takes about 200 bytes.
                raise InvalidArgument(f"the query string has more than {MAX_FIELDS} fields")
            body = await self._read_body(request, upload)
        except PayloadTooLarge as error:
            await self._reject_upload(error, upload, _with_default_headers(send))
        except JobError as error:
            await job_error_response(error)(scope, receive, _with_default_headers(send))
        else:
            scope = public_scope(request, self._requires_https(request))
            await self._app(scope, replay_body(body, receive), _with_default_headers(send))

    def _grpc_hint(self) -> str:
        """Direct a gRPC client to the right address. Socket paths are not disclosed over the network."""
        addresses = [each for each in self._grpc_addresses() if not (self._is_network and each.startswith("unix:"))]
        target = " or ".join(addresses) or "a gRPC address; add one with telha serve --grpc ADDRESS"
        return f"this address is for HTTP; telha_queue.connect takes {target}"

    def _check_host_and_origin(self, request: Request) -> None:
        host = request.headers.get("host", "")
        name = host_name(request)
        if name not in self._allowed_hosts and not _is_ip_address(name):
            raise PermissionDenied("the Host header does not name this server; allow a name with --host NAME")
        origin = request.headers.get("origin")
        if origin is not None and not _is_same_origin(origin, host):
            hint = "; the proxy must forward Host unchanged, with its port" if self._is_proxied else ""
            raise PermissionDenied(f"cross-origin requests are not allowed: the Origin header must match Host{hint}")
        if origin is not None and self._requires_https(request) and not origin.startswith("https://"):
            raise PermissionDenied("this server is behind a proxy that terminates TLS: open the page with https://")

    def _requires_https(self, request: Request) -> bool:
        """Behind a proxy, only a forwarded local port may be used without TLS."""
        return self._is_proxied and host_name(request) not in _LOCAL_NAMES

    async def _read_body(self, request: Request, upload: _Upload) -> bytes:
        """Read the whole body or raise a JobError. PayloadTooLarge is raised before reading, if possible."""
        length, is_chunked = request.headers.get("content-length", "0"), "transfer-encoding" in request.headers
        if length == "0" and not is_chunked:
            return b""
        size_bytes = int(length) if length.isdigit() else 0
        limit_bytes = min(self._max_bytes, MAX_UNAUTHENTICATED_BYTES)
        if (is_chunked or size_bytes > limit_bytes) and await self._is_authenticated(request):
            limit_bytes = self._max_bytes
        body = bytearray()
        try:
            async with asyncio.timeout(self._body_secs):
                while upload.has_more and size_bytes <= limit_bytes:
                    body += await upload.read()
                    size_bytes = max(size_bytes, len(body))
        except TimeoutError:
            raise InvalidArgument(f"the request body was not received within {self._body_secs:g} s") from None
        except asyncio.CancelledError:  # uvicorn ends the grace period this way, and would then respond with a 500.
            raise TooBusy("the server stopped before the request body was complete") from None
        if size_bytes > limit_bytes:
            setting = "the server's max_message_bytes" if limit_bytes == self._max_bytes else None
            raise PayloadTooLarge("the request", size_bytes=size_bytes, limit_bytes=limit_bytes, setting=setting)
        return bytes(body)

    async def _reject_upload(self, error: JobError, upload: _Upload, send: Send) -> None:
        """Respond at once, then discard the body: closing first would show the client a reset instead of the error."""
        response = job_error_response(error)
        await send({"type": "http.response.start", "status": response.status_code, "headers": response.raw_headers})
        await send({"type": "http.response.body", "body": response.body, "more_body": True})
        with suppress(TimeoutError, InvalidArgument, asyncio.CancelledError):  # Cancelled by a shutdown.
            async with asyncio.timeout(self._discard_secs):
                while upload.has_more:
                    await upload.read()
        await send({"type": "http.response.body"})

    async def _is_authenticated(self, request: Request) -> bool:
        try:
            await self._auth.session_async(request)
        except Unauthenticated:
            return False
        return True


class _Upload:
    """A request body, read in chunks."""

    def __init__(self, scope: Scope, receive: Receive) -> None:
        self._scope = scope
        self._receive = receive
        self.has_more = True

    async def read(self) -> bytes:
        """Return the next chunk. Raises InvalidArgument if the connection ended before the body was complete."""
        message = await self._receive()
        self.has_more = message.get("more_body", False)
        if message["type"] == "http.request":
            return bytes(message.get("body", b""))
        if (rest := self._scope.get("state", {}).get(REST_OF_BODY)) is None:
            raise InvalidArgument("the connection ended before the request body was complete")
        return bytes(rest)


def replay_body(body: bytes, receive: Receive) -> Receive:
    """Return a `receive` callable that yields the buffered body, then the client's disconnect message."""
    buffer: list[Message] = [{"type": "http.request", "body": body, "more_body": False}]

    async def replay() -> Message:
        return buffer.pop() if buffer else await receive()

    return replay


def _with_default_headers(send: Send) -> Send:
    """Wrap `send` to add the default security and cache headers where they are missing."""

    async def send_with_headers(message: Message) -> None:
        if message["type"] == "http.response.start":
            headers: list[Any] = [*message.get("headers", ())]
            present = {name.lower() for name, _ in headers}
            headers += [(name, value) for name, value in _HEADERS if name not in present]
            if b"cache-control" not in present:
                headers.append((b"cache-control", b"no-store"))
            message = {**message, "headers": headers}
        await send(message)

    return send_with_headers


def _is_same_origin(origin: str, host: str) -> bool:
    """Compare an Origin with a Host. Browsers omit the default port of the scheme, but a proxy may add it."""
    scheme, _, authority = origin.partition("://")
    default_port = _DEFAULT_PORTS.get(scheme, "")
    return authority.removesuffix(default_port) == host.removesuffix(default_port)


@lru_cache(maxsize=16)
def _is_ip_address(name: str) -> bool:
    """Return whether `name` is an IP literal, which DNS rebinding cannot affect."""
    try:
        ipaddress.ip_address(name)
    except ValueError:
        return False
    return True
