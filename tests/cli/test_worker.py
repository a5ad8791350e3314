"""`telha worker`, and `telha top` on a worker process."""

from __future__ import annotations

import json
import signal
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.cli import exits
from telha_queue.server import Server, ServerSettings
from tests.conftest import FAST_CONFIG

ACME = Scope.named("acme")
MODULE = """
from telha_queue.worker import JSON, Job, Worker, task

@task("ingest", codec=JSON)
def ingest(job: Job, path: str) -> None:
    import logging
    logging.getLogger("mine").info("read %s", path)

@task("other")
def other(job: Job) -> None: ...

@task("hold")
def hold(job: Job) -> None:
    import logging
    logging.getLogger("mine").info("held")
    job.lost.wait()

tasks = [other]
number = 7

def make(queue):
    return Worker(queue, tasks=[ingest], concurrency=1, worker_id="made")

def nothing(queue):
    return None
"""


@pytest.fixture
def module(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> str:
    """A task module in the command's working directory."""
    (tmp_path / "app_tasks.py").write_text(MODULE)
    monkeypatch.chdir(tmp_path)
    return "app_tasks"


@pytest.mark.quick
@pytest.mark.parametrize("target", ["app_tasks", "app_tasks:ingest", "app_tasks:make"])
def test_worker_runs_tasks_until_sigterm(
    telha_process: Callable[..., object], path: Path, module: str, target: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    with Queue.open(path) as queue:
        job = queue.enqueue(ACME, "ingest", b'{"path":"a.pdf"}')
    monkeypatch.delenv("TELHA_QUEUE_PATH")
    process = telha_process("--path", path, "worker", "--log-format", "json", target)
    lines = []
    while not any(line.get("text") == "read a.pdf" for line in lines):
        lines.append(json.loads(process.stderr.readline()))  # type: ignore[attr-defined]
    process.send_signal(signal.SIGTERM)  # type: ignore[attr-defined]
    assert process.wait(20) == 0  # type: ignore[attr-defined]
    [line] = [line for line in lines if line["text"] == "read a.pdf"]
    assert (line["job"], line["kind"], line["logger"]) == (str(job.job_id), "ingest", "mine")
    with Queue.open(path) as queue:
        assert queue.get(ACME, job.job_id).state is JobState.COMPLETED


@pytest.mark.parametrize(("option", "variable"), [("77", "5"), (None, "77")])
def test_lease_ttl_applies_through_server(
    telha_process: Callable[..., Any],
    path: Path,
    module: str,
    monkeypatch: pytest.MonkeyPatch,
    option: str | None,
    variable: str,
) -> None:
    monkeypatch.setenv("TELHA_JOBS_LEASE_TTL_SECS", variable)
    args = [] if option is None else ["--lease-ttl-secs", option]
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        job = queue.enqueue(ACME, "hold")
        process = telha_process("worker", *args, module)
        while "held" not in process.stderr.readline():
            pass
        job = queue.get(ACME, job.job_id)
        assert job.lease_deadline is not None
        assert job.lease_deadline - job.events[-1].at == 77_000_000


def test_unknown_setting_is_rejected_with_server(
    telha: Callable[..., Any], path: Path, module: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        monkeypatch.setenv("TELHA_JOBS_LEASE_TTL", "60")
        result = telha("worker", f"{module}:nothing")
    assert (result.exit_code, result.stderr) == (exits.USAGE, "telha: TELHA_JOBS_LEASE_TTL is not a known setting\n")


@pytest.mark.parametrize(
    ("target", "expected"),
    [
        ("no_such_module", "telha: module no_such_module not found\n"),
        ("app_tasks:missing", "telha: module app_tasks has no attribute missing\n"),
        ("app_tasks:number", "telha: expected an App, tasks or a function that returns a Worker, got int\n"),
        ("app_tasks:nothing", "returns a Worker, got NoneType\n"),
        ("json", "telha: module json has no tasks; create an App, or decorate a function with @task\n"),
    ],
)
def test_invalid_target_exits_2(
    telha: Callable[..., object], path: Path, module: str, target: str, expected: str
) -> None:
    Queue.open(path).close()
    result = telha("worker", target)
    assert result.exit_code == 2  # type: ignore[attr-defined]
    assert result.stderr.endswith(expected)  # type: ignore[attr-defined]


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("import os\nimport app", "ModuleNotFoundError: No module named 'app', at {0}/app_broken.py:2\n"),
        ("\nx = ]", "SyntaxError: unmatched ']' (app_broken.py, line 2)\n"),
        ("import app_other", "KeyError: 'PORT', at {0}/app_broken.py:1, at {0}/app_other.py:3\n"),
        ("open('mine')", "FileNotFoundError: [Errno 2] No such file or directory: 'mine', at {0}/app_broken.py:1\n"),
    ],
)
def test_import_error_reports_location(
    telha: Callable[..., Any], path: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, source: str, expected: str
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("app_broken.py").write_text(source)
    Path("app_other.py").write_text("\n\n{}['PORT']")
    result = telha("worker", "app_broken:app")
    assert result.exit_code == exits.USAGE
    assert result.stderr == f"telha: importing module app_broken failed: {expected.format(tmp_path)}"


def test_module_that_opens_queue_exits_3(
    telha: Callable[..., Any], path: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("app_opens.py").write_text(f"{MODULE}\nimport telha_queue\nqueue = telha_queue.Queue.open({str(path)!r})")
    with Queue.open(path):
        result = telha("worker", "app_opens")
    assert result.exit_code == exits.LOCKED
    assert "importing module app_opens failed: " in result.stderr
    result = telha("worker", "app_opens")
    assert result.exit_code == exits.LOCKED
    assert f"module app_opens opens {path} on import" in result.stderr
    sys.modules.pop("app_opens").queue.close()


def test_invalid_worker_option_exits_2(telha: Callable[..., object], path: Path, module: str) -> None:
    Queue.open(path).close()
    result = telha("worker", "--concurrency", 0, module)
    assert (result.exit_code, result.stderr) == (  # type: ignore[attr-defined]
        2, "telha: concurrency must be an integer from 1 to 10,000, not 0\n",
    )  # fmt: skip


def test_top_shows_worker_once_started(
    telha: Callable[..., object], telha_process: Callable[..., object], path: Path, module: str, tmp_path: Path
) -> None:
    address = f"unix:{tmp_path / 'health.sock'}"
    result = telha("top", address)
    assert result.exit_code == 4  # type: ignore[attr-defined]
    assert result.stderr.startswith(f"telha: no worker answers at {address}: ")  # type: ignore[attr-defined]
    process = telha_process("worker", "--create", "--health", address, f"{module}:tasks")
    assert "created a new queue" in process.stderr.readline()  # type: ignore[attr-defined]
    assert "works on other" in process.stderr.readline()  # type: ignore[attr-defined]
    output = telha("top", "--once", address).stdout  # type: ignore[attr-defined]
    for word in ("ready", "healthy", "general", "other"):
        assert word in output
    assert telha("top", "--once", address, address).exit_code == 0  # type: ignore[attr-defined]
    status = json.loads(telha("--json", "top", address).stdout)  # type: ignore[attr-defined]
    assert status["lanes"] == {"general": {"permits": 16, "used": 0, "waiting": 0}}
    process.terminate()  # type: ignore[attr-defined]
    assert process.wait(20) == 0  # type: ignore[attr-defined]
