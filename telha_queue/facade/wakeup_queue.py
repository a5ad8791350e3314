"""Wakes idle workers a few at a time, to avoid a thundering herd.

Waking hundreds of idle workers for each job would cost more than all other work on that job. Callers that wait for the
same scope and kinds therefore form a FIFO group. Its leader watches the queue and wakes one waiter per new job. While
jobs remain ready, it doubles the number woken in each round, so a waiter that disconnects or does not lease cannot
leave the others asleep.

Under limits, a due job may not be leasable. A waiter whose poll missed nothing then shows that no job is, and the
others sleep until a slot is freed, a window opens or a cooldown ends.
"""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from telha_queue._internal._facade import kind_filter
from telha_queue._internal.locks import new_event
from telha_queue.engines.rules.budgets import Level, level_of
from telha_queue.facade.tickets import COUNTER_MASK, pack_ticket, unpack_time_us
from telha_queue.facade.waiting import ticket_time_us
from telha_queue.job import JobState, KindArgument
from telha_queue.queue import Queue
from telha_queue.scope import Scope

_ROUND_SECS = 0.02
"""How long woken waiters get to lease the ready jobs before more are woken."""
_STALE_POLL_US = 1_000_000
"""After this long, an unsuccessful poll no longer shows that a waiter has seen the ready jobs."""
_MIN_POLL_SECS = 0.001
_MAX_INITIAL_WAKEUPS = 16
"""Caps the first round, because some of the new jobs may be of other kinds."""


def always_connected() -> bool:
    """Serve as the `is_connected` callback of a waiter that has no connection to lose."""
    return True


def _may_have_missed(ticket: int, queue_ticket: int, since_us: int) -> bool:
    """Return whether the poll made with `ticket` could have missed a job that has been ready since `since_us`."""
    poll_us = unpack_time_us(ticket, ticket_time_us(queue_ticket))
    return bool((ticket ^ queue_ticket) & COUNTER_MASK) or since_us > poll_us


class Waiter:
    """One blocked call. Not reusable."""

    def __init__(self, is_connected: Callable[[], bool] = always_connected) -> None:
        self.ticket = 0
        self.group: _WaitGroup | None = None
        self.is_cancelled = False
        self.is_connected = is_connected
        self.wakeup = new_event()
        self.is_leader = False
        """Distinguishes a waiter that is woken to take over as leader from one that is woken to poll."""


class _WaitGroup:
    """The waiters for one scope and kind filter."""

    def __init__(self) -> None:
        self.users = 0
        self.has_leader = False
        self.followers: deque[Waiter] = deque()
        self.queue_ticket = 0
        """The queue's ticket, taken just before the leader's latest check."""
        self.since_us: int | None = None
        """When the oldest ready job became ready, as of that check. None if no job was ready."""
        self.woken_count = 0
        """Waiters woken since the last check that found no ready job."""
        self.first_woken_us = 0
        """When the first of them was woken, by the queue's clock."""
        self.round_deadline = 0.0
        """The monotonic time by which they should have leased their jobs."""


class WakeupQueue:
    """The callers waiting for jobs on one queue. Thread-safe."""

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._lock = threading.Lock()
        self._groups: dict[object, _WaitGroup] = {}
        self._is_closed = False

    def ticket(self, scope: Scope | None) -> int:
        """Return a ticket for `wait`. Take it before polling for jobs."""
        queue_ticket = self._queue.ready_ticket(scope)
        return pack_ticket(queue_ticket, ticket_time_us(queue_ticket))

    def wait(
        self,
        scope: Scope | None,
        kinds: KindArgument,
        ticket: int,
        wait_secs: float,
        is_connected: Callable[[], bool] = always_connected,
    ) -> bool:
        """Block until the caller should poll again. Returns False on timeout, disconnection or `close`.

        A caller is not woken for jobs that were already ready when it took `ticket`. A disconnected caller does not use
        up a wakeup. Raises StoreClosed.
        """
        return self.wait_as(Waiter(is_connected), scope, kinds, ticket, wait_secs)

    def wait_as(self, waiter: Waiter, scope: Scope | None, kinds: KindArgument, ticket: int, wait_secs: float) -> bool:
        """Like `wait`, with a waiter that another thread can `cancel`."""
        deadline = time.monotonic() + wait_secs
        waiter.ticket = ticket
        with self._group(waiter, scope, kinds) as group:
            if not self._join(group, waiter):
                if not waiter.wakeup.wait(wait_secs) and self._leave(group, waiter):
                    return False
                if not waiter.is_leader:
                    return waiter.is_connected() and not self._is_ended(waiter)
                waiter.wakeup.clear()
            try:
                return self._watch(group, waiter, scope, kinds, deadline) and waiter.is_connected()
            finally:
                self._promote_next(group)

    def cancel(self, waiter: Waiter) -> None:
        """End one wait, even if it has not begun. No other wait returns as a result."""
        with self._lock:
            waiter.is_cancelled = True
            if waiter.group is None:
                return
            if waiter in waiter.group.followers:
                waiter.group.followers.remove(waiter)
                waiter.wakeup.set()
            is_watching = waiter.is_leader and not waiter.wakeup.is_set()
        if is_watching:
            self._queue.wake()

    def close(self) -> None:
        """Wake all waiters and make later waits return immediately."""
        with self._lock:
            self._is_closed = True
            for group in self._groups.values():
                while group.followers:
                    group.followers.popleft().wakeup.set()
        self._queue.wake()

    def _is_ended(self, waiter: Waiter) -> bool:
        return self._is_closed or waiter.is_cancelled

    @contextmanager
    def _group(self, waiter: Waiter, scope: Scope | None, kinds: KindArgument) -> Iterator[_WaitGroup]:
        """Use the group for this scope and kind filter. A group exists only while it is in use."""
        key = scope and scope.key, kind_filter(kinds)  # distinguishes exact kinds from prefixes
        with self._lock:
            group = waiter.group = self._groups.setdefault(key, _WaitGroup())
            group.users += 1
        try:
            yield group
        finally:
            with self._lock:
                waiter.group = None
                group.users -= 1
                if not group.users:
                    del self._groups[key]

    def _join(self, group: _WaitGroup, waiter: Waiter) -> bool:
        """Become the leader and return True, or queue up behind the current leader and return False."""
        with self._lock:
            if self._is_ended(waiter):
                waiter.wakeup.set()
                return False
            if group.has_leader:
                group.followers.append(waiter)
                return False
            group.has_leader = waiter.is_leader = True
            return True

    def _leave(self, group: _WaitGroup, waiter: Waiter) -> bool:
        """Remove a waiter that timed out. Returns False if it was woken in the meantime."""
        with self._lock:
            if waiter.wakeup.is_set():
                return False
            group.followers.remove(waiter)
            return True

    def _watch(
        self, group: _WaitGroup, leader: Waiter, scope: Scope | None, kinds: KindArgument, deadline: float
    ) -> bool:
        """Wake waiters as jobs become ready. Returns True when the leader itself is woken, False on timeout."""
        poll_secs = _MIN_POLL_SECS
        while not self._is_ended(leader) and (remaining_secs := deadline - time.monotonic()) > 0:
            if group.since_us is None:
                self._queue.wait_ready(scope, kinds, group.queue_ticket, remaining_secs)
            else:  # wait_ready returns immediately while a job is ready, so poll until it is leased
                time.sleep(min(poll_secs, remaining_secs))
                poll_secs = min(2 * poll_secs, _ROUND_SECS)
            queue_ticket = self._queue.ready_ticket(scope)
            new_jobs, group.queue_ticket = (queue_ticket - group.queue_ticket) & COUNTER_MASK, queue_ticket
            since_us = self._queue.oldest_ready(scope, kinds)
            if since_us is None and self._may_lease_blocked_job(scope, kinds):
                since_us = 0
            if since_us is not None:
                since_us = self._adjust_for_limits(group, leader, scope, kinds, since_us)
            oldest_changed, group.since_us = since_us != group.since_us, since_us
            if since_us is None:
                group.woken_count = 0
            elif not group.woken_count:
                group.first_woken_us = ticket_time_us(queue_ticket)
                self._wake(group, leader, min(max(new_jobs, 1), _MAX_INITIAL_WAKEUPS))
            elif oldest_changed or time.monotonic() >= group.round_deadline:
                self._wake(group, leader, group.woken_count)
            if leader.wakeup.is_set():
                return True
        return False

    def _may_lease_blocked_job(self, scope: Scope | None, kinds: KindArgument) -> bool:
        """Of a budget that scopes share, a fair lease may keep less room than `oldest_ready` assumes."""
        queue = self._queue
        if scope is not None or queue.config.fairness != "fair":
            return False
        is_shared = any(each.cost_count and level_of(each) == Level.QUEUE for each in queue._engine.limits())
        return is_shared and queue.counts(None, kinds)[JobState.PENDING] > 0

    def _adjust_for_limits(
        self, group: _WaitGroup, leader: Waiter, scope: Scope | None, kinds: KindArgument, since_us: int
    ) -> int | None:
        """Correct `oldest_ready` using the unsuccessful poll of the newest waiter.

        It does not tell when a limit or a timed pause let the job go, and a lease may still refuse the job.
        """
        with self._lock:
            ticket = (group.followers[-1] if group.followers else leader).ticket
        engine, now_us = self._queue._engine, ticket_time_us(group.queue_ticket)
        poll_us = unpack_time_us(ticket, self._queue.now_us())
        is_current = not (ticket ^ group.queue_ticket) & COUNTER_MASK
        has_woken_too_many = group.woken_count and poll_us > group.first_woken_us
        is_limited = (is_current or has_woken_too_many) and engine.limits()
        if is_limited and has_woken_too_many:
            group.woken_count = 0
        if not is_current:
            return since_us
        if not is_limited and (since_us > poll_us or not any(pause.until for pause in engine.paused(poll_us))):
            # PostgreSQL deletes a pause that has ended, so an old poll may have failed for a reason that left no trace.
            return max(since_us, poll_us + 1) if now_us - poll_us >= _STALE_POLL_US else since_us
        key = None if scope is None else scope.key
        due_us = engine.next_due_us(key, kind_filter(kinds), poll_us)
        return max(due_us, poll_us + 1) if due_us is not None and due_us <= now_us else None

    def _wake(self, group: _WaitGroup, leader: Waiter, count: int) -> None:
        """Wake up to `count` waiters in FIFO order, skipping any whose last poll already saw the ready jobs."""
        group.round_deadline = time.monotonic() + _ROUND_SECS
        with self._lock:
            skipped: list[Waiter] = []
            group.followers.appendleft(leader)
            while count and group.followers:
                waiter = group.followers.popleft()
                if not waiter.is_connected():
                    waiter.wakeup.set()
                elif _may_have_missed(waiter.ticket, group.queue_ticket, group.since_us or 0):
                    waiter.wakeup.set()
                    group.woken_count += 1
                    count -= 1
                elif waiter is not leader:
                    skipped.append(waiter)
            group.followers.extendleft(reversed(skipped))

    def _promote_next(self, group: _WaitGroup) -> None:
        with self._lock:
            if group.followers:
                successor = group.followers.popleft()
                successor.is_leader = True
                successor.wakeup.set()
            else:
                group.has_leader = False
