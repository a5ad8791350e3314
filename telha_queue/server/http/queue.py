"""/v1 beyond single jobs: how many there are, and what is paused."""

from __future__ import annotations

from typing import Annotated

from fastapi import APIRouter, Query
from starlette.responses import JSONResponse

from telha_queue.render import counts, pauses
from telha_queue.server.http import models
from telha_queue.server.http.auth import CurrentSession
from telha_queue.server.http.errors import documented
from telha_queue.server.http.work_items import ScopeName, scope_of

router = APIRouter(prefix="/v1", tags=["queue"])


@router.get("/counts", response_model=models.Counts, responses=documented())
def count(
    session: CurrentSession,
    scope: ScopeName = None,
    by_kind: Annotated[bool, Query(description="The kinds of each scope, too.")] = False,
) -> JSONResponse:
    """Count jobs by scope and state: exact numbers, from memory."""
    wanted = None if scope is None else scope_of(session, scope)
    now_us = session.now_us()
    lines = counts.of_scopes(session, [each for each in session.scopes() if wanted in (None, each)], now_us)
    told = [counts.as_json(line, counts.of_kinds(session, line.scope, now_us) if by_kind else None) for line in lines]
    return JSONResponse({"scopes": told, "total": counts.by_state_name(counts.total_of(lines))})


@router.get("/paused", response_model=models.Pauses, responses=documented())
def paused(session: CurrentSession) -> JSONResponse:
    """Tell what is paused."""
    return JSONResponse({"paused": [pauses.as_json_of(pause) for pause in session.paused()]})


@router.post("/pause", response_model=models.Pauses, responses=documented())
def pause(session: CurrentSession, given: models.What) -> JSONResponse:
    """Lease no more jobs of a scope, of a kind, or of a kind of a scope, until it is resumed.

    What is leased runs on.
    """
    session.pause(scope_of(session, given.scope), given.kind, actor=session.principal.name)
    return paused(session)


@router.post("/resume", response_model=models.Resumed, responses=documented())
def resume(session: CurrentSession, given: models.What) -> JSONResponse:
    """End a pause of exactly that scope, kind, or kind of a scope."""
    return JSONResponse({"resumed": session.resume(scope_of(session, given.scope), given.kind)})
