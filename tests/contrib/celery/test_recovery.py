"""Redelivery of the messages whose worker has stopped renewing their leases."""

import pytest

from telha_queue import JobState, Queue, QueueConfig
from telha_queue.contrib.celery.consumers import Recovery
from telha_queue.testing import memory_queue
from tests.contrib.celery.support import SCOPE

pytestmark = pytest.mark.quick

TTL_SECS = 30


@pytest.fixture
def jobs(clock):
    with memory_queue(QueueConfig(backoff_base_secs=3600), clock) as queue:
        yield queue


def abandon(queue):
    return queue.lease_next(SCOPE, worker_id="killed", lease_ttl_secs=TTL_SECS)


def run_for(recovery, clock, secs):
    end_us = clock() + secs * 1_000_000
    while (pause_secs := recovery.run({"q:"}, None)) and clock() < end_us:
        clock.advance(secs=min(pause_secs, (end_us - clock()) / 1_000_000))


def test_redelivers_at_the_deadline_without_backoff_until_poison(jobs, clock, caplog):
    jobs.enqueue(SCOPE, "q:task", max_attempts=4)
    recovery = Recovery(jobs, SCOPE, TTL_SECS)
    for attempt in range(4):
        lease = abandon(jobs)
        run_for(recovery, clock, TTL_SECS - 1)
        assert jobs.find(lease.job_id).state == JobState.LEASED
        run_for(recovery, clock, 1)
        assert jobs.find(lease.job_id).crashes == attempt + 1
        run_for(recovery, clock, TTL_SECS if attempt else 0)
    assert jobs.find(lease.job_id).dead_reason == "poison"
    assert "(q:task) is dead: lease of killed expired" in caplog.text


def test_holder_can_renew_after_an_outage(jobs, clock):
    jobs.enqueue(SCOPE, "q:task")
    lease, recovery = abandon(jobs), Recovery(jobs, SCOPE, TTL_SECS)
    run_for(recovery, clock, 1)
    clock.advance(secs=10 * TTL_SECS)
    run_for(recovery, clock, TTL_SECS / 10)
    assert jobs.extend(lease).state == JobState.LEASED


def test_other_jobs_are_left_to_the_reaper(jobs, clock):
    jobs.enqueue(SCOPE, "native:task")
    lease = abandon(jobs)
    run_for(Recovery(jobs, SCOPE, TTL_SECS), clock, 3 * TTL_SECS)
    assert jobs.find(lease.job_id).state == JobState.LEASED


def test_holder_can_renew_after_a_full_disk(jobs, clock, monkeypatch):
    jobs.enqueue(SCOPE, "q:task")
    lease, recovery = abandon(jobs), Recovery(jobs, SCOPE, TTL_SECS)
    with monkeypatch.context() as patch:
        patch.setattr(Queue, "failure", "No space left on device")
        run_for(recovery, clock, 2 * TTL_SECS)
    run_for(recovery, clock, TTL_SECS / 10)
    assert jobs.extend(lease).state == JobState.LEASED
