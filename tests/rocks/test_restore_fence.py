"""No lease from before a restore is accepted after it: none of the snapshot, of the original, of another restore."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope, restore
from telha_queue.engines.rocks.snapshots import label
from telha_queue.errors import LeaseConflict
from telha_queue.testing import START_US, ManualClock

ACME = Scope.named("acme")
NO_BACKOFF_CONFIG = QueueConfig(durability="os", backoff_base_secs=0)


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
