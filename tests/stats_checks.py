"""Helpers that check a queue's statistics against a full listing of its jobs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any
from uuid import UUID

from telha_queue import Exact, JobRecord, JobState, Queue, Scope
from telha_queue.engines.rules.budgets import Level, level_of
from telha_queue.job import Prefix

ZERO_COUNTS = dict.fromkeys(JobState, 0)


def as_prefixes(kinds: Any) -> list[str] | None:
    """Make a listing read a filter as leases and counts do."""
    if kinds is None:
        return None
    return [
        kind if isinstance(kind, Exact) else Prefix(kind) for kind in ([kinds] if isinstance(kinds, str) else kinds)
    ]


def all_jobs(queue: Queue, scope: Scope | None = None, kinds: Any = None) -> list[JobRecord]:
    """List every job that a lease with this filter would match, following pagination."""
    kinds = as_prefixes(kinds)
    result: list[JobRecord] = []
    while page := queue.list(scope, kinds=kinds, limit=1000, after=result[-1] if result else None):
        result += page
    return result


def expected_counts(queue: Queue, scope: Scope | None = None, kinds: Any = None) -> dict[JobState, int]:
    """Compute the expected result of `Queue.counts`."""
    return ZERO_COUNTS | Counter(job.state for job in all_jobs(queue, scope, kinds))


def expected_counts_by_kind(queue: Queue, scope: Scope | None = None) -> dict[str, dict[JobState, int]]:
    """Compute the expected result of `Queue.counts_by_kind`."""
    result: dict[str, Counter[JobState]] = {}
    for job in all_jobs(queue, scope):
        result.setdefault(job.kind, Counter())[job.state] += 1
    return {kind: ZERO_COUNTS | result[kind] for kind in sorted(result, key=str.encode)}


def expected_oldest_ready(queue: Queue, scope: Scope | None = None, kinds: Any = None) -> int | None:
    """Compute the expected result of `Queue.oldest_ready`. With `scope`, no budget may span scopes."""
    now_us, paused = queue._now_us(), {(pause.scope, pause.kind) for pause in queue.paused()}
    jobs = [
        job
        for job in all_jobs(queue, scope, kinds)
        if job.state == JobState.PENDING
        and not job.is_held
        and (job.not_before or 0) <= now_us < (job.expires_at or now_us + 1)
        and not paused & {(job.scope, None), (None, job.kind), (job.scope, job.kind)}
    ]
    if queue.limits():
        jobs = _unblocked(queue, jobs)
    return min((max(job.created_at, job.not_before or 0) for job in jobs), default=None)


def _unblocked(queue: Queue, jobs: list[JobRecord]) -> list[JobRecord]:
    """Return the jobs that have no reason to wait, and are not behind a refusal; see `Engine.oldest_ready`."""
    levels = {limit.name: level_of(limit) for limit in queue._engine.limits()}
    reasons = {job.job_id: queue.why_waiting(job) for job in jobs}
    line = [job for job in jobs if all(each.reason == "cost" for each in reasons[job.job_id])]
    line.sort(key=lambda job: (job.priority, job.created_at, job.job_id))
    for level, depth in (Level.GROUP, 3), (Level.SCOPE, 2), (Level.QUEUE, 1):
        parts: dict[object, list[JobRecord]] = {}
        for job in line:
            parts.setdefault((job.kind, job.scope, job.group)[:depth], []).append(job)
        stalled = {
            job.job_id
            for part in parts.values()
            if any(levels[each.limit] == level for each in reasons[part[0].job_id])
            for job in part
        }
        line = [job for job in line if job.job_id not in stalled]
    return [job for job in line if not reasons[job.job_id]]


def assert_oldest_ready_matches(queue: Queue, scope: Scope | None) -> None:
    """Check `oldest_ready` twice if need be, since a delayed job may become due meanwhile."""
    if scope is not None and any(
        limit.cost_count and level_of(limit) == Level.QUEUE for limit in queue._engine.limits()
    ):
        # `why_waiting` does not tell what room a lease of one scope leaves for the others.
        had_none, is_none = not queue.ready_count(scope), queue.oldest_ready(scope) is None
        assert is_none == had_none or is_none == (not queue.ready_count(scope))
    else:
        before, actual = expected_oldest_ready(queue, scope), queue.oldest_ready(scope)
        assert actual == before or actual == expected_oldest_ready(queue, scope)


def assert_stats_match(queue: Queue) -> None:
    """Assert that all statistics match the listed jobs. Requires that no other thread is writing."""
    for scope in (None, *queue.scopes()):
        assert_oldest_ready_matches(queue, scope)
        assert queue.counts_by_kind(scope) == expected_counts_by_kind(queue, scope)
        assert queue.counts(scope) == expected_counts(queue, scope)


def run_transaction(queue: Queue, *steps: Callable[[Any], object]) -> None:
    """Run the steps in a single transaction."""
    with queue.transaction() as tx:
        for step in steps:
            step(tx)


def changes_by_job(queue: Queue) -> dict[UUID, list[tuple[object, ...]]]:
    """Group the change feed by job, omitting timestamps of transitions that leave no trail event."""
    result: dict[UUID, list[tuple[object, ...]]] = {}
    after, lag = 0, 1
    while lag:
        page = queue.changes(after)
        for change in page.changes:
            at_us = change.at_us if change.transition not in ("archived", "removed") else None
            entry = (change.kind, change.state, change.transition, at_us)
            result.setdefault(change.job_id, []).append(entry)
        after, lag = page.after, page.lag
    return result
