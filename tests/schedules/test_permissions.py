"""Stored schedules with tokens that have few rights, and `telha.schedule` jobs that `set_schedule` did not write."""

from __future__ import annotations

import json

import pytest

from telha_queue import JobState, Unique
from telha_queue.errors import InvalidArgument, PermissionDenied, UniqueConflict
from telha_queue.schedules import (
    edit_schedule,
    get_schedule,
    list_schedules,
    pause_schedule,
    remove_schedule,
    resume_schedule,
    run_schedule,
    set_schedule,
)
from telha_queue.schedules.record import Definition, ScheduleRecord
from telha_queue.testing import memory_queue
from tests.schedules.conftest import HOUR_START_US
from tests.schedules.helpers import ACME, GLOBEX, REPORT, runs, schedule_jobs, session

CHANGES = (
    lambda caller, scope: set_schedule(caller, scope, "often", REPORT, every_secs=5),
    lambda caller, scope: edit_schedule(caller, scope, "often", misfire="all"),
    *(
        lambda caller, scope, change=change: change(caller, scope, "often")
        for change in (run_schedule, pause_schedule, remove_schedule)
    ),
)


@pytest.mark.quick
def test_a_tenant_manages_only_its_own_schedules(queue):
    for scope in (ACME, GLOBEX):
        set_schedule(queue, scope, "often", REPORT, every_secs=60)
    tenant = session(queue, "read", "write", "enqueue")
    assert [schedule.scope for schedule in list_schedules(tenant, ACME)] == [ACME]
    for scope in (GLOBEX, None):
        with pytest.raises(PermissionDenied):
            list_schedules(tenant, scope)
    for change in CHANGES:
        with pytest.raises(PermissionDenied):
            change(tenant, GLOBEX)
        change(tenant, ACME)
    assert [job.scope for job in schedule_jobs(queue)] == [GLOBEX]


@pytest.mark.quick
@pytest.mark.parametrize("granted", ["read", "enqueue", "read enqueue", "read write", "read enqueue lease"])
def test_a_change_needs_read_write_and_enqueue(queue, rows, granted):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    before, caller = rows(queue), session(queue, *granted.split())
    for change in CHANGES:
        with pytest.raises(PermissionDenied):
            change(caller, ACME)
    assert rows(queue) == before


@pytest.mark.quick
def test_a_producer_can_create_a_schedule(queue, tick):
    assert set_schedule(session(queue, "enqueue"), ACME, "often", REPORT, every_secs=60).state == "active"
    set_schedule(session(queue, "enqueue", "read"), ACME, "often", REPORT, every_secs=60)  # unchanged
    tick(queue, 60)
    assert runs(queue) == [60]


def forged(job=(), definition=(), **fields) -> bytes:
    """Return the payload of a due schedule with some fields replaced."""
    record = ScheduleRecord("forged", Definition(REPORT, every_secs=60), HOUR_START_US)
    document = json.loads(record.spec(0).payload.partition(b"\n")[0])
    document["definition"]["job"].update(job)
    document["definition"].update(definition)
    return json.dumps({**document, **fields}).encode()


def enqueue_forged(queue, payload):
    return queue.enqueue(ACME, "telha.schedule", payload, unique=Unique("telha.schedule:forged"))


MALFORMED = {
    "empty": b"",
    "binary": b"\xff\xfe",
    "array": b"[]",
    "nested": b"[" * 100_000,
    "time": forged(next_at=10**30),
    "float time": forged(next_at=1.5),
    "run key": forged(run_key="\ud800"),
    "previous": forged(previous=7),
    "interval": forged(definition={"every_secs": float("inf")}),
    "misfire": forged(definition={"misfire": ["all"]}),
    "scope": forged({"scope": "globex"}),
    "replace": forged({"unique": ["victim", "done", "replace"]}),
    "coalesce": forged({"unique": ["victim", "done", "coalesce"]}),
    "dependency": forged({"depends_on": ["x"]}),
    "recursive": forged({"kind": "telha.schedule"}),
    "headers": forged({"headers": ["a"]}),
}


@pytest.mark.parametrize("payload", MALFORMED.values(), ids=MALFORMED)
def test_a_malformed_schedule_is_listed_and_creates_nothing(clock, tick, payload):
    queue = memory_queue(clock=clock)
    victim = queue.enqueue(ACME, "victim", b"kept", unique=Unique("victim"))
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    bad = enqueue_forged(session(queue, "enqueue"), payload)
    nameless = queue.enqueue(ACME, "telha.schedule", forged())
    for _ in range(2):
        assert [(each.name, each.state) for each in list_schedules(queue)] == [
            ("forged", "invalid"),
            ("often", "active"),
        ]
        tick(queue, 60)
    assert runs(queue) == [60, 120]
    assert [queue.get(ACME, job.job_id).dead_reason for job in (bad, nameless)] == ["not_retryable"] * 2
    assert queue.get(ACME, victim.job_id).events == victim.events
    with pytest.raises(InvalidArgument, match="invalid schedule"):
        resume_schedule(queue, ACME, "forged")
    remove_schedule(queue, ACME, "forged")
    assert len(list_schedules(queue)) == 1


def test_a_forged_schedule_cannot_purge_another_job(queue, tick):
    queue.enqueue(ACME, "victim")
    victim = queue.complete(queue.lease_next(ACME, worker_id="w"))
    enqueue_forged(queue, forged(previous=str(victim.job_id)))
    tick(queue)
    assert runs(queue) == [0]
    assert queue.get(ACME, victim.job_id).state is JobState.COMPLETED


@pytest.mark.parametrize(
    ("payload", "problem"),
    [
        (forged(version=2), "upgrade telha-queue"),
        (forged(definition={"every_secs": None, "cron": "@daily", "zone": "Mars/Olympus"}), "unknown time zone"),
    ],
    ids=["version", "zone"],
)
def test_a_schedule_that_another_worker_may_understand_stays_alive(clock, tick, payload, problem):
    queue = memory_queue(clock=clock)
    enqueue_forged(queue, payload)
    tick(queue, preset="fail-fast")
    schedule = get_schedule(queue, ACME, "forged")
    assert schedule.job.state is JobState.PENDING
    assert problem in schedule.problem
    assert set_schedule(queue, ACME, "forged", REPORT, every_secs=60).problem is None


def test_a_job_of_another_kind_that_holds_the_key_is_left_alone(queue):
    holder = queue.enqueue(ACME, "other", unique=Unique("telha.schedule:often"))
    with pytest.raises(UniqueConflict, match=str(holder.job_id)):
        set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    assert queue.get(ACME, holder.job_id).state is JobState.PENDING
