"""Request and response models for OpenAPI. Responses are built by `telha_queue.render`, like the JSON of the CLI."""

from __future__ import annotations

from typing import Literal

from pydantic import BaseModel, ConfigDict, Field

from telha_queue._arguments import MAX_ATTEMPTS
from telha_queue.config import MAX_IDEMPOTENCY_KEY_BYTES, MAX_KIND_BYTES, MAX_SECS, MAX_UNIQUE_KEY_BYTES
from telha_queue.job import MAX_DEPENDENCIES

State = Literal["pending", "leased", "completed", "dead"]
Status = Literal["runnable", "running", "done", "failed"]
AnyStatus = Literal["runnable", "running", "done", "failed", "pending", "leased", "completed", "dead"]
_TIME = "µs since 1970"


class Event(BaseModel):
    """A step of a job's trail. Heartbeats that follow each other are one: `count` of them, from `at` to `last_at`."""

    at: int = Field(description=_TIME)
    transition: str
    detail: str | None
    count: int
    last_at: int | None


class WorkItem(BaseModel):
    """A job. Times are µs since 1970."""

    job_id: str = Field(description="A UUID.")
    scope: str = Field(description="`system`, a tenant's UUID, or `tenant/space`.")
    scope_name: str | None = Field(description="The name that the scope was made of, if it was.")
    kind: str
    state: State
    status: Status = Field(description="The same in the words of work items.")
    priority: int = Field(description="0 to 255; lower is leased sooner.")
    created_at: int
    attempts: int = Field(description="Lost ones, since it was enqueued or retried.")
    crashes: int
    max_attempts: int | None
    lease_generation: int
    worker_id: str | None
    lease_deadline: int | None
    not_before: int | None = Field(description="Not leased before that.")
    expires_at: int | None
    idempotency_key: str | None
    unique_key: str | None
    unique_until: int | None
    depends_on: list[str] = Field(description="Jobs that it was told to wait for.")
    dependency_policy: str | None
    waits_for: list[str] = Field(description="Those of them that hold it now.")
    dead_reason: str | None
    last_error: str | None = Field(description="Why its latest attempt came to nothing, or why it was cancelled.")
    payload_bytes: int
    progress: float | None = Field(description="0 to 1.")
    progress_text: str | None
    result_bytes: int | None
    archived: bool


class WholeWorkItem(WorkItem):
    """A job with all that belongs to it but its result."""

    payload_base64: str
    headers: dict[str, str]
    continuation_base64: str | None
    durable_continuation_base64: str | None
    events: list[Event]
    events_dropped: int = Field(description="Steps that are left out behind the first.")


class WorkItems(BaseModel):
    """A page."""

    items: list[WorkItem]
    next: str | None = Field(description="Give it as `after` to get the next page; null when this is the last.")


class _Given(BaseModel):
    model_config = ConfigDict(strict=True, extra="forbid")


class UniqueKey(_Given):
    """A key that one job of a scope holds at a time."""

    key: str = Field(min_length=1, max_length=MAX_UNIQUE_KEY_BYTES)
    until: Literal["done", "leased"] | float = Field("done", description="`done`, `leased` or a number of seconds.")
    on_conflict: Literal["return", "raise", "replace", "coalesce"] = Field(
        "return", description="What becomes of this job when another one holds the key."
    )


class NewWorkItem(_Given):
    """A job to be stored."""

    kind: str = Field(min_length=1, max_length=MAX_KIND_BYTES, examples=["ingest:pdf"])
    scope: str | None = Field(None, description="Else the only one that the caller reaches, or `system`.")
    payload: str | None = Field(None, description="Text, kept as UTF-8.")
    payload_base64: str | None = Field(None, description="Bytes, in place of text.")
    priority: int = Field(128, ge=0, le=255)
    delay_secs: float | None = Field(None, ge=0, le=MAX_SECS)
    idempotency_key: str | None = Field(None, min_length=1, max_length=MAX_IDEMPOTENCY_KEY_BYTES)
    max_attempts: int | None = Field(None, ge=1, le=MAX_ATTEMPTS)
    expires_secs: float | None = Field(None, gt=0, le=MAX_SECS)
    headers: dict[str, str] | None = None
    unique: UniqueKey | None = None
    depends_on: list[str] = Field([], max_length=MAX_DEPENDENCIES, description="Held until these jobs are completed.")
    dependency_policy: Literal["hold", "cancel", "proceed"] = Field("hold", description="If one of those dies.")


class Stored(WorkItem):
    """The job that stands for the request."""

    is_new: bool = Field(description="Whether this request has stored it.")


class Cancellation(_Given):
    """Why a job is cancelled."""

    reason: str = Field("", max_length=1000)


class Rescheduling(_Given):
    """Where a pending job is to stand; at least one of the two."""

    priority: int | None = Field(None, ge=0, le=255)
    delay_secs: float | None = Field(None, ge=0, le=MAX_SECS, description="0 makes it due now.")


class What(_Given):
    """A scope, a kind in every scope, or a kind of a scope."""

    scope: str | None = None
    kind: str | None = Field(None, min_length=1, max_length=MAX_KIND_BYTES)


class Paused(BaseModel):
    """What is paused, since when, and by whom."""

    scope: str | None = Field(description="Null is every scope.")
    scope_name: str | None
    kind: str | None = Field(description="Null is every kind.")
    at: int = Field(description=_TIME)
    actor: str


class Pauses(BaseModel):
    """All that is paused and that the caller can see."""

    paused: list[Paused]


class Resumed(BaseModel):
    """What came of resuming."""

    resumed: bool = Field(description="Whether it was paused.")


class Counted(BaseModel):
    """Jobs per state."""

    pending: int
    leased: int
    completed: int
    dead: int


class KindCounts(Counted):
    """Those of a kind."""

    kind: str = Field(description="Empty for rows that do not decode.")
    wait_us: int | None = Field(description="How long the job has been ready that has been for longest.")


class ScopeCounts(Counted):
    """Those of a scope."""

    scope: str
    scope_name: str | None
    wait_us: int | None = Field(description="How long the job has been ready that has been for longest.")
    kinds: list[KindCounts] | None = None


class Counts(BaseModel):
    """How many jobs are where."""

    scopes: list[ScopeCounts]
    total: Counted
