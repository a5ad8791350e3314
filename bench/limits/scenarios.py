"""Large queues under a limit, and the leases to time in each. Every lease leaves the backlog at its size.

- backlog: one group with a leased job and 1,000,000 pending jobs. Leases take newer jobs of other groups.
- groups: 100,000 groups with two pending jobs each. Leases take the next jobs, which are then replaced.
- saturated: 100,000 groups, each with a leased and a pending job. Leases take newer jobs of other groups.
- tenants: 10,000 scopes with five pending jobs each, limited by scope and served fairly. Leases are as for groups.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from bench.load import BATCH, FILL_BATCH, KIND, SCOPE, WORKER, fill
from bench.peers.protocol import expect
from telha_queue import JobSpec, Queue, QueueConfig, Scope

CONFIG = QueueConfig(durability="os", lease_ttl_secs=86_400)


class Scenario(NamedTuple):
    """How to build a large queue and what to measure in it."""

    label: str
    size: int
    max_ratio: float
    """The bound for RocksDB."""
    fill: Callable[[Queue, int], None]
    is_saturated: bool
    """Whether the limit blocks the whole backlog."""
    by: str = "group"
    fairness: str = "priority"

    @property
    def config(self) -> QueueConfig:
        return CONFIG._replace(fairness=self.fairness)

    def set_limit(self, queue: Queue) -> None:
        queue.set_limit("bench", by=self.by, running=1)

    def timer(self, queue: Queue, jobs: int, *, is_filled: bool) -> Callable[[], float]:
        """Return a function that leases and completes `jobs` jobs, and returns the lease's duration in seconds."""
        if self.by == "scope":
            keys = [(Scope.named(f"free-{number}"), None) for number in range(jobs)]
        else:
            keys = [(SCOPE, f"free-{number}") for number in range(jobs)]
        takes_backlog = is_filled and not self.is_saturated
        return partial(self._time_lease, queue, jobs, [] if takes_backlog else keys)

    def _time_lease(self, queue: Queue, jobs: int, new_keys: list[tuple[Scope, str | None]]) -> float:
        _enqueue(queue, new_keys)
        scope = None if self.by == "scope" else SCOPE
        started = time.perf_counter()
        leased = queue.lease_many(scope, jobs or BATCH, worker_id=WORKER)
        elapsed = time.perf_counter() - started
        keys = [(job.scope, job.group) for job in leased]
        expect(len(keys) == len(set(keys)) == jobs, f"leased {len(keys)} jobs instead of {jobs} with distinct keys")
        expect(not new_keys or set(keys) == set(new_keys), "leased a job of a saturated group")
        queue.complete_many(leased, atomic=True)
        if not new_keys:
            _enqueue(queue, keys)
        return elapsed


def _enqueue(queue: Queue, keys: list[tuple[Scope, str | None]]) -> None:
    batches: dict[Scope, list[JobSpec]] = {}
    for scope, group in keys:
        batches.setdefault(scope, []).append(JobSpec(KIND, group=group))
    for scope, specs in batches.items():
        for start in range(0, len(specs), FILL_BATCH):
            queue.enqueue_many(scope, specs[start : start + FILL_BATCH], atomic=True)


def _fill_backlog(queue: Queue, jobs: int) -> None:
    queue.enqueue(SCOPE, KIND, group="saturated")
    queue.lease_next(SCOPE, worker_id=WORKER)
    fill(queue, jobs, group="saturated")


def _fill_groups(queue: Queue, groups: int) -> None:
    _enqueue(queue, [(SCOPE, f"customer-{number // 2}") for number in range(2 * groups)])


def _fill_saturated_groups(queue: Queue, groups: int) -> None:
    keys = [(SCOPE, f"customer-{number}") for number in range(groups)]
    _enqueue(queue, keys)
    while queue.lease_many(SCOPE, FILL_BATCH, worker_id=WORKER):
        pass
    _enqueue(queue, keys)


def _fill_tenants(queue: Queue, tenants: int) -> None:
    _enqueue(queue, [(Scope.named(f"tenant-{number}"), None) for number in range(tenants)] * 5)


SCENARIOS = {
    "backlog": Scenario("{:,} jobs of a saturated group", 1_000_000, 1.2, _fill_backlog, True),
    "groups": Scenario("{:,} groups", 100_000, 2, _fill_groups, False),
    "saturated": Scenario("{:,} saturated groups", 100_000, 2, _fill_saturated_groups, True),
    "tenants": Scenario("{:,} tenants", 10_000, 2, _fill_tenants, False, "scope", "fair"),
}
