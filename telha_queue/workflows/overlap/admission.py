"""Keeps a retry within the limit of a semaphore while that has more holders than slots; see `slots`.

Only as many holders as there are slots are *admitted*, each until it releases its slot. The others are held back.
An admitted holder may need something from one of those, such as its lock, and must not give up for that reason.
A holder's timers therefore run only while it is *busy*: it is admitted, and has a step, a thread or a plain sleep.
While another holder is busy, the same applies to a timeout that its creator has set for it. If no holder has been busy
for `STUCK_SECS`, the run halts as soon as no step is running.

A sleep is *plain* if every other task in its slot is waiting for it, and no timeout around it has been restarted. Any
other sleep may be a deadline for another task, or a poll.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.branches import Branches
from telha_queue.workflows.overlap.calls import Branch, Event, Request, lineages
from telha_queue.workflows.overlap.slots import Use
from telha_queue.workflows.overlap.waiting import Waiting
from telha_queue.workflows.replay import StepMismatch

STUCK_SECS = 30
"""Long enough for I/O between steps, as when an agent starts an MCP server."""


class Admission:
    """Chooses the holders that go on. Each method requires that the workflow's tasks are idle."""

    def __init__(self, waiting: Waiting, branches: Branches) -> None:
        self._waiting, self._branches, self._slots = waiting, branches, branches.slots
        self.waiting_timers: set[Event] = set()
        """The timers of the holders that have to wait, and the timeouts around them. They must be paused."""
        self.stuck_at: float | None = None
        """While slots are lent and no holder is busy, the loop's time at which to halt."""
        self._around_sleeps: set[Event] = set()
        """The timeouts that have run during a plain sleep."""
        self._restarted: set[Event] = set()
        """The timeouts that have come due after a plain sleep, and were restarted."""

    def admit(self, requests: list[Request]) -> list[Request]:
        """Return the new calls that may begin. Also restarts timeouts, and sets `waiting_timers` and `stuck_at`."""
        if not self._slots.lent:
            self.waiting_timers.clear()
            self.stuck_at = None
            return requests
        uses, timers = self._slots.uses_with_lent_slots(), self._waiting.timers()
        for index, use in enumerate(uses):
            self._admit_holders(use, outer=uses[:index])
        requests = [each for each in requests if _is_admitted(each.branch, uses)]
        self._restart_due_timeouts(timers)
        working = [each.branch for each in requests] + self._in_steps_or_threads()
        for use in uses:
            working += self._plain_sleepers(use, uses, timers)
        self.waiting_timers = {each for use in uses for each in self._waiting_timers_of(use, working, timers)}
        if any(use.holder_of(each) in use.admitted for use in uses for each in working):
            self.stuck_at = None
        elif self.stuck_at is None:
            self.stuck_at = asyncio.get_running_loop().time() + STUCK_SECS
        return requests

    def mismatch(self) -> StepMismatch:
        """Return the error for a run that is stuck."""
        use = self._slots.uses_with_lent_slots()[0]
        return StepMismatch(
            f"the retry has made no progress for {STUCK_SECS} seconds. {use.taken} tasks hold a semaphore with "
            f"{use.size} slots, and the {use.size} that have resumed are waiting outside a step. Move that wait into a "
            "step's function, or declare the workflow with unordered_branches=True if the order of the steps does not "
            "matter. Then retry the job"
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

    def _restart_due_timeouts(self, timers: list[Event]) -> None:
        """Restart a timeout that may be due only because a holder has been polling for one that is held back.

        It can then expire during a step, but not during a sleep, because the sleeps within it are no longer plain.
        """
        self._restarted.intersection_update(timers)
        self._around_sleeps.intersection_update(timers)
        for timer in [each for each in self._around_sleeps if each in self._waiting.ready]:
            self._around_sleeps.remove(timer)
            self._restarted.add(timer)
            self._branches.restart_timer(timer)

    def _in_steps_or_threads(self) -> list[Branch | None]:
        waiting = self._waiting
        in_threads = (each.starter for each in waiting.events.values() if not each.is_timer)
        return [*(each.branch for each in waiting if each not in waiting.new), *in_threads]

    def _plain_sleepers(self, use: Use, uses: list[Use], timers: list[Event]) -> set[Branch]:
        """Return the admitted holders that are in a plain sleep, and record the timeouts around those sleeps."""
        sleeping = (each.starter for each in timers if each.is_sleep and _is_admitted(each.starter, uses))
        if not (holders := use.admitted.intersection(map(use.holder_of, sleeping))):
            return holders
        # An item's timeout may be set outside its slot. One that is also around a held-back holder is the batch's.
        held_back = (each for each in self._slots.holders(use) if each not in use.admitted)
        creators = lineages(each.parent for each in use.admitted) - lineages(held_back)
        if any(each.starter in creators for each in self._restarted):
            return set()
        holders.difference_update(use.holder_of(each.starter) for each in self._restarted)
        for task in self._branches.tasks.values():
            if not task.is_awaited and (holder := use.holder_of(task.branch)) is not task.branch:
                holders.discard(holder)
        for timeout in (each for each in timers if holders and not each.is_sleep and each not in self._restarted):
            if timeout.starter in creators or use.holder_of(timeout.starter) in holders:
                self._around_sleeps.add(timeout)
        return holders

    def _waiting_timers_of(self, use: Use, working: list[Branch | None], timers: list[Event]) -> list[Event]:
        """Return the timers of the holders that are not busy, and the timeouts that are only around such holders."""
        if not timers:
            return []
        busy = use.admitted.intersection(map(use.holder_of, working))
        waiting = set(self._slots.holders(use)) - busy
        creators = lineages(waiting) - lineages(working) if busy else set()  # otherwise `pauses` decides
        return [
            each
            for each in timers
            if use.holder_of(each.starter) in waiting or (each.starter in creators and not each.is_sleep)
        ]


def _is_admitted(branch: Branch | None, uses: list[Use]) -> bool:
    """Whether none of these semaphores holds a branch back."""
    return all((holder := use.holder_of(branch)) is None or holder in use.admitted for use in uses)
