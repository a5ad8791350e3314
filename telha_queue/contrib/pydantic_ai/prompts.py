"""Compares the prompts of numbered runs with the stored ones, as `InputOrder` does for the arguments of steps.

A reworded prompt keeps its stored replies. But if a stored prompt appears at another run, then a deploy has added,
removed or moved a run, and the numbers would give one run the replies of another.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import partial
from typing import NoReturn

from telha_queue.contrib.pydantic_ai.stored import StepKey, search_steps
from telha_queue.workflows import AsyncFlow, Step, StepMismatch


class Prompts:
    """The prompts of one agent in one call of a workflow's function. Each is given as its digest."""

    def __init__(self, agent_name: str) -> None:
        self._agent_name = agent_name
        self._replaced: set[str] = set()
        """The stored prompts of the runs that now have another."""
        self._stored: set[str] | None = None
        """Read when the first prompt differs."""

    def before_request(self, flow: AsyncFlow, key: StepKey, prompt: str) -> None:
        """Halt if a new run has a prompt whose replies an earlier run has taken."""
        if prompt in self._replaced and not flow._replay.has_stored(key.identity):
            self._halt(flow)

    async def compare(self, flow: AsyncFlow, key: StepKey, prompt: str, stored_prompt: str) -> None:
        """Warn or halt if a run has received the reply to another prompt."""
        if prompt == stored_prompt:
            return
        if self._stored is None:
            with flow._replay.halting():
                self._stored = await search_steps(flow, partial(_prompts_of, key.name))
        if prompt in self._stored:
            self._halt(flow)
        self._replaced.add(stored_prompt)
        with flow._replay.halting():
            flow._replay.report(
                f"agent {self._agent_name!r} has another prompt than its stored run",
                "it uses the stored replies. Unless a deploy has reworded the prompt, build it only from the "
                "workflow's arguments and the values of its steps",
            )

    def _halt(self, flow: AsyncFlow) -> NoReturn:
        flow._replay.halt(
            StepMismatch(
                f"agent {self._agent_name!r} has another prompt than its stored run at this point, and a stored prompt "
                "appears at another run; restore the earlier order of the runs, and declare a new run with flow.added"
            )
        )


def _prompts_of(name: str, steps: Iterator[Step]) -> set[str]:
    values = (json.loads(step.value) for step in steps if step.name == name and step.value)
    return {value["prompt"] for value in values if "prompt" in value}
