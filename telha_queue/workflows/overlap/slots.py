"""Lends the slots of a semaphore while a retry takes its stored steps, and restores the limit afterwards.

A failed task has released its slot, but in the retry it keeps that while it waits to run its step again. The later
tasks could then not make their stored calls. No step runs at that time, so there may be more holders than slots.
Releases repay what was lent. Until they have, only as many holders as there are slots may run new steps.

A lock, or a semaphore with one slot, is never lent. It may protect state that the failed task has already read.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.waiting import Waiting


@dataclass(slots=True)
class _Use:
    """How the branches of one run use a semaphore."""

    taken: int = 0
    waiters: set[Branch] = field(default_factory=set)
    holders: dict[Branch, int] = field(default_factory=dict)
    """With the number of tasks that each had created when it got its slot."""
    spawners: set[Branch] = field(default_factory=set)
    """The holders that have acquired it again, and so take a slot for each of their tasks."""
    lent: int = 0
    size: int = 0
    """The number of slots, while some are lent."""
    admitted: set[Branch | None] = field(default_factory=set)
    """The holders that may run new steps meanwhile."""

    @property
    def can_lend(self) -> bool:
        if any(self.holders.get(each) == each.tasks_created for each in self.waiters):
            return False  # it is taking every slot, to wait for the other holders
        size = self.taken - self.lent
        return bool(self.waiters) and size > 1 and (not self.lent or size == self.size)  # or another job has got a slot

    def within_slot(self, branch: Branch) -> list[Branch]:
        """Return a branch and its creators, up to the holder of its slot. The list is empty if it has none."""
        lineage: list[Branch] = []
        for each in branch.lineage():
            if each in self.holders:
                return lineage if lineage and each in self.spawners else [*lineage, each]
            lineage.append(each)
        return []

    def holder_of(self, branch: Branch) -> Branch | None:
        return next(reversed(self.within_slot(branch)), None)


class Slots:
    """The semaphores of one run."""

    def __init__(self, waiting: Waiting) -> None:
        self._waiting = waiting
        self._uses: defaultdict[asyncio.Semaphore, _Use] = defaultdict(_Use)
        self._lent: dict[asyncio.Semaphore, _Use] = {}
        self.paused: set[Branch] = set()
        """The branches whose calls wait for their turn within a slot. Their timers do not count that time."""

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

    def repays(self, semaphore: asyncio.Semaphore, branch: Branch) -> bool:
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
        if not use.lent:
            del self._lent[semaphore]
        return True

    def lend(self) -> bool:
        """Give each full semaphore one more slot, and return whether there was any."""
        full = [(semaphore, use) for semaphore, use in self._uses.items() if use.can_lend]
        for semaphore, use in full:
            use.size, use.lent, self._lent[semaphore] = use.taken - use.lent, use.lent + 1, use
            semaphore.release()
        return bool(full)

    def admit(self, requests: list[Request], restart: Callable[[Event], None]) -> list[Request]:
        """Return the new calls that are within the limits, and restart the timers that were paused for them."""
        if not (self._lent or self.paused):
            return requests
        were_paused, self.paused = self.paused, set()
        for use in self._lent.values():
            requests = [*self._admit_to(use, requests)]
        resumed = were_paused - self.paused
        for event in self._waiting.events.values() if resumed else ():
            if event.is_timer and event.starter in resumed:
                restart(event)
        return requests

    def _admit_to(self, use: _Use, requests: list[Request]) -> Iterator[Request]:
        """A holder loses its place while it waits for something else, such as a lock that a paused holder has."""
        holders = [use.holder_of(each.branch) for each in requests]
        use.admitted &= {*holders, *map(use.holder_of, self._waiting.busy_branches())}
        for request, holder in zip(requests, holders, strict=True):
            if holder is not None and len(use.admitted) < use.size:
                use.admitted.add(holder)
            if holder is None or holder in use.admitted:
                yield request
            else:
                self.paused.update(use.within_slot(request.branch))
