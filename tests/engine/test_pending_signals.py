"""Listing pending signal jobs, which the engines serve from an index."""

from __future__ import annotations

from telha_queue import JobSpec, JobState, Scope
from telha_queue.config import SIGNAL_KIND

ACME, OTHER = Scope.named("acme"), Scope.named("other")


def assert_listed(queue, count):
    pending = queue.list(ACME, state=JobState.PENDING)
    expected = [job for job in pending if job.kind == SIGNAL_KIND]
    assert len(expected) == count
    assert queue.list(ACME, state=JobState.PENDING, kinds=SIGNAL_KIND) == expected
    for job in pending:
        page = queue.list(ACME, state=JobState.PENDING, kinds=SIGNAL_KIND, after=job, limit=2)
        assert page == [each for each in expected if each.key > job.key][:2]


def test_listing_follows_every_transition(queue):
    first = queue.enqueue(ACME, "urgent", priority=0)
    for scope in ACME, OTHER:
        queue.enqueue_many(scope, [JobSpec(kind, priority=0) for kind in (SIGNAL_KIND, "urgent") * 3])
    lease = queue.lease_next(ACME, SIGNAL_KIND, worker_id="w")
    assert_listed(queue, 2)
    queue.fail(lease, "into a backoff")
    assert_listed(queue, 3)
    delayed = queue.enqueue(ACME, SIGNAL_KIND, delay_secs=60)
    assert_listed(queue, 4)
    queue.reschedule(ACME, delayed.job_id, priority=0)
    queue.complete(queue.lease_next(ACME, SIGNAL_KIND, worker_id="w"))
    assert_listed(queue, 3)
    queue.cancel(ACME, delayed.job_id)
    assert_listed(queue, 2)
    queue.retry(ACME, delayed.job_id)
    queue.pause(ACME)
    assert_listed(queue, 3)
    queue.enqueue(ACME, SIGNAL_KIND, depends_on=[first.job_id])
    assert_listed(queue, 4)
