"""Render the kind filter of a worker or a limit as text or JSON."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from telha_queue.job import Exact


def pattern(kind: str) -> str:
    """Format one entry of a kind filter. An asterisk marks a prefix."""
    return kind if isinstance(kind, Exact) else f"{kind}*"


def label(kinds: Iterable[str]) -> str:
    """Format a kind filter, such as "mail, sync:*"."""
    return ", ".join(map(pattern, kinds))


def as_json(kinds: Iterable[str] | None) -> list[dict[str, Any]] | None:
    """Return a kind filter as JSON. Null matches all kinds."""
    return None if kinds is None else [{"kind": str(kind), "exact": isinstance(kind, Exact)} for kind in kinds]
