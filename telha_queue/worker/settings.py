"""The validated arguments of a `Worker`."""

from __future__ import annotations

import math
import os
import secrets
import socket
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal, SupportsFloat, cast

from telha_queue._internal.times import secs_text
from telha_queue.config import MAX_FILTER_KINDS
from telha_queue.errors import (
    ConfigError,
    InvalidArgument,
)
from telha_queue.facade import arguments as check
from telha_queue.queue import Queue
from telha_queue.schedules.stored_schedules import schedule_task
from telha_queue.scope import Scope
from telha_queue.tasks.task import AnyTask, BytesTask, Task, unwrap_task
from telha_queue.worker.hooks import Hooks
from telha_queue.worker.policy import Policy
from telha_queue.worker.processes.cpus import usable_cpus
from telha_queue.worker.processes.environment import check_green_threads
from telha_queue.worker.processes.supervisor_link import SupervisorLink
from telha_queue.worker.reactions import with_guard

MAX_TASKS = MAX_FILTER_KINDS
"""A lease request names the kind of every task."""


@dataclass(frozen=True, kw_only=True)
class Settings:
    """The `Worker` arguments of the same names. Raises ConfigError for invalid ones.

    `Slots` validates the capacities, `MemoryLimit` its limit and `HealthServer` its address.
    """

    policy: Policy
    tasks: list[AnyTask]
    hooks: Hooks
    link: SupervisorLink | None
    """The connection to the supervisor, if there is one. The supervisor then serves `health`."""
    has_generated_id: bool
    scope: Scope | None
    concurrency: int
    prefetch: int | Literal["auto"]
    processes: int | None
    jitter: float
    lease_ttl_secs: float | None
    grace_secs: float
    """The initial value of `Worker.grace_secs`, which a program may assign."""
    reaper: bool
    early_reclaim: bool
    health: str | None
    health_public: bool

    def __post_init__(self) -> None:
        check_green_threads(self.tasks)
        try:
            if self.scope is not None:
                check.scope_key(self.scope)
            if self.lease_ttl_secs is not None:
                check.ttl_us(self.lease_ttl_secs)
        except InvalidArgument as error:
            raise ConfigError(str(error)) from None
        if not 0 <= self.jitter <= 10:
            raise ConfigError(f"jitter must be from 0 to 10 (a multiple of the backoff), not {self.jitter!r}")
        if not isinstance(self.grace_secs, SupportsFloat) or not 0 <= self.grace_secs <= 86_400:
            raise ConfigError(f"grace_secs must be from 0 to {secs_text(86_400)}, not {secs_text(self.grace_secs)}")
        if type(self.health_public) is not bool:  # a string such as "false" must not expose the endpoint
            raise ConfigError(f"health_public must be True or False, not {self.health_public!r}")
        if type(self.early_reclaim) is not bool:
            raise ConfigError(f"early_reclaim must be True or False, not {self.early_reclaim!r}")
        if self.health_public and self.health is None:
            raise ConfigError("--health-public (health_public=True) requires an address; pass --health HOST:PORT too")

    @property
    def kinds(self) -> list[str]:
        return [task.kind for task in self.tasks]

    @property
    def process_permits(self) -> int:
        """`processes`, or by default this worker's share of the CPUs."""
        return self.processes or math.ceil(usable_cpus() / (1 if self.link is None else self.link.count))

    @property
    def max_task_processes(self) -> int:
        has_process_tasks = any(task.limits.is_process for task in self.tasks)
        return min(self.process_permits, self.concurrency) if has_process_tasks else 0

    def reaps(self, queue: Queue) -> bool:
        """Whether the worker runs the queue's reaper. A server or a shared queue's owner runs its own."""
        return self.reaper and not queue._engine.capabilities.remote

    def requested_ttl_secs(self, queue: Queue) -> float | None:
        """Return the TTL of a lease under the queue's current settings, or None for the queue's own TTL."""
        return self.policy.lease_ttl_secs(self.lease_ttl_secs, queue.config)


def resolve_tasks(tasks: Iterable[AnyTask], policy: Policy, stored_schedules: bool) -> list[AnyTask]:
    """Return the tasks under the policy, followed by any internal task. Raises ConfigError."""
    internal = [schedule_task()] if stored_schedules else []
    return [
        task if task in internal else policy.apply(task) for task in with_guard(_validate_tasks([*tasks, *internal]))
    ]


def resolve_worker_id(chosen: str | None, link: SupervisorLink | None) -> str:
    """Generate an id, or return the chosen one, numbered under a supervisor. Raises ConfigError."""
    try:
        if chosen is None:
            return check.worker(_generate_worker_id())
        worker_id = check.worker(chosen)
        return worker_id if link is None else check.worker(f"{chosen}-{link.number}")
    except InvalidArgument as error:
        raise ConfigError(str(error)) from None


def _validate_tasks(tasks: Iterable[AnyTask]) -> list[AnyTask]:
    tasks = [cast("AnyTask", unwrap_task(task)) for task in tasks]
    for task in tasks:
        if not isinstance(task, (BytesTask, Task)):
            raise ConfigError(f"tasks must be functions decorated with @task, not {task!r}")
    kinds = [task.kind for task in tasks]
    if not kinds or len(kinds) > MAX_TASKS:
        raise ConfigError(f"a worker must have from 1 to {MAX_TASKS} tasks, not {len(kinds)}")
    if duplicates := sorted({kind for kind in kinds if kinds.count(kind) > 1}):
        raise ConfigError(f"each kind must have one task; found duplicate tasks for: {', '.join(duplicates)}")
    return tasks


def _generate_worker_id() -> str:
    return f"{socket.gethostname()[:64]}-{os.getpid()}-{secrets.token_hex(4)}"
