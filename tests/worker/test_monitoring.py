"""Worker metrics, health endpoint, status and structured logs."""

from __future__ import annotations

import http.client
import json
import logging
import socket
import stat
import threading

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.worker import Job, Lane, Permanent, task
from telha_queue.worker.logs import JsonFormatter, KeyValueFormatter
from telha_queue.worker.metrics import exposition

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@task("good")
def good(job: Job) -> None: ...


@task("bad")
def bad(job: Job) -> None:
    raise Permanent("no")


@pytest.fixture
def idle_worker(queue, start_worker, wait_until):
    """A worker that has completed three jobs and failed one permanently."""
    queue.enqueue_many(ACME, [good.spec()] * 3 + [bad.spec()])
    worker = start_worker(good, bad, concurrency=4, lanes=[Lane("quick", ["good"], 1)], health="127.0.0.1:0")
    wait_until(lambda: worker.counters.total("completed") == 3 and worker.counters.total("dead") == 1)
    return worker


def http_get(address: str, path: str) -> tuple[int, bytes]:
    connection = http.client.HTTPConnection(address, timeout=10)
    connection.request("GET", path)
    response = connection.getresponse()
    body = response.read()
    connection.close()
    return response.status, body


def test_prometheus_exposition(idle_worker):
    lines = exposition(idle_worker).decode().splitlines()
    for line in (
        'telha_worker_jobs_total{ending="completed",kind="good"} 3.0',
        'telha_worker_jobs_total{ending="dead",kind="bad"} 1.0',
        'telha_worker_run_seconds_count{kind="good"} 3.0',
        'telha_worker_wait_seconds_count{kind="good"} 3.0',
        'telha_worker_permits{lane="quick"} 1.0',
        'telha_worker_permits{lane="general"} 3.0',
        "telha_worker_store_up 1.0",
        "telha_worker_threads_abandoned 0.0",
    ):
        assert line in lines


def test_health_endpoint_routes(idle_worker, queue):
    address = idle_worker._health.address
    assert http_get(address, "/healthz") == (200, b"ok\n")
    assert http_get(address, "/readyz") == (200, b"ready\n")
    assert http_get(address, "/metrics")[1] == exposition(idle_worker)
    assert http_get(address, "/elsewhere")[0] == 404
    status = json.loads(http_get(address, "/status")[1])
    assert status["worker"] == idle_worker.worker_id
    assert status["kinds"]["good"]["completed"] == 3
    assert status["lanes"]["quick"] == {"permits": 1, "used": 0, "waiting": 0}
    assert status["running"] == []
    idle_worker.stop()
    assert not idle_worker.is_ready


def test_worker_is_unhealthy_after_poller_exits(queue, start_worker, wait_until):
    worker = start_worker(good, reaper=False)
    queue.close()
    wait_until(lambda: not worker.is_healthy)
    assert not worker.is_ready


def test_health_unix_socket_is_owner_only(queue, start_worker, tmp_path):
    path = tmp_path / "worker.sock"
    with socket.socket(socket.AF_UNIX) as stale:
        stale.bind(str(path))  # as left by a killed worker
    worker = start_worker(good, health=f"unix:{path}")
    assert stat.S_IMODE(path.stat().st_mode) == 0o600
    with socket.socket(socket.AF_UNIX) as client:
        client.connect(str(path))
        client.sendall(b"GET /healthz HTTP/1.0\r\n\r\n")
        assert b" 200 " in client.recv(1000)
    worker.stop()
    assert not path.exists()


def test_health_socket_does_not_replace_regular_file(start_worker, tmp_path):
    path = tmp_path / "notes.txt"
    path.write_text("mine")
    with pytest.raises(ConfigError):
        start_worker(good, health=f"unix:{path}")
    assert path.read_text() == "mine"


def test_status_lists_longest_running_jobs_first(queue, start_worker, wait_until):
    proceed = threading.Event()

    @task("hold")
    def hold(job: Job) -> None:
        proceed.wait(20)

    jobs = [hold.enqueue(queue, ACME) for _ in range(3)]
    worker = start_worker(hold, concurrency=3)
    wait_until(lambda: len(worker.status()["running"]) == 3)
    rows = worker.status()["running"]
    assert {row["job"] for row in rows} == {str(job.job_id) for job in jobs}
    assert [row["secs"] for row in rows] == sorted((row["secs"] for row in rows), reverse=True)
    assert {(row["kind"], row["attempt"], row["lane"]) for row in rows} == {("hold", 1, "general")}
    proceed.set()


@pytest.mark.parametrize("is_async", [False, True])
def test_handler_logs_include_job_context(queue, start_worker, wait_until, is_async, caplog):
    lines = []
    handler = logging.Handler()
    handler.emit = lambda record: lines.append((JsonFormatter().format(record), KeyValueFormatter().format(record)))
    log = logging.getLogger("my program")
    log.addHandler(handler)

    def plain(job: Job) -> None:
        log.warning('read "%s"', "a b\nc")

    async def coroutine(job: Job) -> None:
        plain(job)

    logging_task = task("x")(coroutine if is_async else plain)
    job = logging_task.enqueue(queue, ACME)
    start_worker(logging_task)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.COMPLETED)
    log.warning("afterwards")
    log.removeHandler(handler)
    [(first, pairs), (after, _)] = lines
    fields = json.loads(first)
    assert (fields["job"], fields["kind"], fields["attempt"]) == (str(job.job_id), "x", 1)
    assert fields["text"] == 'read "a b\nc"'
    assert 'text="read \\"a b\\nc\\"" ' in pairs
    assert "job" not in json.loads(after)
