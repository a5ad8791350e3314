"""Stored schedules: one job per tick, misfire policies, and surviving failures."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from telha_queue import App, Exact, Flow, JobSpec, JobState, Unique
from telha_queue.errors import StorageError
from telha_queue.schedules import get_schedule, list_schedules, pause_schedule, resume_schedule, set_schedule
from telha_queue.testing import WorkerLost, memory_queue, run_due
from telha_queue.transaction import Transaction
from telha_queue.worker import JSON, ErrorRules, Job, Worker, task
from tests.polling import TIMEOUT_SECS
from tests.schedules.helpers import ACME, GLOBEX, REPORT, runs, schedule_jobs, secs


@pytest.mark.quick
def test_each_tick_runs_the_task_once_with_its_options(queue, clock):
    seen = []

    @task("report", codec=JSON, priority=7, max_attempts=2, cost=40)
    def report(job: Job, path: str) -> None:
        seen.append((path, job.scope, job.record.priority, job.record.max_attempts, job.group, job.headers["a"]))
        assert job.cost == 40

    spec = report.options(group="g", headers={"a": "b"}).spec("inbox")
    assert set_schedule(queue, ACME, "hourly", spec, cron="@hourly").last is None
    for _ in range(6):
        clock.advance(1800)
        run_due(queue, [report], stored_schedules=True)

    assert seen == [("inbox", ACME, 7, 2, "g", "b")] * 3
    assert runs(queue) == [3600, 7200, 10800]
    [schedule] = list_schedules(queue)
    assert schedule.definition.job.cost == 40
    assert (schedule.state, secs(schedule.next_at), schedule.last.outcome) == ("active", 14400, "completed")
    assert secs(schedule.last.at) == 10800
    assert [job.state for job in schedule_jobs(queue)] == [JobState.PENDING, JobState.COMPLETED]


def test_many_workers_create_one_job_per_tick(queue, clock):
    for scope in (ACME, GLOBEX):
        set_schedule(queue, scope, "often", REPORT, every_secs=60)
    workers = [Worker(queue, tasks=[], stored_schedules=True, concurrency=2) for _ in range(3)]
    try:
        for worker in workers:
            worker.start()
        for _ in range(4):
            clock.advance(60)
            assert all(worker.wait_idle(TIMEOUT_SECS) for worker in workers)
    finally:
        assert all([worker.stop() for worker in workers])  # noqa: C419  # every worker must stop
    assert runs(queue) == [60, 60, 120, 120, 180, 180, 240, 240]
    assert sum(worker.counters.total("completed") for worker in workers) == 8


@pytest.mark.quick
def test_workers_ignore_stored_schedules_by_default(clock):
    queue = memory_queue(clock=clock)
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    clock.advance(60)
    report = task("report")(lambda job: None)
    assert run_due(queue, [report]) == []
    with Worker(queue, tasks=[report]) as worker:
        assert worker.wait_idle(TIMEOUT_SECS)
    assert runs(queue) == []


@pytest.mark.parametrize(
    ("misfire", "expected"), [("one", [60, 360]), ("all", [60, 120, 180, 240, 300, 360]), ("none", [360])]
)
def test_misfire(queue, tick, misfire, expected):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60, misfire=misfire)
    tick(queue, 330)
    if misfire == "none":
        schedule = get_schedule(queue, ACME, "often")
        assert (secs(schedule.skipped_at), schedule.skip_reason) == (330, "it is 4 min 30 s late and misfire is 'none'")
    tick(queue, 30)
    assert runs(queue) == expected
    assert get_schedule(queue, ACME, "often").skipped_at is None


def test_catching_up_is_limited_to_the_due_tick_and_the_latest_thousand(clock, tick):
    queue = memory_queue(clock=clock)
    set_schedule(queue, ACME, "often", REPORT, every_secs=1, misfire="all")
    tick(queue, 10_000_000)
    assert queue.counts(ACME, "report")[JobState.PENDING] == 1001
    assert runs(queue) == [1, *range(9_999_001, 10_000_000)]


@pytest.mark.parametrize(
    ("start", "expected"),
    [
        ("2027-03-27", ["03-27 01:30", "03-28 01:00", "03-29 00:30"]),  # 02:30 does not exist on the 28th
        ("2027-10-30", ["10-30 00:30", "10-31 00:30", "11-01 01:30"]),  # 02:30 occurs twice on the 31st
    ],
)
def test_daylight_saving(queue, clock, tick, start, expected):
    clock.set_us(int(datetime.fromisoformat(start).replace(tzinfo=UTC).timestamp()) * 1_000_000)
    set_schedule(queue, ACME, "nightly", REPORT, cron="30 2 * * *", zone="Europe/Berlin")
    for _ in range(3):
        for step_secs in (1800, 1800, 1800, 1800, 22 * 3600):
            tick(queue, step_secs)
    times = [int(job.headers["telha-scheduled-at"]) / 1e6 for job in queue.list(kinds="report")]
    assert [datetime.fromtimestamp(at, UTC).strftime("%m-%d %H:%M") for at in times] == expected


@pytest.mark.quick
@pytest.mark.parametrize(
    ("job", "skips_overlap"), [(REPORT, True), (REPORT._replace(unique=Unique("k")), False)], ids=["overlap", "unique"]
)
def test_a_tick_is_skipped_while_the_last_run_is_unfinished(queue, tick, job, skips_overlap):
    set_schedule(queue, ACME, "often", job, every_secs=60, skips_overlap=skips_overlap)
    tick(queue, 60)
    running = queue.lease_next(ACME, "report", worker_id="w")
    tick(queue, 60)
    schedule = get_schedule(queue, ACME, "often")
    assert (schedule.last.job.job_id, schedule.last.outcome) == (running.job_id, "running")
    assert secs(schedule.skipped_at) == 120
    assert str(running.job_id) in schedule.skip_reason
    queue.complete(running)
    tick(queue, 60)
    assert runs(queue) == [60, 180]


@pytest.mark.quick
@pytest.mark.parametrize("lost_at", ["leased", "handled", "settled"])
def test_crashes_neither_repeat_a_tick_nor_end_the_schedule(make_queue, clock, tick, lost_at):
    queue = make_queue(max_attempts=1, max_crashes=1, backoff_base_secs=1, backoff_factor=1, lease_ttl_secs=1)
    set_schedule(queue, ACME, "often", REPORT, every_secs=60, misfire="all")
    for _ in range(3):
        with pytest.raises(WorkerLost):
            tick(queue, 60 - secs(clock()) % 60, lost_at=lost_at)
        clock.advance(2)
        queue.reap_expired()
    tick(queue, 2)
    assert runs(queue) == [60, 120, 180]


@pytest.mark.parametrize("is_applied", [False, True])
def test_a_storage_error_is_retried_under_any_error_rules(queue, tick, monkeypatch, is_applied):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    commit = Transaction.__exit__

    def fail(tx, *error):
        if is_applied:
            commit(tx, *error)
        raise StorageError("the disk failed", outcome="unknown")

    with monkeypatch.context() as patch:
        patch.setattr(Transaction, "__exit__", fail)
        tick(queue, 60, rules=ErrorRules(unknown="dead"))
        for _ in range(6):
            tick(queue, 5, rules=ErrorRules(unknown="dead"))
    assert is_applied or "the disk failed" in get_schedule(queue, ACME, "often").problem
    tick(queue, 5)
    assert runs(queue) == [60]
    assert get_schedule(queue, ACME, "often").problem is None


def test_middleware_does_not_see_schedules(clock, tick):
    def reject(job):
        raise RuntimeError(job.kind)
        yield

    queue = memory_queue(clock=clock)
    set_schedule(queue, ACME, "often", REPORT, every_secs=60)
    tick(queue, 60, middleware=[reject], preset="fail-fast")
    assert runs(queue) == [60]


def test_a_full_backlog_delays_ticks_and_still_allows_a_pause(queue, tick):
    set_schedule(queue, ACME, "often", REPORT, every_secs=60, misfire="all")
    blockers = queue.enqueue_many(ACME, [JobSpec("other")] * 3)
    queue.set_limit("backlog", waiting=3)
    for _ in range(3):
        tick(queue, 60)
    assert "backlog of limit 'backlog' is full" in get_schedule(queue, ACME, "often").problem
    for job in blockers:
        queue.cancel(ACME, job.job_id)
    tick(queue, 5)
    assert runs(queue) == [60, 120]  # as many as fit

    queue.set_limit("backlog", waiting=1)
    assert pause_schedule(queue, ACME, "often").state == "paused"
    assert queue.ready_count(ACME, Exact("telha.schedule")) == 0
    queue.remove_limit("backlog")
    tick(queue, 600)
    resume_schedule(queue, ACME, "often")
    tick(queue, 60)
    assert runs(queue) == [60, 120, 840]


def test_making_its_job_due_does_not_move_a_tick(queue, tick):
    early = set_schedule(queue, ACME, "early", REPORT, every_secs=60)
    set_schedule(queue, ACME, "paused", REPORT, every_secs=60)
    for schedule in (early, pause_schedule(queue, ACME, "paused")):
        queue.reschedule(ACME, schedule.job.job_id, delay_secs=0)
    tick(queue, 10)
    assert runs(queue) == []
    tick(queue, 50)
    tick(queue, 6 * 365 * 86_400 - 60)
    assert runs(queue) == [60, 120]
    assert [schedule.state for schedule in list_schedules(queue)] == ["active", "paused"]


def test_an_app_schedules_its_workflows(clock):
    app = App("unused")

    @app.workflow()
    def ingest(flow: Flow, path: str) -> str:
        return flow.step("upper", str.upper, path)

    with app.testing(clock=clock):
        set_schedule(app.queue, app.scope, "hourly", ingest.spec("inbox"), cron="@hourly")
        clock.advance(3600)
        run_due(app.queue, app.tasks, stored_schedules=True)
        run = get_schedule(app.queue, app.scope, "hourly").last
        assert ingest.handle(run.job.job_id).result(timeout_secs=0) == "INBOX"
