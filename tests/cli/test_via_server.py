"""Commands on a queue that a server has open."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable, Iterator
from io import StringIO
from pathlib import Path

import pytest
from click.testing import Result
from rich.console import Console

from telha_queue.cli import exits, top
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.server import Server, ServerSettings
from telha_queue.shared.protocol import SOCKET_NAME
from tests.conftest import FAST_CONFIG

ACME = Scope.named("acme")
Telha = Callable[..., Result]


@pytest.fixture
def queue(path: Path) -> Iterator[Queue]:
    """The queue at TELHA_QUEUE_PATH, served only on its default Unix socket."""
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        yield queue


def test_command_discovers_server_from_directory(telha: Telha, queue: Queue) -> None:
    job_id = telha("jobs", "enqueue", "mail", "--scope", "acme").stdout.strip()
    queue.fail(queue.lease_next(ACME, worker_id="w"), "mailbox is full", retryable=False)
    assert "mailbox is full" in telha("jobs", "list", "--state", "dead").stdout
    assert telha("jobs", "retry", "--error", "mailbox").exit_code == 0
    assert [str(job.job_id) for job in queue.list(ACME)] == [job_id]
    assert json.loads(telha("stats", "--json").stdout)["total"]["pending"] == 1
    telha("jobs", "reschedule", job_id, "--delay-secs", 60)
    assert f"telha jobs reschedule {job_id} --delay-secs 0" in telha("jobs", "retry", job_id).stderr


@pytest.mark.quick
def test_exclusive_command_reports_running_server(telha: Telha, queue: Queue, path: Path) -> None:
    result = telha("recover")
    assert result.exit_code == exits.LOCKED
    assert f"stop the server at unix:{path}/telha.sock" in result.stderr


def test_server_that_does_not_share_is_reached_by_its_socket(telha: Telha, queue: Queue, path: Path) -> None:
    (path / SOCKET_NAME).unlink()  # as with release 0.1.0
    job = queue.enqueue(ACME, "mail")
    assert telha("jobs", "cancel", job.job_id).stdout == f"{job.job_id} dead\n"
    result = telha("snapshot", path, path.parent / "thursday")
    assert result.exit_code == exits.LOCKED
    assert f"to snapshot through it: telha snapshot thursday --server unix:{path}/telha.sock\n" in result.stderr


def test_snapshot_through_server(telha: Telha, queue: Queue, path: Path, tmp_path: Path) -> None:
    queue.enqueue(ACME, "mail")
    snapshot = path.with_name(f"{path.name}.snapshots") / "monday"
    assert telha("snapshot", "monday").stdout.startswith(f"{snapshot}: ")
    assert telha("snapshot", "--path", path, tmp_path / "s").exit_code == exits.NO_QUEUE
    result = telha("snapshot", "--path", tmp_path, "monday")
    assert result.exit_code == exits.NO_QUEUE
    assert f"without a server: telha snapshot {tmp_path} monday" in result.stderr
    assert telha("snapshot", "a", "b", "c").exit_code == exits.USAGE
    assert telha("restore", snapshot, tmp_path / "restored").stdout.startswith(f"{tmp_path / 'restored'}: 1 job,")


def test_server_and_path_precedence(telha: Telha, queue: Queue, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    queue.enqueue(ACME, "mail")
    address = f"unix:{path}/telha.sock"
    elsewhere = str(path.parent / "elsewhere")
    assert telha("stats", "--server", address, "--path", elsewhere).exit_code == exits.USAGE
    monkeypatch.setenv("TELHA_QUEUE_PATH", elsewhere)
    for args in (("stats", "--server", address), ("--server", address, "stats")):
        assert "acme" in telha(*args).stdout
    monkeypatch.setenv("TELHA_SERVER", address)
    assert "acme" in telha("stats").stdout
    assert telha("stats", "--path", elsewhere).exit_code == exits.NO_QUEUE  # the flag overrides the variable


def test_unreachable_server_exits_4(telha: Telha, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("grpc")
    monkeypatch.setattr("telha_queue.cli.connection.SERVER_TIMEOUT_SECS", 0.2)
    result = telha("stats", "--server", f"unix:{tmp_path}/none.sock")
    assert result.exit_code == exits.NO_QUEUE
    assert "cannot connect to" in result.stderr


def test_watch_prints_events_until_job_finishes(telha: Telha, queue: Queue) -> None:
    job = queue.enqueue(ACME, "mail")

    def work() -> None:
        queue.complete(queue.lease_next(ACME, worker_id="host-a:1"))

    worker = threading.Timer(0.5, work)
    worker.start()
    result = telha("jobs", "watch", job.job_id)
    worker.join()
    assert result.exit_code == 0
    assert [line.split()[-2:] for line in result.stdout.splitlines()][1:] == [
        ["leased", "host-a:1"],
        ["ms", "completed"],
    ]
    assert telha("jobs", "wait", job.job_id).exit_code == 0


def test_watch_times_out_and_requires_queue(telha: Telha, queue: Queue, tmp_path: Path) -> None:
    job = queue.enqueue(ACME, "mail")
    result = telha("jobs", "watch", job.job_id, "--timeout-secs", "0", "--json")
    assert result.exit_code == exits.UNFINISHED
    assert [json.loads(line)["transition"] for line in result.stdout.splitlines()] == ["enqueued"]
    assert telha("jobs", "watch", job.job_id, "--path", tmp_path).exit_code == exits.NO_QUEUE


def test_top_does_not_truncate_in_pipe(telha: Telha, queue: Queue) -> None:
    kind = "ingest:" + "pdf" * 40
    queue.enqueue(ACME, kind)
    assert kind in telha("top").stdout


def test_top_wraps_long_cells_on_terminal(queue: Queue) -> None:
    queue.enqueue(ACME, "ingest:pdf:" + "layout-" * 12)
    sample, output = top.sample_queue(queue), StringIO()
    Console(width=80, file=output).print(top.queue_view(sample, sample))
    lines = [line.split() for line in output.getvalue().splitlines()]
    assert ["kind", "jobs/s", "pending", "leased", "completed", "dead", "ready"] in lines
    assert sum("layout" in "".join(line) for line in lines) > 2
    assert "…" not in output.getvalue()  # rich's truncation marker


def test_top_shows_served_queue(telha: Telha, queue: Queue) -> None:
    for _ in range(2):
        queue.enqueue(ACME, "mail")
    queue.lease_next(ACME, worker_id="host-a:1")
    queue.pause(kind="index")
    output = telha("top", "--once").stdout
    assert all(word in output for word in ("mail", "host-a:1", "kind index in every scope"))
    document = json.loads(telha("top", "--json").stdout)
    assert document["total"] == {"pending": 1, "leased": 1, "completed": 0, "dead": 0}
    assert [(worker["worker"], worker["jobs"]) for worker in document["workers"]] == [("host-a:1", 1)]


def test_second_server_on_one_queue_leaves_it_shared(telha: Telha, queue: Queue, path: Path) -> None:
    with Server(queue, path, ServerSettings(grpc="unix:second.sock", http=None)):
        pass
    assert json.loads(telha("info", "--json").stdout)["owner"]["role"] == "server"
