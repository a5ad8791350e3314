"""Several servers in front of one queue."""

from __future__ import annotations

import re
import threading
from contextlib import ExitStack
from functools import partial

import httpx2
import pytest

from telha_queue import Scope, connect
from telha_queue.errors import UnsupportedByEngine
from telha_queue.postgres import TokenTable
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.tokens import Tokens
from tests.conftest import TIMEOUT_SECS

ACME = Scope.named("acme")


@pytest.fixture
def jobs(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


@pytest.fixture
def serve(postgres_url):
    """Start another server with its own engine, and return its gRPC address and an HTTP client."""
    with ExitStack() as stack:

        def start():
            settings = ServerSettings(grpc="127.0.0.1:0", http="127.0.0.1:0", header_secs=TIMEOUT_SECS)
            queue = stack.enter_context(connect(postgres_url))
            grpc, http = stack.enter_context(Server(queue, None, settings)).listeners
            client = httpx2.Client(base_url=http.address, trust_env=False, timeout=TIMEOUT_SECS)
            return grpc.address, stack.enter_context(client)

        yield start


def test_servers_share_jobs_forms_and_tokens(jobs, serve, run_concurrently):
    (first_address, first), (second_address, second) = serve(), serve()
    with connect(first_address) as producer, connect(second_address) as worker:
        lease, job = run_concurrently(
            lambda: worker.lease_next(ACME, worker_id="w", wait_secs=TIMEOUT_SECS), lambda: producer.enqueue(ACME, "a")
        )
        assert producer.complete(lease).job_id == job.job_id
        with pytest.raises(UnsupportedByEngine, match="pg_dump"):
            producer.snapshot("monday")

    form_token = re.search(r'name="form_token" value="(\w+)"', first.get("/pauses").text)[1]
    assert second.post("/pauses", data={"form_token": form_token, "kind": "a"}).status_code == 303
    assert [pause.kind for pause in jobs.paused()] == ["a"]

    def statuses(**headers):
        return [client.get("/metrics", headers=headers).status_code for client in (first, second)]

    bearer = f"Bearer {Tokens(jobs).create('alice', None, [Permission.READ])}"
    assert (statuses(), statuses(Authorization=bearer)) == ([401, 401], [200, 200])
    assert Tokens(jobs).revoke("alice")
    assert statuses() == statuses(Authorization=bearer) == [401, 401]


def test_dashboard_and_metrics_include_workers_that_bypass_the_server(jobs, serve):
    _, client = serve()
    for _ in range(3):
        jobs.enqueue(ACME, "mail")
    dead, *done = jobs.lease_many(ACME, 3, worker_id="w")
    jobs.complete_many(done)
    jobs.fail(dead, "mailbox full", retryable=False)
    jobs.archive(ACME, [job.job_id for job in done])
    jobs.reap_expired()
    metrics = client.get("/metrics").text
    assert 'telha_queue_ended_total{ending="completed"} 2.0' in metrics
    assert 'telha_queue_ended_total{ending="failed"} 1.0' in metrics
    assert 'telha_queue_jobs{kind="mail",state="dead"} 1.0' in metrics
    assert "\ntelha_queue_postgres_xmin_age " in metrics
    for page in ("/", "/dead", "/jobs?state=dead", f"/jobs/{dead.job_id}"):
        assert "mailbox full" in client.get(page).text


def test_slow_token_lookup_does_not_block_the_liveness_probe(serve, monkeypatch, run_concurrently):
    _, client = serve()
    is_waiting, has_answered = threading.Event(), threading.Event()

    def version(self):
        is_waiting.set()
        assert has_answered.wait(TIMEOUT_SECS)

    def probe():
        assert is_waiting.wait(TIMEOUT_SECS)
        response = client.get("/healthz")
        has_answered.set()
        return response

    monkeypatch.setattr(TokenTable, "version", version)
    assert [response.status_code for response in run_concurrently(lambda: client.get("/metrics"), probe)] == [200, 200]


def test_concurrent_token_edits_lose_none(jobs, run_concurrently):
    run_concurrently(*(partial(Tokens(jobs).create, name, None, [Permission.READ]) for name in "abcdef"))
    assert sorted(token.name for token in Tokens(jobs).read_all()) == list("abcdef")
