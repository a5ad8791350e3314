"""Request parameter parsing and CSRF protection.

Another site can make a browser submit a form with this server's cookies. It cannot read this server's pages, so it
cannot learn the CSRF token embedded in each form.
"""

from __future__ import annotations

import hashlib
import hmac
from collections.abc import Mapping
from urllib.parse import parse_qsl

from starlette.requests import Request

from telha_queue.errors import PermissionDenied
from telha_queue.server.http.auth import COOKIE

FIELD = "form_token"


async def read_params(request: Request) -> dict[str, str]:
    """Return the path and query parameters, plus the form fields of a POST."""
    pairs = request.query_params.multi_items()
    if request.method == "POST":
        pairs += parse_qsl((await request.body()).decode(errors="replace"), keep_blank_values=True)
    return {**dict(pairs), **request.path_params}


class CsrfTokens:
    """CSRF tokens derived from the sign-in cookie and the server's secret."""

    def __init__(self, secret: bytes) -> None:
        self._secret = secret

    def token_for(self, request: Request) -> str:
        """Return the token to embed in this browser's forms."""
        cookie = request.cookies.get(COOKIE, "")
        return hmac.new(self._secret, cookie.encode(errors="replace"), hashlib.sha256).hexdigest()

    def check(self, request: Request, params: Mapping[str, str]) -> None:
        """Raise PermissionDenied if the form's token is missing or wrong."""
        if not hmac.compare_digest(params.get(FIELD, "").encode(errors="replace"), self.token_for(request).encode()):
            raise PermissionDenied("the form's CSRF token is invalid or predates a server restart; reload the page")
