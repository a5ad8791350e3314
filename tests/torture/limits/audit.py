"""Checks a queue that concurrent clients have used, by replaying its change feed through the oracle."""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple
from uuid import UUID

from telha_queue import JobState, Queue
from tests.torture.limits.oracle import Limit, Oracle, describe


class _Job(NamedTuple):
    """The fields of a record that the oracle needs, as of a position in the feed."""

    job_id: UUID
    key: bytes
    kind: str
    group: str | None
    lease_generation: int


def audit(queue: Queue, limits: dict[str, Limit]) -> tuple[list[str], dict[str, int]]:
    """Return the failures and some counters, and lease every eligible job. The clients must be idle."""
    oracle, counters = Oracle(limits), Counter()
    failures = _replay(queue, oracle, counters)
    while True:
        oracle.load(queue)
        if not (jobs := queue.lease_many(None, 1000, worker_id="audit")):
            break
        for job in jobs:
            oracle.lease(job, job.events[-1].at)
    failures += [f"idle slot: {describe(job)} could be leased" for job in oracle.eligible()]
    return failures + [str(finding) for finding in queue.fsck().findings], counters


def _replay(queue: Queue, oracle: Oracle, counters: Counter[str]) -> list[str]:
    groups, page = {}, [None]
    while page := queue.list(limit=1000, after=page[-1]):
        groups.update({job.job_id: job.group for job in page})
    failures, generations, after = [], Counter(), 0
    while changes := queue.changes(after).changes:
        after = changes[-1].seq
        for change in changes:
            job_id = change.job_id
            group = groups[job_id] if job_id in groups else queue.get(change.scope, job_id).group
            job = _Job(job_id, change.scope.key, change.kind, group, generations[job_id])
            oracle.now_us = max(oracle.now_us, change.at_us)  # a call reads the clock before it waits for its turn
            broken = []
            if change.transition == "leased":
                blockers = oracle.blockers(job)
                oracle.lease(job, change.at_us)
                broken = [rule for rule in blockers if not _was_overtaken(oracle, rule, job, change.at_us)]
                counters["overtaken leases"] += broken != blockers
                generations[job_id] += 1
                counters["leases"] += 1
                counters["leases that reached a limit"] += bool(oracle.blockers(job))
            elif change.state != JobState.LEASED:
                # Retried jobs are left out, because one may return while an enqueue is in progress.
                new = [other for other in oracle.pending if not other.lease_generation]
                if change.transition == "enqueued" and oracle.is_full(job, new):
                    broken = ["waiting"]
                oracle.leased = [other for other in oracle.leased if other.job_id != job_id]
                oracle.pending = [other for other in oracle.pending if other.job_id != job_id]
                oracle.pending += [job] if change.state == JobState.PENDING else []
            failures += [f"limit exceeded ({rule}) in group {group}: {change}" for rule in broken]
    return failures


def _was_overtaken(oracle: Oracle, rule: str, job: _Job, at_us: int) -> bool:
    """Return whether a lease is within its rate, and only committed after the leases of a later window."""
    name, _, reason = rule.partition(": ")
    if reason != "rate":
        return False
    limit = oracle.limits[name]
    count, window_us = limit.rate[0], round(limit.rate[1] * 1e6)
    nearby = (start for start in oracle.starts[name] if abs(start[0] - at_us) < window_us)
    times = sorted(start_us for start_us, other in nearby if limit.key(other) == limit.key(job))
    return all(last - first >= window_us for first, last in zip(times, times[count:], strict=False))
