"""Checks a queue that concurrent clients have used, by replaying its change feed through the oracle."""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple
from uuid import UUID

from telha_queue import JobState, Queue
from tests.torture.limits import prediction
from tests.torture.limits.oracle import Oracle, describe

REPORTING_KIND = "llm:"
"""The only "stats" event that a job with this prefix gets is the report of its `actual_cost`."""
MAX_WAIT_SECS = 0.05
"""That of every debounced job."""


def actual_cost(estimate: int) -> int:
    """Return the cost that clients report. The feed omits it, so it follows from the estimate."""
    return estimate + 2 if estimate % 2 else estimate // 2


class _Job(NamedTuple):
    """The fields of a record that the oracle needs, as of a position in the feed."""

    job_id: UUID
    key: bytes
    kind: str
    group: str | None
    cost: int
    lease_generation: int


def audit(queue: Queue, oracle: Oracle) -> tuple[list[str], dict[str, int]]:
    """Return the failures and some counters, and lease every eligible job. The clients must be idle."""
    counters = Counter()
    failures = _replay(queue, oracle, counters)
    while True:
        oracle.load(queue)
        if not (jobs := queue.lease_many(None, 1000, worker_id="audit")):
            break
        for job in jobs:
            oracle.lease(job, job.events[-1].at)
    failures += _idle_slots(queue, oracle) + _misplaced_debounces(queue, oracle)
    return failures + [str(finding) for finding in queue.fsck().findings], counters


def _idle_slots(queue: Queue, oracle: Oracle) -> list[str]:
    """Report the jobs that the last lease missed, unless a reaper changed the first jobs meanwhile."""
    later = oracle.trial()
    later.load(queue)
    later.now_us = oracle.now_us
    results = []
    for state in (oracle, later):
        if queue.config.fairness == "fair":
            results += prediction.in_turns(state, dict.fromkeys(queue.scopes(), 1), None, 1)
        else:
            results.append(prediction.in_priority_order(state, None, None, 1))
    return [f"idle slot: {describe(results[0][0])} could be leased"] if all(results) else []


def _misplaced_debounces(queue: Queue, oracle: Oracle) -> list[str]:
    jobs = [job for job in oracle.pending if job.unique_key and not job.lease_generation]
    late = [job for job in jobs if job.not_before > job.created_at + MAX_WAIT_SECS * 1e6]
    twins = [job for job in jobs if sum(other.scope == job.scope for other in jobs) > 1]
    return [f"debounced job is duplicated or postponed too far: {describe(job)}" for job in late + twins]


def _replay(queue: Queue, oracle: Oracle, counters: Counter[str]) -> list[str]:
    records, page = {}, [None]
    while page := queue.list(limit=1000, after=page[-1]):
        records.update({job.job_id: job for job in page})
    failures, generations, overruns, after = [], Counter(), [], 0
    while changes := queue.changes(after).changes:
        after = changes[-1].seq
        for change in changes:
            job_id = change.job_id
            record = records[job_id] if job_id in records else queue.get(change.scope, job_id)
            job = _Job(job_id, change.scope.key, change.kind, record.group, record.cost, generations[job_id])
            oracle.now_us = max(oracle.now_us, change.at_us)  # a call reads the clock before it waits for its turn
            broken = []
            if change.transition == "leased":
                blockers = oracle.blockers(job)
                generations[job_id] += 1
                oracle.lease(job._replace(lease_generation=generations[job_id]), change.at_us)
                broken = [rule for rule in blockers if not _was_overtaken(oracle, rule, job, change.at_us)]
                counters["overtaken leases"] += broken != blockers
                counters["leases"] += 1
                counters["leases that reached a limit"] += bool(reached := oracle.blockers(job))
                counters["leases that reached a budget"] += any(rule.endswith("cost_rate") for rule in reached)
            elif change.transition == "stats" and job.kind.startswith(REPORTING_KIND):
                if actual_cost(job.cost) > job.cost:  # a concurrent lease may rightly have used the estimate
                    overruns.append(job)
                else:
                    oracle.report_cost(job, actual_cost(job.cost))
            elif change.state != JobState.LEASED:
                # Retried jobs are left out, because one may return while an enqueue is in progress.
                new = [other for other in oracle.pending if not other.lease_generation]
                if change.transition == "enqueued" and oracle.is_full(job, new):
                    broken = ["waiting"]
                oracle.leased = [other for other in oracle.leased if other.job_id != job_id]
                oracle.pending = [other for other in oracle.pending if other.job_id != job_id]
                oracle.pending += [job] if change.state == JobState.PENDING else []
            failures += [f"limit exceeded ({rule}) in group {job.group}: {change}" for rule in broken]
    for job in overruns:
        oracle.report_cost(job, actual_cost(job.cost))
    return failures


def _was_overtaken(oracle: Oracle, blocker: str, job: _Job, at_us: int) -> bool:
    """Return whether a lease is within its rate or budget, and only committed after the leases of a later window."""
    name, _, rule = blocker.partition(": ")
    if rule not in ("rate", "cost_rate"):
        return False
    limit = dict(oracle.limits_of(job))[name]
    size, window_us = getattr(limit, rule)[0], round(getattr(limit, rule)[1] * 1e6)
    nearby = (start for start in oracle.starts[name, rule] if abs(start.at_us - at_us) < window_us)
    starts = [start for start in nearby if limit.key(start.job) == limit.key(job)]
    return all(
        sum(start.amount for start in starts if 0 <= last.at_us - start.at_us < window_us) <= size
        for last in starts
        if last.at_us >= at_us
    )
