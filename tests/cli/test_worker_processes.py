"""`telha worker --processes`."""

from __future__ import annotations

import json
import os
import signal
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from telha_queue import JobState, Queue, Scope
from telha_queue.server import Server, ServerSettings
from telha_queue.worker.monitoring.status_client import fetch_status
from tests.conftest import FAST_CONFIG
from tests.owners import wait_exit
from tests.polling import wait_until

ACME = Scope.named("acme")
MODULE = """
import ctypes, logging, os
from telha_queue.worker import Worker, periodic, task

log = logging.getLogger("app")
if os.path.exists("broken"):
    raise RuntimeError("bad deployment")

@task("hold")
def hold(job):
    log.info("held by %d", os.getpid())
    while not os.path.exists("finish") and not job.lost.wait(0.01):
        pass

@task("hang")
def hang(job):
    log.info("held by %d", os.getpid())
    while True:
        ctypes.PyDLL(None).pause()  # keeps the GIL

@task("exit", max_attempts=1)
def exit(job):
    os._exit(2)

@task("child", process=True)
def child(job):
    log.info("child %d", os.getpid())

@periodic(every_secs=366 * 86_400)
@task("tick")
def tick(job): ...

def make(queue):
    return Worker(queue, tasks=[hold, tick], concurrency=1, worker_id="made", health="unix:health.sock")
"""


class Group:
    """A running supervisor and its log."""

    def __init__(self, process: Any) -> None:
        self.process = process
        self.lines: list[dict[str, Any]] = []

    def expect(self, text: str, count: int = 1) -> list[dict[str, Any]]:
        """Read the log until `count` of all its lines contain `text`, and return those."""
        while len(found := [line for line in self.lines if text in line["text"]]) < count:
            line = self.process.stderr.readline()
            assert line, self.lines
            self.lines.append(json.loads(line) if line.startswith("{") else {"text": line})
        return found

    def pids(self, text: str, count: int = 1) -> list[int]:
        return [int(line["text"].split()[-1]) for line in self.expect(text, count)]


@pytest.fixture
def queue(path: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Queue]:
    (tmp_path / "app.py").write_text(MODULE)
    monkeypatch.chdir(tmp_path)
    with Queue.open(path, FAST_CONFIG) as queue, Server(queue, path, ServerSettings(http=None)):
        yield queue


@pytest.fixture
def start(queue: Queue, telha_process: Callable[..., Any]) -> Callable[..., Group]:

    def common(args):
        return "worker", "--log-format", "json", *([] if "--processes" in args else ["--processes", 2])

    return lambda *args: Group(telha_process(*common(args), *args, start_new_session=True))


def status_when(condition: Callable[[dict[str, Any]], bool]) -> dict[str, Any]:
    return wait_until(lambda: condition(status := fetch_status("unix:health.sock", 60)) and status, 60, 0.02)


@pytest.mark.parametrize(
    ("send", "number", "via_server"),
    [(os.killpg, signal.SIGINT, False), (os.kill, signal.SIGTERM, True), (os.killpg, signal.SIGHUP, False)],
    ids=["ctrl-c", "sigterm-server", "hangup"],
)
def test_signal_drains_every_process(queue, start, path, send, number, via_server):
    jobs = [queue.enqueue(ACME, "hold") for _ in range(2)]
    group = start("--concurrency", 1, *(["--server", f"unix:{path}/telha.sock"] if via_server else []), "app")
    assert {line["process"] for line in group.expect("held by", 2)} == {1, 2}
    assert len({job.worker_id for job in queue.list(kinds="hold")}) == 2
    send(group.process.pid, number)
    group.expect("is stopping", 2)
    Path("finish").touch()
    assert group.process.wait(60) == 0
    assert [queue.get(ACME, job.job_id).state for job in jobs] == [JobState.COMPLETED] * 2
    assert len(queue.list(kinds="tick")) == 1


def test_factory_workers_are_named_monitored_restarted_and_hurried(queue, start):
    for _ in range(3):
        queue.enqueue(ACME, "hold")
    group = start("app:make")
    killed, _ = group.pids("held by", 2)
    os.kill(killed, signal.SIGKILL)
    group.expect(f"(pid {killed}) ended with signal SIGKILL; restarting in 0.1 s")
    pids = group.pids("held by", 3)[1:]
    status = status_when(lambda status: len(status["running"]) == 2)
    assert [process["worker"] for process in status["processes"]] == ["made-1", "made-2"]
    assert {process["pid"] for process in status["processes"]} == set(pids)
    assert (status["restarts"], status["lanes"]) == (1, {"general": {"permits": 2, "used": 2, "waiting": 0}})
    group.process.terminate()
    group.expect("is stopping", 2)
    group.process.terminate()
    assert group.process.wait(60) == 6
    pending = queue.list(kinds="hold", state=JobState.PENDING)
    assert [job.attempts for job in pending if not job.crashes] == [0, 0]  # the third is the killed process's
    assert not Path("health.sock").exists()


def test_killed_supervisor_leaves_no_process(queue, start):
    job = queue.enqueue(ACME, "child")
    group = start("app")
    assert queue.wait(ACME, job.job_id, timeout_secs=60).state is JobState.COMPLETED
    queue.enqueue(ACME, "hang")
    pids = group.pids("child ") + group.pids("held by")
    group.process.kill()
    for pid in pids:
        wait_exit(pid)
    group.process.communicate(timeout=60)  # every process holds the pipes


def test_failed_restart_backs_off_while_other_processes_work(queue, start):
    group = start("app")
    group.expect("works on", 2)
    Path("broken").touch()
    queue.enqueue(ACME, "exit")
    group.expect("exit code 2 while loading; restarting in 0.4 s")
    queue.enqueue(ACME, "hold")
    group.expect("held by")
    Path("broken").rename("finish")
    group.expect("works on", 3)
    group.process.terminate()
    assert group.process.wait(60) == 0


def test_process_that_cannot_stop_is_killed(queue, start):
    queue.enqueue(ACME, "hang")
    group = start("--grace-secs", 0, "app")
    [pid] = group.pids("held by")
    group.process.terminate()
    group.expect(f"(pid {pid}) did not stop in time")
    assert group.process.wait(60) == 6


@pytest.mark.parametrize(
    ("source", "args", "code", "message"),
    [
        pytest.param("1 / 0", [], 2, "importing module app failed: ZeroDivisionError", id="import"),
        pytest.param("import os; os.kill(os.getpid(), 9)", [], 2, "SIGKILL while loading the application", id="crash"),
        pytest.param(MODULE, ["--concurrency", 0], 2, "concurrency must be an integer", id="option"),
        pytest.param(MODULE, ["--health", "nowhere"], 2, "must be HOST:PORT or unix:PATH", id="health"),
        pytest.param(MODULE, ["--path", "missing"], 4, "pass --create", id="queue"),
        pytest.param(MODULE, ["--processes", 0], 2, "--processes must be from 1 to 512, not 0", id="count"),
    ],
)
def test_startup_error_is_reported_once(queue, start, source, args, code, message):
    Path("app.py").write_text(source)
    job = queue.enqueue(ACME, "hold")
    process = start(*args, "app").process
    [line] = [line for line in process.communicate(timeout=60)[1].splitlines() if "using the queue at" not in line]
    assert (process.returncode, message in line) == (code, True), line
    assert queue.get(ACME, job.job_id) == job


@pytest.mark.quick
def test_first_process_loads_before_any_other(start):
    set_up = """
import time
if os.environ["TELHA_WORKER_PROCESS"] == "1":
    time.sleep(0.3)
    os.mkdir("tables")
assert os.path.exists("tables")
"""
    Path("app.py").write_text(MODULE + set_up)
    group = start("app")
    assert len(group.expect("works on", 2)) == 2
    assert not [line for line in group.lines if "while loading" in line["text"]]


def test_application_that_loads_only_once_stops_the_group(start):
    Path("app.py").write_text(f"{MODULE}\nos.mkdir('exclusive')")
    group = start("app")
    group.expect("must be able to run in several processes")
    assert group.process.wait(60) == 2


def test_token_that_cannot_lease_stops_the_group(queue, start, telha, path, monkeypatch):
    monkeypatch.setenv("TELHA_TOKEN", telha("token", "create", "reader", "--all-scopes").stdout.strip())
    group = start("--server", f"unix:{path}/telha.sock", "app")
    errors = group.process.communicate(timeout=60)[1]
    assert (group.process.returncode, "restarting" in errors) == (2, False), errors


def test_application_may_share_the_queue_on_import(telha_process, shared_path, monkeypatch):
    monkeypatch.chdir(shared_path.parent)
    opens = "import telha_queue\nqueue = telha_queue.Queue.open('queue', shared=True)"
    Path("app.py").write_text(f"{MODULE}\n{opens}\nhold.enqueue(queue, telha_queue.Scope.SYSTEM)")
    Path("finish").touch()
    group = Group(telha_process("worker", "--processes", 2, "app"))
    group.expect("held by", 2)
    group.process.terminate()
    assert group.process.wait(60) == 0
    with Queue.open(shared_path) as queue:
        assert [job.state for job in queue.list(kinds="hold")] == [JobState.COMPLETED] * 2


def test_trail_of_a_killed_process_names_the_signal(queue, start):
    patient = "from telha_queue.worker.leasing import reclaimer\nreclaimer._CAUSE_WAIT_SECS = 1"
    Path("app.py").write_text(MODULE + patient)
    job = queue.enqueue(ACME, "hold", max_attempts=1)
    os.kill(start("app").pids("held by")[0], signal.SIGKILL)
    assert any("SIGKILL" in (event.detail or "") for event in queue.wait(ACME, job.job_id, 60).events)
