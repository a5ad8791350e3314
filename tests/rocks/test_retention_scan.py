"""The retention scan: jobs that change while it reads, where it stops, and when it runs next."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import JobNotFound
from telha_queue.search import JobFilter
from tests.stats_checks import expected_counts

ACME = Scope.named("acme")
CONFIG = QueueConfig(durability="os", purge_after_secs=60)


def enqueue_and_lease(queue, jobs):
    queue.enqueue_many(ACME, [JobSpec("x")] * jobs)
    return queue.lease_many(ACME, jobs, worker_id="w", lease_ttl_secs=3600)


def test_job_retried_between_scan_and_lock_is_not_purged(path, clock):
    with Queue.open(path, CONFIG, clock) as queue, ThreadPoolExecutor(1) as pool:
        for _ in range(20):
            due = [queue.fail(lease, "boom", retryable=False) for lease in enqueue_and_lease(queue, 200)]
            late = enqueue_and_lease(queue, 300)  # the scan reads these before it locks the due jobs
            clock.advance(secs=60)
            for lease in late:
                queue.fail(lease, "boom", retryable=False)
            reaping = pool.submit(queue.reap_expired)
            retried = 0
            for job in due:
                try:
                    queue.retry(ACME, job.job_id)
                except JobNotFound:
                    continue
                retried += 1
            assert reaping.result().purged == len(due) - retried
            assert queue.counts()[JobState.PENDING] == retried
            queue.complete_many(queue.lease_many(ACME, len(due), worker_id="w"))
            clock.advance(secs=60)
            assert queue.reap_expired().purged == len(late) + retried
        assert queue.fsck().is_clean


@pytest.mark.parametrize("is_archived", [False, True], ids=["live", "archived"])
def test_job_that_gains_a_blocked_dependent_during_a_pass_stays_in_place(path, clock, is_archived):
    with Queue.open(path, CONFIG, clock) as queue, ThreadPoolExecutor(1) as pool:
        for _ in range(20):
            (lease,) = enqueue_and_lease(queue, 1)
            dead = queue.fail(lease, "boom", retryable=False)
            # The pass reads every dependent, which leaves time to retry the first.
            first, *_ = queue.enqueue_many(ACME, [JobSpec("y", depends_on=[dead])] * 300)
            queue.bulk("cancel", JobFilter(kinds="y"), actor="test")
            if is_archived:
                queue.archive(ACME, [dead.job_id])
            clock.advance(secs=60)
            queue.retry(ACME, first.job_id)
            queue.cancel(ACME, first.job_id)  # it is now too recent to purge
            reaping = pool.submit(queue.reap_expired)
            while not reaping.done():
                queue.retry(ACME, first.job_id)
                queue.cancel(ACME, first.job_id)
            assert reaping.result().archived == 0
            assert queue.counts() == expected_counts(queue)


def test_job_that_loses_its_blocked_dependent_during_a_pass_is_due_in_the_next(path, clock):
    config = CONFIG.replace(archive_after_secs=30)
    with Queue.open(path, config, clock) as queue, ThreadPoolExecutor(1) as pool:
        for number in range(20):
            dead = queue.cancel(ACME, queue.enqueue(ACME, "x", idempotency_key=str(number)).job_id)
            clock.advance(secs=60)
            *_, last = queue.enqueue_many(ACME, [JobSpec("y", depends_on=[dead])] * 300)
            queue.bulk("cancel", JobFilter(kinds="y"), actor="test")
            reaping = pool.submit(queue.reap_expired)
            while not reaping.done():
                queue.retry(ACME, last.job_id)
                queue.cancel(ACME, last.job_id)
            clock.advance(secs=1)
            queue.reap_expired()
            assert queue.counts(ACME, "x")[JobState.DEAD] == 0


def test_jobs_created_ahead_of_clock_are_purged_on_time(path, clock):
    with Queue.open(path, CONFIG, clock) as queue:
        leases = enqueue_and_lease(queue, 1000)  # each has a later created_at than the one before
        queue.complete_many(leases[500:])
        clock.advance_us(1)
        queue.complete_many(leases[:500])
        clock.advance_us(60_000_000 - 1)
        assert queue.reap_expired().purged == 500


@pytest.mark.quick
@pytest.mark.parametrize(("purge_after_secs", "first_secs", "second_secs"), [(60, 60, 19), (0, 0, 0)])
def test_idle_time_ends_when_a_job_can_be_due(path, clock, purge_after_secs, first_secs, second_secs):
    with Queue.open(path, CONFIG.replace(purge_after_secs=purge_after_secs), clock) as queue:
        queue.reap_expired()
        assert queue._engine.retention_idle_secs() == first_secs
        clock.advance(secs=20)
        queue.complete_many(enqueue_and_lease(queue, 1))
        clock.advance(secs=40)
        queue.reap_expired()
        assert queue._engine.retention_idle_secs() == second_secs
