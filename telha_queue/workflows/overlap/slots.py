"""Lends the slots of a semaphore while a retry replays its stored steps.

A failed task has released its slot, but in the retry it keeps that while it waits to run its step again. The later
tasks could then not make their stored calls. No step runs at that time, so there may be more holders than slots.
Releases repay what was lent. Until they have, `admission` keeps the holders within the limit.

A lock, or a semaphore with one slot, is never lent. It may protect state that the failed task has already read.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from weakref import WeakSet

from telha_queue.workflows.overlap.calls import MAIN_ID, Branch
from telha_queue.workflows.overlap.hooks import BranchTask

_with_several_slots: WeakSet[asyncio.Semaphore] = WeakSet()
"""The semaphores that are known to have at least two slots. One run cannot tell, because other jobs may hold some."""


@dataclass(slots=True)
class Use:
    """How the branches of one run use a semaphore.

    The *holder* of a slot is the task that has acquired it. A task that acquires one slot after another is a *spawner*:
    it gives each to the task that it creates next.
    """

    taken: int = 0
    waiters: set[Branch] = field(default_factory=set)
    acquirers: dict[Branch, int] = field(default_factory=dict)
    """Maps each task that has acquired a slot to the number of tasks that it had created when it last did."""
    spawners: dict[Branch, set[int]] = field(default_factory=dict)
    """Maps each spawner to the `Branch.creation_index` of its tasks that are holders."""
    lent: int = 0
    size: int = 0
    """While some slots are lent, how many the run had before."""
    admitted: set[Branch] = field(default_factory=set)
    """The holders that may go on while slots are lent."""

    def holder_of(self, branch: Branch | None) -> Branch | None:
        """Return the holder within whose slot a branch runs, which may be the branch itself."""
        child = None
        while branch is not None and branch not in self.acquirers:
            child, branch = branch, branch.parent
        if branch is None or (numbers := self.spawners.get(branch)) is None:
            return branch
        return child if child is not None and child.creation_index in numbers else None

    def remove(self, holder: Branch) -> None:
        """Forget a holder, which has either acquired its slot or been given it."""
        if self.acquirers.pop(holder, None) is None and holder.parent is not None:
            self.spawners[holder.parent].discard(holder.creation_index)


class Slots:
    """The semaphores of one run. `tasks` has the branches that have not ended, by id."""

    def __init__(self, tasks: Mapping[int, BranchTask]) -> None:
        self._tasks = tasks
        self._uses: defaultdict[asyncio.Semaphore, Use] = defaultdict(Use)
        self.lent = 0
        """How many slots of all semaphores are lent."""

    @contextmanager
    def acquiring(self, semaphore: asyncio.Semaphore, branch: Branch) -> Iterator[None]:
        """Surround a branch's wait for a slot."""
        use = self._uses[semaphore]
        if branch in use.acquirers:  # only now is it known to have given its first slot away
            use.spawners.setdefault(branch, {use.acquirers[branch]})
        use.waiters.add(branch)
        try:
            yield
        finally:
            use.waiters.discard(branch)
        use.taken += 1
        use.acquirers[branch] = branch.tasks_created
        if branch in use.spawners:
            use.spawners[branch].add(branch.tasks_created)
        if use.taken == 1 and not semaphore.locked():
            _with_several_slots.add(semaphore)

    def record_release(self, semaphore: asyncio.Semaphore, branch: Branch) -> bool:
        """Record that a branch releases a slot, and return whether that was a lent one, which must not become free."""
        use = self._uses[semaphore]
        use.taken -= 1
        if (holder := use.holder_of(branch)) is not None:
            use.remove(holder)
        if not use.lent:
            if not (use.taken or use.waiters):
                del self._uses[semaphore]
            return False
        use.lent -= 1
        self.lent -= 1
        return True

    def lend(self) -> bool:
        """Give each full semaphore one more slot, and return whether there was any."""
        full = [(semaphore, use) for semaphore, use in self._uses.items() if self._can_lend(semaphore, use)]
        for semaphore, use in full:
            use.size = use.taken - use.lent
            use.lent += 1
            self.lent += 1
            semaphore.release()
        return bool(full)

    def _can_lend(self, semaphore: asyncio.Semaphore, use: Use) -> bool:
        size = use.taken - use.lent
        if not use.waiters or size < (1 if semaphore in _with_several_slots else 2):
            return False
        if use.lent and size != use.size:  # the last lent slot has gone to another job
            return False
        # The limit can be restored only if it is certain which task has each slot.
        spawning = (each for each in use.spawners if each in use.waiters)
        has_one_task_per_slot = all(each.tasks_created == use.acquirers[each] + 1 for each in spawning)
        return has_one_task_per_slot and len(self.holders(use)) == use.taken

    def holders(self, use: Use) -> list[Branch]:
        """Return the holders whose tasks have not ended."""
        holders = [each for each in use.acquirers if each not in use.spawners and self.is_alive(each)]
        if use.spawners:
            spawned = (task.branch for task in self._tasks.values() if task.branch.parent in use.spawners)
            holders += (each for each in spawned if each not in use.acquirers and use.holder_of(each) is each)
        return holders

    def is_alive(self, branch: Branch) -> bool:
        """Whether the task of a branch has not ended."""
        return branch.id == MAIN_ID or branch.id in self._tasks

    def uses_with_lent_slots(self) -> list[Use]:
        """Return the uses that have lent slots. An outer semaphore comes first, because it is acquired first."""
        return [each for each in self._uses.values() if each.lent]
