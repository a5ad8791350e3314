"""Clients that wait in a server or owner are woken when a budget, cooldown or timed pause lets a job go."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobSpec, Queue, connect
from telha_queue.client import LeaseStream
from telha_queue.client.engine import ServerEngine
from telha_queue.facade.wakeup_queue import WakeupQueue
from telha_queue.server.access import Permission
from telha_queue.shared.engine import SharedEngine
from telha_queue.testing import ManualClock
from tests.conftest import FAST_CONFIG, TIMEOUT_SECS
from tests.server.conftest import ACME, GLOBEX

pytestmark = pytest.mark.quick

BUDGET = 100, 60


def exhaust(queue: Queue):
    queue.set_limit("llm", by="scope", cost_rate=BUDGET)
    queue.enqueue(ACME, "first", cost=100, priority=0)
    return queue.lease_next(ACME, worker_id="w")


def cool_down(queue: Queue) -> None:
    queue.set_limit("llm", running=9)
    queue.cool_down("llm", 60)


CASES = {
    "pause ends": (lambda queue: queue.pause(ACME, duration_secs=60), None),
    "cooldown ends": (cool_down, None),
    "cooldown is lifted": (cool_down, lambda queue, _: queue.cool_down("llm", 0)),
    "window opens": (exhaust, None),
    "cost is lowered": (exhaust, lambda queue, lease: queue.report_cost(lease, 10)),
    "budget is raised": (exhaust, lambda queue, _: queue.set_limit_override("llm", scope=ACME, cost_rate=(200, 60))),
}


@pytest.mark.parametrize("case", CASES)
def test_waiter_is_woken(engine, clock: ManualClock, case: str) -> None:
    if isinstance(engine, (ServerEngine, SharedEngine)):
        pytest.skip("waiters queue up in the process that has the store")
    jobs = Queue(engine, FAST_CONFIG, lambda: clock())  # given the clock itself, it would be woken when that moves
    block, unblock = CASES[case]
    lease = block(jobs)
    jobs.enqueue(ACME, "embed", cost=50)
    clock.advance(1)
    wakeups = WakeupQueue(jobs)
    ticket = wakeups.ticket(ACME)
    assert jobs.lease_next(ACME, worker_id="w") is None
    assert not wakeups.wait(ACME, None, ticket, 0.01)
    clock.advance(60) if unblock is None else unblock(jobs, lease)
    assert wakeups.wait(ACME, None, ticket, TIMEOUT_SECS)


def test_waiter_is_woken_after_a_pause_that_left_no_trace(directory, clock: ManualClock, monkeypatch) -> None:
    with Queue.open(directory, FAST_CONFIG, lambda: clock()) as queue:
        queue.pause(ACME, duration_secs=60)
        queue.enqueue(ACME, "embed")
        clock.advance(1)
        wakeups = WakeupQueue(queue)
        ticket = wakeups.ticket(ACME)
        clock.advance(60)
        monkeypatch.setattr(type(queue._engine), "paused", lambda *_: [])  # as on PostgreSQL
        assert wakeups.wait(ACME, None, ticket, TIMEOUT_SECS)


def test_fair_waiter_is_woken_for_a_job_that_only_a_fair_lease_admits(directory, clock: ManualClock) -> None:
    with Queue.open(directory, FAST_CONFIG.replace(fairness="fair"), clock) as queue:
        queue.set_limit("llm", cost_rate=BUDGET)
        queue.enqueue(ACME, "unserved", cost=90)
        wakeups = WakeupQueue(queue)
        ticket = wakeups.ticket(None)
        queue.enqueue(ACME, "embed", cost=50)
        assert queue.oldest_ready(None, "embed") is None
        assert wakeups.wait(None, "embed", ticket, TIMEOUT_SECS)
        assert queue.lease_next_any("embed", worker_id="w")


def test_scoped_waiter_is_woken_for_a_job_that_only_a_scoped_lease_admits(jobs: Queue) -> None:
    jobs.set_limit("llm", cost_rate=BUDGET)
    jobs.enqueue_many(GLOBEX, [JobSpec("embed", cost=20), JobSpec("unserved", cost=90)])  # room is kept for only one
    wakeups = WakeupQueue(jobs)
    ticket = wakeups.ticket(ACME)
    job = jobs.enqueue(ACME, "embed", cost=50)
    assert jobs.oldest_ready(ACME) == job.created_at
    assert wakeups.wait(ACME, None, ticket, TIMEOUT_SECS)
    assert jobs.lease_next(ACME, worker_id="w")


@pytest.mark.parametrize("address", ["127.0.0.1:0", "unix:telha.sock"])
def test_stream_stays_within_the_budget(jobs: Queue, serve, make_token, monkeypatch, address: str) -> None:
    monkeypatch.setattr("telha_queue.server.grpc.lease_stream.DISCONNECT_POLL_SECS", 0.05)  # closing waits for it
    jobs.set_limit("llm", cost_rate=BUDGET)
    jobs.enqueue_many(ACME, [JobSpec("embed", cost=cost) for cost in (60, 30, 50)])
    server, token = serve(grpc=address, http=None), make_token("bob", ACME, permissions=[Permission.LEASE])
    with (
        ThreadPoolExecutor(1) as pool,
        connect(server.listeners[0].address, token=token) as client,
        LeaseStream(client, ACME, worker_id="w", n=9) as stream,
    ):
        batches = iter(stream)
        first = next(batches)
        assert [job.cost for job in first] == [60, 30]
        following = pool.submit(next, batches)
        client.report_cost(first[0], 20)
        assert [job.cost for job in following.result(TIMEOUT_SECS)] == [50]
