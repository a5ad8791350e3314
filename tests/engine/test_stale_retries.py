"""A retry brings back no stale work: not a job that a newer one has superseded, and no job before it is due."""

from __future__ import annotations

import pytest

from telha_queue import Unique
from telha_queue.job import JobSpec, JobState, shown_error
from telha_queue.membership import REPLACED
from telha_queue.scope import Scope
from telha_queue.search import JobFilter

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
DAY_SECS = 86_400
DEBOUNCE = Unique.debounce("doc 7", max_wait_secs=60)
REPLACE = Unique("doc 7", on_conflict="replace")
SUPERSEDING = pytest.mark.parametrize(
    "unique",
    [DEBOUNCE, Unique("doc 7", "leased", "coalesce"), Unique("doc 7", "leased", "replace")],
    ids=lambda unique: unique.on_conflict,
)


def lease(queue):
    return queue.lease_next(ACME, worker_id="w", lease_ttl_secs=10)


def start(queue, unique, kind="index"):
    queue.enqueue(ACME, kind, b"old", unique=unique)
    return lease(queue)


def retry_all(queue):
    return queue.bulk("retry", JobFilter(), actor="alice")


def expire_lease(queue, clock, job):
    clock.advance(11)
    queue.reap_expired()


ENDINGS = {
    "fail": lambda queue, clock, job: queue.fail(job, "the index is restarting"),
    "release": lambda queue, clock, job: queue.release(job),
    "reclaim": lambda queue, clock, job: queue.reclaim(job),
    "reap": expire_lease,
}


@SUPERSEDING
@pytest.mark.parametrize("ending", ENDINGS)
def test_superseded_job_is_cancelled_instead_of_running_again(queue, clock, unique, ending):
    old = start(queue, unique)
    new = queue.enqueue(ACME, "index", b"new", unique=unique)
    queue.complete(lease(queue))
    ENDINGS[ending](queue, clock, old)
    ended = queue.get(ACME, old.job_id)
    assert (ended.dead_reason, ended.replaced_by) == ("cancelled", new.job_id)
    assert shown_error(ended) == f"replaced by {new.job_id}"
    assert retry_all(queue).reasons == {REPLACED: 1}


def test_superseded_job_may_complete(queue):
    old = start(queue, DEBOUNCE)
    queue.enqueue(ACME, "index", b"new", unique=DEBOUNCE)
    assert queue.complete(old, result=b"done").state is JobState.COMPLETED


def test_final_failure_of_a_superseded_job_keeps_its_error(queue):
    old = start(queue, DEBOUNCE)
    queue.enqueue(ACME, "index", b"new", unique=DEBOUNCE)
    dead = queue.fail(old, "bad input", retryable=False)
    assert (dead.dead_reason, shown_error(dead)) == ("not_retryable", "bad input")
    assert retry_all(queue).reasons == {REPLACED: 1}


@pytest.mark.parametrize("state", ["pending", "leased", "dead", "archived"])
def test_bulk_retry_skips_a_replaced_job(queue, state):
    old = queue.enqueue(ACME, "index", b"old", unique=REPLACE)
    job = None if state == "pending" else lease(queue)
    if state in ("dead", "archived"):
        queue.fail(job, "no reply", retryable=False)
    if state == "archived":
        queue.archive(ACME, [old.job_id])
    queue.enqueue(ACME, "index", b"new", unique=REPLACE)
    queue.complete(lease(queue))
    report = queue.bulk("retry", JobFilter(archived=state == "archived"), actor="alice")
    assert (report.done, report.reasons, lease(queue)) == (0, {REPLACED: 1}, None)


def test_bulk_retry_skips_a_job_that_only_its_trail_calls_replaced(queue):
    old = queue.enqueue(ACME, "index")
    queue.cancel(ACME, old.job_id, f"replaced by {old.job_id}")
    assert retry_all(queue).reasons == {REPLACED: 1}


def test_retry_by_id_brings_a_replaced_job_back_for_good(queue):
    old = queue.enqueue(ACME, "index", b"old", unique=REPLACE)
    queue.enqueue(ACME, "index", b"new", unique=REPLACE)
    queue.complete(lease(queue))
    assert queue.retry(ACME, old.job_id).replaced_by is None
    assert queue.fail(lease(queue), "no reply").state is JobState.PENDING


def test_jobs_of_one_batch_supersede_each_other(queue):
    old = start(queue, DEBOUNCE)
    unique = Unique("doc 7", "leased", "replace")
    first, last = queue.enqueue_many(ACME, [JobSpec("index", unique=unique), JobSpec("index", unique=unique)])
    assert [queue.get(ACME, job.job_id).replaced_by for job in (old, first, last)] == [first.job_id, last.job_id, None]


@pytest.mark.parametrize(
    ("old_unique", "new_unique", "new_kind"),
    [
        pytest.param(Unique.one_waiting("doc 7"), Unique.one_waiting("doc 7"), "index", id="return"),
        pytest.param(DEBOUNCE, DEBOUNCE, "scan", id="other-task"),
        pytest.param(Unique("doc 7", until=1), REPLACE, "index", id="lapsed"),
    ],
)
def test_other_enqueues_supersede_nothing(queue, clock, old_unique, new_unique, new_kind):
    old = start(queue, old_unique)
    clock.advance(2)
    assert queue.enqueue(ACME, new_kind, b"new", unique=new_unique).is_new
    failed = queue.fail(old, "no reply")
    assert (failed.state, failed.replaced_by) == (JobState.PENDING, None)


def test_retry_restores_the_due_time_of_a_cancelled_job(queue, clock):
    job = queue.enqueue(ACME, "charge", delay_secs=30 * DAY_SECS)
    queue.cancel(ACME, job.job_id)
    assert retry_all(queue).done == 1
    assert (queue.get(ACME, job.job_id).not_before, lease(queue)) == (job.not_before, None)
    clock.advance(30 * DAY_SECS)
    assert lease(queue).job_id == job.job_id


def test_retry_restores_the_due_time_of_a_job_whose_dependency_died(queue):
    first = queue.enqueue(ACME, "reserve")
    job = queue.enqueue(ACME, "charge", delay_secs=DAY_SECS, depends_on=[first], dependency_policy="cancel")
    queue.fail(lease(queue), "no reply", retryable=False)
    queue.retry(ACME, first.job_id)
    queue.retry(ACME, job.job_id)
    queue.complete(lease(queue))
    assert (queue.get(ACME, job.job_id).not_before, lease(queue)) == (job.not_before, None)


def test_retry_does_not_restore_a_backoff(queue):
    job = queue.enqueue(ACME, "charge")
    queue.fail(lease(queue), "no reply")
    queue.cancel(ACME, job.job_id)
    assert queue.retry(ACME, job.job_id).not_before is None
