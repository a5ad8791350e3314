"""Reverse proxy support: recognizing a proxy, and applying `X-Forwarded-Prefix` and `X-Forwarded-Proto`.

Any client may send these headers. They grant nothing, and change only its own response, which is never cached.
"""

from __future__ import annotations

import re
from urllib.parse import quote

from starlette.requests import Request
from starlette.types import Scope

from telha_queue.errors import short_repr
from telha_queue.server.address import Address, Exposure, proxy_header


def proxy_sign(request: Request) -> str | None:
    """Describe what suggests that a request has come through a proxy, with a local client's remedy, or return None."""
    if request.scope.get("http_version") == "1.0":  # the only trace that nginx's plain `proxy_pass` leaves
        return "HTTP/1.0, which a local client can replace with HTTP/1.1"
    if Address(None, name := host_name(request)).exposure is not Exposure.MACHINE:
        return f"the Host {short_repr(name)}, which a local client can replace with localhost"
    return proxy_header(request.headers)


def host_name(request: Request) -> str:
    """Return the Host header without its port."""
    host = request.headers.get("host", "")
    return host[1:].partition("]")[0] if host.startswith("[") else host.partition(":")[0].lower()


def public_scope(request: Request, is_https: bool) -> Scope:
    """Return a copy of the ASGI scope with the path and scheme that the client used. `is_https` overrides headers."""
    scope = dict(request.scope)
    if prefix := prefix_of(request):
        scope |= {"root_path": prefix, "path": prefix + scope["path"]}
    if is_https or request.headers.get("x-forwarded-proto") == "https":
        scope["scheme"] = "https"
    return scope


def prefix_of(request: Request) -> str:
    """Return the prefix that proxies removed, such as `/telha`, or "". It is escaped and cannot name another host."""
    if not (prefixes := request.headers.getlist("x-forwarded-prefix")):
        return ""
    segments = re.split(r"/|,\s*", ",".join(prefixes))
    return "".join(f"/{quote(each, '%@:+=', 'latin-1')}" for each in segments if each not in ("", ".", ".."))


def route_path(request: Request) -> str:
    """Return the request's path without the prefix."""
    return str(request.scope["path"]).removeprefix(prefix_of(request))
