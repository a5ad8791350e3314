"""Keeps a retry within the limit of a semaphore while that has a *surplus*: more holders than slots. See `slots`.

Only as many holders as there are slots are *admitted*, each until it releases its slot. The others are held back, and
keep their locks. An admitted holder that needs one of those is stuck, so the run halts after `STUCK_SECS`.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable

from telha_queue.workflows.overlap.calls import Branch, Request
from telha_queue.workflows.overlap.slots import Slots, Use
from telha_queue.workflows.replay import InvalidStep, StepMismatch

STUCK_SECS = 30
"""Long enough for I/O between steps, as when an agent starts an MCP server."""
_REMEDY = (
    "Move that wait into a step's function, or declare the workflow with unordered_branches=True if the order of the "
    "steps does not matter. Then retry the job"
)


class Admission:
    """Chooses the holders that go on. Each method requires that the workflow's tasks are idle."""

    def __init__(self, slots: Slots) -> None:
        self._slots = slots
        self.surpluses: list[Use] = []
        """The uses that have one."""
        self.stuck_at: float | None = None
        """While there is a surplus and no holder is busy, the loop's time at which to halt."""

    def admit(self, requests: list[Request]) -> list[Request]:
        """Return the new calls that may begin."""
        if not self._slots.lent:
            self.surpluses.clear()
            self.stuck_at = None
            return requests
        self.surpluses = self._slots.uses_with_lent_slots()
        for index, use in enumerate(self.surpluses):
            self._admit_holders(use, outer=self.surpluses[:index])
        return [each for each in requests if _is_admitted(each.branch, self.surpluses)]

    def _admit_holders(self, use: Use, outer: list[Use]) -> None:
        """Prefer the holders with the most calls, so that a run after a crash goes on with the same ones.

        Among equals, prefer the one whose last step came first, because it is first in the queue of any inner lock.
        """
        use.admitted = {each for each in use.admitted if self._slots.is_alive(each) and use.holder_of(each) is each}
        if free := use.size - len(use.admitted):
            candidates = [each for each in self._held_back_by(use) if _is_admitted(each, outer)]
            candidates.sort(key=lambda each: (-each.calls_ended, each.last_step))
            use.admitted.update(candidates[:free])

    def is_in_slot(self, branch: Branch) -> bool:
        """Whether a branch runs within a slot of a semaphore that has a surplus."""
        return any(use.holder_of(branch) is not None for use in self.surpluses)

    def held_back(self) -> list[Branch]:
        """Return the holders that are not admitted."""
        return [each for use in self.surpluses for each in self._held_back_by(use)]

    def _held_back_by(self, use: Use) -> list[Branch]:
        return [each for each in self._slots.holders(use) if each not in use.admitted]

    def idle_holders(self, busy: list[Branch]) -> set[Branch]:
        """Return the holders whose slots have none of these branches."""
        return {
            each for use in self.surpluses for each in set(self._slots.holders(use)) - set(map(use.holder_of, busy))
        }

    def record_busy(self, branches: Iterable[Branch]) -> None:
        """Set `stuck_at`, given the branches that have a step in progress or a sleep that is not paused."""
        if any(map(self.is_in_slot, branches)):
            self.stuck_at = None
        elif self.stuck_at is None:
            self.stuck_at = asyncio.get_running_loop().time() + STUCK_SECS

    def stuck(self) -> StepMismatch:
        """Return the error for a run that has reached `stuck_at`."""
        return StepMismatch(
            f"{self._describe()}, and those that have resumed are waiting outside a step for something other than a "
            f"single sleep. {_REMEDY}"
        )

    def polled_too_long(self) -> InvalidStep:
        """Return the error for a poll that has timed out. A retry would time out in the same way."""
        return InvalidStep(
            f"{self._describe()}, and a timeout has expired around the sleeps of one, which may have been polling for "
            f"another. {_REMEDY}"
        )

    def _describe(self) -> str:
        use = self.surpluses[0]
        return f"{use.taken} tasks hold a semaphore with {use.size} slots in this retry"


def _is_admitted(branch: Branch, uses: list[Use]) -> bool:
    """Whether none of these semaphores holds a branch back."""
    return all((holder := use.holder_of(branch)) is None or holder in use.admitted for use in uses)
