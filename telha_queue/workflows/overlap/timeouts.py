"""Traces a TimeoutError to its timer, so that a retry does not replay a timeout that the workflow has not handled.

A timeout that interrupts no step, as while its task waits for a lock, leaves nothing but its event. That may be stored
with another task's step, and would end every retry in the same way. A timer that a retry forgets by mistake could
change what stored steps have relied on, so in any doubt the timer is not blamed.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.calls import Branch
from telha_queue.workflows.overlap.errors import RaisedErrors, parts_of


class LastTimeouts(dict[int, int]):
    """By the id of a branch, the key of its last timeout that has expired, while its TimeoutError may yet appear."""

    def on_call(self, branch: Branch) -> None:
        """Record that the current branch calls the flow, which handles its timeout."""
        self.pop(branch.id, None)
        if (task := asyncio.current_task()) is not None and task.cancelling():  # any task's timeout may be the cause
            self.clear()

    def blame(self, branch: Branch, exception: BaseException | None, raised: RaisedErrors) -> None:
        """Record a TimeoutError that a branch is raising or catching as the error of its last timeout."""
        if (timer := self.pop(branch.id, None)) is not None:
            for error in parts_of(exception).values():
                if isinstance(error, TimeoutError) and not raised.has(error):
                    raised.add(error, branch, timer)
