"""Views that list, create and remove pauses."""

from __future__ import annotations

from telha_queue.render import parse
from telha_queue.scope import Scope
from telha_queue.server.pages.context import ACTOR, Page, PageContext, Redirect


def pauses(ctx: PageContext) -> Page:
    """Show active pauses, newest first."""
    return Page("pauses.html", {"paused": sorted(ctx.session.paused(), key=lambda pause: -pause.at)})


def pause(ctx: PageContext) -> Redirect:
    """Pause a scope, a kind, or a kind in one scope."""
    ctx.session.pause(*_pause_target(ctx), actor=ACTOR)
    return Redirect(ctx.link("/pauses"))


def resume(ctx: PageContext) -> Redirect:
    """Remove a pause."""
    ctx.session.resume(*_pause_target(ctx))
    return Redirect(ctx.link("/pauses"))


def _pause_target(ctx: PageContext) -> tuple[Scope | None, str | None]:
    scope, kind = ctx.param("paused_scope"), ctx.param("kind")
    return parse.scope_of(scope) if scope else None, kind or None
