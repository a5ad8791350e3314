"""The life cycle of expiry rows, the index through which the reaper finds expired jobs."""

from __future__ import annotations

import pytest
from fsck_cases import ACME, OS_CONFIG, UNKNOWN_ID, expiry_row

from telha_queue.job import JobSpec
from telha_queue.queue import Queue
from telha_queue.reports import FsckReport


@pytest.fixture
def open_queue(path, clock):
    """open_queue(): open the test's queue."""
    return lambda: Queue.open(path, OS_CONFIG, clock)


def test_only_expiring_jobs_have_expiry_rows(open_queue, ldb):
    with open_queue() as queue:
        job = queue.enqueue(ACME, "x", expires_secs=10)
        queue.enqueue(ACME, "x")
        batch = queue.enqueue_many(ACME, [JobSpec("x", expires_secs=10), JobSpec("x")])
    assert ldb.rows("expiries") == {expiry_row(job): b"", expiry_row(batch[0]): b""}


def test_reaper_removes_expiry_row_unless_job_is_leased(open_queue, ldb, clock):
    with open_queue() as queue:
        leased_job, *_ = [queue.enqueue(ACME, "x", expires_secs=10) for _ in range(3)]
        queue.lease_next(ACME, worker_id="w", lease_ttl_secs=3600)
        later = queue.enqueue(ACME, "x", expires_secs=11)
        clock.advance(secs=10)
        assert queue.reap_expired().expired == 2
        assert queue.fsck() == FsckReport(4, {}, {})
    assert ldb.rows("expiries") == {expiry_row(leased_job): b"", expiry_row(later): b""}


def test_expiry_row_of_finished_job_is_removed_when_due(open_queue, ldb, clock):
    with open_queue() as queue:
        queue.enqueue(ACME, "x", expires_secs=10)
        done = queue.complete(queue.lease_next(ACME, worker_id="w"))
        dead = queue.cancel(ACME, queue.enqueue(ACME, "x", expires_secs=10).job_id)
        queue.reap_expired()
        assert queue.fsck() == FsckReport(2, {}, {})
    assert ldb.rows("expiries").keys() == {expiry_row(done), expiry_row(dead)}
    clock.advance(secs=10)
    with open_queue() as queue:
        assert queue.reap_expired().expired == 0
        assert queue.fsck() == FsckReport(2, {}, {})
    assert ldb.rows("expiries") == {}


def test_retry_restores_or_removes_expiry_row(open_queue, ldb, clock):
    with open_queue() as queue:
        job = queue.cancel(ACME, queue.enqueue(ACME, "x", expires_secs=10).job_id)
    ldb.delete("expiries", expiry_row(job))  # as a reaper would if its clock were ahead of the retry's
    with open_queue() as queue:
        queue.cancel(ACME, queue.retry(ACME, job.job_id).job_id)
        assert queue.fsck() == FsckReport(1, {}, {})
    assert ldb.rows("expiries") == {expiry_row(job): b""}
    clock.advance(secs=10)
    with open_queue() as queue:
        assert queue.retry(ACME, job.job_id).expires_at is None
        assert queue.fsck() == FsckReport(1, {}, {})
    assert ldb.rows("expiries") == {}


def test_orphan_expiry_rows_are_removed_when_due(open_queue, ldb, clock):
    with open_queue() as queue:
        job, other = queue.enqueue(ACME, "x"), queue.enqueue(ACME, "x", expires_secs=10)
    now, later = clock().to_bytes(8, "big"), (clock() + 10**9).to_bytes(8, "big")
    for row in (now + UNKNOWN_ID, now + job.job_id.bytes, now + other.job_id.bytes, later + UNKNOWN_ID, b"x"):
        ldb.put("expiries", row, b"")
    with open_queue() as queue:
        assert queue.reap_expired().expired == 0
        assert (queue.get(ACME, job.job_id), queue.get(ACME, other.job_id)) == (job, other)
    assert ldb.rows("expiries").keys() == {expiry_row(other), later + UNKNOWN_ID, b"x"}


@pytest.mark.parametrize("column_family", ["jobs", "ids"])
def test_corrupt_job_keeps_expiry_row_and_does_not_block_others(open_queue, ldb, clock, column_family):
    with open_queue() as queue:
        corrupt_job, intact_job = (queue.enqueue(ACME, "x", expires_secs=10) for _ in range(2))
    ldb.put(column_family, corrupt_job.key if column_family == "jobs" else corrupt_job.job_id.bytes, b"?")
    clock.advance(secs=10)
    with open_queue() as queue:
        assert [queue.reap_expired().expired for _ in range(2)] == [1, 0]
        assert queue.find(intact_job.job_id).dead_reason == "expired"
    assert ldb.rows("expiries") == {expiry_row(corrupt_job): b""}


def test_full_batch_of_leased_jobs_does_not_block_expiry(open_queue, clock):
    with open_queue() as queue:
        queue.enqueue_many(ACME, [JobSpec("x", expires_secs=1)] * 700)
        queue.lease_many(ACME, 600, worker_id="w", lease_ttl_secs=3600)
        queue.enqueue_many(ACME, [JobSpec("x", expires_secs=2)] * 300)
        clock.advance(secs=2)
        assert queue.reap_expired().expired == 400
        assert queue.reap_expired().expired == 0


@pytest.mark.quick
def test_reference_scan_skips_expired_jobs(open_queue, clock):
    with open_queue() as queue:
        queue.enqueue(ACME, "x", expires_secs=10)
        live_job = queue.enqueue(ACME, "x")
        clock.advance(secs=10)
        assert queue._engine.next_by_scan(ACME.key, None, clock()).job_id == live_job.job_id
        assert queue._engine.next_by_scan(ACME.key, None, clock() - 1).job_id != live_job.job_id


def test_job_requeued_by_restore_can_expire(open_queue, tmp_path, clock, open_restored):
    with open_queue() as queue:
        job = queue.enqueue(ACME, "x", expires_secs=10)
        queue.lease_next(ACME, worker_id="w", lease_ttl_secs=3600)
        clock.advance(secs=20)
        queue.reap_expired()
        queue.snapshot(tmp_path / "snapshot")
    queue = open_restored()
    assert queue.lease_next(ACME, worker_id="w") is None
    assert queue.reap_expired().expired == 1
    assert queue.find(job.job_id).dead_reason == "expired"
