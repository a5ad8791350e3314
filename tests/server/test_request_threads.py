"""The threads in which HTTP requests use the queue."""

import asyncio
import gc
import threading
import weakref
from contextlib import closing
from contextvars import ContextVar

import pytest

from telha_queue.server.http import threads
from tests.polling import TIMEOUT_SECS, run_ready_tasks, wait_until
from tests.server.conftest import ACME

pytestmark = pytest.mark.quick


@pytest.fixture
def one_thread(monkeypatch):
    monkeypatch.setattr(threads, "MAX_THREADS", 1)
    with closing(threads.RequestThreads()) as pool:
        yield pool


def test_calls_beyond_the_limit_wait_and_can_be_cancelled(one_thread):
    may_end, ran = threading.Event(), []

    async def main():
        calls = [one_thread.run(may_end.wait, TIMEOUT_SECS), *(one_thread.run(ran.append, name) for name in "ab")]
        first, cancelled, last = map(asyncio.create_task, calls)
        await run_ready_tasks()
        cancelled.cancel()
        may_end.set()
        await asyncio.gather(first, last)

    asyncio.run(main())
    assert ran == ["b"]


def test_call_sees_its_context_and_leaves_nothing_to_the_next(one_thread):
    name = ContextVar("name")

    async def main():
        name.set("request")
        await one_thread.run(name.set, "earlier call")
        return await one_thread.run(name.get)

    assert asyncio.run(main()) == "request"


def test_failed_call_frees_its_arguments_without_the_collector(one_thread):
    def fail(body):
        raise KeyError

    async def main(body):
        with pytest.raises(KeyError):
            await one_thread.run(fail, body.pop())

    body = [set()]
    reference = weakref.ref(body[0])
    gc.disable()
    try:
        asyncio.run(main(body))
        wait_until(lambda: reference() is None)
    finally:
        gc.enable()


def test_slow_read_delays_no_other_request_and_threads_end_with_the_server(jobs, serve, http_client, dial, monkeypatch):
    job, is_reading, may_end, readers = jobs.enqueue(ACME, "x"), threading.Event(), threading.Event(), []

    def find(session, job_id):
        readers.append(threading.current_thread())
        is_reading.set()
        may_end.wait(TIMEOUT_SECS)
        return job

    monkeypatch.setattr("telha_queue.server.http.work_items.find_job", find)
    connection = dial(server := serve())
    connection.sendall(f"GET /v1/work-items/{job.job_id} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
    assert is_reading.wait(TIMEOUT_SECS)
    assert http_client(server=server).get("/v1/counts").status_code == 200
    may_end.set()
    assert str(job.job_id).encode() in connection.recv(65536)  # the body comes with the headers
    server.listeners[-1].close(TIMEOUT_SECS)
    wait_until(lambda: not readers[0].is_alive())


@pytest.mark.parametrize("is_networked", [False, True])
def test_request_takes_one_call_to_a_thread(tokens, http_client, monkeypatch, is_networked):
    client, calls, run = http_client(), [], threads.RequestThreads.run
    monkeypatch.setattr(type(tokens.storage), "is_networked", is_networked)
    monkeypatch.setattr(threads.RequestThreads, "run", lambda *args: calls.append(args) or run(*args))
    assert client.post("/v1/work-items", json={"kind": "mail", "payload": "x" * 10_000}).status_code == 201
    assert len(calls) == 1
    refused = client.post("/v1/work-items?unknown=1", content="{", headers={"Authorization": "Bearer invalid"})
    assert refused.status_code == 401
    assert len(calls) == 1 + is_networked  # only a token in a database is checked in a thread
