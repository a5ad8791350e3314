"""Views that list, create and remove pauses."""

from __future__ import annotations

from telha_queue.errors import InvalidArgument
from telha_queue.render import parse, scopes
from telha_queue.render.pauses import unmatched_warning
from telha_queue.reports import Pause
from telha_queue.scope import Scope
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages.context import ACTOR, Page, PageContext, Redirect
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.submissions import Target, form_error, version_of

PAGE_PAUSES = 50


def pause_version(pause: Pause) -> str:
    """Return the version of a pause, which changes if it is set again or lengthened."""
    return version_of(pause.at, pause.until, pause.actor)


def _read_version(ctx: PageContext) -> str:
    target = _pause_target(ctx.param("paused_scope"), ctx.param("kind"))
    return next((pause_version(each) for each in ctx.session.paused() if (each.scope, each.kind) == target), "none")


PAUSE = Target("the pause", _read_version)


def pauses(ctx: PageContext, error: InvalidArgument | None = None) -> Page:
    """Show active pauses, newest first, with a warning for each that matches no job."""
    paused = page_of(ctx, "page", sorted(ctx.session.paused(), key=lambda pause: -pause.at), PAGE_PAUSES)
    warnings = {pause: unmatched_warning(ctx.session, pause.scope, pause.kind) for pause in paused.rows}
    scope_text = ctx.param("paused_scope", "" if ctx.scope is None else scopes.label(ctx.scope))
    return Page("pauses.html", {"paused": paused, "warnings": warnings, "scope_text": scope_text, **form_error(error)})


def pause(ctx: PageContext) -> Page | Redirect:
    """Pause a scope, a kind, or a kind in one scope. If the input is invalid, show it again."""
    try:
        secs = parse.secs_of("the duration", ctx.typed("duration")) if ctx.typed("duration") else None
        ctx.session.pause(*_pause_target(ctx.typed("paused_scope"), ctx.typed("kind")), actor=ACTOR, duration_secs=secs)
    except InvalidArgument as error:
        return pauses(ctx, error)._replace(status=status_of(error))
    return Redirect(ctx.link("/pauses"))


def resume(ctx: PageContext) -> Redirect:
    """Remove a pause. Its form holds the stored names, in which outer spaces are significant."""
    ctx.session.resume(*_pause_target(ctx.param("paused_scope"), ctx.param("kind")))
    return Redirect(ctx.link("/pauses"))


def _pause_target(scope: str, kind: str) -> tuple[Scope | None, str | None]:
    return parse.scope_of(scope) if scope else None, kind or None
