"""Each tick runs once despite key expiry, purging and upgrades, and is completed only if its handler succeeded."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.reports import WorkerSchedule
from telha_queue.tasks.cron import Cron
from telha_queue.testing import run_due
from telha_queue.worker import periodic, task

pytestmark = pytest.mark.quick

DAY_SECS = 86_400
DAY_US = DAY_SECS * 1_000_000
MONDAY_US = 1_898_812_800_000_000  # 2030-03-04


@pytest.fixture(autouse=True)
def _start_on_monday(clock):
    clock.set_us(MONDAY_US)


def recording_task(cron, misfire="one", failures=0, kind="report"):
    """Return a periodic task, and the list to which it appends each tick in days since Monday."""
    days = []

    def report(job):
        days.append((int(job.headers["telha-tick"]) - MONDAY_US) / DAY_US)
        if len(days) <= failures:
            raise ConnectionError("down")

    return periodic(cron, misfire=misfire)(task(kind)(report)), days


@pytest.mark.parametrize("earlier_release_days", [(), (0,), (0, 1, 2), (3, 5), range(6)], ids=str)
def test_tick_runs_once_when_idempotency_keys_expire(make_queue, clock, earlier_release_days):
    queue = make_queue(idempotency_secs=DAY_SECS)
    weekly, days = recording_task("0 0 * * 0")
    tick_us, text = MONDAY_US + 6 * DAY_US, "0 0 * * 0 UTC"
    for day in range(8):
        if day in earlier_release_days:
            headers = {"telha-tick": str(tick_us), "telha-schedule": text}
            key = f"tick {tick_us} of report {text}"
            queue.enqueue(Scope.SYSTEM, "report", not_before=tick_us, idempotency_key=key, headers=headers)
        run_due(queue, [weekly])
        clock.advance(secs=DAY_SECS)
    assert days == [6]
    assert queue.counts()[JobState.COMPLETED] == 1


def test_retry_does_not_repeat_purged_ticks(queue, clock):
    daily, days = recording_task("@daily", "all", failures=1)
    run_due(queue, [daily])
    clock.advance(secs=3 * DAY_SECS)
    done = [job.job_id for job in run_due(queue, [daily]) if job.state == JobState.COMPLETED]
    queue.purge(Scope.SYSTEM, done)
    clock.advance(secs=60)
    run_due(queue, [daily])
    assert days == [1, 2, 3, 1]


@pytest.mark.parametrize("later_cron", ["@daily", "@yearly"])
def test_failing_tick_gets_all_attempts(queue, clock, later_cron):
    daily, days = recording_task("@daily", "none", failures=5)
    run_due(queue, [daily])
    clock.advance(secs=DAY_SECS)
    run_due(queue, [daily])
    for _ in range(4):
        clock.advance(secs=3600)
        [job] = run_due(queue, [periodic(later_cron, misfire="none")(daily)])
    assert (days, job.dead_reason) == ([1] * 5, "attempts")


def test_tick_that_started_on_time_resumes_after_release(queue, clock):
    daily, days = recording_task("@daily", "none")
    run_due(queue, [daily])
    clock.advance(secs=DAY_SECS)
    queue.release(queue.lease_next(Scope.SYSTEM, worker_id="stopping"))
    clock.advance(secs=600)
    run_due(queue, [daily])
    assert days == [1]


@pytest.mark.parametrize(
    ("cron", "reason"),
    [
        ("@daily", "it is 10 min late and misfire is 'none'"),
        ("@yearly", "its schedule is '0 0 * * * UTC', but the task now has '0 0 1 1 * UTC'"),
    ],
)
def test_skipped_tick_is_dead_and_runs_when_retried(queue, clock, cron, reason):
    run_due(queue, [recording_task("@daily")[0]])
    current, days = recording_task(cron, "none")
    clock.advance(secs=DAY_SECS + 600)
    [job] = run_due(queue, [current])
    if cron != "@daily":  # it is first offered to other workers, however late it is
        assert job.state == JobState.PENDING
        clock.advance(secs=60)
        [job] = run_due(queue, [current])
    assert (days, job.state, job.last_error) == ([], JobState.DEAD, f"tick skipped: {reason}")
    queue.retry(job.scope, job.job_id)
    [job] = run_due(queue, [current])
    assert (days, job.state) == ([1], JobState.COMPLETED)


def test_tick_waits_for_a_worker_with_its_schedule(queue, clock):
    daily, days = recording_task("@daily", "none")
    run_due(queue, [daily])
    clock.advance(secs=DAY_SECS)
    run_due(queue, [recording_task("@yearly")[0]])
    clock.advance(secs=5)
    run_due(queue, [daily])
    assert days == [1]


def test_old_release_leaves_a_late_tick_of_the_new_one(queue, clock):
    (old, old_days), (new, new_days) = recording_task("@yearly"), recording_task("@daily")
    run_due(queue, [new])
    clock.advance(secs=DAY_SECS + 3600)
    for release in (old, new):
        run_due(queue, [release])
    assert (old_days, new_days) == ([], [1])


@pytest.mark.parametrize("is_announced", [False, True])
@pytest.mark.parametrize("cron", [None, "@yearly"])
def test_tick_of_a_schedule_that_this_worker_lacks(queue, clock, cron, is_announced):
    run_due(queue, [recording_task("@daily")[0]])
    current, days = recording_task(cron or "@daily")
    if cron is None:
        current.recurrence = None
    [tick] = queue.list()
    for secs in (DAY_SECS, 59, 1):
        clock.advance(secs=secs)
        if is_announced:
            schedules = [WorkerSchedule("report", Scope.SYSTEM, "0 0 * * * UTC")]
            queue.announce_worker(None, worker_id="other", started_at=1, schedules=schedules)
        run_due(queue, [current])
    state = JobState.DEAD if not is_announced else JobState.PENDING if cron else JobState.COMPLETED
    assert (queue.find(tick.job_id).state, days) == (state, [1] if state == JobState.COMPLETED else [])


def test_next_tick_is_enqueued_when_the_clock_trails_the_server(queue, clock, monkeypatch):
    daily, _ = recording_task("@daily")
    run_due(queue, [daily])
    clock.advance(secs=DAY_SECS)
    monkeypatch.setattr(type(queue), "now_us", lambda _: MONDAY_US + DAY_US - 1)
    run_due(queue, [daily])
    assert [job.not_before for job in queue.list(state=JobState.PENDING)] == [MONDAY_US + 2 * DAY_US]


def test_long_key_is_truncated_by_bytes(queue):
    run_due(queue, [recording_task(",".join(map(str, range(60))) + " * * * *", kind="é" * 64)[0]])
    assert queue.counts()[JobState.PENDING] == 1


@pytest.mark.parametrize("text", ["0 0 * * *\n", "0\t0 *\u00a0* *\r\n", "@daily", " @Midnight\n"])
def test_cron_spellings_share_a_schedule(text):
    assert Cron(text, "UTC\n").text == "0 0 * * * UTC"


@pytest.mark.parametrize("text", ["@reboot", "0 0 30 2 *", "0 0 * * *\0", "\ufeff0 0 * * *", 5])
def test_unusable_cron_is_rejected_at_declaration(text):
    with pytest.raises(ConfigError):
        Cron(text)
