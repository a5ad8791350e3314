"""/v1/work-items: find a job, read why it failed, put it back; and store new ones."""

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
from telha_queue.render import describe, parse
from telha_queue.scope import Scope
from telha_queue.server.access import Permission
from telha_queue.server.http import models
from telha_queue.server.http.auth import CurrentSession
from telha_queue.server.http.errors import documented
from telha_queue.server.session import Session

router = APIRouter(prefix="/v1/work-items", tags=["work items"])

JobId = Annotated[str, Path(description="A job's UUID, bare or as `work_item:UUID`.")]
ScopeName = Annotated[
    str | None, Query(description="`system`, a tenant's UUID, `tenant/space`, or a name; else all that are reached.")
]


def scope_of(session: Session, text: str | None) -> Scope | None:
    """The scope that a request is about; None is all."""
    return session.principal.scope_or_default(None if text is None else parse.scope_of(text))


_OCTETS = "application/octet-stream"
_BYTES: dict[str, Any] = {"content": {_OCTETS: {"schema": {"type": "string", "format": "binary"}}}}
_NOTHING: dict[str, Any] = {"description": "It has none."}
_SAME: dict[str, Any] = {"model": models.Stored, "description": "There was such a job already."}


@router.get("", response_model=models.WorkItems, responses=documented())
def list_work_items(
    session: CurrentSession,
    status: Annotated[models.AnyStatus | None, Query(description="In either vocabulary.")] = None,
    state: Annotated[models.AnyStatus | None, Query(description="The same as `status`, in place of it.")] = None,
    scope: ScopeName = None,
    kind: Annotated[
        list[Annotated[str, Query(min_length=1, max_length=MAX_KIND_BYTES)]],
        Query(description="Kinds that start so; may be repeated."),
    ] = [],  # noqa: B006  # FastAPI copies it
    limit: Annotated[int, Query(ge=1, le=MAX_LIST)] = 100,
    after: Annotated[str | None, Query(description="`next` of the page before.")] = None,
    archived: Annotated[bool, Query(description="Those in the archive, and no others.")] = False,
) -> JSONResponse:
    """List jobs by scope, state, priority and age.

    A job that changes state between two pages may come twice or not at all.
    """
    if status is not None and state is not None:
        raise InvalidArgument("give status or state, not both")
    wanted, word = scope_of(session, scope), status or state
    page = session.list(
        wanted,
        state=None if word is None else parse.STATES[word],
        kinds=kind or None,
        limit=limit,
        after=None if after is None else _key_of(after),
        archived=archived,
    )
    items = [describe.as_json(job, job.scope) for job in page]
    return JSONResponse({"items": items, "next": _cursor_of(page[-1]) if len(page) == limit else None})


@router.post("", response_model=models.Stored, status_code=201, responses=documented(409, 413) | {200: _SAME})
def enqueue(session: CurrentSession, given: models.NewWorkItem) -> JSONResponse:
    """Store a job.

    201 when this request has stored it; 200 with the job that has its idempotency key or holds its unique key.
    """
    unique = None if given.unique is None else Unique(given.unique.key, given.unique.until, given.unique.on_conflict)
    job = session.enqueue(
        scope_of(session, given.scope) or Scope.SYSTEM,
        given.kind,
        _payload_of(given),
        priority=given.priority,
        delay_secs=given.delay_secs,
        idempotency_key=given.idempotency_key,
        max_attempts=given.max_attempts,
        expires_secs=given.expires_secs,
        headers=given.headers,
        unique=unique,
        depends_on=[parse.job_id_of(job_id) for job_id in given.depends_on],
        dependency_policy=given.dependency_policy,
    )
    return JSONResponse(describe.as_json(job, job.scope) | {"is_new": job.is_new}, 201 if job.is_new else 200)


@router.get("/{job_id}", response_model=models.WholeWorkItem, responses=documented(404))
def show(session: CurrentSession, job_id: JobId) -> JSONResponse:
    """Show a job with its payload and its trail."""
    job = session.find(parse.job_id_of(job_id))
    return JSONResponse(describe.as_json(job, job.scope, job.payload))


@router.get("/{job_id}/result", response_class=Response, responses=documented(404) | {200: _BYTES, 204: _NOTHING})
def result(session: CurrentSession, job_id: JobId) -> Response:
    """Give the bytes that a job was completed with; 204 when it has none."""
    found = session.find(parse.job_id_of(job_id)).result
    if found is None:
        return Response(status_code=204)
    return Response(found, media_type=_OCTETS, headers={"Content-Disposition": "attachment"})


@router.post("/{job_id}/retry", response_model=models.WorkItem, responses=documented(404, 409))
def retry(session: CurrentSession, job_id: JobId) -> JSONResponse:
    """Put a failed job back in line, its attempts at 0. That it is done is another matter: look again."""
    return _told(session.retry(*_found(session, job_id), actor=session.principal.name))


@router.post("/{job_id}/cancel", response_model=models.WorkItem, responses=documented(404, 409))
def cancel(session: CurrentSession, job_id: JobId, given: models.Cancellation | None = None) -> JSONResponse:
    """End a job that is pending or leased. Whoever has it leased learns of it by a LeaseConflict."""
    reason = "" if given is None else given.reason
    return _told(session.cancel(*_found(session, job_id), reason, actor=session.principal.name))


@router.post("/{job_id}/reschedule", response_model=models.WorkItem, responses=documented(404, 409))
def reschedule(session: CurrentSession, job_id: JobId, given: models.Rescheduling) -> JSONResponse:
    """Give a pending job another priority, or another time before which it is not leased, or both."""
    return _told(session.reschedule(*_found(session, job_id), priority=given.priority, delay_secs=given.delay_secs))


def _found(session: Session, job_id: str) -> tuple[Scope, UUID]:
    """Whose job it is, for the verbs that take both; JobNotFound for a foreign one as for an unknown one."""
    known = parse.job_id_of(job_id)
    return session.scope_of_job(known, Permission.WRITE), known


def _told(job: JobRecord) -> JSONResponse:
    return JSONResponse(describe.as_json(job, job.scope))


def _payload_of(given: models.NewWorkItem) -> bytes:
    if given.payload is not None and given.payload_base64 is not None:
        raise InvalidArgument("give payload or payload_base64, not both")
    try:
        if given.payload_base64 is None:
            return (given.payload or "").encode()
        return base64.b64decode(given.payload_base64, validate=True)
    except UnicodeEncodeError:
        raise InvalidArgument("payload holds half a character: a lone surrogate") from None
    except (binascii.Error, ValueError):
        raise InvalidArgument("payload_base64 is not base64") from None


def _cursor_of(job: JobRecord) -> str:
    return base64.urlsafe_b64encode(job.key).decode()


def _key_of(cursor: str) -> bytes:
    try:
        return base64.b64decode(cursor.encode(), altchars=b"-_", validate=True)
    except (binascii.Error, ValueError):
        raise InvalidArgument("after is what the page before has as its next") from None
