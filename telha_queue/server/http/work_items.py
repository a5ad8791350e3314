"""/v1/work-items routes: list, search, show, retry, cancel and reschedule jobs."""

from __future__ import annotations

from collections.abc import Callable
from itertools import accumulate
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Path, Query
from pydantic import Field
from starlette.responses import JSONResponse, Response

from telha_queue.causes import cached_cause_of
from telha_queue.facade import framework_tasks
from telha_queue.job import MAX_DEPENDENCIES, JobRecord
from telha_queue.queue import MAX_LIST
from telha_queue.render import describe, lookup, parse, waiting
from telha_queue.render.paging import JobPage, jobs_within_budget
from telha_queue.render.workflows import wait_of
from telha_queue.repair import predict_outcomes_by_id
from telha_queue.scope import Scope
from telha_queue.server.http import models
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import KIND_RULE, Kind, Listing, key_of, keyed_page
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.session import Session
from telha_queue.workflows import parent_id
from telha_queue.workflows.status import read_status

router = APIRouter(route_class=ApiRoute, prefix="/v1/work-items", tags=["work items"])

JobId = Annotated[
    str, Path(description="A job's UUID, bare or as `work_item:UUID`. GET also accepts its first 8 or more digits.")
]
_PAGE_DEPENDENCIES = 100 * MAX_DEPENDENCIES
"""A page ends before its jobs have more. A page of the default size always fits."""
_OCTET_STREAM = "application/octet-stream"
BINARY_RESPONSE: dict[str, Any] = {"content": {_OCTET_STREAM: {"schema": {"type": "string", "format": "binary"}}}}
_EMPTY_RESPONSE: dict[str, Any] = {"description": "The job has no result."}


class ListQuery(Listing):
    """The query parameters of a job list."""

    kind: list[Kind] = Field([], description=f"{KIND_RULE} May be repeated.")
    limit: int = Field(100, ge=1, le=MAX_LIST)


class RetriedWorkItem(models.WorkItem):
    """A job that has just been retried."""

    workflows: dict[str, int] = Field(
        {}, description="The workflows above it by outcome, if any, as for a bulk retry. Requires `read:work_item`."
    )


@router.get("", response_model=models.WorkItems, responses=openapi_errors())
def list_work_items(session: Session, query: Annotated[ListQuery, Query()]) -> JSONResponse:
    """List jobs, ordered by scope, state, priority and age, or search them newest first.

    `newest`, and each parameter that implies it, makes the request a search. A search examines at most 10,000 jobs per
    request, so a page can be short or empty while `next` is set. Any page ends before its jobs have more than 100,000
    dependencies, or once their causes have taken half a second of CPU time. A job that changes state between two pages
    may appear twice or be missed. Requires `read:work_item`.
    """
    return _page_response(lambda size: query.page(session, query.kind or None, size), query.limit)


@router.get("/{job_id}", response_model=models.WholeWorkItem, responses=openapi_errors(404))
def show(session: Session, job_id: JobId) -> JSONResponse:
    """Get a job with its payload, headers and event trail. Requires `read:work_item`."""
    job = find_job(session, job_id)
    document = describe.as_json(job, job.scope, job.payload) | framework_tasks.task_json(framework_tasks.task_of(job))
    parent = parent_id(job)
    return JSONResponse(document if parent is None else {**document, "parent_id": str(parent)})


@router.get(
    "/{job_id}/result",
    response_class=Response,
    responses=openapi_errors(404) | {200: BINARY_RESPONSE, 204: _EMPTY_RESPONSE},
)
def result(session: Session, job_id: JobId) -> Response:
    """Download a job's result. Returns 204 if it has none. That of a Celery task is only a summary.

    Requires `read:work_item`.
    """
    return download_response(find_job(session, job_id).result)


@router.get("/{job_id}/waiting", response_model=models.WaitReasons, responses=openapi_errors(404))
def why_waiting(session: Session, job_id: JobId) -> JSONResponse:
    """List why a job has not started (`wait_reasons`), and what keeps a free worker from leasing it (`waiting`).

    Requires `read:work_item`.
    """
    job = find_job(session, job_id)
    return JSONResponse(waiting.as_json(session, job, wait_of(read_status(session, job))))


@router.get("/{job_id}/dependents", response_model=models.WorkItems, responses=openapi_errors(404))
def dependents(
    session: Session,
    job_id: JobId,
    limit: Annotated[int, Query(ge=1, le=MAX_LIST)] = 100,
    after: Annotated[str | None, Query(description="The `next` cursor of the previous page.")] = None,
) -> JSONResponse:
    """List the jobs that have this job in their `depends_on`, ordered by id. Requires `read:work_item`."""
    job = find_job(session, job_id)
    return _page_response(
        lambda size: keyed_page(session.dependents(job.scope, job.job_id, limit=size, after=key_of(after)), size), limit
    )


@router.post("/{job_id}/retry", response_model=RetriedWorkItem, responses=openapi_errors(404, 409))
def retry(session: Session, job_id: JobId) -> JSONResponse:
    """Requeue a dead job and reset its attempt count. Does not wait for the job to run. Requires `write:work_item`."""
    return retry_response(session, job_id, session.retry)


@router.post("/{job_id}/cancel", response_model=models.WorkItem, responses=openapi_errors(404, 409))
def cancel(session: Session, job_id: JobId, body: models.Cancellation | None = None) -> JSONResponse:
    """Cancel a pending or leased job. The lease holder gets LeaseConflict on its next call.

    Requires `write:work_item`.
    """
    reason = "" if body is None else body.reason
    return job_response(session.cancel(*locate_job(session, job_id), reason, actor=session.principal.name))


@router.post("/{job_id}/reschedule", response_model=models.WorkItem, responses=openapi_errors(404, 409))
def reschedule(session: Session, job_id: JobId, body: models.Rescheduling) -> JSONResponse:
    """Change a pending job's priority, delay or both. Requires `write:work_item`."""
    return job_response(
        session.reschedule(*locate_job(session, job_id), priority=body.priority, delay_secs=body.delay_secs)
    )


def find_job(session: Session, job_id: str) -> JobRecord:
    """Return the job in the caller's scopes that has this id, or the only one whose id starts with it."""
    return lookup.find_job(session, job_id, session.principal.scopes)


def locate_job(session: Session, job_id: str) -> tuple[Scope, UUID]:
    """Return a job's scope and id. Raises JobNotFound for unknown and inaccessible jobs alike."""
    uuid = parse.job_id_of(job_id)
    return session.scope_of_job(uuid), uuid


def download_response(data: bytes | None) -> Response:
    """Return bytes that a browser must not render, or 204 for None."""
    if data is None:
        return Response(status_code=204)
    return Response(data, media_type=_OCTET_STREAM, headers={"Content-Disposition": "attachment"})


def retry_response(session: Session, job_id: str, retry: Callable[..., JobRecord]) -> JSONResponse:
    """Pass a job's scope and id to `retry`, and return a `RetriedWorkItem`."""
    scope, uuid = locate_job(session, job_id)
    workflows = predict_outcomes_by_id(session, scope, uuid)
    job = retry(scope, uuid, actor=session.principal.name)
    return JSONResponse(describe.as_json(job, job.scope) | ({"workflows": workflows} if workflows else {}))


def job_response(job: JobRecord) -> JSONResponse:
    """Return a job without its payload and trail."""
    return JSONResponse(describe.as_json(job, job.scope))


def _page_response(read: Callable[[int], JobPage], limit: int) -> JSONResponse:
    page, cause = read(limit), cached_cause_of()
    fitting = sum(total <= _PAGE_DEPENDENCIES for total in accumulate(len(job.depends_on) for job in page.jobs))
    if (fitting := jobs_within_budget(page.jobs[:fitting], cause)) < len(page.jobs):
        page = read(fitting)  # for its cursor, whose form depends on the order
    items = [
        describe.as_json(job, job.scope)
        | {"cause": cause(job) or None}
        | framework_tasks.task_json(framework_tasks.listed_task(job))
        for job in page.jobs
    ]
    document = {"items": items, "next": page.after}
    return JSONResponse(document if page.scanned is None else {**document, "scanned": page.scanned})
