"""The state machine of docs/reference/state-machine.md, for checking histories. It shares no code with the queue."""

from __future__ import annotations

from typing import NamedTuple

from tests.torture.concurrency.history import Entry, Observation, Rejection

PENDING, LEASED, COMPLETED, DEAD = 0, 1, 2, 4
MAX_TIME_US = 2**63 - 1
HEARTBEATS = ("extend", "checkpoint", "stats")


class Policy(NamedTuple):
    """The queue settings that affect transitions."""

    max_attempts: int
    base_us: int
    factor: int
    cap_us: int
    grace_us: int = 0

    def backoff_us(self, attempts: int) -> int:
        """Return the delay after the given number of failed attempts."""
        return min(self.base_us * self.factor ** (attempts - 1), self.cap_us)


class Job(NamedTuple):
    """A job between two calls."""

    state: int = -1
    """-1 until the job is enqueued."""
    generation: int = 0
    worker: str | None = None
    attempts: int = 0
    crashes: int = 0
    dead_reason: str | None = None
    deadline: int = 0
    not_before: int = 0
    events: int = 0
    extending: bool = False
    """Whether the newest event is an extension, with which a following extension is merged."""
    reaped_worker: str | None = None
    not_before_is_bound: bool = False
    """True if the reaper set `not_before`. The exact time of a pass is unknown, so the value is a lower bound."""


def apply_call(job: Job, entry: Entry, policy: Policy) -> Job | None:
    """Return the job after a call, or None if the recorded result is impossible in this state."""
    if isinstance(entry.result, Rejection):
        return job if _may_reject(job, entry) else None
    next_job = _transition(job, entry, policy)
    return next_job if next_job is not None and _matches(next_job, entry.result) else None


def apply_reap(job: Job, low_us: int, high_us: int, policy: Policy) -> Job | None:
    """Return the job after a reaper pass between the two times, or None if the pass cannot have reaped it."""
    due_us = saturating_add(job.deadline, policy.grace_us)
    if job.state != LEASED or due_us > high_us:
        return None
    attempts, crashes = job.attempts + 1, job.crashes + 1
    failed = _move_to(job, PENDING)._replace(attempts=attempts, crashes=crashes, reaped_worker=job.worker)
    if attempts >= policy.max_attempts:
        return failed._replace(state=DEAD, dead_reason="poison" if crashes >= attempts else "attempts")
    return failed._replace(
        not_before=saturating_add(max(low_us, due_us), policy.backoff_us(attempts)), not_before_is_bound=True
    )


def saturating_add(at_us: int, duration_us: int) -> int:
    return min(at_us + duration_us, MAX_TIME_US)


def _transition(job: Job, entry: Entry, policy: Policy) -> Job | None:
    result = entry.result
    assert isinstance(result, Observation)
    held = _holds_lease(job, entry)
    if entry.operation == "enqueue":
        return Job(state=PENDING, events=1) if job.state == -1 else None
    if entry.operation == "get":
        return job if job.state != -1 else None
    if entry.operation == "retry":
        if job.state != DEAD:
            return None
        return _move_to(job, PENDING)._replace(attempts=0, crashes=0, dead_reason=None, reaped_worker=None)
    if entry.operation == "lease":
        if job.state != PENDING or job.not_before > result.at:
            return None
        return Job(
            LEASED, job.generation + 1, entry.worker, job.attempts, job.crashes,
            deadline=saturating_add(result.at, entry.ttl_us), events=job.events + 1,
        )  # fmt: skip
    if entry.operation == "complete late" and not held:
        return (
            _move_to(job, COMPLETED)._replace(dead_reason=None, reaped_worker=None)
            if _may_complete_late(job, entry)
            else None
        )
    if not held:
        return None
    if entry.operation in HEARTBEATS:
        return _heartbeat(job, entry, result.at)
    if entry.operation == "release":
        return _move_to(job, PENDING)
    if entry.operation.startswith("complete"):
        return _move_to(job, COMPLETED)
    failed = _move_to(job, PENDING)._replace(attempts=job.attempts + 1)
    if entry.operation == "fail_permanently":
        return failed._replace(state=DEAD, dead_reason="not_retryable")
    if failed.attempts >= policy.max_attempts:
        return failed._replace(state=DEAD, dead_reason="attempts")
    return failed._replace(not_before=saturating_add(result.at, policy.backoff_us(failed.attempts)))


def _heartbeat(job: Job, entry: Entry, at_us: int) -> Job:
    extends = entry.operation == "extend"
    merges = extends and job.extending
    deadline = job.deadline if entry.operation == "stats" else max(job.deadline, saturating_add(at_us, entry.ttl_us))
    return job._replace(deadline=deadline, events=job.events + (not merges), extending=extends)


def _move_to(job: Job, state: int) -> Job:
    """Move to `state`, clear the lease and the delay, and count one event."""
    return job._replace(
        state=state,
        worker=None,
        deadline=0,
        not_before=0,
        events=job.events + 1,
        extending=False,
        not_before_is_bound=False,
    )


def _holds_lease(job: Job, entry: Entry) -> bool:
    return job.state == LEASED and job.worker == entry.worker and job.generation == entry.generation


def _may_complete_late(job: Job, entry: Entry) -> bool:
    is_last_holder = (
        job.reaped_worker is not None and job.reaped_worker == entry.worker and job.generation == entry.generation
    )
    return job.state in (PENDING, DEAD) and is_last_holder


def _may_reject(job: Job, entry: Entry) -> bool:
    result = entry.result
    if job.state != result.state or (isinstance(result, Rejection) and result.held not in (None, job.generation)):
        return False
    if entry.operation == "retry":
        return job.state != DEAD
    return not _holds_lease(job, entry) and not (entry.operation == "complete late" and _may_complete_late(job, entry))


def _matches(job: Job, result: Observation) -> bool:
    not_before, deadline = result.not_before or 0, result.deadline or 0
    expected = (
        job.state,
        job.generation,
        job.worker,
        job.attempts,
        job.crashes,
        job.dead_reason,
        job.deadline,
        job.events,
    )
    if expected != (*result[:6], deadline, result.events):
        return False
    return not_before >= job.not_before if job.not_before_is_bound else not_before == job.not_before
