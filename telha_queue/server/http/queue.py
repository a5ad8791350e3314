"""Queue-level /v1 routes: counts and pauses."""

from __future__ import annotations

from collections import defaultdict
from typing import Annotated

from fastapi import APIRouter, Query
from starlette.responses import JSONResponse

from telha_queue.errors import InvalidArgument
from telha_queue.job import Exact, is_prefix
from telha_queue.render import counts, pauses
from telha_queue.render.internal import without_internal
from telha_queue.server.http import models
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import KIND_RULE, Kind, scope_of, selected_scopes
from telha_queue.server.http.paging import PageRows, Start, paged
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.session import Session

router = APIRouter(route_class=ApiRoute, prefix="/v1", tags=["queue"])

Kinds = Annotated[list[Kind], Query(description=f"{KIND_RULE} May be repeated.")]
ScopeName = Annotated[
    str | None, Query(description="`system`, a tenant UUID, `tenant/space` or a name. Defaults to all accessible.")
]


@router.get("/counts", response_model=models.Counts, responses=openapi_errors())
def count(
    session: Session,
    scope: ScopeName = None,
    by_kind: Annotated[bool, Query(description="Include per-kind counts for each scope.")] = False,
    start: Start = 0,
    limit: PageRows = None,
) -> JSONResponse:
    """Count jobs by scope and state. Counts are exact and served from memory.

    `limit` pages the scopes or, with `by_kind`, their kinds. The totals cover all pages. Requires `read:work_item`.
    """
    scope_filter = None if scope is None else scope_of(session, scope)
    now_us, selected, kinds = session.now_us(), selected_scopes(session, scope_filter), defaultdict(list)
    if by_kind:
        page, cursor = paged(
            ((each, *row) for each in selected for row in session.counts_by_kind(each).items()), start, limit
        )
        for each, kind, by_state in page:
            kinds[each].append(counts.of_kind(session, each, kind, by_state, now_us))
        shown = [*kinds] if start or limit else selected
    else:
        shown, cursor = paged(selected, start, limit)
    rows = counts.of_scopes(session, shown, now_us)
    items = [counts.as_json(row, kinds[row.scope] if by_kind else None) for row in rows]
    total = counts.sum_of([*(row.counts for row in rows), *map(session.counts, {*selected} - {*shown})])
    return JSONResponse({"scopes": items, "total": counts.by_state_name(total), **cursor})


@router.get("/ready", response_model=models.Ready, responses=openapi_errors())
def ready_count(
    session: Session,
    scope: ScopeName = None,
    kind: Kinds = [],  # noqa: B006  # never changed
    start: Start = 0,
    limit: PageRows = None,
) -> JSONResponse:
    """Count the jobs that could be leased now, given delays, pauses, dependencies and limits.

    The count is exact. Its cost can grow with the number of pending jobs. `limit` pages `kinds`.
    Requires `read:work_item`.
    """
    kinds = [each if is_prefix(each) else Exact(each) for each in kind]
    by_kind = without_internal(session).ready_counts_by_kind(scope_of(session, scope), kinds or None)
    page, cursor = paged(by_kind.items(), start, limit)
    return JSONResponse({"ready": sum(by_kind.values()), "kinds": dict(page), **cursor})


@router.get("/paused", response_model=models.Pauses, responses=openapi_errors())
def paused(session: Session) -> JSONResponse:
    """List active pauses. Requires `read:work_item`."""
    return JSONResponse({"paused": [pauses.as_json_of(pause) for pause in session.paused()]})


@router.post("/pause", response_model=models.Pauses, responses=openapi_errors())
def pause(session: Session, body: models.What) -> JSONResponse:
    """Pause leasing for a scope, a kind, or a kind in one scope.

    Jobs that are already leased keep running. A pause that matches no job is stored too, and the response warns of it.
    Pausing again keeps the later end. Requires `write:work_item`.
    """
    scope = scope_of(session, body.scope)
    session.pause(scope, body.kind, actor=session.principal.name, duration_secs=body.duration_secs)
    visible = session.paused() if session.principal.may("paused") else []
    warning = pauses.unmatched_warning(session, scope, body.kind)
    document = {"paused": [pauses.as_json_of(pause) for pause in visible]}
    return JSONResponse(document if warning is None else {**document, "warning": warning})


@router.post("/resume", response_model=models.Resumed, responses=openapi_errors())
def resume(session: Session, body: models.What) -> JSONResponse:
    """Remove the pause with exactly this scope and kind; `duration_secs` is rejected. Requires `write:work_item`."""
    if body.duration_secs is not None:
        raise InvalidArgument("duration_secs applies only to a pause; omit it to resume now")
    return JSONResponse({"resumed": session.resume(scope_of(session, body.scope), body.kind)})
