"""/v1 routes for limits and fairness weights. A limit's name may contain any character, so it is never in the path."""

from __future__ import annotations

from typing import Annotated

from fastapi import APIRouter, Query
from starlette.responses import JSONResponse

from telha_queue.job import Exact
from telha_queue.queue import MAX_LIST
from telha_queue.render import limits, parse
from telha_queue.server.http import models
from telha_queue.server.http.auth import CurrentSession
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.route import ApiRoute

router = APIRouter(route_class=ApiRoute, prefix="/v1", tags=["limits"], responses=openapi_errors())


@router.get("/limits", response_model=models.Limits)
def list_limits(session: CurrentSession) -> JSONResponse:
    """List the limits that can apply to the caller's scopes."""
    return JSONResponse({"limits": [limits.as_json_of(limit) for limit in session.limits()]})


@router.post("/limits", response_model=models.Limits)
def set_limit(session: CurrentSession, body: models.NewLimit) -> JSONResponse:
    """Create a limit, or replace the one with this name. Jobs that are already leased keep running."""
    session.set_limit(
        body.name,
        scope=None if body.scope is None else parse.scope_of(body.scope),
        kinds=None if body.kinds is None else [Exact(each.kind) if each.exact else each.kind for each in body.kinds],
        by=body.by,
        running=body.running,
        rate=None if body.rate is None else (body.rate.starts, body.rate.secs),
        ordered=body.ordered,
        waiting=body.waiting,
    )
    return list_limits(session)


@router.post("/limits/remove", response_model=models.Removed)
def remove_limit(session: CurrentSession, body: models.LimitName) -> JSONResponse:
    """Remove a limit."""
    return JSONResponse({"removed": session.remove_limit(body.name)})


@router.get("/limits/usage", response_model=models.LimitUsage)
def limit_usage(
    session: CurrentSession, name: str, max_keys: Annotated[int, Query(ge=1, le=MAX_LIST)] = 100
) -> JSONResponse:
    """List a limit's keys that have leased jobs or recent starts, busiest first."""
    return JSONResponse({"keys": [limits.usage_json(key) for key in session.limit_usage(name, max_keys=max_keys)]})


@router.get("/weights", response_model=models.Weights)
def list_weights(session: CurrentSession) -> JSONResponse:
    """List the fairness weights other than 1."""
    return JSONResponse({"weights": [limits.weight_json(*entry) for entry in session.weights().items()]})


@router.post("/weights", response_model=models.Weights)
def set_weight(session: CurrentSession, body: models.NewWeight) -> JSONResponse:
    """Set the number of consecutive leases that a scope gets in its turn under fair leasing."""
    session.set_weight(parse.scope_of(body.scope), body.weight)
    return list_weights(session)
