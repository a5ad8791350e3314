"""The options of a task. The decorators and `options` methods pass them on without naming them.

To add an option that tells the worker how to run a task, give it a key in `HandlerOptions` and a field in `Limits`. The
worker reads it as `task.limits.NAME`. For one that is stored with each job, add the name of a `JobSpec` field to
`JobDefaults` or `EnqueueOptions`. A name that ends in `_secs` also takes a `timedelta`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Set
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Literal, TypedDict, get_args
from uuid import UUID

from telha_queue._internal.times import secs_text, to_epoch_us, to_secs
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.errors import ConfigError
from telha_queue.job import JobRecord, JobSpec, Unique
from telha_queue.tasks.backoff import Backoff
from telha_queue.tasks.retry_classification import ErrorRules

OnCancel = Literal["notify", "interrupt"]

_BATCH_WAIT_SECS = 0.05
_MAX_BATCH_WAIT_SECS = 3600
_TIME_OPTIONS = "not_before", "expires_at"


class JobDefaults(TypedDict, total=False):
    """The arguments of `Queue.enqueue` that a task's decorator sets for all its jobs."""

    priority: int
    max_attempts: int | None
    cost: int


class EnqueueOptions(JobDefaults, total=False):
    """The arguments of `Queue.enqueue` that every kind of task takes in `options`, in the same form."""

    not_before: int | datetime | None
    delay_secs: float | timedelta | None
    idempotency_key: str | None
    headers: Mapping[str, str] | None
    expires_at: int | datetime | None
    expires_secs: float | timedelta | None
    unique: Unique | None
    dependency_policy: str
    group: str | None


class ExplicitJobOptions(EnqueueOptions, total=False):
    """The arguments of `Task.options`. An app's task also accepts handles as dependencies."""

    depends_on: Iterable[UUID | JobRecord | JobSpec] | None


class HandlerOptions(JobDefaults, total=False):
    """The options that `task` shares with `App.task` and `App.workflow`."""

    timeout_secs: float | timedelta | None
    progress_secs: float | timedelta | None
    retries_timeout: bool
    concurrency: int | None
    on_cancel: OnCancel
    keeps_result: bool
    output: Any


class ExplicitTaskOptions(HandlerOptions, total=False):
    """The options of `task`, except for those that decide the task's type."""

    process: bool


@dataclass(slots=True, kw_only=True, eq=False)
class Limits:
    """How a worker runs a task. A worker uses a copy that includes its `Policy`. Raises ConfigError."""

    timeout_secs: float | None = None
    progress_secs: float | None = None
    retries_timeout: bool = True
    concurrency: int | None = None
    on_cancel: OnCancel = "notify"
    batch: int | None = None
    batch_wait_secs: float = _BATCH_WAIT_SECS

    # Derived from the function and the option `process`.
    is_async: bool = False
    is_process: bool = False

    # Set by an `App`.
    is_workflow: bool = False
    linger_secs: float = 0
    backoff: Backoff | None = None
    """Overrides the queue's backoff."""
    on_dead: JobSpec | None = None
    """The kind and options of the job that follows a death; see worker/reactions.py."""
    guarded: dict[str, JobSpec] = field(default_factory=dict)
    """Set only for the task of guards: `on_dead` by kind, including the kinds that a worker does not select."""

    # Set by the worker.
    default_max_attempts: int | None = None
    """The attempt limit for jobs that have none."""
    late: str = "refuse"
    rules: ErrorRules = field(default_factory=ErrorRules)
    lingering: Any = None
    """The worker's `Lingering`, for a workflow with `linger_secs` and for the task that delivers signals."""
    is_stopping: bool = False
    """Set when the worker begins to stop."""

    def __post_init__(self) -> None:
        check_timeout("timeout_secs", self.timeout_secs)
        check_timeout("progress_secs", self.progress_secs)
        if self.concurrency is not None and (type(self.concurrency) is not int or self.concurrency < 1):
            raise ConfigError(f"task concurrency must be a positive integer, not {self.concurrency!r}")
        if self.on_cancel not in get_args(OnCancel):
            raise ConfigError(f"on_cancel must be 'notify' or 'interrupt', not {self.on_cancel!r}")
        if self.batch is not None and (type(self.batch) is not int or not 1 <= self.batch <= MAX_BATCH_JOBS):
            raise ConfigError(f"batch must be an integer from 1 to {MAX_BATCH_JOBS}, not {self.batch!r}")
        if type(secs := self.batch_wait_secs) not in (int, float) or not 0 <= secs <= _MAX_BATCH_WAIT_SECS:
            raise ConfigError(
                f"batch_wait_secs must be from 0 to {secs_text(_MAX_BATCH_WAIT_SECS)}, not {secs_text(secs)}"
            )
        if self.is_async and self.is_process:
            raise ConfigError("an async task cannot use process=True; remove one of the two")


def check_timeout(name: str, secs: float | None) -> None:
    """Raise ConfigError unless `secs` is None or a valid time limit for a handler."""
    if secs is not None and (isinstance(secs, bool) or not isinstance(secs, (int, float))):
        raise ConfigError(f"{name} must be a number of seconds, not {secs!r}")
    if secs is not None and not 0 < secs <= 365 * 86400:
        raise ConfigError(f"{name} must be positive and at most 365 days, not {secs_text(secs)}")


def in_queue_units(caller: str, options: Mapping[str, Any], known: Set[str]) -> dict[str, Any]:
    """Copy keyword arguments, with each `timedelta` and `datetime` as a number. Raises TypeError for an unknown one."""
    converted = {}
    for name, value in options.items():
        if name not in known:
            raise TypeError(f"{caller}() got an unexpected keyword argument {name!r}")
        if name in _TIME_OPTIONS:
            converted[name] = to_epoch_us(name, value)
        elif name.endswith("_secs"):
            converted[name] = to_secs(value)
        else:  # a task may be enqueued again, which would find an iterator of dependencies empty
            converted[name] = tuple(value) if name == "depends_on" and isinstance(value, Iterator) else value
    return converted
