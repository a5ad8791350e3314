"""Lends the slots of a semaphore while a retry replays its stored steps, and restores the limit afterwards.

A failed task has released its slot, but in the retry it keeps that while it waits to run its step again. The later
tasks could then not make their stored calls. No step runs at that time, so there may be more holders than slots.
Releases repay what was lent. Until they have, only as many holders as there are slots are *admitted* to run steps.
They keep that right while any of them is busy. Otherwise they may be waiting for another holder, so others follow.

A holder is *busy* while it has a step or a thread, or while its lead task sleeps, up to `MAX_SLEEPS` times in a row.
The *lead task* is the one that repeats the failed step, or else its nearest creator that has not ended. The sleep of
any other task may be a heartbeat or a deadline.

An idle holder would not have been in its slot yet, so its timers must not count that wait. Except for the lead task's
sleep, they are *paused* while another holder is busy, and start again whenever a slot is repaid.

A lock, or a semaphore with one slot, is never lent. It may protect state that the failed task has already read.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Callable, Container, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from weakref import WeakSet

from telha_queue.workflows.overlap.calls import MAIN_ID, Branch, Event, Request
from telha_queue.workflows.overlap.waiting import Waiting

MAX_SLEEPS = 3
"""A task that sleeps more often without a step is assumed to be polling, perhaps for a holder that is not admitted."""

_with_several_slots: WeakSet[asyncio.Semaphore] = WeakSet()
"""The semaphores that are known to have at least two slots. One run cannot tell, because other jobs may hold some."""


@dataclass(slots=True)
class _Use:
    """How the branches of one run use a semaphore."""

    taken: int = 0
    waiters: set[Branch] = field(default_factory=set)
    holders: dict[Branch, int] = field(default_factory=dict)
    """Maps each holder to the number of tasks that it had created when it acquired its slot."""
    spawners: set[Branch] = field(default_factory=set)
    """The holders that have acquired it again, and so take a slot for each of their tasks."""
    lent: int = 0
    size: int = 0
    """While some slots are lent, how many the run had before."""
    admitted: set[Branch] = field(default_factory=set)
    """The holders that may run steps while slots are lent."""
    first_callers: dict[Branch, Branch] = field(default_factory=dict)
    """Maps each holder to the task that has made its first new call, which is normally the one that had failed."""

    def holder_of(self, branch: Branch | None) -> Branch | None:
        """Return the task within whose slot a branch runs, which may be the branch itself."""
        child = None
        while branch is not None and branch not in self.holders:
            child, branch = branch, branch.parent
        return child if child is not None and branch in self.spawners else branch


class Slots:
    """The semaphores of one run. `tasks` has the ids of the branches that have not ended."""

    def __init__(self, waiting: Waiting, tasks: Container[int]) -> None:
        self._waiting, self._tasks = waiting, tasks
        self._uses: defaultdict[asyncio.Semaphore, _Use] = defaultdict(_Use)
        self._lent: dict[asyncio.Semaphore, _Use] = {}
        self._paused: dict[Event, float] = {}
        """Maps each paused timer to the seconds that it has left."""
        self._has_repaid = False
        """Whether a slot has been repaid since the timers were last adjusted."""

    @contextmanager
    def acquiring(self, semaphore: asyncio.Semaphore, branch: Branch) -> Iterator[None]:
        """Surround a branch's wait for a slot."""
        use = self._uses[semaphore]
        if branch in use.holders:
            use.spawners.add(branch)
        use.waiters.add(branch)
        try:
            yield
        finally:
            use.waiters.discard(branch)
        use.taken += 1
        use.holders[branch] = branch.tasks_created
        if use.taken == 1 and not semaphore.locked():
            _with_several_slots.add(semaphore)

    def record_release(self, semaphore: asyncio.Semaphore, branch: Branch) -> bool:
        """Record that a branch releases a slot, and return whether that was a lent one, which must not become free."""
        use = self._uses[semaphore]
        use.taken -= 1
        if branch not in use.spawners:
            use.holders.pop(branch, None)
        if not use.lent:
            if not (use.taken or use.waiters):
                del self._uses[semaphore]
            return False
        use.lent -= 1
        self._has_repaid = True
        if not use.lent:
            del self._lent[semaphore]
        return True

    def lend(self) -> bool:
        """Give each full semaphore one more slot, and return whether there was any."""
        full = [(semaphore, use) for semaphore, use in self._uses.items() if self._can_lend(semaphore, use)]
        for semaphore, use in full:
            use.size = use.taken - use.lent
            use.lent += 1
            self._lent[semaphore] = use
            semaphore.release()
        return bool(full)

    def _can_lend(self, semaphore: asyncio.Semaphore, use: _Use) -> bool:
        size = use.taken - use.lent
        if not use.waiters or size < (1 if semaphore in _with_several_slots else 2):
            return False
        if use.lent and size != use.size:  # the last lent slot has gone to another job
            return False
        if not all(map(self._is_alive, use.holders)):  # nothing shows which task has that slot now, so none could pause
            return False
        # A holder that asks again without having started a task is taking every slot, to wait for the others.
        return all(use.holders.get(each) != each.tasks_created for each in use.waiters)

    def _is_alive(self, branch: Branch) -> bool:
        return branch.id == MAIN_ID or branch.id in self._tasks

    def admit(self, requests: list[Request], restart: Callable[[Event, float], None]) -> list[Request]:
        """Return the new calls whose holders may go on, and adjust the timers of the others."""
        if not (self._lent or self._paused):
            return requests
        for use in self._lent.values():
            requests = [*self._admit_to(use, requests)]
        self._adjust_timers(requests, restart)
        return requests

    def _adjust_timers(self, admitted: list[Request], restart: Callable[[Event, float], None]) -> None:
        """Pause the timers of idle holders and resume the others. A repayment restarts those of idle holders."""
        busy = [(use, self._busy_holders(use, admitted)) for use in self._lent.values()]
        timers = [each for each in self._waiting.events.values() if each.delay > 0]
        idle = {
            timer: self._secs_left(timer)
            for use, holders in busy
            for timer in timers
            if (holder := use.holder_of(timer.starter)) is not None
            and holder not in holders
            and not self._is_lead_sleep(use, timer)
        }
        changed = self._paused | idle if self._has_repaid else self._paused
        self._paused = idle if any(holders for _, holders in busy) else {}
        self._has_repaid = False
        for timer in timers:
            if timer in changed and timer not in self._paused:
                restart(timer, changed[timer])

    def _secs_left(self, timer: Event) -> float:
        if self._has_repaid:
            return timer.delay
        return self._paused.get(timer, timer.due_at - asyncio.get_running_loop().time())

    def _admit_to(self, use: _Use, requests: list[Request]) -> Iterator[Request]:
        use.admitted = {each for each in use.admitted if self._is_alive(each) and use.holder_of(each) is each}
        for request in requests:
            if (holder := use.holder_of(request.branch)) is not None:
                use.first_callers.setdefault(holder, request.branch)
        if use.admitted.isdisjoint(self._busy_holders(use, requests)):
            use.admitted.clear()  # they may all be waiting for another holder, as for its lock
        for request in requests:
            if (holder := use.holder_of(request.branch)) is not None and len(use.admitted) < use.size:
                use.admitted.add(holder)
            if holder is None or holder in use.admitted:
                yield request

    def _busy_holders(self, use: _Use, requests: list[Request]) -> set[Branch]:
        """Return the holders that are busy, given that these new calls may begin."""
        waiting = self._waiting
        in_steps = {use.holder_of(each.branch) for each in (*requests, *(set(waiting) - waiting.new.keys()))}
        between_steps = {use.holder_of(each.starter) for each in waiting.events.values() if self._is_work(use, each)}
        if between_steps:  # a thread beside a call that is held back
            between_steps -= {use.holder_of(each.branch) for each in waiting.new}
        return {*filter(None, in_steps | between_steps)}

    def _is_work(self, use: _Use, event: Event) -> bool:
        if not event.is_timer:
            return True
        return event.starter is not None and event.starter.sleeps <= MAX_SLEEPS and self._is_lead_sleep(use, event)

    def _is_lead_sleep(self, use: _Use, event: Event) -> bool:
        if not event.is_sleep or (holder := use.holder_of(event.starter)) is None:
            return False
        caller = use.first_callers.get(holder, holder)
        return event.starter is next(filter(self._is_alive, caller.lineage()))

    def is_paused(self, event: Event) -> bool:
        """Whether it is a timer of a holder that has to wait."""
        return event in self._paused
