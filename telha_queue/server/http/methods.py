"""Request methods as RFC 9110 defines them: HEAD, OPTIONS, `Allow` and unknown methods."""

from __future__ import annotations

from http import HTTPMethod

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Match, Mount
from starlette.types import ASGIApp, Receive, Scope, Send

from telha_queue.errors import short_repr
from telha_queue.server.http.errors import error_response
from telha_queue.server.http.proxy import route_path

IS_HEAD = "telha.is_head"
"""Scope key that marks a HEAD request, which routes see as GET. uvicorn discards the response body."""
_KNOWN = frozenset({*HTTPMethod.__members__, "QUERY"})


class MethodMiddleware:
    """Handles the methods that no route declares."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Route HEAD as GET, and respond to `OPTIONS *` and to unknown methods."""
        app, method = self._app, scope.get("method")
        if method == "HEAD":
            scope = {**scope, "method": "GET", IS_HEAD: True}
        elif method == "OPTIONS" and scope["path"] == "*":
            app = Response(status_code=204)
        elif method is not None and method not in _KNOWN:
            app = error_response(501, "NotImplemented", f"unknown method {short_repr(method)}; use GET or POST")
        await app(scope, receive, send)


async def on_unrouted_method(request: Request, error: Exception) -> Response:
    """Respond to OPTIONS, or with 405. Starlette's own `Allow` covers only the first route that matches the path."""
    if not _has_route(request, "POST"):
        allow = "GET, HEAD, OPTIONS"
    else:
        allow = "GET, HEAD, POST, OPTIONS" if _has_route(request, "GET") else "POST, OPTIONS"
    if request.method == "OPTIONS":
        return Response(status_code=204, headers={"Allow": allow})
    return error_response(405, "MethodNotAllowed", f"this path allows only {allow}", headers={"Allow": allow})


def _has_route(request: Request, method: str) -> bool:
    probe = {"type": "http", "method": method, "path": route_path(request), "headers": []}
    routes = (route for route in request.app.routes if not isinstance(route, Mount))  # a mount matches every method
    return any(route.matches(probe)[0] is Match.FULL for route in routes)
