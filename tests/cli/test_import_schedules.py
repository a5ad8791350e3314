"""A restore followed by an import: what happens to schedules, and the warnings about everything else."""

from __future__ import annotations

import json

import pytest

from telha_queue import JobSpec, Queue, QueueConfig
from telha_queue.schedules import (
    edit_schedule,
    list_schedules,
    pause_schedule,
    remove_schedule,
    resume_schedule,
    set_schedule,
)
from telha_queue.schedules.record import ScheduleRecord
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from telha_queue.testing import run_due
from tests.cli.conftest import ACME

OLD, NEW = JobSpec("report", b"old"), JobSpec("report", b"new")


@pytest.fixture
def target(tmp_path):
    return tmp_path / "restored"


@pytest.fixture
def open_target(target, clock):
    return lambda: Queue.open(target, QueueConfig(durability="os"), clock)


@pytest.fixture
def restore(telha, path, target, tmp_path, clock):
    def run():
        telha("snapshot", path, tmp_path / "snapshot")
        clock.advance(1)
        return telha("restore", tmp_path / "snapshot", target)

    return run


@pytest.fixture
def carry_over(telha, target):
    """Import the schedules of the queue into the target."""

    def run(*options):
        lines = telha("jobs", "export", "--kind", "telha.schedule").stdout_bytes
        result = telha("jobs", "enqueue", "--jsonl", "-", *(options or ("--path", target)), stdin=lines)
        assert result.exit_code == 0, result.stderr
        return result

    return run


def summary(queue):
    return {each.name: (each.state, each.definition, each.next_at) for each in list_schedules(queue)}


def tick(queue, clock):
    clock.advance(60)
    run_due(queue, [], stored_schedules=True)


def test_later_changes_are_applied_once(open_queue, open_target, restore, carry_over, clock, target):
    with open_queue() as queue:
        for name in ("paused", "resumed", "edited", "retimed", "ticked", "removed", "revived", "idle"):
            set_schedule(queue, ACME, name, OLD, every_secs=60)
        pause_schedule(queue, ACME, "resumed")
        pause_schedule(queue, ACME, "idle")
        queue.cancel(ACME, next(each.job.job_id for each in list_schedules(queue) if each.name == "revived"))
    warning = restore().stderr
    assert all(word in warning for word in ("signals", "cancellations", "schedules", "limits", "pauses", "settings"))
    with open_queue() as queue:
        pause_schedule(queue, ACME, "paused")
        resume_schedule(queue, ACME, "resumed")
        resume_schedule(queue, ACME, "revived")
        edit_schedule(queue, ACME, "edited", NEW)
        edit_schedule(queue, ACME, "retimed", every_secs=3600)
        set_schedule(queue, ACME, "added", NEW, every_secs=60)
        remove_schedule(queue, ACME, "removed")
        tick(queue, clock)
        expected = summary(queue)
    with open_target() as queue:
        before = summary(queue)
    carry_over("--path", target, "--dry-run")
    with open_target() as queue:
        assert summary(queue) == before
    first, second = carry_over(), carry_over()
    assert (first.stdout, first.stderr) == ("1 created, 7 already existed, 0 rejected; 6 schedules updated\n", "")
    assert (second.stdout, second.stderr) == ("0 created, 8 already existed, 0 rejected\n", "")
    with open_target() as queue:
        assert summary(queue) == expected | {"removed": before["removed"]}


@pytest.mark.quick
def test_a_tick_is_not_a_change(open_queue, open_target, restore, carry_over, clock):
    with open_queue() as queue:
        for name in ("here", "there", "stopped"):
            set_schedule(queue, ACME, name, OLD, every_secs=60)
    restore()
    with open_queue() as source, open_target() as queue:
        edit_schedule(source, ACME, "there", NEW)
        edit_schedule(source, ACME, "stopped", NEW)
        clock.advance(1)
        edit_schedule(queue, ACME, "here", NEW)
        queue.cancel(ACME, list_schedules(queue)[1].job.job_id)
        tick(source, clock)
        tick(queue, clock)
        tick(queue, clock)
        before = summary(queue)
    warnings = carry_over().stderr.splitlines()
    assert sorted(line.split("'")[1] for line in warnings) == ["here", "stopped"]
    with open_target() as queue:
        assert summary(queue) == before | {"there": before["here"]}  # the new definition, and the later tick


def test_schedules_without_a_time_of_change(open_queue, open_target, restore, carry_over, clock, monkeypatch):
    monkeypatch.setattr(ScheduleRecord, "after_change", lambda record, now_us: record)  # as in release 0.2.0
    with open_queue() as queue:
        for name in ("edited", "paused"):
            set_schedule(queue, ACME, name, OLD, every_secs=60)
    restore()
    with open_queue() as source, open_target() as queue:
        pause_schedule(source, ACME, "paused")
        edit_schedule(queue, ACME, "edited", NEW)
        tick(source, clock)
    assert "'edited' in scope acme was not updated" in carry_over().stderr
    with open_target() as queue:
        edited, paused = list_schedules(queue)
    assert (edited.definition.job.payload, paused.state) == (b"new", "paused")


@pytest.mark.parametrize("step", [1, -1])
def test_the_newest_of_several_lines_wins(telha, open_queue, open_target, clock, target, step):
    exports = []
    for job in (OLD, NEW):
        clock.advance(1)
        with open_queue() as queue:
            set_schedule(queue, ACME, "nightly", job, every_secs=60)
        exports.append(telha("jobs", "export").stdout_bytes)
    telha("jobs", "enqueue", "--jsonl", "-", "--path", target, "--create", stdin=b"".join(exports[::step]))
    with open_target() as queue:
        assert (len(queue.list()), list_schedules(queue)[0].definition.job.payload) == (1, b"new")


def test_a_full_backlog_admits_a_pause(open_queue, open_target, restore, carry_over):
    with open_queue() as queue:
        set_schedule(queue, ACME, "nightly", OLD, every_secs=60)
        queue.enqueue(ACME, "mail")
        queue.set_limit("backlog", waiting=1)
    restore()
    with open_queue() as queue:
        pause_schedule(queue, ACME, "nightly")
    carry_over()
    with open_target() as queue:
        assert list_schedules(queue)[0].state == "paused"


def test_an_update_requires_the_permissions_of_an_edit(open_queue, open_target, restore, carry_over, target):
    with open_queue() as queue:
        set_schedule(queue, ACME, "nightly", OLD, every_secs=60)
    restore()
    with open_queue() as queue:
        pause_schedule(queue, ACME, "nightly")
    with open_target() as queue, Server(queue, target, ServerSettings(grpc="127.0.0.1:0", http=None)) as server:
        permissions = []
        for permission in (Permission.ENQUEUE, Permission.READ, Permission.WRITE):
            permissions.append(permission)
            token = Tokens(target).create(permission.name, [ACME], permissions)
            with pytest.MonkeyPatch.context() as patch:
                patch.setenv("TELHA_TOKEN", token)
                result = carry_over("--server", server.listeners[0].address, "--json")
            may_edit = permission is Permission.WRITE
            assert ("was not updated" in result.stderr) != may_edit
            assert json.loads(result.stdout).get("schedules_updated") == (1 if may_edit else None)
            assert list_schedules(queue)[0].state == ("paused" if may_edit else "active")


def test_an_export_warns_of_lost_order_and_rules(telha, open_queue):
    with open_queue() as queue:
        for kind in ("charge", "ship"):
            queue.enqueue(ACME, kind, group="42")
    assert "warning" not in telha("jobs", "export", "--newest").stderr
    with open_queue() as queue:
        queue.set_limit("steps", by="group", running=1, ordered=True)
        queue.pause(kind="mail")
    telha("config", "set", "max_attempts=7")
    warnings = telha("jobs", "export").stderr
    assert ("order" in warnings, "omits the queue's pauses, limits and stored settings;" in warnings) == (False, True)
    assert "the order of 2 jobs" in telha("jobs", "export", "--newest").stderr
    with open_queue() as queue:
        queue.fail(queue.lease_next(ACME, worker_id="w"), "gateway timeout")
    assert "the order of 1 job " in telha("jobs", "export").stderr
    assert "warning" not in telha("jobs", "export", "--state", "dead").stderr
