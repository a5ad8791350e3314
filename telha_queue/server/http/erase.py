"""The /v1/erase route, which permanently deletes a scope."""

from __future__ import annotations

from fastapi import APIRouter
from pydantic import BaseModel, Field
from starlette.responses import JSONResponse

from telha_queue.errors import InvalidArgument
from telha_queue.render import parse, scopes
from telha_queue.server.http import models
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.session import Session

router = APIRouter(route_class=ApiRoute, prefix="/v1", tags=["queue"], responses=openapi_errors())


class EraseRequest(models.RequestBody):
    """The scope to erase."""

    scope: str = Field(description="`system`, a tenant UUID, `tenant/space` or a name.")
    dry_run: bool = Field(False, description="Count what would be deleted, and change nothing.")
    confirm: str | None = Field(None, description="The same text as `scope`. Required unless `dry_run` is set.")


class Erased(BaseModel):
    """What the scope had when the request began."""

    scope: str
    scope_name: str | None
    dry_run: bool
    jobs: int = Field(description="Jobs in every state, without the archived ones.")
    running: int = Field(description="The leased jobs among `jobs`.")
    schedules: int = Field(description="The stored schedules among `jobs`.")
    archived: int
    settings: int = Field(description="The scope's pauses, limits, overrides and weight.")


@router.post("/erase", response_model=Erased)
def erase(session: Session, body: EraseRequest) -> JSONResponse:
    """Permanently delete a scope's jobs, archive, steps, output, schedules, settings and name.

    It can take minutes. If it is interrupted, repeat it. Requires `admin` and all scopes.
    """
    scope = parse.scope_of(body.scope)
    if not body.dry_run and body.confirm != body.scope:
        raise InvalidArgument(
            'an erase cannot be undone; preview it with "dry_run", then repeat the scope in "confirm"'
        )
    report = session.erase(scope, dry_run=body.dry_run)
    return JSONResponse({**scopes.as_json(scope), "dry_run": body.dry_run, **report._asdict()})
