"""What a run knows about the steps that currently overlap."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from typing import Any
from weakref import ref

from telha_queue.workflows.overlap.calls import FlowCall, Turns
from telha_queue.workflows.overlap.unused import Identity, identity_of
from telha_queue.workflows.steps import Step


class Callers:
    """The task that last made each distinct call. It keeps no task alive."""

    def __init__(self) -> None:
        self._last: dict[Identity, tuple[ref[asyncio.Task[Any]], tuple[Turns, int] | None]] = {}

    def __contains__(self, identity: Identity) -> bool:
        return identity in self._last

    def record(self, step: Step, call: FlowCall) -> ref[asyncio.Task[Any]] | None:
        """Record a call, and return the task that made an equal one before, unless this call must come after it."""
        if call.task is None:
            return None
        earlier, turn = self._last.get(identity_of(step), (None, None))
        self._last[identity_of(step)] = ref(call.task), call.turn
        return None if earlier is None or earlier() is call.task or call.follows(turn) else earlier


class Stretch:
    """One stretch. See the package's docstring."""

    def __init__(self) -> None:
        self.callers = Callers()
        self.has_error = False
        """Whether a step or a branch has raised, or a step will when it is replayed. That may cut others short."""
        self.has_failed_task = False
        """Whether a branch has ended with an exception, or one of `failed_groups` has cancelled a call."""
        self.failed_groups: set[asyncio.TaskGroup] = set()
        """The groups in which a task or the block has raised."""
        self.last_sibling = 0
        """A stored error waits for the steps up to this number, so no new step of the stretch may reuse one."""
        self.has_cancellation = False
        self.cancelled_calls: list[FlowCall] = []
        """The calls that an error has cancelled in this run, including those whose steps were stored."""


class FirstRound:
    """The steps that may have ended the last attempt: the one that failed, and those in progress at the first write.

    A branch that loops must not keep a failing sibling alive, so the attempts are reset only once all are stored.
    """

    def __init__(self, identities: Iterable[Identity]) -> None:
        self._unstored = set(identities)

    def is_complete_with(self, step: Step) -> bool:
        """Record that a step is being stored, and return whether none is left."""
        self._unstored.discard(identity_of(step))
        return not self._unstored
