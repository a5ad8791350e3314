"""What `telha serve` and `telha dev` print about getting access to their server."""

from __future__ import annotations

import os
import secrets
import shlex
import sys
from functools import cache

from telha_queue.server.serve import Server


def sign_in_advice(server: Server, directory: str | None) -> str | None:
    """Return a sign-in link or the command that creates a token, for standard error. None if clients need no token.

    Only a terminal gets the link. Anything else may be a log, which other people can read. `directory` is None for a
    queue on PostgreSQL, whose URL may contain a password.
    """
    if not server._requires_token():
        return None
    if sys.stderr.isatty() and (link := server._sign_in_link(_secret())):
        return f"sign in with this link, which gives full access until this command ends: {link}"
    storage = "--server POSTGRESQL_URL" if directory is None else f"--path {shlex.quote(os.path.abspath(directory))}"
    return f"TCP clients and the dashboard need a token: telha token create operator --all-scopes --may admin {storage}"


@cache
def _secret() -> str:
    """Return this process's secret. It outlasts a server, which `telha dev` replaces if the queue's settings change."""
    return secrets.token_urlsafe(24)
