"""A worker's announcements, and the schedules that monitors derive from them."""

import logging
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import datetime

import pytest

from telha_queue import Scope
from telha_queue.errors import PermissionDenied, ServerUnreachable
from telha_queue.render import schedules as render
from telha_queue.render.schedules import schedules
from telha_queue.render.text import microseconds
from telha_queue.render.workers import UNSERVED_AFTER_SECS, lacks_worker, unserved_kinds
from telha_queue.tasks.cron import Cron, Interval, ticks_around
from telha_queue.testing import ManualClock, memory_queue, run_due
from telha_queue.worker import Job, Permanent, Worker, periodic, task
from telha_queue.worker.monitoring import announcer
from telha_queue.worker.processes import memory_limit

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
MINUTE_US = 60_000_000
START_US = 1_800_000_000_000_000


@pytest.fixture
def clock():
    return ManualClock(START_US + 1_000_000)


@pytest.fixture
def frequent_heartbeats(monkeypatch):
    monkeypatch.setattr(announcer, "WORKER_HEARTBEAT_SECS", 0.01)


@pytest.fixture
def memory(clock):
    with memory_queue(clock=clock) as queue:
        yield queue


@pytest.fixture
def start_in_memory(memory):
    """Like `start_worker`, for tests that do not depend on the engine."""
    with ExitStack() as stack:
        yield lambda *tasks: stack.enter_context(Worker(memory, tasks=tasks))


@task("mail")
def mail(job: Job) -> None: ...


def every_minute(handler=lambda job: None, **options):
    return periodic(**{"every_secs": 60, **options})(task("sweep")(handler))


def test_worker_is_listed_while_idle_and_busy_until_it_stops(queue, start_worker, wait_until, frequent_heartbeats):
    finish = threading.Event()
    slow = task("slow")(lambda job: finish.wait())
    worker = start_worker(slow, mail, scope=ACME, concurrency=3, worker_id="w")
    wait_until(queue.workers)
    [idle] = queue.workers()
    assert idle[:6] == ("w", ACME, ("mail", "slow"), 3, 0, queue.now_us())
    assert not idle.serves("mailbox")
    slow.enqueue(queue, ACME)
    wait_until(lambda: queue.workers()[0].running == 1)
    finish.set()
    worker.stop()
    wait_until(lambda: not queue.workers())


@pytest.mark.parametrize("cause", ["stop", "max_jobs", pytest.param("memory", marks=pytest.mark.linux)])
def test_draining_worker_is_listed_but_serves_no_kind(
    queue, clock, wait_until, frequent_heartbeats, monkeypatch, cause
):
    sizes, finish = {"self": 1}, threading.Event()
    monkeypatch.setattr(memory_limit, "resident_bytes", sizes.get)
    monkeypatch.setattr("telha_queue.worker.lifecycle.run_loop._HEALTH_CHECK_SECS", 0.01)
    slow = task("slow")(lambda job: finish.wait())
    worker = Worker(queue, tasks=[slow, mail], concurrency=1, max_memory_bytes=2**30 if cause == "memory" else None)
    slow.enqueue(queue, ACME)
    with ThreadPoolExecutor() as pool, ExitStack() as cleanup:
        cleanup.callback(worker.stop)
        cleanup.callback(finish.set)
        pool.submit(worker.run, max_jobs=1 if cause == "max_jobs" else None)
        wait_until(lambda: any(each.running for each in queue.workers()))
        sizes["self"] = 2**31
        if cause == "stop":
            pool.submit(worker.stop)
        wait_until(lambda: queue.workers()[0].kinds == ("telha.draining",))
        slow.enqueue(queue, ACME)
        mail.enqueue(queue, ACME)
        clock.advance(secs=UNSERVED_AFTER_SECS + 1)
        assert sorted(each.kind for each in unserved_kinds(queue)) == ["mail", "slow"]
        assert lacks_worker(queue, ACME, "slow")
        assert queue.workers()[0].running == 1


@pytest.mark.parametrize(
    ("error", "warnings"),
    [(ServerUnreachable("down"), 0), (PermissionDenied("no"), 1)],
)
def test_failed_announcements_are_retried_and_harm_no_job(
    memory, start_in_memory, wait_until, frequent_heartbeats, monkeypatch, caplog, error, warnings
):
    attempts = []

    def fail(*args):
        attempts.append(args)
        raise error

    with monkeypatch.context() as patch:
        patch.setattr(memory._engine, "announce_worker", fail)
        worker = start_in_memory(mail)
        wait_until(lambda: len(attempts) > 2)
        mail.enqueue(memory, ACME)
        assert worker.wait_idle()
    assert worker.is_healthy
    assert worker.counters.total("completed") == 1
    assert sum(record.levelno >= logging.WARNING for record in caplog.records) == warnings
    wait_until(memory.workers)


def test_blocked_announcement_delays_neither_jobs_nor_shutdown(memory, start_in_memory, monkeypatch):
    unblock = threading.Event()
    monkeypatch.setattr(announcer, "_WITHDRAW_TIMEOUT_SECS", 0.01)
    monkeypatch.setattr(memory._engine, "announce_worker", lambda *args: unblock.wait())
    worker = start_in_memory(mail)
    mail.enqueue(memory, ACME)
    assert worker.wait_idle()
    assert worker.stop()
    assert worker.counters.total("completed") == 1
    unblock.set()


def test_last_run_survives_a_restart_in_a_busy_queue(queue, clock, start_worker, wait_until, monkeypatch):
    monkeypatch.setattr(render, "SAMPLED_JOBS", 1)
    queue.enqueue(ACME, "backlog", priority=0)
    sweep = every_minute()
    worker = start_worker(sweep, scope=ACME)
    assert worker.wait_idle()
    wait_until(queue.workers)
    [status] = schedules(queue)
    assert status[:5] == ("sweep", ACME, "every 60 s", 1, START_US + MINUTE_US)
    assert status.last is None
    tick = status.next_job

    clock.advance(secs=60)
    assert worker.wait_idle()
    worker.stop()
    clock.advance(secs=1)
    mail.enqueue(queue, ACME)
    run_due(queue, [mail])
    start_worker(sweep, scope=ACME)
    wait_until(queue.workers)
    [status] = schedules(queue, ACME)
    assert (status.last.job.job_id, status.last.outcome) == (tick.job_id, "completed")
    assert status.last.at == START_US + MINUTE_US + 1_000_000
    assert status.next_at == status.next_job.not_before == START_US + 2 * MINUTE_US
    assert schedules(queue, GLOBEX) == []


def test_late_run_is_announced_without_waiting_for_a_heartbeat(memory, clock, start_in_memory, wait_until, monkeypatch):
    monkeypatch.setattr(announcer, "WORKER_HEARTBEAT_SECS", 3600)
    sweep = every_minute()
    run_due(memory, [sweep])
    memory.pause(kind="sweep")
    clock.advance(secs=600)
    worker = start_in_memory(sweep)
    wait_until(memory.workers)
    assert START_US + MINUTE_US not in memory.workers()[0].schedules[0].ticks
    memory.resume(kind="sweep")
    assert worker.wait_idle()
    wait_until(lambda: START_US + MINUTE_US in memory.workers()[0].schedules[0].ticks)
    monkeypatch.setattr(render, "SAMPLED_JOBS", 1)
    clock.advance(secs=1)
    mail.enqueue(memory, ACME)
    run_due(memory, [mail])
    assert schedules(memory)[0].last.job.headers["telha-tick"] == str(START_US + MINUTE_US)


def test_schedule_without_a_worker_is_found_by_its_jobs(queue, clock):
    sweep = every_minute()
    run_due(queue, [sweep])
    clock.advance(secs=600)
    [ran] = run_due(queue, [sweep])
    clock.advance(secs=119)
    [status] = schedules(queue)
    assert (status.workers, status.last.job.job_id) == (0, ran.job_id)
    assert render.next_label(status.next_at, clock()) == "overdue by 1 min"
    assert render.last_label(status.last, clock()) == "completed, 1 min 59 s ago"


@pytest.mark.parametrize(
    ("error", "misfire", "outcome"),
    [(Permanent("no"), "one", "failed"), (OSError("again"), "one", "retrying"), (None, "none", "skipped")],
)
def test_outcome_of_last_run(memory, clock, error, misfire, outcome):
    seen = []

    def handler(job):
        seen.append(schedules(memory)[0].last.outcome)
        raise error

    sweep = every_minute(handler, misfire=misfire)
    run_due(memory, [sweep])
    clock.advance(secs=600)
    run_due(memory, [sweep])
    [status] = schedules(memory)
    assert (status.last.outcome, status.next_at) == (outcome, START_US + 11 * MINUTE_US)
    assert seen == ([] if error is None else ["running"])


def test_cancelled_tick_is_neither_next_nor_last_until_its_time(memory, clock, start_in_memory, wait_until):
    worker = start_in_memory(every_minute())
    assert worker.wait_idle()
    wait_until(memory.workers)
    [announced] = memory.workers()
    worker.stop()
    [tick] = memory.list()
    memory.cancel(tick.scope, tick.job_id)
    for next_run, last in ((2, None), (2, "cancelled")):
        memory.announce_worker(None, worker_id="w", started_at=0, schedules=announced.schedules)
        [status] = schedules(memory)
        assert (status.next_at, status.last and status.last.outcome) == (START_US + next_run * MINUTE_US, last)
        clock.advance(secs=60)


def test_replaced_schedules_and_malformed_headers_are_ignored(memory, start_in_memory, wait_until):
    run_due(memory, [every_minute(every_secs=86_400)])
    for tick in ("soon", "", "9" * 40):
        memory.enqueue(ACME, "other", headers={"telha-schedule": "x", "telha-tick": tick})
    start_in_memory(every_minute())
    wait_until(memory.workers)
    assert [status.schedule for status in schedules(memory)] == ["every 60 s"]


@pytest.mark.parametrize(
    ("schedule", "at", "expected"),
    [
        (Interval(3600), "2027-01-01T10:00", ["2027-01-01T10:00", "2027-01-01T11:00", "2027-01-01T12:00"]),
        (Cron("0 0 29 2 *"), "2027-01-01", ["2024-02-29", "2028-02-29", "2032-02-29"]),
        (Cron("0 0 29 2 *"), "1971-01-01", ["1970-01-01", "1972-02-29", "1976-02-29"]),
        (
            Cron("30 2 * * *", "Europe/Berlin"),  # 02:30 does not exist on that day
            "2027-03-28T12:00",
            ["2027-03-28T01:00", "2027-03-29T00:30", "2027-03-30T00:30"],
        ),
    ],
)
def test_ticks_around(schedule, at, expected):
    at_us, *expected_us = (microseconds(datetime.fromisoformat(text)) for text in (at, *expected))
    assert [*ticks_around(schedule, at_us)] == expected_us
