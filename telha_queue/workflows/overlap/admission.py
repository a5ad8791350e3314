"""Keeps a retry within the limit of a semaphore while that has more holders than slots; see `slots`.

Only as many holders as there are slots are *admitted*, each until it releases its slot. The others are held back, and
keep their locks. An admitted holder that needs one of those is stuck. The run therefore halts if it has spent
`STUCK_SECS` outside steps since the last release.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.calls import Branch, Request
from telha_queue.workflows.overlap.running import Running
from telha_queue.workflows.overlap.slots import Slots, Use
from telha_queue.workflows.replay import StepMismatch

STUCK_SECS = 30
"""Long enough for I/O between steps, as when an agent starts an MCP server."""


class Admission:
    """Chooses the holders that go on. Each method requires that the workflow's tasks are idle."""

    def __init__(self, slots: Slots, running: Running) -> None:
        self._slots, self._running = slots, running
        self.surplus = 0
        """How many holders are held back."""
        self.stuck_at: float | None = None
        """While some are, and no step is running, the loop's time at which to halt."""
        self._secs_left: float = STUCK_SECS

    def admit(self, requests: list[Request]) -> list[Request]:
        """Return the new calls that may begin."""
        if not (self._slots.lent or self.surplus):
            return requests
        uses = self._slots.uses_with_lent_slots()
        for index, use in enumerate(uses):
            self._admit_holders(use, outer=uses[:index])
        self._count_time_outside_steps()
        return [each for each in requests if _is_admitted(each.branch, uses)]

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

    def _count_time_outside_steps(self) -> None:
        now = asyncio.get_running_loop().time()
        if self.surplus != self._slots.lent:
            self.surplus, self._secs_left = self._slots.lent, STUCK_SECS
        elif self.stuck_at is not None:
            self._secs_left = self.stuck_at - now
        self.stuck_at = now + self._secs_left if self.surplus and not self._running.functions else None

    def mismatch(self) -> StepMismatch:
        """Return the error for a run that is stuck."""
        use = self._slots.uses_with_lent_slots()[0]
        return StepMismatch(
            f"{use.taken} tasks hold a semaphore with {use.size} slots in this retry, and the {use.size} that have "
            f"resumed have waited outside steps for {STUCK_SECS} seconds. Move that wait into a step's function, or "
            "declare the workflow with unordered_branches=True if the order of the steps does not matter. Then retry "
            "the job"
        )


def _is_admitted(branch: Branch, uses: list[Use]) -> bool:
    """Whether none of these semaphores holds a branch back."""
    return all((holder := use.holder_of(branch)) is None or holder in use.admitted for use in uses)
