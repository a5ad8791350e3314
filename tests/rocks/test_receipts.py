"""A call that is retried after its reply was lost takes effect once and returns its first result."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig
from telha_queue.errors import LeaseConflict, StorageError
from telha_queue.testing import ManualClock
from tests.rocks.writing_calls import ACME, METERED_WRITES, WRITES, Jobs, comparable, contents, leased
from tests.torture.crash.live_copy import copy_live_directory

SLOT = b"s" * 16
RECENT, EXPIRED = 2**62, 1000
"""Sequence numbers, which are timestamps."""
MAX_KEPT = 16_384


@contextmanager
def call(queue: Any, *, retry: bool = False, sequence: int = RECENT, slot: bytes = SLOT) -> Iterator[None]:
    queue._engine.begin_call(slot, sequence, retry)
    try:
        yield
    finally:
        queue._engine.end_call()


def receipts(queue: Any) -> list[bytes]:
    return [key.removeprefix(b"receipt:") for key, _ in queue._engine.list_meta_rows(b"receipt:", b"", 10**6)]


@pytest.fixture
def queue(path: Path, clock: ManualClock) -> Iterator[Queue]:
    with Queue.open(path, QueueConfig(durability="os"), clock) as opened:
        yield opened


@pytest.mark.parametrize("durability", ["sync", "group", "os"])
@pytest.mark.parametrize("name", WRITES | METERED_WRITES)
def test_retry_after_crash_returns_first_result_and_changes_nothing(path, clock, name, durability):
    config, crashed = QueueConfig(durability=durability), path.with_name("crashed")
    write = (WRITES | METERED_WRITES)[name]
    with Queue.open(path, config, clock) as queue:
        jobs = Jobs(queue, limited=name in (*METERED_WRITES, "remove_limit"))
        with call(queue):
            first = comparable(write(queue, jobs))
        copy_live_directory(path, crashed)
        expected = contents(queue)
    clock.advance(1)
    with Queue.open(crashed, config, clock) as queue:
        assert receipts(queue) == [SLOT]
        for _ in range(2):
            with call(queue, retry=True):
                assert comparable(write(queue, jobs)) == first
        assert contents(queue) == expected
        assert not queue.fsck().findings


@pytest.mark.quick
def test_retry_runs_a_call_that_never_committed(queue):
    for sequence in (RECENT, RECENT, RECENT + 1, RECENT + 1):
        with call(queue, retry=True, sequence=sequence):
            queue.enqueue(ACME, "x")
    assert len(queue.list()) == 2


@pytest.mark.quick
def test_embedded_and_rejected_calls_leave_no_receipt(queue):
    jobs = Jobs(queue)
    with call(queue), pytest.raises(LeaseConflict):
        queue.complete_many(jobs.leases, atomic=True)
    queue.enqueue(ACME, "x")
    assert receipts(queue) == []


@pytest.mark.quick
def test_replay_reports_the_limit_that_rejected_a_job(queue):
    name = "16 bytes, as ids"
    queue.set_limit(name, waiting=1)
    for retry in (False, True):
        with call(queue, retry=retry):
            job, error = queue.enqueue_many(ACME, [JobSpec("x")] * 2, atomic=False)
        assert (queue.list(), error.limit, error.waiting) == ([job], name, 1)
        queue.remove_limit(name)


def test_replay_names_the_holder_that_caused_a_conflict(queue):
    queue.enqueue_many(ACME, [JobSpec("x")] * 2)
    lost, kept = queue.lease_many(ACME, 2, worker_id="w")
    queue.release(lost)
    other = queue.lease_next(ACME, worker_id="16 bytes, as ids")
    with call(queue):
        queue.complete_many([lost, kept])
    queue.complete(other)
    with call(queue, retry=True):
        assert queue.complete_many([lost, kept])[0].holder == other.worker_id


@pytest.mark.quick
def test_replay_omits_leases_that_have_ended(queue):
    queue.enqueue_many(ACME, [JobSpec("x")] * 5)
    with call(queue):
        taken, cancelled, purged, kept = queue.lease_many(ACME, 4, worker_id="w")
    queue.release(taken)
    assert queue.lease_next(ACME, worker_id="w").job_id == taken.job_id  # only the generation differs
    queue.operate_many("cancel", [cancelled, purged])
    queue.purge(ACME, [purged.job_id])
    with call(queue, retry=True):
        assert queue.lease_many(ACME, 4, worker_id="w") == [kept]


@pytest.mark.parametrize("completes", [False, True])
def test_replay_leases_the_next_job_if_its_lease_went_to_another_worker(queue, completes):
    held = leased(queue)
    _, following, _ = queue.enqueue_many(ACME, [JobSpec("x")] * 3)

    def lease():
        return queue.complete_and_lease(held) if completes else queue.lease_next(ACME, worker_id="w")

    with call(queue):
        lost = lease()
    queue.release(lost)
    other = queue.lease_next(ACME, worker_id="other")
    for _ in range(2):
        with call(queue, retry=True):
            assert lease().job_id == following.job_id
    assert queue.find(lost.job_id) == other


def test_replayed_finish_keeps_its_outcomes_and_replaces_only_a_wholly_ended_lease(queue):
    done, failed = leased(queue), leased(queue)
    *_, spare = queue.enqueue_many(ACME, [JobSpec("x")] * 3)

    def finish(retry):
        with call(queue, retry=retry):
            return queue.finish_many([done], [b"r"], [(failed, "error")], n=2, worker_id="w")

    outcomes, (first, second) = finish(False)
    queue.cancel(ACME, failed.job_id)
    queue.cancel(ACME, first.job_id)
    assert finish(True) == (outcomes, [second])
    queue.cancel(ACME, second.job_id)
    assert finish(True) == finish(True) == (outcomes, [queue.find(spare.job_id)])


@pytest.mark.parametrize("name", ["extend", "checkpoint", "release"])
def test_replayed_update_does_not_return_a_later_lease(queue, name):
    jobs = Jobs(queue)
    with call(queue):
        first = WRITES[name](queue, jobs)
    queue.cancel(ACME, jobs.held.job_id)
    queue.retry(ACME, jobs.held.job_id)
    assert queue.lease_next(ACME, worker_id="other").job_id == jobs.held.job_id
    with call(queue, retry=True):
        assert WRITES[name](queue, jobs) == first


def test_replay_does_not_undo_later_changes(queue):
    for retry in (False, True):
        with call(queue, retry=retry):
            queue.pause(ACME)
        with call(queue, retry=retry, slot=bytes(16)), queue.transaction() as tx:
            tx.put("family", b"key", b"first")
        if not retry:
            queue.resume(ACME)
            with queue.transaction() as tx:
                tx.put("family", b"key", b"later")
    assert (queue.paused(), queue.data("family").get(b"key")) == ([], b"later")


def assert_unknown(queue: Queue, reason: str, **identity: Any) -> None:
    before = queue.counts()
    with pytest.raises(StorageError, match=reason) as raised, call(queue, retry=True, **identity):
        queue.enqueue(ACME, "x")
    assert raised.value.outcome == "unknown"
    assert queue.counts() == before


def test_purged_job_is_not_enqueued_again(queue):
    with call(queue):
        job = queue.enqueue(ACME, "x")
    queue.purge(ACME, [queue.cancel(ACME, job.job_id).job_id])
    assert_unknown(queue, "it took effect")


def test_retry_of_another_call_is_refused(queue):
    with call(queue):
        queue.enqueue_many(ACME, [JobSpec("x")] * 2)
    assert_unknown(queue, "different call")
    assert_unknown(queue, "expired", sequence=RECENT - 1)


def test_reaper_expires_old_receipts_and_their_calls_never_run_again(queue):
    for slot, sequence in ((bytes(16), RECENT), (SLOT, EXPIRED)):
        with call(queue, slot=slot, sequence=sequence):
            queue.enqueue(ACME, "x")
    queue.reap_expired()
    queue.reopen()
    assert receipts(queue) == [bytes(16)]
    assert_unknown(queue, "expired", sequence=EXPIRED)
    with call(queue, retry=True, sequence=EXPIRED + 1):
        assert queue.enqueue(ACME, "x").is_new


def test_receipts_are_bounded_without_a_reaper(queue):
    slots = [number.to_bytes(16) for number in range(MAX_KEPT + 1)]
    for number, slot in enumerate(slots):
        with call(queue, slot=slot, sequence=RECENT + number):
            queue.enqueue(ACME, "x")
    assert receipts(queue) == slots[1:]
    assert_unknown(queue, "expired", slot=slots[0])


@pytest.mark.parametrize("body", [b"", b"\0", b"\1\xc1", b"\1\0\0\0\0\xc4\0", b"\1\0\0\0\0\xc4\x40" + bytes(64)])
def test_corrupt_receipt_is_refused(path, ldb, body):
    Queue.open(path).close()
    ldb.put("default", b"receipt:" + SLOT, RECENT.to_bytes(8) + body)
    with Queue.open(path) as queue:
        assert_unknown(queue, "corrupt")


def test_concurrent_attempts_take_effect_once(queue):
    barrier = threading.Barrier(4)

    def attempt(number):
        barrier.wait()
        with call(queue, retry=True, slot=(number // 4).to_bytes(16)):
            return queue.enqueue(ACME, "x").job_id

    with ThreadPoolExecutor(4) as pool:
        assert len(set(pool.map(attempt, range(200)))) == len(queue.list()) == 50


def test_restored_queue_replays_enqueues_but_not_revoked_leases(queue, tmp_path, open_restored):
    with call(queue):
        job = queue.enqueue(ACME, "x")
    with call(queue, slot=bytes(16)):
        revoked = queue.lease_next(ACME, worker_id="w")
    queue.snapshot(tmp_path / "snapshot")
    restored = open_restored()
    with call(restored, retry=True):
        assert restored.enqueue(ACME, "x").job_id == job.job_id
    with call(restored, retry=True, slot=bytes(16)):
        lease = restored.lease_next(ACME, worker_id="w")
    assert lease.lease_generation > revoked.lease_generation
    assert restored.complete(lease).state == JobState.COMPLETED


def test_write_that_reached_the_wal_but_not_its_fsync_takes_effect_once(run_with_disk_faults):
    program = """
def attempt(is_retry):
    try:
        queue._engine.begin_call(bytes(16), 2**62, is_retry)
        emit(queue.enqueue(ACME, "once").kind)
    except StorageError as error:
        emit(error.outcome)
    queue._engine.end_call()
set_faults(sync=errno.EIO)
attempt(False)
attempt(True)
set_faults()
queue.reopen()
attempt(True)
emit(len(queue.list(kinds="once")))
"""
    assert run_with_disk_faults(program, "sync") == ["unknown", "unknown", "once", "1"]
