"""Outcomes that the event loop stores, and leaves to the writer's thread to report."""

import asyncio
import threading

import pytest

from telha_queue import JobSpec, JobState, Scope
from telha_queue.errors import StorageError
from telha_queue.testing import memory_queue
from telha_queue.worker import Permanent, Released, Worker, task
from telha_queue.worker.leasing import outcome_writer
from tests.polling import wait_until

pytestmark = pytest.mark.quick


def test_stored_outcomes_are_reported_while_another_write_is_retried(monkeypatch):
    has_space, all_started, requeue = threading.Event(), asyncio.Barrier(3), outcome_writer.requeue

    def requeue_unless_full(*arguments):
        if not has_space.is_set():
            raise StorageError("no space left on device")
        return requeue(*arguments)

    @task("end")
    async def end(job):
        await all_started.wait()
        if job.payload == b"fail":
            raise Permanent("no such order")
        if job.payload == b"snooze":
            raise Released(delay_secs=3600)

    monkeypatch.setattr(outcome_writer, "requeue", requeue_unless_full)
    with memory_queue() as queue:
        queue.enqueue_many(Scope.named("acme"), [JobSpec("end", each) for each in (b"fail", b"snooze", b"complete")])
        with Worker(queue, tasks=[end], concurrency=3) as worker:
            try:
                wait_until(lambda: queue.counts()[JobState.DEAD])
                wait_until(lambda: worker.counters.total("dead"))
            finally:
                has_space.set()
        assert [worker.counters.total(ending) for ending in ("completed", "dead", "released")] == [1, 1, 1]
