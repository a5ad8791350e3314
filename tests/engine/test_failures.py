"""Failure options: explicit retry delays, causes (error, timeout, crash) and poison jobs."""

from __future__ import annotations

import pytest

from telha_queue import Failure
from telha_queue.errors import InvalidArgument
from telha_queue.job import JobState
from telha_queue.scope import Scope

ACME = Scope.named("acme")
CAUSES = ("error", "timeout", "crash")


@pytest.fixture(params=["fail", "fail_many"])
def fail(request):
    """fail(queue, lease, **options): fail a job through `fail` or `fail_many`."""
    if request.param == "fail":
        return lambda queue, lease, **options: queue.fail(lease, "boom", **options)
    return lambda queue, lease, **options: queue.fail_many([Failure(lease, "boom", **options)])[0]


@pytest.fixture
def lease_job(clock):
    """lease_job(queue): lease the queue's only job, first enqueueing it or advancing the clock if necessary."""

    def lease(queue, **spec):
        if not queue.list():
            queue.enqueue(ACME, "embed", **spec)
        [job] = queue.list()
        if job.not_before is not None:
            clock.set_us(job.not_before)
        return queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)

    return lease


@pytest.mark.quick
def test_explicit_delay_overrides_backoff(queue, clock, fail, lease_job):
    for delay_secs in (7200, 0.5):
        failed = fail(queue, lease_job(queue), delay_secs=delay_secs)
        assert (failed.state, failed.not_before) == (JobState.PENDING, clock() + delay_secs * 1_000_000)
        assert failed.events[-1][1:3] == ("failed", "boom")
    assert failed.attempts == 2
    assert fail(queue, lease_job(queue)).not_before == clock() + 160_000_000


@pytest.mark.quick
def test_zero_delay_is_due_immediately(queue, fail, lease_job):
    assert fail(queue, lease_job(queue), delay_secs=0).not_before is None
    assert queue.lease_next(ACME, worker_id="w").attempts == 1


@pytest.mark.quick
def test_explicit_delay_still_counts_toward_max_attempts(make_queue, fail, lease_job):
    queue = make_queue(max_attempts=3)
    failed = [fail(queue, lease_job(queue), delay_secs=0) for _ in range(3)]
    assert [job.state for job in failed] == [JobState.PENDING, JobState.PENDING, JobState.DEAD]
    assert (failed[-1].dead_reason, failed[-1].not_before) == ("attempts", None)


@pytest.mark.quick
def test_non_retryable_failure_ignores_delay(queue, fail, lease_job):
    dead = fail(queue, lease_job(queue), retryable=False, delay_secs=5)
    assert (dead.state, dead.dead_reason, dead.not_before) == (JobState.DEAD, "not_retryable", None)


@pytest.mark.parametrize(
    ("cause", "last", "reason"),
    [
        ("error", True, "attempts"),
        ("timeout", True, "timeout"),
        ("crash", True, "poison"),
        ("error", False, "not_retryable"),
        ("timeout", False, "timeout"),
        ("crash", False, "not_retryable"),
    ],
)
def test_dead_reason_reflects_last_failure_cause(queue, fail, lease_job, cause, last, reason):
    lease = lease_job(queue, max_attempts=1 if last else 5)
    dead = fail(queue, lease, retryable=last, cause=cause)
    assert (dead.state, dead.dead_reason) == (JobState.DEAD, reason)
    assert (dead.attempts, dead.crashes) == (1, int(cause == "crash"))
    assert dead.events[-1][1:3] == ("dead", "boom")


@pytest.mark.parametrize("cause", CAUSES)
def test_backoff_applies_to_every_cause(queue, clock, fail, lease_job, cause):
    failed = fail(queue, lease_job(queue), cause=cause)
    assert (failed.state, failed.dead_reason, failed.not_before) == (JobState.PENDING, None, clock() + 10_000_000)
    assert (failed.attempts, failed.crashes) == (1, int(cause == "crash"))
    assert failed.events[-1][1:3] == ("failed", "boom")


@pytest.mark.quick
def test_reported_and_reaped_crashes_both_count_toward_poison(queue, clock, fail, lease_job):
    fail(queue, lease_job(queue, max_attempts=3), cause="crash")
    clock.set_us(lease_job(queue).lease_deadline)
    assert queue.reap_expired().reclaimed == 1
    dead = fail(queue, lease_job(queue), cause="crash")
    assert (dead.attempts, dead.crashes, dead.dead_reason) == (3, 3, "poison")
    assert queue.retry(ACME, dead.job_id).crashes == 0


@pytest.mark.quick
def test_job_with_non_crash_failure_is_not_poison(queue, fail, lease_job):
    fail(queue, lease_job(queue, max_attempts=2))
    assert fail(queue, lease_job(queue), cause="crash").dead_reason == "attempts"


@pytest.mark.quick
@pytest.mark.parametrize("is_reported", [True, False], ids=["reported", "reaped"])
@pytest.mark.parametrize("max_crashes", [1, 2, 4])
def test_job_is_poison_at_max_crashes(make_queue, clock, fail, lease_job, max_crashes, is_reported):
    queue = make_queue(max_crashes=max_crashes, max_attempts=9)
    fail(queue, lease_job(queue))
    for crash in range(1, max_crashes + 1):
        lease = lease_job(queue)
        if is_reported:
            fail(queue, lease, cause="crash")
        else:
            clock.set_us(lease.lease_deadline)
            queue.reap_expired()
        job = queue.get(ACME, lease.job_id)
        assert (job.state, job.crashes) == (JobState.DEAD if crash == max_crashes else JobState.PENDING, crash)
    assert (job.dead_reason, job.attempts) == ("poison", max_crashes + 1)
    assert queue.retry(ACME, job.job_id).crashes == 0
    assert fail(queue, lease_job(queue), cause="crash").crashes == 1


@pytest.mark.quick
def test_max_crashes_above_max_attempts_has_no_effect(make_queue, fail, lease_job):
    queue = make_queue(max_crashes=9, max_attempts=2)
    fail(queue, lease_job(queue))
    assert fail(queue, lease_job(queue), cause="crash").dead_reason == "attempts"


@pytest.mark.parametrize("cause", ["error", "timeout"])
def test_only_crashes_count_toward_max_crashes(make_queue, fail, lease_job, cause):
    queue = make_queue(max_crashes=1)
    assert fail(queue, lease_job(queue), cause=cause).state == JobState.PENDING


@pytest.mark.quick
def test_fail_many_applies_per_job_options(queue, clock):
    for _ in range(4):
        queue.enqueue(ACME, "embed")
    leases = queue.lease_many(ACME, 4, worker_id="w")
    pair, immediate, dead, crashed = queue.fail_many(
        [
            (leases[0], "a"),
            Failure(leases[1], "b", delay_secs=0),
            Failure(leases[2], "c", False, cause="timeout"),
            Failure(leases[3], "d", cause="crash"),
        ]
    )
    assert [job.last_error for job in (pair, immediate, dead, crashed)] == ["a", "b", "c", "d"]
    assert [job.not_before for job in (pair, immediate, crashed)] == [clock() + 10_000_000, None, clock() + 10_000_000]
    assert (dead.dead_reason, crashed.crashes) == ("timeout", 1)


@pytest.mark.quick
def test_fail_many_retryable_default_applies_only_to_tuples(queue):
    for _ in range(2):
        queue.enqueue(ACME, "embed")
    leases = queue.lease_many(ACME, 2, worker_id="w")
    states = [job.state for job in queue.fail_many([(leases[0], "a"), Failure(leases[1], "b")], retryable=False)]
    assert states == [JobState.DEAD, JobState.PENDING]


@pytest.mark.parametrize(
    "options",
    [{"cause": bad} for bad in ("", "poison", "ERROR", None, 1, True, b"crash", ["crash"])]
    + [{"delay_secs": bad} for bad in (-1, float("nan"), 10**18, True, "5")]
    + [{"retryable": bad} for bad in (None, 1, "no")],
    ids=repr,
)
def test_fail_and_fail_many_reject_invalid_options(queue, lease_job, fail, assert_rejected, options):
    lease = lease_job(queue)
    with assert_rejected(queue, InvalidArgument):
        fail(queue, lease, **options)


@pytest.mark.parametrize(("own", "default", "attempts"), [(None, 2, 2), (None, 7, 7), (3, 1, 3)])
def test_default_max_attempts_applies_only_to_a_job_without_a_limit(queue, own, default, attempts):
    def fail_once(job):
        return queue.fail(job, "boom", delay_secs=0, default_max_attempts=default)

    def fail_in_batch(job):
        return queue.fail_many([Failure(job, "boom", delay_secs=0, default_max_attempts=default)])[0]

    def fail_in_transaction(job):
        with queue.transaction() as tx:
            tx.fail(job, "boom", delay_secs=0, default_max_attempts=default)
        return tx.jobs[0]

    for fail in (fail_once, fail_in_batch, fail_in_transaction):
        queue.enqueue(ACME, "embed", max_attempts=own)
        while leased := queue.lease_next(ACME, worker_id="w"):
            job = fail(leased)
        assert (job.dead_reason, job.attempts, job.max_attempts) == ("attempts", attempts, attempts)
