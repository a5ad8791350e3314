"""A job's output as server-sent events."""

import json
import socket
import threading
import tracemalloc
from contextlib import ExitStack

import pytest

from telha_queue.data import STEPS_FAMILY
from telha_queue.output import OutputKeys, OutputReader
from tests.conftest import TIMEOUT_SECS
from tests.output_rows import store_output
from tests.polling import wait_until
from tests.server.conftest import ACME, GLOBEX


@pytest.fixture
def job(jobs):
    jobs.enqueue(ACME, "answer")
    return jobs.lease_next(ACME, worker_id="w")


@pytest.fixture
def url(job):
    return f"/v1/work-items/{job.job_id}/output"


def events_of(response):
    fields = {}
    for line in response.iter_lines():
        name, _, fields[name] = line.partition(": ")
        if name == "data":
            yield fields.pop("id", None), fields["event"], json.loads(fields["data"])


def test_follows_and_resumes(jobs, job, url, http_client, make_token):
    client = http_client(make_token("ada", ACME))
    assert http_client(make_token("bob", GLOBEX)).get(url).status_code == 404
    assert client.get(url, headers={"Last-Event-ID": "x"}).status_code == 422
    headers = client.head(url).headers
    assert (headers["X-Accel-Buffering"], headers["Cache-Control"]) == ("no", "no-store, no-transform")
    with client.stream("GET", url) as response:
        events = events_of(response)
        store_output(jobs, job, 2, b'"a"', b"[1]")
        first = [("1", "item", "a"), ("2", "item", [1])]
        assert [next(events), next(events)] == first
        assert [*events_of(client.get(f"{url}?follow=false"))] == [*first, (None, "end", {"state": "leased"})]
        store_output(jobs, job, 3, reset_to=1)
        jobs.complete(job)
        rest = [("3", "reset", {"to": 1}), (None, "end", {"state": "completed"})]
        assert [*events] == rest
    assert [*events_of(client.get(f"{url}?after=1"))] == first[1:] + rest
    assert [*events_of(client.get(f"{url}?after=1", headers={"Last-Event-ID": "2"}))] == rest


def test_discarded_items_end_the_stream_with_the_position_to_resume_from(jobs, job, url, http_client):
    store_output(jobs, job, 1, b'"a"')
    store_output(jobs, job, 8, b'"h"')
    jobs.complete(job)
    client = http_client()
    first, (position, event, error) = events_of(client.get(url))
    assert (first, position, event) == (("1", "item", "a"), "7", "error")
    assert "positions 2 to 7" in error["message"]
    assert next(events_of(client.get(url, headers={"Last-Event-ID": position}))) == ("8", "item", "h")


def test_forged_rows_stay_text_or_end_the_stream(jobs, job, url, http_client):
    invalid = [b"1\revent: end", b"[" * 100_000, b"NaN", b'"\xff"', b""]
    store_output(jobs, job, 6, '[\r"\u2028"]'.encode(), *invalid)
    values = [value for _, _, value in events_of(http_client().get(f"{url}?follow=false"))]
    assert values[0] == ["\u2028"]
    assert [value[:14] for value in values[1:-1]] == ["[invalid item:"] * 5
    with jobs.transaction() as tx:
        tx.put(STEPS_FAMILY, OutputKeys(ACME, job.job_id).row(7) + b"x", b"1")
    assert [*events_of(http_client().get(url))][-1][2]["error"] == "CorruptRecord"


@pytest.mark.quick
def test_idle_stream_is_kept_alive_until_its_token_is_revoked(url, http_client, make_token, tokens, monkeypatch):
    monkeypatch.setattr("telha_queue.server.http.output.KEEPALIVE_SECS", 0)
    with http_client(make_token("ada", ACME)).stream("GET", url) as response:
        lines = filter(None, response.iter_lines())
        assert [next(lines), next(lines)] == [": keep-alive"] * 2
        tokens.revoke("ada")
        assert "Unauthenticated" in [*lines][-1]


def test_streams_share_threads_and_leave_room_for_other_tokens(url, serve, http_client, make_token):
    server = serve(max_connections=256)
    ada, bob = (http_client(make_token(name), server=server) for name in ("ada", "bob"))
    threads = threading.active_count()
    with ExitStack() as stack:
        codes = [stack.enter_context(client.stream("GET", url)).status_code for client in [ada] * 57 + [bob]]
        assert codes == [200] * 56 + [503, 200]
        assert threading.active_count() < threads + 10
    wait_until(lambda: ada.head(url).status_code == 200)


def test_stalled_client_does_not_delay_shutdown(jobs, job, url, serve, dial):
    store_output(jobs, job, 1, b'"%b"' % (b"x" * 10**6))
    server = serve(http="unix:http.sock", grace_secs=3600, idle_secs=3600)
    connection = dial(server)
    connection.sendall(f"GET {url} HTTP/1.1\r\nHost: localhost\r\n\r\n".encode())
    wait_until(lambda: b"xxx" in connection.recv(4096, socket.MSG_PEEK))
    closing = threading.Thread(target=server.__exit__)
    closing.start()
    closing.join(TIMEOUT_SECS)
    assert not closing.is_alive()


def test_reader_keeps_one_large_row(jobs, job):
    for row in range(1, 9):
        store_output(jobs, job, row * 300_000, *[b"10"] * 300_000)
    reader = OutputReader(jobs, ACME, job.job_id, after=298_500)
    tracemalloc.start()
    try:
        events = reader.read()
        assert tracemalloc.get_traced_memory()[0] < 2**21
    finally:
        tracemalloc.stop()
    assert [event.position for event in events + reader.read() + reader.read()] == [*range(298_501, 301_001)]
