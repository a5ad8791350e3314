"""Request headers, sent as gRPC metadata or in `LocalCall.headers`."""

from __future__ import annotations

from collections.abc import Mapping

from telha_queue.errors import InvalidArgument

TOKEN = "authorization"
ROWS = "telha-rows"
"""Requests jobs in their stored encoding instead of field by field."""
CALL = "telha-call"
"""A unique call id. The server executes each id at most once."""
REPEATED = "telha-repeated"
"""Marks a retry. Holds the id of the server that got the first attempt, and that attempt's age in milliseconds."""
SKIP_LOCKED = "telha-skip-locked"
"""Selects the mode of `_internal/skip_locked.py`."""
MAX_DIGITS = 15


def with_token(token: str) -> tuple[str, str]:
    """Build the bearer token header."""
    return TOKEN, f"Bearer {token}"


def token_of(metadata: Mapping[str, str]) -> str | None:
    """Return the bearer token, if any."""
    scheme, _, token = metadata.get(TOKEN, "").partition(" ")
    return token.strip() if scheme.lower() == "bearer" else None


def repeated(server_id: str, age_secs: float) -> tuple[str, str]:
    """Build the header that marks a call as a retry."""
    return REPEATED, f"{server_id} {round(age_secs * 1000)}"


def repeated_of(metadata: Mapping[str, str]) -> tuple[str, float] | None:
    """Return the server id and age in seconds of the first attempt, or None if the call is not a retry."""
    text = metadata.get(REPEATED)
    if text is None:
        return None
    server_id, _, milliseconds = text.partition(" ")
    if not (milliseconds.isascii() and milliseconds.isdigit() and len(milliseconds) <= MAX_DIGITS):
        raise InvalidArgument(f"the {REPEATED} header must be a server id, a space and a number of milliseconds")
    return server_id, int(milliseconds) / 1000
