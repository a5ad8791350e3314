"""Commands, workers, the server and shared programs on one directory, started in any order."""

from __future__ import annotations

import json
import os
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from subprocess import Popen
from typing import Any

import pytest
from click.testing import Result

from telha_queue import JobState, Queue, Scope, __version__
from telha_queue.cli import connection, exits, follow
from telha_queue.server import Server, ServerSettings
from tests.conftest import FAST_CONFIG
from tests.owners import owner_pids

ACME = Scope.named("acme")
TIMEOUT_SECS = 60
TASKS = """
from telha_queue.worker import task

@task("mail")
def mail(job): ...
"""

Telha = Callable[..., Result]
Start = Callable[..., "Popen[str]"]


@pytest.fixture(autouse=True)
def task_module(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "mail_tasks.py").write_text(TASKS)
    monkeypatch.chdir(tmp_path)


def once_logged(process: Popen[str], text: str) -> Popen[str]:
    """Return the process after it has written `text` to stderr."""
    lines = []
    for line in process.stderr:
        if text in line:
            return process
        lines.append(line)
    pytest.fail(f"the process exited without {text!r}: {lines}")


def stop(process: Popen[str]) -> str:
    process.terminate()
    _, log = process.communicate(timeout=TIMEOUT_SECS)
    assert process.returncode == 0, log
    return log


def info(telha: Telha) -> dict[str, Any]:
    return json.loads(telha("info", "--json").stdout)


def run_job(queue: Queue) -> None:
    job = queue.wait(ACME, queue.enqueue(ACME, "mail").job_id, TIMEOUT_SECS)
    assert (job.state, job.attempts) == (JobState.COMPLETED, 0)


def test_no_call_fails_while_server_starts_and_stops(telha: Telha, telha_process: Start, path: Path) -> None:
    worker = once_logged(telha_process("worker", "--create", "mail_tasks"), "works on")
    done = threading.Event()

    def produce() -> int:
        count = 0
        while not done.wait(0.005):
            run_job(queue)
            count += 1
        return count

    config = FAST_CONFIG.replace(max_attempts=9)  # the worker started first, but required no settings
    with Queue.open(path, config, shared=True) as queue, ThreadPoolExecutor() as pool:
        produced = pool.submit(produce)
        try:
            server = once_logged(telha_process("serve", "--http", "none"), "serving")
            run_job(queue)
            served = info(telha)
            stop(server)
            run_job(queue)
        finally:
            done.set()
        assert produced.result() + 2 == queue.counts()[JobState.COMPLETED] == sum(queue.counts().values())
        assert served["owner"] == {"pid": server.pid, "role": "server", "version": __version__, "clients": [worker.pid]}
        assert served["config"]["max_attempts"] == 9
        rows = [" ".join(line.split()) for line in telha("info").stdout.splitlines()]
        assert f"owner background process {owner_pids(path)[0]}, version {__version__}" in rows
        assert {f"client pids {worker.pid}", "max_attempts 9"} <= set(rows)
    assert "level=error" not in stop(worker)
    assert owner_pids(path) == []


@pytest.mark.parametrize("first", ["worker", "serve"])
def test_server_settings_override_worker_variables(telha: Telha, telha_process: Start, path: Path, first: str) -> None:
    def start(command: str) -> Popen[str]:
        args, limit, text = (
            (["mail_tasks"], "2", "works on") if command == "worker" else (["--http=none"], "7", "serving")
        )
        environment = os.environ | {"TELHA_JOBS_MAX_ATTEMPTS": limit}
        return once_logged(telha_process(command, "--create", *args, env=environment), text)

    processes = {command: start(command) for command in dict.fromkeys((first, "worker", "serve"))}
    with Queue.open(path, shared=True) as queue:
        run_job(queue)
        assert info(telha)["config"]["max_attempts"] == 7
        stop(processes["serve"])
        run_job(queue)
    stop(processes["worker"])
    assert owner_pids(path) == []


def test_watcher_neither_reaps_nor_imposes_settings(
    telha: Telha, telha_process: Start, open_queue: Callable[[], Queue], path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with open_queue() as queue:  # the manual clock is in the past, so the lease has expired
        queue.enqueue(ACME, "stale")
        queue.lease_next(ACME, worker_id="w")
        job = queue.enqueue(ACME, "mail")
    watcher = telha_process("jobs", "watch", job.job_id)
    assert "enqueued" in watcher.stdout.readline()
    with monkeypatch.context() as patch:
        patch.setenv("TELHA_JOBS_MAX_ATTEMPTS", "1")
        assert telha("jobs", "reap").stdout.startswith("0 reclaimed, 1 dead")
    with Queue.open(path, FAST_CONFIG.replace(max_attempts=9), shared=True) as queue:
        assert info(telha)["config"]["max_attempts"] == 9
        queue.complete(queue.lease_next(ACME, "mail", worker_id="w"))
    assert watcher.wait(TIMEOUT_SECS) == 0


def test_short_commands_run_concurrently_without_an_owner(telha: Telha, telha_process: Start, path: Path) -> None:
    processes = [telha_process("jobs", "enqueue", "mail", "--scope", "acme", "--create") for _ in range(3)]
    assert [process.communicate(timeout=TIMEOUT_SECS)[1] for process in processes] == [""] * 3
    assert json.loads(telha("top", "--json").stdout)["total"]["pending"] == 3
    assert info(telha)["owner"] is None
    assert not (path / "telha.messages").exists()  # the log that every background owner writes


def test_commands_work_beside_shared_program(telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with Queue.open(path, FAST_CONFIG, shared=True) as queue:
        monkeypatch.setenv("TELHA_JOBS_MAX_ATTEMPTS", "77")  # the owner's settings apply
        job_id = telha("jobs", "enqueue", "mail", "--payload", "p" * 5000).stdout.strip()
        assert telha("jobs", "show", job_id, "--payload").stdout == "p" * 5000
        assert telha("jobs", "cancel", job_id).stdout == f"{job_id} dead\n"
        assert telha("jobs", "retry", "--all").stdout == "1 retried\n"
        assert telha("fsck").stdout == "1 job checked: clean\n"
        assert telha("snapshot", path, "copy").exit_code == 0
        assert "1 job," in telha("restore", "copy", "restored").stdout
        assert queue.counts()[JobState.PENDING] == 1
        result = telha("recover")
    assert result.exit_code == exits.LOCKED
    assert "stop the processes that telha info lists" in result.stderr
    assert "shared=True" not in result.stderr


@pytest.mark.parametrize(("is_completed", "code"), [(True, 0), (False, exits.UNFINISHED)])
def test_unlimited_wait_lasts_while_queue_is_in_use(
    telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch, is_completed: bool, code: int
) -> None:
    poll, polls = follow._poll, []

    def count_polls(*args: Any) -> Any:
        polls.append(args)
        if len(polls) == 10:
            if is_completed:
                queue.complete(queue.lease_next(ACME, worker_id="w"))
            queue.close()
        return poll(*args)

    monkeypatch.setattr(follow, "_POLL_SECS", 0)
    monkeypatch.setattr(follow, "_poll", count_polls)
    with Queue.open(path, FAST_CONFIG, shared=True) as queue:
        assert telha("jobs", "wait", queue.enqueue(ACME, "mail").job_id).exit_code == code
    assert len(polls) == (10 if is_completed else 14)
    assert owner_pids(path) == []


def test_token_restricts_commands_given_the_directory(
    telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with Queue.open(path, FAST_CONFIG) as queue:
        monkeypatch.setenv("TELHA_TOKEN", telha("token", "create", "reader", "--scope", "acme").stdout.strip())
        with Server(queue, path, ServerSettings(http=None)):
            assert telha("jobs", "enqueue", "mail", "--scope", "acme").exit_code == exits.REJECTED
            assert telha("snapshot", path, "copy").exit_code == exits.LOCKED
        with Server(queue, path, ServerSettings(grpc="unix:other.sock", http=None)):
            result = telha("jobs", "enqueue", "mail", "--scope", "acme")
        assert result.exit_code == exits.LOCKED
        assert "cannot check TELHA_TOKEN" in result.stderr
        assert sum(queue.counts().values()) == 0


def test_second_server_names_first_without_default_socket(telha_process: Start, path: Path) -> None:
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(grpc="unix:other.sock", http=None)):
        second = telha_process("serve", "--http", "none")
        _, log = second.communicate(timeout=TIMEOUT_SECS)
    assert (second.returncode, log) == (exits.LOCKED, f"telha: process {os.getpid()} is already serving {path}\n")


def test_worker_outwaits_connection_timeouts(telha: Telha, path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("grpc")
    connect, attempts = connection._connect, []

    def start_server_late(address: str) -> Queue:
        attempts.append(address)
        if len(attempts) == 3:
            monkeypatch.setattr(connection, "SERVER_TIMEOUT_SECS", TIMEOUT_SECS)
            stack.enter_context(Server(queue, path, ServerSettings(http=None)))
        return connect(address)

    monkeypatch.setattr(connection, "SERVER_TIMEOUT_SECS", 0.01)
    monkeypatch.setattr(connection, "_connect", start_server_late)
    with Queue.open(path, FAST_CONFIG) as queue, ExitStack() as stack:
        # The option is validated after connecting, and ends the command.
        result = telha("worker", "--server", f"unix:{path}/telha.sock", "--concurrency", 0, "mail_tasks")
    assert len(attempts) == 3
    assert "telha: concurrency must be" in result.stderr


@pytest.mark.quick
def test_worker_does_not_wait_for_http_address(telha: Telha, path: Path) -> None:
    pytest.importorskip("grpc")
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(grpc=None, http="unix:http.sock")):
        assert telha("worker", "--server", f"unix:{path}/http.sock", "mail_tasks").exit_code == exits.NO_QUEUE
