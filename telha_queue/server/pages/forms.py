"""What people send: words in an address or a form, and the proof that a form is one of ours.

A page of another site can have a browser send a form to this one, with its cookies. It cannot read our pages, and so
never knows the token that stands in each of our forms.
"""

from __future__ import annotations

import hashlib
import hmac
import secrets
from collections.abc import Mapping
from urllib.parse import parse_qsl

from starlette.requests import Request

from telha_queue.errors import PermissionDenied
from telha_queue.server.http.auth import COOKIE

FIELD = "form_token"


async def words_of(request: Request) -> dict[str, str]:
    """What stands in the address, or in the form that was sent."""
    if request.method == "POST":
        sent = parse_qsl((await request.body()).decode(errors="replace"), keep_blank_values=True)
    else:
        sent = request.query_params.multi_items()
    return {**dict(sent), **request.path_params}


class FormTokens:
    """A token for each browser, by its cookie. They count until the server stops."""

    def __init__(self) -> None:
        self._secret = secrets.token_bytes(32)

    def of(self, request: Request) -> str:
        """What this browser's forms hold."""
        cookie = request.cookies.get(COOKIE, "")
        return hmac.new(self._secret, cookie.encode(errors="replace"), hashlib.sha256).hexdigest()

    def check(self, request: Request, words: Mapping[str, str]) -> None:
        """Raise PermissionDenied for a form that is not ours."""
        if not hmac.compare_digest(words.get(FIELD, "").encode(errors="replace"), self.of(request).encode()):
            raise PermissionDenied("this form was not made by this server, or before it was started: reload its page")
