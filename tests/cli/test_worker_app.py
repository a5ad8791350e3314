"""`telha worker` with an App."""

from __future__ import annotations

import signal
from contextlib import closing
from pathlib import Path

import pytest

from telha_queue import App, Queue, Scope
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.conftest import FAST_CONFIG
from tests.polling import TIMEOUT_SECS, wait_until
from tests.selection import quick_for

MODULE = """
import os
from telha_queue import App, Flow
from telha_queue.worker import task

app = App(os.environ.get("LOCATION", "jobs"))

@app.task()
def leaf(origin: str) -> str:
    return origin

@app.task(process=True)
def in_process() -> None:
    leaf.enqueue("process")

def named_apart() -> None:
    leaf.enqueue("alias")

alias = app.task(process=True)(named_apart)

@app.workflow()
def root(flow: Flow) -> None:
    flow.gather("children", [in_process.spec(), alias.spec()])
    leaf.enqueue("thread")

@task("plain")
def plain(job): ...
"""


@pytest.fixture(autouse=True)
def module(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "tasks.py").write_text(MODULE)
    monkeypatch.chdir(tmp_path)


def check_worker(process, location: str | Path) -> str:
    """Check that the worker, its threads and its child processes all use this queue. Returns the worker's log."""
    with closing(App(location)) as app:
        root = app.queue.enqueue(app.scope, "root", b"{}")
        assert app.queue.wait(app.scope, root.job_id, 2 * TIMEOUT_SECS).result == b"null"
        results = {b'"process"', b'"alias"', b'"thread"'}
        wait_until(lambda: {job.result for job in app.queue.list(kinds="leaf")} == results)
    process.send_signal(signal.SIGTERM)
    log = process.communicate(timeout=TIMEOUT_SECS)[1]
    assert process.returncode == 0, log
    return log


@pytest.mark.parametrize(
    "arguments", quick_for(["tasks:app", "tasks --processes 2 --concurrency 3 --preset fail-fast"], "tasks:app")
)
def test_worker_uses_the_apps_queue(telha_process, path: Path, arguments: str) -> None:
    log = check_worker(telha_process("worker", *arguments.split()), "jobs")
    assert "TELHA_QUEUE_PATH does not apply" in log
    assert ("plain" in log) == (":" not in arguments)
    assert not path.exists()


@pytest.mark.parametrize("flag", ["--path", "--server"])
def test_flag_overrides_the_apps_queue(telha_process, path: Path, flag: str, request) -> None:
    location = str(path) if flag == "--path" else request.getfixturevalue("postgres_url")
    check_worker(telha_process(flag, location, "worker", "--create", "tasks:app"), location)
    assert not Path("jobs").exists()


@pytest.mark.parametrize("source", ["flag", "address", "directory"])
def test_tenants_token_needs_no_scope(telha_process, path: Path, source: str, monkeypatch) -> None:
    address = f"unix:{path}/telha.sock"
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        permissions = Permission.READ, Permission.WRITE, Permission.ENQUEUE, Permission.LEASE
        monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("worker", [Scope.named("app")], permissions))
        monkeypatch.setenv("LOCATION", {"flag": "jobs", "address": address, "directory": str(path)}[source])
        other = queue.enqueue(Scope.named("globex"), "leaf", b'{"origin":"globex"}')
        process = telha_process("worker", *(["--server", address] if source == "flag" else []), "tasks:app")
        [worker] = wait_until(queue.workers)
        assert worker.scope == Scope.named("app")
        queue.purge(other.scope, [queue.cancel(other.scope, other.job_id).job_id])
        check_worker(process, address)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("two_apps", "module two_apps has 2 apps; name one, as in two_apps:first"),
        ("two_apps:task", "task len belongs to an App; name the App"),
        ("two_apps:first --server jobs", "an address must be unix:PATH or HOST:PORT"),
        ("two_apps:first --path missing", "pass --create"),
    ],
)
def test_unusable_target_is_explained(telha, tmp_path: Path, arguments: str, message: str, monkeypatch) -> None:
    source = "from telha_queue import App\nfirst, second = App('a'), App('b')\ntask = first.task('len')(lambda: 0)"
    (tmp_path / "two_apps.py").write_text(source)
    monkeypatch.syspath_prepend(tmp_path)
    result = telha("worker", *arguments.split())
    assert result.exit_code != 0
    assert message in result.stderr
