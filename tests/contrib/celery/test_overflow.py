"""Messages that are stored aside while a backlog is full."""

import pytest

from telha_queue import JobSpec, Queue
from telha_queue.contrib.celery.overflow import Overflow
from telha_queue.testing import memory_queue
from tests.contrib.celery.support import SCOPE

pytestmark = pytest.mark.quick

GROUPS = [str(number) for number in range(40)]


@pytest.fixture
def jobs():
    with memory_queue() as queue:
        for group in GROUPS:
            Overflow(queue).add(SCOPE, JobSpec("q:task", b"{}", group=group))
        yield queue


def test_refill_fills_the_room_without_trying_every_lane(jobs, monkeypatch):
    calls, transaction, overflow = [], Queue.transaction, Overflow(jobs)
    jobs.set_limit("backlog", waiting=1)
    monkeypatch.setattr(Queue, "transaction", lambda queue: calls.append(1) or transaction(queue))
    for _ in GROUPS:
        overflow.refill()
        assert jobs.lease_next(SCOPE, worker_id="w")
    assert len(calls) <= 4 * len(GROUPS)
    assert not overflow.drain()


def test_refill_reaches_a_lane_behind_full_ones(jobs):
    overflow = Overflow(jobs)
    fillers = [jobs.enqueue(SCOPE, "filler", group=group) for group in GROUPS]
    jobs.set_limit("backlog", by="group", waiting=1)
    for filler in fillers[:3]:
        jobs.cancel(SCOPE, filler.job_id)
        for _ in GROUPS:
            overflow.refill()
        assert jobs.lease_next(SCOPE, ["q:"], worker_id="w").group == filler.group


def test_stored_job_keeps_its_cost():
    with memory_queue() as queue:
        for cost in (0, 1, 1200):
            Overflow(queue).add(SCOPE, JobSpec("q:task", cost=cost))
        Overflow(queue).drain()
        assert sorted(job.cost for job in queue.list()) == [0, 1, 1200]
