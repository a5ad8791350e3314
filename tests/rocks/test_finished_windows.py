"""Newest-first listings match a scan, and need one only after a crash or beyond the cached range."""

from __future__ import annotations

import shutil
import threading
from concurrent.futures import ThreadPoolExecutor
from random import Random

import pytest

from telha_queue import JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.engines.rocks import RocksEngine
from telha_queue.testing import ManualClock
from tests.seed import SEED
from tests.selection import scaled

SCOPES = [Scope.named(name) for name in ("acme", "other", "third")]
CONFIG = QueueConfig(durability="os")


@pytest.fixture
def open_queue(path):
    """open_queue(directory=path): return an engine and a queue on it. All queues share one manual clock."""
    engines, clock = [], ManualClock()

    def run(directory=path):
        engines.append(RocksEngine.open(directory, CONFIG))
        return engines[-1], Queue(engines[-1], CONFIG, clock)

    run.clock = clock
    yield run
    for engine in engines:
        engine.close()


def kill_jobs(queue, count, scope=SCOPES[0]):
    queue.enqueue_many(scope, [JobSpec("embed")] * count)
    return queue.fail_many([(job, "boom") for job in queue.lease_many(scope, count, worker_id="w")], retryable=False)


def all_pages(queue, limit, **filters):
    jobs = []
    while page := queue.list(limit=limit, after=jobs[-1] if jobs else None, **filters):
        jobs += page
    return jobs


def assert_matches_scan(queue, limit=1000, **filters):
    scanned = all_pages(queue, 1000, **filters)
    expected = sorted(scanned, key=lambda job: (job.ended_at, job.job_id), reverse=True)
    assert all_pages(queue, limit, newest=True, **filters) == expected


def test_newest_jobs_need_no_scan_in_a_new_store_or_after_a_clean_close(open_queue):
    engine, queue = open_queue()
    newest = [job for _ in range(3) for job in kill_jobs(queue, 1000)][::-1]
    assert (queue.list(newest=True, limit=999), engine.finished_scans()) == (newest[:999], 0)
    queue.close()
    engine, queue = open_queue()
    assert (queue.list(newest=True, limit=999), engine.finished_scans()) == (newest[:999], 0)
    assert (all_pages(queue, 999, newest=True), engine.finished_scans()) == (newest, 1)


def test_saved_windows_are_ignored_after_a_crash(open_queue, path, tmp_path):
    _, queue = open_queue()
    old = kill_jobs(queue, 2)
    queue.close()
    _, queue = open_queue()
    new = kill_jobs(queue, 2)
    queue.flush()
    engine, crashed = open_queue(shutil.copytree(path, tmp_path / "crashed"))
    assert crashed.list(state=JobState.DEAD, newest=True) == (old + new)[::-1]
    later = kill_jobs(crashed, 1)
    assert (crashed.list(state=JobState.DEAD, newest=True, limit=1), engine.finished_scans()) == (later, 1)


@pytest.mark.quick
@pytest.mark.parametrize("window_jobs", [1, 7, 300])
def test_small_windows_match_a_scan_under_random_changes(open_queue, window_jobs):
    rng = Random(SEED)
    engine, queue = open_queue()
    for _ in range(scaled(60)):
        engine.limit_finished_windows(window_jobs)
        open_queue.clock.advance(secs=rng.choice([0, 1]))
        scope = rng.choice(SCOPES)
        kill_jobs(queue, rng.randint(1, 20), scope)
        dead = queue.list(scope, state=JobState.DEAD, archived=rng.random() < 0.3)
        queue.operate_many(rng.choice(["retry", "archive", "purge"]), rng.sample(dead, len(dead) // 4))
        filters = {"scope": rng.choice([None, *SCOPES]), "archived": rng.random() < 0.3}
        assert_matches_scan(queue, rng.randint(1, 40), state=JobState.DEAD, **filters)
        if rng.random() < 0.1:
            queue.close()
            engine, queue = open_queue()


def test_windows_filled_during_writes_miss_no_job(open_queue):
    engine, queue = open_queue()
    kill_jobs(queue, 1000)

    def churn(scope):
        for _ in range(100):
            queue.operate_many("retry", kill_jobs(queue, 10, scope)[:5])

    writers = [threading.Thread(target=churn, args=(scope,)) for scope in SCOPES]
    for writer in writers:
        writer.start()
    while any(writer.is_alive() for writer in writers):
        queue.fsck(repair=True)  # discards the windows
        queue.list(state=JobState.DEAD, newest=True)
    scans = engine.finished_scans()
    assert_matches_scan(queue, state=JobState.DEAD)
    assert engine.finished_scans() == scans


@pytest.mark.parametrize(
    "read_completed",
    [
        lambda queue, scope: len(queue.list(scope, state=JobState.COMPLETED, newest=True)),
        lambda queue, scope: queue.counts(scope)[JobState.COMPLETED],
        lambda queue, scope: queue.counts_by_kind(scope)["embed"][JobState.COMPLETED],
    ],
    ids=["newest", "counts", "counts_by_kind"],
)
@pytest.mark.timeout(600)  # its busy loop competes with eight writers
def test_job_is_included_as_soon_as_it_is_seen_to_finish(path, read_completed):
    # In a group commit, a job's row changes while its writer still sleeps.
    with Queue.open(path) as queue, ThreadPoolExecutor(8) as pool:
        for number in range(scaled(2500)):
            scope = Scope.named(str(number))
            queue.enqueue_many(scope, [JobSpec("embed")] * 8)
            writes = pool.map(queue.complete, queue.lease_many(scope, 8, worker_id="w"))
            completed = 0
            while completed < 8:
                completed = len(queue.list(scope, state=JobState.COMPLETED))
                assert read_completed(queue, scope) >= completed
            list(writes)
