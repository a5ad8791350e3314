"""Who of very many that wait for the same jobs is sent to look: as many as there are jobs. Nobody sleeps beside one."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

import pytest

from telha_queue import Exact, JobSpec, Queue, QueueConfig, Scope
from telha_queue.server.wakeup_queue import WakeupQueue

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
PATIENCE_SECS = 30
WAITERS = 40


class Fleet:
    """Many who wait at the lines of a queue; those who are sent look, unless they have died."""

    def __init__(self, queue: Queue, pool: ThreadPoolExecutor) -> None:
        self.queue = queue
        self.wakeups = WakeupQueue(queue)
        self.sent = 0
        self.leased: list[str] = []
        self._pool = pool
        self._counting = threading.Lock()

    def wait(self, count: int, *, takes: bool = True, kinds: object = None) -> list[Future[bool]]:
        """Have so many look, find nothing, and wait; returns when they are asleep."""
        asleep = [self._pool.submit(self._wait, takes, kinds) for _ in range(count)]
        line = self.wakeups._groups
        until(lambda: sum(each.users for each in line.values()) >= count and all(e.has_leader for e in line.values()))
        pause(0.05)  # the first of them has to begin its sleep
        return asleep

    def _wait(self, takes: bool, kinds: object) -> bool:
        ticket = self.wakeups.ticket(ACME)
        is_time = self.wakeups.wait(ACME, kinds, ticket, PATIENCE_SECS)  # type: ignore[arg-type]
        with self._counting:
            self.sent += is_time
        if is_time and takes:
            for job in self.queue.lease_many(ACME, 1, kinds, worker_id="w"):  # type: ignore[arg-type]
                self.leased.append(job.kind)
        return is_time


def pause(secs: float) -> None:
    """Give those time who are not to come: that nobody does is no event."""
    threading.Event().wait(secs)


def until(holds: object) -> None:
    over_at = time.monotonic() + PATIENCE_SECS
    while not holds():  # type: ignore[operator]
        assert time.monotonic() < over_at
        pause(0.005)


@pytest.fixture
def fleet(tmp_path: Path) -> Iterator[Fleet]:
    with Queue.open(tmp_path / "queue", QueueConfig(durability="os")) as queue, ThreadPoolExecutor(2 * WAITERS) as pool:
        made = Fleet(queue, pool)
        yield made
        made.wakeups.close()


def test_one_job_sends_one(fleet: Fleet) -> None:
    fleet.wait(WAITERS)
    for done in range(1, 6):
        fleet.queue.enqueue(ACME, "x")
        until(lambda done=done: len(fleet.leased) == done)
        pause(0.05)
    assert fleet.sent == 5


def test_of_many_jobs_none_is_left(fleet: Fleet) -> None:
    fleet.wait(WAITERS)
    fleet.queue.enqueue_many(ACME, [JobSpec("x") for _ in range(WAITERS)])
    until(lambda: len(fleet.leased) == WAITERS)


def test_those_who_do_not_take_it_keep_nobody_asleep(fleet: Fleet) -> None:
    """As clients that died while they waited."""
    fleet.wait(8, takes=False)
    fleet.wait(1)
    fleet.queue.enqueue(ACME, "x")
    until(lambda: fleet.leased == ["x"])


def test_a_gate_that_opens_sends_one(fleet: Fleet) -> None:
    fleet.queue.enqueue(ACME, "x", delay_secs=0.3)
    fleet.wait(WAITERS)
    until(lambda: fleet.leased == ["x"])
    pause(0.05)
    assert fleet.sent == 1


def test_a_gate_that_opened_since_the_look_is_not_slept_beside(fleet: Fleet) -> None:
    fleet.queue.enqueue(ACME, "x", delay_secs=0.05)
    ticket = fleet.wakeups.ticket(ACME)
    pause(0.1)
    assert fleet.wakeups.wait(ACME, None, ticket, PATIENCE_SECS)


def test_other_kinds_and_scopes_send_nobody(fleet: Fleet) -> None:
    fleet.wait(4, kinds=[Exact("x")])
    fleet.queue.enqueue(ACME, "xy")
    fleet.queue.enqueue(GLOBEX, "x")
    pause(0.1)
    assert fleet.sent == 0
    fleet.queue.enqueue(ACME, "x")
    until(lambda: fleet.leased == ["x"])


def test_of_gates_that_open_together_none_is_slept_beside(fleet: Fleet) -> None:
    """Whoever comes first sees all of them open; those who wait have seen none."""
    fleet.queue.enqueue_many(ACME, [JobSpec("x", delay_secs=0.3) for _ in range(8)])
    fleet.wait(WAITERS)
    until(lambda: len(fleet.leased) == 8)


def test_a_prefix_and_a_whole_kind_are_two_lines(fleet: Fleet) -> None:
    fleet.wait(4, kinds=[Exact("mail")])
    fleet.wait(1, kinds=["mail"])
    fleet.queue.enqueue(ACME, "mail:welcome")
    until(lambda: fleet.leased == ["mail:welcome"])


def test_other_events_do_not_hold_up_those_who_follow_the_dead(fleet: Fleet) -> None:
    fleet.wait(WAITERS, takes=False)
    fleet.wait(1)
    fleet.queue.enqueue(ACME, "x")
    began = time.monotonic()
    while not fleet.leased:
        fleet.queue.complete_many(fleet.queue.lease_many(ACME, 1, [Exact("other")], worker_id="busy"))
        fleet.queue.enqueue(ACME, "other")
        pause(0.005)
        assert time.monotonic() < began + PATIENCE_SECS


def test_one_who_has_seen_a_job_and_left_it_holds_up_nobody(fleet: Fleet) -> None:
    before = fleet.wakeups.ticket(ACME)
    fleet.queue.enqueue(ACME, "x")
    pause(0.005)  # a ticket knows of milliseconds
    with ThreadPoolExecutor(1) as pool:
        watching = pool.submit(fleet.wakeups.wait, ACME, None, fleet.wakeups.ticket(ACME), PATIENCE_SECS)
        until(lambda: any(line.has_leader for line in fleet.wakeups._groups.values()))
        assert fleet.wakeups.wait(ACME, None, before, PATIENCE_SECS)
        assert not watching.done()
        fleet.wakeups.close()


def test_a_job_that_whoever_waits_has_seen_and_left_sends_nobody(fleet: Fleet) -> None:
    fleet.queue.enqueue(ACME, "x")
    pause(0.005)
    ticket = fleet.wakeups.ticket(ACME)
    assert not fleet.wakeups.wait(ACME, None, ticket, 0.1)


def test_the_end_sends_all_away(fleet: Fleet) -> None:
    waiting = fleet.wait(WAITERS)
    fleet.wakeups.close()
    assert [each.result(PATIENCE_SECS) for each in waiting] == [False] * WAITERS
    assert not fleet.wakeups.wait(ACME, None, 0, PATIENCE_SECS)


def test_a_wait_ends_with_its_time_and_leaves_no_line(fleet: Fleet) -> None:
    ticket = fleet.wakeups.ticket(ACME)
    with ThreadPoolExecutor(4) as pool:
        ended = [pool.submit(fleet.wakeups.wait, ACME, None, ticket, secs) for secs in (0.01, 0.1, 0.05, 0)]
        assert [each.result(PATIENCE_SECS) for each in ended] == [False] * 4
    assert fleet.wakeups._groups == {}


def test_who_is_gone_is_passed_over(fleet: Fleet) -> None:
    with ThreadPoolExecutor(5) as pool:
        ticket = fleet.wakeups.ticket(ACME)
        gone = [pool.submit(fleet.wakeups.wait, ACME, None, ticket, PATIENCE_SECS, lambda: False) for _ in range(4)]
        until(lambda: sum(line.users for line in fleet.wakeups._groups.values()) == len(gone))
        there = pool.submit(fleet.wakeups.wait, ACME, None, ticket, PATIENCE_SECS)
        until(lambda: sum(line.users for line in fleet.wakeups._groups.values()) == len(gone) + 1)
        fleet.queue.enqueue(ACME, "x")
        assert there.result(PATIENCE_SECS)
        assert [each.result(PATIENCE_SECS) for each in gone] == [False] * len(gone)
