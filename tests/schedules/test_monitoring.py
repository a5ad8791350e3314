"""Stopped and overdue schedules, in the health check and the metrics."""

from __future__ import annotations

import pytest
from prometheus_client import core

from telha_queue.doctor import schedules
from telha_queue.doctor.checks import diagnose
from telha_queue.doctor.hosts import host_of
from telha_queue.doctor.schedules import survey
from telha_queue.schedules import get_schedule, listing, pause_schedule, resume_schedule, set_schedule
from telha_queue.server.http.queue_metrics import ScheduleMetrics
from telha_queue.testing import memory_queue
from tests.schedules.helpers import ACME, GLOBEX, REPORT

pytestmark = pytest.mark.quick


@pytest.fixture
def queue(clock):
    with memory_queue(clock=clock) as queue:
        set_schedule(queue, ACME, "nightly", REPORT, every_secs=60)
        yield queue


def check(queue, scopes=None):
    return diagnose(host_of(queue, bool, ()), scopes, ["schedules"])[0]


def test_a_stopped_schedule_is_reported_to_its_scope_until_it_is_resumed(queue, clock):
    metrics = ScheduleMetrics(core)

    def values():
        return [family.samples[0].value for family in metrics.collect(queue)]

    assert (check(queue).status, values()) == ("passed", [0, 0])
    queue.cancel(ACME, get_schedule(queue, ACME, "nightly").job.job_id)
    assert check(queue).message == check(queue, [ACME]).message == "stopped: 'nightly' in scope acme"
    assert (check(queue, [GLOBEX]).status, values()) == ("passed", [0, 0])  # cached
    clock.advance(60)
    assert values() == [1, 0]
    resume_schedule(queue, ACME, "nightly")
    assert check(queue).status == "passed"
    clock.advance(90)
    assert values() == [0, 30]


def test_a_tick_is_overdue_without_a_worker_unless_it_is_paused(queue, clock):
    clock.advance(660)
    assert check(queue).status == "passed"
    clock.advance(1)
    assert check(queue).message == "overdue by 10 min 1 s: 'nightly' in scope acme"
    queue.pause(ACME)
    assert check(queue).status == "passed"
    queue.resume(ACME)
    job = pause_schedule(queue, ACME, "nightly").job
    queue.cancel(ACME, job.job_id)
    queue.retry(ACME, job.job_id)  # which makes the job due
    clock.advance(3600)
    assert check(queue).status == "passed"


def test_a_failing_tick_is_overdue(queue, tick):
    queue.set_limit("backlog", waiting=1)
    tick(queue, 60)
    tick(queue, 900)
    assert survey(queue, None) == ([], 900_000_000, (ACME, "nightly"))


def test_a_running_tick_is_not_overdue(queue, clock, monkeypatch):
    monkeypatch.setattr(schedules, "MAX_PAYLOADS", 0)
    clock.advance(60)
    assert queue.lease_next(ACME, worker_id="w")
    assert survey(queue, None).overdue_us == 0


def test_many_schedules_neither_multiply_the_reads_nor_hide_a_waiting_tick(queue, clock, monkeypatch):
    for scope in (ACME, GLOBEX):
        for number in range(5):
            set_schedule(queue, scope, f"hourly {number}", REPORT, every_secs=3600)
    clock.advance(60)
    for name in ("MAX_JOBS", "MAX_PAYLOADS"):
        monkeypatch.setattr(schedules, name, 2)
    monkeypatch.setattr(listing, "MAX_BATCH_JOBS", 1)
    edited = set_schedule(queue, ACME, "nightly", REPORT, every_secs=120)  # now behind the others
    clock.advance(100)
    assert survey(queue, None) == ([], queue.now_us() - edited.next_at, None)

    reads, read = [], schedules.read_bounded_record
    monkeypatch.setattr(schedules, "MAX_JOBS", 100)
    monkeypatch.setattr(schedules, "read_bounded_record", lambda job: reads.append(job) or read(job))
    clock.advance(3600)
    for job in queue.lease_many(None, n=20, worker_id="w"):
        queue.fail(job, "no room")
    assert survey(queue, None).overdue_us > 0
    assert len(reads) == 2
