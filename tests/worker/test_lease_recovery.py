"""Races between a fail-fast worker's lease recovery, other reapers and `wait_idle`."""

import threading
from unittest.mock import Mock

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope, connect
from telha_queue.errors import PermissionDenied
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task
from telha_queue.worker.leasing.lease_recovery import LeaseRecovery
from tests.polling import TIMEOUT_SECS

ACME = Scope.named("acme")


def watch_abandoned_lease(queue):
    queue.enqueue(ACME, "x")
    queue.lease_next(ACME, worker_id="gone", lease_ttl_secs=10)
    recovery = LeaseRecovery(queue, ACME, [task("x")(lambda job: None)])
    recovery.recover()
    return recovery


@pytest.mark.parametrize("is_reaped", [True, False])
def test_lease_whose_row_was_locked_during_the_pass_is_recovered(postgres_url, clock, is_reaped):
    psycopg = pytest.importorskip("psycopg")
    with connect(postgres_url, clock=clock) as queue:
        recovery = watch_abandoned_lease(queue)
        clock.advance(secs=10)
        address = queue._engine.database.address
        with psycopg.connect(**{**address.parameters, "autocommit": False}) as other:
            other.execute(address.sql("SELECT FROM {schema}.job FOR NO KEY UPDATE"))  # as a reaper's scan does
            recovery.recover()
        assert queue.counts(ACME)[JobState.LEASED] == 1
        if is_reaped:
            queue.reap_expired()
        recovery.recover()
        assert queue.lease_next(ACME, worker_id="w")


@pytest.mark.quick
def test_lease_that_expires_and_is_reaped_during_a_check_is_recovered(clock, monkeypatch):
    queue = memory_queue(clock=clock)
    recovery = watch_abandoned_lease(queue)
    clock.advance(secs=9)

    def late_list(*arguments):
        monkeypatch.undo()
        clock.advance(secs=1)
        queue.reap_expired()
        return recovery._list(*arguments)

    monkeypatch.setattr(recovery, "_list", late_list)
    recovery.recover()
    assert queue.lease_next(ACME, worker_id="w")


@pytest.mark.quick
def test_lease_reaped_with_a_shorter_grace_period_is_recovered(clock):
    reaper = memory_queue(clock=clock)
    queue = Queue(reaper._engine, reaper.config.replace(lease_grace_secs=60), clock)
    recovery = watch_abandoned_lease(queue)
    clock.advance(secs=10)
    reaper.reap_expired()
    recovery.recover()
    assert queue.lease_next(ACME, worker_id="w")


@pytest.mark.quick
@pytest.mark.parametrize(("grace_secs", "preset"), [(1, None), (0, "fail-fast")])
def test_poll_does_not_wait_for_the_rest_of_a_reaper_pass(clock, monkeypatch, wait_until, grace_secs, preset):
    queue = memory_queue(QueueConfig(lease_grace_secs=grace_secs, backoff_base_secs=60 if preset else 0), clock=clock)
    queue.enqueue(ACME, "x")
    queue.lease_next(ACME, worker_id="gone", lease_ttl_secs=10)
    clock.advance(secs=11)
    reap, retention_ended = queue.reap_expired, threading.Event()
    monkeypatch.setattr(queue, "start_reaper", lambda: None)
    monkeypatch.setattr(queue, "reap_expired", lambda: (reap(), retention_ended.wait(2 * TIMEOUT_SECS)))
    with Worker(queue, tasks=[task("x")(lambda job: None)], preset=preset) as worker:
        try:
            wait_until(lambda: queue.counts(ACME)[JobState.COMPLETED] == 1)
            queue.enqueue(ACME, "x")
            wait_until(lambda: queue.counts(ACME)[JobState.COMPLETED] == 2)
        finally:
            retention_ended.set()
        assert worker.wait_idle()


def test_reclaimed_job_keeps_its_place_although_retention_continues(clock, monkeypatch, wait_until):
    queue = memory_queue(clock=clock)
    jobs = [queue.enqueue(ACME, "x").job_id for _ in range(2)]
    queue.lease_next(ACME, worker_id="gone", lease_ttl_secs=10)
    clock.advance(secs=10)
    reap, started, retention_ended = queue.reap_expired, [], threading.Event()

    def slow_pass():
        retention_ended.wait(0.05)
        reap()
        retention_ended.wait(2 * TIMEOUT_SECS)

    monkeypatch.setattr("telha_queue.worker.leasing.poll_passes.MAX_WAIT_SECS", 2 * TIMEOUT_SECS)
    monkeypatch.setattr(queue, "start_reaper", lambda: None)
    monkeypatch.setattr(queue, "reap_expired", slow_pass)
    with Worker(queue, tasks=[task("x")(lambda job: started.append(job.job_id))], concurrency=1, preset="fail-fast"):
        try:
            wait_until(lambda: len(started) == 2)
        finally:
            retention_ended.set()
    assert started == jobs


def test_worker_is_idle_only_after_the_pass_that_its_poll_asked_for(clock, monkeypatch):
    config = QueueConfig(lease_grace_secs=1, backoff_base_secs=0, purge_after_secs=5, idempotency_secs=5)
    queue = memory_queue(config, clock=clock)
    _, abandoned = queue.enqueue(ACME, "x"), queue.enqueue(ACME, "x")
    queue.complete(queue.lease_many(ACME, 2, worker_id="gone", lease_ttl_secs=10)[0])
    monkeypatch.setattr(queue, "start_reaper", lambda: None)
    with Worker(queue, tasks=[task("x")(lambda job: None)]) as worker:
        clock.advance(secs=11)
        assert worker.wait_idle()
        assert [(job.job_id, job.state) for job in queue.list(ACME)] == [(abandoned.job_id, JobState.COMPLETED)]


def test_recovery_ends_once_a_requested_pass_is_denied(clock, monkeypatch, caplog):
    queue = memory_queue(clock=clock)
    queue.enqueue(ACME, "x")
    queue.lease_next(ACME, worker_id="gone", lease_ttl_secs=10)
    clock.advance(secs=10)
    monkeypatch.setattr(queue, "start_reaper", lambda: None)
    monkeypatch.setattr(queue, "reap_expired", Mock(side_effect=PermissionDenied("needs admin")))
    with Worker(queue, tasks=[task("x")(lambda job: None)], preset="fail-fast") as worker:
        assert worker.wait_idle()
    assert caplog.text.count("leaving expired leases to the server's reaper") == 1


def test_wait_idle_waits_for_a_job_leased_just_after_the_slots_were_drained(monkeypatch):
    started, proceed = threading.Event(), threading.Event()
    queue = memory_queue()
    with Worker(queue, tasks=[task("x")(lambda job: (started.set(), proceed.wait(TIMEOUT_SECS)))]) as worker:
        wait_drained = type(worker._slots).wait_drained

        def racing_wait(slots, *args):
            if not started.is_set():
                queue.enqueue(ACME, "x")
                assert started.wait(TIMEOUT_SECS)
                return True
            proceed.set()
            return wait_drained(slots, *args)

        monkeypatch.setattr(type(worker._slots), "wait_drained", racing_wait)
        assert worker.wait_idle()
        completed = queue.counts(ACME)[JobState.COMPLETED]
        proceed.set()
    assert completed == 1
