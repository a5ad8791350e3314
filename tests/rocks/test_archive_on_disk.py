"""The archive on disk: what a killed process, a snapshot and a check leave of it, and what one pass may do."""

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
OS = QueueConfig(durability="os", archive_after_secs=60, purge_after_secs=600)
HOUR_US = 3_600_000_000


def dead(queue, scope=ACME, **more):
    queue.enqueue(scope, "x", **more)
    return queue.fail(queue.lease_next(scope, worker_id="w"), "boom", retryable=False)


def test_created_at_does_not_go_back_when_all_was_purged_before_a_kill_and_the_clock_stepped_back(start, path):
    program = """
from telha_queue.testing import ManualClock
queue = Queue.open(PATH, QUICK, ManualClock(int(sys.argv[2])))
jobs = [queue.enqueue(ACME, "x") for _ in range(20)]
queue.complete_many(queue.lease_many(ACME, 20, worker_id="w"))
queue.purge(ACME, [job.job_id for job in jobs])
assert queue.list() == []
say(*[job.created_at for job in jobs])
os.kill(os.getpid(), signal.SIGKILL)
"""
    created = []
    for step in range(3):
        child = start(program, START_US - step * HOUR_US)
        told = [int(word) for word in child.stdout.readline().split()]
        child.wait()
        assert len(told) == 20
        assert told[0] >= max(created, default=0)
        created += told
    with Queue.open(path, OS) as queue:
        assert queue.fsck() == FsckReport(0, {}, {})


def test_an_archived_job_is_where_it_was_after_a_restart(path, clock):
    with Queue.open(path, OS, clock) as queue:
        job = dead(queue, idempotency_key="k")
        clock.advance(secs=60)
        assert queue.reap_expired().archived == 1
    with Queue.open(path, OS, clock) as queue:
        assert queue.find(job.job_id).is_archived
        assert [scope.name for scope in queue.scopes()] == ["acme"]
        assert queue.enqueue(ACME, job.kind, job.payload, idempotency_key="k") == job
        assert queue.lease_next_any(worker_id="w") is None  # the scopes that have live jobs are known now: none
        queue.retry(ACME, job.job_id)
        assert queue.lease_next_any(worker_id="w").job_id == job.job_id
    assert queue.config.purge_after_secs == 600


def test_a_snapshot_has_the_archive_and_the_leases_of_what_comes_back_start_above_the_floor(
    path, clock, tmp_path, restored
):
    with Queue.open(path, OS, clock) as queue:
        job = dead(queue)
        stale = queue.get(ACME, job.job_id)
        queue.archive(ACME, [job.job_id])
        queue.snapshot(tmp_path / "snapshot")
        again = queue.retry(ACME, job.job_id)
        stale = queue.lease_next(ACME, worker_id="w")
    copy = restored()
    assert copy.list(archived=True) == [job]
    assert copy.fsck() == FsckReport(1, {}, {})
    assert copy.retry(ACME, job.job_id).events[-1].transition == again.events[-1].transition
    lease = copy.lease_next(ACME, worker_id="w")
    assert lease.lease_generation > stale.lease_generation + 1
    with pytest.raises(LeaseConflict):
        copy.complete(stale)
    assert copy.complete(lease).state == JobState.COMPLETED


def test_a_check_counts_archived_jobs_and_knows_their_side_rows(path, clock):
    with Queue.open(path, OS, clock) as queue:
        jobs = [
            dead(queue, scope, payload=b"p" * 5000, idempotency_key="k", expires_secs=30, priority=priority)
            for scope in (GLOBEX, ACME)
            for priority in (7,)
        ]
        jobs += [dead(queue, Scope.SYSTEM)]
        queue.archive(GLOBEX, [jobs[0].job_id])
        queue.archive(Scope.SYSTEM, [jobs[2].job_id])
        assert queue.fsck() == FsckReport(3, {}, {})
        clock.advance(secs=30)
        assert queue.reap_expired().expired == 0  # their rows in `expiries` have done their work
        assert queue.fsck(repair=True) == FsckReport(3, {}, {})


def test_one_pass_changes_so_many_and_the_next_goes_on_there(path, clock):
    with Queue.open(path, OS, clock) as queue:
        for number in range(0, 5500, 500):
            queue.enqueue_many(ACME if number < 3000 else GLOBEX, [JobSpec("x", priority=number % 7)] * 500)
            queue.complete_many(queue.lease_many(None, 500, worker_id="w"))
        clock.advance(secs=60)
        late = [dead(queue, scope, priority=0) for scope in (ACME, GLOBEX)]
        assert [queue.reap_expired().archived for _ in range(3)] == [5000, 500, 0]
        assert queue.list() == sorted(late, key=lambda job: job.key)
        clock.advance(secs=540)
        report = queue.reap_expired()
        assert (report.archived, report.purged) == (2, 5000)
        assert queue.reap_expired().purged == 500
        clock.advance(secs=60)
        assert queue.reap_expired().purged == 2
        assert queue.fsck() == FsckReport(0, {}, {})


def test_a_row_that_does_not_decode_is_left_where_it_is(path, clock, ldb):
    with Queue.open(path, OS, clock) as queue:
        first, second = dead(queue), dead(queue)
    ldb.put("jobs", first.key, first.value[:-1])
    with Queue.open(path, OS, clock) as queue:
        clock.advance(secs=600)
        assert queue.reap_expired().purged == 1
        [outcome] = queue.purge(ACME, [first.job_id])
        assert type(outcome).__name__ == "CorruptRecord"
    assert list(ldb.rows("jobs")) == [first.key]
    assert second.job_id.bytes not in ldb.rows("ids")
