"""The state of one call of an async flow, and the error that it may raise."""

from __future__ import annotations

import asyncio
from collections.abc import Container
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

from telha_queue.workflows.overlap.awaiters import Awaiter
from telha_queue.workflows.overlap.output import StepItems
from telha_queue.workflows.steps import Step


@dataclass(slots=True, eq=False)
class Turns:
    """Set in `branch_turns` by an integration that does the turns of one loop in different asyncio tasks.

    A turn begins after the last has ended, so it may repeat that one's calls, as a single task may.
    """

    count: int = 0


branch_turns: ContextVar[Turns | None] = ContextVar("telha_branch_turns", default=None)


@dataclass(slots=True, eq=False)
class FlowCall:
    """A call that is in progress."""

    name: str
    digest: str | None
    """Only `AsyncFlow.step` knows it in advance. None for the other methods, whose steps run alone."""
    task: asyncio.Task[Any] | None
    is_branch: bool
    after: int
    """The call cannot take a stored step up to this number, since its task began or went on after that step."""
    order: int
    """Its position among the calls of the run."""
    is_only_step: bool = False
    """Whether no other call of `AsyncFlow.step` was in progress when it began."""
    turn: tuple[Turns, int] | None = None
    follows_all_branches: bool = False
    """Whether the workflow's own task makes it, and the flow knows of no other call or living branch."""
    has_sibling: bool = False
    """Whether the flow has seen another branch that is still alive, and that has not created this one."""
    step: Step | None = None
    """Set from when the call's function may run until its outcome is stored."""
    span: Any = None
    items: StepItems | None = None
    error: Exception | None = None
    """What its function has raised, until that is recorded."""
    is_cancelled: bool = False
    """Whether its task was cancelled while its function went on."""

    def follows(self, turn: tuple[Turns, int] | None) -> bool:
        """Whether this call belongs to a later turn of the same loop."""
        return turn is not None and self.turn is not None and turn[0] is self.turn[0] and turn[1] < self.turn[1]


running_call: ContextVar[FlowCall | None] = ContextVar("telha_running_call", default=None)
"""Set in a step's function, and so in the tasks and threads that it starts."""

branch_position: ContextVar[tuple[str, ...] | None] = ContextVar("telha_branch_position", default=None)
"""The type, name and digest of a branch's last step, wait or sleep. A task inherits it from its creator.

It is the same in a replay, and differs between branches that have taken a step, so an integration can tell them apart.
"""


@dataclass(slots=True, eq=False)
class RaisedError:
    """A step's error that a branch has received. A sibling's next step does not show that it was handled."""

    error: Exception
    task: asyncio.Task[Any] | None
    awaiters: list[Awaiter]
    """Those of its task when it was raised, innermost first."""
    workflow: Awaiter | None
    """The workflow's own task at that time."""
    has_successors: bool = False
    """Whether a branch has begun that may be a reaction to it."""

    @property
    def receiver(self) -> Awaiter | None:
        """The task that has it or gets it next, once its own has ended."""
        if self.task is None or not self.task.done():
            return None
        return next((each for each in self.awaiters if not each.task.done()), None)

    def was_received_by(self, task: asyncio.Task[Any] | None) -> bool:
        """Whether a running task is its receiver, and has thus gone on after it."""
        return (receiver := self.receiver) is not None and receiver.task is task

    def on_new_branch(self, *, is_alone: bool) -> None:
        """A branch is no reaction while the receiver still waits. If that is unknown, all others must have ended."""
        receiver = self.receiver or (self.workflow if is_alone else None)
        self.has_successors |= receiver is not None and receiver.has_resumed

    def is_unhandled(self, ending: Exception, step_errors: Container[int], *, overlaps: bool) -> bool:
        """Whether its step must run again, given the exception with which the workflow fails."""
        if self.is_part_of(ending, step_errors):
            return overlaps or self._has_escaped_its_task()
        if self.is_part_of(ending) or self.has_successors:  # the workflow was reacting to it when it failed
            return False
        return overlaps and self._has_escaped_its_task()  # `asyncio.gather` has dropped or returned it

    def _has_escaped_its_task(self) -> bool:
        """Whether the task has ended with this error."""
        task = self.task
        return task is not None and task.done() and not task.cancelled() and self.is_part_of(task.exception())

    def is_part_of(self, other: BaseException | None, step_errors: Container[int] = ()) -> bool:
        """Whether an exception is this error, or has it among its members, causes and contexts.

        `step_errors` has the ids of errors whose context does not count, since their steps were handling it.
        """
        pending, seen = [other], set()
        while pending:
            if (each := pending.pop()) is self.error:
                return True
            if each is not None and id(each) not in seen and id(each) not in step_errors:
                seen.add(id(each))
                pending += each.__cause__, each.__context__
                pending += each.exceptions if isinstance(each, BaseExceptionGroup) else ()
        return False
