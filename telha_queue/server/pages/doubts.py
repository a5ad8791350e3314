"""Input that the queue accepts, but that is probably a mistake. Each function returns no sentence or one."""

from __future__ import annotations

import json
from collections.abc import Iterable

from telha_queue.errors import short_repr
from telha_queue.job import Exact
from telha_queue.render import scopes
from telha_queue.render.pauses import similar_names
from telha_queue.scope import Scope
from telha_queue.server.pages.context import PageContext


def about_scope(ctx: PageContext, scope: Scope | None) -> list[str]:
    """Doubt a scope that has no jobs."""
    if scope is None or scope == Scope.SYSTEM:
        return []
    ctx.session.principal.require_scope(scope)
    if scope in (known := ctx.session.scopes()):
        return []
    name = scopes.label(scope)
    return [f"The scope {short_repr(name)} has no jobs.{_suggestion(name, map(scopes.label, known))}"]


def about_kind(ctx: PageContext, scope: Scope, kind: str) -> list[str]:
    """Doubt a kind that no job has, and that no worker of the scope serves."""
    known = {*ctx.session.recent_counts(None if ctx.session.principal.scopes is None else scope).by_kind}
    workers = ctx.session.workers(scope)
    if not kind or kind in known or any(worker.serves(kind) for worker in workers):
        return []
    known.update(each for worker in workers for each in worker.kinds or () if isinstance(each, Exact))
    return [f"No job or running worker has the kind {short_repr(kind)}.{_suggestion(kind, sorted(known))}"]


def about_payload(old: bytes, new: bytes) -> list[str]:
    """Doubt an edit that makes a payload of JSON unreadable."""
    if new == old or _json_error(old) or not (error := _json_error(new)):
        return []
    return [f"The payload is not valid JSON, so a task cannot read it ({error})."]


def _json_error(payload: bytes) -> str:
    try:
        json.loads(payload)
    except (ValueError, RecursionError) as error:
        return str(error)
    return ""


def _suggestion(name: str, known: Iterable[str]) -> str:
    similar = similar_names(name, [*known])
    return f" Did you mean {' or '.join(similar)}?" if similar else ""
