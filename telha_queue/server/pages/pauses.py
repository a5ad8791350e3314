"""What is held back, and the forms that pause and resume it."""

from __future__ import annotations

from telha_queue.render import typed
from telha_queue.scope import Scope
from telha_queue.server.pages.visit import ACTOR, Elsewhere, Page, Visit


def pauses(visit: Visit) -> Page:
    """All that is paused, the latest first."""
    return Page("pauses.html", {"paused": sorted(visit.desk.paused(), key=lambda pause: -pause.at)})


def pause(visit: Visit) -> Elsewhere:
    """Hold back a scope, a kind, or both."""
    visit.desk.pause(*_meant(visit), actor=ACTOR)
    return Elsewhere(visit.link("/pauses"))


def resume(visit: Visit) -> Elsewhere:
    """End that."""
    visit.desk.resume(*_meant(visit))
    return Elsewhere(visit.link("/pauses"))


def _meant(visit: Visit) -> tuple[Scope | None, str | None]:
    scope, kind = visit.word("paused_scope"), visit.word("kind")
    return typed.scope_of(scope) if scope else None, kind or None
