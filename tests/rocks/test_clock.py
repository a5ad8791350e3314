"""Job order and deadlines survive a restart, even if the wall clock moves or the stored clock state is corrupt."""

from __future__ import annotations

import threading
from unittest.mock import patch

import pytest

from telha_queue.config import QueueConfig
from telha_queue.errors import LeaseConflict, StorageFull
from telha_queue.job import JobState
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import START_US, ManualClock

ACME = Scope.named("acme")
NO_BACKOFF_CONFIG = QueueConfig(durability="os", backoff_base_secs=0)
HOUR_SECS = 3600
DAY_SECS = 24 * HOUR_SECS
OS_CONFIG = QueueConfig(durability="os")
HOUR_US = 3_600_000_000
MALFORMED_IDS = {
    "greatest": b"\xff" * 16,
    "no version": b"\xff" * 6 + bytes(10),
    "short": b"\xff" * 3,
    "long": b"\xff" * 99,
}


@pytest.mark.parametrize("back_secs", [0, 0.000001, 1, HOUR_SECS, DAY_SECS, 10 * 365 * DAY_SECS])
def test_created_at_increases_across_restarts_when_clock_steps_back(path, back_secs):
    clock = ManualClock()
    created, ids = [], []
    for _ in range(4):
        with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
            jobs = [queue.enqueue(scope, "x") for scope in (ACME, Scope.SYSTEM) * 5]
        created += [job.created_at for job in jobs]
        ids += [job.job_id for job in jobs]
        clock.advance(secs=-back_secs)
    assert created == sorted(set(created))
    assert ids == sorted(set(ids))
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        assert [queue.lease_next_any(worker_id="w").job_id for _ in ids] == ids


def test_created_at_increases_across_kills_when_clock_steps_back(start_child, path):
    program = """
from telha_queue.testing import ManualClock
queue = Queue.open(PATH, OS_CONFIG, ManualClock(int(sys.argv[2])))
emit(*[queue.enqueue(ACME, "x").created_at for _ in range(20)])
os.kill(os.getpid(), signal.SIGKILL)
"""
    created = []
    for step in range(4):
        child = start_child(program, START_US - step * HOUR_SECS * 1_000_000)
        created += map(int, child.stdout.readline().split())
        child.wait()
    assert len(created) == 80
    assert created == sorted(set(created))


@pytest.mark.quick
def test_clock_step_survives_a_kill(start_child, path):
    program = """
queue = Queue.open(PATH, OS_CONFIG)
stepped_us = queue.now_us() + int(sys.argv[2])
queue.reap_expired(stepped_us)
emit(stepped_us)
os.kill(os.getpid(), signal.SIGKILL)
"""
    child = start_child(program, HOUR_US)
    stepped_us = int(child.stdout.readline())
    child.wait()
    with Queue.open(path, OS_CONFIG) as queue:
        assert queue.enqueue(ACME, "x").created_at >= stepped_us


def stored_clock_us(queue):
    return int.from_bytes(queue._engine.scan_rows(0, b"clock", b"", 1, 100)[0][1])


@pytest.mark.quick
def test_clock_step_that_was_not_stored_can_be_retried(path):
    with Queue.open(path, OS_CONFIG, ManualClock()) as queue:
        with patch.object(queue._engine, "save_clock", side_effect=StorageFull("full")), pytest.raises(StorageFull):
            queue.reap_expired(START_US + HOUR_US)
        assert queue.now_us() == START_US
        queue.reap_expired(START_US + HOUR_US)
        assert stored_clock_us(queue) == START_US + HOUR_US


def test_concurrent_purges_do_not_overwrite_a_clock_step(path, run_concurrently):
    has_finished = threading.Event()

    def purge():
        while not has_finished.is_set():
            queue.purge(ACME, [queue.cancel(ACME, queue.enqueue(ACME, "x").job_id).job_id])

    def step():
        try:
            for _ in range(100_000):
                stepped_us = queue.now_us() + HOUR_US
                queue.reap_expired(stepped_us)
                assert stored_clock_us(queue) >= stepped_us
        finally:
            has_finished.set()

    with Queue.open(path, OS_CONFIG, ManualClock()) as queue:
        run_concurrently(step, purge, purge, purge)


def test_restart_with_extreme_clock_values(path):
    for at_us in (0, 2**63 - 1, START_US, 0):
        clock = ManualClock(at_us)
        with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
            queue.enqueue(ACME, "x")
            assert queue._now_us() >= at_us
    with Queue.open(path, NO_BACKOFF_CONFIG, ManualClock()) as queue:
        assert len({job.job_id for job in queue.list()}) == 4


@pytest.mark.parametrize("stepped_back", [False, True])
def test_lease_deadlines_survive_restart(path, stepped_back):
    clock = ManualClock()
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        for _ in range(5):
            queue.enqueue(ACME, "x")
        leases = [queue.lease_next(ACME, worker_id="w", lease_ttl_secs=10 * n) for n in range(1, 6)]
    opened_us = clock.advance(secs=-HOUR_SECS) if stepped_back else clock()
    for lease in leases:
        clock.set_us(lease.lease_deadline - 1)
        with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
            assert queue.get(ACME, lease.job_id).lease_deadline == lease.lease_deadline > opened_us
            assert queue.reap_expired().reclaimed == 0
            clock.set_us(lease.lease_deadline)
            assert queue.reap_expired().reclaimed == 1
            assert queue.get(ACME, lease.job_id).state == JobState.PENDING
            with pytest.raises(LeaseConflict):
                queue.complete(lease)


@pytest.mark.quick
def test_clock_does_not_regress_after_clean_close(path):
    clock = ManualClock()
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        queue.enqueue(ACME, "x")
        lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=60)
        clock.advance(secs=HOUR_SECS)
        assert queue.counts()[JobState.LEASED] == 1
        queue.stats(queue.lease_next(ACME, worker_id="v") or lease, "seen an hour later")
    clock.advance(secs=-2 * HOUR_SECS)
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        assert queue.reap_expired().reclaimed == 1  # the lease expired before the close and stays expired


def test_not_before_survives_restart(path):
    clock = ManualClock()
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        delayed_job = queue.enqueue(ACME, "x", delay_secs=HOUR_SECS)
    for offset_us, is_ready in ((-1, False), (0, True)):
        clock.set_us(delayed_job.not_before + offset_us)
        with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
            assert (queue.lease_next(ACME, worker_id="w") is not None) == is_ready


def test_lease_generation_continues_across_restarts(path):
    clock = ManualClock()
    with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
        queue.enqueue(ACME, "x", max_attempts=100)
    stale = []
    for generation in range(1, 11):
        with Queue.open(path, NO_BACKOFF_CONFIG, clock) as queue:
            for lease in stale:
                with pytest.raises(LeaseConflict):
                    queue.complete(lease)
            lease = queue.lease_next(ACME, worker_id="w", lease_ttl_secs=1)
            assert lease.lease_generation == generation
            stale.append(lease)
            clock.advance(secs=2)
            assert queue.reap_expired().reclaimed == 1


def populate(path, clock):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        return [queue.enqueue(ACME, "x") for _ in range(3)]


@pytest.mark.parametrize("row", [b"", b"short", bytes(41), b"\xff" * 41, bytes(42)], ids=len)
def test_clock_is_recovered_from_key_of_corrupt_last_id_row(path, clock, ldb, row):
    jobs = populate(path, clock)
    ldb.put("ids", jobs[-1].job_id.bytes, row)
    ldb.put("default", b"clock", bytes(8))
    with Queue.open(path, OS_CONFIG, ManualClock(START_US - HOUR_US)) as queue:
        new = queue.enqueue(ACME, "x")
        assert new.created_at == jobs[-1].created_at + 1
        assert [queue.lease_next(ACME, worker_id="w").job_id for _ in range(4)] == [
            job.job_id for job in [*jobs, new]
        ]  # fmt: skip
    assert ldb.rows("ids")[jobs[-1].job_id.bytes] == row


@pytest.mark.parametrize("key", MALFORMED_IDS.values(), ids=MALFORMED_IDS)
def test_malformed_id_key_does_not_advance_clock(path, clock, ldb, key):
    jobs = populate(path, clock)
    ldb.put("ids", key, b"\xff" * 41)
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert queue.enqueue(ACME, "x").created_at == jobs[-1].created_at + 1
        assert [job.job_id for job in queue.lease_many(ACME, 3, worker_id="w")] == [job.job_id for job in jobs]
    assert key in ldb.rows("ids")


def test_future_id_advances_clock_only_if_its_row_matches(path, clock, ldb):
    jobs = populate(path, clock)
    later_us = 4_000_000_000_000_000
    key = (later_us // 1000).to_bytes(6, "big") + b"\x70\x00" + b"\x80" + bytes(7)
    ldb.put("ids", key, b"damaged")
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert queue.enqueue(ACME, "x").created_at == jobs[-1].created_at + 1
    ldb.put("ids", key, ACME.key + b"\x80" + later_us.to_bytes(8, "big"))
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert queue.enqueue(ACME, "x").created_at == later_us + 1


@pytest.mark.parametrize("row", [b"", b"short", b"\xff" * 8, b"\x80" + bytes(7), bytes(9)])
def test_corrupt_clock_row_is_ignored_and_rewritten(path, clock, ldb, row):
    jobs = populate(path, clock)
    ldb.put("default", b"clock", row)
    with Queue.open(path, OS_CONFIG, ManualClock(START_US - HOUR_US)) as queue:
        assert queue.enqueue(ACME, "x").created_at == jobs[-1].created_at + 1
    assert int.from_bytes(ldb.rows("default")[b"clock"], "big") == jobs[-1].created_at + 1


def test_store_with_only_corrupt_id_rows_is_not_treated_as_new(path, clock, ldb):
    jobs = populate(path, clock)
    for job in jobs:
        ldb.put("ids", job.job_id.bytes, b"")
    with Queue.open(path, OS_CONFIG, clock) as queue:
        assert queue.enqueue(ACME, "x").created_at == jobs[-1].created_at + 1
        assert len(queue.list()) == 4
