"""The metrics of deaths, disk space and storage failures."""

from __future__ import annotations

import shutil
import threading
from contextlib import contextmanager
from random import Random

import pytest

from telha_queue import JobSpec, Queue, connect
from telha_queue.errors import CorruptionError, StorageFull
from telha_queue.postgres import TokenTable
from telha_queue.queue import MAX_LIST
from telha_queue.render.internal import mark_internal
from telha_queue.server import Server, ServerSettings
from telha_queue.server.access import Permission
from telha_queue.server.http import health
from telha_queue.server.session import Session
from telha_queue.server.tokens import Tokens
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.polling import wait_until
from tests.postgres import servers
from tests.postgres.test_full_disk import enqueue_until_full, server_with_small_disk
from tests.server.conftest import ACME, GLOBEX
from tests.server.scrapes import scrape
from tests.torture.crash.mounts import can_mount, tmpfs

AGE = "last_death_age_seconds"


def kill(queue, scope, kind):
    queue.enqueue(scope, kind)
    return queue.fail(queue.lease_next(scope, kind, worker_id="w"), "broken", retryable=False)


@pytest.fixture
def scraper(http_client):
    """Serve a queue, and return an HTTP client that has a token."""

    @contextmanager
    def start(queue, directory=None):
        token = Tokens(directory or queue).create("prometheus", None, [Permission.READ])
        with Server(queue, directory, ServerSettings(grpc=None, http="127.0.0.1:0", grace_secs=1)) as server:
            yield http_client(token, server=server)

    return start


def test_deaths_outlast_purges_retries_and_restarts(jobs, clock, http_client, serve):
    client = http_client()
    purged, retried, _ = (kill(jobs, ACME, kind) for kind in ("purged", "retried", "kept"))
    jobs.cancel(ACME, jobs.enqueue(ACME, "cancelled").job_id)
    mark_internal(jobs, GLOBEX)
    kill(jobs, GLOBEX, "internal")
    assert scrape(client).by("kind", AGE).keys() == {"purged", "retried", "kept"}

    jobs.purge(ACME, [purged.job_id])
    jobs.retry(ACME, retried.job_id)
    clock.advance(secs=100)
    kill(jobs, ACME, "kept")
    assert scrape(client).by("kind", AGE) == pytest.approx({"purged": 100, "retried": 100, "kept": 0}, abs=1)
    assert scrape(http_client(server=serve(grpc=None))).by("kind", AGE).keys() == {"kept"}
    clock.advance(secs=3550)
    assert scrape(client).by("kind", AGE).keys() == {"kept"}


def test_a_page_of_cancellations_does_not_hide_a_death(jobs, clock, http_client):
    kill(jobs, ACME, "mail")
    clock.advance(secs=1)
    jobs.operate_many("cancel", jobs.enqueue_many(ACME, [JobSpec("sync")] * MAX_LIST))
    assert scrape(http_client()).by("kind", AGE).keys() == {"mail"}


@pytest.mark.quick
def test_failed_read_keeps_the_disk_metrics(directory, http_client, monkeypatch):
    def counts_by_kind(*_):
        raise CorruptionError("bad block")

    client = http_client()
    assert scrape(client).value("storage_failed") == 0
    monkeypatch.setattr(Session, "counts_by_kind", counts_by_kind)
    scraped = scrape(client)
    assert (scraped.value("storage_failed"), scraped.value("disk_total_bytes")) == (1, shutil.disk_usage(directory)[0])


def test_full_disk(tmp_path, scraper):
    if not can_mount():
        pytest.skip("mounting a tmpfs requires root")
    with (
        tmpfs(tmp_path / "disk", 32 * 2**20) as disk,
        Queue.open(disk / "queue", FAST_CONFIG) as queue,
        scraper(queue, disk / "queue") as client,
    ):
        queue.enqueue(ACME, "mail")
        before = scrape(client)
        assert (before.value("storage_failed"), before.value("disk_total_bytes")) == (0, 32 * 2**20)
        (disk / "ballast").write_bytes(bytes(shutil.disk_usage(disk).free))
        with pytest.raises(StorageFull):
            queue.enqueue(ACME, "mail", Random(0).randbytes(500_000))
        during = scrape(client)
        assert (during.value("storage_failed"), during.by("kind", "jobs", state="pending")) == (1, {"mail": 1})
        assert during.value("disk_free_bytes") < 2**20 < before.value("disk_free_bytes")
        (disk / "ballast").unlink()
        queue.reopen()
        assert scrape(client).value("storage_failed") == 0


def test_postgres_outage(scraper):
    with servers.Server() as database, connect(database.dsn) as queue, scraper(queue) as client:
        kill(queue, ACME, "mail")
        before = scrape(client)
        assert (before.value("storage_failed"), before.by("", "disk_free_bytes")) == (0, {})
        assert before.value("size_bytes") > 0
        database.stop()
        for _ in range(2):  # the first scrape may be the call that notices the outage
            assert [(each.name, each.value) for each in scrape(client).samples] == [("telha_queue_storage_failed", 1)]
        database.start()
        wait_until(lambda: scrape(client).by("kind", AGE))
        assert client.get("/metrics", headers={"Authorization": "Bearer wrong"}).status_code == 401


def test_postgres_that_does_not_answer(postgres_url, scraper, monkeypatch):
    has_answered = threading.Event()
    with connect(postgres_url) as queue, scraper(queue) as client:
        monkeypatch.setattr(health, "DATABASE_SECS", 0.01)
        monkeypatch.setattr(TokenTable, "version", lambda _: has_answered.wait(TIMEOUT_SECS))
        assert scrape(client).value("storage_failed") == 1
        has_answered.set()


def test_full_postgres_disk(scraper):
    with (
        server_with_small_disk("base") as (database, ballast),
        connect(database.dsn) as queue,
        scraper(queue) as client,
    ):
        assert scrape(client).value("storage_failed") == 0
        enqueue_until_full(queue, ballast)
        scraped = scrape(client)
        assert (scraped.value("storage_failed"), scraped.by("kind", "jobs", state="dead")) == (1, {"job": 0})
