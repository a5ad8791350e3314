"""A reaper pass does not read the old jobs that retention must keep, and purges them once nothing needs them."""

from __future__ import annotations

import pytest

from telha_queue import Failure, JobSpec, JobState, QueueConfig, Unique, connect
from telha_queue.config import GUARD_KIND
from telha_queue.engines.postgres import kept_jobs, reaping
from telha_queue.worker import JSON, task
from tests.postgres.traffic import reply_sizes
from tests.workflows.harness import ACME, Run, child

CONFIG = QueueConfig(purge_after_secs=100, idempotency_secs=100)
ROWS_READ = """
    SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
    WHERE relnamespace = '{schema}'::regnamespace AND relname LIKE 'job_ended%'"""
echo = task("echo", codec=JSON, keeps_result=True)(lambda job, number: number)


@pytest.fixture
def queue(postgres_url, clock):
    with connect(postgres_url, config=CONFIG, clock=clock) as queue:
        yield queue


@pytest.fixture
def rival(postgres_url, clock):
    with connect(postgres_url, config=CONFIG, clock=clock) as queue:
        yield queue


@pytest.fixture
def remembers_few(monkeypatch):
    monkeypatch.setattr(kept_jobs, "FEW_JOBS", 0)


def gather(queue, count, *, fails, **options):
    """Start a workflow, and end all its children but one."""
    run = Run(queue, lambda flow: flow.gather("all", [child(echo, n) for n in range(count + 1)], **options))
    run.run(tasks=[])
    _slow, *leases = queue.lease_many(ACME, count + 1, "echo", worker_id="w", lease_ttl_secs=10**6)
    if fails:
        queue.fail_many([Failure(lease, "down", retryable=False) for lease in leases])
    else:
        queue.complete_many(leases)
    return run


def dead_children(queue, count):
    return gather(queue, count, fails=True).job_id


def awaited_jobs(queue, count):
    """Return the id of a job that waits for `count` dead ones."""
    jobs = queue.enqueue_many(ACME, [JobSpec("part")] * count)
    join = queue.enqueue(ACME, "join", depends_on=jobs)
    leases = queue.lease_many(ACME, count, "part", worker_id="w")
    queue.fail_many([Failure(lease, "down", retryable=False) for lease in leases])
    return join.job_id


def retention_cost(queue):
    """Return the statements, the bytes of their replies and the index entries of finished jobs that retention reads."""
    engine = queue._engine
    engine._settings.reload()
    reaper_pass = reaping.ReaperPass(engine, engine._settings, engine._kept_jobs, queue.now_us())

    def measure():
        [(before,)] = queue.database.read(ROWS_READ)
        with reply_sizes() as sizes:
            reaper_pass._apply_retention()
        return len(sizes), sum(sizes), queue.database.read(ROWS_READ)[0][0] - before

    return queue.database.transaction(measure)


@pytest.mark.parametrize("keep", [dead_children, awaited_jobs])
def test_kept_jobs_cost_each_process_one_read(queue, rival, clock, keep):
    keep(queue, 200)
    clock.advance(101)
    for reaper in queue, rival:
        assert retention_cost(reaper)[0] < 20
        statements, reply_bytes, entries = retention_cost(reaper)
        assert (statements <= 6, reply_bytes < 1000, entries < 10) == (True, True, True)
    assert queue.counts(ACME)[JobState.DEAD] == 200


def joined_jobs(queue, count):
    jobs = queue.enqueue_many(ACME, [JobSpec("part")] * count)
    queue.complete_many(queue.lease_many(ACME, count, "part", worker_id="w"))
    return queue.enqueue(ACME, "join", depends_on=jobs).job_id


def timed_jobs(queue, count):
    queue.enqueue_many(ACME, [JobSpec("part", unique=Unique(str(n), until=200 + n)) for n in range(count)])
    queue.complete_many(queue.lease_many(ACME, count, "part", worker_id="w"))


@pytest.mark.parametrize("keep", [joined_jobs, timed_jobs])
def test_kept_completed_jobs_are_read_once(queue, clock, keep):
    keep(queue, 200)
    clock.advance(101)
    assert retention_cost(queue)[0] < 20
    queue.lease_next(ACME, "join", worker_id="w")
    statements, reply_bytes, entries = retention_cost(queue)
    assert (statements <= 6, reply_bytes < 1000, entries < 10) == (True, True, True)
    assert queue.counts(ACME, "part")[JobState.COMPLETED] == 200


def test_background_passes_purge_each_job_as_its_key_expires(queue, clock):
    timed_jobs(queue, 200)
    for secs, remaining in (199, 200), (1, 199), (1, 198), (100, 98), (98, 0):
        clock.advance(secs)
        retention_cost(queue)
        assert queue.counts(ACME)[JobState.COMPLETED] == remaining


def test_background_pass_purges_the_dependencies_of_a_finished_job(queue, clock):
    joined_jobs(queue, 40)
    clock.advance(1)
    joined_jobs(queue, 50)
    clock.advance(101)
    retention_cost(queue)
    queue.complete(queue.lease_next(ACME, "join", worker_id="w"))
    retention_cost(queue)
    assert queue.counts(ACME, "part")[JobState.COMPLETED] == 50


def test_dependent_in_an_open_transaction_keeps_its_dependency(queue, clock, postgres):
    queue.enqueue(ACME, "part")
    part = queue.complete(queue.lease_next(ACME, "part", worker_id="w"))
    clock.advance(101)
    with postgres.connect(autocommit=False) as connection:
        queue.using(connection).enqueue(ACME, "join", depends_on=[part])
        assert queue.reap_expired().purged == 0
    assert queue.reap_expired().purged == 0


def test_guarded_jobs_are_read_again_only_when_their_guards_finish(queue, clock):
    jobs = queue.enqueue_many(ACME, [JobSpec("parse")] * 200)
    queue.enqueue_many(ACME, [JobSpec(GUARD_KIND, depends_on=[job], dependency_policy="proceed") for job in jobs])
    leases = queue.lease_many(ACME, 200, "parse", worker_id="w")
    queue.fail_many([Failure(lease, "down", retryable=False) for lease in leases])
    clock.advance(101)
    assert retention_cost(queue)[0] < 20
    guards = queue.lease_many(ACME, 100, GUARD_KIND, worker_id="w")
    assert retention_cost(queue)[1] < 1000
    queue.complete_many(guards[:50])
    assert queue.reap_expired().purged == 50


def test_spared_ticks_are_read_once_and_purged_with_the_dead(queue, clock):
    queue.configure(purge_after_secs=1000, purge_completed_after_secs=100)
    queue.enqueue_many(ACME, [JobSpec("report", headers={"telha-tick": "1"})] * 200)
    queue.complete_many(queue.lease_many(ACME, 200, worker_id="w"))
    clock.advance(101)
    assert queue.reap_expired().purged == 0
    _, reply_bytes, entries = retention_cost(queue)
    assert (reply_bytes < 1000, entries < 10) == (True, True)
    clock.advance(900)
    assert queue.reap_expired().purged == 200


@pytest.mark.usefixtures("remembers_few")
def test_child_that_is_released_under_a_longer_completed_age_is_not_forgotten(queue, clock):
    queue.configure(purge_after_secs=0, purge_completed_after_secs=100)
    run = gather(queue, 2, fails=False)
    clock.advance(101)
    assert queue.reap_expired().purged == 0
    queue.configure(purge_completed_after_secs=10_000)
    queue.reschedule(ACME, run.job_id, delay_secs=0)
    run.run(tasks=[])
    assert queue.reap_expired().purged == 0
    clock.advance(10_000)
    assert queue.reap_expired().purged == 2


@pytest.mark.usefixtures("remembers_few")
@pytest.mark.parametrize("fails", [False, True])
def test_children_are_purged_once_their_outcomes_are_stored(queue, clock, fails):
    queue.reschedule(ACME, dead_children(queue, 3), delay_secs=1000)
    run = gather(queue, 2, fails=fails, partial=True)
    clock.advance(101)
    assert queue.reap_expired().purged == 0
    run.run(tasks=[])
    # A failure is stored only when the gather ends, because the child can be retried until then.
    assert (queue.reap_expired().purged, queue.counts(ACME, "echo")[JobState.DEAD]) == ((0, 5) if fails else (2, 3))


@pytest.mark.parametrize("keep", [dead_children, awaited_jobs])
def test_only_the_jobs_of_a_purged_owner_are_read(queue, rival, clock, keep):
    owner = keep(queue, 2)
    clock.advance(1)
    keep(queue, 50)
    clock.advance(101)
    assert queue.reap_expired().purged == 0
    rival.cancel(ACME, owner)
    rival.purge(ACME, [owner])
    dead = queue.counts(ACME)[JobState.DEAD]
    assert (retention_cost(queue)[1] < 5000, queue.counts(ACME)[JobState.DEAD]) == (True, dead - 2)


@pytest.mark.quick
@pytest.mark.usefixtures("remembers_few")
def test_groups_are_checked_in_turns(queue, clock, monkeypatch):
    monkeypatch.setattr(kept_jobs, "WATCHED_GROUPS", 2)
    joins = []
    for _ in range(5):
        joins.append(awaited_jobs(queue, 1))
        clock.advance(1)
    clock.advance(100)
    queue.reap_expired()
    queue.cancel(ACME, joins[2])
    assert [queue.reap_expired().purged for _ in range(2)] == [0, 1]


@pytest.mark.usefixtures("remembers_few")
def test_job_that_was_locked_is_not_left_behind(queue, clock, postgres):
    queue.enqueue(ACME, "plain")
    job = queue.complete(queue.lease_next(ACME, "plain", worker_id="w"))
    clock.advance(1)
    gather(queue, 1, fails=False)
    clock.advance(101)
    with postgres.connect(autocommit=False) as other:
        other.execute(queue.database.sql("SELECT FROM {schema}.job WHERE id = %s FOR UPDATE"), [job.job_id.bytes])
        assert [queue.reap_expired().purged for _ in range(2)] == [0, 0]
        assert not queue._engine.row_locks.known  # no write has waited for it, and no warning will follow
    assert queue.reap_expired().purged == 1


@pytest.mark.parametrize("settings", [(), ("FEW_JOBS", "MIN_REREAD_SECS", "REREAD_SECS_PER_JOB")], ids=["few", "many"])
def test_job_that_commits_late_is_found_when_all_are_read_again(queue, clock, postgres, monkeypatch, settings):
    queue.enqueue(ACME, "plain")
    lease = queue.lease_next(ACME, "plain", worker_id="w", lease_ttl_secs=1000)
    with postgres.connect(autocommit=False) as connection:
        with queue.using(connection).transaction() as tx:
            tx.complete(lease)
        clock.advance(1)
        gather(queue, 1, fails=False)
        clock.advance(101)
        assert queue.reap_expired().purged == 0
    for name in settings:
        monkeypatch.setattr(kept_jobs, name, 0)
    assert queue.reap_expired().purged == 1


def commit_behind_kept_jobs(queue, clock, postgres):
    """Commit a job's death after a pass has scanned beyond its time, with 40 kept jobs on either side."""
    awaited_jobs(queue, 40)
    queue.enqueue(ACME, "plain")
    lease = queue.lease_next(ACME, "plain", worker_id="w", lease_ttl_secs=1000)
    with postgres.connect(autocommit=False) as connection:
        with queue.using(connection).transaction() as tx:
            tx.fail(lease, "down", retryable=False)
        clock.advance(1)
        awaited_jobs(queue, 40)
        clock.advance(101)
        assert queue.reap_expired().purged == 0


def test_explicit_pass_purges_a_job_that_commits_late(queue, clock, postgres, monkeypatch):
    commit_behind_kept_jobs(queue, clock, postgres)
    monkeypatch.setattr(reaping, "SCAN_JOBS", 16)
    monkeypatch.setattr(kept_jobs.KeptJobs, "add", lambda *_: pytest.fail("a kept job was read again"))
    assert (queue.reap_expired().purged, queue.counts(ACME)[JobState.DEAD]) == (1, 80)


def test_background_pass_leaves_a_late_commit_until_all_are_read_again(queue, clock, postgres, monkeypatch):
    commit_behind_kept_jobs(queue, clock, postgres)
    reaper = queue.start_reaper()
    assert reaper.wait_pass(0, 30)
    assert queue.counts(ACME)[JobState.DEAD] == 81
    for name in "MIN_REREAD_SECS", "REREAD_SECS_PER_JOB":
        monkeypatch.setattr(kept_jobs, name, 0)
    assert reaper.wait_pass(reaper.run_now(), 30)
    assert queue.counts(ACME)[JobState.DEAD] == 80


@pytest.mark.usefixtures("remembers_few")
def test_job_that_is_released_under_a_longer_age_is_purged_when_due(queue, clock):
    join, _ = awaited_jobs(queue, 1), awaited_jobs(queue, 1)
    clock.advance(101)
    queue.reap_expired()
    queue.configure(purge_after_secs=150)
    queue.cancel(ACME, join)
    assert queue.reap_expired().purged == 0
    clock.advance(50)
    assert queue.reap_expired().purged == 1


@pytest.mark.usefixtures("remembers_few")
@pytest.mark.parametrize("setting", ["purge_after_secs", "purge_completed_after_secs"])
def test_longer_age_restarts_the_scans(queue, clock, setting):
    """A job that is released before its new age is in no group, and lies behind the position of the scan."""
    queue.configure(**{"purge_after_secs": 0, setting: 100})
    released = gather(queue, 2, fails=False)
    clock.advance(1)
    gather(queue, 1, fails=False)
    clock.advance(101)
    retention_cost(queue)  # unlike an explicit pass, this does not look for skipped jobs
    queue.configure(**{setting: 10_000})
    queue.cancel(ACME, released.job_id)
    queue.purge(ACME, [released.job_id])
    retention_cost(queue)
    assert queue.counts(ACME, "echo")[JobState.COMPLETED] == 3
    clock.advance(10_000)
    retention_cost(queue)
    assert queue.counts(ACME, "echo")[JobState.COMPLETED] == 1
