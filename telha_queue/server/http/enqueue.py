"""Routes that enqueue one job or a list of jobs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Body, Query
from pydantic import WrapValidator
from starlette.responses import JSONResponse

from telha_queue.config import MAX_BATCH_BYTES, MAX_BATCH_JOBS
from telha_queue.errors import InvalidArgument, JobError, JobNotFound, short_repr
from telha_queue.job import JobRecord, JobSpec
from telha_queue.model.repeats import MAX_REPEATED_BYTES, too_many_repeats
from telha_queue.render import describe, scopes
from telha_queue.scope import Scope
from telha_queue.server.denial_log import DENIAL_LOG
from telha_queue.server.http import models
from telha_queue.server.http.errors import openapi_errors, status_of
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.session import Session, serve_call
from telha_queue.tasks.codecs.job_fields import job_of

router = APIRouter(route_class=ApiRoute, prefix="/v1", tags=["work items"])

# The model only describes a job in the OpenAPI document. `job_of` parses it, as it does a line of an import.
_UNPARSED = WrapValidator(lambda value, _: value)
Item = Annotated[models.NewWorkItem, _UNPARSED, Body()]
Items = Annotated[
    list[Annotated[models.NewWorkItem | Any, _UNPARSED]],
    Body(max_length=MAX_BATCH_JOBS, description="The jobs."),
]
Atomic = Annotated[
    bool, Query(description="If false, store the valid items and answer 200, with an error outcome for each other one.")
]
Outcome = JobRecord | JobError
Batch = dict[int, JobSpec]
"""Jobs of one scope, by their index in the request."""
DUPLICATE_RESPONSE: dict[str, Any] = {"model": models.Stored, "description": "A job with the same key already exists."}


@router.post(
    "/work-items",
    response_model=models.Stored,
    status_code=201,
    responses=openapi_errors(404, 409, 413, 429) | {200: DUPLICATE_RESPONSE},
)
def enqueue(session: Session, body: Item) -> JSONResponse:
    """Enqueue a job.

    Returns 201 for a new job, or 200 with the existing job that has the same idempotency key or unique key.
    Requires `enqueue`.
    """
    if isinstance(body, list):
        raise InvalidArgument("the body must be one job; send a list of jobs to /v1/bulk/enqueue")
    scope, spec = _job_of(session, body)
    try:
        return stored_response(session.enqueue(scope, **spec._asdict()))
    except JobNotFound as error:
        _name_dependency(error, scope)
        raise


@router.post("/bulk/enqueue", response_model=models.EnqueueOutcomes, responses=openapi_errors(404, 409, 413, 429))
def bulk_enqueue(session: Session, items: Items, atomic: Atomic = True) -> JSONResponse:
    """Enqueue up to 1,000 jobs, and return one outcome for each, in order.

    If any item is rejected, nothing is stored, unless `atomic` is false. Requires `enqueue`.
    """
    session.principal.require_operation("enqueue_many")  # Otherwise each item would be refused, with status 200.
    if atomic:
        outcomes: Sequence[Outcome] = serve_call(session, _enqueue_all, session, items, sends_records=False)
    else:
        outcomes = _enqueue_valid(session, items)
    entries = [_outcome_json(index, outcome) for index, outcome in enumerate(_within_limit(outcomes))]
    statuses = [entry["status"] for entry in entries]
    created, existing = statuses.count(201), statuses.count(200)
    return JSONResponse(
        {"created": created, "existing": existing, "failed": len(entries) - created - existing, "outcomes": entries}
    )


def _enqueue_all(session: Session, items: Sequence[object]) -> list[JobRecord]:
    """Store every item or none. This takes a transaction, because the items may be in several scopes."""
    with session.transaction() as transaction:
        for index, item in enumerate(items):
            try:
                scope, spec = _job_of(session, item)
                transaction.enqueue_many(scope, [spec])
            except JobError as error:
                error.args = (f"item {index}: {str(error).removeprefix('job 0: ')}",)
                raise
    return transaction.jobs


def _enqueue_valid(session: Session, items: Sequence[object]) -> list[Outcome]:
    """Store the items that are accepted, and return the error of each other one."""
    outcomes: dict[int, Outcome] = {}
    by_scope: dict[Scope, Batch] = {}
    for index, item in enumerate(items):
        try:
            scope, spec = _job_of(session, item)
        except JobError as error:
            error.__context__ = None  # Its frames would keep the item alive.
            outcomes[index] = error.with_traceback(None)
        else:
            by_scope.setdefault(scope, {})[index] = spec
    for scope, specs in by_scope.items():
        for batch in _split_by_size(specs):
            outcomes.update(zip(batch, _enqueue_batch(session, scope, batch), strict=True))
    return [outcomes[index] for index in range(len(items))]


def _job_of(session: Session, item: object) -> tuple[Scope, JobSpec]:
    if isinstance(item, InvalidArgument):  # It exceeds a limit of the parser.
        raise item
    if not isinstance(item, dict):
        raise InvalidArgument(f'a job must be a JSON object, such as {{"kind": "mail"}}, not {short_repr(item)}')
    if _has_finished(item.get("source") or {}):
        raise InvalidArgument(
            "source: this exported job has finished, and would run again; import it with telha jobs enqueue --jsonl, "
            "which keeps its outcome, or remove source to run it again"
        )
    scope, spec = job_of(item, {})
    return session.principal.scope_or_default(scope) or Scope.SYSTEM, spec


def _has_finished(source: dict[str, Any]) -> bool:
    """An export adds the finished jobs that the selected ones depend on, so the caller may not expect them."""
    return "job_id" in source and source.get("state") in ("completed", "dead") and source.get("retry") is not True


def _name_dependency(error: JobNotFound, scope: Scope) -> None:
    error.args = (f"depends_on: {error} in scope {scopes.label(scope)}",)


def _split_by_size(specs: Batch) -> Iterator[Batch]:
    """Yield batches that fit in one write. A server can be configured to accept larger requests."""
    batch: Batch = {}
    size_bytes = 0
    for index, spec in specs.items():
        if batch and size_bytes + len(spec.payload) > MAX_BATCH_BYTES:
            yield batch
            batch, size_bytes = {}, 0
        batch[index] = spec
        size_bytes += len(spec.payload)
    yield batch


def _enqueue_batch(session: Session, scope: Scope, batch: Batch) -> list[Outcome]:
    """Return an outcome for each job, even if the write fails: other batches may be stored already."""
    enqueue_valid = partial(session.enqueue_many, atomic=False)
    try:
        outcomes = serve_call(session, enqueue_valid, scope, [*batch.values()], sends_records=False)
    except JobError as error:
        DENIAL_LOG.record(error)
        return [error] * len(batch)
    for position, outcome in enumerate(outcomes):
        if isinstance(outcome, InvalidArgument):  # Its position in this batch would be mistaken for its index.
            outcome.args = (str(outcome).removeprefix(f"job {position}: "),)
        elif isinstance(outcome, JobNotFound):
            _name_dependency(outcome, scope)
    return outcomes


def _within_limit(outcomes: Iterable[Outcome]) -> Iterator[Outcome]:
    """Refuse the repeats whose JSON exceeds the limit. An item that returns an unchanged job has written nothing."""
    latest: dict[UUID, JobRecord] = {}
    size_bytes = 0
    for outcome in outcomes:
        if isinstance(outcome, JobRecord):
            earlier, latest[outcome.job_id] = latest.get(outcome.job_id), outcome
            if earlier == outcome:
                if size_bytes <= MAX_REPEATED_BYTES:
                    size_bytes += len(JSONResponse(_stored_json(outcome)).body)
                if size_bytes > MAX_REPEATED_BYTES:
                    yield too_many_repeats(size_bytes)
                    continue
        yield outcome


def _outcome_json(index: int, outcome: Outcome) -> dict[str, Any]:
    if isinstance(outcome, JobRecord):
        return {"index": index, "status": _success_status(outcome), "job": _stored_json(outcome), "error": None}
    error = {"error": type(outcome).__name__, "message": str(outcome), "outcome": getattr(outcome, "outcome", "none")}
    return {"index": index, "status": status_of(outcome), "job": None, "error": error}


def stored_response(job: JobRecord) -> JSONResponse:
    """Return a new job with status 201, or an existing one with 200."""
    return JSONResponse(_stored_json(job), _success_status(job))


def _success_status(job: JobRecord) -> int:
    return 201 if job.is_new else 200


def _stored_json(job: JobRecord) -> dict[str, Any]:
    return describe.as_json(job, job.scope) | {"is_new": job.is_new}
