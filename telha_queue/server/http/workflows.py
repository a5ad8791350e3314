"""/v1/work-items routes for workflows: steps, children, signals and retrying from a step."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Any

from fastapi import APIRouter, Path, Query
from pydantic import BaseModel, Field
from starlette.responses import JSONResponse, Response

from telha_queue.config import MAX_IDEMPOTENCY_KEY_BYTES
from telha_queue.errors import InvalidArgument, PermissionDenied
from telha_queue.model.workflow_rows import MAX_NAME_BYTES
from telha_queue.render import parse, workflows
from telha_queue.server.http import models
from telha_queue.server.http.enqueue import DUPLICATE_RESPONSE, stored_response
from telha_queue.server.http.errors import openapi_errors
from telha_queue.server.http.filters import scope_of
from telha_queue.server.http.route import ApiRoute
from telha_queue.server.http.work_items import (
    BINARY_RESPONSE,
    JobId,
    RetriedWorkItem,
    download_response,
    find_job,
    retry_response,
)
from telha_queue.server.session import Session
from telha_queue.workflows import count_children, retry_from, send_signal
from telha_queue.workflows.status import read_children, read_status, read_value

router = APIRouter(route_class=ApiRoute, prefix="/v1/work-items/{job_id}", tags=["workflows"])

StepNumber = Annotated[int, Path(ge=1, le=workflows.MAX_STEP, description="A step's `number`.")]
_MAX_STEPS = 100
_START = "The `next` of the previous page."
_PREVIEW = "The start of the value's JSON, at most 200 characters."


class TokenUsage(BaseModel):
    """The tokens that a model has used."""

    input_tokens: int
    output_tokens: int


class TotalUsage(TokenUsage):
    """The tokens of the steps on one page."""

    has_restarted: bool = Field(description="Whether a restart has discarded earlier steps.")


class ToolCall(BaseModel):
    """A call that a model has asked for."""

    tool: str
    arguments: str = Field(description="For people, such as `order=7`; at most 200 characters.")


class Rejection(BaseModel):
    """Why a call or an output was refused without running a step."""

    tool: str | None = Field(description="Null for the output.")
    reason: str


class ModelReply(BaseModel):
    """The start of a model's reply."""

    prompt: str | None = Field(description="The user's prompt, on a run's first reply, if the agent stores it.")
    rejected: list[Rejection] = Field(description="What was refused in the previous reply.")
    model: str
    text: str = Field(description="At most 500 characters.")
    tool_calls: list[ToolCall] = Field(description="The first ten.")
    omitted_calls: int
    warning: str | None = Field(description="For people: why the reply ended early.")


class ToolResult(BaseModel):
    """The outcome of an agent's tool."""

    outcome: str = Field(
        description="`returned`, `rejected`, `failed`, `cancelled`, `asked for approval` or `deferred`."
    )
    text: str = Field(description="The result, or the reason why there is none; at most 300 characters.")


class WorkflowStep(BaseModel):
    """A step of a workflow. Timestamps are microseconds since the Unix epoch."""

    number: int = Field(description="From 1.")
    state: str = Field(
        description="`completed`, `timed out`, `waiting`, `failed`, `handled`, `stopped`, `discarded` or `unreadable`."
    )
    type: str = Field(
        description="`step`, `gather`, `first`, `wait`, `sleep`, `start`, `defer` or `restart`; empty if unreadable."
    )
    name: str
    started_at: int | None
    ended_at: int | None
    duration_us: int | None = Field(description="So far, if the step is waiting.")
    until: int | None = Field(description="When a sleep ends, or a wait for signals or children times out.")
    signals: list[str] = Field(description="The names that a wait accepts.")
    received: str | None = Field(description="The name of the signal that ended a wait.")
    children: int
    error: str | None
    value_bytes: int | None
    value_preview: str | None = Field(description=_PREVIEW)
    expects: str | None = Field(description="For people: the type of the value that a wait accepts, if known.")
    reply: ModelReply | None = Field(description="Set if the step is an agent's model request.")
    tool_result: ToolResult | None = Field(description="Set if the step is an agent's tool call.")
    usage: TokenUsage | None = Field(description="Of a model request, or of the agents that a tool has called.")


class RunningStep(BaseModel):
    """A step that has been running for about two seconds or longer."""

    name: str
    started_at: int
    duration_us: int = Field(description="So far.")


class WorkflowSignal(BaseModel):
    """A signal that no wait has consumed."""

    name: str
    sent_at: int
    value_bytes: int
    value_preview: str = Field(description=_PREVIEW)


class WorkflowSteps(BaseModel):
    """What a workflow is doing, and one page of its steps."""

    activity: str | None = Field(description="For people, such as `waits for signal approved`.")
    last_step: int = Field(description="The number of the last step, or 0.")
    steps: list[WorkflowStep]
    next: int | None = Field(description="Pass as `start` for the next page; null on the last page.")
    signals: list[WorkflowSignal] = Field(description="The first 20, by name and age.")
    has_more_signals: bool
    running: list[RunningStep] = Field(description="The ten oldest. They are not among `steps` until they end.")
    running_count: int
    usage: TotalUsage | None = Field(description="Null if no step on this page has used a model.")
    retry_step: int | None = Field(description="The step to retry from, if a plain retry cannot help a dead workflow.")


class WorkflowChild(BaseModel):
    """A child of a gather."""

    position: int = Field(description="From 0.")
    job: models.WorkItem | None = Field(description="Null if the child has been purged.")


class WorkflowChildren(BaseModel):
    """One page of a gather's children."""

    step: int
    total: int = Field(description="Includes children that are not yet enqueued, which are not listed.")
    items: list[WorkflowChild] = Field(description="Dead ones first, then leased, pending, completed and purged ones.")
    next: int | None = Field(description="Pass as `start` for the next page; null on the last page.")


class WorkflowCounts(BaseModel):
    """The children of a workflow by state."""

    pending: int = Field(description="Includes children that are not yet enqueued.")
    leased: int
    completed: int
    dead: int
    total: int
    counted_at: int = Field(description="In the past for an open gather of more than 1,000 children.")


class NewSignal(models.RequestBody):
    """A signal to send."""

    name: str = Field(
        min_length=1,
        max_length=MAX_NAME_BYTES,
        examples=["approved"],
        description="The name that the workflow waits for.",
    )
    value: Any = Field(
        True, description="Any JSON except null, of at most about 1,000 values and 16,384 characters per string."
    )
    scope: str | None = Field(None, description="The workflow's, if the token may not read and has several scopes.")
    idempotency_key: str | None = Field(
        None, min_length=1, max_length=MAX_IDEMPOTENCY_KEY_BYTES, description="Makes resending to this workflow safe."
    )


@router.get("/steps", response_model=WorkflowSteps, responses=openapi_errors(404))
def steps(
    session: Session,
    job_id: JobId,
    start: Annotated[int, Query(ge=1, le=workflows.MAX_STEP, description=_START)] = 1,
    limit: Annotated[int, Query(ge=1, le=_MAX_STEPS)] = workflows.PAGE_STEPS,
) -> JSONResponse:
    """List a workflow's steps in order, and its unconsumed signals. Any other job has none.

    Requires `read:work_item`.
    """
    return JSONResponse(workflows.as_json(read_status(session, find_job(session, job_id), start, limit)))


@router.get(
    "/steps/{number}/value",
    response_class=Response,
    responses=openapi_errors(404) | {200: BINARY_RESPONSE, 204: {"description": "The step has no value."}},
)
def step_value(session: Session, job_id: JobId, number: StepNumber) -> Response:
    """Download the JSON that a step returned or a wait received. Returns 204 if there is none.

    Requires `read:work_item`.
    """
    return download_response(read_value(session, find_job(session, job_id), number) or None)


@router.get("/steps/{number}/children", response_model=WorkflowChildren, responses=openapi_errors(404))
def children(
    session: Session,
    job_id: JobId,
    number: StepNumber,
    start: Annotated[int, Query(ge=0, le=workflows.MAX_STEP, description=_START)] = 0,
    limit: Annotated[int, Query(ge=1, le=workflows.PAGE_CHILDREN)] = workflows.PAGE_CHILDREN,
) -> JSONResponse:
    """List the children of a `gather` or `first` from position `start`, with their present states.

    Requires `read:work_item`.
    """
    job = find_job(session, job_id)
    return JSONResponse(workflows.children_as_json(read_children(session, job, number, start, limit), job.scope))


@router.get("/counts", response_model=WorkflowCounts, responses=openapi_errors(404))
def counts(
    session: Session,
    job_id: JobId,
    step: Annotated[str | None, Query(min_length=1, description="A gather's number or name. Defaults to all.")] = None,
) -> JSONResponse:
    """Count a workflow's children by state. To list them, pass `parent` to `/v1/work-items`.

    Requires `read:work_item`.
    """
    gather = None if step is None else parse.step_of(step)
    return JSONResponse(count_children(session, find_job(session, job_id), gather).as_json())


@router.post("/steps/{number}/retry", response_model=RetriedWorkItem, responses=openapi_errors(404, 409))
def retry_from_step(session: Session, job_id: JobId, number: StepNumber) -> JSONResponse:
    """Requeue a dead workflow, so that this step and all later ones run again.

    Requires `read:work_item` and `write:work_item`.
    """
    return retry_response(session, job_id, partial(retry_from, session, step=number))


@router.post(
    "/signals",
    response_model=models.Stored,
    status_code=201,
    responses=openapi_errors(404, 409, 413, 429) | {200: DUPLICATE_RESPONSE},
)
def signal(session: Session, job_id: JobId, body: NewSignal) -> JSONResponse:
    """Send a signal to a workflow, and return the job that delivers it.

    A caller that may not read is not told whether the workflow exists. If it does not, the returned job dies.
    Requires `enqueue`.
    """
    session.principal.require_operation("enqueue")  # Otherwise an unknown job would be reported first.
    uuid = parse.job_id_of(job_id)
    try:
        scope = session.find(uuid).scope if body.scope is None else scope_of(session, body.scope)
    except PermissionDenied:
        scope = scope_of(session, body.scope)
    if scope is None:
        raise InvalidArgument("specify the workflow's scope: the token may not look it up, and has access to all")
    value = parse.checked_json(body.value)
    return stored_response(send_signal(session, scope, uuid, body.name, value, idempotency_key=body.idempotency_key))
