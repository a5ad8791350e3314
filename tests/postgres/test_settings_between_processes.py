"""Stored settings on PostgreSQL, and processes whose own settings disagree."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope, connect, connect_async
from telha_queue.copying import copy_queue
from telha_queue.engines.rules import settings as rules
from telha_queue.reports import Setting
from tests.polling import wait_until

ACME = Scope.named("acme")


@pytest.fixture
def process(postgres_url, clock):
    """process(**settings): connect to the test's queue with these own settings."""
    with ExitStack() as stack:
        yield lambda **own: stack.enter_context(connect(postgres_url, config=QueueConfig(**own), clock=clock))


@pytest.fixture
def sql(postgres, postgres_schema):
    return lambda statement: postgres.execute(statement.format(schema=postgres_schema))


def lease(queue):
    queue.enqueue(ACME, "mail")
    return queue.lease_next(ACME, worker_id="w")


def age_requests(sql, secs):
    sql(f"UPDATE {{schema}}.setting_request SET expires_at = expires_at - {secs * 1_000_000}")


@pytest.mark.quick
def test_no_job_is_purged_or_dead_earlier_than_any_process_asked(process, clock, sql, caplog):
    with process(max_attempts=20, purge_after_secs=1000) as application:
        application.complete(lease(application))
        lease(application)
    other = process(max_attempts=1, purge_after_secs=2)
    clock.advance(secs=400)
    age_requests(sql, 86_000)
    report = other.reap_expired()
    assert (report.purged, report.dead, report.reclaimed) == (0, 0, 1)
    assert other.fail(lease(other), "once").state == JobState.PENDING
    assert other.settings()["purge_after_secs"][:2] == (1000, "peer")
    assert caplog.text.count("processes disagree on purge_after_secs") == 1
    age_requests(sql, 400)
    assert other.reap_expired().purged == 1


def test_defaults_count_only_while_their_process_leases(process, clock, sql, caplog):
    application, dashboard = process(purge_after_secs=10), process()
    application.complete(lease(application))
    clock.advance(secs=10)
    assert (dashboard.reap_expired().purged, application.reap_expired().purged, caplog.messages) == (0, 1, [])
    with process() as worker:
        worker.complete(lease(worker))
    clock.advance(secs=10)
    assert application.reap_expired().purged == 0
    age_requests(sql, 60)
    assert application.reap_expired().purged == 1


def test_running_processes_follow_a_stored_value(process, clock, monkeypatch):
    monkeypatch.setattr(rules, "REFRESH_SECS", 0)
    worker, operator = process(max_attempts=20, purge_after_secs=1000), process()
    job = lease(worker)
    operator.configure(max_attempts=1, purge_after_secs=10, lease_ttl_secs=70)
    assert worker.fail(job, "once").state == JobState.DEAD
    assert lease(worker).lease_ttl_us == 70_000_000
    clock.advance(secs=10)
    assert worker.reap_expired().purged == 1


def test_the_life_cycle_does_not_read_the_settings(process, monkeypatch):
    monkeypatch.setattr(rules, "REFRESH_SECS", 1000)
    queue = process(max_attempts=20)
    queue.complete(lease(queue))
    monkeypatch.setattr(queue._engine._settings, "reload", pytest.fail)
    queue.complete(lease(queue))
    queue.fail(lease(queue), "once")


def test_a_stored_purge_age_respects_the_keys_of_another_process(process):
    process(idempotency_secs=500)
    operator = process()
    operator.configure(purge_after_secs=10)
    assert operator.config.purge_after_secs == 500
    operator.configure(idempotency_secs=10)
    assert operator.config.purge_after_secs == 10


def test_damaged_rows_leave_the_queue_usable(process, sql):
    process(max_attempts=20)
    sql(
        "INSERT INTO {schema}.setting VALUES ('purge_after_secs', '-1'); UPDATE {schema}.setting_request SET value = ''"
    )
    queue = process(purge_after_secs=10)
    queue.complete(lease(queue))
    assert (queue.config.purge_after_secs, queue.fsck().found) == (0, {"setting_wrong": 1})


def test_copies_and_asyncio_clients_see_the_settings(postgres_url, tmp_path):
    async def extend():
        async with connect_async(postgres_url) as queue:
            assert (await queue.settings())["max_attempts"] == Setting(9, "stored")
            await queue.configure(backoff_base_secs_by_kind={"é": 3})

    with Queue.open(tmp_path / "first") as queue:
        queue.configure(max_attempts=9)
    copy_queue(tmp_path / "first", postgres_url)
    asyncio.run(extend())
    copy_queue(postgres_url, tmp_path / "back")
    with Queue.open(tmp_path / "back") as queue:
        assert queue.config == QueueConfig(max_attempts=9, backoff_base_secs_by_kind={"é": 3})


@pytest.mark.parametrize(("ttl_secs", "extended_secs"), [(None, None), (5000, None), (10, 5000)])
def test_a_dead_workers_defaults_outlast_its_lease(process, clock, sql, ttl_secs, extended_secs):
    with process() as worker:
        worker.enqueue(ACME, "mail")
        job = worker.lease_next(ACME, worker_id="w", lease_ttl_secs=ttl_secs)
        if extended_secs:
            worker.extend(job, lease_ttl_secs=extended_secs)
    secs = (extended_secs or ttl_secs or 300) + 30
    clock.advance(secs=secs)
    age_requests(sql, secs)
    assert process(max_attempts=1).reap_expired()[:2] == (1, 0)


@pytest.mark.parametrize("is_async", [False, True])
def test_a_waiting_lease_renews_its_requests(process, postgres_url, clock, sql, monkeypatch, is_async):
    async def wait_async():
        async with connect_async(postgres_url, clock=clock) as queue:
            return await queue.lease_next(ACME, worker_id="w", wait_secs=60)

    def wait():
        return asyncio.run(wait_async()) if is_async else process().lease_next(ACME, worker_id="w", wait_secs=60)

    monkeypatch.setattr(rules, "REFRESH_SECS", 0.01)
    other = process(purge_after_secs=2)
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(wait)
        try:
            for _ in range(2):
                wait_until(lambda: other.settings()["purge_after_secs"][:2] == (0, "peer"))
                age_requests(sql, 60)
        finally:
            other.enqueue(ACME, "mail")
        assert waiting.result() is not None


@pytest.mark.parametrize("changes", [[None], [3, None]])
def test_configure_withdraws_the_requests_that_are_not_renewed(process, sql, changes):
    def values():
        return operator.settings()["max_attempts"].value, operator.settings()["max_crashes"].value

    process(max_attempts=1000, max_crashes=77).close()
    running, operator = process(max_attempts=20), process(max_crashes=1)
    for value in changes:
        operator.configure(max_attempts=value)
    assert values() == (1000, 77)
    running.settings()
    age_requests(sql, 500)
    assert values() == (20, 77)
