"""The archive across kills, snapshots and fsck, and the limit on work per reaper pass."""

from __future__ import annotations

import pytest

from telha_queue.config import QueueConfig
from telha_queue.errors import LeaseConflict
from telha_queue.job import JobSpec, JobState
from telha_queue.queue import Queue
from telha_queue.reports import FsckReport
from telha_queue.scope import Scope
from telha_queue.testing import START_US

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
RETENTION_CONFIG = QueueConfig(durability="os", archive_after_secs=60, purge_after_secs=600)
HOUR_US = 3_600_000_000


def make_dead_job(queue, scope=ACME, **kwargs):
    queue.enqueue(scope, "x", **kwargs)
    return queue.fail(queue.lease_next(scope, worker_id="w"), "boom", retryable=False)


def test_created_at_is_monotonic_after_purge_kill_and_clock_step_back(start_child, path):
    program = """
from telha_queue.testing import ManualClock
queue = Queue.open(PATH, OS_CONFIG, ManualClock(int(sys.argv[2])))
jobs = [queue.enqueue(ACME, "x") for _ in range(20)]
queue.complete_many(queue.lease_many(ACME, 20, worker_id="w"))
queue.purge(ACME, [job.job_id for job in jobs])
assert queue.list() == []
emit(*[job.created_at for job in jobs])
os.kill(os.getpid(), signal.SIGKILL)
"""
    created = []
    for step in range(3):
        child = start_child(program, START_US - step * HOUR_US)
        timestamps = [int(word) for word in child.stdout.readline().split()]
        child.wait()
        assert len(timestamps) == 20
        assert timestamps[0] >= max(created, default=0)
        created += timestamps
    with Queue.open(path, RETENTION_CONFIG) as queue:
        assert queue.fsck() == FsckReport(0, {}, {})


@pytest.mark.quick
def test_archived_job_survives_restart(path, clock):
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        job = make_dead_job(queue, idempotency_key="k")
        clock.advance(secs=60)
        assert queue.reap_expired().archived == 1
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        assert queue.find(job.job_id).is_archived
        assert [scope.name for scope in queue.scopes()] == ["acme"]
        assert queue.enqueue(ACME, job.kind, job.payload, idempotency_key="k") == job
        assert queue.lease_next_any(worker_id="w") is None  # caches the set of scopes with live jobs, now empty
        queue.retry(ACME, job.job_id)
        assert queue.lease_next_any(worker_id="w").job_id == job.job_id
    assert queue.config.purge_after_secs == 600


def test_restored_archived_job_is_leased_above_generation_floor(path, clock, tmp_path, open_restored):
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        job = make_dead_job(queue)
        stale = queue.get(ACME, job.job_id)
        queue.archive(ACME, [job.job_id])
        queue.snapshot(tmp_path / "snapshot")
        retried_job = queue.retry(ACME, job.job_id)
        stale = queue.lease_next(ACME, worker_id="w")
    copy = open_restored()
    assert copy.list(archived=True) == [job]
    assert copy.fsck() == FsckReport(1, {}, {})
    assert copy.retry(ACME, job.job_id).events[-1].transition == retried_job.events[-1].transition
    lease = copy.lease_next(ACME, worker_id="w")
    assert lease.lease_generation > stale.lease_generation + 1
    with pytest.raises(LeaseConflict):
        copy.complete(stale)
    assert copy.complete(lease).state == JobState.COMPLETED


@pytest.mark.quick
def test_fsck_covers_archived_jobs_and_their_index_rows(path, clock):
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        jobs = [
            make_dead_job(queue, scope, payload=b"p" * 5000, idempotency_key="k", expires_secs=30, priority=priority)
            for scope in (GLOBEX, ACME)
            for priority in (7,)
        ]
        jobs += [make_dead_job(queue, Scope.SYSTEM)]
        queue.archive(GLOBEX, [jobs[0].job_id])
        queue.archive(Scope.SYSTEM, [jobs[2].job_id])
        assert queue.fsck() == FsckReport(3, {}, {})
        clock.advance(secs=30)
        assert queue.reap_expired().expired == 0  # only removes their obsolete expiry rows
        assert queue.fsck(repair=True) == FsckReport(3, {}, {})


@pytest.mark.quick
def test_retention_pass_is_bounded_and_resumes(path, clock):
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        for number in range(0, 5500, 500):
            queue.enqueue_many(ACME if number < 3000 else GLOBEX, [JobSpec("x", priority=number % 7)] * 500)
            queue.complete_many(queue.lease_many(None, 500, worker_id="w"))
        clock.advance(secs=60)
        recent_jobs = [make_dead_job(queue, scope, priority=0) for scope in (ACME, GLOBEX)]
        assert [queue.reap_expired().archived for _ in range(3)] == [5000, 500, 0]
        assert queue.list() == sorted(recent_jobs, key=lambda job: job.key)
        clock.advance(secs=540)
        report = queue.reap_expired()
        assert (report.archived, report.purged) == (2, 5000)
        assert queue.reap_expired().purged == 500
        clock.advance(secs=60)
        assert queue.reap_expired().purged == 2
        assert queue.fsck() == FsckReport(0, {}, {})


def test_reaper_continues_after_pass_that_finds_nothing_due(path, clock):
    with Queue.open(path, RETENTION_CONFIG.replace(reaper_interval_secs=3600), clock) as queue:
        first_scope, last_scope = sorted((ACME, GLOBEX), key=lambda scope: scope.key)
        due_job = make_dead_job(queue, last_scope)
        for _ in range(41):  # more rows than one pass reads, created long before they finish
            queue.enqueue_many(first_scope, [JobSpec("x")] * 500)
        clock.advance(secs=62)
        while leases := queue.lease_many(first_scope, 500, worker_id="w"):
            queue.complete_many(leases)
        assert queue.start_reaper().wait_pass(beyond=1, timeout_secs=20)
        assert queue.list(archived=True) == [due_job]
        assert not queue._engine.is_retention_behind()


@pytest.mark.quick
def test_retention_skips_recent_jobs_between_due_ones(path, clock):
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 9)
        leases = queue.lease_many(ACME, 9, worker_id="w")
        due_jobs = [queue.complete(leases[i]) for i in (0, 1, 3, 7)]
        clock.advance(secs=1)
        recent_jobs = [queue.complete(leases[i]) for i in (2, 4, 5, 6, 8)]
        clock.advance(secs=59)
        assert queue.reap_expired().archived == 4
        assert (queue.list(archived=True), queue.list()) == (due_jobs, recent_jobs)


def test_purge_leaves_corrupt_row(path, clock, ldb):
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        first, second = make_dead_job(queue), make_dead_job(queue)
    ldb.put("jobs", first.key, first.value[:-1])
    with Queue.open(path, RETENTION_CONFIG, clock) as queue:
        clock.advance(secs=600)
        assert queue.reap_expired().purged == 1
        [outcome] = queue.purge(ACME, [first.job_id])
        assert type(outcome).__name__ == "CorruptRecord"
    assert list(ldb.rows("jobs")) == [first.key]
    assert second.job_id.bytes not in ldb.rows("ids")
