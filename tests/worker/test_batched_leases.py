"""Short jobs are leased in batches, but only into free slots, and never wait for another handler."""

import threading
from itertools import count

import pytest

from telha_queue import JobState, QueueConfig, Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Job, Lane, Worker, task

ACME = Scope.named("acme")


@pytest.mark.parametrize("durability", ["os", "sync"])
@pytest.mark.parametrize("lanes", [[], [Lane("lane", ["other"], 1)]], ids=["no_lanes", "idle_lane"])
def test_slots_freed_during_a_lease_are_filled_by_one_call(monkeypatch, wait_until, durability, lanes):
    other = task("other")(lambda job: None)
    quick, limits, proceed = task("quick")(lambda job: None), [], threading.Event()
    with memory_queue(QueueConfig(durability=durability)) as queue:
        queue.enqueue_many(ACME, [quick.spec()] * 100)
        lease_many = queue.lease_many

        def block_after_first_call(scope, limit, kinds, **kwargs):
            if "quick" not in kinds:
                return []
            limits.append(limit)
            if len(limits) > 1:
                proceed.wait(20)
            return lease_many(scope, limit, kinds, **kwargs)

        monkeypatch.setattr(queue, "lease_many", block_after_first_call)
        with Worker(queue, tasks=[quick, other], concurrency=32 + len(lanes), lanes=lanes) as worker:
            wait_until(lambda: worker.counters.total("completed") == 32 and worker.load()["general"].used < 30)
            proceed.set()
            assert worker.wait_idle()
        assert max(limits[1:]) > 1
        assert queue.counts()[JobState.COMPLETED] == 100


def test_slow_handlers_hold_only_their_own_jobs(queue, start_worker, wait_until):
    started, proceed = [], threading.Event()

    @task("x")
    def x(job: Job) -> None:
        if job.payload == b"slow":
            started.append(job.job_id)
            proceed.wait(20)

    queue.enqueue_many(ACME, ([x.spec()] * 9 + [x.spec(b"slow")]) * 20)
    worker = start_worker(x, concurrency=16)
    wait_until(lambda: len(started) == 16 and queue.counts()[JobState.LEASED] == 16)
    proceed.set()
    assert worker.wait_idle()
    assert worker.counters.total("completed") == 200


def test_lane_whose_jobs_finish_at_once_does_not_starve_other_kinds(monkeypatch, wait_until):
    order, positions = count(), []

    @task("quick")
    async def quick(job: Job) -> None:
        next(order)

    other = task("other")(lambda job: positions.append(next(order)))
    with memory_queue() as queue:
        queue.enqueue_many(ACME, [other.spec()] + [quick.spec()] * 20)
        worker = Worker(queue, tasks=[quick, other], concurrency=2, lanes=[Lane("lane", ["quick"], 1)])

        def start_and_wait(jobs):
            worker._executor.start(jobs)
            wait_until(lambda: not worker._slots.running())

        monkeypatch.setattr(worker._poller, "_start_jobs", start_and_wait)
        with worker:
            assert worker.wait_idle()
    assert positions == [1]
