"""/v1/bulk routes that retry, cancel or archive the jobs that match a filter."""

from __future__ import annotations

from typing import Annotated

from fastapi import APIRouter
from pydantic import Field
from starlette.responses import JSONResponse

from telha_queue.errors import InvalidArgument
from telha_queue.render import describe, scopes
from telha_queue.server.http import models
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import KIND_RULE, Filter, Kind
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.previews import MAX_JOBS, batch_of
from telha_queue.server.session import Session

router = APIRouter(route_class=ApiRoute, prefix="/v1/bulk", tags=["bulk actions"], responses=openapi_errors())


class BulkFilter(Filter, models.RequestBody):
    """Selects the jobs that satisfy every field that is set."""

    kind: Kind | Annotated[list[Kind], Field(min_length=1)] | None = Field(
        None, description=f"{KIND_RULE} May be a list."
    )


class BulkRequest(models.RequestBody):
    """The jobs to act on. Requires a `filter` with at least one field, or `all`."""

    filter: BulkFilter = Field(
        default_factory=BulkFilter.model_construct,
        description="A list's parameters except `ready`, `newest`, `limit` and `after`. `kind` may be a list.",
    )
    all: bool = Field(
        False, description="Act on every accessible job that the action applies to; required without a filter."
    )
    dry_run: bool = Field(False, description="Report the matches and change nothing.")
    preview: str | None = Field(
        None, description="To confirm a dry run, pass the `preview` of its response. It replaces `limit` and `after`."
    )
    reason: str = Field("", max_length=1000, description="Recorded in each job's event trail, with the token's name.")
    limit: int = Field(
        1000, ge=1, le=MAX_JOBS, description="Stop after this many matches, not counting those in `reasons`."
    )
    after: str | None = Field(
        None,
        description="The previous response's `next`, with the same filter. It keeps the first request's time.",
    )


@router.post("/retry", response_model=models.BulkResult)
def bulk_retry(session: Session, body: BulkRequest) -> JSONResponse:
    """Requeue the dead jobs that match a filter, and reset their attempt counts.

    Requires `read:work_item` and `write:work_item`.
    """
    return _run(session, "retry", body)


@router.post("/cancel", response_model=models.BulkResult)
def bulk_cancel(session: Session, body: BulkRequest) -> JSONResponse:
    """Cancel the pending and leased jobs that match a filter. Requires `read:work_item` and `write:work_item`."""
    return _run(session, "cancel", body)


@router.post("/archive", response_model=models.BulkResult)
def bulk_archive(session: Session, body: BulkRequest) -> JSONResponse:
    """Archive the completed and dead jobs that match a filter. Requires `read:work_item` and `write:work_item`."""
    return _run(session, "archive", body)


def _run(session: Session, action: str, body: BulkRequest) -> JSONResponse:
    if not body.all and not body.filter.model_dump(exclude_defaults=True):
        raise InvalidArgument(f'the filter is empty; set one of its fields, or pass "all": true to {action} every job')
    batch = batch_of(session, body.preview, body.after)
    which = body.filter.job_filter(session, body.filter.kind, batch.as_of_us)
    result = batch.run(session, action, which, limit=body.limit, dry_run=body.dry_run, reason=body.reason)
    report = result.report
    return JSONResponse(
        {
            "dry_run": body.dry_run,
            "matched": report.matched,
            "done": report.done,
            "skipped": result.skipped - report.uncounted,
            **({"reasons": report.reasons} if report.reasons else {}),
            **({"uncounted": report.uncounted} if report.uncounted else {}),
            **({"workflows": report.workflows} if report.workflows else {}),
            "preview": result.preview,
            "next": result.next,
            "groups": [
                {**scopes.as_json(scope), "kind": kind, "matched": count}
                for (scope, kind), count in report.groups.items()
            ],
            "sample": [describe.as_json(job, job.scope) for job in report.first],
        }
    )
