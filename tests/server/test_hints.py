"""A server's output stream and job page wake on the hints of workers that share its queue."""

import threading
from contextlib import ExitStack, closing

import pytest

from telha_queue import App, connect, current_job
from telha_queue.facade.hints import hints_of
from telha_queue.server.pages import live
from telha_queue.server.serve import Server
from telha_queue.server.settings import ServerSettings
from tests.hints import NEVER_SECS, listening, stop_timers, wait_for_reader
from tests.output_rows import store_output
from tests.polling import TIMEOUT_SECS, wait_until
from tests.server.conftest import ACME, GLOBEX

pytestmark = pytest.mark.quick


def data_of(response):
    return (line.removeprefix("data: ") for line in response.iter_lines() if line.startswith("data: "))


@pytest.mark.parametrize("engine", ["directory", "postgresql"])
def test_stream_sends_the_first_item_without_a_timer(request, engine, http_client, directory, tmp_path, monkeypatch):
    stop_timers(monkeypatch.setattr)
    is_read = threading.Event()
    with ExitStack() as stack:
        if engine == "directory":
            location, queue, client = directory, request.getfixturevalue("jobs"), http_client()
        else:
            location = request.getfixturevalue("postgres_url")
            queue = listening(stack.enter_context(connect(location)))
            server = stack.enter_context(Server(queue, tmp_path, ServerSettings(grpc=None, http="127.0.0.1:0")))
            client = http_client(server=server)
        app = stack.enter_context(closing(App(location)))

        @app.task(output=str)
        def answer():
            wait_for_reader(app.queue, current_job().job_id)
            current_job().emit("first")
            assert is_read.wait(2 * TIMEOUT_SECS)

        url = f"/v1/work-items/{answer.enqueue().job_id}/output"
        with app.worker(), client.stream("GET", url) as response:
            assert next(data_of(response)) == '"first"'
            is_read.set()
        wait_until(lambda: not hints_of(queue)._watches)


def test_job_page_is_refreshed_without_a_timer(jobs, http_client, make_token, monkeypatch):
    monkeypatch.setattr(live, "POLL_SECS", NEVER_SECS)
    job = jobs.enqueue(ACME, "answer")
    url = f"/live?job={job.job_id}"
    assert http_client(make_token("bob", GLOBEX)).get(url).text == ""
    assert not hints_of(jobs)._watches
    with http_client(make_token("ada", ACME)).stream("GET", url) as response:
        events = data_of(response)
        assert next(events) == "changed"
        wait_for_reader(jobs, job.job_id)
        store_output(jobs, job, 1, b"7")
        hints_of(jobs).send(job.job_id)
        assert next(events) == "changed"
    wait_until(lambda: not hints_of(jobs)._watches)
