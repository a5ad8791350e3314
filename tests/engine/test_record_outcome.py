"""`Transaction.record_outcome` finishes a job that has never run."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Scope, Unique
from telha_queue.errors import InvalidArgument, InvalidTransition, JobNotFound, UniqueConflict
from telha_queue.job import shown_error

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")


def record(queue, job, scope=ACME, **outcome):
    with queue.transaction() as tx:
        tx.record_outcome(scope, job.job_id, **outcome)
    return queue.get(scope, job.job_id)


@pytest.mark.parametrize("result", [None, b"", b"x" * 5000], ids=["none", "empty", "large"])
def test_completion_stores_the_result_and_releases_dependents(queue, result):
    job = queue.enqueue(ACME, "first", delay_secs=3600)
    queue.enqueue(ACME, "second", depends_on=[job])
    done = record(queue, job, result=result)
    assert (done.state, done.result, done.not_before) == (JobState.COMPLETED, result, None)
    assert [each.kind for each in queue.lease_many(ACME, 2, worker_id="w")] == ["second"]


@pytest.mark.parametrize("reason", ["attempts", "cancelled"])
@pytest.mark.parametrize("is_due", [True, False])
def test_death_keeps_the_reason_and_replaces_the_due_time(queue, reason, is_due):
    due_us = None if is_due else queue.now_us() + 60 * 10**6
    job = queue.enqueue(ACME, "x", delay_secs=3600)
    dead = record(queue, job, dead_reason=reason, detail="boom", not_before=due_us)
    assert (dead.state, dead.dead_reason, shown_error(dead)) == (JobState.DEAD, reason, "boom")
    assert queue.retry(ACME, job.job_id).not_before == due_us


def test_other_jobs_are_rejected(queue):
    queue.enqueue(ACME, "started")
    started = queue.release(queue.lease_next(ACME, worker_id="w"))
    blocked = queue.enqueue(ACME, "blocked", depends_on=[started])
    cancelled = queue.cancel(ACME, queue.enqueue(ACME, "cancelled").job_id)
    before = queue.list()
    for job in started, blocked, cancelled:
        with pytest.raises(InvalidTransition):
            record(queue, job)
    with pytest.raises(JobNotFound):
        record(queue, blocked, GLOBEX, dead_reason="poison")
    for outcome in {"dead_reason": "tired"}, {"dead_reason": "poison", "result": b""}, {"detail": "\0"}:
        with pytest.raises(InvalidArgument):
            record(queue, blocked, **outcome)
    assert queue.list() == before


@pytest.mark.parametrize("other", ["none", "completed", "pending", "running"])
def test_dead_job_gets_a_unique_key_without_taking_it_from_a_live_one(queue, other):
    key = Unique.one_waiting("doc")
    holder = None if other == "none" else queue.enqueue(ACME, "x", unique=key)
    lease = queue.lease_next(ACME, worker_id="w") if other in ("completed", "running") else None
    if other == "completed":
        queue.complete(lease)
    dead = record(queue, queue.enqueue(ACME, "x", delay_secs=3600), dead_reason="attempts", unique=key)
    assert dead.unique_key == "doc"
    newer = queue.enqueue(ACME, "x", unique=Unique("doc", on_conflict="replace"))
    superseded = dead if other in ("none", "completed") else holder
    assert [job.job_id for job in queue.list(ACME) if job.replaced_by == newer.job_id] == [superseded.job_id]
    with pytest.raises(UniqueConflict):
        queue.retry(ACME, dead.job_id)


def test_unique_key_needs_a_dead_job_without_one(queue):
    job = queue.enqueue(ACME, "x", unique=Unique("own"))
    with pytest.raises(InvalidTransition):
        record(queue, job, dead_reason="attempts", unique=Unique("doc"))
    for outcome in {"unique": Unique("doc")}, {"dead_reason": "attempts", "unique": Unique("doc", until=60)}:
        with pytest.raises(InvalidArgument, match="only to a dead job"):
            record(queue, job, **outcome)
