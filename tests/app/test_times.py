"""`timedelta` and `datetime` mean the same as the numbers that they replace."""

from datetime import UTC, datetime, timedelta, timezone

import pytest

from telha_queue import App, Flow, Unique
from telha_queue.errors import ConfigError, InvalidArgument, InvalidType, JobFailed, NotEnded
from telha_queue.schedules import edit_schedule, set_schedule
from telha_queue.testing import ManualClock
from telha_queue.worker import Released, Retry, Throttled, periodic

HOUR = timedelta(hours=1)
START = datetime(2030, 1, 1, 2, 0, 0, 1, timezone(2 * HOUR))
START_US, HOUR_US = 1_893_456_000_000_001, 3_600_000_000


def one() -> int:
    return 1


@pytest.mark.quick
def test_options_give_the_same_spec(app: App):
    task = app.task(one)
    modern = task.options(not_before=START, expires_at=START, delay_secs=HOUR, expires_secs=HOUR / 7200)
    plain = task.options(not_before=START_US, expires_at=START_US, delay_secs=3600, expires_secs=0.5)
    assert repr(modern.spec()) == repr(plain.spec())
    with pytest.raises(InvalidType, match="not_before must have a time zone"):
        task.options(not_before=datetime(2030, 1, 1))


def test_worker_and_unique_keys(live_app: App):
    task = live_app.task(one, timeout_secs=HOUR, progress_secs=HOUR)
    record = task.options(unique=Unique.debounce("a", HOUR), delay_secs=2 * HOUR).enqueue().record()
    assert record.not_before == pytest.approx(live_app.queue.now_us() + HOUR_US, abs=HOUR_US / 10)
    once = task.options(unique=Unique("b", until=HOUR), not_before=datetime.now(UTC))
    with live_app.worker(lease_ttl_secs=HOUR, grace_secs=HOUR, timeout_secs=HOUR, lease_grace_secs=HOUR) as worker:
        handle = once.enqueue()
        assert handle.result(HOUR) == 1
        assert list(handle.output(timeout_secs=HOUR)) == []
        assert once.enqueue().job_id == handle.job_id
        assert worker.wait_idle(HOUR)
        assert worker.stop(HOUR)


@pytest.mark.quick
def test_app_settings(tmp_path):
    App(tmp_path, patience_secs=HOUR).task(batch=2, batch_wait_secs=HOUR)(lambda: None)
    with pytest.raises(ConfigError, match="at least 0, not -3600"):
        App(tmp_path, patience_secs=-HOUR)


@pytest.mark.quick
def test_backoff(app: App):
    @app.task(backoff_base_secs=HOUR, backoff_cap_secs=2 * HOUR)
    def fail() -> None:
        raise ConnectionError

    with app.testing(clock=ManualClock(START)):
        handle = fail.enqueue()
        with pytest.raises(NotEnded):
            handle.result(HOUR)
        assert handle.record().not_before == START_US + 3 * HOUR_US


def test_flow(app: App):
    late = app.task(one).options(delay_secs=9 * HOUR)

    @app.workflow
    def pause(flow: Flow, until: datetime) -> None:
        flow.sleep("until", until)
        flow.sleep("past", START)
        flow.sleep("for", HOUR)
        flow.wait("signal", timeout_secs=HOUR)
        flow.gather("late", [late.spec()], partial=True, timeout_secs=HOUR)

    with app.testing(clock=ManualClock(START), replay=True):
        run = pause.enqueue(START + HOUR)
        run.result(5 * HOUR)
        assert [(step.ended_at - START_US) / HOUR_US for step in run.steps()] == [1, 1, 2, 3, 4]
        with pytest.raises(JobFailed, match="must have a time zone"):
            pause.enqueue(datetime(2030, 1, 1)).result(HOUR)


def test_schedules(app: App):
    task = app.task(one)
    with app.testing(clock=ManualClock(START)) as queue:
        spec = task.options(unique=Unique("a", HOUR / 2)).spec()
        set_schedule(queue, app.scope, "hourly", spec, every_secs=HOUR)
        assert [job.kind for job in queue.advance(2 * HOUR)].count("one") == 2
        edit_schedule(queue, app.scope, "hourly", every_secs=2 * HOUR)
        assert [job.kind for job in queue.advance(2 * HOUR)].count("one") == 1
    assert periodic(every_secs=HOUR)(task).task.recurrence.schedule.text == "every 3600 s"


@pytest.mark.parametrize("error", [Retry, Released, Throttled])
def test_delay_until_a_time(error):
    assert error(delay_secs=datetime.now(UTC) + HOUR).delay_secs == pytest.approx(3600, abs=120)
    assert error(delay_secs=datetime.now(UTC) - HOUR).delay_secs == 0
    with pytest.raises(InvalidType, match="delay_secs must have a time zone"):
        error(delay_secs=datetime(2030, 1, 1))


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"expires_at": datetime(2099, 1, 1, tzinfo=UTC)}, r"\(ten years ahead\), not 2099-01-01 00:00:00\+00:00"),
        ({"not_before": datetime(1960, 1, 1, tzinfo=UTC)}, "from 1970 to .*, not 1960-01-01"),
        ({"not_before": datetime(1971, 1, 1, tzinfo=UTC)}, "a datetime must be after March 1973"),
        ({"not_before": 10**18}, "not 1000000000000000000 microseconds since the epoch"),
        ({"not_before": START.date()}, "a datetime with a time zone, not the date 2030-01-01"),
        ({"delay_secs": START}, "a duration, not datetime; for a time, use not_before"),
        ({"expires_at": HOUR}, "a time, not timedelta; for a duration, use expires_secs"),
        ({"delay_secs": -HOUR}, r"not -3600 seconds \(-1 hour\)"),
        ({"expires_secs": timedelta(days=9000)}, r"\(3650 days\), not 777600000 seconds \(9000 days\)"),
    ],
)
def test_errors_about_options_give_dates_and_durations(app: App, options, message):
    with app.testing(), pytest.raises(InvalidArgument, match=message):
        app.task(one).options(**options).enqueue()


@pytest.mark.parametrize("option", ["timeout_secs", "backoff_cap_secs", "batch_wait_secs"])
def test_errors_about_a_task_give_durations(app: App, option):
    with pytest.raises(ConfigError, match=rf"{option} .* \(9000 days\)"):
        app.task(batch=2, **{option: timedelta(days=9000)})(lambda numbers: None)


def test_error_about_a_sleep_gives_its_date(app: App):
    @app.workflow
    def late(flow: Flow) -> None:
        flow.sleep("nap", datetime(2099, 1, 1, tzinfo=UTC))

    with app.testing(), pytest.raises(JobFailed, match="not 2099-01-01"):
        late.enqueue().result(1)
