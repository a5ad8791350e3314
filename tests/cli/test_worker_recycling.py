"""`telha worker --max-memory`, alone and under a supervisor with a public health endpoint."""

from __future__ import annotations

import re
from contextlib import closing
from http.client import HTTPConnection

import pytest

from telha_queue import JobState, Queue, Scope
from tests.polling import TIMEOUT_SECS, wait_until

pytestmark = pytest.mark.linux

ACME = Scope.named("acme")
MODULE = """
from telha_queue import App
from telha_queue.worker import task

app, leaked = App({path!r}), []

@task("leak")
def leak(job):
    leaked.append(b"x" * 200 * 2**20)

@task("leak-in-child", process=True)
def leak_in_child(job):
    leaked.append(b"x" * 200 * 2**20)
"""


@pytest.fixture
def queue(path):
    with Queue.open(path, shared=True) as queue:
        yield queue


@pytest.fixture
def start(queue, telha_process, path, tmp_path):
    (tmp_path / "leaky.py").write_text(MODULE.format(path=str(path)))
    return lambda flags: telha_process("worker", *flags.split(), "leaky", cwd=tmp_path)


def read_until(process, pattern: str) -> re.Match[str]:
    lines = []
    for line in process.stderr:
        if match := re.search(pattern, line):
            return match
        lines.append(line)
    raise AssertionError(lines)


@pytest.mark.parametrize("kind", ["leak", "leak-in-child"])
def test_single_worker_exits_with_10(queue, start, kind):
    job = queue.enqueue(ACME, kind)
    process = start("--max-memory 200M")
    log = process.communicate(timeout=60)[1]
    assert process.returncode == 10, log
    assert "over its limit of 200.0 MiB" in log
    assert ("in task processes)" in log) == (kind == "leak-in-child")
    assert queue.get(ACME, job.job_id).state is JobState.COMPLETED


def test_supervisor_replaces_a_process_without_counting_a_restart(queue, start):
    process = start("--processes 1 --max-memory 200Mi --health 0.0.0.0:0 --health-public")
    port = int(read_until(process, r"health endpoint at 0\.0\.0\.0:(\d+)")[1])

    def get(path: str) -> tuple[int, str]:
        with closing(HTTPConnection("127.0.0.2", port, timeout=TIMEOUT_SECS)) as connection:
            connection.request("GET", path)
            response = connection.getresponse()
            return response.status, response.read().decode()

    for _ in range(2):
        queue.enqueue(ACME, "leak")
        read_until(process, "reached its memory limit; replacing it")
    wait_until(lambda: get("/readyz")[0] == 200, 60, 0.05)
    assert get("/status")[0] == 404
    assert {
        "telha_worker_recycles_total 2.0",
        "telha_worker_restarts_total 0.0",
        'telha_worker_jobs_total{ending="completed",kind="leak"} 2.0',
    } <= set(get("/metrics")[1].splitlines())
    process.terminate()
    assert process.wait(60) == 0


@pytest.mark.parametrize(
    ("flags", "text"),
    [
        ("--max-memory 1M", "limit of 1.0 MiB is too low"),
        ("--max-memory 512 --processes 2", "limit of 512 bytes is too low"),
        ("--max-memory lots", "'lots' is not a size such as 512M"),
        ("--health 0.0.0.0:0 --processes 2", "pass --health-public"),
    ],
)
def test_invalid_flags_are_reported_once(start, flags, text):
    process = start(flags)
    assert process.communicate(timeout=60)[1].count(text) == 1
    assert process.returncode == 2


def test_process_that_outgrows_the_limit_without_a_job_is_restarted_ever_later(start, tmp_path):
    module = tmp_path / "leaky.py"
    module.write_text(
        module.read_text() + "from telha_queue.worker import Worker\n"
        "Worker.start = lambda self, start=Worker.start: (leaked.append(b'x' * 200 * 2**20), start(self))[1]\n"
    )
    process = start("--processes 1 --max-memory 200M")
    for delay in ("0.1", "0.2"):
        event = read_until(process, "reached its memory limit(.*)")[1]
        assert f"raise --max-memory if this repeats; restarting in {delay} s" in event
    process.terminate()
    assert process.wait(60) == 0
