"""Cancellation, expiry, rescheduling, debouncing, progress and durable checkpoints, in both state machines."""

from __future__ import annotations

import pytest
from samples import NOW
from state_machines import BASE_EVENTS, holder_command, job, step_both

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.job import JobEvent, JobState
from telha_queue.model.transitions import Command, Operation, Policy, Rejection, set_waits_for

pytestmark = pytest.mark.quick

MERGED_EVENTS = (*BASE_EVENTS, JobEvent(3, "extended", None, 4, 5))


def test_cancel_marks_job_dead_and_rejects_completion():
    for state in (JobState.PENDING, JobState.LEASED):
        dead = step_both(job(state, reaped_worker_id="w1"), Command(Operation.CANCEL, detail="a typo"))
        assert (dead.state, dead.dead_reason) == (JobState.DEAD, "cancelled")
        assert (dead.worker_id, dead.not_before) == (None, None)
        assert dead.events[-1][:3] == (NOW, "cancelled", "a typo")
        for late in (False, True):
            assert step_both(dead, holder_command(Operation.COMPLETE, accept_late=late)) is Rejection.LEASE_CONFLICT
    for state in (JobState.COMPLETED, JobState.DEAD):
        assert step_both(job(state), Command(Operation.CANCEL)) is Rejection.INVALID_TRANSITION


def test_lease_rejects_expired_job():
    lease = Command(Operation.LEASE, "w2", ttl_us=1)
    assert step_both(job(JobState.PENDING, expires_at=NOW), lease) is Rejection.NOT_DUE
    assert step_both(job(JobState.PENDING, expires_at=NOW + 1), lease).state == JobState.LEASED
    assert step_both(job(JobState.PENDING, expires_at=NOW + 1), Command(Operation.EXPIRE)) is Rejection.NOT_DUE
    dead = step_both(job(JobState.PENDING, expires_at=NOW), Command(Operation.EXPIRE))
    assert (dead.state, dead.dead_reason, dead.events[-1].transition) == (JobState.DEAD, "expired", "expired")


@pytest.mark.parametrize(
    "command",
    [
        holder_command(Operation.FAIL, detail="it broke", delay_us=10),
        holder_command(Operation.RELEASE, delay_us=10),
        Command(Operation.REAP),
    ],
)
def test_job_expiring_before_next_attempt_dies_immediately(command):
    policy = Policy(backoff_base_secs=0, max_attempts=9)
    due_at = NOW if command.operation == Operation.REAP else NOW + 10
    dead = step_both(job(JobState.LEASED, expires_at=due_at), command, policy=policy)
    assert (dead.state, dead.dead_reason, dead.not_before) == (JobState.DEAD, "expired", None)
    assert step_both(job(JobState.LEASED, expires_at=due_at + 1), command, policy=policy).state == JobState.PENDING


def test_retry_clears_only_past_expiry():
    assert step_both(job(JobState.DEAD, expires_at=NOW), Command(Operation.RETRY)).expires_at is None
    assert step_both(job(JobState.DEAD, expires_at=NOW + 1), Command(Operation.RETRY)).expires_at == NOW + 1


def test_reschedule_updates_only_pending_job():
    pending = job(JobState.PENDING, not_before=NOW + 5)
    assert step_both(pending, Command(Operation.RESCHEDULE, priority=0)).not_before == NOW + 5
    rescheduled = step_both(pending, Command(Operation.RESCHEDULE, priority=0, not_before=NOW + 9, detail="why"))
    assert (rescheduled.priority, rescheduled.not_before, rescheduled.events[-1][:3]) == (
        0,
        NOW + 9,
        (NOW, "rescheduled", "why"),
    )
    now = step_both(pending, Command(Operation.RESCHEDULE, not_before=0))
    assert (now.priority, now.not_before) == (128, None)
    for state in (JobState.LEASED, JobState.COMPLETED, JobState.DEAD):
        assert step_both(job(state), Command(Operation.RESCHEDULE, priority=0)) is Rejection.INVALID_TRANSITION


@pytest.mark.parametrize("is_blocked", [False, True])
@pytest.mark.parametrize(
    ("due", "requested", "max_wait_us", "expires_at", "expected"),
    [
        (None, 30, 50, None, 30),
        (20, 30, 50, None, 30),
        (40, 30, 50, None, 40),
        (20, 99, 50, None, 51),  # the job was created at 1
        (70, 99, 50, None, 70),
        (20, 99, MAX_TIME_US, None, 99),
        (20, 30, 50, 31, 30),
        (20, 30, 50, 30, 20),
        (20, 99, 50, 52, 51),
        (20, None, 50, None, 20),
        (None, None, 50, None, None),
        (None, 0, 50, None, None),
        (20, 30, None, None, 20),
    ],
)
def test_debounce_postpones_within_maximum_wait_and_expiry(
    is_blocked, due, requested, max_wait_us, expires_at, expected
):
    holder = set_waits_for(job(JobState.PENDING, expires_at=expires_at), bytes(16 * is_blocked), due)
    after = step_both(holder, Command(Operation.COALESCE, not_before=requested, delay_us=max_wait_us), 10)
    assert (after.not_before, after.held_not_before) == ((MAX_TIME_US, expected) if is_blocked else (expected, None))


@pytest.mark.parametrize(("max_wait_us", "checkpoint"), [(None, b"page 7"), (50, None)])
def test_coalesce_replaces_cost_and_forbids_late_completion(max_wait_us, checkpoint):
    holder = job(JobState.PENDING, reaped_worker_id="w1", durable_continuation=b"page 7", cost=9)
    for cost in (None, 0, 10**12):
        after = step_both(holder, Command(Operation.COALESCE, cost=cost, delay_us=max_wait_us))
        assert (after.cost, after.durable_continuation) == (cost, checkpoint)
        assert step_both(after, holder_command(Operation.COMPLETE, accept_late=True)) is Rejection.LEASE_CONFLICT


def test_progress_extends_lease_and_resets_on_next_lease():
    command = holder_command(Operation.PROGRESS, progress=500_000, detail="page 7", ttl_us=9)
    updated = step_both(job(JobState.LEASED, events=MERGED_EVENTS), command)
    assert (updated.progress, updated.progress_text, updated.lease_deadline) == (500_000, "page 7", NOW + 9)
    assert (len(updated.events), updated.events[-1].count) == (len(MERGED_EVENTS), 5)
    requeued = step_both(updated, holder_command(Operation.RELEASE))
    assert requeued.progress == 500_000
    leased_again = step_both(requeued, Command(Operation.LEASE, "w2", ttl_us=1))
    assert (leased_again.progress, leased_again.progress_text) == (None, None)


def test_durable_checkpoint_persists_until_completion():
    checkpointed = step_both(
        job(JobState.LEASED), holder_command(Operation.CHECKPOINT, continuation=b"page 7", durable=True)
    )
    assert (checkpointed.continuation, checkpointed.durable_continuation) == (b"half way", b"page 7")
    assert checkpointed.events[-1].detail == "durable, 6 bytes"
    requeued = step_both(checkpointed, holder_command(Operation.FAIL, detail="it broke"))
    assert (requeued.continuation, requeued.durable_continuation) == (None, b"page 7")
    completed = step_both(checkpointed, holder_command(Operation.COMPLETE, result=b"four", result_bytes=4))
    assert (completed.durable_continuation, completed.result, completed.result_bytes) == (None, b"four", 4)
