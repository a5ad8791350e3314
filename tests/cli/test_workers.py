"""`telha workers`, and the same information in `telha top`."""

import json
import time

import pytest

from telha_queue import Exact, Queue
from telha_queue.testing import ManualClock, run_due
from telha_queue.worker import periodic, task
from tests.cli.conftest import ACME
from tests.conftest import FAST_CONFIG
from tests.torture.server.shared_frames import serving


@pytest.fixture
def last_run(path):
    """Store a queue whose workers left an hour ago, and return the last job of its periodic task."""
    clock = ManualClock(time.time_ns() // 1000 - 3600 * 1_000_000)
    sweep = periodic(every_secs=60)(task("sweep")(lambda job: None))
    with Queue.open(path, FAST_CONFIG, clock) as queue:
        for kind in ("mail", "lonely[bold]"):
            queue.enqueue(ACME, kind)
        run_due(queue, [sweep])
        clock.advance(secs=60)
        return run_due(queue, [sweep])[0]


def rows(result):
    assert result.exit_code == 0, result.stderr
    return {line.split()[0]: " ".join(line.split()[1:]) for line in result.stdout.splitlines() if line.strip()}


@pytest.mark.quick
def test_queue_without_workers(telha, last_run):
    result = telha("workers")
    assert "no workers are listed" in result.stderr
    assert rows(result)["mail"].startswith("1 1 h")
    assert rows(result)["sweep"].startswith("system 0 overdue by 5")
    assert rows(result)["last"].endswith(f"ago, job {last_run.job_id}")
    document = json.loads(telha("workers", "--scope", "acme", "--json").stdout)
    assert {entry["kind"] for entry in document["unserved"]} == {"mail", "lonely[bold]"}
    assert document["workers"] == document["schedules"] == []


def test_idle_worker_is_shown_by_both_commands(telha, path, last_run):
    with Queue.open(path, FAST_CONFIG) as queue, serving(queue, path):
        queue.announce_worker(ACME, [Exact("mail"), "sync:"], worker_id="w1", started_at=queue.now_us(), concurrency=4)
        listing, screen = rows(telha("workers")), telha("top", "--once")
        report, sample = (json.loads(telha(command, "--json").stdout) for command in ("workers", "top"))
    assert listing["w1"].startswith("0 of 4")
    assert listing["w1"].endswith("acme mail, sync:*")
    assert "mail" not in listing
    assert rows(screen)["w1"] == "idle - mail, sync:*"
    assert "completed, 5" in rows(screen)["sweep"]
    assert "lonely[bold]" in screen.stdout.partition("no worker for")[2].partition("jobs/s")[0]
    assert (sample["workers"], sample["listed_workers"]) == ([], report["workers"])
    assert sample["schedules"] == report["schedules"]
    assert [entry["kind"] for entry in sample["unserved"]] == ["lonely[bold]", "sweep"]


def test_run_times_and_a_full_limit_are_shown_but_not_in_json(telha, path, open_queue, make_dead_job):
    with open_queue() as queue:
        make_dead_job(queue, kind="[bold]mail")
    with Queue.open(path, FAST_CONFIG) as queue, serving(queue, path):
        times = telha("top", "--once").stdout.partition("share of workers' time")[2]
        queue.enqueue(ACME, "parse")
        queue.lease_next(ACME, worker_id="w1")
        kinds = [Exact("parse"), Exact("telha.full:1 processes")]
        queue.announce_worker(ACME, kinds, worker_id="w1", started_at=queue.now_us(), concurrency=16, running=1)
        listing, screen = rows(telha("workers")), rows(telha("top", "--once"))
        documents = telha("workers", "--json").stdout + telha("top", "--json").stdout
    assert "[bold]mail 250 ms 100% Estimated from the leases of the newest jobs: 1 run" in " ".join(times.split())
    assert listing["w1"].startswith("1 of 1 processes")
    assert listing["w1"].endswith("acme parse")
    assert screen["w1"].startswith("1 of 1 processes")
    assert "processes" not in documents
    assert "share" not in documents
