"""`WakeupQueue` wakes one waiter per ready job and loses no wakeups."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

import pytest

from telha_queue import Exact, JobSpec, Queue, QueueConfig, Scope
from telha_queue.facade.tickets import pack_ticket, unpack_time_us
from telha_queue.facade.wakeup_queue import WakeupQueue
from telha_queue.testing import ManualClock
from tests.polling import wait_until

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
TIMEOUT_SECS = 30
WAITERS = 40


class Fleet:
    """Simulated workers that block on a `WakeupQueue` and lease a job when woken."""

    def __init__(self, queue: Queue, pool: ThreadPoolExecutor) -> None:
        self.queue = queue
        self.wakeups = WakeupQueue(queue)
        self.wakeup_count = 0
        self.leased: list[str] = []
        self._pool = pool
        self._lock = threading.Lock()

    def wait(self, count: int, *, leases: bool = True, kinds: object = None) -> list[Future[bool]]:
        """Start `count` waiters and return once they block. With `leases=False` they ignore their wakeup."""
        expected = self.blocked() + count
        waiters = [self._pool.submit(self._wait, leases, kinds) for _ in range(count)]
        wait_until(lambda: self.blocked() == expected)
        pause(0.05)  # Let the leader begin its wait.
        return waiters

    def blocked(self) -> int:
        """Count the waiters that have taken their place in a group."""
        with self.wakeups._lock:
            return sum(group.has_leader + len(group.followers) for group in self.wakeups._groups.values())

    def _wait(self, leases: bool, kinds: object) -> bool:
        ticket = self.wakeups.ticket(ACME)
        was_woken = self.wakeups.wait(ACME, kinds, ticket, TIMEOUT_SECS)  # type: ignore[arg-type]
        with self._lock:
            self.wakeup_count += was_woken
        if was_woken and leases:
            for job in self.queue.lease_many(ACME, 1, kinds, worker_id="w"):  # type: ignore[arg-type]
                self.leased.append(job.kind)
        return was_woken


def pause(secs: float) -> None:
    """Sleep. The absence of a wakeup can only be observed by waiting."""
    threading.Event().wait(secs)


@pytest.fixture
def fleet(tmp_path: Path) -> Iterator[Fleet]:
    with Queue.open(tmp_path / "queue", QueueConfig(durability="os")) as queue, ThreadPoolExecutor(2 * WAITERS) as pool:
        fleet = Fleet(queue, pool)
        yield fleet
        fleet.wakeups.close()


@pytest.fixture
def long_rounds(monkeypatch: pytest.MonkeyPatch) -> None:
    """Give a woken waiter time to lease its job on a loaded machine, before more waiters are woken."""
    monkeypatch.setattr("telha_queue.facade.wakeup_queue._ROUND_SECS", TIMEOUT_SECS)


@pytest.mark.usefixtures("long_rounds")
def test_one_job_wakes_one_waiter(fleet: Fleet) -> None:
    fleet.wait(WAITERS)
    for done in range(1, 6):
        fleet.queue.enqueue(ACME, "x")
        wait_until(lambda done=done: len(fleet.leased) == done)
        pause(0.05)
    assert fleet.wakeup_count == 5


def test_batch_wakes_enough_waiters(fleet: Fleet) -> None:
    fleet.wait(WAITERS)
    fleet.queue.enqueue_many(ACME, [JobSpec("x") for _ in range(WAITERS)])
    wait_until(lambda: len(fleet.leased) == WAITERS)


def test_ignored_wakeup_passes_to_next_waiter(fleet: Fleet) -> None:
    """Simulates clients that died while waiting."""
    fleet.wait(8, leases=False)
    fleet.wait(1)
    fleet.queue.enqueue(ACME, "x")
    wait_until(lambda: fleet.leased == ["x"])


@pytest.mark.usefixtures("long_rounds")
def test_due_delayed_job_wakes_one_waiter(fleet: Fleet) -> None:
    fleet.wait(WAITERS)
    fleet.queue.enqueue(ACME, "x", delay_secs=0.3)
    wait_until(lambda: fleet.leased == ["x"])
    pause(0.05)
    assert fleet.wakeup_count == 1


@pytest.mark.quick
def test_job_due_since_ticket_is_not_missed(tmp_path: Path, clock: ManualClock) -> None:
    with Queue.open(tmp_path / "queue", QueueConfig(durability="os"), clock) as queue:
        wakeups = WakeupQueue(queue)
        queue.enqueue(ACME, "x", delay_secs=0.05)
        ticket = wakeups.ticket(ACME)
        clock.advance(secs=0.1)
        assert wakeups.wait(ACME, None, ticket, TIMEOUT_SECS)


def test_other_kinds_and_scopes_do_not_wake(fleet: Fleet) -> None:
    fleet.wait(4, kinds=[Exact("x")])
    fleet.queue.enqueue(ACME, "xy")
    fleet.queue.enqueue(GLOBEX, "x")
    pause(0.1)
    assert fleet.wakeup_count == 0
    fleet.queue.enqueue(ACME, "x")
    wait_until(lambda: fleet.leased == ["x"])


def test_jobs_due_together_are_all_leased(fleet: Fleet) -> None:
    """The first waiter sees all jobs become due, and the other waiters must still be woken."""
    fleet.wait(WAITERS)
    fleet.queue.enqueue_many(ACME, [JobSpec("x", delay_secs=0.3) for _ in range(8)])
    wait_until(lambda: len(fleet.leased) == 8)


@pytest.mark.quick
def test_prefix_and_exact_kind_use_separate_groups(fleet: Fleet) -> None:
    fleet.wait(4, kinds=[Exact("mail")])
    fleet.wait(1, kinds=["mail"])
    fleet.queue.enqueue(ACME, "mail:welcome")
    wait_until(lambda: fleet.leased == ["mail:welcome"])


def test_unrelated_traffic_does_not_stall_wakeup_handoff(fleet: Fleet) -> None:
    fleet.wait(WAITERS, leases=False)
    fleet.wait(1)
    fleet.queue.enqueue(ACME, "x")
    start = time.monotonic()
    while not fleet.leased:
        fleet.queue.complete_many(fleet.queue.lease_many(ACME, 1, [Exact("other")], worker_id="busy"))
        fleet.queue.enqueue(ACME, "other")
        pause(0.005)
        assert time.monotonic() < start + TIMEOUT_SECS


@pytest.mark.quick
def test_leader_with_newer_ticket_does_not_block_older_ticket(fleet: Fleet) -> None:
    before = fleet.wakeups.ticket(ACME)
    fleet.queue.enqueue(ACME, "x")
    pause(0.005)  # Tickets have millisecond resolution.
    with ThreadPoolExecutor(1) as pool:
        leader = pool.submit(fleet.wakeups.wait, ACME, None, fleet.wakeups.ticket(ACME), TIMEOUT_SECS)
        wait_until(fleet.blocked)
        assert fleet.wakeups.wait(ACME, None, before, TIMEOUT_SECS)
        assert not leader.done()
        fleet.wakeups.close()


def test_job_older_than_ticket_does_not_wake(fleet: Fleet) -> None:
    fleet.queue.enqueue(ACME, "x")
    pause(0.005)
    ticket = fleet.wakeups.ticket(ACME)
    assert not fleet.wakeups.wait(ACME, None, ticket, 0.1)


def test_close_releases_all_waiters(fleet: Fleet) -> None:
    waiting = fleet.wait(WAITERS)
    fleet.wakeups.close()
    assert [each.result(TIMEOUT_SECS) for each in waiting] == [False] * WAITERS
    assert not fleet.wakeups.wait(ACME, None, 0, TIMEOUT_SECS)


def test_timeout_removes_empty_group(fleet: Fleet) -> None:
    ticket = fleet.wakeups.ticket(ACME)
    with ThreadPoolExecutor(4) as pool:
        waiters = [pool.submit(fleet.wakeups.wait, ACME, None, ticket, secs) for secs in (0.01, 0.1, 0.05, 0)]
        assert [each.result(TIMEOUT_SECS) for each in waiters] == [False] * 4
    assert fleet.wakeups._groups == {}


def test_disconnected_waiters_are_skipped(fleet: Fleet) -> None:
    with ThreadPoolExecutor(5) as pool:
        ticket = fleet.wakeups.ticket(ACME)
        disconnected = [
            pool.submit(fleet.wakeups.wait, ACME, None, ticket, TIMEOUT_SECS, lambda: False) for _ in range(4)
        ]
        wait_until(lambda: fleet.blocked() == len(disconnected))
        connected = pool.submit(fleet.wakeups.wait, ACME, None, ticket, TIMEOUT_SECS)
        wait_until(lambda: fleet.blocked() == len(disconnected) + 1)
        fleet.queue.enqueue(ACME, "x")
        assert connected.result(TIMEOUT_SECS)
        assert [each.result(TIMEOUT_SECS) for each in disconnected] == [False] * len(disconnected)


@pytest.mark.usefixtures("long_rounds")
def test_freed_slot_wakes_a_waiter_and_the_rest_sleep(fleet: Fleet) -> None:
    fleet.queue.set_limit("one", running=1)
    fleet.queue.enqueue_many(ACME, [JobSpec("x")] * 9)
    [lease] = fleet.queue.lease_many(ACME, 9, worker_id="w")
    fleet.wait(WAITERS)
    [group] = fleet.wakeups._groups.values()
    wait_until(lambda: group.queue_ticket and group.since_us is None)  # the leader does not poll
    fleet.queue.complete(lease)
    wait_until(lambda: fleet.leased == ["x"])


def test_opened_rate_window_wakes_a_waiter(tmp_path: Path) -> None:
    """Nothing is written and the job has long been due, so only the time can end the wait."""
    now_us = [time.time_ns() // 1000]
    with Queue.open(tmp_path / "queue", QueueConfig(durability="os"), lambda: now_us[0]) as queue:
        queue.set_limit("slow", rate=(1, 60))
        queue.enqueue_many(ACME, [JobSpec("x")] * 2)
        now_us[0] += 1_000_000
        assert len(queue.lease_many(ACME, 2, worker_id="w")) == 1
        wakeups = WakeupQueue(queue)
        ticket = wakeups.ticket(ACME)
        assert not wakeups.wait(ACME, None, ticket, 0.01)
        now_us[0] += 60_000_000
        assert wakeups.wait(ACME, None, ticket, TIMEOUT_SECS)


@pytest.mark.parametrize("now_us", [0, 10**9, 2**50])
def test_ticket_from_the_future_has_a_valid_past_time(now_us: int) -> None:
    assert 0 <= unpack_time_us(pack_ticket(0, now_us + 10**6), now_us) <= now_us
