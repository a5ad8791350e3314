"""Scans stay cheap and exact with many kinds, tombstones or scopes. Costs are counted in rows, not time."""

from __future__ import annotations

import ctypes
import random
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from uuid import UUID

import pytest

from telha_queue import Exact, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue._internal import _rocks
from telha_queue.render import counts
from telha_queue.testing import ManualClock
from tests.selection import scaled
from tests.stats_checks import all_jobs, expected_oldest_ready

ACME = Scope.named("acme")
SKIPPED_KEYS, SKIPPED_TOMBSTONES = 10, 11  # metrics in rocksdb/c.h


@pytest.fixture
def clock():
    return ManualClock(1_750_000_000_000_000)


@pytest.fixture
def queue(tmp_path, clock):
    with Queue.open(tmp_path / "queue", QueueConfig(durability="os", window_jobs=64), clock) as opened:
        yield opened


@pytest.fixture
def measure():
    """A function that returns a call's result and the number of rows and tombstones that its iterators stepped over."""
    if _rocks.build_info()["rocksdb_mode"] == "bundled":
        pytest.skip("the bundled RocksDB is built without the perf context")
    rocksdb = ctypes.CDLL(_rocks.__file__)
    rocksdb.rocksdb_perfcontext_create.restype = ctypes.c_void_p
    rocksdb.rocksdb_perfcontext_metric.restype = ctypes.c_uint64
    rocksdb.rocksdb_set_perf_level(2)  # counters only
    context = ctypes.c_void_p(rocksdb.rocksdb_perfcontext_create())

    def run(call):
        rocksdb.rocksdb_perfcontext_reset(context)
        result = call()
        return result, sum(rocksdb.rocksdb_perfcontext_metric(context, m) for m in (SKIPPED_KEYS, SKIPPED_TOMBSTONES))

    yield run
    rocksdb.rocksdb_perfcontext_destroy(context)


def drain(queue, thousands):
    for _ in range(thousands):
        queue.enqueue_many(ACME, [JobSpec("drained")] * 1000)
        queue.complete_many(queue.lease_many(ACME, 1000, kinds="drained", worker_id="w"))


def fill_scopes(queue, count):
    """Enqueue one job in each of `count` scopes, in an order unrelated to key order."""
    return [queue.enqueue(Scope.tenant(UUID(int=n)), "k") for n in random.Random(1).sample(range(1, 10**6), count)]


@pytest.mark.parametrize("scope", [ACME, None])
@pytest.mark.parametrize("delay_secs", [None, 60])
def test_wait_times_by_kind_read_each_job_a_few_times(queue, clock, measure, delay_secs, scope):
    specs = [JobSpec(f"k{n}", delay_secs=delay_secs) for n in range(1000)]
    oldest = queue.enqueue_many(ACME, specs)
    queue.enqueue_many(ACME, specs)
    clock.advance(1)
    entries, rows = measure(lambda: counts.of_kinds(queue, scope, clock()))
    expected = {job.kind: None if delay_secs else clock() - job.created_at for job in oldest}
    assert {entry.kind: entry.wait_us for entry in entries} == expected
    assert 0 < rows < 10_000
    assert measure(lambda: counts.of_kinds(queue, scope, clock())) == (entries, 0)


@pytest.mark.quick
def test_wait_times_of_a_few_kinds_do_not_scan_the_backlog(queue, clock, measure):
    queue.enqueue_many(ACME, [JobSpec(f"k{n % 3}") for n in range(1000)])
    queue.counts(ACME)
    assert measure(lambda: [counts.of_kinds(queue, ACME, clock()) for _ in range(100)])[1] < 20


@pytest.mark.parametrize("scope", [ACME, None])
def test_wait_times_by_kind_follow_every_change(queue, clock, scope):
    rng, kinds = random.Random(1), [f"k{n}" for n in range(40)]
    for step in range(scaled(60)):
        for _ in range(25):
            delay_secs, expires_secs = rng.choice([None, None, 1e-5, 3]), rng.choice([None, 9])
            queue.enqueue(
                ACME, rng.choice(kinds), priority=rng.randrange(3), delay_secs=delay_secs, expires_secs=expires_secs
            )
        for job in queue.lease_many(ACME, 12, kinds=Exact(rng.choice(kinds)), worker_id="w")[::3]:
            queue.release(job, delay_secs=rng.choice([0, 2]))
        for job in rng.sample(list(queue.list(ACME, state=JobState.PENDING)), 5):
            queue.reschedule(ACME, job.job_id, priority=rng.randrange(3))
        if step % 10 == 0:
            (queue.resume if step % 20 else queue.pause)(ACME, "k0")
        for kind in map(Exact, kinds):
            assert queue.oldest_ready(scope, kind) == expected_oldest_ready(queue, scope, kind)
        clock.advance(rng.choice([0, 1]))


@pytest.mark.parametrize("scope", [ACME, None])
@pytest.mark.parametrize("state", [None, JobState.PENDING, JobState.LEASED, JobState.COMPLETED, JobState.DEAD])
def test_pages_step_over_drained_jobs_only_once(queue, measure, scope, state):
    drain(queue, 4)
    first = queue.list(scope, state=state)
    assert len(first) == (100 if state in (None, JobState.COMPLETED) else 0)
    added = list(queue.enqueue_many(ACME, [JobSpec("new")] * 50))
    page, rows = measure(lambda: queue.list(scope, state=state))
    assert list(page) == ([*added, *first][:100] if state in (None, JobState.PENDING) else list(first))
    assert rows < 1000


def test_newest_jobs_and_scopes_are_listed_without_stepping_over_the_others(queue, measure):
    drain(queue, 4)
    for _ in range(3):
        added = queue.enqueue_many(ACME, [JobSpec("new")] * 1000)
    queue.list(newest=True)
    (page, scopes), rows = measure(lambda: (queue.list(newest=True, limit=10), queue.scopes()))
    assert (page, scopes) == (added[:-11:-1], [ACME])
    assert rows < 1000


def test_a_page_has_every_job_that_moves_among_tombstones(queue):
    movers = []
    for _ in range(4):
        drain(queue, 1)
        movers += [job.job_id for job in queue.enqueue_many(ACME, [JobSpec("mover")] * 10)]

    def move():
        for step in range(300):
            for job in queue.lease_many(ACME, 1 + step % 40, kinds="mover", worker_id="w"):
                queue.release(job)
            if step % 50 == 0:
                drain(queue, 1)

    with ThreadPoolExecutor() as pool:
        mover = pool.submit(move)
        while not mover.done():
            assert sorted(job.job_id for job in queue.list(ACME, kinds="mover", limit=40)) == sorted(movers)
        mover.result()
    assert len(all_jobs(queue)) == 10_040


def test_a_lease_scans_many_scopes_in_bounded_steps(queue):
    jobs = fill_scopes(queue, 3000)
    before = queue._engine.cache_version()
    assert queue.lease_many(None, 1, worker_id="w")[0].job_id == jobs[0].job_id
    assert queue._engine.cache_version() - before >= 2 * (3000 // 512)  # steps to list the scopes and to scan them


def test_jobs_written_during_a_scan_of_all_scopes_are_leased_once_and_in_order(queue):
    jobs = fill_scopes(queue, 1200)

    def lease_all():
        leased = []
        while batch := queue.lease_many(None, 50, worker_id="w"):
            leased += batch
        return leased

    with ThreadPoolExecutor() as pool:
        workers = [pool.submit(lease_all) for _ in range(2)]
        for n in range(1, 300):  # scopes that a scan passes first
            jobs.append(queue.enqueue(Scope.tenant(UUID(int=n)), "k", priority=0))
            queue.lease_many(None, 1, kinds="none", worker_id="w")
        results = [*(worker.result() for worker in workers), lease_all()]
    assert sorted(job.job_id for leased in results for job in leased) == sorted(job.job_id for job in jobs)
    for leased in results:
        times = [job.created_at for job in leased if job.priority != 0]
        assert times == sorted(times)


def test_concurrent_scans_do_not_evict_each_other(tmp_path, clock):
    scopes, callers = 5000, 48  # each caller's window caches 4 MiB of rows, and all windows share 64 MiB
    start = Barrier(callers)

    def lease(n):
        start.wait()
        return queue.lease_next_any(("k", f"other {n}"), worker_id="w").job_id

    with Queue.open(tmp_path / "queue", QueueConfig(durability="os"), clock) as queue:
        for n in range(1, scopes + 1):
            queue.enqueue(Scope.tenant(UUID(int=n)), "k", b"p" * 4000)
        before = queue._engine.cache_version()
        with ThreadPoolExecutor(callers) as pool:
            assert len(set(pool.map(lease, range(callers)))) == callers
        assert queue._engine.cache_version() - before <= callers * (scopes // 512 + 3)
