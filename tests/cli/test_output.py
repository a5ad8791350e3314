"""`telha jobs output`."""

import json
import signal
import threading
from contextlib import ExitStack

import pytest

from telha_queue import Queue, connect
from telha_queue.cli import exits
from telha_queue.server import Server, ServerSettings
from telha_queue.worker import Worker, task
from tests.cli.conftest import ACME
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.output_rows import store_output


def test_text_and_json(telha, open_queue):
    with open_queue() as queue:
        job = queue.enqueue(ACME, "answer")
        store_output(queue, job, 3, b'"It"', b'" is"', b'" 41"')
        store_output(queue, job, 4, reset_to=2)
        store_output(queue, job, 7, rb'" 42\r\n\u001b[2J\r\ud800"', '{"a":\r"\x9b"}'.encode(), b"\x1b[")
        queue.cancel(ACME, job.job_id)
    rest = ' 42\n\\x1b[2J\\r\\ud800\n{"a":"\\u009b"}\n[invalid item: \\x1b[]\n'
    result = telha("jobs", "output", job.job_id)
    assert (result.exit_code, result.stdout) == (0, f"It is{rest}")
    assert [*map(json.loads, telha("jobs", "output", job.job_id, "--after", 3, "--json").stdout.splitlines())][:3] == [
        {"event": "reset", "position": 4, "to": 2},
        {"event": "item", "position": 5, "value": " 42\r\n\x1b[2J\r\ud800"},
        {"event": "item", "position": 6, "value": {"a": "\x9b"}},
    ]
    result = telha("jobs", "output", job.job_id, "--follow")
    assert result.stdout == f"It is 41\n[reset: discard the output after 'It is']\n{rest}"
    assert result.exit_code == exits.DEAD


@pytest.fixture(params=["directory", "server", "postgres"])
def queue(request, path, monkeypatch):
    with ExitStack() as stack:
        if request.param == "postgres":
            monkeypatch.setenv("TELHA_SERVER", url := request.getfixturevalue("postgres_url"))
            queue = stack.enter_context(connect(url))
        else:
            queue = stack.enter_context(Queue.open(path, FAST_CONFIG, shared=request.param == "directory"))
        if request.param == "server":
            server = stack.enter_context(Server(queue, path, ServerSettings(grpc="127.0.0.1:0", http=None)))
            monkeypatch.setenv("TELHA_SERVER", server.listeners[0].address)
        yield queue


def test_follow_ends_with_the_job_an_interrupt_or_the_pipe(queue, telha, telha_process):
    job = queue.enqueue(ACME, "answer")
    store_output(queue, job, 1, b'"one"')
    followers = whole, interrupted, piped = [telha_process("jobs", "output", job.job_id, "--follow") for _ in range(3)]
    assert [each.stdout.read(3) for each in followers] == ["one"] * 3
    interrupted.send_signal(signal.SIGINT)
    interrupted.wait(TIMEOUT_SECS)
    piped.stdout.close()
    piped.stdout = None
    store_output(queue, job, 2, reset_to=0)
    store_output(queue, job, 3, b'"two"')
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    assert [(each.wait(TIMEOUT_SECS), each.stderr.read()) for each in followers] == [(0, ""), (130, ""), (141, "")]
    assert whole.stdout.read() == "\n[reset: discard the output so far]\ntwo\n"
    assert telha("jobs", "output", job.job_id).stdout == "two\n"


@pytest.mark.parametrize("queue", ["directory", "postgres"], indirect=True)  # a server passes no hints to its clients
def test_follow_wakes_by_a_hint_instead_of_polling(queue, telha, monkeypatch):
    is_idle, has_read = threading.Event(), threading.Event()

    def pause_secs(reader):
        (has_read if reader.position else is_idle).set()
        return 0.01 if reader.position else 10 * TIMEOUT_SECS  # only a hint ends the first pause in time

    @task("answer", output=str)
    def answer(job):
        is_idle.wait(TIMEOUT_SECS)
        while not has_read.wait(0.3) and not job.lost.wait(0):  # the reader's request for hints may be on its way
            job.emit("x")

    monkeypatch.setattr("telha_queue.output.OutputReader.pause_secs", property(pause_secs))
    job = answer.enqueue(queue, ACME)
    with Worker(queue, tasks=[answer]):
        assert set(telha("jobs", "output", job.job_id, "--follow").stdout) == {"x", "\n"}
