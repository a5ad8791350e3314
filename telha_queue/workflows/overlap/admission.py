"""Keeps a retry within the limit of a semaphore while that has more holders than slots; see `slots`.

Only as many holders as there are slots are *admitted*, each until it releases its slot. The others are held back.
An admitted holder may need something from one of those, such as its lock, and must not give up for that reason.
A holder's timers therefore run only while it is *busy*: it is admitted, and has a step, a thread or a plain sleep.
If no holder has been busy for `STUCK_SECS`, the run halts.

A sleep is *plain* if every other task in its slot is waiting for it, and no timeout of the slot is overdue. Any other
sleep may be a deadline for another task, or a poll.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.slots import Use
from telha_queue.workflows.overlap.waiting import Waiting
from telha_queue.workflows.replay import StepMismatch

STUCK_SECS = 30
"""Long enough for I/O between steps, as when an agent starts an MCP server."""


class Admission:
    """Chooses the holders that go on. Each method requires that the workflow's tasks are idle."""

    def __init__(self, waiting: Waiting, branches: Branches) -> None:
        self._waiting, self._branches, self._slots = waiting, branches, branches.slots
        self.idle_timers: set[Event] = set()
        """The timers that must be paused."""
        self.stuck_at: float | None = None
        """While slots are lent and no holder is busy, the loop's time at which `STUCK_SECS` will have passed."""
        self._around_sleeps: set[Event] = set()
        """The timeouts that have run during a plain sleep."""
        self._overdue: set[Event] = set()
        """The timeouts that have then come due, and were restarted."""

    def admit(self, requests: list[Request]) -> list[Request]:
        """Return the new calls that may begin, and update `idle_timers` and `stuck_at`."""
        if not self._slots.lent:
            self.idle_timers.clear()
            self.stuck_at = None
            return requests
        uses, timers = self._slots.uses_with_lent_slots(), self._waiting.timers()
        for index, use in enumerate(uses):
            self._admit_holders(use, outer=uses[:index])
        requests = [each for each in requests if _is_admitted(each.branch, uses)]
        self._restart_overdue(timers)
        working = [each.branch for each in requests] + self._in_steps_or_threads()
        for use in uses:
            working += self._plain_sleepers(use, uses, timers)
        self._find_idle_timers(uses, working, timers)
        return requests

    def mismatch(self) -> StepMismatch:
        """Return the error for a run that is stuck."""
        use = self._slots.uses_with_lent_slots()[0]
        return StepMismatch(
            f"the retry has made no progress for {STUCK_SECS} seconds. It repeats {use.taken} failed tasks under a "
            f"semaphore with {use.size} slots, and the {use.size} that have resumed are waiting outside a step. Move "
            "that wait into a step's function, or declare the workflow with unordered_branches=True if the order of "
            "the steps does not matter. Then retry the job"
        )

    def _admit_holders(self, use: Use, outer: list[Use]) -> None:
        """Prefer the holders with the most steps, so that a run after a crash goes on with the same ones.

        Among equals, prefer the one whose last step came first, because it is first in the queue of any inner lock.
        """
        use.admitted = {each for each in use.admitted if self._slots.is_alive(each) and use.holder_of(each) is each}
        if free := use.size - len(use.admitted):
            others = (each for each in self._slots.holders(use) if each not in use.admitted)
            candidates = [each for each in others if _is_admitted(each, outer)]
            candidates.sort(key=lambda each: (-each.steps_received, each.last_step))
            use.admitted.update(candidates[:free])

    def _restart_overdue(self, timers: list[Event]) -> None:
        """Restart a timeout that may be due only because its holder has been polling for one that is held back.

        It can then expire during a step, but not during a sleep, because the holder's sleeps are no longer plain.
        """
        self._overdue.intersection_update(timers)
        self._around_sleeps.intersection_update(timers)
        for timer in [each for each in self._around_sleeps if each in self._waiting.ready]:
            self._around_sleeps.remove(timer)
            self._overdue.add(timer)
            self._branches.restart_timer(timer)

    def _in_steps_or_threads(self) -> list[Branch | None]:
        waiting = self._waiting
        in_threads = (each.starter for each in waiting.events.values() if not each.is_timer)
        return [*(each.branch for each in waiting if each not in waiting.new), *in_threads]

    def _plain_sleepers(self, use: Use, uses: list[Use], timers: list[Event]) -> set[Branch | None]:
        """Return the holders that are in a plain sleep, and record the timeouts around those sleeps."""
        sleeping = (each.starter for each in timers if each.is_sleep)
        holders = {use.holder_of(each) for each in sleeping if _is_admitted(each, uses)} - {None}
        if not holders:
            return holders
        holders -= {use.holder_of(each.starter) for each in self._overdue}
        for task in self._branches.tasks.values():
            if not task.is_awaited and (holder := use.holder_of(task.branch)) is not task.branch:
                holders.discard(holder)
        timeouts = (each for each in timers if not each.is_sleep)
        self._around_sleeps.update(each for each in timeouts if use.holder_of(each.starter) in holders)
        return holders

    def _find_idle_timers(self, uses: list[Use], working: list[Branch | None], timers: list[Event]) -> None:
        self.idle_timers, is_any_busy = set(), False
        for use in uses:
            busy = use.admitted.intersection(map(use.holder_of, working))
            is_any_busy |= bool(busy)
            for timer in timers:
                if (holder := use.holder_of(timer.starter)) is not None and holder not in busy:
                    self.idle_timers.add(timer)
        if is_any_busy:
            self.stuck_at = None
            return
        self.idle_timers.update(each for each in timers if not each.is_sleep)  # also a timeout around the whole batch
        self.stuck_at = self.stuck_at or asyncio.get_running_loop().time() + STUCK_SECS


def _is_admitted(branch: Branch | None, uses: list[Use]) -> bool:
    """Whether none of these semaphores holds a branch back."""
    return all((holder := use.holder_of(branch)) is None or holder in use.admitted for use in uses)
