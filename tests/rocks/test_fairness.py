"""Batch calls are not starved by single-job calls, and idle ready windows do not grow without bound."""

from __future__ import annotations

import threading

import pytest

from telha_queue import JobSpec, Queue, QueueConfig, Scope
from tests.conftest import TIMEOUT_SECS

ACME = Scope.named("acme")


@pytest.mark.quick
def test_batch_call_is_not_starved_by_single_job_calls(path, run_concurrently):
    with Queue.open(path, QueueConfig(durability="sync")) as queue:
        queue.enqueue_many(ACME, [JobSpec("x")] * 8)
        leases = queue.lease_many(ACME, 8, worker_id="w")
        stop = threading.Event()
        counts = [0] * len(leases)
        running = [threading.Event() for _ in leases]

        def extend_one(i):
            while not stop.is_set():
                queue.extend(leases[i])
                counts[i] += 1
                running[i].set()

        def extend_all():
            try:
                for batches in range(1, 21):
                    for event in running:  # no thread still waits for the previous batch
                        event.clear()
                    assert all(event.wait(TIMEOUT_SECS) for event in running)
                    before = sum(counts)
                    # The records exclude calls made after the batch was written but before this thread ran again.
                    jobs = queue.extend_many(leases)
                    overtakes.append(sum(job.events[-1].count - batches for job in jobs) - before)
            finally:
                stop.set()

        overtakes: list[int] = []
        run_concurrently(extend_all, *(lambda i=i: extend_one(i) for i in range(len(leases))))
        # The wait is measured in calls, not time. Each thread may overtake the batch only a few times.
        assert sorted(overtakes)[len(overtakes) // 2] <= 4 * len(leases)


@pytest.mark.linux(tool="/proc")
def test_ready_window_memory_is_bounded_without_leasing(run_child, path):
    program = """
import resource
queue = Queue.open(PATH, QueueConfig(durability="os", memtable_bytes=2**20))
scopes = [Scope.named(f"scope {n}") for n in range(60)]
for scope in scopes:
    assert queue.lease_next(scope, worker_id="w") is None
def rss():
    return int(open("/proc/self/statm").read().split()[1]) * resource.getpagesize()
before = rss()
payload = b"x" * 3900
for scope in scopes:
    for _ in range(3):
        queue.enqueue_many(scope, [JobSpec("x", payload)] * 330)
emit(rss() - before < 150 * 2**20)
queue.close()
"""
    assert run_child(program, directory=path) == ["True"]
