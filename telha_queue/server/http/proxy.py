"""Reverse proxy support: `X-Forwarded-Prefix` and `X-Forwarded-Proto`.

Any client may send these headers. They affect only the links and cookies in its own response, which is never cached.
"""

from __future__ import annotations

import re
from urllib.parse import quote

from starlette.requests import Request
from starlette.types import Scope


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
