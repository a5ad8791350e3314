"""docs/examples/fastapi_app.py."""

import asyncio
import runpy
import socket
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path
from uuid import uuid4

import httpx2
import pytest
from fastapi.testclient import TestClient
from playwright.sync_api import expect

from telha_queue import Queue, Scope
from telha_queue.server import Server, ServerSettings
from telha_queue.testing import run_due
from tests.pages.test_browser import browser

__all__ = ["browser"]

EXAMPLES = Path(__file__).parents[2] / "docs" / "examples"
TIMEOUT_SECS = 20
DOCUMENT = {"pages": ["To be or", "not to be"]}
COUNTS = {"to": 2, "be": 2, "or": 1, "not": 1}


@pytest.fixture
def location(request, shared_path, monkeypatch):
    """Select a new queue through the environment."""
    with ExitStack() as stack:
        match getattr(request, "param", "directory"):
            case "directory":
                monkeypatch.setenv("JOBS", str(shared_path))
            case "postgres":
                monkeypatch.setenv("JOBS", request.getfixturevalue("postgres_url"))
            case "server":
                queue = stack.enter_context(Queue.open(shared_path))
                server = stack.enter_context(Server(queue, shared_path, ServerSettings(http=None)))
                monkeypatch.setenv("JOBS", server.listeners[0].address)
        yield


@pytest.fixture
def example(location):
    namespace = runpy.run_path(str(EXAMPLES / "fastapi_app.py"))
    with closing(namespace["jobs"]):
        yield namespace


@pytest.fixture
def client(example):
    with TestClient(example["app"]) as client:
        yield client


@pytest.mark.parametrize("location", ["directory", "server", "postgres"], indirect=True)
def test_accepts_and_reports_progress_and_result(example, client):
    queue = example["jobs"].queue
    response = client.post("/counts", json=DOCUMENT)
    url = response.headers["Location"]
    assert (response.status_code, response.json()["status_url"], response.json()["state"]) == (202, url, "pending")

    lease = queue.lease_next_any(worker_id="worker")
    queue.progress(lease, 0.5, "page 1 of 2")
    expected = {"status_url": url, "state": "leased", "progress": 0.5, "progress_text": "page 1 of 2"}
    assert client.get(url).json() == expected | {"result": None, "error": None}
    queue.release(lease)

    run_due(queue, example["jobs"].tasks)
    expected |= {"state": "completed", "progress": 1, "progress_text": "page 2 of 2"}
    assert client.get(url).json() == expected | {"result": COUNTS, "error": None}


@pytest.mark.quick
def test_rejections_and_failure(example, client):
    queue, key = example["jobs"].queue, {"Idempotency-Key": "a"}
    first, repeated = (client.post("/counts", json=DOCUMENT, headers=key).json() for _ in range(2))
    assert first == repeated
    assert client.post("/counts", json={"pages": []}, headers=key).status_code == 409
    assert client.post("/counts", json=DOCUMENT, headers={"Idempotency-Key": "k" * 256}).status_code == 422
    assert client.post("/counts", json={"pages": ["x" * 2**20]}).status_code == 413
    queue.set_limit("backlog", waiting=1)
    assert client.post("/counts", json=DOCUMENT).status_code == 429
    queue.remove_limit("backlog")
    for job_id in uuid4(), queue.enqueue(Scope.named("other"), "count-words").job_id:
        assert client.get(f"/counts/{job_id}").status_code == 404

    queue.fail(queue.lease_next(example["jobs"].scope, worker_id="worker"), "secret", retryable=False)
    assert client.get(first["status_url"]).json() == first | {"state": "dead", "error": "not_retryable"}


@pytest.mark.parametrize("method", ["enqueue", "get"])
def test_slow_queue_does_not_block_the_event_loop(example, client, monkeypatch, method):
    url = client.post("/counts", json=DOCUMENT).headers["Location"]
    engine, entered, resume = example["jobs"].queue._engine, threading.Event(), threading.Event()
    original = getattr(engine, method)

    def slow(*args, **kwargs):
        entered.set()
        assert resume.wait(TIMEOUT_SECS)
        return original(*args, **kwargs)

    monkeypatch.setattr(engine, method, slow)
    with ThreadPoolExecutor(1) as pool:
        blocked = pool.submit(lambda: client.get(url) if method == "get" else client.post("/counts", json=DOCUMENT))
        assert entered.wait(TIMEOUT_SECS)
        assert client.get("/docs").status_code == 200
        resume.set()
        assert blocked.result().is_success


@pytest.fixture
def processes(location):
    """The base URL, and functions that start the web server and a worker."""
    with socket.create_server(("127.0.0.1", 0)) as listener, ExitStack() as stack:

        def start(command):
            arguments = [sys.executable, "-m", *command.split()]
            process = stack.enter_context(subprocess.Popen(arguments, cwd=EXAMPLES, pass_fds=[listener.fileno()]))
            stack.callback(process.kill)
            return process

        yield (
            "http://{}:{}".format(*listener.getsockname()),
            lambda: start(f"uvicorn --fd={listener.fileno()} fastapi_app:app"),
            lambda: start("telha_queue.cli worker fastapi_app:jobs"),
        )


def test_with_uvicorn_and_worker(example, processes):
    base_url, start_web, start_worker = processes
    start_web(), start_worker()
    with httpx2.Client(base_url=base_url, timeout=TIMEOUT_SECS, trust_env=False) as client:
        url = client.post("/counts", json=DOCUMENT).headers["Location"]
        example["count_words"].handle(url.rpartition("/")[2]).result(TIMEOUT_SECS)
        assert client.get(url).json()["result"] == COUNTS


def test_answer_is_exact_after_killing_the_worker_and_the_web_server(processes, browser, monkeypatch):
    monkeypatch.setenv("TELHA_JOBS_BACKOFF_BASE_SECS", "1")
    base_url, start_web, start_worker = processes
    web, worker = start_web(), start_worker()
    with browser.new_page() as page:
        page.goto(base_url)
        page.get_by_label("Question").fill("<b>Why?</b>")
        page.get_by_role("button", name="Ask").click()
        page.wait_for_function("answer.textContent.includes('Answer 1 to')")
        worker.kill()
        start_worker()
        page.wait_for_function("answer.textContent.includes('Answer 2 to')")
        web.kill()
        expect(page.get_by_role("status")).to_have_text("disconnected")
        start_web()
        expect(page.get_by_role("status")).to_have_text("completed")
        assert page.text_content("#answer") == "Answer 2 to <b>Why?</b> " + "It depends on whom you ask. " * 8


def test_stop_button_interrupts_the_model(example, processes, browser, monkeypatch):
    interrupted = threading.Event()

    async def stalled_model(question, attempt):
        yield "Well,"
        try:
            await asyncio.Event().wait()
        finally:
            interrupted.set()

    monkeypatch.setitem(example["mock_model"].__globals__, "mock_model", stalled_model)
    base_url, start_web, _ = processes
    start_web()
    with example["jobs"].worker(), browser.new_page() as page:
        page.goto(base_url)
        stop = page.get_by_role("button", name="Stop")
        expect(stop).to_be_disabled()
        page.get_by_label("Question").fill("Why?")
        page.get_by_role("button", name="Ask").click()
        expect(page.locator("#answer")).to_have_text("Well,")
        stop.click()
        expect(page.get_by_role("status")).to_have_text("stopped")
        expect(stop).to_be_disabled()
        assert interrupted.wait(TIMEOUT_SECS)
        assert page.text_content("#answer") == "Well,"


def test_stop_is_idempotent(client):
    url = client.post("/answers", json={"question": "Why?"}).json()["events_url"]
    assert [client.delete(url).status_code for _ in range(2)] == [204, 204]
    assert '"stopped"' in client.get(url).text
    assert client.delete(f"/answers/{uuid4()}").status_code == 404
