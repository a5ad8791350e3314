"""Render a pause as text or JSON."""

from __future__ import annotations

from typing import Any

from telha_queue.render import scopes
from telha_queue.reports import Pause


def label(pause: Pause) -> str:
    """Describe what is paused, such as "kind mail in scope acme"."""
    scope = "every scope" if pause.scope is None else f"scope {scopes.label(pause.scope)}"
    return scope if pause.kind is None else f"kind {pause.kind} in {scope}"


def as_json_of(pause: Pause) -> dict[str, Any]:
    """Return a pause as a JSON object. A null scope or kind matches all scopes or kinds."""
    return {**scopes.as_json(pause.scope), "kind": pause.kind, "at": pause.at, "actor": pause.actor}
