"""The `tombstones` and `gated` harnesses: leasing stays fast behind many completed or delayed jobs.

The CPU time of a lease is compared with that on an empty queue. The limit can be generous, because scanning the backlog
would be thousands of times slower.
"""

from __future__ import annotations

import time
from pathlib import Path
from statistics import median

from telha_queue import JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.testing import ManualClock
from tests.torture.harness import Harness, Request, Result

ACME = Scope.named("acme")
BATCH = 1000
SAMPLES = 200
MAX_SLOWDOWN = 20
ALWAYS_ACCEPTED_NS = 5_000_000
METRICS = ("lease on an empty queue (ns)", "with backlog (ns)", "after reopening (ns)", "first after reopening (us)")
CONFIG = QueueConfig(durability="os", backoff_base_secs=3600, backoff_cap_secs=3600)


def run_tombstones(request: Request) -> Result:
    """Complete many jobs, then time leases before and after reopening."""
    baseline_ns = empty_queue_lease_ns(request.folder)
    clock = ManualClock()
    failures, metrics = [], {}
    path = request.folder / "queue"
    with Queue.open(path, CONFIG, clock) as queue:
        for start in range(0, request.cycles, BATCH):
            queue.enqueue_many(ACME, [JobSpec("x")] * min(BATCH, request.cycles - start))
            outcomes = queue.complete_many(queue.lease_many(ACME, BATCH, worker_id="w"))
            if not all(isinstance(each, JobRecord) and each.state == JobState.COMPLETED for each in outcomes):
                failures.append(f"a completion was rejected after {start} jobs")
        metrics["with backlog (ns)"] = median_lease_ns(queue, failures)
    with Queue.open(path, CONFIG, clock) as queue:
        start_ns = time.thread_time_ns()
        first = queue.lease_next(ACME, worker_id="w")
        metrics["first after reopening (us)"] = (time.thread_time_ns() - start_ns) // 1000
        if first is not None:
            failures.append("a drained queue leased a job after reopening")
        metrics["after reopening (ns)"] = median_lease_ns(queue, failures)
        completed = queue.counts()[JobState.COMPLETED]
    if completed != request.cycles + 2 * SAMPLES:
        failures.append(f"{completed} are completed, should be {request.cycles + 2 * SAMPLES}")
    return _result(request, baseline_ns, metrics, failures)


def run_delayed(request: Request) -> Result:
    """Put many jobs into backoff by reaping their leases, then time leases of lower-priority jobs."""
    baseline_ns = empty_queue_lease_ns(request.folder)
    clock = ManualClock()
    failures, metrics = [], {}
    path = request.folder / "queue"
    with Queue.open(path, CONFIG, clock) as queue:
        for start in range(0, request.cycles, BATCH):
            queue.enqueue_many(ACME, [JobSpec("x", priority=0)] * min(BATCH, request.cycles - start))
            queue.lease_many(ACME, BATCH, worker_id="lost", lease_ttl_secs=1)
        clock.advance(secs=2)
        reclaimed = queue.reap_expired().reclaimed
        if reclaimed != request.cycles:
            failures.append(f"the reaper reclaimed {reclaimed} of {request.cycles} leases")
        metrics["with backlog (ns)"] = median_lease_ns(queue, failures)
    with Queue.open(path, CONFIG, clock) as queue:
        metrics["after reopening (ns)"] = median_lease_ns(queue, failures)
        clock.advance(secs=3601)
        retries = queue.lease_many(ACME, BATCH, worker_id="w")
        if [job.lease_generation for job in retries] != [2] * min(BATCH, request.cycles):
            failures.append("some delayed jobs were not ready after their backoff")
    return _result(request, baseline_ns, metrics, failures)


def empty_queue_lease_ns(folder: Path) -> int:
    with Queue.open(folder / "fresh", CONFIG, ManualClock()) as queue:
        return median_lease_ns(queue, [])


def median_lease_ns(queue: Queue, failures: list[str]) -> int:
    """Repeatedly enqueue, lease and complete one job, and return the median CPU time of the lease."""
    samples_ns = []
    for _ in range(SAMPLES):
        job = queue.enqueue(ACME, "x")
        start_ns = time.thread_time_ns()
        leased = queue.lease_next(ACME, worker_id="w")
        samples_ns.append(time.thread_time_ns() - start_ns)
        if leased is None or leased.job_id != job.job_id:
            failures.append(f"leased {leased!r}, expected {job!r}")
            break
        queue.complete(leased)
    return int(median(samples_ns))


def _result(request: Request, baseline_ns: int, metrics: dict[str, int], failures: list[str]) -> Result:
    for label, elapsed_ns in metrics.items():
        if label.endswith("(ns)") and elapsed_ns > max(MAX_SLOWDOWN * baseline_ns, ALWAYS_ACCEPTED_NS):
            failures.append(f"lease {label} took {elapsed_ns}, against {baseline_ns} on an empty queue")
    counters = {"lease on an empty queue (ns)": baseline_ns, **metrics}
    return Result(request.cycles, 3 * request.cycles, counters=counters, failures=tuple(failures[:10]))


TOMBSTONES = Harness(
    name="tombstones",
    description="Times leases behind completed jobs",
    unit="completed jobs",
    ci=300_000,
    nightly=5_000_000,
    metrics=METRICS,
    run=run_tombstones,
)
DELAYED = Harness(
    name="gated",
    description="Times leases behind delayed jobs",
    unit="delayed jobs",
    ci=100_000,
    nightly=1_000_000,
    metrics=METRICS,
    run=run_delayed,
)
