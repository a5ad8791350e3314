"""Periodic tasks: schedules, one job per tick, and misfire policies."""

from __future__ import annotations

from datetime import UTC, datetime
from itertools import islice

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.tasks.cron import Cron, Interval
from telha_queue.testing import ManualClock
from telha_queue.worker import JSON, Job, periodic, task
from telha_queue.worker.execution.inline import run_due

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
MINUTE_US = 60_000_000


def parse_us(text: str) -> int:
    return int(datetime.fromisoformat(text).timestamp()) * 1_000_000


def next_ticks(schedule, after: str, n: int = 4) -> list[str]:
    ticks = islice(schedule.after(parse_us(after)), n)
    return [datetime.fromtimestamp(tick / 1e6, UTC).isoformat()[:16] for tick in ticks]


def five_minute_task(misfire: str = "one"):
    runs = []

    @periodic("*/5 * * * *", misfire=misfire)
    @task("tidy")
    def tidy(job: Job) -> None:
        runs.append(int(job.headers["telha-tick"]))

    return tidy, runs


def test_multiple_workers_create_one_job_per_tick(queue, clock, start_worker, wait_until):
    clock.set_us(parse_us("2026-06-01T12:02:00+00:00"))
    tidy, runs = five_minute_task()
    for _ in range(3):
        start_worker(tidy)
    for tick in range(1, 11):
        wait_until(lambda tick=tick: queue.counts()[JobState.PENDING] == 1)
        clock.advance(secs=300)
        wait_until(lambda tick=tick: queue.counts()[JobState.COMPLETED] == tick)
    assert runs == [parse_us("2026-06-01T12:05:00+00:00") + n * 5 * MINUTE_US for n in range(10)]


@pytest.mark.parametrize(
    ("misfire", "first_run"),
    [("one", [0]), ("all", [0, 1, 2, 3]), ("none", [])],
)
def test_misfire_policy_handles_missed_ticks(queue, clock, misfire, first_run):
    start = parse_us("2026-06-01T12:00:00+00:00")
    clock.set_us(start)
    tidy, runs = five_minute_task(misfire)
    run_due(queue, [tidy])
    assert runs == []
    clock.set_us(start + 21 * MINUTE_US)  # ticks of 12:05, 12:10, 12:15 and 12:20 have passed
    run_due(queue, [tidy])
    assert runs == [start + (5 + 5 * n) * MINUTE_US for n in first_run]
    clock.set_us(start + 26 * MINUTE_US)
    run_due(queue, [tidy])
    assert runs[len(first_run) :] == [start + 25 * MINUTE_US]


def test_tick_over_a_minute_late_is_missed(queue, clock):
    start = parse_us("2026-06-01T12:00:00+00:00")
    clock.set_us(start)
    tidy, runs = five_minute_task("none")
    run_due(queue, [tidy])
    clock.set_us(start + 7 * MINUTE_US)
    run_due(queue, [tidy])
    assert runs == []


def test_tick_survives_restart(queue, clock, reopen):
    clock.set_us(parse_us("2026-06-01T12:02:00+00:00"))
    tidy, runs = five_minute_task()
    run_due(queue, [tidy])
    queue = reopen(queue)
    clock.advance(secs=180)
    run_due(queue, [tidy])
    assert len(runs) == 1


def test_tick_of_changed_schedule_is_skipped(queue, clock):
    clock.set_us(parse_us("2026-06-01T12:02:00+00:00"))
    tidy, runs = five_minute_task()
    run_due(queue, [tidy])
    hourly = periodic("0 * * * *")(task("tidy")(lambda job: runs.append(job.headers["telha-schedule"])))
    clock.set_us(parse_us("2026-06-01T13:00:00+00:00"))
    run_due(queue, [hourly])  # skips the old 12:05 tick and schedules 14:00
    clock.set_us(parse_us("2026-06-01T14:00:00+00:00"))
    run_due(queue, [hourly])
    assert runs == ["0 * * * * UTC"]


def test_failed_tick_is_retried_and_next_tick_runs(queue, clock):
    runs = []

    @periodic(every_secs=60)
    @task("x", max_attempts=2)
    def x(job: Job) -> None:
        runs.append((job.headers["telha-tick"], job.attempt))
        raise ValueError

    run_due(queue, [x])
    clock.advance(secs=60)
    run_due(queue, [x])
    clock.advance(secs=60)
    run_due(queue, [x])
    first, second, third = sorted(runs)
    assert first[0] == second[0] != third[0]
    assert (first[1], second[1], third[1]) == (1, 2, 1)


def test_manually_enqueued_job_runs_immediately(queue, clock):
    seen = []

    @periodic(every_secs=3600)
    @task("x")
    def x(job: Job) -> None:
        seen.append(dict(job.headers))

    x.enqueue(queue, Scope.SYSTEM)
    run_due(queue, [x])
    assert seen == [{}]


def test_cron_across_daylight_saving_changes():
    berlin = Cron("30 2 * * *", "Europe/Berlin")
    assert next_ticks(berlin, "2026-03-28T00:00:00+00:00", 3) == [
        "2026-03-28T01:30",
        "2026-03-29T01:00",
        "2026-03-30T00:30",
    ]
    assert next_ticks(berlin, "2026-10-24T00:00:00+00:00", 3) == [
        "2026-10-24T00:30",
        "2026-10-25T00:30",
        "2026-10-26T01:30",
    ]
    half_hourly = Cron("*/30 * * * *", "Europe/Berlin")
    assert next_ticks(half_hourly, "2026-10-25T00:00:00+00:00") == [
        "2026-10-25T00:30", "2026-10-25T01:00", "2026-10-25T01:30", "2026-10-25T02:00",
    ]  # fmt: skip


def test_interval_is_aligned_to_epoch():
    assert list(islice(Interval(60).after(59 * 1_000_000), 2)) == [60_000_000, 120_000_000]
    assert next(Interval(60).after(60_000_000)) == 120_000_000


@pytest.mark.parametrize(
    "settings",
    [
        {},
        {"cron": "* * *"},
        {"cron": "61 * * * *"},
        {"cron": "* * * * *", "every_secs": 5},
        {"every_secs": 0},
        {"every_secs": float("nan")},
        {"cron": "* * * * *", "zone": "Europe/Atlantis"},
        {"cron": "* * * * *", "misfire": "some"},
    ],
    ids=str,
)
def test_invalid_schedule_is_rejected(settings):
    with pytest.raises(ConfigError):
        periodic(**settings)


def test_periodic_task_uses_default_arguments(queue, clock):
    seen = []

    @periodic(every_secs=60)
    @task("x", codec=JSON)
    def x(job: Job, days: int = 30) -> None:
        seen.append(days)

    run_due(queue, [x])
    clock.advance(secs=60)
    run_due(queue, [x])
    assert seen == [30]
    with pytest.raises(ConfigError, match="defaults"):
        periodic(every_secs=60)(task("y", codec=JSON)(lambda job, days: None))


def test_periodic_requires_task_decorator():
    with pytest.raises(ConfigError, match="above"):
        periodic("* * * * *")(lambda job: None)


def test_clock_rollback_does_not_repeat_tick(queue, clock: ManualClock):
    clock.set_us(parse_us("2026-06-01T12:04:00+00:00"))
    tidy, runs = five_minute_task()
    run_due(queue, [tidy])
    clock.set_us(parse_us("2026-06-01T12:05:00+00:00"))
    run_due(queue, [tidy])
    clock.set_us(parse_us("2026-06-01T11:00:00+00:00"))
    run_due(queue, [tidy])
    clock.set_us(parse_us("2026-06-01T12:10:00+00:00"))
    run_due(queue, [tidy])
    assert runs == [parse_us("2026-06-01T12:05:00+00:00"), parse_us("2026-06-01T12:10:00+00:00")]
