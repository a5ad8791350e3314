"""Request parameter parsing and CSRF protection.

Another site can make a browser submit a form with this server's cookies. It cannot read this server's pages, so it
cannot learn the CSRF token embedded in each form.
"""

from __future__ import annotations

import hashlib
import hmac
import secrets
from collections.abc import Mapping
from urllib.parse import parse_qsl

from starlette.requests import Request

from telha_queue.errors import InvalidArgument, PayloadTooLarge, PermissionDenied, short_repr
from telha_queue.server.http.auth import cookie_name
from telha_queue.server.http.json_body import MAX_TEXT_CHARS
from telha_queue.server.http.request_guard import MAX_FIELDS

FIELD = "form_token"
SELECTED = "job"
"""The name of the checkboxes that select jobs. Its values are joined with commas."""
MAX_FORM_BYTES = 2 * 1024 * 1024
"""Enough for the largest payload that a form can edit. Parsing takes up to 80 times a form's size in memory."""
_SIGNATURE_CHARS = 64


def params_of(request: Request, body: bytes) -> dict[str, str]:
    """Return the path and query parameters, plus the form fields of a POST. Raises InvalidArgument."""
    pairs = request.query_params.multi_items()
    if request.method == "POST":
        pairs += _form_fields(body)
    if selected := [value for name, value in pairs if name == SELECTED]:
        pairs.append((SELECTED, ",".join(selected)))
    return {**dict(pairs), **request.path_params}


def _form_fields(body: bytes) -> list[tuple[str, str]]:
    if len(body) > MAX_FORM_BYTES:
        raise PayloadTooLarge("the form", size_bytes=len(body), limit_bytes=MAX_FORM_BYTES)
    try:
        fields = parse_qsl(body.decode(errors="replace"), keep_blank_values=True, max_num_fields=MAX_FIELDS)
    except ValueError:
        raise InvalidArgument(f"the form has more than {MAX_FIELDS} fields") from None
    for name, value in fields:
        if max(len(name), len(value)) > MAX_TEXT_CHARS and name != "payload":
            raise InvalidArgument(f"the field {short_repr(name)} has more than {MAX_TEXT_CHARS} characters")
    return fields


class CsrfTokens:
    """CSRF tokens derived from the sign-in cookie and the server's secret."""

    def __init__(self, secret: bytes) -> None:
        self._secret = secret

    def token_for(self, request: Request) -> str:
        """Return a token for the forms of one page. Its random end tells their submissions from any other page's."""
        return self._signature(request) + secrets.token_hex(16)

    def check(self, request: Request, params: Mapping[str, str]) -> None:
        """Raise PermissionDenied if the form's token is missing or wrong."""
        signature = params.get(FIELD, "")[:_SIGNATURE_CHARS]
        if not hmac.compare_digest(signature.encode(errors="replace"), self._signature(request).encode()):
            raise PermissionDenied("the form is from before a restart of the server or a sign-in; open it again")

    def _signature(self, request: Request) -> str:
        cookie = request.cookies.get(cookie_name(request), "")
        return hmac.new(self._secret, cookie.encode(errors="replace"), hashlib.sha256).hexdigest()
