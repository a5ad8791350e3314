"""A restored queue continues from its snapshot and rejects every lease that it did not issue.

That includes leases in the snapshot, later leases of the original queue, and leases of other restored copies.
"""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope, restore
from telha_queue.engines.rocks.snapshots import label
from telha_queue.errors import InvalidPath, LeaseConflict
from telha_queue.reports import FindingKind
from telha_queue.testing import START_US, ManualClock
from tests.reference_codec import decode, encode

ACME = Scope.named("acme")
NO_BACKOFF_CONFIG = QueueConfig(durability="os", backoff_base_secs=0)


@pytest.fixture
def queue(path, clock):
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        yield queue


@pytest.mark.parametrize("at_us", [2**63 - 1, 2**63 - 2**33])
def test_restored_job_can_be_leased_at_maximum_timestamp(path, tmp_path, at_us):
    clock = ManualClock(at_us)
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        queue.enqueue(ACME, "x")
        queue.snapshot(tmp_path / "snapshot")
    floor = restore(tmp_path / "snapshot", tmp_path / "restored", clock=clock).generation_floor
    assert floor < 2**63
    with Queue.open(tmp_path / "restored", NO_BACKOFF_CONFIG, clock) as queue:
        assert queue.lease_next(ACME, worker_id="w").lease_generation == floor


def test_ids_and_created_at_continue_after_snapshot_time(queue, open_restored, tmp_path, clock):
    jobs = [queue.enqueue(ACME, "x") for _ in range(3)]
    clock.advance(secs=3600)
    queue.stats(queue.lease_next(ACME, worker_id="w"), "an hour later")
    queue.snapshot(tmp_path / "snapshot")
    snapshot_us = clock()
    other = open_restored(ManualClock(START_US - 10**12))
    new = other.enqueue(ACME, "x")
    assert new.created_at >= snapshot_us
    assert new.job_id > max(job.job_id for job in jobs)


def test_restore_reports_counts_and_leaves_snapshot_unchanged(queue, tmp_path, clock):
    for _ in range(700):
        queue.enqueue(ACME, "x")
    queue.enqueue(Scope.SYSTEM, "x")
    queue.lease_many(None, 600, worker_id="w")
    queue.snapshot(tmp_path / "snapshot")
    before = {entry.name: entry.read_bytes() for entry in (tmp_path / "snapshot").iterdir()}
    for name in ("a", "b"):
        clock.advance(secs=1)
        report = restore(tmp_path / "snapshot", tmp_path / name, clock=clock)
        assert report == (tmp_path / name, 701, 600, 0, clock())
        assert (tmp_path / name).stat().st_mode & 0o777 == 0o700
        with Queue.open(tmp_path / name, NO_BACKOFF_CONFIG, clock, create=False) as other:
            assert other.counts()[JobState.PENDING] == 701
            assert other.fsck().is_clean
            other.complete_many(other.lease_many(None, 500, worker_id="w"))
    assert {entry.name: entry.read_bytes() for entry in (tmp_path / "snapshot").iterdir()} == before
    assert [name for name in os.listdir(tmp_path) if name.startswith(".")] == []


def test_restore_counts_and_preserves_corrupt_row(path, tmp_path, clock, ldb):
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        jobs = [queue.enqueue(ACME, "x") for _ in range(3)]
        leases = queue.lease_many(ACME, 2, worker_id="w")
    ldb.put("jobs", leases[0].key, leases[0].value[:-1])
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        queue.snapshot(tmp_path / "snapshot")
    report = restore(tmp_path / "snapshot", tmp_path / "restored", clock=clock)
    assert (report.jobs, report.leases_ended, report.corrupt) == (2, 1, 1)
    ldb.path = tmp_path / "restored"
    assert ldb.rows("jobs")[leases[0].key] == leases[0].value[:-1]
    assert ldb.rows("default")[b"floor"] == report.generation_floor.to_bytes(8, "big")
    assert len(jobs) == 3


@pytest.mark.parametrize("row", [b"", b"short", bytes(8), b"\xff" * 8])
def test_corrupt_generation_floor_falls_back_to_clock_and_is_repaired(path, tmp_path, clock, ldb, row):
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        queue.enqueue(ACME, "x")
        queue.snapshot(tmp_path / "snapshot")
    floor = restore(tmp_path / "snapshot", tmp_path / "restored", clock=clock).generation_floor
    ldb.path = tmp_path / "restored"
    ldb.put("default", b"floor", row)
    clock.advance(secs=1)
    for expected in ({FindingKind.FLOOR_WRONG: 1}, {}):
        with Queue.open(tmp_path / "restored", NO_BACKOFF_CONFIG, clock) as queue:
            assert queue.fsck(repair=True).found == expected
            lease = queue.lease_next(ACME, worker_id="w")
            assert lease.lease_generation >= floor
            queue.release(lease)


@pytest.mark.quick
def test_restore_rejects_invalid_source_and_destination(queue, path, tmp_path):
    queue.enqueue(ACME, "x")
    queue.snapshot(tmp_path / "snapshot")
    (tmp_path / "empty").mkdir()
    (tmp_path / "file").touch()
    before = {str(entry) for entry in tmp_path.rglob("*")}
    for source in ("none", "empty", "file", "queue"):
        with pytest.raises(InvalidPath):
            restore(tmp_path / source, tmp_path / "restored")
    for destination in ("empty", "queue", "snapshot", "snapshot/inside", "none/restored"):
        with pytest.raises(InvalidPath):
            restore(tmp_path / "snapshot", tmp_path / destination)
    assert {str(entry) for entry in tmp_path.rglob("*")} == before


@pytest.mark.quick
@pytest.mark.parametrize("kind", ["queue", "snapshot"])
@pytest.mark.parametrize("name", ["000099.log", "new"])
def test_destination_inside_queue_or_snapshot_is_rejected(queue, tmp_path, kind, name):
    queue.enqueue(ACME, "x")
    queue.snapshot(tmp_path / "source")
    Queue.open(tmp_path / "other-queue", NO_BACKOFF_CONFIG).close()
    queue.snapshot(tmp_path / "other-snapshot")
    other = tmp_path / f"other-{kind}"
    (tmp_path / "link").symlink_to(other)
    (other / "empty").mkdir()
    before = {str(entry) for entry in tmp_path.rglob("*")}
    for destination in (other / name, tmp_path / "link" / name, other / ".." / other.name / name):
        for create_at in (
            lambda destination: restore(tmp_path / "source", destination),
            queue.snapshot,
            Queue.open,
            lambda _: Queue.open(other / "empty"),
        ):
            with pytest.raises(InvalidPath, match=f"is inside of .*, which is a {kind}"):
                create_at(destination)
    assert {str(entry) for entry in tmp_path.rglob("*")} == before
    (other / "empty").rmdir()
    with Queue.open(tmp_path / "other-queue", NO_BACKOFF_CONFIG) as other_queue:
        other_queue.snapshot(tmp_path / "later")
    assert restore(tmp_path / "other-snapshot", tmp_path / "restored").jobs == 1


def test_existing_nested_queue_opens(queue, path, tmp_path):
    Queue.open(tmp_path / "moved", NO_BACKOFF_CONFIG).close()
    (tmp_path / "moved").rename(path / "moved")
    Queue.open(path / "moved", NO_BACKOFF_CONFIG).close()


def test_restore_copies_files_when_hard_links_fail(queue, open_restored, tmp_path, monkeypatch):
    queue.enqueue(ACME, "x", b"y" * 5000)
    queue.snapshot(tmp_path / "snapshot")

    def failing_link(*_: Path) -> None:
        raise OSError(18, "Invalid cross-device link")

    monkeypatch.setattr(os, "link", failing_link)
    other = open_restored()
    shutil.rmtree(tmp_path / "snapshot")
    assert other.lease_next(ACME, worker_id="w").payload == b"y" * 5000


def test_restored_record_matches_reference_encoding(queue, open_restored, tmp_path, clock):
    queue.enqueue(ACME, "x")
    lease = queue.lease_next(ACME, worker_id="w")
    queue.snapshot(tmp_path / "snapshot")
    job = open_restored().get(ACME, lease.job_id)
    assert encode(decode(job.value)) == job.value


def assert_lease_rejected(queue, lease):
    """Assert that every operation that takes a lease rejects this one."""
    for call in (
        lambda: queue.complete(lease),
        lambda: queue.complete(lease, late="accept_if_unclaimed"),
        lambda: queue.complete_and_lease(lease),
        lambda: queue.extend(lease),
        lambda: queue.extend_any(lease.job_id, lease.worker_id, lease.lease_generation),
        lambda: queue.checkpoint(lease, b"c"),
        lambda: queue.stats(lease, "d"),
        lambda: queue.fail(lease, "e"),
        lambda: queue.release(lease),
    ):
        with pytest.raises(LeaseConflict):
            call()


def lease_repeatedly(queue, times, worker_id="w"):
    """Lease the job `times` times, releasing all but the last lease."""
    for _ in range(times - 1):
        queue.release(queue.lease_next(ACME, worker_id=worker_id))
    return queue.lease_next(ACME, worker_id=worker_id)


def test_restore_requeues_leased_job_and_rejects_its_lease(queue, open_restored, tmp_path, clock):
    queue.enqueue(ACME, "x", max_attempts=1)
    lease = queue.checkpoint(queue.lease_next(ACME, worker_id="w"), b"page 7")
    queue.snapshot(tmp_path / "snapshot")
    clock.advance(secs=5)
    other = open_restored()
    job = other.get(ACME, lease.job_id)
    assert (job.state, job.attempts, job.worker_id, job.continuation) == (JobState.PENDING, 0, None, None)
    assert job.lease_generation == lease.lease_generation
    assert job.events[-1][:3] == (clock(), "restored", "w")
    assert_lease_rejected(other, lease)
    new_lease = other.lease_next(ACME, worker_id="w")
    assert new_lease.job_id == lease.job_id
    assert_lease_rejected(other, lease)
    assert other.complete(new_lease).state == JobState.COMPLETED


@pytest.mark.parametrize("before", [0, 1, 3])
@pytest.mark.parametrize("after", [1, 2, 5])
def test_restored_queue_rejects_later_leases_of_original(queue, open_restored, tmp_path, before, after):
    queue.enqueue(ACME, "x", max_attempts=100)
    if before:
        queue.release(lease_repeatedly(queue, before))
    queue.snapshot(tmp_path / "snapshot")
    lease = lease_repeatedly(queue, after)
    assert lease.lease_generation == before + after
    other = open_restored()
    assert_lease_rejected(other, lease)
    for _ in range(before + after + 1):  # without a floor, this worker would reach the same generation
        new_lease = other.lease_next(ACME, worker_id="w")
        assert new_lease.lease_generation > lease.lease_generation
        assert_lease_rejected(other, lease)
        other.release(new_lease)
    assert_lease_rejected(other, lease)
    assert queue.complete(lease).state == JobState.COMPLETED


def test_restored_queue_rejects_late_completion_of_original_lease(queue, open_restored, tmp_path, clock):
    queue.enqueue(ACME, "pending", max_attempts=9)
    queue.enqueue(ACME, "dead", max_attempts=1)
    leases = queue.lease_many(ACME, 2, worker_id="w", lease_ttl_secs=1)
    clock.advance(secs=2)
    queue.reap_expired()
    queue.snapshot(tmp_path / "snapshot")
    other = open_restored()
    for lease in leases:
        assert_lease_rejected(other, lease)
    for lease in leases:
        assert queue.complete(lease, late="accept_if_unclaimed").state == JobState.COMPLETED
    new_lease = other.lease_next(ACME, "pending", worker_id="w", lease_ttl_secs=1)
    clock.advance(secs=2)
    assert other.reap_expired().reclaimed == 1
    # Late completion still works for a lease that the restored queue issued.
    assert other.complete(new_lease, late="accept_if_unclaimed").state == JobState.COMPLETED


def test_restored_copies_reject_each_others_leases(queue, open_restored, tmp_path, clock):
    queue.enqueue(ACME, "x", max_attempts=100)
    queue.snapshot(tmp_path / "snapshot")
    first = open_restored()
    lease = lease_repeatedly(first, 50)
    clock.advance(secs=1)
    second = open_restored()
    for _ in range(60):
        assert_lease_rejected(second, lease)
        new_lease = second.lease_next(ACME, worker_id="w")
        assert_lease_rejected(second, lease)
        assert_lease_rejected(first, new_lease)
        second.release(new_lease)


def test_chained_restores_raise_generation_floor(queue, tmp_path, clock):
    queue.enqueue(ACME, "x", max_attempts=100)
    queue.snapshot(tmp_path / "0")
    floors, leases = [], []
    for number in range(1, 5):
        report = restore(tmp_path / f"{number - 1}", tmp_path / f"queue{number}", clock=clock)
        floors.append(report.generation_floor)
        with Queue.open(tmp_path / f"queue{number}", NO_BACKOFF_CONFIG, clock) as copy:
            for lease in leases:
                assert_lease_rejected(copy, lease)
            leases.append(copy.lease_next(ACME, worker_id="w"))
            assert leases[-1].lease_generation == floors[-1] > clock()
            copy.snapshot(tmp_path / f"{number}")
        assert report.leases_ended == (number > 1)
    assert floors == sorted(set(floors))


def test_generation_floors_differ_with_stopped_or_slow_clock(queue, tmp_path, clock):
    queue.enqueue(ACME, "x")
    queue.snapshot(tmp_path / "snapshot")
    for restore_clock in (clock, ManualClock(0), ManualClock(START_US - 1)):
        floors = {
            restore(tmp_path / "snapshot", tmp_path / f"{restore_clock()} {n}", clock=restore_clock).generation_floor
            for n in range(3)
        }
        assert len(floors) == 3
        assert min(floors) > clock()


def test_generation_floor_exceeds_stored_times_with_zero_clock(queue, open_restored, tmp_path):
    queue.enqueue(ACME, "x", max_attempts=100)
    lease_repeatedly(queue, 20)
    queue.snapshot(tmp_path / "snapshot")
    (tmp_path / "snapshot" / "telha.snapshot").write_bytes(label(0))
    other = open_restored(ManualClock(0))
    assert other.lease_next(ACME, worker_id="w").lease_generation >= START_US
