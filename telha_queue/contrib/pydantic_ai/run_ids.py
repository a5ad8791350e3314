"""Derives the default ids of runs and conversations, so that they are the same in every attempt and replay.

Programs build idempotency keys from these ids, so a replay must never give one run the id of another. The library asks
for an id before it reveals the prompt. A run therefore gets a random id unless a replay repeats the order of its start.
"""

from __future__ import annotations

from collections.abc import Iterable
from uuid import uuid5
from weakref import WeakKeyDictionary

from telha_queue.workflows import AsyncFlow
from telha_queue.workflows.inputs import value_digest
from telha_queue.workflows.launches import Launch, starting_launch
from telha_queue.workflows.overlap.calls import branch_position, last_step_lease


class RunIds:
    """The ids in one call of a workflow's function."""

    def __init__(self, flow: AsyncFlow) -> None:
        restart = flow._replay.last_restart  # earlier releases gave it no generation
        self._namespace = uuid5(flow.job.job_id, f"{restart.ended_at} {restart.generation}" if restart else "")
        self._own_count = 0
        self._launches: WeakKeyDictionary[Launch, tuple[str, int]] = WeakKeyDictionary()
        """For each launch, a digest of the runs before it, and the number of its own."""
        self.last: str | None = None
        """The id that was derived last."""

    def next_run_id(self, flow: AsyncFlow, earlier_keys: Iterable[str]) -> str | None:
        """Return the id of the run that the current task is starting, or None for a random one."""
        if not flow._run.is_in_branch:
            self._own_count += 1
            return self._derive(f"run {self._own_count}")
        launch = starting_launch()
        # A stored step returns without a wait, so a branch that has taken one only seems to be starting.
        if launch is None or launch.creator() is not flow._run.own_task or branch_position.get() is not None:
            return None
        # Launches are not numbered, because a replay can merge two, or find a semaphore taken and so miss one.
        earlier, count = self._launches.get(launch) or (value_digest(sorted(earlier_keys)), 0)
        self._launches[launch] = earlier, count + 1
        return self._derive(f"run {count + 1} after {earlier}")

    def _derive(self, name: str) -> str:
        # A retry from an earlier step can load a history that has the discarded run, whose id must not recur.
        self.last = str(uuid5(self._namespace, f"{name} after lease {last_step_lease.get()}"))
        return self.last

    def conversation_id(self, run_id: str) -> str:
        """Return the id of the conversation that a run begins."""
        return str(uuid5(self._namespace, f"conversation {run_id}"))
