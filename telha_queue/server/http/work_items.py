"""/v1/work-items routes: list, enqueue, show, retry, cancel and reschedule jobs."""

from __future__ import annotations

import base64
import binascii
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Path, Query
from starlette.responses import JSONResponse, Response

from telha_queue.config import MAX_KIND_BYTES
from telha_queue.errors import InvalidArgument
from telha_queue.job import JobRecord, Unique
from telha_queue.queue import MAX_LIST
from telha_queue.render import describe, parse, waiting
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.http import models
from telha_queue.server.http.auth import CurrentSession
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.session import Session

router = APIRouter(prefix="/v1/work-items", tags=["work items"])

JobId = Annotated[str, Path(description="A job's UUID, bare or as `work_item:UUID`.")]
KindPrefixes = Annotated[
    list[Annotated[str, Query(min_length=1, max_length=MAX_KIND_BYTES)]],
    Query(description="Kind prefix; may be repeated."),
]
ScopeName = Annotated[
    str | None, Query(description="`system`, a tenant UUID, `tenant/space` or a name. Defaults to all accessible.")
]


def scope_of(session: Session, text: str | None) -> Scope | None:
    """Parse a request's scope, or use the caller's default. None means all scopes."""
    return session.principal.scope_or_default(None if text is None else parse.scope_of(text))


_OCTET_STREAM = "application/octet-stream"
_BINARY_RESPONSE: dict[str, Any] = {"content": {_OCTET_STREAM: {"schema": {"type": "string", "format": "binary"}}}}
_EMPTY_RESPONSE: dict[str, Any] = {"description": "The job has no result."}
_DUPLICATE_RESPONSE: dict[str, Any] = {"model": models.Stored, "description": "A job with the same key already exists."}


@router.get("", response_model=models.WorkItems, responses=openapi_errors())
def list_work_items(
    session: CurrentSession,
    status: Annotated[models.AnyStatus | None, Query(description="A job state or work-item status.")] = None,
    state: Annotated[models.AnyStatus | None, Query(description="Alias of `status`; pass only one.")] = None,
    scope: ScopeName = None,
    kind: KindPrefixes = [],  # noqa: B006  # FastAPI copies it
    limit: Annotated[int, Query(ge=1, le=MAX_LIST)] = 100,
    after: Annotated[str | None, Query(description="The `next` cursor of the previous page.")] = None,
    archived: Annotated[bool, Query(description="List only archived jobs.")] = False,
    group: Annotated[str | None, Query(description="List only the jobs of this group.")] = None,
    ready: Annotated[bool, Query(description="List only the jobs that could be leased now.")] = False,
) -> JSONResponse:
    """List jobs, ordered by scope, state, priority and age.

    A job that changes state between two pages may appear twice or be missed.
    """
    if status is not None and state is not None:
        raise InvalidArgument("specify status or state, not both")
    scope_filter, state_name = scope_of(session, scope), status or state
    page = session.list(
        scope_filter,
        state=None if state_name is None else parse.STATES[state_name],
        kinds=kind or None,
        limit=limit,
        after=None if after is None else _key_of(after),
        archived=archived,
        group=group,
        ready=ready,
    )
    items = [describe.as_json(job, job.scope) for job in page]
    return JSONResponse({"items": items, "next": _cursor_of(page[-1]) if len(page) == limit else None})


@router.post(
    "",
    response_model=models.Stored,
    status_code=201,
    responses=openapi_errors(409, 413, 429) | {200: _DUPLICATE_RESPONSE},
)
def enqueue(session: CurrentSession, body: models.NewWorkItem) -> JSONResponse:
    """Enqueue a job.

    Returns 201 for a new job, or 200 with the existing job that has the same idempotency key or unique key.
    """
    unique = None if body.unique is None else Unique(body.unique.key, body.unique.until, body.unique.on_conflict)
    job = session.enqueue(
        scope_of(session, body.scope) or Scope.SYSTEM,
        body.kind,
        _payload_of(body),
        priority=body.priority,
        delay_secs=body.delay_secs,
        idempotency_key=body.idempotency_key,
        max_attempts=body.max_attempts,
        expires_secs=body.expires_secs,
        headers=body.headers,
        unique=unique,
        depends_on=[parse.job_id_of(job_id) for job_id in body.depends_on],
        dependency_policy=body.dependency_policy,
        group=body.group,
    )
    return JSONResponse(describe.as_json(job, job.scope) | {"is_new": job.is_new}, 201 if job.is_new else 200)


@router.get("/{job_id}", response_model=models.WholeWorkItem, responses=openapi_errors(404))
def show(session: CurrentSession, job_id: JobId) -> JSONResponse:
    """Get a job with its payload and event trail."""
    job = session.find(parse.job_id_of(job_id))
    return JSONResponse(describe.as_json(job, job.scope, job.payload))


@router.get(
    "/{job_id}/result",
    response_class=Response,
    responses=openapi_errors(404) | {200: _BINARY_RESPONSE, 204: _EMPTY_RESPONSE},
)
def result(session: CurrentSession, job_id: JobId) -> Response:
    """Download a job's result. Returns 204 if it has none."""
    data = session.find(parse.job_id_of(job_id)).result
    if data is None:
        return Response(status_code=204)
    return Response(data, media_type=_OCTET_STREAM, headers={"Content-Disposition": "attachment"})


@router.get("/{job_id}/waiting", response_model=models.WaitReasons, responses=openapi_errors(404))
def why_waiting(session: CurrentSession, job_id: JobId) -> JSONResponse:
    """List the reasons why a job cannot be leased now."""
    reasons = session.why_waiting(session.find(parse.job_id_of(job_id)))
    return JSONResponse({"waiting": [waiting.as_json_of(reason) for reason in reasons]})


@router.post("/{job_id}/retry", response_model=models.WorkItem, responses=openapi_errors(404, 409))
def retry(session: CurrentSession, job_id: JobId) -> JSONResponse:
    """Requeue a dead job and reset its attempt count. Does not wait for the job to run."""
    return _job_response(session.retry(*_locate_job(session, job_id), actor=session.principal.name))


@router.post("/{job_id}/cancel", response_model=models.WorkItem, responses=openapi_errors(404, 409))
def cancel(session: CurrentSession, job_id: JobId, body: models.Cancellation | None = None) -> JSONResponse:
    """Cancel a pending or leased job. The lease holder gets LeaseConflict on its next call."""
    reason = "" if body is None else body.reason
    return _job_response(session.cancel(*_locate_job(session, job_id), reason, actor=session.principal.name))


@router.post("/{job_id}/reschedule", response_model=models.WorkItem, responses=openapi_errors(404, 409))
def reschedule(session: CurrentSession, job_id: JobId, body: models.Rescheduling) -> JSONResponse:
    """Change a pending job's priority, delay or both."""
    return _job_response(
        session.reschedule(*_locate_job(session, job_id), priority=body.priority, delay_secs=body.delay_secs)
    )


def _locate_job(session: Session, job_id: str) -> tuple[Scope, UUID]:
    """Return a job's scope and id. Raises JobNotFound for unknown and inaccessible jobs alike."""
    uuid = parse.job_id_of(job_id)
    return session.scope_of_job(uuid, Permission.WRITE), uuid


def _job_response(job: JobRecord) -> JSONResponse:
    return JSONResponse(describe.as_json(job, job.scope))


def _payload_of(body: models.NewWorkItem) -> bytes:
    if body.payload is not None and body.payload_base64 is not None:
        raise InvalidArgument("specify payload or payload_base64, not both")
    try:
        if body.payload_base64 is None:
            return (body.payload or "").encode()
        return base64.b64decode(body.payload_base64, validate=True)
    except UnicodeEncodeError:
        raise InvalidArgument("payload contains a lone surrogate; use payload_base64 for non-UTF-8 data") from None
    except (binascii.Error, ValueError):
        raise InvalidArgument("payload_base64 is not valid base64") from None


def _cursor_of(job: JobRecord) -> str:
    return base64.urlsafe_b64encode(job.key).decode()


def _key_of(cursor: str) -> bytes:
    try:
        return base64.b64decode(cursor.encode(), altchars=b"-_", validate=True)
    except (binascii.Error, ValueError):
        raise InvalidArgument("'after' is not a valid cursor; pass the 'next' value of the previous page") from None
