"""Adding, changing, removing and listing stored schedules, also while ticks and other changes interfere."""

from __future__ import annotations

from uuid import uuid4

import pytest

from telha_queue import Exact, JobSpec, JobState, Queue, Unique
from telha_queue.config import ADMITTED_HEADER
from telha_queue.errors import (
    BacklogFull,
    InvalidArgument,
    PayloadTooLarge,
    ScheduleExists,
    ScheduleNotFound,
    UniqueConflict,
)
from telha_queue.schedules import (
    add_schedule,
    edit_schedule,
    get_schedule,
    list_schedules,
    pause_schedule,
    remove_schedule,
    resume_schedule,
    run_schedule,
    set_schedule,
)
from telha_queue.search import JobFilter
from telha_queue.testing import memory_queue
from telha_queue.transaction import Transaction
from telha_queue.worker import Worker
from tests.polling import TIMEOUT_SECS
from tests.schedules.helpers import ACME, GLOBEX, REPORT, runs, schedule_jobs, secs

pytestmark = pytest.mark.quick

CHANGES = {
    "edit": lambda queue: edit_schedule(queue, ACME, "often", JobSpec("edited")),
    "pause": lambda queue: pause_schedule(queue, ACME, "often"),
    "remove": lambda queue: remove_schedule(queue, ACME, "often"),
    "run": lambda queue: run_schedule(queue, ACME, "often"),
}


@pytest.fixture
def before_commit(monkeypatch):
    """before_commit(action) runs the action once, just before the next transaction commits."""
    commit, actions = Transaction.__exit__, []

    def interfere(tx, *error):
        if actions:
            actions.pop()()
        commit(tx, *error)

    monkeypatch.setattr(Transaction, "__exit__", interfere)
    return actions.append


def test_the_life_of_a_schedule(queue, tick):
    add_schedule(queue, ACME, "often", REPORT._replace(payload=b"\xff\n" * 5000), every_secs=60)
    add_schedule(queue, GLOBEX, "often", JobSpec("other"), every_secs=60, paused=True)
    with pytest.raises(ScheduleExists):
        add_schedule(queue, ACME, "often", REPORT, every_secs=60)
    tick(queue, 60)
    edited = edit_schedule(queue, ACME, "often", lambda job: job._replace(priority=3), cron="*/5 * * * *")
    assert (secs(edited.next_at), edited.last.outcome) == (300, "waiting")
    tick(queue, 240)
    assert pause_schedule(queue, ACME, "often").next_at is None
    tick(queue, 610)
    manual = run_schedule(queue, ACME, "often")
    assert (manual.priority, manual.payload) == (3, b"\xff\n" * 5000)
    resumed = resume_schedule(queue, ACME, "often")
    assert (secs(resumed.next_at), resumed.last.job.job_id) == (1200, manual.job_id)
    assert [(each.scope, each.state) for each in list_schedules(queue)] == [(ACME, "active"), (GLOBEX, "paused")]
    assert len(schedule_jobs(queue)) == 2
    tick(queue, 290)
    remove_schedule(queue, ACME, "often")
    tick(queue, 600)
    assert (runs(queue), runs(queue, "other")) == ([60, 300, 910, 1200], [])
    assert [job.scope for job in schedule_jobs(queue)] == [GLOBEX]
    for change in (*CHANGES.values(), lambda queue: get_schedule(queue, ACME, "often")):
        with pytest.raises(ScheduleNotFound, match="scope acme has no stored schedule named 'often'"):
            change(queue)


def test_setting_it_again_keeps_a_due_tick_and_a_pause(queue, clock, tick, rows):
    traced = REPORT._replace(headers={"traceparent": "00-1"})
    set_schedule(queue, ACME, "often", traced, every_secs=60)
    clock.advance(90)
    before = rows(queue)
    set_schedule(queue, ACME, "often", REPORT, every_secs=60.0)
    resume_schedule(queue, ACME, "often")
    assert rows(queue) == before
    set_schedule(queue, ACME, "often", JobSpec("edited"), every_secs=60)
    tick(queue)
    assert runs(queue, "edited") == [60]
    pause_schedule(queue, ACME, "often")
    assert set_schedule(queue, ACME, "often", JobSpec("edited"), every_secs=60).state == "paused"
    assert set_schedule(queue, ACME, "often", REPORT, cron="@daily").state == "paused"


@pytest.mark.parametrize(
    ("change", "reports", "edited"), [("edit", [], [60]), ("pause", [], []), ("remove", [], []), ("run", [60, 60], [])]
)
def test_a_change_fences_a_running_tick(queue, tick, before_commit, change, reports, edited):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    before_commit(lambda: CHANGES[change](queue))
    tick(queue, 60)
    assert (runs(queue), runs(queue, "edited")) == (reports, edited)


def test_a_worker_whose_tick_was_fenced_stops_cleanly(queue, clock, before_commit):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    before_commit(lambda: CHANGES["remove"](queue))
    clock.advance(60)
    with Worker(queue, tasks=[], stored_schedules=True) as worker:
        assert worker.wait_idle(TIMEOUT_SECS)
        assert worker.stop()
    assert (worker.counters.total("lost"), queue.list()) == (1, [])


def test_an_edit_does_not_repeat_a_tick_that_overtakes_it(queue, tick, before_commit):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    before_commit(lambda: tick(queue, 60))
    CHANGES["edit"](queue)
    tick(queue)
    tick(queue, 60)
    assert (runs(queue), runs(queue, "edited")) == ([60], [120])


@pytest.mark.parametrize("is_stopped", [False, True])
@pytest.mark.parametrize("change", ["edit", "pause"])
def test_a_change_does_not_resurrect_a_removed_schedule(queue, before_commit, change, is_stopped):
    schedule = set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    if is_stopped:
        queue.cancel(ACME, schedule.job.job_id)
    before_commit(lambda: CHANGES["remove"](queue))
    with pytest.raises(ScheduleNotFound):
        CHANGES[change](queue)
    assert schedule_jobs(queue) == []


def test_concurrent_changes_both_apply(queue, before_commit):
    before_commit(lambda: add_schedule(queue, ACME, "often", REPORT, every_secs=5))
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    before_commit(lambda: CHANGES["pause"](queue))
    edited = CHANGES["edit"](queue)
    assert (edited.state, edited.definition.job.kind, edited.definition.every_secs) == ("paused", "edited", 60)
    assert len(schedule_jobs(queue)) == 1


def test_running_now_respects_skips_overlap(queue):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60, skips_overlap=True)
    first = run_schedule(queue, ACME, "often")
    with pytest.raises(UniqueConflict, match=f"'often' skips a run while job {first.job_id}"):
        run_schedule(queue, ACME, "often")
    assert secs(get_schedule(queue, ACME, "often").next_at) == 60


def test_a_bulk_cancel_skips_a_schedule(queue, tick):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    report = queue.bulk("cancel", JobFilter(ACME), actor="ana")
    assert (report.done, [*report.reasons.values()]) == (0, [1])
    tick(queue, 60)
    assert runs(queue) == [60]


def test_cancelling_its_job_leaves_a_stopped_schedule_that_can_be_resumed(queue, tick):
    for name in ("often", "unwanted"):
        queue.cancel(ACME, set_schedule(queue, ACME, name, REPORT, every_secs=60).job.job_id, "cleanup")
    tick(queue, 150)
    assert [(each.state, each.next_at) for each in list_schedules(queue, ACME)] == [("stopped", None)] * 2
    assert "cleanup" in get_schedule(queue, ACME, "often").problem
    resume_schedule(queue, ACME, "often")
    remove_schedule(queue, ACME, "unwanted")
    assert len(schedule_jobs(queue)) == 1
    tick(queue, 30)
    assert runs(queue) == [180]


def test_listing_stops_at_the_last_schedule(clock):
    limits = []

    class Recording(Queue):
        def list(self, scope=None, **options):
            page = super().list(scope, **options)
            limits.append((scope, options["limit"], len(page)))
            return page

    memory = memory_queue(clock=clock)
    queue = Recording(memory._engine, memory.config, clock)
    for scope in (ACME, GLOBEX):
        queue.enqueue_many(scope, [JobSpec("other", priority=1)] * 500)
        set_schedule(queue, scope, "often", REPORT, every_secs=60)
        assert memory.list(scope, limit=1)[0].kind == "telha.schedule"
    assert len(list_schedules(queue)) == 2
    assert sorted(limits, key=str) == sorted([(ACME, 1, 1), (GLOBEX, 1, 1)], key=str)  # no page is left to fill


def test_listing_finds_a_schedule_that_moves_between_reads(clock):
    class Moving(Queue):
        def counts(self, scope=None, kinds=None):
            counts = super().counts(scope, kinds)
            if len(calls) == 1:  # after the pending jobs were counted
                self.release(lease)
            calls.append(scope)
            return counts

    memory, calls = memory_queue(clock=clock), []
    set_schedule(memory, ACME, "often", REPORT, every_secs=60)
    clock.advance(60)
    lease = memory.lease_next(ACME, Exact("telha.schedule"), worker_id="w")
    [schedule] = list_schedules(Moving(memory._engine, memory.config, clock), ACME)
    assert schedule.job.state is JobState.PENDING


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"every_secs": None}, "exactly one of cron and every_secs"),
        ({"cron": "@daily"}, "exactly one of cron and every_secs"),
        ({"every_secs": 0.5}, "from 1 second"),
        ({"every_secs": "60"}, "must be a number"),
        ({"every_secs": float("nan")}, "every_secs must be"),
        ({"zone": "Europe/Berlin"}, "an interval has no time zone"),
        ({"every_secs": None, "cron": "61 * * * *"}, "invalid cron expression"),
        ({"every_secs": None, "cron": "@daily", "zone": "Mars/Olympus"}, "unknown time zone"),
        ({"misfire": "some"}, "misfire must be one of"),
        ({"name": "often "}, "end with a space"),
        ({"name": ""}, "non-empty"),
        ({"job": "report"}, "must be a JobSpec"),
        ({"job": JobSpec("report", priority=256)}, "priority"),
        ({"job": JobSpec("report", idempotency_key="k")}, "idempotency_key applies to a single job"),
        ({"job": JobSpec("report", depends_on=[uuid4()])}, "depends_on applies to a single job"),
        ({"job": JobSpec("report", headers={str(n): "" for n in range(16)})}, "headers"),
        ({"job": JobSpec("telha.schedule")}, "is internal"),
        ({"job": JobSpec("report", unique=Unique("k", on_conflict="replace"))}, "cannot replace other jobs"),
        ({"job": JobSpec("report", unique=Unique("telha.schedule:x"))}, "reserved"),
        ({"job": JobSpec("report", unique=Unique("k")), "skips_overlap": True}, "remove one of the two"),
    ],
)
def test_invalid_schedules_are_rejected(arguments, message):
    queue = memory_queue()
    with pytest.raises(InvalidArgument, match=message):
        set_schedule(queue, ACME, **{"name": "often", "job": REPORT, "every_secs": 60, **arguments})
    assert queue.list() == []


def test_a_payload_must_leave_room_for_the_schedule():
    queue = memory_queue()
    with pytest.raises(PayloadTooLarge, match="the schedule with its payload"):
        set_schedule(queue, ACME, "big", JobSpec("report", bytes(queue.config.max_payload_bytes - 400)), every_secs=1)


def test_run_is_not_exempt_from_a_waiting_limit(queue):
    set_schedule(queue, ACME, "often", JobSpec("report", headers={ADMITTED_HEADER: "1"}), every_secs=60)
    queue.set_limit("backlog", kinds="report", waiting=1)
    queue.enqueue(ACME, "report")
    with pytest.raises(BacklogFull):
        run_schedule(queue, ACME, "often")
