"""Cached job counts and oldest_ready always match a scan.

Counts are loaded from the last clean close or rebuilt by one scan. TELHA_KILL_CYCLES sets the number of kills.
"""

from __future__ import annotations

import random
import shutil
from pathlib import Path

import pytest
from test_kill import CYCLES

from telha_queue import Exact, JobSpec, JobState, Queue, QueueConfig, Scope, restore
from telha_queue.engines.rocks import RocksEngine
from telha_queue.testing import ManualClock
from tests.seed import SEED
from tests.stats_checks import ZERO_COUNTS, assert_stats_match

ACME, OTHER = Scope.named("acme"), Scope.named("other")
CONFIG = QueueConfig(durability="os", memtable_bytes=1024 * 1024)
WORKER = Path(__file__).with_name("counts_worker.py")


@pytest.fixture
def open_engine(path):
    """open_engine(directory=path): open a store and return its engine and a queue on that engine."""
    engines = []

    def run(directory=path):
        engines.append(RocksEngine.open(directory, CONFIG))
        return engines[-1], Queue(engines[-1], CONFIG)

    yield run
    for engine in engines:
        engine.close()


def test_clean_close_persists_counts(open_engine):
    engine, queue = open_engine()
    queue.enqueue_many(ACME, [JobSpec("a"), JobSpec("b"), JobSpec("é")])
    assert not engine.has_cached_counts()
    assert queue.counts()[JobState.PENDING] == 3
    for n in range(3):
        assert engine.has_cached_counts()
        engine.close()
        engine, queue = open_engine()
        assert engine.has_cached_counts()
        assert_stats_match(queue)
        queue.complete(queue.lease_next(ACME, worker_id="w"))
        queue.reopen()
        assert engine.has_cached_counts()
        assert queue.counts()[JobState.COMPLETED] == n + 1
        assert_stats_match(queue)


@pytest.mark.quick
def test_counts_are_rebuilt_after_unclean_shutdown(open_engine, path):
    engine, queue = open_engine()
    queue.enqueue_many(ACME, [JobSpec("a")] * 5)
    queue.counts()
    engine.close()
    engine, queue = open_engine()
    queue.enqueue(OTHER, "b")
    queue.flush()
    crashed = path.with_name("crashed")
    shutil.copytree(path, crashed)
    engine.close()
    copy_engine, copy = open_engine(crashed)
    assert not copy_engine.has_cached_counts()
    assert copy.counts()[JobState.PENDING] == 6
    assert copy_engine.has_cached_counts()
    assert_stats_match(copy)


def test_restored_queue_has_its_own_counts(open_engine, path):
    engine, queue = open_engine()
    queue.enqueue_many(ACME, [JobSpec("a")] * 5)
    queue.lease_many(ACME, 2, worker_id="w")
    queue.counts()
    engine.close()
    engine, queue = open_engine()
    queue.snapshot(path.with_name("snapshot"))
    queue.enqueue(OTHER, "b")
    restore(path.with_name("snapshot"), path.with_name("restored"))
    _, copy = open_engine(path.with_name("restored"))
    assert copy.counts() == ZERO_COUNTS | {JobState.PENDING: 5}
    assert_stats_match(copy)


def test_counts_fall_back_to_scan_above_cache_limit(open_engine):
    engine, queue = open_engine()
    engine.limit_counts(20)
    queue.counts()
    queue.enqueue_many(ACME, [JobSpec(f"k{n}") for n in range(19)])
    assert engine.has_cached_counts()
    queue.enqueue(OTHER, "k1")
    assert not engine.has_cached_counts()
    assert_stats_match(queue)
    assert not engine.has_cached_counts()
    assert queue.counts(None, "k1")[JobState.PENDING] == 11
    assert queue.counts(ACME, ["k1", Exact("k2"), Exact("k1")])[JobState.PENDING] == 11
    assert queue.oldest_ready() == min(job.created_at for job in queue.list())
    queue.reopen()
    assert_stats_match(queue)
    assert not engine.has_cached_counts()
    engine.limit_counts(21)
    assert_stats_match(queue)
    assert engine.has_cached_counts()


def test_corrupt_row_is_counted_by_key_state_with_empty_kind(open_engine, ldb):
    engine, queue = open_engine()
    job, *_ = queue.enqueue_many(ACME, [JobSpec("a"), JobSpec("a")])
    queue.counts()
    engine.close()
    ldb.put("jobs", job.key, job.value[:-1])
    engine, queue = open_engine()
    assert not engine.has_cached_counts()
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    states = {JobState.PENDING: 1, JobState.COMPLETED: 1}
    assert queue.counts() == queue.counts(ACME) == ZERO_COUNTS | states
    assert queue.counts(ACME, "a") == ZERO_COUNTS | {JobState.COMPLETED: 1}
    assert list(queue.counts_by_kind()) == ["", "a"]
    engine.limit_counts(1)
    assert queue.counts() == ZERO_COUNTS | states
    assert queue.counts(ACME, "a") == ZERO_COUNTS | {JobState.COMPLETED: 1}
    assert list(queue.counts_by_kind()) == ["", "a"]


@pytest.mark.parametrize("corrupt", [lambda row: row[:9], lambda row: row[:-1], lambda row: row * 2])
def test_corrupt_counts_row_is_ignored(open_engine, ldb, corrupt):
    engine, queue = open_engine()
    queue.enqueue_many(ACME, [JobSpec("a"), JobSpec("b")])
    queue.counts()
    engine.close()
    row = ldb.rows("default")[b"counts"]
    sequence = int.from_bytes(row[:8], "big") + 1  # the store's sequence number after the put below
    ldb.put("default", b"counts", corrupt(sequence.to_bytes(8, "big") + row[8:]))
    engine, queue = open_engine()
    assert_stats_match(queue)


def test_oldest_ready_scans_delayed_jobs_once(open_engine, ldb):
    engine, queue = open_engine()
    *_, delayed_job = queue.enqueue_many(ACME, [JobSpec("a", delay_secs=3600)] * 100)
    queue.enqueue_many(ACME, [JobSpec("a")] * 20)
    engine.close()
    ldb.put("jobs", delayed_job.key + b"x", b"")  # every scan over this row increments corrupt_rows
    engine, queue = open_engine()
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert queue.oldest_ready(ACME) is not None
    corrupt_rows = engine.corrupt_rows
    assert corrupt_rows > 0
    while (lease := queue.lease_next(ACME, worker_id="w")) is not None:
        before = queue.oldest_ready(ACME)
        queue.release(lease)
        assert queue.oldest_ready(ACME) == lease.created_at < (before or lease.created_at + 1)
        queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert queue.oldest_ready(ACME) is None
    assert engine.corrupt_rows == corrupt_rows


@pytest.mark.quick
def test_oldest_ready_with_more_priority_bands_than_cache_entries(path):
    with Queue.open(path, CONFIG._replace(window_jobs=16)) as queue:
        scopes = [Scope.named(f"tenant {n}") for n in range(30)]
        for scope in scopes:
            queue.enqueue_many(scope, [JobSpec("mail", priority=priority) for priority in range(20)])
        assert queue.oldest_ready(None, "report") is None
        assert queue.oldest_ready() == queue.list(scopes[0])[0].created_at
        assert queue.oldest_ready(None, "report") is None
        assert queue.oldest_ready(None, "report") is None
        last = queue.enqueue(scopes[-1], "report")
        assert queue.oldest_ready(None, "report") == last.created_at


def test_oldest_ready_finds_delayed_jobs_beyond_cache_limit(path):
    clock = ManualClock()
    with Queue.open(path, CONFIG._replace(window_jobs=16), clock) as queue:
        queue.enqueue_many(ACME, [JobSpec("a", delay_secs=1 + n % 7) for n in range(500)])
        clock.advance(secs=60)
        while jobs := queue.list(ACME, state=JobState.PENDING, limit=1000):
            assert queue.oldest_ready(ACME) == min(job.not_before for job in jobs)
            for job in sorted(jobs, key=lambda job: job.not_before)[:90]:
                queue.cancel(ACME, job.job_id)
        assert queue.oldest_ready(ACME) is None


def test_oldest_ready_uses_clock_when_created_at_runs_ahead(path):
    clock = ManualClock()
    with Queue.open(path, CONFIG._replace(window_jobs=16), clock) as queue:
        queue.enqueue_many(ACME, [JobSpec("a", not_before=clock() + 500)] * 1000)  # created_at values are 1 µs apart
        assert queue.oldest_ready(ACME) is None
        clock.advance_us(1000)
        assert queue.oldest_ready(ACME) == min(max(job.created_at, job.not_before) for job in queue.list(limit=1000))


@pytest.mark.timeout(60 + 10 * CYCLES)
def test_counts_match_scan_after_random_operations_and_kills(path, run_and_kill):
    rng = random.Random(SEED)
    for cycle in range(CYCLES):
        durability = rng.choice(("sync", "group", "os"))
        output = run_and_kill([WORKER, path, durability, f"{SEED}.{cycle}"], rng.randrange(1, 6))
        assert set(output) == {"consistent\n"}
        if rng.random() < 0.5:  # otherwise the next worker performs the crash recovery
            with Queue.open(path, QueueConfig(durability="os")) as queue:
                assert_stats_match(queue)
                assert queue.fsck().is_clean
