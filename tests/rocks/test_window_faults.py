"""Faults that windows, and the tables beside them, once had; each by the shortest way to it."""

from __future__ import annotations

import threading
from uuid import UUID

import pytest

from telha_queue import Exact, JobSpec, JobState, Queue, QueueConfig, Scope
from telha_queue.errors import LeaseConflict

ACME = Scope.named("acme")
OS_CONFIG = QueueConfig(durability="os")
SMALL_WINDOW_CONFIG = OS_CONFIG.replace(window_jobs=16)


def drain(queue, lease) -> int:
    count = 0
    while (job := lease()) is not None:
        queue.complete(job)
        count += 1
    return count


@pytest.mark.parametrize(("config", "jobs"), [(SMALL_WINDOW_CONFIG, 40), (OS_CONFIG, 1000)])
def test_job_at_scan_boundary_is_leased_again_after_backoff(path, clock, config, jobs):
    with Queue.open(path, config, clock) as queue:
        queue.enqueue_many(ACME, [JobSpec("k") for _ in range(jobs)])
        while (job := queue.lease_next(ACME, worker_id="w")) is not None:
            queue.fail(job, "error")
        clock.advance(secs=100)
        assert drain(queue, lambda: queue.lease_next(ACME, worker_id="w")) == jobs


def test_one_of_many_delayed_jobs_becomes_ready_on_time(path, clock):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        for start in range(0, 20_001, 1000):
            specs = [
                JobSpec("k", delay_secs=10 if n == 19_999 else 1000) for n in range(start, min(start + 1000, 20_001))
            ]
            queue.enqueue_many(ACME, specs)
        assert queue.lease_next(ACME, worker_id="w") is None
        clock.advance(secs=11)
        assert queue.lease_next(ACME, worker_id="w") is not None


@pytest.mark.parametrize(("config", "jobs_per_scope"), [(SMALL_WINDOW_CONFIG, 2), (OS_CONFIG, 512)])
def test_window_overflow_does_not_skip_later_scope(path, config, jobs_per_scope):
    with Queue.open(path, config) as queue:
        scopes = [Scope.tenant(UUID(int=n + 1)) for n in range(12)]
        for scope in scopes[:-1]:
            queue.enqueue_many(scope, [JobSpec("k") for _ in range(jobs_per_scope)])
        first = queue.enqueue(scopes[-1], "k", priority=0)
        leased = queue.lease_next_any(worker_id="w")
        assert leased.job_id == first.job_id
        queue.complete(leased)
        assert drain(queue, lambda: queue.lease_next_any(worker_id="w")) == 11 * jobs_per_scope


@pytest.mark.parametrize("exact", [False, True])
def test_scope_key_does_not_collide_with_kind_filter_key(path, exact):
    text = "embed:" + "x" * 24
    colliding_scope = Scope(bytes([30]) + (b"=" if exact else b"^") + text.encode())
    kind = Exact(text) if exact else text
    with Queue.open(path, OS_CONFIG) as queue:
        job = queue.enqueue(ACME, text, b"secret")
        assert queue.lease_next(colliding_scope, worker_id="other") is None
        assert queue.lease_next_any(kind, worker_id="w").job_id == job.job_id
        queue.enqueue(ACME, text, b"secret")
        assert queue.lease_next(colliding_scope, worker_id="other") is None


def test_idempotent_enqueue_does_not_revive_stale_lease(path):
    with Queue.open(path, OS_CONFIG) as queue:
        job = queue.enqueue(ACME, "k", idempotency_key="a")
        stop = threading.Event()

        def repeat():
            while not stop.is_set():
                queue.enqueue(ACME, "k", idempotency_key="a")

        threads = [threading.Thread(target=repeat) for _ in range(3)]
        for thread in threads:
            thread.start()
        try:
            for _ in range(1500):
                lease = queue.lease_next(ACME, worker_id="w")
                queue.release(lease)
                with pytest.raises(LeaseConflict):
                    queue.complete(lease)
        finally:
            stop.set()
            for thread in threads:
                thread.join()
        assert queue.counts()[JobState.PENDING] == 1
        assert sum(queue.counts().values()) == 1
        assert queue.get(ACME, job.job_id).lease_generation == 1500


def test_concurrent_reaper_passes_reap_each_lease_once(path, clock):
    with Queue.open(path, OS_CONFIG, clock) as queue:
        queue.enqueue_many(ACME, [JobSpec("k") for _ in range(1000)])
        queue.lease_many(ACME, 1000, worker_id="w")
    with Queue.open(path, OS_CONFIG, clock) as queue:
        clock.advance(secs=301)
        reports = []
        threads = [threading.Thread(target=lambda: reports.append(queue.reap_expired())) for _ in range(4)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        assert sum(report.reclaimed for report in reports) == 1000
        assert queue.reap_expired().reclaimed == 0
