"""A corrupt row affects only itself in batches, dependency releases and reaper passes."""

from __future__ import annotations

import pytest

import telha_queue
from telha_queue import JobRecord, JobSpec, QueueConfig, Scope
from telha_queue.errors import CorruptRecord
from telha_queue.testing import ManualClock

ACME = Scope.named("acme")


@pytest.fixture
def clock():
    return ManualClock()


@pytest.fixture
def queue(postgres_url, clock):
    with telha_queue.connect(postgres_url, config=QueueConfig(purge_after_secs=60), clock=clock) as queue:
        yield queue


@pytest.fixture
def corrupt(postgres, postgres_schema):
    statement = f"UPDATE {postgres_schema}.job SET record = '\\x01ff' WHERE id = %s"
    return lambda job: postgres.execute(statement, [job.job_id.bytes])


def test_key_of_a_corrupt_job_fails_only_its_batch_entry(queue, corrupt):
    corrupt(queue.enqueue(ACME, "job", idempotency_key="a"))
    outcomes = queue.enqueue_many(ACME, [JobSpec("job", idempotency_key=key) for key in "ab"], atomic=False)
    assert [type(outcome) for outcome in outcomes] == [CorruptRecord, JobRecord]


@pytest.mark.quick
def test_corrupt_dependent_does_not_block_the_others(queue, corrupt):
    parent = queue.enqueue(ACME, "parent")
    first, second = queue.enqueue_many(ACME, [JobSpec("child", depends_on=[parent])] * 2)
    corrupt(first)
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert queue.lease_next(ACME, worker_id="w").job_id == second.job_id


def test_reaper_skips_corrupt_rows_in_every_state(queue, corrupt, clock):
    jobs = queue.enqueue_many(ACME, [JobSpec("job")] * 4 + [JobSpec("job", expires_secs=1)] * 2)
    queue.complete_many(queue.lease_many(ACME, 4, worker_id="w")[:2])
    for job in jobs[::2]:
        corrupt(job)
    clock.advance_us(3_600_000_000)
    report = queue.reap_expired()
    assert (report.purged, report.reclaimed, report.expired, report.corrupt) == (1, 1, 1, 1)
