"""Recognizes and redacts PostgreSQL URLs without importing the driver."""

from __future__ import annotations

import re

_SCHEME = r"postgres(?:ql)?(?:\+\w+)?://"  # SQLAlchemy's URLs name a driver after the plus sign
URL = re.compile(
    rf"(?P<scheme>{_SCHEME})(?P<credentials>(?P<user>[^@/:?]*)(?::[^@/]*)?@)?(?P<location>[^@?]*)(?:\?(?P<query>[^@]*))?",
    re.IGNORECASE,
)
"""Rejects a stray @, with which libpq would take part of a password for a host or database name and report it."""
_INVALID_PORT = re.compile(r":[0-9]*[^0-9,\]][^,\]]*(,|$)")  # probably a password without a host
_PUBLIC_PARAMETERS = ("host", "port", "dbname", "user", "service", "schema")


def is_postgres_url(address: object) -> bool:
    """Return whether `address` is a string with a PostgreSQL URL scheme."""
    return isinstance(address, str) and re.match(_SCHEME, address.lstrip(), re.IGNORECASE) is not None


def may_contain_password(address: object) -> bool:
    """Return whether `address` looks like a connection string with credentials, even a mistyped one."""
    text = repr(address) if isinstance(address, bytes) else address
    return isinstance(text, str) and not text.startswith("unix:") and bool(re.search(r":.*@|password\s*=", text))


def redact(url: str) -> str:
    """Return only the parts of a URL that identify the queue, for messages and logs."""
    parts = URL.fullmatch(url.strip())
    if parts is None or _INVALID_PORT.search(parts["location"].partition("/")[0]):
        return "postgresql://..."
    user = f"{parts['user']}@" if parts["user"] else ""
    query = "&".join(item for item in (parts["query"] or "").split("&") if item.partition("=")[0] in _PUBLIC_PARAMETERS)
    return f"{parts['scheme']}{user}{parts['location']}{'?' if query else ''}{query}"
