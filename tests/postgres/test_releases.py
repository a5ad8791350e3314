"""Releasing dependents in pages: the number of statements, the order of events, interruptions and locks."""

import random
from contextlib import contextmanager
from unittest.mock import patch

import pytest

from telha_queue import JobSpec, Queue, Scope
from telha_queue.engines.memory import MemoryEngine
from telha_queue.engines.postgres import operations
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.engine import PostgresEngine
from telha_queue.engines.rules import settings
from telha_queue.errors import LeaseConflict
from telha_queue.testing import ManualClock
from tests.polling import wait_until

ACME = Scope.named("acme")


@pytest.fixture
def clock():
    return ManualClock()


@pytest.fixture
def engine(postgres_url, monkeypatch):
    monkeypatch.setattr(settings, "REFRESH_SECS", 1000)
    return PostgresEngine(Database(postgres_url, checks_clock=False))


@pytest.fixture
def queue(engine, clock):
    with Queue(engine, clock=clock) as queue:
        yield queue
        assert engine.database.read("TABLE {schema}.pending_release") == []
        assert queue.fsck().is_clean


@contextmanager
def statements(engine, count):
    with patch.object(engine.database, "run", wraps=engine.database.run) as run:
        yield
    assert run.call_count == count


def interrupted(engine):
    """Leave the rows of a process that dies between finishing jobs and releasing their dependents."""
    return patch.object(engine, "release_dependents")


def test_statements_do_not_depend_on_the_number_of_jobs(queue, engine):
    queue.enqueue(ACME, "other")  # stores the scope's name
    with statements(engine, 2):
        parts = queue.enqueue_many(ACME, [JobSpec("part", idempotency_key=str(n)) for n in range(48)])
    with statements(engine, 2):
        queue.enqueue_many(ACME, [JobSpec("next", depends_on=jobs) for jobs in [parts, *zip(parts)]])
    leases = queue.lease_many(ACME, 48, "part", worker_id="w")
    with statements(engine, 1):
        queue.extend(leases[0])
    with statements(engine, 3):
        queue.complete_many(leases)
    assert len(queue.lease_many(ACME, 100, "next", worker_id="w")) == 49


def test_a_cycle_that_releases_dependents_leases_them_in_four_statements(queue, engine):
    parts = queue.enqueue_many(ACME, [JobSpec("part")] * 48)
    join = queue.enqueue(ACME, "join", depends_on=parts)
    leases = queue.lease_many(ACME, 48, worker_id="w")
    with statements(engine, 4):
        _, [leased] = queue.finish_many(leases, n=48, scope=ACME, worker_id="w")
    assert leased.job_id == join.job_id


@pytest.mark.quick
def test_completing_with_new_jobs_and_data_is_one_statement(queue, engine):
    queue.enqueue_many(ACME, [JobSpec("first")] * 2)
    leases = queue.lease_many(ACME, 2, worker_id="w")
    with statements(engine, 1), queue.transaction() as tx:
        for lease in leases:
            tx.complete(lease)
        tx.enqueue(ACME, "second")
        tx.put("results", b"key", b"value")
    assert [job.kind for job in queue.lease_many(ACME, 9, worker_id="w")] == ["second"]
    assert engine.database.read("SELECT count(*) FROM {schema}.data WHERE value = 'value'") == [(1,)]


def test_completing_a_lease_that_was_cancelled_elsewhere_enqueues_nothing(queue, postgres_url, clock):
    queue.enqueue(ACME, "first")
    lease = queue.lease_next(ACME, worker_id="w")
    with Queue(PostgresEngine(Database(postgres_url, checks_clock=False)), clock=clock) as other:
        other.cancel(ACME, lease.job_id)
    with pytest.raises(LeaseConflict):
        queue.complete(lease, then=[JobSpec("second")])
    assert queue.list(ACME, kinds="second") == []


def cancel_part_of_a_graph(queue, seed):
    """Return the changes that follow from cancelling some jobs of a random graph in one write."""
    generator, jobs = random.Random(seed), []
    for number in range(24):
        dependencies = generator.sample(jobs, min(len(jobs), 3)) or None
        policy = generator.choice(["cancel", "proceed", "proceed", "hold"]) if jobs else "hold"
        jobs.append(queue.enqueue(ACME, f"k{number}", depends_on=dependencies, dependency_policy=policy))
    queue.keep_changes()
    queue.operate_many("cancel", jobs[::3])
    return [(change.kind, change.transition) for change in queue.changes(limit=1000).changes]


@pytest.mark.parametrize("page_jobs", [1, 3, 256])
def test_pages_keep_the_order_of_the_reference_engine(queue, monkeypatch, page_jobs):
    monkeypatch.setattr(operations, "PAGE_JOBS", page_jobs)
    expected = cancel_part_of_a_graph(Queue(MemoryEngine()), page_jobs)
    assert {"dead", "settled"} <= {transition for _, transition in expected}
    assert cancel_part_of_a_graph(queue, page_jobs) == expected


def test_resumed_releases_keep_a_trail_in_time_order(queue, engine, clock):
    join = queue.enqueue(ACME, "join", depends_on=queue.enqueue_many(ACME, [JobSpec("part")] * 2))
    with interrupted(engine):
        for lease in reversed(queue.lease_many(ACME, 2, worker_id="w")):
            clock.advance_us(1000)
            last = queue.complete(lease)
    queue.reap_expired()
    assert [event.at for event in queue.get(ACME, join.job_id).events[1:]] == [last.ended_at] * 2


def test_locked_jobs_delay_only_their_own_part_of_a_page(queue, engine, postgres):
    firsts = queue.enqueue_many(ACME, [JobSpec("first")] * 3)
    seconds = queue.enqueue_many(ACME, [JobSpec("second", depends_on=[job]) for job in firsts])
    with interrupted(engine):
        queue.complete_many(queue.lease_many(ACME, 3, worker_id="w"))

    def held():
        return [job.is_held for job in queue.list(ACME, kinds="second")]

    with postgres.connect(autocommit=False) as other:
        lock = engine.database.sql("SELECT FROM {schema}.job WHERE id IN (%s, %s) FOR UPDATE")
        other.execute(lock, [firsts[0].job_id.bytes, seconds[1].job_id.bytes])
        queue.reap_expired()
        assert held() == [True, True, False]
    wait_until(lambda: not any(held()))
