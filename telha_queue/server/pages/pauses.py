"""What is held back, and the forms that pause and resume it."""

from __future__ import annotations

from telha_queue.render import parse
from telha_queue.scope import Scope
from telha_queue.server.pages.context import ACTOR, Page, PageContext, Redirect


def pauses(ctx: PageContext) -> Page:
    """All that is paused, the latest first."""
    return Page("pauses.html", {"paused": sorted(ctx.session.paused(), key=lambda pause: -pause.at)})


def pause(ctx: PageContext) -> Redirect:
    """Hold back a scope, a kind, or both."""
    ctx.session.pause(*_meant(ctx), actor=ACTOR)
    return Redirect(ctx.link("/pauses"))


def resume(ctx: PageContext) -> Redirect:
    """End that."""
    ctx.session.resume(*_meant(ctx))
    return Redirect(ctx.link("/pauses"))


def _meant(ctx: PageContext) -> tuple[Scope | None, str | None]:
    scope, kind = ctx.word("paused_scope"), ctx.word("kind")
    return parse.scope_of(scope) if scope else None, kind or None
