"""Fixtures for wakeups, and for the lease keeper tests, which run on both a manual clock and the system clock."""

from __future__ import annotations

import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from telha_queue.job import JobSpec
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.testing import ManualClock
from tests import polling
from tests.polling import TIMEOUT_SECS

sys.path.append(str(Path(__file__).parent))  # makes the helper modules in this directory importable

ACME = Scope.named("acme")


class ManualTime:
    """A manual clock that advances on every poll."""

    ttl_secs = 300.0

    def __init__(self):
        self.clock = ManualClock()

    def tick(self):
        self.clock.advance(secs=self.ttl_secs / 20)


class SystemTime:
    """The system clock."""

    ttl_secs = 0.15
    clock = None

    def tick(self):
        pass


TIME_SOURCES = {"manual_clock": ManualTime, "system_clock": SystemTime}


@pytest.fixture(params=TIME_SOURCES)
def time_source(request):
    """The time source under test."""
    return TIME_SOURCES[request.param]()


@pytest.fixture
def keeper_queue(engine, time_source):
    """A queue on the time source under test. The engine and the clock determine its keeper implementation."""
    with Queue(engine, None, time_source.clock) as queue:
        yield queue


@pytest.fixture
def keeper(keeper_queue):
    """The keeper under test."""
    return keeper_queue.keeper()


@pytest.fixture
def lease_jobs(keeper_queue, time_source):
    """lease_jobs(n): enqueue and lease n jobs."""

    def lease(n):
        keeper_queue.enqueue_many(ACME, [JobSpec("embed")] * n)
        return keeper_queue.lease_many(ACME, n, worker_id="w", lease_ttl_secs=time_source.ttl_secs)

    return lease


@pytest.fixture
def wait_until(time_source):
    """wait_until(condition): advance time until the condition is truthy, and return its value."""
    return lambda condition: polling.wait_until(lambda: condition() or time_source.tick(), poll_secs=0.002)


@pytest.fixture
def wait_dropped(keeper, wait_until):
    """wait_dropped(n): wait until the keeper has stopped renewing n more holds, and return them."""

    def wait(n):
        holds = []
        wait_until(lambda: holds.extend(keeper.wait(0)) or len(holds) >= n)
        return holds

    return wait


@pytest.fixture
def renewals(keeper_queue):
    """renewals(lease): the number of times the lease was renewed."""
    return lambda lease: sum(
        event.count for event in keeper_queue.find(lease.job_id).events if event.transition == "extended"
    )


@pytest.fixture
def assert_wakes(queue):
    """assert_wakes(scope, kinds, action): assert that the action ends a wait for jobs, then lease and return them."""

    def check(scope, kinds, action):
        ticket = queue.ready_ticket(scope)
        assert queue.lease_many(scope, 10, kinds, worker_id="w") == []
        with ThreadPoolExecutor(1) as pool:
            waiter = pool.submit(queue.wait_ready, scope, kinds, ticket, 2 * TIMEOUT_SECS)
            try:
                action()
                waiter.result(TIMEOUT_SECS)
            finally:
                queue.wake()
        return queue.lease_many(scope, 10, kinds, worker_id="w")

    return check
