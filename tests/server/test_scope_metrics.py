"""Per-tenant metrics: their bound, the choice of scopes and the cost of a scrape."""

from __future__ import annotations

from collections import Counter
from contextlib import closing
from uuid import UUID

import pytest

from telha_queue import JobSpec, Scope
from telha_queue.errors import ConfigError
from telha_queue.render.internal import mark_internal
from telha_queue.server import ServerSettings
from telha_queue.server.access import OWNER
from telha_queue.server.http import scope_metrics
from telha_queue.server.http.queue_metrics import QueueMetrics
from telha_queue.server.http.scope_metrics import OTHER
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter
from tests.conftest import FAST_CONFIG, Engines
from tests.server.scrapes import Scrape, scrape

WAIT = "scope_oldest_ready_seconds"
TENANTS = sorted((Scope.named(f"tenant-{number}") for number in range(12)), key=lambda scope: scope.key)
A, B, C, D = TENANTS[:4]


@pytest.fixture(params=["rocks", "postgres"])
def queue(request, tmpfs_path, clock):
    new_url = request.getfixturevalue("make_postgres_url") if request.param == "postgres" else None
    with closing(Engines(request.param, tmpfs_path, new_url)) as engines:
        yield engines.queue(engines.open(), FAST_CONFIG, clock)


@pytest.fixture
def scraper(queue):
    """scraper(size): a function that scrapes one server."""
    counter = ThroughputCounter()
    counter.watch(queue)

    def start(size):
        metrics = QueueMetrics(size)
        return lambda: Scrape(metrics.scrape(Session(queue, OWNER, counter)).decode())

    return start


def run(queue, scope, count=1):
    queue.enqueue_many(scope, [JobSpec("mail")] * count)
    queue.complete_many(queue.lease_many(scope, count, worker_id="w"))


def listed(scraped):
    return {Scope.named(label) for label in scraped.by("scope", WAIT) if label != OTHER}


def test_unhealthy_scopes_replace_healthy_ones_and_the_rest_are_summed(queue, clock, scraper):
    for scope in TENANTS:
        run(queue, scope)
    read = scraper(2)
    assert read().by("scope", "scope_jobs", state="completed") == {A.name: 1, B.name: 1, OTHER: 10}
    queue.enqueue(C, "mail")
    clock.advance(secs=30)
    scraped = read()
    assert scraped.by("scope", WAIT) == pytest.approx({A.name: 0, B.name: 0, OTHER: 30}, abs=1)
    clock.advance(secs=40)
    queue.enqueue(D, "mail")
    queue.fail(queue.lease_next(D, worker_id="w"), "broken", retryable=False)
    scraped = read()
    assert scraped.by("scope", WAIT) == pytest.approx({C.name: 70, D.name: 0, OTHER: 0}, abs=1)
    assert scraped.by("scope", "scope_ended_total", ending="failed") == {C.name: 0, D.name: 1, OTHER: 1}
    assert len([sample for sample in scraped.samples if "scope" in sample.labels]) == 7 * 3
    assert listed(scraper(None)()) == set()


def test_alternately_unhealthy_scopes_do_not_flap(queue, clock, scraper):
    read = scraper(1)
    for scope in (A, B) * 3:
        queue.enqueue(scope, "mail")
        clock.advance(secs=100)
        assert listed(read()) == {A}
        queue.complete(queue.lease_next(scope, worker_id="w"))
    clock.advance(secs=1000)
    assert listed(read()) == {A}
    queue.enqueue(B, "mail")
    clock.advance(secs=100)
    assert listed(read()) == {B}


def test_much_longer_wait_replaces_a_scope_after_its_hold(queue, clock, scraper):
    read = scraper(1)
    queue.enqueue(A, "mail")
    clock.advance(secs=1)
    queue.enqueue(B, "mail")
    seen = []
    for _ in range(5):
        clock.advance(secs=300)
        seen += listed(read())
        queue.complete(queue.lease_next(A, worker_id="w"))
        queue.enqueue(A, "mail")
    assert seen == [A, A, A, B, B]


def test_counter_of_the_others_does_not_jump_when_the_selection_changes(queue, clock, scraper):
    def completed():
        return read().by("scope", "scope_ended_total", ending="completed")

    read = scraper(1)
    for scope, count in ((A, 50), (B, 5), (C, 1)):
        run(queue, scope, count)
    assert completed() == {A.name: 50, OTHER: 6}
    queue.enqueue(B, "stuck")
    clock.advance(secs=100)
    run(queue, C)
    assert completed() == {B.name: 5, OTHER: 7}
    run(queue, A, 2)
    assert completed() == {B.name: 5, OTHER: 9}


@pytest.mark.quick
def test_labels_are_distinct_and_internal_scopes_stay_out(queue, clock, scraper):
    mark_internal(queue, A)
    run(queue, A)
    queue.enqueue(A, "event")
    clock.advance(secs=100)
    named_other, named_system, unnamed = Scope.named(OTHER), Scope.named("system"), Scope.tenant(UUID(int=7))
    for scope in (named_other, named_system, unnamed, Scope.SYSTEM):
        queue.enqueue(scope, "mail")
    scraped = scraper(9)()
    uuids = [str(scope.tenant_id) for scope in (named_other, named_system, unnamed)]
    assert scraped.by("scope", "scope_jobs", state="pending") == dict.fromkeys([*uuids, "system"], 1) | {OTHER: 0}
    assert max(scraped.by("scope", WAIT).values()) < 1
    assert not any(scraped.by("scope", "scope_ended_total", ending="completed").values())


def test_sweep_finds_a_delayed_job_behind_backlogs_and_paused_scopes(queue, clock, scraper, monkeypatch):
    for name in ("SWEEP_PAGES", "PAGE_JOBS", "MAX_SUSPECTS"):
        monkeypatch.setattr(scope_metrics, name, 2)
    *paused, late = TENANTS
    for scope in paused:
        queue.enqueue_many(scope, [JobSpec("mail")] * 9)
        queue.pause(scope)
    queue.enqueue(late, "mail", delay_secs=10)
    clock.advance(secs=100)
    read = scraper(1)
    assert read().by("scope", WAIT) == pytest.approx({A.name: 0, OTHER: 90}, abs=1)
    assert [listed(read()) for _ in range(6)][-1] == {late}


def test_calls_do_not_grow_with_the_scopes(queue, clock, scraper):
    class Counting:
        def __getattr__(self, name):
            calls[name] += 1
            return getattr(engine, name)

    mark_internal(queue, A)
    queue.enqueue(A, "event")
    clock.advance(secs=1)
    worst = Scope.tenant(UUID(int=2**127))
    queue.enqueue(worst, "mail")
    clock.advance(secs=1)
    for number in range(1, 1001):
        queue.enqueue(Scope.tenant(UUID(int=number)), "mail")
    clock.advance(secs=100)
    queue.enqueue(B, "cleanup")
    queue.announce_worker(B, "cleanup", worker_id="w", started_at=clock())
    read, calls, engine = scraper(5), Counter(), queue._engine
    queue._engine = Counting()
    try:
        assert str(worst) in read().by("scope", WAIT)
    finally:
        queue._engine = engine
    assert scope_metrics.MAX_SUSPECTS < calls.total() < 250, calls


def test_setting_is_bounded_and_a_tenant_cannot_read_the_metrics(jobs, serve, http_client, make_token):
    for value in (-1, 201, 1.5, True):
        with pytest.raises(ConfigError, match="metrics_scopes must be an integer from 0 to 200"):
            ServerSettings(metrics_scopes=value)
    jobs.enqueue(A, "mail")
    server = serve(grpc=None, metrics_scopes=1)
    assert listed(scrape(http_client(make_token("all"), server=server))) == {A}
    assert http_client(make_token("one", A), server=server).get("/metrics").status_code == 403
