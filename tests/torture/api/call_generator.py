"""Generates valid calls of each operation, then replaces up to two arguments with invalid values."""

from __future__ import annotations

from collections.abc import Callable
from random import Random
from typing import Any
from uuid import UUID

from telha_queue import Exact, JobRecord, JobSpec, JobState, Lease, QueueConfig, Scope

SCOPES = (Scope.named("acme"), Scope.SYSTEM, Scope.tenant(UUID(int=7)))
MIN_WAIT_SECS = 1e-6


class RecentJobs:
    """Recently returned records, from which valid job ids and leases are built."""

    def __init__(self) -> None:
        self.jobs: list[JobRecord] = []

    def add(self, job: JobRecord) -> None:
        self.jobs = [*self.jobs[-30:], job]

    def pick(self, rng: Random) -> JobRecord | None:
        return rng.choice(self.jobs) if self.jobs else None


ValueGenerator = Callable[[Random, RecentJobs], Any]


def _lease(rng: Random, recent: RecentJobs) -> Any:
    job = recent.pick(rng)
    if job is None or job.worker_id is None or rng.random() < 0.5:
        return job or Lease(SCOPES[0], UUID(int=1), "w", 1)
    return Lease(job.scope, job.job_id, job.worker_id, job.lease_generation)


def _id(rng: Random, recent: RecentJobs) -> UUID:
    job = recent.pick(rng)
    return UUID(int=1) if job is None else job.job_id


def _spec(rng: Random, recent: RecentJobs) -> JobSpec:
    return JobSpec(rng.choice(("x", "xy")), b"p", delay_secs=rng.choice((None, 0, 5)))


GENERATORS: dict[str, ValueGenerator] = {
    "scope": lambda rng, recent: rng.choice(SCOPES),
    "scope or none": lambda rng, recent: rng.choice((None, *SCOPES)),
    "kind": lambda rng, recent: rng.choice(("x", "xy", "z")),
    "kinds": lambda rng, recent: rng.choice((None, "x", Exact("xy"), ["x", "z"])),
    "payload": lambda rng, recent: rng.choice((b"", b"p", b"p" * 5000)),
    "priority": lambda rng, recent: rng.choice((0, 128, 255)),
    "not_before": lambda rng, recent: None,
    "delay": lambda rng, recent: rng.choice((None, 0, 5)),
    "duration": lambda rng, recent: rng.choice((0, 0.5, 5)),
    "key": lambda rng, recent: rng.choice((None, "k1", "k2")),
    "max_attempts": lambda rng, recent: rng.choice((None, 1, 9)),
    "specs": lambda rng, recent: [_spec(rng, recent) for _ in range(rng.randrange(3))],
    "worker": lambda rng, recent: rng.choice(("w", "v")),
    "ttl": lambda rng, recent: rng.choice((None, 1, 60.5)),
    "wait": lambda rng, recent: 0,
    "n": lambda rng, recent: rng.choice((1, 3)),
    "lease": _lease,
    "leases": lambda rng, recent: [_lease(rng, recent) for _ in range(rng.randrange(3))],
    "id": _id,
    "generation": lambda rng, recent: rng.choice((1, 2)),
    "continuation": lambda rng, recent: b"here",
    "result": lambda rng, recent: rng.choice((None, b"", b"r" * 5000)),
    "fraction": lambda rng, recent: rng.choice((0, 0.5, 1)),
    "text": lambda rng, recent: rng.choice(("", "line")),
    "text or none": lambda rng, recent: rng.choice((None, "line")),
    "late": lambda rng, recent: rng.choice(("refuse", "accept_if_unclaimed")),
    "flag": lambda rng, recent: rng.random() < 0.8,
    "state": lambda rng, recent: rng.choice((None, *JobState)),
    "limit": lambda rng, recent: rng.choice((1, 1000)),
    "after": lambda rng, recent: rng.choice((None, recent.pick(rng))),
    "time": lambda rng, recent: None,
    "setting": lambda rng, recent: 30,
}
"""A generator of valid values for each parameter type."""
OPERATIONS: dict[str, tuple[tuple[str, ...], dict[str, str]]] = {
    "enqueue": (
        ("scope", "kind", "payload"),
        {
            "priority": "priority",
            "not_before": "not_before",
            "delay_secs": "delay",
            "idempotency_key": "key",
            "max_attempts": "max_attempts",
        },
    ),
    "enqueue_many": (("scope", "specs"), {}),
    "lease_next": (("scope", "kinds"), {"worker_id": "worker", "lease_ttl_secs": "ttl", "wait_secs": "wait"}),
    "lease_next_any": (("kinds",), {"worker_id": "worker", "lease_ttl_secs": "ttl", "wait_secs": "wait"}),
    "lease_many": (
        ("scope or none", "n", "kinds"),
        {"worker_id": "worker", "lease_ttl_secs": "ttl", "wait_secs": "wait"},
    ),
    "extend": (("lease",), {"lease_ttl_secs": "ttl"}),
    "extend_any": (("id", "worker", "generation"), {"lease_ttl_secs": "ttl"}),
    "checkpoint": (("lease", "continuation"), {"durable": "flag", "lease_ttl_secs": "ttl"}),
    "progress": (("lease", "fraction", "text or none"), {"lease_ttl_secs": "ttl"}),
    "stats": (("lease", "text"), {}),
    "complete": (("lease",), {"result": "result", "late": "late"}),
    "complete_many": (("leases",), {"late": "late"}),
    "fail": (("lease", "text"), {"retryable": "flag"}),
    "release": (("lease",), {"delay_secs": "duration"}),
    "retry": (("scope", "id"), {}),
    "get": (("scope", "id"), {}),
    "find": (("id",), {}),
    "find_leased_any": (("id",), {}),
    "wait": (("scope", "id"), {"timeout_secs": "wait"}),
    "list": (
        ("scope or none",),
        {"state": "state", "kinds": "kinds", "limit": "limit", "after": "after"},
    ),
    "counts": (("scope or none",), {}),
    "reap_expired": (("time",), {}),
}
"""The positional and keyword parameter types of each operation."""
CONSTRUCTORS: dict[str, Callable[..., object]] = {
    "Scope.named": Scope.named,
    "Scope.tenant": Scope.tenant,
    "Scope": Scope,
    **{
        f"QueueConfig {field}": lambda value, field=field: QueueConfig(**{field: value})
        for field in QueueConfig._fields
    },
}


def draw(
    rng: Random, recent: RecentJobs, invalid_value: Callable[[], Any]
) -> tuple[str, list[Any], dict[str, Any], bool]:
    """Return an operation, its args and kwargs, and whether any of them was replaced by `invalid_value()`."""
    operation = rng.choice(tuple(OPERATIONS))
    positional, keywords = OPERATIONS[operation]
    args = [GENERATORS[parameter](rng, recent) for parameter in positional]
    kwargs = {name: GENERATORS[parameter](rng, recent) for name, parameter in keywords.items()}
    mutations = rng.choice((0, 1, 1, 1, 1, 1, 2))
    for _ in range(mutations):
        index = rng.randrange(len(args) + len(kwargs))
        if index < len(args):
            args[index] = invalid_value()
        else:
            kwargs[tuple(kwargs)[index - len(args)]] = invalid_value()
    for name in kwargs.keys() & {"wait_secs", "timeout_secs"}:
        wait = kwargs[name]
        if isinstance(wait, (int, float)) and not isinstance(wait, bool) and 0 < _to_float(wait) < 1e10:
            kwargs[name] = MIN_WAIT_SECS  # a valid timeout would block the harness for its whole length
    return operation, args, kwargs, mutations > 0


def _to_float(number: Any) -> float:
    """Convert to float without calling overridden methods; overflow gives infinity."""
    try:
        return float.__float__(number) if isinstance(number, float) else float(int.__int__(number))
    except OverflowError:
        return float("inf")


def returned_ids(outcome: Any) -> set[bytes]:
    """Return the ids of the jobs in a result, which are the only jobs that the call may have changed."""
    items = outcome if isinstance(outcome, list) else [outcome]
    return {item.key[42:] for item in items if isinstance(item, JobRecord)}
