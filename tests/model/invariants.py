"""Invariants of job records, written from the documented guarantees and not from the code of either engine."""

from __future__ import annotations

from telha_queue import Exact, JobRecord, JobState, QueueConfig

PENDING, LEASED, COMPLETED, DEAD = JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD
NEXT_STATES = {
    PENDING: {LEASED, COMPLETED, DEAD},
    LEASED: {PENDING, COMPLETED, DEAD},
    DEAD: {PENDING, COMPLETED},
    COMPLETED: set[JobState](),
}
"""The states that one transition may lead to, besides the current one."""
EARLY_DEAD_REASONS = ("not_retryable", "timeout", "cancelled", "expired")


def is_standalone(job: JobRecord) -> bool:
    """Whether calls on other jobs cannot change this one. The next two functions apply only to such jobs."""
    return job.unique_key is None and not job.depends_on and not job.has_dependents


def record_violations(job: JobRecord, config: QueueConfig) -> list[str]:
    """Return the invariants that a single record violates."""
    leased, completed, dead = job.state == LEASED, job.state == COMPLETED, job.state == DEAD
    exhausted = job.attempts >= (job.max_attempts or config.max_attempts)
    at_crash_limit = 0 < config.max_crashes <= job.crashes
    died_early = job.dead_reason in EARLY_DEAD_REASONS
    times = [at for event in job.events for at in (event.at, event.last_at or event.at)]
    checks = {
        "worker_id is set exactly while leased": (job.worker_id is not None) == leased,
        "lease_deadline is set exactly while leased": (job.lease_deadline is not None) == leased,
        "a continuation does not outlive its lease": job.continuation is None or leased,
        "completion clears the durable continuation": job.durable_continuation is None or not completed,
        "only a completed job has a result": job.result_bytes is None or completed,
        "dead_reason is set exactly while dead": (job.dead_reason is not None) == dead,
        "a job without attempts left is finished": not exhausted or dead or completed,
        "a dead job reached a limit or was ended early": not dead or exhausted or at_crash_limit or died_early,
        "only a job with expires_at expires": job.dead_reason != "expired" or job.expires_at is not None,
        "crashes count as attempts": job.crashes <= job.attempts,
        "a poison job always crashed or reached max_crashes": (
            job.dead_reason != "poison" or job.crashes == job.attempts or at_crash_limit
        ),
        "a job never leased is pending, was ended early or has a recorded outcome": (
            job.lease_generation > 0 or job.state == PENDING or died_early or (completed and not job.attempts)
        ),
        "the first event is `enqueued`": job.events[0].transition == "enqueued",
        "events are in time order": times == sorted(times),
    }
    return [f"{text}: {describe(job)}" for text, holds in checks.items() if not holds]


def change_violations(old: JobRecord, new: JobRecord, *, single_transition: bool) -> list[str]:
    """Return the invariants that the change from `old` to `new` violates."""
    rescheduled = any(event.transition == "rescheduled" for event in new.events)
    archived = new.is_archived and not old.is_archived and new.events[-1].transition == "archived"
    checks = {
        "fields set by enqueue are immutable": _immutable_fields(old) == _immutable_fields(new),
        "expires_at is kept, or cleared by a retry": new.expires_at in (old.expires_at, None),
        "only reschedule changes the priority": old.priority == new.priority or rescheduled,
        "only archiving changes a completed job": old.state != COMPLETED or old.value == new.value or archived,
    }
    if single_transition:
        newly_leased = old.state != LEASED and new.state == LEASED
        checks["the state machine allows it"] = old.state == new.state or new.state in NEXT_STATES[old.state]
        checks["only a lease increments the generation"] = new.lease_generation == old.lease_generation + newly_leased
    return [f"{text}: {describe(old)} -> {describe(new)}" for text, holds in checks.items() if not holds]


def lease_order(jobs: list[JobRecord], paused: set[tuple], now_us: int) -> list[JobRecord]:
    """Return the ready jobs by priority, then by age. `paused` holds (scope, kind) pairs, with None for any."""
    ready = [
        job
        for job in jobs
        if job.state == PENDING
        and not job.is_held
        and (job.not_before or 0) <= now_us < (job.expires_at or now_us + 1)
        and paused.isdisjoint({(job.scope, None), (None, job.kind), (job.scope, job.kind)})
    ]
    return sorted(ready, key=lambda job: (job.priority, job.created_at))


def describe(job: JobRecord) -> str:
    return (
        f"{job.job_id} {job.state} generation {job.lease_generation} worker {job.worker_id} attempts {job.attempts} "
        f"crashes {job.crashes} reason {job.dead_reason} not_before {job.not_before} deadline {job.lease_deadline}"
    )


def matches_kind(kind: str, kinds: object) -> bool:
    if kinds is None:
        return True
    patterns = kinds if isinstance(kinds, tuple) else (kinds,)
    return any(kind == pattern if isinstance(pattern, Exact) else kind.startswith(pattern) for pattern in patterns)


def _immutable_fields(job: JobRecord) -> tuple[object, ...]:
    return job.kind, job.created_at, job.idempotency_key, job.max_attempts, job.payload_bytes, job.scope, job.group
