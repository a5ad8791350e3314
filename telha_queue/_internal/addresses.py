"""Tells the address of a server or a database from the path of a queue directory."""

from __future__ import annotations

import os
import re

from telha_queue._internal.postgres_url import may_contain_password
from telha_queue.errors import InvalidPath

_ADDRESS = re.compile(r"unix:.*|[^/]+:[0-9]+|\s*[a-z][a-z0-9+]*://.*", re.ASCII | re.DOTALL | re.IGNORECASE)
"""Matches any URL, so that `connect` rejects a mistyped one and no directory is named after it."""
_CONNECTION_STRING = re.compile(r"(host|hostaddr|port|dbname|user|service) *=")
_PADDING = "\"' \t\r\n"
"""What an env file can leave around a value."""


def is_address(text: str) -> bool:
    """Return whether an `App` takes a string for an address."""
    return bool(_ADDRESS.fullmatch(text)) or (not text.startswith(("/", ".")) and may_contain_password(text))


def is_mistaken_address(text: str) -> bool:
    """Return whether a path is a libpq connection string, or an address with quotes or spaces around it."""
    bare = text.strip(_PADDING)
    return bool(_CONNECTION_STRING.match(bare)) or (bare != text and is_address(bare))


def reject_mistaken_address(path: str) -> None:
    """Raise InvalidPath if a path is a mistaken address, and nothing exists there.

    Jobs in a new directory of that name would never reach the workers of other machines. The message does not quote
    the path, which may contain a password.
    """
    if not is_mistaken_address(path) or os.path.lexists(path):
        return
    if _CONNECTION_STRING.match(path.strip(_PADDING)):
        problem = "a libpq connection string; write it as a URL, postgresql://USER@HOST:PORT/DBNAME"
    else:
        problem = (
            "an address with quotes or spaces around it; remove them, and write HOST:PORT, unix:PATH or "
            "postgresql://USER@HOST:PORT/DBNAME"
        )
    raise InvalidPath(
        f"the queue's location is {problem}, and pass that to App, connect or --server. "
        "To create a directory of that name, begin its path with ./"
    )
