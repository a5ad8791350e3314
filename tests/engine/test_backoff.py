"""Retry backoff and attempt limits."""

from __future__ import annotations

import pytest

from telha_queue.errors import InvalidTransition
from telha_queue.job import JobState
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.fixture
def backoff_delays(clock):
    """backoff_delays(queue, kind, times): fail a new job `times` times and yield each backoff in microseconds."""

    def fail_again(queue, kind="embed", times=1):
        job = queue.enqueue(ACME, kind, max_attempts=2**32 - 1)
        for _ in range(times):
            failed = queue.fail(queue.lease_next(ACME, kind, worker_id="w"), "error")
            assert (failed.job_id, failed.state) == (job.job_id, JobState.PENDING)
            yield failed.not_before - clock()
            clock.set_us(failed.not_before)

    return fail_again


def secs(delays_us):
    return [delay_us / 1_000_000 for delay_us in delays_us]


def test_failed_job_is_pending_with_backoff(queue, clock):
    queue.enqueue(ACME, "embed", b"x")
    lease = queue.lease_next(ACME, worker_id="w")
    queue.checkpoint(lease, b"half")
    clock.advance(secs=1)
    failed = queue.fail(lease, "no route to host")
    assert (failed.state, failed.attempts, failed.crashes) == (JobState.PENDING, 1, 0)
    assert failed.not_before == clock() + 10_000_000
    assert (failed.worker_id, failed.lease_deadline, failed.continuation) == (None, None, None)
    assert (failed.dead_reason, failed.payload) == (None, b"x")
    assert failed.events[-1][:3] == (clock(), "failed", "no route to host")
    assert queue.lease_next(ACME, worker_id="w") is None


def test_lease_clears_not_before(queue, clock, backoff_delays):
    for _ in backoff_delays(queue):
        pass
    lease = queue.lease_next(ACME, worker_id="w")
    assert (lease.not_before, lease.attempts, lease.lease_generation) == (None, 1, 2)


def test_backoff_grows_exponentially_up_to_cap(queue, backoff_delays):
    assert secs(backoff_delays(queue, times=7)) == [10, 40, 160, 640, 2560, 3600, 3600]


def test_backoff_is_configurable(make_queue, backoff_delays):
    queue = make_queue(backoff_base_secs=3, backoff_factor=2, backoff_cap_secs=20)
    assert secs(backoff_delays(queue, times=5)) == [3, 6, 12, 20, 20]


def test_backoff_cap_overrides_larger_base(make_queue, backoff_delays):
    assert secs(backoff_delays(make_queue(backoff_base_secs=50, backoff_cap_secs=20), times=2)) == [20, 20]


def test_zero_base_disables_backoff(make_queue, backoff_delays):
    assert secs(backoff_delays(make_queue(backoff_base_secs=0), times=3)) == [0, 0, 0]


def test_per_kind_base_overrides_default_base_and_lower_cap(make_queue, backoff_delays):
    queue = make_queue(backoff_base_secs_by_kind={"clarify:temporal": 7200, "quick": 1})
    assert secs(backoff_delays(queue, "clarify:temporal", 3)) == [7200, 7200, 7200]
    assert secs(backoff_delays(queue, "quick", 3)) == [1, 4, 16]
    assert secs(backoff_delays(queue, "quick:other", 2)) == [10, 40]  # overrides match exactly, not by prefix


@pytest.mark.parametrize(
    ("base", "factor", "cap"), [(10, 4, 3600), (1, 2**32 - 1, 3600), (300_000_000, 9, 315_360_000)]
)
def test_backoff_does_not_overflow(make_queue, backoff_delays, base, factor, cap):
    queue = make_queue(backoff_base_secs=base, backoff_factor=factor, backoff_cap_secs=cap)
    delays = secs(backoff_delays(queue, times=70))
    assert delays == sorted(delays)
    assert delays[0] == base
    assert set(delays[9:]) == {cap}


def test_job_is_dead_after_max_attempts(queue, clock):
    job = queue.enqueue(ACME, "embed")
    for attempt in range(1, 6):
        failed = queue.fail(queue.lease_next(ACME, worker_id="w"), f"error {attempt}")
        assert failed.attempts == attempt
        assert failed.state == (JobState.DEAD if attempt == 5 else JobState.PENDING)
        clock.advance(secs=3600)
    assert (failed.job_id, failed.dead_reason, failed.not_before) == (job.job_id, "attempts", None)
    assert (failed.worker_id, failed.lease_deadline) == (None, None)
    assert failed.events[-1][1:3] == ("dead", "error 5")
    assert queue.lease_next(ACME, worker_id="w") is None


@pytest.mark.parametrize("max_attempts", [1, 2, 7])
def test_per_job_max_attempts(queue, clock, max_attempts):
    queue.enqueue(ACME, "embed", max_attempts=max_attempts)
    attempts = 0
    while lease := queue.lease_next(ACME, worker_id="w"):
        attempts = queue.fail(lease, "error").attempts
        clock.advance(secs=3600)
    assert attempts == max_attempts
    assert queue.counts(ACME)[JobState.DEAD] == 1


def test_max_attempts_defaults_to_config(make_queue):
    queue = make_queue(max_attempts=1)
    queue.enqueue(ACME, "embed")
    assert queue.fail(queue.lease_next(ACME, worker_id="w"), "error").dead_reason == "attempts"


def test_non_retryable_failure_marks_job_dead(queue):
    queue.enqueue(ACME, "embed")
    dead = queue.fail(queue.lease_next(ACME, worker_id="w"), "not a PDF", retryable=False)
    assert (dead.state, dead.attempts, dead.dead_reason) == (JobState.DEAD, 1, "not_retryable")
    assert dead.events[-1][1:3] == ("dead", "not a PDF")


def test_release_does_not_count_as_attempt(queue, clock):
    job = queue.enqueue(ACME, "embed", max_attempts=1)
    released = queue.release(queue.lease_next(ACME, worker_id="w"))
    assert (released.state, released.attempts, released.not_before) == (JobState.PENDING, 0, None)
    assert released.events[-1][1:3] == ("released", None)
    assert queue.lease_next(ACME, worker_id="w2").job_id == job.job_id


def test_release_with_delay_sets_not_before(queue, clock):
    queue.enqueue(ACME, "embed")
    released = queue.release(queue.lease_next(ACME, worker_id="w"), delay_secs=2.5)
    assert released.not_before == clock() + 2_500_000
    assert queue.lease_next(ACME, worker_id="w") is None
    clock.advance(secs=2.5)
    assert queue.lease_next(ACME, worker_id="w").attempts == 0


def test_failures_and_reaps_both_count_toward_max_attempts(queue, clock):
    queue.enqueue(ACME, "embed", max_attempts=4)
    for attempt in range(4):
        queue.release(queue.lease_next(ACME, worker_id="w"))
        lease = queue.lease_next(ACME, worker_id="w")
        if attempt % 2:
            queue.fail(lease, "error")
        else:
            clock.set_us(lease.lease_deadline)
            queue.reap_expired()
        clock.advance(secs=3600)
    dead = queue.get(ACME, lease.job_id)
    assert (dead.state, dead.attempts, dead.crashes, dead.dead_reason) == (JobState.DEAD, 4, 2, "attempts")


def test_long_error_is_truncated_in_the_middle(queue):
    queue.enqueue(ACME, "embed")
    error = "BEGIN" + "é" * 9000 + "END"
    detail = queue.fail(queue.lease_next(ACME, worker_id="w"), error).events[-1].detail
    assert detail.startswith("BEGIN")
    assert detail.endswith("END")
    assert len(detail.encode()) <= 4096


def test_retry_rejects_pending_job(queue, assert_rejected):
    job = queue.enqueue(ACME, "embed")
    with assert_rejected(queue, InvalidTransition):
        queue.retry(ACME, job.job_id)
