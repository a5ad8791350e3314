"""Gives each run of an agent, and each operation in it, an identity that is the same in a replay.

The workflow's own task makes its runs in order, so they are numbered, and their prompts are compared. Branches reach
their runs in another order on replay. A run in a branch is therefore identified by its prompt, and by the last step and
the last run of that branch. Runs for which all that is equal are numbered, and are rejected if a replay could start
them in another order.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from functools import partial
from typing import Any
from weakref import WeakKeyDictionary

from pydantic_ai import AbstractToolset

from telha_queue.contrib.pydantic_ai.errors import before_workflow_fails
from telha_queue.contrib.pydantic_ai.prompts import Prompt, Prompts
from telha_queue.contrib.pydantic_ai.rejections import Rejections
from telha_queue.contrib.pydantic_ai.run_ids import RunIds
from telha_queue.contrib.pydantic_ai.stored import MODEL_REQUEST, StepKey, step_name
from telha_queue.errors import JobError
from telha_queue.workflows import AsyncFlow, InvalidStep, current_flow
from telha_queue.workflows.inputs import value_digest
from telha_queue.workflows.overlap.calls import branch_position, running_call


def flow_between_steps() -> AsyncFlow | None:
    """Return the flow if the caller is an async workflow, and is not inside a step."""
    try:
        return current_flow() if running_call.get() is None else None
    except JobError:
        return None


@dataclass(eq=False)
class Run:
    """One call of `Agent.run` or the like."""

    owner: Runs
    is_in_branch: bool
    position: object
    """What its branch has done last."""
    order: int
    wave: int
    """Shared by the runs that start in one pass of the event loop, as those of one `gather` do."""
    task_wave: int
    """The first wave at which its task existed."""
    agent_name: str = ""
    key: str = ""
    """Empty until its prompt is known."""
    unchecked_prompt: Prompt | None = None
    """A numbered run's prompt, until its first request, which stores its digest."""
    is_active: bool = False
    turn: int = 0
    """That of its latest model request."""
    has_late_steps: bool | None = None
    """Whether the calls of late toolsets are steps, as its first reply records. None until then."""
    reached_calls: set[tuple[int, str | None]] = field(default_factory=set)
    """The turn and id of each tool call that has reached a toolset that the adapter knows."""
    rejections: Rejections = field(default_factory=Rejections)
    _counts: Counter[tuple[object, ...]] = field(default_factory=Counter)

    def upcoming_key(self, label: str, turn: int, call_id: str | None) -> StepKey:
        """Return the key of the next operation with this description. A call id is unique only within its turn."""
        operation = label, turn, call_id
        return StepKey(step_name(self.agent_name, label), (self.key, *operation, self._counts[operation] + 1))

    def request_key(self, turn: int) -> StepKey:
        """Return the key of the next model request in a turn."""
        return self.upcoming_key(MODEL_REQUEST, turn, None)

    def take_key(self, label: str, turn: int, call_id: str | None) -> StepKey:
        """Like `upcoming_key`, and count the operation."""
        key = self.upcoming_key(label, turn, call_id)
        self._counts[label, turn, call_id] += 1
        return key

    def may_precede(self, other: Run) -> bool:
        """Whether this run could come before an equal one that has come first."""
        has_existed_earlier = self.task_wave <= other.wave < self.wave
        return self.order < other.order or has_existed_earlier


current_run: ContextVar[Run] = ContextVar("telha_agent_run")
"""Set in the library's tasks, for a hook that receives no context."""
_last_run: ContextVar[Run | None] = ContextVar("telha_last_agent_run", default=None)
_by_flow: WeakKeyDictionary[AsyncFlow, Runs] = WeakKeyDictionary()


class Runs:
    """The agents' runs in one call of a workflow's function. It must not refer to the flow, which is its weak key."""

    def __init__(self, flow: AsyncFlow) -> None:
        self.by_id: dict[str | None, Run] = {}
        """By the library's run id, which may differ in a replay."""
        self.ids = RunIds(flow)
        self.prompts: dict[str, Prompts] = {}
        """By the agent's name."""
        self.inner_leaves: list[AbstractToolset[Any]] = []
        """The toolsets that `TelhaDurability` has seen of the run that is starting."""
        self.unstored_calls: set[tuple[str | None, str | None]] = set()
        """The run's id and the call's id of each tool call that is in progress and has not become a step."""
        self.ended_unstored_calls = 0
        """How many tool calls have run as workflow code."""
        flow._replay.error_observers.append(partial(before_workflow_fails, self.ids))
        self._equal_runs: dict[str, list[Run]] = {}
        self._count = self._wave = 0
        self._is_wave_open = False
        self._task_waves: WeakKeyDictionary[asyncio.Task[Any], int] = WeakKeyDictionary()

    @staticmethod
    def of(flow: AsyncFlow) -> Runs:
        """Return those of a flow."""
        return _by_flow.get(flow) or _by_flow.setdefault(flow, Runs(flow))

    def start(self, flow: AsyncFlow, run_id: str | None) -> Run:
        """Record a run. Must be called in the task of the agent's caller."""
        if run_id in self.by_id:
            require_inactive(flow, self.by_id[run_id], run_id)
        flow._run.note_going_on()
        is_in_branch = flow._run.is_in_branch
        position, task_wave = None, 0
        task = asyncio.current_task()
        assert task is not None
        if is_in_branch:
            self._open_wave()
            last = _last_run.get()  # it survives a restart
            position = branch_position.get(), last.key if last is not None and last.owner is self else None
            task_wave = self._task_waves.get(task, self._wave)
        self._count += 1
        run = self.by_id[run_id] = Run(self, is_in_branch, position, self._count, self._wave, task_wave)
        _last_run.set(run)
        return run

    @contextmanager
    def calling_tool(self, run_id: str | None, call_id: str) -> Iterator[None]:
        """Surround a tool call, to record whether it runs as workflow code."""
        self.unstored_calls.add(call := (run_id, call_id))
        try:
            yield
        finally:
            self.ended_unstored_calls += call in self.unstored_calls
            self.unstored_calls.discard(call)

    def _open_wave(self) -> None:
        if not self._is_wave_open:
            self._wave, self._is_wave_open = self._wave + 1, True
            asyncio.get_running_loop().call_soon(setattr, self, "_is_wave_open", False)
            for task in asyncio.all_tasks():
                self._task_waves.setdefault(task, self._wave)

    def identify(self, flow: AsyncFlow, run: Run, agent_name: str, prompt: object) -> None:
        """Set the key of a run."""
        description = value_digest([agent_name, run.position, prompt if run.is_in_branch else None])
        equal_runs = self._equal_runs.setdefault(description, [])
        if equal_runs and run.is_in_branch and run.may_precede(equal_runs[-1]):
            problem = (
                f"agent {agent_name!r} is started with the same prompt at different times in different asyncio tasks, "
                "so a replay could exchange the answers; vary the prompt, or first call a step with each task's item"
            )
            flow._replay.halt(InvalidStep(problem))
        equal_runs.append(run)
        run.agent_name, run.key = agent_name, f"{description}.{len(equal_runs)}"
        self.prompts.setdefault(agent_name, Prompts(agent_name))
        run.unchecked_prompt = None if run.is_in_branch else Prompt.of(prompt)


def require_inactive(flow: AsyncFlow, run: Run, run_id: str | None) -> None:
    """Halt if two runs at once have one id, since their operations would be indistinguishable."""
    if run.is_active:
        flow._replay.halt(InvalidStep(f"two agent runs at once have the run_id {run_id!r}; give each its own, or none"))
