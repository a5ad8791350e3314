"""Keeps a retry within the limit of a semaphore while that has more holders than slots; see `slots`.

Only as many holders as there are slots are *admitted*, each until it releases its slot. The others are *held back*.
An admitted holder may need something from one of those, such as its lock, and must not give up for that reason.
A holder's timers therefore run only while it is *busy*, and start again when it becomes so. It is busy while it is
admitted and has a step, a thread or a plain sleep. If no holder has been busy for `STUCK_SECS`, the run halts.

A sleep is *plain* if it is that of the only task in a slot. Any other may be a deadline for another task.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable

from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request
from telha_queue.workflows.overlap.slots import Use
from telha_queue.workflows.overlap.waiting import Waiting

STUCK_SECS = 30
"""Long enough for I/O between steps, as when an agent starts an MCP server."""


class Admission:
    """Chooses the holders that go on. Each method requires that the workflow's tasks are idle."""

    def __init__(self, waiting: Waiting, branches: Branches) -> None:
        self._waiting, self._branches, self._slots = waiting, branches, branches.slots
        self._paused: set[Event] = set()
        self._sleepers: set[Branch] = set()
        """The holders whose timers have counted a plain sleep."""
        self._overdue: set[Branch] = set()
        """The holders that have slept until a timeout; see `_suspect_polling`."""
        self.halts_at: float | None = None
        """While slots are lent and no holder is busy, the loop's time at which to give up."""

    def admit(self, requests: list[Request]) -> list[Request]:
        """Return the new calls that may begin, and pause or restart the timers of the holders."""
        if not (self._slots.lent or self._paused or self.halts_at):
            return requests
        uses = self._slots.exceeded()
        timers = [each for each in self._waiting.events.values() if each.delay > 0]
        for index, use in enumerate(uses):
            self._fill_places(use, outer=uses[:index])
            self._suspect_polling(use, timers)
        requests = [each for each in requests if _is_admitted(each.branch, uses)]
        sleepers = {each for use in uses for each in self._plain_sleepers(use, timers) if _is_admitted(each, uses)}
        self._sleepers |= sleepers
        working = [*(each.branch for each in requests), *sleepers, *self._in_steps_or_threads()]
        busy = [(use, use.admitted.intersection(map(use.holder_of, working))) for use in uses]
        self._pause({each for use, holders in busy for each in _timers_of_others(use, holders, timers)}, timers)
        if not uses or any(holders for _, holders in busy):
            self.halts_at = None
        elif self.halts_at is None:
            self.halts_at = asyncio.get_running_loop().time() + STUCK_SECS
        return requests

    def holds_back(self, event: Event) -> bool:
        """Whether a timer must wait although it is due. While no holder is busy, so must a timeout around them all."""
        return event in self._paused or (self.halts_at is not None and event.is_timer and not event.is_sleep)

    def _fill_places(self, use: Use, outer: list[Use]) -> None:
        """Admit the holders that have got furthest, so that a run after a crash goes on with the same ones."""
        use.admitted = {each for each in use.admitted if self._slots.is_alive(each) and use.holder_of(each) is each}
        if free := use.size - len(use.admitted):
            others = [
                each for each in self._slots.holders(use) if each not in use.admitted and _is_admitted(each, outer)
            ]
            others.sort(key=lambda each: (-each.steps, each.last_step))
            use.admitted.update(others[:free])

    def _in_steps_or_threads(self) -> list[Branch | None]:
        waiting = self._waiting
        in_threads = (each.starter for each in waiting.events.values() if not each.is_timer)
        return [*(each.branch for each in waiting if each not in waiting.new), *in_threads]

    def _plain_sleepers(self, use: Use, timers: list[Event]) -> set[Branch]:
        sleepers = (use.admitted & {each.starter for each in timers if each.is_sleep}) - self._overdue
        tasks = self._branches.tasks.values() if sleepers else ()
        return sleepers - {holder for task in tasks if (holder := use.holder_of(task.branch)) is not task.branch}

    def _suspect_polling(self, use: Use, timers: list[Event]) -> None:
        """A holder that has slept until its timeout may be polling for one that is held back.

        Its timers start again instead of expiring, and its sleeps are no longer plain. Only its steps can then use up
        the time.
        """
        due = (each for each in timers if each in self._waiting.ready and not each.is_sleep)
        if overdue := self._sleepers.intersection(use.holder_of(each.starter) for each in due):
            self._sleepers -= overdue
            self._overdue |= overdue
            self._paused.update(each for each in timers if use.holder_of(each.starter) in overdue)

    def _pause(self, paused: set[Event], timers: list[Event]) -> None:
        """Pause these timers, and restart the others that were paused."""
        for timer in timers:
            if timer in self._paused and timer not in paused:
                self._branches.restart_timer(timer)
        self._paused = paused


def _is_admitted(branch: Branch, uses: list[Use]) -> bool:
    """Whether none of these semaphores holds a branch back."""
    return all((holder := use.holder_of(branch)) is None or holder in use.admitted for use in uses)


def _timers_of_others(use: Use, busy: set[Branch], timers: list[Event]) -> Iterable[Event]:
    """Return the timers of the holders that are not busy."""
    return (each for each in timers if (holder := use.holder_of(each.starter)) is not None and holder not in busy)
