"""/v1 route for workers, with its response models."""

from __future__ import annotations

from fastapi import APIRouter
from pydantic import BaseModel, Field
from starlette.responses import JSONResponse

from telha_queue.render import workers
from telha_queue.render.internal import without_internal
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import scope_of
from telha_queue.server.http.models import KindFilter, Paged
from telha_queue.server.http.paging import PageRows, Start, paged
from telha_queue.server.http.queue import ScopeName
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.session import Session

router = APIRouter(route_class=ApiRoute, prefix="/v1", tags=["workers"], responses=openapi_errors())


class Worker(BaseModel):
    """A live worker, as of its last announcement. Timestamps are microseconds since the Unix epoch."""

    worker_id: str
    scope: str | None = Field(description="The scope that it leases from. Null means all scopes.")
    scope_name: str | None
    kinds: list[KindFilter] | None = Field(description="Null means all kinds.")
    concurrency: int
    running: int | None = Field(description="Null if the count could include jobs that the token cannot access.")
    started_at: int
    seen_at: int


class UnservedKind(BaseModel):
    """A kind that has waiting jobs and no worker."""

    kind: str
    scope: str | None = Field(description="The scope that lacks a worker. Null means all scopes together.")
    scope_name: str | None
    pending: int = Field(description="Pending jobs, including those that are not ready yet.")
    wait_us: int = Field(description="The longest wait of a ready job.")


class Workers(Paged):
    """The workers, sorted by id, and the unserved kinds, longest wait first."""

    workers: list[Worker]
    unserved: list[UnservedKind]


@router.get("/workers", response_model=Workers)
def list_workers(session: Session, scope: ScopeName = None, start: Start = 0, limit: PageRows = None) -> JSONResponse:
    """List the workers, busy or idle, and the kinds that have waiting jobs and no worker, which `limit` pages.

    Requires `read:work_item`.
    """
    selected = scope_of(session, scope)
    listed, unserved = session.workers(selected), workers.unserved_kinds(without_internal(session), selected)
    page, cursor = paged(unserved, start, limit)
    return JSONResponse(
        {"workers": [*map(workers.worker_json, listed)], "unserved": [*map(workers.unserved_json, page)], **cursor}
    )
