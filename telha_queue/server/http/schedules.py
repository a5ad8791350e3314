"""/v1 routes for periodic tasks and stored schedules. A name may contain any character, so it is never in the path."""

from __future__ import annotations

from typing import Any, Literal

from fastapi import APIRouter
from pydantic import BaseModel, Field
from starlette.responses import JSONResponse

from telha_queue import schedules
from telha_queue.config import MAX_ATTEMPTS, MAX_GROUP_BYTES, MAX_KIND_BYTES, MAX_SECS
from telha_queue.job import JobSpec
from telha_queue.limits import MAX_COST
from telha_queue.render import describe
from telha_queue.render import schedules as periodic
from telha_queue.schedules import report
from telha_queue.schedules.listing import find_schedules, read_schedules
from telha_queue.schedules.record import MAX_NAME_BYTES
from telha_queue.scope import Scope
from telha_queue.server.http import models
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import scope_of
from telha_queue.server.http.paging import PageRows, Start, paged
from telha_queue.server.http.queue import ScopeName
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.session import Session
from telha_queue.tasks.codecs.job_fields import PAYLOAD_FIELDS, payload_of

router = APIRouter(route_class=ApiRoute, prefix="/v1/schedules", tags=["schedules"], responses=openapi_errors())

Misfire = Literal["one", "all", "none"]
_CHANGE_ERRORS = openapi_errors(404, 409, 413, 429)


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


class ScheduleRun(BaseModel):
    """The latest run of a stored schedule."""

    job_id: str
    at: int = Field(description="When its latest attempt started or, if it has not run, when it ended or was enqueued.")
    outcome: Literal["waiting", "running", "retrying", "completed", "failed", "skipped", "cancelled", "expired"]
    error: str | None


class ScheduledJob(BaseModel):
    """The job that a stored schedule enqueues at each tick."""

    kind: str
    priority: int
    group: str | None
    cost: int
    max_attempts: int | None
    delay_secs: float | None
    expires_secs: float | None
    headers: dict[str, str]
    unique: models.UniqueKey | None
    payload_bytes: int
    payload_base64: str | None = Field(description="Null in a list.")


class ScheduleDefinition(BaseModel):
    """What a stored schedule runs, and when."""

    job: ScheduledJob
    cron: str | None
    every_secs: float | None
    zone: str
    misfire: Misfire
    skips_overlap: bool


class StoredSchedule(BaseModel):
    """A stored schedule. Timestamps are microseconds since the Unix epoch."""

    name: str
    scope: str
    scope_name: str | None
    state: Literal["active", "paused", "stopped", "invalid"] = Field(description="`stopped`: its job was cancelled.")
    definition: ScheduleDefinition | None = Field(description="Null if the schedule is invalid.")
    workers: int | None = Field(description="Listed workers that run this scope's stored schedules; null if unknown.")
    next_at: int | None = Field(description="Null unless active. A time in the past means that the run is overdue.")
    last_run: ScheduleRun | None
    skipped_at: int | None = Field(description="When a tick was last skipped, if that was after the last run.")
    skip_reason: str | None
    problem: str | None = Field(description="Why it is stopped or invalid, or why its due tick is not enqueued yet.")
    schedule_job_id: str = Field(description="The `telha.schedule` job that currently stores it.")


class Schedules(models.Paged):
    """The periodic tasks, sorted by kind and scope, and the stored schedules, sorted by scope and name."""

    schedules: list[Schedule]
    stored: list[StoredSchedule]


class ScheduleName(models.RequestBody):
    """Identifies a stored schedule."""

    name: str = Field(min_length=1, max_length=MAX_NAME_BYTES, examples=["nightly"])
    scope: str | None = Field(None, description="Defaults to the token's only scope, or to `system` if unrestricted.")


class ScheduleChanges(ScheduleName, models.Payload):
    """The fields to change. An omitted field keeps its value, and null removes an optional one."""

    kind: str = Field("", min_length=1, max_length=MAX_KIND_BYTES)
    cron: str | None = Field(None, description="Five cron fields, or a nickname such as `@daily`.")
    zone: str = Field("UTC", description="The time zone of `cron`, such as `Europe/Berlin`.")
    every_secs: float | None = Field(None, description="An interval, as an alternative to `cron`.")
    misfire: Misfire = Field("one", description="Which of the ticks that passed while no worker ran are enqueued.")
    skips_overlap: bool = Field(False, description="Skip a tick while an earlier run is unfinished.")
    priority: int = Field(128, ge=0, le=255)
    group: str | None = Field(None, min_length=1, max_length=MAX_GROUP_BYTES)
    cost: int = Field(1, ge=0, le=MAX_COST)
    max_attempts: int | None = Field(None, ge=1, le=MAX_ATTEMPTS)
    delay_secs: float | None = Field(None, ge=0, le=MAX_SECS)
    expires_secs: float | None = Field(None, gt=0, le=MAX_SECS)
    headers: dict[str, str] | None = None
    unique: models.UniqueKey | None = Field(None, description="A conflict skips the tick. It cannot replace a job.")


class NewSchedule(ScheduleChanges):
    """A stored schedule. It requires either `cron` or `every_secs`."""

    kind: str = Field(min_length=1, max_length=MAX_KIND_BYTES, examples=["report"])
    replace: bool = Field(False, description="If the name exists, replace its definition. A pause and a due tick stay.")


@router.get("", response_model=Schedules)
def list_schedules(session: Session, scope: ScopeName = None, start: Start = 0, limit: PageRows = None) -> JSONResponse:
    """List the periodic tasks and the stored schedules, with their next and last runs. `limit` pages the latter.

    Requires `read:work_item`.
    """
    selected = scope_of(session, scope)
    tasks, found = periodic.schedules(session, selected), find_schedules(session, selected)
    page, cursor = paged(found, start, limit)
    rows = report.each_row(session, selected, read_schedules(session, page))
    document = {"schedules": [*map(periodic.as_json, tasks)], "stored": [*map(report.as_json, rows)]}
    return JSONResponse(document | cursor)


@router.get("/show", response_model=StoredSchedule, responses=openapi_errors(404))
def show_schedule(session: Session, name: str, scope: ScopeName = None) -> JSONResponse:
    """Return a stored schedule with its payload. Requires `read:work_item`."""
    return _reply(session, schedules.get_schedule(session, _scope(session, scope), name))


@router.post("", response_model=StoredSchedule, responses=_CHANGE_ERRORS)
def add_schedule(session: Session, body: NewSchedule) -> JSONResponse:
    """Store a schedule. An existing name is a conflict; with `replace`, it needs the permissions of an edit.

    Requires `enqueue`.
    """
    session.principal.require_operation("enqueue")
    job, timing = _given(body)
    store = schedules.set_schedule if body.replace else schedules.add_schedule
    return _reply(session, store(session, _scope(session, body.scope), body.name, JobSpec(**job), **timing))


@router.post("/edit", response_model=StoredSchedule, responses=_CHANGE_ERRORS)
def edit_schedule(session: Session, body: ScheduleChanges) -> JSONResponse:
    """Change some fields of a stored schedule. Requires `read:work_item`, `write:work_item` and `enqueue`."""
    scope, (job, timing) = _scope(session, body.scope), _given(body)
    return _reply(
        session, schedules.edit_schedule(session, scope, body.name, lambda old: old._replace(**job), **timing)
    )


@router.post("/pause", response_model=StoredSchedule, responses=_CHANGE_ERRORS)
def pause_schedule(session: Session, body: ScheduleName) -> JSONResponse:
    """Stop a stored schedule from creating jobs. Requires `read:work_item`, `write:work_item` and `enqueue`."""
    return _reply(session, schedules.pause_schedule(session, _scope(session, body.scope), body.name))


@router.post("/resume", response_model=StoredSchedule, responses=_CHANGE_ERRORS)
def resume_schedule(session: Session, body: ScheduleName) -> JSONResponse:
    """Continue a paused or stopped schedule with its next tick.

    Requires `read:work_item`, `write:work_item` and `enqueue`.
    """
    return _reply(session, schedules.resume_schedule(session, _scope(session, body.scope), body.name))


@router.post("/run", response_model=models.WorkItem, status_code=201, responses=_CHANGE_ERRORS)
def run_schedule(session: Session, body: ScheduleName) -> JSONResponse:
    """Enqueue a stored schedule's job now, and return that job.

    Requires `read:work_item`, `write:work_item` and `enqueue`.
    """
    job = schedules.run_schedule(session, _scope(session, body.scope), body.name)
    return JSONResponse(describe.as_json(job, job.scope), 201)


@router.post("/remove", response_model=models.Removed, responses=openapi_errors(404, 409))
def remove_schedule(session: Session, body: ScheduleName) -> JSONResponse:
    """Delete a stored schedule. The jobs that it has created stay.

    Requires `read:work_item`, `write:work_item` and `enqueue`.
    """
    schedules.remove_schedule(session, _scope(session, body.scope), body.name)
    return JSONResponse({"removed": True})


def _scope(session: Session, text: str | None) -> Scope:
    return scope_of(session, text) or Scope.SYSTEM


def _given(body: ScheduleChanges) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the fields of the job and of the timing that a request sets."""
    given = {name: getattr(body, name) for name in body.model_fields_set}
    job = {name: given[name] for name in JobSpec._fields if name in given}
    if given.keys() & PAYLOAD_FIELDS:
        job["payload"] = payload_of(given)
    if body.unique is not None:
        job["unique"] = body.unique.constraint()
    return job, {name: given[name] for name in schedules.Definition._fields if name in given}


def _reply(session: Session, schedule: schedules.StoredSchedule) -> JSONResponse:
    row = report.Row(schedule, None)
    if session.principal.may_read:
        [row] = report.rows_of(session, schedule.scope, [schedule])
    return JSONResponse(report.as_json(row, with_payload=True))
