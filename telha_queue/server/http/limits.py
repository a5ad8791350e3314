"""/v1 routes for limits, overrides, cooldowns and weights. A limit's name may have any character, so no path has it."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import APIRouter, Query
from starlette.responses import JSONResponse, Response

from telha_queue.job import Exact
from telha_queue.queue import MAX_LIST
from telha_queue.render import limits, overrides, parse
from telha_queue.server.http import models
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.session import Session

router = APIRouter(route_class=ApiRoute, prefix="/v1", tags=["limits"], responses=openapi_errors())


@router.get("/limits", response_model=models.Limits)
def list_limits(session: Session) -> JSONResponse:
    """List the limits that can apply to the caller's scopes. Requires `read:work_item` or `lease`."""
    return JSONResponse({"limits": [limits.as_json_of(limit) for limit in session.limits()]})


@router.post("/limits", response_model=models.Limits)
def set_limit(session: Session, body: models.NewLimit) -> JSONResponse:
    """Create a limit, or replace the one with this name. Jobs that are already leased keep running.

    Requires `admin`.
    """
    session.set_limit(
        body.name,
        scope=None if body.scope is None else parse.scope_of(body.scope),
        kinds=None if body.kinds is None else [Exact(each.kind) if each.exact else each.kind for each in body.kinds],
        by=body.by,
        ordered=body.ordered,
        **body.rules(),
    )
    return list_limits(session)


@router.post("/limits/remove", response_model=models.Removed)
def remove_limit(session: Session, body: models.LimitName) -> JSONResponse:
    """Remove a limit, with its overrides and cooldowns. Requires `admin`."""
    return JSONResponse({"removed": session.remove_limit(body.name)})


@router.get("/limits/usage", response_model=models.LimitUsage)
def limit_usage(session: Session, name: str, max_keys: Annotated[int, Query(ge=1, le=MAX_LIST)] = 100) -> JSONResponse:
    """List a limit's keys in use: those with a cooldown, oversized jobs or a full backlog, then the busiest.

    Requires `read:work_item`.
    """
    return JSONResponse({"keys": [limits.usage_json(key) for key in session.limit_usage(name, max_keys=max_keys)]})


@router.get("/limits/overrides", response_model=models.Overrides)
def list_overrides(
    session: Session,
    name: str,
    limit: Annotated[int, Query(ge=1, le=MAX_LIST)] = 100,
    after: Annotated[str | None, Query(description="The `next` cursor of the previous page.")] = None,
) -> JSONResponse:
    """List a limit's overrides. There are none for an unknown limit. Requires `read:work_item`."""
    return JSONResponse(overrides.read_page(session, name, limit, after).as_json())


@router.post("/limits/overrides", status_code=204)
def set_override(session: Session, body: models.NewOverride) -> Response:
    """Give one key of a limit its own numbers, replacing its previous override. Returns 204. Requires `admin`."""
    session.set_limit_override(body.name, **_key_of(body), **body.rules())
    return Response(status_code=204)


@router.post("/limits/overrides/remove", response_model=models.Removed)
def remove_override(session: Session, body: models.LimitKey) -> JSONResponse:
    """Return one key to its limit's numbers. Requires `admin`."""
    return JSONResponse({"removed": session.remove_limit_override(body.name, **_key_of(body))})


@router.post("/limits/cooldown", status_code=204)
def cool_down(session: Session, body: models.NewCooldown) -> Response:
    """Lease no job of one key of a limit for a time. This replaces the key's cooldown. Returns 204.

    Requires `admin`.
    """
    session.cool_down(body.name, body.secs, **_key_of(body))
    return Response(status_code=204)


def _key_of(body: models.LimitKey) -> dict[str, Any]:
    return {"scope": None if body.scope is None else parse.scope_of(body.scope), "group": body.group, "kind": body.kind}


@router.get("/weights", response_model=models.Weights)
def list_weights(session: Session) -> JSONResponse:
    """List the fairness weights other than 1. Requires `read:work_item`."""
    return JSONResponse({"weights": [limits.weight_json(*entry) for entry in session.weights().items()]})


@router.post("/weights", response_model=models.Weights)
def set_weight(session: Session, body: models.NewWeight) -> JSONResponse:
    """Set the number of consecutive leases that a scope gets in its turn under fair leasing. Requires `admin`."""
    session.set_weight(parse.scope_of(body.scope), body.weight)
    return list_weights(session)
