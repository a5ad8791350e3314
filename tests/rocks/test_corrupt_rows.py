"""A corrupt row is never modified or leased, and does not affect other jobs."""

from __future__ import annotations

import pytest

from telha_queue.config import QueueConfig
from telha_queue.errors import CorruptionError, CorruptRecord, UnsupportedVersion
from telha_queue.job import JobState, Lease
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from tests.reference_codec import decode, encode

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")


def with_wrong_state(value: bytes) -> bytes:
    return encode(decode(value)._replace(state=JobState.COMPLETED, worker_id=None, lease_deadline=None))


CORRUPTIONS = {
    "unknown version": lambda value: b"\x02" + value[1:],
    "version 0": lambda value: b"\x00" + value[1:],
    "empty": lambda value: b"",
    "version byte only": lambda value: value[:1],
    "truncated": lambda value: value[: len(value) // 2],
    "one byte short": lambda value: value[:-1],
    "trailing byte": lambda value: value + b"\xc0",
    "duplicated": lambda value: value * 2,
    "wrong state": with_wrong_state,
    "wrong id": lambda value: encode(decode(value)._replace(job_id=bytes(16))),
    "wrong priority": lambda value: encode(decode(value)._replace(priority=7)),
    "wrong created_at": lambda value: encode(decode(value)._replace(created_at=7)),
    "not msgpack": lambda value: value[:1] + b"\xc1" * 40,
    "map instead of array": lambda value: value[:1] + b"\x81\x01\x02",
    "deeply nested": lambda value: value[:1] + b"\x91" * 100_00 + b"\xc0",
    "huge array length": lambda value: value[:1] + b"\xdd\xff\xff\xff\xff",
}


@pytest.fixture
def open_corrupted(path, clock, ldb):
    """open_corrupted(corrupt, state): create three jobs, corrupt the first, and return the jobs and the open queue."""
    queues = []

    def build(corrupt, state=JobState.PENDING):
        with Queue.open(path, OS_CONFIG, clock) as queue:
            jobs = [queue.enqueue(ACME, "x", b"p") for _ in range(3)]
            if state == JobState.LEASED:
                jobs = queue.lease_many(ACME, 3, worker_id="w", lease_ttl_secs=10)
        value = corrupt(jobs[0].value)
        ldb.put("jobs", jobs[0].key, value)
        queues.append(Queue.open(path, OS_CONFIG, clock))
        return jobs, queues[0]

    yield build
    if queues:
        queues[0].close()


def assert_row_unchanged(ldb, jobs, corrupt):
    assert ldb.rows("jobs")[jobs[0].key] == corrupt(jobs[0].value)


@pytest.mark.parametrize("corrupt", CORRUPTIONS.values(), ids=CORRUPTIONS)
def test_lease_skips_corrupt_row(open_corrupted, ldb, corrupt):
    jobs, queue = open_corrupted(corrupt)
    assert queue.lease_next(ACME, worker_id="w").job_id == jobs[1].job_id
    assert queue.lease_next_any(worker_id="w").job_id == jobs[2].job_id
    assert queue.lease_many(ACME, 10, worker_id="w") == []
    assert queue.lease_next(ACME, worker_id="w", wait_secs=0.001) is None
    assert queue._engine.corrupt_rows > 0
    queue.close()
    assert_row_unchanged(ldb, jobs, corrupt)


@pytest.mark.parametrize("corrupt", CORRUPTIONS.values(), ids=CORRUPTIONS)
def test_lookup_raises_and_list_skips_corrupt_row(open_corrupted, ldb, corrupt):
    jobs, queue = open_corrupted(corrupt)
    job_id = jobs[0].job_id
    is_unknown_version = corrupt(jobs[0].value)[:1] not in (b"\x01", b"")
    for read in (lambda: queue.get(ACME, job_id), lambda: queue.find(job_id), lambda: queue.find_leased_any(job_id)):
        with pytest.raises(CorruptRecord) as caught:
            read()
        assert isinstance(caught.value, UnsupportedVersion) == is_unknown_version
    with pytest.raises(CorruptRecord):
        queue.retry(ACME, job_id)
    assert [job.job_id for job in queue.list(ACME)] == [job.job_id for job in jobs[1:]]
    assert [job.job_id for job in queue.list(limit=1)] == [jobs[1].job_id]
    queue.close()
    assert_row_unchanged(ldb, jobs, corrupt)


@pytest.mark.parametrize("corrupt", CORRUPTIONS.values(), ids=CORRUPTIONS)
def test_reaper_counts_corrupt_lease_and_reaps_others(open_corrupted, ldb, clock, corrupt):
    jobs, queue = open_corrupted(corrupt, JobState.LEASED)
    clock.advance(secs=3600)
    for call in (
        lambda: queue.complete(jobs[0]),
        lambda: queue.extend(jobs[0]),
        lambda: queue.extend_any(jobs[0].job_id, "w", 1),
        lambda: queue.checkpoint(jobs[0], b"c"),
        lambda: queue.stats(jobs[0], "d"),
        lambda: queue.fail(jobs[0], "e"),
        lambda: queue.release(jobs[0]),
    ):
        with pytest.raises(CorruptRecord):
            call()
    [error, done] = queue.complete_many([jobs[0], jobs[2]])
    assert isinstance(error, CorruptRecord)
    assert done.state == JobState.COMPLETED
    report = queue.reap_expired()
    assert (report.reclaimed, report.dead, report.corrupt) == (1, 0, 1)
    assert queue.reap_expired().corrupt == 1
    queue.close()
    assert_row_unchanged(ldb, jobs, corrupt)


@pytest.mark.parametrize("corrupt", CORRUPTIONS.values(), ids=CORRUPTIONS)
def test_batch_and_blocking_operations_handle_corrupt_row(open_corrupted, ldb, clock, corrupt):
    jobs, queue = open_corrupted(corrupt)
    lease = queue.lease_next(ACME, worker_id="w")
    assert lease.job_id == jobs[1].job_id
    last = queue.complete_and_lease(lease)
    assert last.job_id == jobs[2].job_id
    assert queue.complete_and_lease(last, wait_secs=0.001) is None
    stale = Lease(ACME, jobs[0].job_id, "w", 1)
    for outcomes in (
        queue.extend_many([stale]),
        queue.complete_many([stale]),
        queue.fail_many([(stale, "e")]),
        queue.finish_many([stale], [b"r"], n=1, worker_id="w")[0],
    ):
        assert [type(outcome) for outcome in outcomes] in ([CorruptRecord], [UnsupportedVersion])
    for call in (
        lambda: queue.complete_and_lease(stale),
        lambda: queue.extend_many([stale], atomic=True),
    ):
        with pytest.raises(CorruptRecord):
            call()
    assert queue.counts()[JobState.PENDING] == 1
    assert queue.scopes() == [ACME]
    assert queue._engine.next_due_us(ACME.key, None, clock()) is None
    assert queue._engine.next_by_scan(ACME.key, None, clock()) is None
    report = queue.fsck(repair=True)
    assert (sum(report.found.values()), report.repaired) == (1, {})
    assert [finding.job_id for finding in report.findings] == [jobs[0].job_id]
    queue.close()
    assert_row_unchanged(ldb, jobs, corrupt)


@pytest.mark.parametrize("state", [JobState.PENDING, JobState.LEASED, JobState.COMPLETED, 3, JobState.DEAD, 9, 255])
@pytest.mark.parametrize("size", [1, 32, 33, 57, 59, 200])
def test_job_key_of_wrong_length_is_ignored(path, clock, ldb, state, size):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        jobs = [queue.enqueue(ACME, "x") for _ in range(3)]
        queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
    key = (ACME.key + bytes([state]) + bytes(9) + bytes(200))[:size]
    ldb.put("jobs", key, jobs[0].value)
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert queue.scopes() == [ACME]
        assert sum(queue.counts().values()) == len(queue.list()) == 3
        clock.advance(secs=60)
        assert queue.reap_expired().reclaimed == 1
        assert queue.lease_next_any(worker_id="w").job_id == jobs[1].job_id
        assert [job.job_id for job in queue.lease_many(ACME, 5, worker_id="w")] == [jobs[2].job_id]
    assert ldb.rows("jobs")[key] == jobs[0].value


@pytest.mark.parametrize("version", [b"2", b"", b"10", b"one"])
def test_open_rejects_unknown_format_without_writing(path, clock, ldb, version):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        queue.enqueue(ACME, "x")
        clock.advance(secs=60)
        queue.counts(), queue.reap_expired()
    ldb.put("default", b"format", version)
    before = ldb.all_rows()
    for _ in range(2):
        with pytest.raises(UnsupportedVersion):
            Queue.open(path, OS_CONFIG, clock)
    assert ldb.all_rows() == before
    ldb.put("default", b"format", b"1")
    with Queue.open(path, OS_CONFIG, clock) as queue:  # the failed opens released the lock
        assert queue.counts()[JobState.PENDING] == 1


@pytest.mark.parametrize(
    "name", [b"", b"\xff\xfe", b"ac\xedme", b"acme\0", b"\x1b[2J", b"globex", b"x" * 256, b"x" * 50_000]
)
def test_corrupt_scope_name_is_hidden_and_repaired_by_enqueue(path, clock, ldb, name):
    row = b"scope:" + ACME.key
    with Queue.open(path, OS_CONFIG, clock) as queue:
        queue.enqueue(ACME, "x")
    ldb.put("default", row, name)
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert [(scope.key, scope.name) for scope in queue.scopes()] == [(ACME.key, None)]
        queue.enqueue(ACME, "x")
        assert [scope.name for scope in queue.scopes()] == ["acme"]
    assert ldb.rows("default")[row] == b"acme"


@pytest.mark.parametrize("has_ids", [True, False])
def test_open_rejects_store_without_format_row(path, clock, ldb, has_ids):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        job = queue.enqueue(ACME, "x")
    ldb.delete("default", b"format")
    if not has_ids:
        ldb.delete("ids", job.job_id.bytes)
    before = ldb.all_rows()
    with pytest.raises(CorruptionError):
        Queue.open(path, OS_CONFIG, clock)
    assert ldb.all_rows() == before


def test_missing_payload_row_raises_but_job_can_fail(path, clock, ldb):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        job = queue.enqueue(ACME, "x", b"y" * 5000)
    ldb.delete("payloads", job.job_id.bytes)
    with Queue.open(path, OS_CONFIG, clock) as queue:
        lease = queue.lease_next(ACME, worker_id="w")
        with pytest.raises(CorruptRecord, match=str(job.job_id)):
            _ = lease.payload
        assert queue.fail(lease, "no payload", retryable=False).state == JobState.DEAD


@pytest.mark.parametrize("row", [b"", b"short", bytes(42)])
def test_corrupt_id_row_fails_lookup_but_not_lease(path, clock, ldb, row):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        jobs = [queue.enqueue(ACME, "x") for _ in range(3)]
    ldb.put("ids", jobs[0].job_id.bytes, row)
    with Queue.open(path, OS_CONFIG, clock) as queue:
        with pytest.raises(CorruptRecord):
            queue.get(ACME, jobs[0].job_id)
        assert queue.lease_next(ACME, worker_id="w").job_id == jobs[0].job_id


def test_id_row_without_job_raises_corrupt_record(path, clock, ldb):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        job = queue.enqueue(ACME, "x", idempotency_key="k")
    ldb.delete("jobs", job.key)
    with Queue.open(path, OS_CONFIG, clock) as queue:
        with pytest.raises(CorruptRecord):
            queue.get(ACME, job.job_id)
        with pytest.raises(CorruptRecord):
            queue.enqueue(ACME, "x", idempotency_key="k")
        with pytest.raises(CorruptRecord), queue.transaction() as tx:
            tx.enqueue(ACME, "x", idempotency_key="k")
        assert queue.enqueue(ACME, "x", idempotency_key="other").state == JobState.PENDING
