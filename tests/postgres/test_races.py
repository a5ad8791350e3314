"""Races between engines on one schema. Most tests run the rival's call between a call's read and its write."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

import telha_queue
from telha_queue import JobRecord, JobSpec, JobState, Queue, QueueConfig, Scope, Unique
from telha_queue.engines.memory import MemoryEngine
from telha_queue.engines.postgres import operations, reaping
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.engine import PostgresEngine
from telha_queue.errors import JobError, LeaseConflict, StorageError
from telha_queue.testing import ManualClock

ACME = Scope.named("acme")
LARGE = b"x" * 5000
HOUR_US = 3_600_000_000
CONFIG = QueueConfig(archive_after_secs=7200, purge_after_secs=36000)


class InterruptedEngine(PostgresEngine):
    """Calls the next function of `before_commit` before each write that holds no locks."""

    before_commit = iter(())

    def _commit(self, write):
        if not self.database.in_transaction and (interrupt := next(self.before_commit, None)):
            interrupt()
        return super()._commit(write)


@pytest.fixture
def clock():
    return ManualClock()


@pytest.fixture
def engine(postgres_url):
    return InterruptedEngine(Database(postgres_url, checks_clock=False), CONFIG)


@pytest.fixture
def queue(engine, clock):
    with Queue(engine, CONFIG, clock) as queue:
        yield queue
        assert queue.fsck().is_clean


@pytest.fixture
def rival(postgres_url, clock):
    with telha_queue.connect(postgres_url, config=CONFIG, clock=clock) as queue:
        yield queue


def prepare(queue, scope):
    """Create a leased job, a pending job, a dead job and its dead dependent."""
    queue.enqueue(scope, "leased", unique=Unique("leased"))
    leased = queue.lease_next(scope, worker_id="w")
    pending = queue.enqueue(scope, "pending", LARGE, unique=Unique("pending", "leased"))
    dead = queue.enqueue(scope, "dead", LARGE, idempotency_key="dead", unique=Unique("dead"))
    child = queue.enqueue(scope, "child", depends_on=[dead, leased])
    queue.cancel(scope, child.job_id)
    queue.cancel(scope, dead.job_id)
    return SimpleNamespace(scope=scope, leased=leased, pending=pending.job_id, dead=dead.job_id, child=child.job_id)


CALLS = {
    "idempotent": lambda q, s: q.enqueue(s.scope, "new", idempotency_key="new"),
    "conflicting": lambda q, s: q.enqueue(s.scope, "other", idempotency_key="new"),
    "duplicate_in_batch": lambda q, s: q.enqueue_many(
        s.scope, [JobSpec("dead", LARGE, idempotency_key="dead"), JobSpec("plain")]
    ),
    "take_key": lambda q, s: q.enqueue(s.scope, "taker", unique=Unique("dead")),
    "replace": lambda q, s: q.enqueue(s.scope, "replacement", unique=Unique("leased", on_conflict="replace")),
    "coalesce": lambda q, s: q.enqueue(s.scope, "pending", b"newer", unique=Unique("pending", "leased", "coalesce")),
    "depend_on_leased": lambda q, s: q.enqueue(s.scope, "next", depends_on=[s.leased], dependency_policy="cancel"),
    "depend_on_dead": lambda q, s: q.enqueue(s.scope, "held", depends_on=[s.dead]),
    "lease": lambda q, s: q.lease_next(s.scope, "pending", worker_id="w"),
    "complete": lambda q, s: q.complete(s.leased, result=LARGE),
    "chain": lambda q, s: q.complete(s.leased, then=[JobSpec("new", idempotency_key="new")]),
    "cancel": lambda q, s: q.cancel(s.scope, s.leased.job_id),
    "reschedule": lambda q, s: q.reschedule(s.scope, s.pending, priority=1),
    "retry": lambda q, s: q.retry(s.scope, s.dead),
    "retry_child": lambda q, s: q.retry(s.scope, s.child),
    "archive": lambda q, s: q.archive(s.scope, [s.dead]),
    "purge": lambda q, s: q.purge(s.scope, [s.dead]),
}


def summary(outcome):
    """Describe an outcome without its ids and times."""
    if isinstance(outcome, list):
        return [summary(item) for item in outcome]
    if not isinstance(outcome, JobRecord):
        return type(outcome)
    trail = [event.transition for event in outcome.events]
    return outcome.kind, outcome.state, trail, outcome.is_new, outcome.is_archived, len(outcome.waits_for)


def call(name, queue, jobs):
    try:
        return summary(CALLS[name](queue, jobs))
    except JobError as error:
        return type(error)


def contents(queue, scope):
    return sorted(
        (summary(job), job.payload, job.result) for job in queue.list(scope) + queue.list(scope, archived=True)
    )


def fail_write():
    raise StorageError("injected")


@pytest.mark.parametrize("loser", [name for name in CALLS if name != "lease"])
def test_overtaken_call_behaves_as_if_it_ran_second(queue, engine, rival, loser):
    reference = Queue(MemoryEngine())

    def race(winner):
        scope = Scope.named(winner)
        jobs, reference_jobs = prepare(queue, scope), prepare(reference, scope)
        outcomes = []
        engine.before_commit = iter([lambda: outcomes.append(call(winner, rival, jobs))])
        outcomes.append(call(loser, queue, jobs))
        assert outcomes == [call(name, reference, reference_jobs) for name in (winner, loser)], winner
        assert contents(queue, scope) == contents(reference, scope), winner

    for winner in CALLS:
        race(winner)


def test_cached_lease_sees_a_dependent_added_elsewhere(queue, rival):
    queue.enqueue(ACME, "parent")
    lease = queue.lease_next(ACME, worker_id="w")
    child = rival.enqueue(ACME, "child", depends_on=[lease])
    queue.complete(lease)
    assert rival.lease_next(ACME, worker_id="w").job_id == child.job_id


def write_fenced(queue, lease, value):
    with queue.transaction() as tx:
        tx._fence(lease)
        tx.put("steps", b"key", value)


@pytest.mark.parametrize("is_cached", [True, False])
def test_fence_loses_to_a_cancellation_that_follows_its_read(queue, engine, rival, is_cached):
    queue.enqueue(ACME, "flow")
    lease = (queue if is_cached else rival).lease_next(ACME, worker_id="w")
    (queue if is_cached else rival).extend(lease)
    engine.before_commit = iter([lambda: rival.cancel(ACME, lease.job_id)])
    with pytest.raises(LeaseConflict):
        write_fenced(queue, lease, b"late")
    assert queue.data("steps").get(b"key") is None


def test_fence_locks_its_job_until_the_commit(queue, engine, rival):
    queue.enqueue(ACME, "flow")
    lease = queue.extend(queue.lease_next(ACME, worker_id="w"))

    def write():
        write_fenced(queue, lease, b"value")
        return rival._engine.row_locks.lock_free_jobs([lease.job_id.bytes])

    assert engine.database.transaction(write) == {lease.job_id.bytes}


def test_fence_caches_a_lease_that_it_had_to_read(queue, engine, rival, monkeypatch):
    queue.enqueue(ACME, "flow")
    lease = rival.extend(queue.lease_next(ACME, worker_id="w"))
    write_fenced(queue, lease, b"first")
    monkeypatch.setattr(engine, "commit_rule", None)
    write_fenced(queue, lease, b"second")


def test_constant_heartbeats_cannot_starve_a_call(queue, engine, rival):
    rival.enqueue(ACME, "old", unique=Unique("key"))
    lease = rival.lease_next(ACME, worker_id="w")
    engine.before_commit = iter([lambda: rival.extend(lease)] * 20)
    queue.enqueue(ACME, "new", unique=Unique("key", on_conflict="replace"))
    heartbeats, cancellation = rival.get(ACME, lease.job_id).events[-2:]
    assert (heartbeats.count, cancellation.transition) == (operations.OPTIMISTIC_ATTEMPTS, "cancelled")


def test_locked_attempt_is_applied_once_if_its_commit_reply_is_lost(queue, engine, monkeypatch):
    parent = queue.enqueue(ACME, "parent")
    transaction = engine.database.transaction
    with monkeypatch.context() as patch:
        patch.setattr(operations, "OPTIMISTIC_ATTEMPTS", 0)
        patch.setattr(engine.database, "transaction", lambda work: [transaction(work), transaction(work)][1])
        child = queue.enqueue(ACME, "child", depends_on=[parent])
    assert queue.list(ACME, kinds="child") == [child]


@pytest.mark.parametrize("action", ["reap", "retry", "purge"])
def test_interrupted_release_is_finished_by_another_engine(queue, engine, rival, monkeypatch, action):
    monkeypatch.setattr(operations, "PAGE_JOBS", 2)
    parent = queue.enqueue(ACME, "parent")
    queue.enqueue_many(ACME, [JobSpec("child", depends_on=[parent], dependency_policy="proceed")] * 5)
    engine.before_commit = iter([None, None, fail_write])
    assert queue.cancel(ACME, parent.job_id).state == JobState.DEAD
    assert [job.is_held for job in rival.list(ACME, kinds="child")] == [False, False, True, True, True]
    if action == "reap":
        rival.reap_expired()
    else:
        outcome = rival.retry(ACME, parent.job_id) if action == "retry" else rival.purge(ACME, [parent.job_id])[0]
        assert isinstance(outcome, JobRecord)
    assert [(job.is_held, len(job.events)) for job in rival.list(ACME, kinds="child")] == [(False, 2)] * 5


def test_heartbeat_overtakes_the_reaper(queue, engine, rival, clock):
    rival.enqueue_many(ACME, [JobSpec("job")] * 2)
    alive, _ = rival.lease_many(ACME, 2, worker_id="w")
    clock.advance_us(HOUR_US)
    engine.before_commit = iter([lambda: rival.extend(alive)])
    assert queue.reap_expired().reclaimed == 1
    assert rival.complete(alive).attempts == 0


def test_two_reapers_count_each_job_once(queue, engine, rival, clock, monkeypatch):
    monkeypatch.setattr(reaping, "SCAN_JOBS", 3)
    monkeypatch.setattr(reaping, "PAGE_JOBS", 2)
    queue.enqueue_many(ACME, [JobSpec("job")] * 9)
    queue.lease_many(ACME, 9, worker_id="w")
    clock.advance_us(HOUR_US)
    reports = []
    engine.before_commit = iter([None, lambda: reports.append(rival.reap_expired())])
    assert (queue.reap_expired().reclaimed, reports[0].reclaimed) == (2, 7)
    assert [job.attempts for job in queue.list(ACME)] == [1] * 9


def test_reaper_passes_over_rows_locked_by_an_application(queue, rival, clock, postgres):
    locked, _ = rival.enqueue_many(ACME, [JobSpec("job", expires_secs=1)] * 2)
    with postgres.connect(autocommit=False) as connection:
        rival.using(connection).enqueue(ACME, "child", depends_on=[locked], dependency_policy="proceed")
        clock.advance_us(HOUR_US)
        assert queue.reap_expired().expired == 1
    assert queue.reap_expired().expired == 1
    assert queue.lease_next(ACME, worker_id="w").kind == "child"


@pytest.mark.quick
def test_awaited_jobs_do_not_hold_up_retention(queue, clock, monkeypatch):
    monkeypatch.setattr(reaping, "SCAN_JOBS", 2)
    jobs = queue.enqueue_many(ACME, [JobSpec("job")] * 4)
    queue.enqueue(ACME, "child", depends_on=jobs[:3])
    for job in jobs:
        queue.cancel(ACME, job.job_id)
        clock.advance_us(10 * HOUR_US)
    report = queue.reap_expired()
    assert (report.archived, report.purged) == (3, 1)
    assert [job.job_id for job in queue.list(ACME, archived=True)] == [job.job_id for job in jobs[:3]]


def test_threads_contend_for_keys_and_a_join(queue, rival):
    parents = queue.enqueue_many(ACME, [JobSpec("parent")] * 40)
    join = queue.enqueue(ACME, "join", depends_on=parents)
    specs = [JobSpec("keyed", unique=Unique(key, on_conflict="replace")) for key in "abc"]

    def work(client, order):
        while lease := client.lease_next(ACME, "parent", worker_id="w"):
            client.complete(lease, then=specs[::order])

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(work, [queue, queue, rival, rival], [1, -1, 1, -1]))
    join = queue.get(ACME, join.job_id)
    assert (join.is_held, len(join.events)) == (False, 41)
    counts = queue.counts(ACME, kinds="keyed")
    assert (counts[JobState.PENDING], counts[JobState.DEAD]) == (3, 117)
