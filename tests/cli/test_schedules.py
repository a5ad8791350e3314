"""`telha schedules`, and stored schedules in the other commands."""

from __future__ import annotations

import json

import pytest

from telha_queue import Exact, JobSpec, Queue
from telha_queue.schedules import list_schedules, pause_schedule, remove_schedule, set_schedule
from telha_queue.testing import run_due
from telha_queue.worker import periodic, task
from tests.cli.conftest import ACME
from tests.polling import wait_until

NIGHTLY = ("nightly", "--scope", "acme")


def test_the_life_of_a_schedule(telha, open_queue):
    options = ("--cron", "0 2 * * *", "--zone", "Europe/Berlin", "--header", "a=b=c", "--skip-overlap", "--create")
    added = telha("schedules", "add", *NIGHTLY, "report", *options, "--payload-file", "-", stdin=b"\xff")
    assert added.stdout.splitlines()[1].split()[:4] == ["nightly", "acme", "report", "in"]
    assert "no live worker runs the stored schedules of scope acme" in added.stderr
    assert telha("schedules", "add", *NIGHTLY, "other", "--every", "1h").exit_code == 1

    edited = json.loads(telha("schedules", "edit", *NIGHTLY, "--every", "15m", "--priority", 0, "--json").stdout)
    definition, job = edited["definition"], edited["definition"]["job"]
    assert (definition["cron"], definition["every_secs"], definition["skips_overlap"]) == (None, 900, True)
    assert (job["priority"], job["headers"], job["payload_base64"]) == (0, {"a": "b=c"}, "/w==")
    job_id = telha("schedules", "run", *NIGHTLY).stdout.strip()
    assert "paused" in telha("schedules", "pause", *NIGHTLY).stdout
    listed = telha("schedules")
    assert all(part in listed.stdout for part in ("paused", "every 900 s", "last run: waiting", job_id))
    assert listed.stderr == ""
    assert "paused" in telha("schedules", "add", *NIGHTLY, "other", "--every", "1h", "--replace").stdout
    telha("schedules", "resume", *NIGHTLY)
    [stored] = json.loads(telha("schedules", "--json").stdout)["stored"]
    assert (stored["state"], stored["definition"]["job"]["kind"], stored["workers"]) == ("active", "other", 0)

    assert telha("schedules", "remove", *NIGHTLY).stdout == "removed: nightly\n"
    missing = telha("schedules", "show", *NIGHTLY)
    message = "scope acme has no stored schedule named 'nightly'; telha schedules lists the names"
    assert (missing.exit_code, missing.stderr) == (1, f"telha: {message}\n")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("add", "x", "k"), "pass --cron or --every, as in"),
        (("add", "x", "k", "--cron", "@daily", "--every", "1h"), "not both"),
        (("add", "x", "k", "--cron", "0 25 * * *"), "invalid cron expression"),
        (("edit", "x", "--header", "a=1", "--header", "a=2"), "the header 'a' is given more than once"),
        (("edit", "x"), "nothing to change"),
    ],
)
def test_invalid_usage(telha, open_queue, arguments, message):
    open_queue().close()
    result = telha("schedules", *arguments)
    assert (result.exit_code, message in result.stderr) == (2, True)


@pytest.mark.quick
def test_a_missing_schedule_is_explained(telha, open_queue):
    telha("schedules", "add", *NIGHTLY, "report", "--every", "1h", "--create")
    with open_queue() as queue:
        run_due(queue, [periodic("@yearly")(task("sweep")(lambda job: None))])
    assert telha("schedules", "pause", "nightly").stderr.endswith("; scope acme has one, so pass --scope\n")
    result = telha("schedules", "run", "sweep")
    assert (result.exit_code, "it is a periodic task" in result.stderr) == (1, True)


@pytest.mark.quick
def test_a_bulk_cancel_skips_schedules(telha):
    telha("schedules", "add", *NIGHTLY, "report", "--every", "1h", "--create")
    for options in (["--dry-run"], []):
        assert "1 skipped because they are stored schedules" in telha("jobs", "cancel", "--all", *options).stdout
    assert "stopped" not in telha("schedules").stdout


@pytest.mark.parametrize("way", ["export", "snapshot", "copy"])
def test_schedules_move_with_the_queue(telha, open_queue, clock, path, tmp_path, request, way):
    def summary(queue):
        return [(each.scope, each.name, each.state, each.definition, each.next_at) for each in list_schedules(queue)]

    with open_queue() as queue:
        for name in ("active", "paused", "removed"):
            set_schedule(queue, ACME, name, JobSpec("report", b"\xff\n"), every_secs=60)
        clock.advance(60)
        with pytest.MonkeyPatch.context() as patch:  # as for a worker that may not purge
            patch.setattr("telha_queue.schedules.stored_schedules.purge_previous", lambda *arguments: None)
            run_due(queue, [], stored_schedules=True)
            clock.advance(60)
            run_due(queue, [], stored_schedules=True)
        pause_schedule(queue, ACME, "paused")
        remove_schedule(queue, ACME, "removed")
        expected = summary(queue)
    target, middle = tmp_path / "target", tmp_path / "middle"
    if way == "export":
        steps = [
            ("jobs", "export", "--output", middle),
            ("jobs", "enqueue", "--jsonl", middle, "--path", target, "--create"),
        ]
    elif way == "snapshot":
        steps = [("snapshot", path, middle), ("restore", middle, target)]
    else:
        url = request.getfixturevalue("postgres_url")
        steps = [("copy", path, url), ("copy", url, target)]
    for step in steps:
        result = telha(*step)
        assert result.exit_code == 0, result.stderr
    with Queue.open(target) as queue:
        assert summary(queue) == expected
        run_due(queue, [], stored_schedules=True)
        assert len(queue.list(kinds="report")) == 7


@pytest.mark.parametrize("flags", [(), ("--no-stored-schedules",)])
def test_the_worker_command_runs_them_by_default(telha_process, path, tmp_path, flags):
    (tmp_path / "tasks.py").write_text(
        "from telha_queue.worker import task\n\n@task('report')\ndef report(job): pass\n"
    )
    with Queue.open(path, shared=True) as queue:
        set_schedule(queue, ACME, "often", JobSpec("report"), every_secs=1)
        telha_process("worker", *flags, "tasks", cwd=tmp_path)
        [worker] = wait_until(queue.workers)
        assert (Exact("telha.schedule") in worker.kinds) == (not flags)
        if not flags:
            wait_until(
                lambda: [each for each in list_schedules(queue) if each.last and each.last.outcome == "completed"]
            )
