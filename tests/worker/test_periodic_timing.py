"""A timing that would not mean what it says is refused."""

from __future__ import annotations

from itertools import islice

import pytest

from telha_queue import JobSpec, Scope
from telha_queue.errors import ConfigError, InvalidArgument
from telha_queue.schedules import edit_schedule, list_schedules, pause_schedule, resume_schedule, set_schedule
from telha_queue.schedules.record import Definition, ScheduleRecord
from telha_queue.tasks.cron import Cron
from telha_queue.testing import START_US, ManualClock, memory_queue, run_due
from telha_queue.worker import periodic, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_interval_has_no_zone():
    with pytest.raises(ConfigError, match="remove the zone 'Europe/Berlin'"):
        periodic(every_secs=86_400, zone="Europe/Berlin")


@pytest.mark.parametrize(
    ("cron", "field"),
    [
        ("*/61 * * * * *", "second"),
        ("*/120 * * * *", "minute"),
        ("5,0-59/90 * * * *", "minute"),
        ("0 */48 * * *", "hour"),
        ("0 0 */45 * *", "day"),
        ("0 0 1 */18 *", "month"),
        ("0 0 * * MON/14", "weekday"),
    ],
)
def test_step_beyond_its_field_is_refused(cron, field):
    message = f"in its {field} field.* every_secs"
    with pytest.raises(ConfigError, match=message):
        periodic(cron)
    with memory_queue() as queue:
        with pytest.raises(InvalidArgument, match=message):
            set_schedule(queue, ACME, "digest", JobSpec("digest"), cron=cron)
        assert queue.list() == []


@pytest.mark.parametrize(
    ("cron", "same"),
    [
        ("*/60 */24 * * *", "@daily"),
        ("0 0 * * SAT-SUN", "0 0 * * 6,0"),
        ("0 0 * * tue,fri-sun ", "0 0 * * 2,5,6,0"),
        ("0 0 * * 6-0", "0 0 * * 6,0"),
        ("0 0 * * SUN-SUN", "0 0 * * 0"),
        ("0 0 * * 1-03", "0 0 * * 1,2,3"),
    ],
)
def test_accepted_spelling(cron, same):
    periodic(cron)
    assert [*islice(Cron(cron).after(START_US), 10)] == [*islice(Cron(same).after(START_US), 10)]


def test_stored_schedule_with_such_a_step_keeps_running():
    clock, digest = ManualClock(), task("digest")(lambda job: None)
    record = ScheduleRecord("digest", Definition(digest.spec(), "*/120 * * * *"), START_US)
    with memory_queue(clock=clock) as queue:
        queue.enqueue_many(ACME, [record.spec(START_US)])
        run_due(queue, [digest], stored_schedules=True)
        pause_schedule(queue, ACME, "digest")
        resume_schedule(queue, ACME, "digest")
        edit_schedule(queue, ACME, "digest", misfire="all")
        with pytest.raises(InvalidArgument, match="step 180"):
            edit_schedule(queue, ACME, "digest", cron="*/180 * * * *")
        clock.advance(3600)
        run_due(queue, [digest], stored_schedules=True)
        assert len(queue.list(kinds="digest")) == 2
        assert [each.state for each in list_schedules(queue, ACME)] == ["active"]
