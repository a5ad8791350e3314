"""What every request passes before any route: is it meant for this server, and is it of a size and pace to be read.

A web page can make a browser call the loopback, and by a name of its own that it turns to 127.0.0.1 it can even read
the answers. So the Host has to be a name of this server, and the Origin, which browsers send, has to be the same.
"""

from __future__ import annotations

import asyncio
import ipaddress
from collections.abc import Callable, Iterable
from typing import Any

from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from telha_queue.errors import InvalidArgument, JobError, PayloadTooLarge, PermissionDenied, Unauthenticated
from telha_queue.server.address import Address, Exposure
from telha_queue.server.http.auth import Authenticator
from telha_queue.server.http.errors import refusal, told
from telha_queue.server.settings import ServerSettings

PROBES = ("/healthz", "/readyz")
"""What orchestrators ask, by whatever name they know: it tells nothing that would be worth a trick."""
MAX_STRANGER_BYTES = 16 * 1024
"""Of a request by somebody who is not known: enough to sign in."""
_OF_HTTP2 = "PRI"
"""The method that a client of HTTP/2 begins with, for a server that speaks HTTP/1 alone."""
_HEADERS = ((b"x-content-type-options", b"nosniff"), (b"referrer-policy", b"same-origin"))


class RequestGuard:
    """Wraps the application."""

    def __init__(
        self,
        app: ASGIApp,
        auth: Authenticator,
        address: Address,
        settings: ServerSettings,
        for_clients: Callable[[], Iterable[str]],
    ) -> None:
        """The last are the addresses that `telha_queue.connect` takes."""
        self._app = app
        self._for_clients = for_clients
        self._is_far = address.exposure is Exposure.NETWORK
        self._auth = auth
        self._is_checked = address.exposure is not Exposure.OWNER  # no browser gets at a unix socket
        self._names = frozenset({"localhost", address.host.lower(), *map(str.lower, settings.hosts)})
        self._max_bytes = settings.max_message_bytes
        self._body_secs = settings.idle_secs

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuse the request, or let it through with its body."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        if scope["method"] == _OF_HTTP2:
            await told(421, "MisdirectedRequest", self._way(), headers={"Connection": "close"})(scope, receive, send)
            return
        try:
            request = Request(scope)
            if self._is_checked and scope["path"] not in PROBES:
                self._check_names(request)
            body = await self._body(request, receive)
        except JobError as error:
            await refusal(error)(scope, receive, _marked(send))
        else:
            await self._app(scope, _again(body, receive), _marked(send))

    def _way(self) -> str:
        """For a client that speaks gRPC here: where to. Paths of this machine are not told to others."""
        known = [each for each in self._for_clients() if not (self._is_far and each.startswith("unix:"))]
        where = " or ".join(known) or "another, which telha serve --grpc ADDRESS makes"
        return f"this address is for HTTP; telha_queue.connect takes {where}"

    def _check_names(self, request: Request) -> None:
        host = request.headers.get("host", "")
        name = host[1:].partition("]")[0] if host.startswith("[") else host.partition(":")[0].lower()
        if name not in self._names and not _is_number(name):
            raise PermissionDenied("this server is not called by that name; --host NAME lets it be")
        origin = request.headers.get("origin")
        if origin is not None and origin.partition("://")[2] != host:
            raise PermissionDenied("another site's page asks for this")

    async def _body(self, request: Request, receive: Receive) -> bytes:
        """All of it. Raises PayloadTooLarge, if it can before reading, and InvalidArgument if it does not come."""
        length = request.headers.get("content-length", "0")
        if length == "0" and "transfer-encoding" not in request.headers:
            return b""
        limit_bytes = self._limit_bytes(request)
        size_bytes = int(length) if length.isdigit() else 0
        body = bytearray()
        try:
            async with asyncio.timeout(self._body_secs):
                has_more = True
                while has_more and size_bytes <= limit_bytes:
                    message = await receive()
                    body += message.get("body", b"")
                    size_bytes = max(size_bytes, len(body))
                    has_more = message.get("more_body", False)
        except TimeoutError:
            raise InvalidArgument("the body of the request did not come in time") from None
        if size_bytes > limit_bytes:
            raise PayloadTooLarge("the request", size_bytes=size_bytes, limit_bytes=limit_bytes)
        return bytes(body)

    def _limit_bytes(self, request: Request) -> int:
        try:
            self._auth.session(request)
        except Unauthenticated:
            return min(self._max_bytes, MAX_STRANGER_BYTES)
        return self._max_bytes


def _again(body: bytes, receive: Receive) -> Receive:
    """Gives the body that was read, and then what comes after it: that the client has gone."""
    kept: list[Message] = [{"type": "http.request", "body": body, "more_body": False}]

    async def received() -> Message:
        return kept.pop() if kept else await receive()

    return received


def _marked(send: Send) -> Send:
    """Have every answer say how browsers are to take it."""

    async def marked(message: Message) -> None:
        if message["type"] == "http.response.start":
            headers: list[Any] = [*message.get("headers", ())]
            named = {name.lower() for name, _ in headers}
            headers += [(name, value) for name, value in _HEADERS if name not in named]
            if b"cache-control" not in named:
                headers.append((b"cache-control", b"no-store"))
            message = {**message, "headers": headers}
        await send(message)

    return marked


def _is_number(name: str) -> bool:
    """Whether it is an address: a page's own name can be turned to this machine, an address cannot."""
    try:
        ipaddress.ip_address(name)
    except ValueError:
        return False
    return True
