"""Job expiry: a job is never leased at or after expires_at, and the reaper then marks it dead."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidArgument
from telha_queue.job import JobSpec, JobState
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")
TEN_YEARS_SECS = 10 * 365 * 24 * 3600


def test_enqueue_sets_expires_at(queue, clock):
    assert queue.enqueue(ACME, "embed").expires_at is None
    assert queue.enqueue(ACME, "embed", expires_secs=2.5).expires_at == clock() + 2_500_000
    job = queue.enqueue(ACME, "embed", expires_at=clock() + 1)
    assert job.expires_at == queue.get(ACME, job.job_id).expires_at == clock() + 1
    outcomes = queue.enqueue_many(ACME, [JobSpec("embed", expires_secs=1), JobSpec("embed")])
    assert [outcome.expires_at for outcome in outcomes] == [clock() + 1_000_000, None]


@pytest.mark.parametrize("warm", [False, True])
def test_job_is_leased_only_before_expiry(queue, clock, warm):
    jobs = [queue.enqueue(ACME, "embed", expires_secs=10) for _ in range(3)]
    later = queue.enqueue(ACME, "embed")
    clock.advance_us(9_999_999)
    assert queue.lease_next(ACME, worker_id="w").job_id == jobs[0].job_id
    if warm:  # load the remaining jobs into the ready window
        queue.release(queue.lease_next_any(worker_id="w"))
    clock.advance_us(1)
    assert queue.lease_next(ACME, worker_id="w").job_id == later.job_id
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.lease_many(None, 5, worker_id="w") == []
    assert queue.get(ACME, jobs[1].job_id).state == JobState.PENDING


def test_expired_job_does_not_count_toward_max_bytes(queue, clock):
    queue.enqueue(ACME, "embed", b"a")
    queue.enqueue(ACME, "embed", b"b" * 100, expires_secs=1)
    queue.enqueue(ACME, "embed", b"c")
    queue.release(queue.lease_next(ACME, worker_id="w"))
    clock.advance(secs=1)
    leases = queue.lease_many(ACME, 5, worker_id="w", max_bytes=10)
    assert [lease.payload for lease in leases] == [b"a", b"c"]


def test_complete_and_lease_skips_expired_job(queue, clock):
    queue.enqueue(ACME, "embed", b"a")
    queue.enqueue(ACME, "embed", b"b", expires_secs=1)
    queue.enqueue(ACME, "embed", b"c")
    lease = queue.lease_next(ACME, worker_id="w")
    clock.advance(secs=1)
    assert queue.complete_and_lease(lease).payload == b"c"


def test_reaper_marks_expired_pending_job_dead(queue, clock):
    job = queue.enqueue(ACME, "embed", b"x", expires_secs=10)
    unexpired = queue.enqueue(OTHER, "embed", expires_secs=11)
    clock.advance_us(9_999_999)
    assert queue.reap_expired().expired == 0
    clock.advance_us(1)
    report = queue.reap_expired()
    assert (report.expired, report.reclaimed, report.dead, report.dead_jobs) == (1, 0, 0, ())
    dead = queue.get(ACME, job.job_id)
    assert (dead.state, dead.dead_reason, dead.attempts) == (JobState.DEAD, "expired", 0)
    assert dead.events[-1] == (clock(), "expired", None, 1, None)
    assert queue.get(OTHER, unexpired.job_id).state == JobState.PENDING
    assert queue.reap_expired().expired == 0


def test_reaper_expires_many_jobs_in_one_pass(queue, clock):
    queue.enqueue_many(ACME, [JobSpec("embed", expires_secs=1 + number % 3) for number in range(1000)])
    queue.enqueue_many(OTHER, [JobSpec("embed", expires_secs=100) for _ in range(10)])
    clock.advance(secs=2)
    assert queue.reap_expired().expired == 667
    clock.advance(secs=1)
    assert queue.reap_expired().expired == 333
    assert (queue.counts(ACME)[JobState.DEAD], queue.counts(OTHER)[JobState.PENDING]) == (1000, 10)


def test_active_lease_outlives_job_expiry(queue, clock):
    queue.enqueue(ACME, "embed", expires_secs=10)
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=60)
    clock.advance(secs=20)
    assert queue.reap_expired().expired == 0
    assert queue.extend(lease).state == JobState.LEASED
    assert queue.complete(lease).state == JobState.COMPLETED
    assert queue.reap_expired().expired == 0


@pytest.mark.parametrize("operation", ["fail", "release", "reap"])
def test_job_delayed_past_expiry_is_dead_immediately(queue, clock, operation):
    queue.enqueue(ACME, "embed", expires_secs=10)
    lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=5)
    if operation == "fail":
        queue.fail(lease, "boom", delay_secs=10)
    elif operation == "release":
        queue.release(lease, delay_secs=10)
    else:
        clock.advance(secs=5)
        report = queue.reap_expired()
        assert (report.dead, report.expired, report.dead_jobs[0].dead_reason) == (1, 0, "expired")
    dead = queue.find(lease.job_id)
    assert (dead.state, dead.dead_reason, dead.events[-1].transition) == (JobState.DEAD, "expired", "dead")


def test_released_job_still_expires(queue, clock):
    job = queue.enqueue(ACME, "embed", expires_secs=10)
    queue.release(queue.lease_next(ACME, worker_id="w"), delay_secs=9)
    clock.advance(secs=10)
    assert queue.reap_expired().expired == 1
    assert queue.find(job.job_id).dead_reason == "expired"


def test_retry_after_expiry_clears_expires_at(queue, clock):
    job = queue.enqueue(ACME, "embed", expires_secs=10)
    clock.advance(secs=10)
    queue.reap_expired()
    assert queue.retry(ACME, job.job_id).expires_at is None
    clock.advance(secs=3600)
    assert queue.reap_expired().expired == 0
    assert queue.lease_next(ACME, worker_id="w").job_id == job.job_id


def test_retry_before_expiry_keeps_expires_at(queue, clock):
    job = queue.enqueue(ACME, "embed", expires_secs=10)
    queue.cancel(ACME, job.job_id)
    clock.advance(secs=5)
    assert queue.retry(ACME, job.job_id).expires_at == job.expires_at
    clock.advance(secs=5)
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.reap_expired().expired == 1


def test_finished_job_does_not_expire(queue, clock):
    cancelled = queue.cancel(ACME, queue.enqueue(ACME, "embed", expires_secs=10).job_id)
    queue.enqueue(ACME, "embed", expires_secs=10)
    done = queue.complete(queue.lease_next(ACME, worker_id="w"))
    clock.advance(secs=10)
    assert queue.reap_expired().expired == 0
    assert (queue.find(cancelled.job_id), queue.find(done.job_id)) == (cancelled, done)


def test_job_due_at_its_expiry_is_never_leased(queue, clock):
    queue.enqueue(ACME, "embed", delay_secs=10, expires_secs=10)
    assert queue.lease_next(ACME, worker_id="w") is None
    clock.advance(secs=10)
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.lease_next_any(worker_id="w", wait_secs=0.01) is None


def test_rescheduled_job_still_expires(queue, clock):
    job = queue.enqueue(ACME, "embed", expires_secs=10)
    queue.reschedule(ACME, job.job_id, priority=1, delay_secs=20)
    clock.advance(secs=20)
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.reap_expired().expired == 1


def test_expiry_survives_restart(queue, clock, reopen):
    jobs = [queue.enqueue(ACME, "embed", expires_secs=secs) for secs in (10, 20)]
    queue = reopen(queue)
    clock.advance(secs=10)
    assert queue.lease_next(ACME, worker_id="w").job_id == jobs[1].job_id
    assert queue.reap_expired().expired == 1


def test_expiry_racing_workers_finishes_each_job_once(queue, clock, run_concurrently):
    jobs = queue.enqueue_many(ACME, [JobSpec("embed", expires_secs=1 + number % 5) for number in range(500)])

    def work():
        done = []
        while lease := queue.lease_next(ACME, worker_id="w"):
            done.append(queue.complete(lease).job_id)
        return done

    def reap():
        expired = 0
        for _ in range(6):
            clock.advance(secs=1)
            expired += queue.reap_expired().expired
        return expired

    *done, expired = run_concurrently(work, work, reap)
    assert len({*done[0], *done[1]}) == len(done[0]) + len(done[1]) == len(jobs) - expired
    counts = queue.counts()
    assert (counts[JobState.COMPLETED], counts[JobState.DEAD]) == (len(jobs) - expired, expired)


def test_enqueue_rejects_invalid_expiry(queue, clock, assert_rejected):
    for options in (
        {"expires_at": clock()},
        {"expires_at": clock() - 1},
        {"expires_secs": 0},
        {"expires_secs": 1e-9},
        {"expires_secs": 1, "expires_at": clock() + 1},
        {"expires_at": clock() + TEN_YEARS_SECS * 10**6 + 1},
        {"expires_secs": TEN_YEARS_SECS + 1},
    ):
        with assert_rejected(queue, InvalidArgument, case=str(options)):
            queue.enqueue(ACME, "embed", **options)
    assert queue.enqueue(ACME, "embed", expires_secs=TEN_YEARS_SECS).state == JobState.PENDING


def test_idempotent_enqueue_keeps_original_expiry(queue, clock):
    first = queue.enqueue(ACME, "embed", idempotency_key="once", expires_secs=10)
    assert queue.enqueue(ACME, "embed", idempotency_key="once", expires_secs=99) == first
