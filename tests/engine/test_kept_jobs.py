"""Retention keeps what a timed unique key or an unfinished dependent needs, and nothing else."""

from __future__ import annotations

import pytest
from finished_jobs import ACME, LARGE, completed, dead

from telha_queue import JobSpec, JobState, Unique
from telha_queue.config import MAX_SECS, WAKE_KIND
from telha_queue.search import JobFilter
from telha_queue.ticks import TICK_HEADER, tick_key

pytestmark = pytest.mark.quick

SETTINGS = [
    {"purge_after_secs": 10},
    {"purge_completed_after_secs": 10},
    {"purge_after_secs": 10, "archive_after_secs": 5},
]


def purged_after(queue, clock, secs):
    clock.advance(secs)
    return queue.reap_expired().purged


@pytest.mark.parametrize("settings", SETTINGS, ids="+".join)
def test_timed_key_keeps_its_job_for_exactly_its_period(queue, clock, settings):
    queue.configure(**settings)
    daily = Unique("remind 7", until=100)
    job = completed(queue, unique=daily)
    assert [purged_after(queue, clock, secs) for secs in (5, 5, 89)] == [0, 0, 0]
    assert queue.enqueue(ACME, "embed", unique=daily).job_id == job.job_id
    assert purged_after(queue, clock, 1) == 1
    assert queue.enqueue(ACME, "embed", unique=daily).is_new
    assert queue.fsck().is_clean


def test_timed_key_keeps_a_dead_job_but_does_not_shorten_its_age(queue, clock):
    queue.configure(purge_after_secs=10)
    dead(queue, unique=Unique("long", until=20))
    dead(queue, unique=Unique("short", until=1))
    assert [purged_after(queue, clock, secs) for secs in (9, 1, 9, 1)] == [0, 1, 0, 1]


def test_other_keys_keep_nothing(queue, clock):
    queue.configure(purge_after_secs=10)
    completed(queue, idempotency_key="k")
    completed(queue, unique=Unique("a"))
    completed(queue, unique=Unique.one_waiting("b"))
    assert purged_after(queue, clock, 10) == 3


def test_replaced_holder_is_not_kept(queue, clock):
    queue.configure(purge_after_secs=10)
    latest = Unique("report", until=100, on_conflict="replace")
    completed(queue, unique=latest)
    assert purged_after(queue, clock, 10) == 0
    holder = completed(queue, unique=latest)
    assert [purged_after(queue, clock, secs) for secs in (1, 10)] == [1, 0]
    assert queue.enqueue(ACME, "embed", unique=Unique("report")).job_id == holder.job_id


def test_tick_is_kept_by_the_key_of_its_task_but_not_by_its_own(queue, clock):
    queue.configure(purge_after_secs=10)
    own_key = Unique(tick_key("embed", "@daily", 7), until=MAX_SECS)
    completed(queue, headers={TICK_HEADER: "7"}, unique=own_key)
    kept = completed(queue, headers={TICK_HEADER: "7"}, unique=Unique("tick tock", until=100))
    assert purged_after(queue, clock, 10) == 1
    assert [job.job_id for job in queue.list(ACME)] == [kept.job_id]


@pytest.mark.parametrize("settings", SETTINGS, ids="+".join)
@pytest.mark.parametrize("completes_first", [False, True])
def test_result_stays_until_the_dependent_has_finished(queue, clock, settings, completes_first):
    queue.configure(**settings)
    part = queue.enqueue(ACME, "part")
    lease = queue.lease_next(ACME, "part", worker_id="w")
    if completes_first:
        queue.complete(lease, result=LARGE)
    queue.enqueue(ACME, "join", depends_on=[part])
    if not completes_first:
        queue.complete(lease, result=LARGE)
    assert [purged_after(queue, clock, 5) for _ in range(2)] == [0, 0]
    queue.fail(queue.lease_next(ACME, "join", worker_id="w"), "try again")
    assert purged_after(queue, clock, 1000) == 0
    join = queue.lease_next(ACME, "join", worker_id="w")
    assert purged_after(queue, clock, 1) == 0
    assert queue.get(ACME, part.job_id).result == LARGE
    queue.complete(join)
    assert purged_after(queue, clock, 0) == 1
    assert queue.fsck().is_clean


def test_each_of_several_dependents_keeps_its_own_dependencies(queue, clock):
    queue.configure(purge_after_secs=10)
    first, shared, last = completed(queue), completed(queue), completed(queue)
    specs = [JobSpec("join", depends_on=[each, shared]) for each in (first, last)]
    joins = queue.enqueue_many(ACME, specs)
    assert purged_after(queue, clock, 10) == 0
    queue.cancel(ACME, joins[1].job_id)
    assert purged_after(queue, clock, 0) == 1
    assert [job.job_id for job in queue.list(ACME, state=JobState.COMPLETED)] == [first.job_id, shared.job_id]
    queue.cancel(ACME, joins[0].job_id)
    queue.retry(ACME, joins[1].job_id)
    assert purged_after(queue, clock, 0) == 1
    assert queue.get(ACME, shared.job_id).state is JobState.COMPLETED


def test_wake_job_keeps_nothing(queue, clock):
    queue.configure(purge_after_secs=10)
    queue.enqueue(ACME, WAKE_KIND, depends_on=[completed(queue)], dependency_policy="proceed")
    assert purged_after(queue, clock, 10) == 1


@pytest.mark.parametrize("is_bulk", [False, True])
def test_explicit_purge_ignores_keys_and_dependents(queue, is_bulk):
    daily = Unique("remind 7", until=100)
    jobs = [completed(queue, unique=daily), dead(queue)]
    queue.enqueue(ACME, "join", depends_on=jobs, dependency_policy="proceed")
    if is_bulk:
        queue.bulk("purge", JobFilter(ACME, kinds="embed"), actor="test")
    else:
        queue.purge(ACME, [job.job_id for job in jobs])
    assert queue.list(ACME, kinds="embed") == []
    assert queue.enqueue(ACME, "embed", unique=daily).is_new
