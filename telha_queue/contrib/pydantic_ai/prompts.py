"""Compares the prompts of numbered runs with the stored ones, by the rule for the arguments of steps.

A run keeps the replies to another prompt only if the change is declared, or if the prompts cannot be compared. Even
then, if a stored prompt appears at another run, the numbers would give one run the replies of another.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import partial
from typing import Any, NamedTuple, NoReturn

from telha_queue.contrib.pydantic_ai.stored import StepKey, search_steps
from telha_queue.workflows import AsyncFlow, Step, StepMismatch
from telha_queue.workflows.inputs import Call, value_digest
from telha_queue.workflows.layouts import is_comparable, layouts_of

_BUILD_FROM_STEPS = "build the prompt only from the workflow's arguments and the values of its steps"


class Prompt(NamedTuple):
    """The user's prompt of a run."""

    digest: str
    call: Call

    @staticmethod
    def of(prompt: object) -> Prompt:
        return Prompt(value_digest(prompt), (None, (prompt,), {}))

    def stored_fields(self) -> dict[str, Any]:
        """Return what the run's first request stores beside its reply."""
        return {"prompt": self.digest, "layouts": layouts_of(self.call)}


class Prompts:
    """The prompts of one agent in one call of a workflow's function."""

    def __init__(self, agent_name: str) -> None:
        self._agent_name = agent_name
        self._replaced: set[str] = set()
        """The stored prompts of the runs that now have another."""
        self._stored: set[str] | None = None
        """Read when the first prompt differs."""

    def before_request(self, flow: AsyncFlow, key: StepKey, prompt: Prompt) -> None:
        """Halt if a new run has a prompt whose replies an earlier run has taken."""
        if prompt.digest in self._replaced and not flow._replay.has_stored(key.identity):
            self._halt(flow)

    async def compare(self, flow: AsyncFlow, key: StepKey, prompt: Prompt, stored: dict[str, Any]) -> None:
        """Halt if a run must not keep the reply to another prompt."""
        if prompt.digest == stored["prompt"]:
            return
        difference = f"agent {self._agent_name!r} has another prompt than its stored run"
        is_declared = self._agent_name in flow._replay.changed
        if not is_declared and is_comparable(stored.get("layouts"), prompt.call):
            flow._replay.halt(
                StepMismatch(
                    f"{difference}; {_BUILD_FROM_STEPS}, and put a timestamp in the instructions. Declare a new run "
                    f"with flow.added. If a deploy has reworded the prompt, call flow.changed({self._agent_name!r}) "
                    "before the run to keep its stored replies"
                )
            )
        if self._stored is None:
            with flow._replay.halting():
                self._stored = await search_steps(flow, partial(_prompts_of, key.name))
        if prompt.digest in self._stored:
            self._halt(flow)
        self._replaced.add(stored["prompt"])
        if not is_declared:
            with flow._replay.halting():
                flow._replay.report(difference, f"it uses the stored replies; {_BUILD_FROM_STEPS}")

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
