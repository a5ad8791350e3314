"""Request and response models for OpenAPI. Responses are built by `telha_queue.render`, like the JSON of the CLI.

Class names become schema names in /openapi.json, so renaming a model breaks generated clients.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field, ValidatorFunctionWrapHandler, field_validator, model_validator

from telha_queue.config import (
    MAX_ATTEMPTS,
    MAX_GROUP_BYTES,
    MAX_IDEMPOTENCY_KEY_BYTES,
    MAX_KIND_BYTES,
    MAX_SECS,
    MAX_UNIQUE_KEY_BYTES,
)
from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.job import MAX_DEPENDENCIES, Unique
from telha_queue.limits import MAX_BUDGET, MAX_COST, MAX_LIMIT_JOBS, MAX_LIMIT_NAME_BYTES, MAX_RATE_COUNT, MAX_WEIGHT
from telha_queue.render.parse import unique_of
from telha_queue.server.http.errors import Refusal
from telha_queue.tasks.codecs.job_fields import EncodedJson, check_names

State = Literal["pending", "leased", "completed", "dead"]
Status = Literal["runnable", "running", "done", "failed"]
AnyStatus = Literal["runnable", "running", "done", "failed", "pending", "leased", "completed", "dead"]
_MAX_LOCATION_CHARS = 100
_TIME = "Microseconds since the Unix epoch."
_COST = "What each lease of the job takes from the budgets of its limits."
_TIME_OR_ISO = "ISO 8601 (UTC by default), or microseconds since the Unix epoch."


def violations_text(details: Sequence[Mapping[str, Any]]) -> str:
    """Describe the first of pydantic's validation errors."""
    return "; ".join(map(_violation_text, details[:5]))


def _violation_text(detail: Mapping[str, Any]) -> str:
    """Name the field, the rule and the value, unless that is a container, which may be large or hold secrets."""
    location, value = ".".join(map(str, detail["loc"]))[:_MAX_LOCATION_CHARS], detail.get("input")
    rule = detail["msg"]
    if isinstance(cause := detail.get("ctx", {}).get("error"), InvalidArgument):
        rule = str(cause)
    elif detail["type"] != "missing" and isinstance(value, (str, int, float)):
        rule += f", not {short_repr(value)}"
    return f"{location}: {rule}" if location else rule


class Event(BaseModel):
    """An entry in a job's event trail. Consecutive heartbeats are merged: `count` of them, from `at` to `last_at`."""

    at: int = Field(description=_TIME)
    transition: str
    detail: str | None
    count: int
    last_at: int | None


class WorkItem(BaseModel):
    """A job. Timestamps are microseconds since the Unix epoch."""

    job_id: str = Field(description="A UUID.")
    scope: str = Field(description="`system`, a tenant's UUID, or `tenant/space`.")
    scope_name: str | None = Field(description="The name the scope was derived from, if any.")
    kind: str
    group: str | None
    state: State
    status: Status = Field(description="`state` under its work-item name.")
    priority: int = Field(description="0 to 255; lower is leased sooner.")
    cost: int = Field(description=_COST)
    created_at: int
    ended_at: int | None = Field(description="When the job completed or died; null while it is unfinished.")
    attempts: int = Field(description="Failed attempts since the job was enqueued or manually retried.")
    crashes: int
    max_attempts: int | None
    lease_generation: int
    worker_id: str | None
    lease_deadline: int | None
    not_before: int | None = Field(description="Earliest time at which the job can be leased.")
    expires_at: int | None
    idempotency_key: str | None
    unique_key: str | None
    unique_until: int | None
    depends_on: list[str] = Field(description="Ids of the job's dependencies.")
    dependency_policy: str | None
    waits_for: list[str] = Field(description="Ids of the dependencies that still block the job.")
    dead_reason: str | None
    last_error: str | None = Field(description="Error of the last failed attempt, or the cancellation reason.")
    payload_bytes: int
    progress: float | None = Field(description="0 to 1.")
    progress_text: str | None
    result_bytes: int | None
    archived: bool


class CeleryTask(BaseModel):
    """The Celery task that a job delivers. In a list, a message of over 32 KiB has no retries, parent or origin."""

    id: str
    call: str = Field(description="The name with `argsrepr` and `kwargsrepr`, such as `shop.total([3, 4], tax=0.2)`.")
    retries: int = Field(description="How often the task had called `retry()` before this job.")
    parent_id: str | None = Field(description="The id of the task that published this one.")
    origin: str | None = Field(description="The process that published it.")
    outcome: str | None = Field(description="In a completed job: SUCCESS, RETRY, REVOKED, IGNORED or REPLACED.")
    outcome_detail: str | None = Field(description="The start of the result's repr, or the reason for the outcome.")


class WholeWorkItem(WorkItem):
    """A job with its payload, headers, checkpoints and event trail. The result is fetched separately."""

    payload_base64: str
    headers: dict[str, str]
    continuation_base64: str | None
    durable_continuation_base64: str | None
    events: list[Event]
    events_dropped: int = Field(description="Number of events omitted after the first event.")
    parent_id: str | None = Field(None, description="Only in the child of a workflow: that workflow's id.")
    celery_task: CeleryTask | None = Field(None, description="Only in a Celery task.")


class ListedWorkItem(WorkItem):
    """A job in a list."""

    cause: str | None = Field(description="The last error without ids and numbers, as the `cause` filter matches it.")
    celery_task: CeleryTask | None = Field(None, description="Only in a Celery task.")


class WorkItems(BaseModel):
    """One page of jobs."""

    items: list[ListedWorkItem]
    next: str | None = Field(description="Cursor to pass as `after` for the next page; null on the last page.")
    scanned: int | None = Field(None, description="Only in a search: the number of jobs that this request examined.")


class BulkGroup(BaseModel):
    """The number of matches with one scope and kind."""

    scope: str
    scope_name: str | None
    kind: str
    matched: int


class BulkResult(BaseModel):
    """The result of one request for a bulk action."""

    dry_run: bool
    matched: int = Field(description="Jobs that matched the filter, except those in `uncounted`.")
    done: int = Field(description="Jobs that were changed; 0 in a dry run.")
    skipped: int = Field(description="Previewed or matching jobs that had changed, or could not be changed.")
    reasons: dict[str, int] = Field({}, description="The jobs skipped for workflows or on_dead, by reason, if any.")
    uncounted: int = Field(0, description="The jobs in `reasons` that `matched` and `skipped` omit, to fit `limit`.")
    workflows: dict[str, int] = Field(
        {},
        description="For a retry, the workflows above the matches, if any: `retried` with them; left dead for "
        "`dead_children`, `cancelled`, `own_error`, `deferred` or `replaced`; or `gone_on` without them.",
    )
    preview: str | None = Field(description="The token that confirms this dry run; null if it was not a dry run.")
    next: str | None = Field(description="Cursor to pass as `after` if `limit` was reached; null when finished.")
    groups: list[BulkGroup] = Field(description="The matches by scope and kind, for the first 1,000 such pairs.")
    sample: list[WorkItem] = Field(description="The first 10 matches, as they were before the action.")


class Closed(BaseModel):
    """Input whose unknown fields are rejected, with a suggestion."""

    model_config = ConfigDict(extra="forbid")

    @model_validator(mode="before")
    @classmethod
    def _check_names(cls, value: Any) -> Any:
        if isinstance(value, dict) and cls.model_config["extra"] == "forbid":
            check_names(value, cls.model_fields, "field")
        return value


class RequestBody(Closed):
    """A JSON request body. Unknown fields and values of another type are rejected."""

    model_config = ConfigDict(strict=True)


class UniqueKey(RequestBody):
    """A key that at most one job in a scope can hold at a time."""

    key: str = Field(min_length=1, max_length=MAX_UNIQUE_KEY_BYTES)
    until: Literal["done", "leased"] | float | None = Field(
        "done", description="`done`, `leased` (the default for `debounce`) or a number of seconds."
    )
    on_conflict: Literal["return", "raise", "replace", "coalesce", "debounce"] | None = Field(
        "return", description="Action to take if another job holds the key."
    )
    max_wait_secs: float | None = Field(
        None, gt=0, le=MAX_SECS, description="Required by `debounce`: the longest delay from the first enqueue."
    )

    def constraint(self) -> Unique:
        """Convert to the argument of `Queue.enqueue`."""
        return unique_of(**self.model_dump(exclude_unset=True, exclude_none=True))


class Payload(RequestBody):
    """The three ways to pass a payload."""

    payload: str | dict[str, Any] | list[Any] | bool | int | float | None = Field(
        None, description="A string is stored as UTF-8 text, and any other value except null as JSON."
    )
    payload_json: Any = Field(None, description="Any value, including a string or null, stored as JSON.")
    payload_base64: str | None = Field(None, description="Binary payload. Pass at most one of the three payloads.")

    @field_validator("payload", mode="wrap")
    @classmethod
    def _accept_encoded(cls, value: Any, validate: ValidatorFunctionWrapHandler) -> Any:
        return value if isinstance(value, EncodedJson) else validate(value)


class NewWorkItem(Payload):
    """A job to enqueue, as in a line of `telha jobs enqueue --jsonl`. A null field takes its default."""

    kind: str = Field(min_length=1, max_length=MAX_KIND_BYTES, examples=["ingest:pdf"])
    scope: str | None = Field(None, description="Defaults to the token's only scope, or to `system` if unrestricted.")
    priority: int | None = Field(128, ge=0, le=255)
    delay_secs: float | None = Field(None, ge=0, le=MAX_SECS)
    not_before: int | str | None = Field(None, description=f"Alternative to `delay_secs`. {_TIME_OR_ISO}")
    idempotency_key: str | None = Field(None, min_length=1, max_length=MAX_IDEMPOTENCY_KEY_BYTES)
    max_attempts: int | None = Field(None, ge=1, le=MAX_ATTEMPTS)
    expires_secs: float | None = Field(None, gt=0, le=MAX_SECS)
    expires_at: int | str | None = Field(None, description=f"Alternative to `expires_secs`. {_TIME_OR_ISO}")
    headers: dict[str, str] | None = None
    unique: UniqueKey | None = None
    depends_on: list[str] | None = Field(
        [], max_length=MAX_DEPENDENCIES, description="Ids of jobs that must complete first."
    )
    dependency_policy: Literal["hold", "cancel", "proceed"] | None = Field(
        "hold", description="Action if a dependency dies."
    )
    group: str | None = Field(None, min_length=1, max_length=MAX_GROUP_BYTES, description="Used by limits by group.")
    cost: int | None = Field(1, ge=0, le=MAX_COST, description=_COST)
    source: Any = Field(
        None, description="`telha jobs export` describes the original job here. Ignored, unless that job has finished."
    )


class Stored(WorkItem):
    """The new job, or the existing job with the same idempotency key or unique key."""

    is_new: bool = Field(description="True if this request created the job.")


class EnqueueOutcome(BaseModel):
    """What happened to one item of a list. Either `job` or `error` is set."""

    index: int = Field(description="The item's position in the request, from 0.")
    status: int = Field(description="The HTTP status that the item would have got in a request of its own.")
    job: Stored | None
    error: Refusal | None


class EnqueueOutcomes(BaseModel):
    """The result of enqueueing a list of jobs."""

    created: int
    existing: int = Field(description="Items whose idempotency key or unique key matched an existing job.")
    failed: int
    outcomes: list[EnqueueOutcome]


class Cancellation(RequestBody):
    """The reason for cancelling a job."""

    reason: str = Field("", max_length=1000)


class Rescheduling(RequestBody):
    """A new priority or delay for a pending job. At least one is required."""

    priority: int | None = Field(None, ge=0, le=255)
    delay_secs: float | None = Field(None, ge=0, le=MAX_SECS, description="0 makes it due now.")


class What(RequestBody):
    """The target of a pause: a scope, a kind in all scopes, or a kind in one scope."""

    scope: str | None = None
    kind: str | None = Field(None, min_length=1, max_length=MAX_KIND_BYTES)
    duration_secs: float | None = Field(None, gt=0, le=MAX_SECS, description="Only to pause. Null means until resumed.")


class Paused(BaseModel):
    """An active pause, with its start, actor and end."""

    scope: str | None = Field(description="Null means all scopes.")
    scope_name: str | None
    kind: str | None = Field(description="Null means all kinds.")
    at: int = Field(description=_TIME)
    actor: str
    until: int | None = Field(description=f"When it ends; null if it lasts until resumed. {_TIME}")


class Pauses(BaseModel):
    """The active pauses visible to the caller."""

    paused: list[Paused]
    warning: str | None = Field(None, description="Only in the response to a new pause that matches no job.")


class Resumed(BaseModel):
    """The result of a resume request."""

    resumed: bool = Field(description="True if a matching pause existed.")


class Counted(BaseModel):
    """Jobs per state."""

    pending: int
    leased: int
    completed: int
    dead: int


class KindCounts(Counted):
    """Job counts for one kind."""

    kind: str = Field(description="Empty for corrupt records.")
    wait_us: int | None = Field(description="Wait time of the oldest ready job, in microseconds.")


class ScopeCounts(Counted):
    """Job counts for one scope."""

    scope: str
    scope_name: str | None
    wait_us: int | None = Field(description="Wait time of the oldest ready job, in microseconds.")
    kinds: list[KindCounts] | None = None


class Paged(BaseModel):
    """A listing with optional paging."""

    next: int | None = Field(None, description="Only with `limit`: the next page's `start`; null on the last page.")


class Counts(Paged):
    """Job counts per scope and in total."""

    scopes: list[ScopeCounts]
    total: Counted


class Ready(Paged):
    """The number of jobs that could be leased now."""

    ready: int
    kinds: dict[str, int] = Field(description="The same count by kind. Kinds without a ready job are omitted.")


class WaitReason(BaseModel):
    """One reason why a pending job cannot be leased now."""

    reason: str = Field(
        description="`expired`, `delay`, `pause` or `dependencies`, or a limit's `running`, `rate`, `ordered`, `cost`, "
        "`oversized` or `cooldown`. Later releases may add others."
    )
    limit: str | None = Field(description="The name of the limit, if the reason is a limit's.")
    until: int | None = Field(description=_TIME)
    jobs: list[str] = Field(description="Ids of the jobs that must end first or, for `cost`, that room is kept for.")


class Wait(WaitReason):
    """One reason why a pending job has not started."""

    reason: str = Field(description="As in `WaitReason`, or `backoff`, `workflow`, `no_worker` or `ready`.")
    text: str = Field(description='A phrase that completes "waiting ...". Its wording may change.')


class WaitReasons(BaseModel):
    """Why a job has not started. Both lists are empty if it is not pending."""

    waiting: list[WaitReason] = Field(description="What keeps a free worker from leasing it; empty if it is ready.")
    wait_reasons: list[Wait] = Field([], description="Every reason, with each pause and a missing worker.")


class KindFilter(RequestBody):
    """A kind prefix, or one kind if `exact` is set."""

    kind: str = Field(min_length=1, max_length=MAX_KIND_BYTES)
    exact: bool = False


class Rate(RequestBody):
    """At most `starts` leases in any `secs` seconds."""

    starts: int = Field(ge=1, le=MAX_RATE_COUNT)
    secs: float = Field(gt=0, le=MAX_SECS)


class CostRate(RequestBody):
    """A budget: leases whose costs total at most `cost` in any `secs` seconds."""

    cost: int = Field(ge=1, le=MAX_BUDGET)
    secs: float = Field(gt=0, le=MAX_SECS)


class Rules(RequestBody):
    """What each key of a limit, or the key of an override, is allowed."""

    running: int | None = Field(None, ge=1, le=MAX_LIMIT_JOBS, description="Leased jobs per key.")
    rate: Rate | None = None
    cost_rate: CostRate | None = None
    waiting: int | None = Field(None, ge=1, le=MAX_LIMIT_JOBS, description="Pending jobs per key.")

    def rules(self) -> dict[str, Any]:
        """Convert to keyword arguments of `Queue.set_limit`."""
        rate = None if self.rate is None else (self.rate.starts, self.rate.secs)
        cost_rate = None if self.cost_rate is None else (self.cost_rate.cost, self.cost_rate.secs)
        return {"running": self.running, "rate": rate, "cost_rate": cost_rate, "waiting": self.waiting}


class LimitName(RequestBody):
    """Identifies a limit."""

    name: str = Field(min_length=1, max_length=MAX_LIMIT_NAME_BYTES)


class NewLimit(Rules, LimitName):
    """A limit to store. At least one of `running`, `rate`, `cost_rate` and `waiting` is required."""

    scope: str | None = Field(None, description="Null means all scopes.")
    kinds: list[KindFilter] | None = Field(None, description="Null means all kinds.")
    by: Literal["group", "scope", "kind", "all"] = Field("all", description="The key that jobs are counted by.")
    ordered: bool = Field(False, description="A job in backoff holds back its key. Requires `running` to be 1.")


class Limit(NewLimit):
    """A stored limit."""

    model_config = ConfigDict(extra="ignore")

    scope_name: str | None


class Limits(BaseModel):
    """The limits visible to the caller, sorted by name."""

    limits: list[Limit]


class Removed(BaseModel):
    """The result of removing a limit, an override or a schedule."""

    removed: bool = Field(description="True if it existed.")


class LimitKey(LimitName):
    """One key of a limit, named as its `by` requires: a scope, a scope and a group, a kind, or none of them."""

    scope: str | None = Field(None, description="Defaults to the limit's own scope.")
    group: str | None = Field(None, min_length=1, max_length=MAX_GROUP_BYTES)
    kind: str | None = Field(None, min_length=1, max_length=MAX_KIND_BYTES)


class NewOverride(Rules, LimitKey):
    """Numbers for one key. At least one is required, and the key inherits the others from the limit."""


class NewCooldown(LimitKey):
    """A time during which no job of one key is leased."""

    secs: float = Field(ge=0, le=MAX_SECS, description="From now. 0 ends the cooldown.")


class Override(Rules):
    """The numbers that replace a limit's own for one key. Those that are null are inherited."""

    model_config = ConfigDict(extra="ignore")

    scope: str | None
    scope_name: str | None
    key: str | None = Field(description="The group or the kind, if the limit is by one of them.")


class Overrides(BaseModel):
    """One page of the overrides visible to the caller, in key order."""

    overrides: list[Override]
    next: str | None = Field(description="Cursor to pass as `after` for the next page; null on the last page.")


class KeyUsage(BaseModel):
    """How much of a limit one key is using."""

    scope: str | None
    scope_name: str | None
    key: str | None = Field(description="The group or the kind, if the limit is by one of them.")
    running: int
    starts: int = Field(description="Leases in the current rate window.")
    cost: int = Field(description="Cost of the leases in the current window of `cost_rate`.")
    waiting: int = Field(description="Pending jobs, or 0 if the limit has no `waiting`.")
    oversized: int = Field(description="Due jobs that cost more than the key's whole budget.")
    cooldown_until: int | None = Field(description=_TIME)
    override: Override | None


class LimitUsage(BaseModel):
    """The keys visible to the caller. Empty for an unknown limit."""

    keys: list[KeyUsage]


class NewWeight(RequestBody):
    """A fairness weight to store. The default is 1."""

    scope: str
    weight: int = Field(ge=1, le=MAX_WEIGHT)


class Weight(BaseModel):
    """A scope's fairness weight."""

    scope: str
    scope_name: str | None
    weight: int


class Weights(BaseModel):
    """The weights visible to the caller."""

    weights: list[Weight]
