"""/v1/bulk routes that retry, cancel or archive the jobs that match a filter."""

from __future__ import annotations

import re
from typing import Annotated

from fastapi import APIRouter
from pydantic import Field
from starlette.responses import JSONResponse

from telha_queue.errors import InvalidArgument
from telha_queue.render import describe, scopes
from telha_queue.server.access import Permission
from telha_queue.server.http import models
from telha_queue.server.http.auth import CurrentSession
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import Filter, KindPrefix
from telha_queue.server.session import Session

MAX_BULK_JOBS = 10_000
"""The number of jobs that one request changes at most."""
_CURSOR = re.compile(r"([0-9]{1,19})\.(.+)")

router = APIRouter(prefix="/v1/bulk", tags=["bulk actions"], responses=openapi_errors())


class BulkFilter(Filter, models.RequestBody):
    """Selects the jobs that satisfy every field that is set."""

    kind: KindPrefix | Annotated[list[KindPrefix], Field(min_length=1)] | None = Field(
        None, description="A kind prefix, or a list of them."
    )


class BulkRequest(models.RequestBody):
    """The jobs to act on. Requires a `filter` with at least one field, or `all`."""

    filter: BulkFilter = Field(default_factory=BulkFilter.model_construct)
    all: bool = Field(False, description="Act on every accessible job that the action applies to.")
    dry_run: bool = Field(False, description="Report the matches and change nothing.")
    as_of: int | None = Field(None, ge=0, description="To confirm a dry run, pass the `as_of` of its response.")
    reason: str = Field("", max_length=1000, description="Recorded in each job's event trail.")
    limit: int = Field(1000, ge=1, le=MAX_BULK_JOBS, description="Stop after this many matches.")
    after: str | None = Field(None, description="The `next` cursor of the previous response, with the same filter.")


@router.post("/retry", response_model=models.BulkResult)
def bulk_retry(session: CurrentSession, body: BulkRequest) -> JSONResponse:
    """Requeue the dead jobs that match a filter, and reset their attempt counts."""
    return _run(session, "retry", body)


@router.post("/cancel", response_model=models.BulkResult)
def bulk_cancel(session: CurrentSession, body: BulkRequest) -> JSONResponse:
    """Cancel the pending and leased jobs that match a filter."""
    return _run(session, "cancel", body)


@router.post("/archive", response_model=models.BulkResult)
def bulk_archive(session: CurrentSession, body: BulkRequest) -> JSONResponse:
    """Archive the completed and dead jobs that match a filter."""
    return _run(session, "archive", body)


def _run(session: Session, action: str, body: BulkRequest) -> JSONResponse:
    session.principal.require(Permission.READ)  # The report contains jobs, and a filter can probe their contents.
    session.principal.require(Permission.WRITE)
    if not body.all and not body.filter.model_dump(exclude_defaults=True):
        raise InvalidArgument(f'the filter is empty; set one of its fields, or pass "all": true to {action} every job')
    as_of_us, after = _start_of(session, body)
    which = body.filter.job_filter(session, body.filter.kind, as_of_us)
    # Bounds the end time rather than the enqueue time, because an old job can die after the preview.
    end_us = max(as_of_us + 1, which.since or 0)
    which = which._replace(until=end_us if which.until is None else min(which.until, end_us))
    report = session.bulk(action, which, reason=body.reason, dry_run=body.dry_run, limit=body.limit, after=after)
    return JSONResponse(
        {
            "dry_run": body.dry_run,
            "matched": report.matched,
            "done": report.done,
            "skipped": report.refused,
            "as_of": as_of_us,
            "next": None if report.after is None else f"{as_of_us}.{report.after}",
            "groups": [
                {**scopes.as_json(scope), "kind": kind, "matched": count}
                for (scope, kind), count in report.groups.items()
            ],
            "sample": [describe.as_json(job, job.scope) for job in report.first],
        }
    )


def _start_of(session: Session, body: BulkRequest) -> tuple[int, str | None]:
    """Return the time at which the filter is evaluated, and the cursor for `Session.bulk`.

    A cursor carries the time of the first request, so that later requests act on the same set of jobs.
    """
    now_us = max(session.now_us(), session.last_seen_us())
    as_of_us = now_us if body.as_of is None else min(body.as_of, now_us)
    if body.after is None:
        return as_of_us, None
    match = _CURSOR.fullmatch(body.after)
    if match is None:
        raise InvalidArgument("'after' is not a valid cursor; pass the 'next' value of the previous response")
    return min(int(match[1]), as_of_us), match[2]
