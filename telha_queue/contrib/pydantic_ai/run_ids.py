"""Gives each run the same default ids in every attempt and replay. Programs build idempotency keys from them.

The library asks for an id before it reveals the prompt. The id is therefore derived from the run's *place*: its asyncio
task, and its number among the runs of that task. Neither depends on the order in which the tasks proceed.

A run can still move, as when a deploy renames the coroutine of its task. Its first reply therefore stores the ids, and
its tools receive those. If a move would give a run the id of another, the workflow halts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any, NoReturn
from uuid import uuid5
from weakref import WeakKeyDictionary

from pydantic_ai import RunContext

from telha_queue.workflows import AsyncFlow, StepMismatch
from telha_queue.workflows.inputs import value_digest
from telha_queue.workflows.launches import Launch, starting_launch
from telha_queue.workflows.overlap.calls import branch_position, last_step_lease

IDS = "ids"
"""The field of a run's first reply that has its run id and its conversation id."""


class RunIds:
    """The ids in one call of a workflow's function."""

    def __init__(self, flow: AsyncFlow) -> None:
        restart = flow._replay.last_restart  # earlier releases gave it no generation
        self._namespace = uuid5(flow.job.job_id, f"{restart.ended_at} {restart.generation}" if restart else "")
        self._counts: Counter[str] = Counter()
        """The number of runs of each task."""
        self._taken: set[str | None] = set()
        """The ids that have been derived, and the stored ids of the runs that now have others."""
        self._moved: dict[str | None, Sequence[str]] = {}
        """The stored ids of the runs that have moved, by the id that was derived for each."""
        self._launches: WeakKeyDictionary[Launch, tuple[str, int]] = WeakKeyDictionary()
        """For each launch, a digest of the runs before it, and the number of its own."""
        self._has_run_of_0_7 = False
        """Whether the replay has passed a run that release 0.7.0 has stored."""
        self.last: str | None = None
        """The id that was derived last."""

    def next_run_id(self, flow: AsyncFlow, earlier_keys: Iterable[str]) -> str:
        """Return the id of the run that the current task is starting."""
        task = f" of task {flow._run.branch.id}" if flow._run.is_in_branch else ""
        while self.last is None or self.last in self._taken:  # this skips the stored ids of earlier runs
            self._counts[task] += 1
            place = self._place_in_0_7(flow, earlier_keys) or f"run {self._counts[task]}{task}"
            # A retry from an earlier step can load a history that has the discarded run, whose id must not recur.
            self.last = str(uuid5(self._namespace, f"{place} after lease {last_step_lease.get()}"))
        self._taken.add(self.last)
        return self.last

    def _place_in_0_7(self, flow: AsyncFlow, earlier_keys: Iterable[str]) -> str | None:
        """Return the place that release 0.7.0 gave a run of a `gather`, if that release may have started this one."""
        launch = starting_launch()
        # A stored step returns without a wait, so a branch that has taken one only seems to be starting.
        if launch is None or launch.creator() is not flow._run.own_task or branch_position.get() is not None:
            return None
        step = next((each for each in flow._replay.unreached_steps() if each.type == "step"), None)
        # A run can have had effects and no step, because an approved tool comes before the first request.
        if not self._has_run_of_0_7 and (step is None or step.caller):
            return None
        earlier, count = self._launches.get(launch) or (value_digest(sorted(earlier_keys)), 0)
        self._launches[launch] = earlier, count + 1
        return f"run {count + 1} after {earlier}"

    def conversation_id(self, run_id: str) -> str:
        """Return the id of the conversation that a run begins."""
        return str(uuid5(self._namespace, f"conversation {run_id}"))

    def to_store(self, flow: AsyncFlow, context: RunContext[Any]) -> list[str | None] | None:
        """Return the ids for a run's first reply, or None if the caller has chosen the run's id."""
        if context.run_id not in self._taken:
            return None
        self._require_unstored(flow, context.run_id)
        return [context.run_id, context.conversation_id]

    def on_first_reply(self, flow: AsyncFlow, run_id: str | None, stored: Sequence[str] | None) -> None:
        """Record the ids that a run's first reply has, if any."""
        is_derived = run_id in self._taken
        if stored is None:
            self._has_run_of_0_7 |= is_derived
        elif run_id != stored[0]:
            if stored[0] in self._taken:
                _halt(flow)
            self._taken.add(stored[0])
            if is_derived:
                self._require_unstored(flow, run_id)
                self._moved[run_id] = stored

    @contextmanager
    def as_stored(self, context: RunContext[Any]) -> Iterator[None]:
        """Give the context of one tool call the stored ids. The library does not let the run itself change its ids."""
        derived = context.run_id, context.conversation_id
        context.run_id, context.conversation_id = self._moved.get(context.run_id, derived)
        try:
            yield
        finally:
            context.run_id, context.conversation_id = derived

    def _require_unstored(self, flow: AsyncFlow, run_id: str | None) -> None:
        field = f'"{IDS}":["{run_id}"'.encode()  # a search costs less than decoding each reply
        if any(field in step.value for step in flow._replay.unreached_steps()):
            _halt(flow)


def _halt(flow: AsyncFlow) -> NoReturn:
    flow._replay.halt(
        StepMismatch(
            "an agent's run would receive the run_id of another, because the asyncio tasks have other prompts than "
            "before; create one task for each prompt, in the same order every time, or pass your own run_id to each run"
        )
    )
