"""The keyword arguments of `App.task`, `App.workflow`, `App.worker` and `BoundTask.options`."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, TypedDict
from uuid import UUID

from telha_queue.app.handles import Handle
from telha_queue.job import JobRecord, JobSpec, Unique
from telha_queue.scope import Scope
from telha_queue.worker.codecs import Codec, CodecFactory
from telha_queue.worker.hooks import Middleware, ResourceFactory
from telha_queue.worker.lanes import Lane
from telha_queue.worker.retry_classification import ErrorRules
from telha_queue.worker.task import AnyTask, HandlerOptions


class WorkflowOptions(HandlerOptions, total=False):
    """The options of `App.workflow`. All but the backoff are those of `telha_queue.worker.task`.

    Here `keeps_result` is True by default.
    """

    codec: Codec | CodecFactory
    """`TYPED` by default."""
    backoff_base_secs: float | None
    """The delay before the second attempt. This and the next two default to the queue's settings."""
    backoff_factor: float | None
    """Multiplies the delay after each further attempt."""
    backoff_cap_secs: float | None
    """The longest delay."""


class TaskOptions(WorkflowOptions, total=False):
    """The options of `App.task`."""

    process: bool


class WorkerOptions(TypedDict, total=False):
    """The arguments of `Worker` that `App.worker` passes on."""

    tasks: Iterable[AnyTask]
    concurrency: int
    lanes: Iterable[Lane]
    prefetch: int
    processes: int | None
    rules: ErrorRules | None
    jitter: float
    worker_id: str | None
    lease_ttl_secs: float | None
    grace_secs: float
    reaper: bool
    late: str
    health: str | None
    middleware: Iterable[Middleware]
    lifespan: Mapping[str, ResourceFactory] | None
    timeout_secs: float | None
    retries_timeout: bool | None
    applies_max_attempts: bool
    lease_grace_secs: float | None
    preset: str | None
    stored_schedules: bool
    health_public: bool
    max_memory_bytes: int | None


class JobOptions(TypedDict, total=False):
    """The arguments of `Queue.enqueue` that `BoundTask.options` can set."""

    scope: Scope | str
    priority: int
    not_before: int | None
    delay_secs: float | None
    idempotency_key: str | None
    max_attempts: int | None
    headers: Mapping[str, str] | None
    expires_at: int | None
    expires_secs: float | None
    unique: Unique | None
    depends_on: Iterable[Handle[Any] | UUID | JobRecord | JobSpec] | None
    dependency_policy: str
    group: str | None
    cost: int
