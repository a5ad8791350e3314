"""Traces a TimeoutError to its timer, so that a retry does not replay a timeout that the workflow has not handled.

A timeout that interrupts no step, as while its task waits for a lock, leaves nothing but its event. That may be stored
with another task's step, and would end every retry in the same way.
"""

from __future__ import annotations

import asyncio

from telha_queue.workflows.overlap.calls import Branch
from telha_queue.workflows.overlap.errors import RaisedErrors, parts_of


class LastTimeouts(dict[int, int]):
    """By the id of a branch, the key of its last timeout that has expired, unless the branch has gone on since."""

    def on_going_on(self, branch: Branch) -> None:
        """Record that the current branch calls the flow or starts a task, which may be its reaction to a timeout."""
        self.pop(branch.id, None)
        if (task := asyncio.current_task()) is not None and task.cancelling():  # the timeout may be a creator's
            while (parent := branch.parent) is not None:
                self.pop((branch := parent).id, None)

    def on_ended(self, branch: Branch, exception: BaseException | None, raised: RaisedErrors) -> None:
        """If a task has failed with a TimeoutError that is not yet recorded, attribute it to its last timeout."""
        if (timer := self.pop(branch.id, None)) is not None:
            for error in parts_of(exception).values():
                if isinstance(error, TimeoutError) and not raised.has(error):
                    raised.add(error, branch, timer)
