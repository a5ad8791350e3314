"""/v1 routes for workers and periodic tasks, with their response models."""

from __future__ import annotations

from typing import Literal

from fastapi import APIRouter
from pydantic import BaseModel, Field
from starlette.responses import JSONResponse

from telha_queue.render import schedules, workers
from telha_queue.server.http.auth import CurrentSession
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import scope_of
from telha_queue.server.http.models import KindFilter
from telha_queue.server.http.queue import ScopeName
from telha_queue.server.http.route import ApiRoute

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


class Workers(BaseModel):
    """The workers, sorted by id, and the unserved kinds, longest wait first."""

    workers: list[Worker]
    unserved: list[UnservedKind]


class LastRun(BaseModel):
    """The latest run of a periodic task."""

    job_id: str
    at: int = Field(description="When its latest attempt started or, if it never ran, when it ended.")
    outcome: Literal["running", "retrying", "completed", "failed", "skipped", "cancelled", "expired"]
    error: str | None


class Schedule(BaseModel):
    """A periodic task in one scope. Timestamps are microseconds since the Unix epoch."""

    kind: str
    scope: str
    scope_name: str | None
    schedule: str = Field(description="The cron expression and its time zone, or the interval.")
    workers: int = Field(description="The number of listed workers that have the task.")
    next_at: int | None = Field(description="A time in the past means that the run is overdue.")
    next_job_id: str | None
    last_run: LastRun | None


class Schedules(BaseModel):
    """The periodic tasks, sorted by kind and scope."""

    schedules: list[Schedule]


@router.get("/workers", response_model=Workers)
def list_workers(session: CurrentSession, scope: ScopeName = None) -> JSONResponse:
    """List the workers, busy or idle, and the kinds that have waiting jobs and no worker."""
    selected = scope_of(session, scope)
    listed, unserved = session.workers(selected), workers.unserved_kinds(session, selected)
    return JSONResponse(
        {"workers": [*map(workers.worker_json, listed)], "unserved": [*map(workers.unserved_json, unserved)]}
    )


@router.get("/schedules", response_model=Schedules)
def list_schedules(session: CurrentSession, scope: ScopeName = None) -> JSONResponse:
    """List the periodic tasks with their next and last runs."""
    statuses = schedules.schedules(session, scope_of(session, scope))
    return JSONResponse({"schedules": [*map(schedules.as_json, statuses)]})
