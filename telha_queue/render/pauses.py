"""What is paused, in words for people and as a JSON object for programs."""

from __future__ import annotations

from typing import Any

from telha_queue.render import scopes
from telha_queue.reports import Pause

EVERY = "every scope"


def label(one: Pause) -> str:
    """What it is that is paused."""
    scope = EVERY if one.scope is None else f"scope {scopes.label(one.scope)}"
    return scope if one.kind is None else f"kind {one.kind} in {scope}"


def as_json_of(one: Pause) -> dict[str, Any]:
    """Its fields in any JSON object; a scope of null is every scope, a kind of null every kind."""
    scope = {"scope": None, "scope_name": None} if one.scope is None else scopes.as_json(one.scope)
    return {**scope, "kind": one.kind, "at": one.at, "actor": one.actor}
