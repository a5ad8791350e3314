"""Compares a lease under `cost_rate` with one under a plain `rate`. Neither limit is ever reached.

Both queues have the same backlog, and the plain rate has no overrides.

Known limits: a lease of 50 jobs can exceed its bound in two cases. The figures are from version 0.6.0.

- On RocksDB with 100,000 overrides, the ratio is 1.26 (544 us against 432 us).
- On PostgreSQL, it is 2.4 to 2.9 (36 to 42 ms against 15 ms), because a lease checks a budget for each job, and a
  plain rate for a batch of jobs.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from functools import partial
from itertools import count, islice
from statistics import mean, median
from typing import NamedTuple

from bench.both_engines import alternate, open_queue
from bench.limits.scenarios import CONFIG
from bench.load import BATCH, SCOPE, WORKER, Measurement, format_secs, wait_until_idle
from bench.peers.protocol import expect
from telha_queue import JobSpec, Queue
from telha_queue.limits import MAX_RATE_COUNT

MAX_RATIOS = {"rocks": 1.2, "postgres": 2}
"""On PostgreSQL, a lease under a budget updates the lanes, which one under a plain rate usually skips."""
BACKLOG_JOBS = 1000
WINDOW_SECS = 0.1
"""Short, so that leases leave the window as fast as they enter it."""
MAX_JOB_COST = 2000
BUDGET = MAX_RATE_COUNT * MAX_JOB_COST
KINDS = ("embed", "summarize")
"""Two, so that a lease has to keep room for the first job of the other."""


class Case(NamedTuple):
    """A limit, and the groups over which jobs are spread."""

    label: str
    by: str
    groups: int
    has_overrides: bool = False

    def timer(self, queue: Queue, *, is_metered: bool) -> Callable[[int], float]:
        """Fill an empty queue. Return a function that leases and replaces some jobs, and times the lease."""
        if is_metered:
            queue.set_limit("bench", by=self.by, cost_rate=(BUDGET, WINDOW_SECS))
        else:
            queue.set_limit("bench", by=self.by, rate=(MAX_RATE_COUNT, WINDOW_SECS))
        for number in range(self.groups if is_metered and self.has_overrides else 0):
            queue.set_limit_override("bench", scope=SCOPE, group=_group(number), cost_rate=(2 * BUDGET, WINDOW_SECS))
        specs = (
            JobSpec(KINDS[number % 2], group=_group(number % self.groups), cost=1 + is_metered * number % MAX_JOB_COST)
            for number in count(step=7919)  # a prime, which visits every group in no useful order
        )
        queue.enqueue_many(SCOPE, list(islice(specs, BACKLOG_JOBS)), atomic=True)

        def time_lease(jobs: int) -> float:
            started = time.perf_counter()
            leased = queue.lease_many(SCOPE, jobs, worker_id=WORKER)
            elapsed = time.perf_counter() - started
            expect(len(leased) == jobs, f"leased {len(leased)} jobs instead of {jobs}")
            queue.complete_many(leased, atomic=True)
            queue.enqueue_many(SCOPE, list(islice(specs, jobs)), atomic=True)
            return elapsed

        return time_lease


CASES = (
    Case("one budget", "all", 1000),
    Case("a budget per group", "group", 1000),
    Case("budgets with {:,} overrides", "group", 100_000, has_overrides=True),
)


def compare(case: Case, engine: str, metered: str, plain: str, secs: float) -> Iterator[Measurement]:
    """Time each size of lease in two new queues for `secs`."""
    with open_queue(metered, CONFIG) as subject, open_queue(plain, CONFIG) as base:
        leases = case.timer(subject, is_metered=True), case.timer(base, is_metered=False)
        wait_until_idle()
        for jobs in (1, BATCH):
            timers: list[Callable[[], float]] = [partial(lease, jobs) for lease in leases]
            alternate(timers, 2 * WINDOW_SECS, 50_000)
            ours, theirs = alternate(timers, secs, 50_000)
            detail = (
                f"{format_secs(mean(ours))} vs {format_secs(mean(theirs))} over {len(ours):,} leases; "
                f"ratio of medians {median(ours) / median(theirs):.2f}"
            )
            label = f"{case.label.format(case.groups)}: lease of {jobs} vs a plain rate"
            yield Measurement(label, mean(ours) / mean(theirs), MAX_RATIOS[engine], detail=detail)


def _group(number: int) -> str:
    return f"customer-{number}"
