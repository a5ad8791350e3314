"""The page that erases a scope, after a preview and a typed confirmation."""

from __future__ import annotations

from telha_queue.errors import InvalidArgument, JobError, short_repr
from telha_queue.render import scopes
from telha_queue.scope import Scope
from telha_queue.server.http.errors import status_of
from telha_queue.server.pages.context import Page, PageContext, Redirect
from telha_queue.server.pages.submissions import Target, form_error, version_of

SCOPE = Target("the scope", lambda ctx: version_of(_scope(ctx).key))
"""The counts are not part of the version: the form erases the whole scope, whose jobs may keep finishing."""


def may_erase(ctx: PageContext) -> bool:
    """Return whether the user may erase scopes."""
    return ctx.session.principal.may("erase") and ctx.session.principal.can_access(None)


def preview(ctx: PageContext, error: JobError | None = None) -> Page:
    """Count what the selected scope has, and ask for its name."""
    scope = _scope(ctx)
    report = ctx.session.erase(scope, dry_run=True)
    variables = {"target": scope, "report": report, "form_version": SCOPE.read_version(ctx)}
    return Page("erase.html", variables | form_error(error))


def erase(ctx: PageContext) -> Page | Redirect:
    """Erase the selected scope."""
    scope = _scope(ctx)
    if ctx.typed("name") != (name := scopes.label(scope).strip()):
        error = InvalidArgument(f"nothing was erased; to confirm, type the scope's name, {short_repr(name)}")
        return preview(ctx, error)._replace(status=status_of(error))
    report = ctx.session.erase(scope)
    return Redirect(ctx.link("/", scope=None, erased=report.jobs + report.archived))


def _scope(ctx: PageContext) -> Scope:
    ctx.session.principal.require_operation("erase")
    ctx.session.principal.require_scope(None)
    if ctx.scope is None:
        raise InvalidArgument("no scope is selected; choose one on the overview")
    return ctx.session.known_scope(ctx.scope)
