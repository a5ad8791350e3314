"""`telha worker` with some of the tasks, and with an app's hooks."""

from contextlib import closing

import pytest

from telha_queue import App, JobState, Queue, Scope
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.conftest import FAST_CONFIG
from tests.polling import TIMEOUT_SECS

APP = """
from telha_queue import App, Flow, current_job
from telha_queue.worker import ErrorRules

seen = set()

def real(): yield "real"
def db(): yield "flag"
def around(job): yield seen.add("around")
def other(job): yield seen.add("other")

app = App(lambda: "jobs", lifespan={"db": real}, middleware=[around], rules=ErrorRules(permanent=(KeyError,)))

@app.task(max_attempts=1)
def embed(name: str = "db") -> list[str]:
    return [current_job().resources[name], *seen]

@app.task(process=True, max_attempts=1)
def parse(name: str = "db") -> list[str]:
    return [current_job().resources[name], *seen]

@app.workflow
def embed_all(flow: Flow) -> None: ...
"""
PLAIN = """
from telha_queue.worker import task

@task("embed")
def embed(job): ...

@task("embed_all")
def embed_all(job): ...
"""
SCOPE = Scope.named("app")


@pytest.fixture(autouse=True)
def modules(tmp_path, monkeypatch):
    (tmp_path / "hooked.py").write_text(APP)
    (tmp_path / "plain.py").write_text(PLAIN)
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize("arguments", ["hooked --only embed --processes 2", "plain --except embed_all"])
def test_selection_needs_only_the_right_to_lease(telha_process, path, monkeypatch, arguments):
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        monkeypatch.setenv("TELHA_TOKEN", Tokens(path).create("gpu", [SCOPE], [Permission.LEASE]))
        left, chosen = (queue.enqueue(SCOPE, kind, b"{}").job_id for kind in ("embed_all", "embed"))
        process = telha_process("worker", "--server", f"unix:{path}/telha.sock", "--scope", "app", *arguments.split())
        assert queue.wait(SCOPE, chosen, 2 * TIMEOUT_SECS).state is JobState.COMPLETED
        process.terminate()
        process.communicate(timeout=TIMEOUT_SECS)
        assert queue.get(SCOPE, left).lease_generation == 0


def test_unknown_kind_stops_the_supervisor(telha_process):
    process = telha_process("worker", "hooked", "--only", "emb", "--processes", "2")
    assert "no task has the kind 'emb'" in process.communicate(timeout=2 * TIMEOUT_SECS)[1]
    assert process.returncode


@pytest.mark.parametrize("flags", ["", "--lifespan hooked:db --middleware hooked:other --unknown-errors retry"])
def test_flags_replace_the_apps_hooks(telha_process, flags):
    with closing(App("jobs")) as app:
        jobs = [(app.enqueue(kind), app.enqueue(kind, {"name": "x"}, max_attempts=1)) for kind in ("embed", "parse")]
        telha_process("worker", "hooked", "--batch", *flags.split()).communicate(timeout=2 * TIMEOUT_SECS)
        for good, bad in jobs:
            assert good.result(0) == (["flag", "other"] if flags else ["real", "around"])
            assert (bad.record().dead_reason == "not_retryable") == (not flags)
