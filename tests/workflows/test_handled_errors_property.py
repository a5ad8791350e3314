"""Among random tasks, a retry runs a failed step exactly if no task that received its error has reacted to it."""

import asyncio
from collections import Counter
from contextlib import nullcontext, suppress
from contextvars import copy_context
from dataclasses import dataclass
from itertools import count
from random import Random

import pytest

from telha_queue import App
from telha_queue.errors import JobFailed
from telha_queue.worker import Permanent
from tests.seed import SEED
from tests.selection import scaled
from tests.workflows.harness import in_first_run_after

pytestmark = pytest.mark.quick


async def gathered(tasks):
    return await asyncio.gather(*tasks, return_exceptions=True)


async def waited(tasks):
    await asyncio.wait(tasks)
    return [each.exception() for each in tasks]


async def in_turn(tasks):
    errors = []
    for each in tasks:
        try:
            await each
        except Exception as error:  # noqa: BLE001
            errors.append(error)
    return errors


async def in_reverse(tasks):
    return await in_turn(tasks[::-1])


async def through_a_helper(tasks):
    return await asyncio.create_task(in_turn(tasks))


async def only_the_first(tasks):
    """A reaction also covers the errors that it has not read."""
    await asyncio.wait(tasks)
    return [next(filter(None, (each.exception() for each in tasks)), None)]


COLLECTORS = [gathered, waited, in_turn, in_reverse, through_a_helper]
REACTIONS = ["step", "new task", "new tasks, two deep", "new task with a context"]


@dataclass
class Leaf:
    name: str
    steps: int
    failing_step: int | None


@dataclass
class Parent:
    name: str
    children: list
    slots: int | None
    """Makes the first steps of the other children come late."""
    steps_before_collecting: int
    collect: object
    reaction: str | None
    raises: str


def generate(rng, names, depth=0):
    name = f"task {next(names)}"
    if rng.random() < (0, 0.5, 1)[depth]:
        steps = rng.randint(1, 3)
        return Leaf(name, steps, rng.choice([None, rng.randrange(steps)]))
    reaction = rng.choice(REACTIONS) if rng.random() < 0.4 else None
    children = [generate(rng, names, depth + 1) for _ in range(rng.randint(1, 3))]
    may_skip_errors = reaction is not None and all(isinstance(each, Leaf) for each in children)
    return Parent(
        name,
        children,
        rng.choice([2, 2, None]),
        rng.choice([0, 0, 1, 4]),
        rng.choice([*COLLECTORS, only_the_first] if may_skip_errors else COLLECTORS),
        reaction,
        rng.choice(["first", "group", "own"]),
    )


def expected_calls(node, is_handled=False):
    """Return how often each failing step is called in a run and its retry."""
    if isinstance(node, Leaf):
        return {} if node.failing_step is None else {f"{node.name}.{node.failing_step}": 1 if is_handled else 2}
    is_handled |= node.reaction is not None
    return {name: calls for each in node.children for name, calls in expected_calls(each, is_handled).items()}


class Program:
    def __init__(self, rng):
        self.calls, self._rng, self._seed = Counter(), rng, rng.random()

    async def run(self, flow, node, slots=None):
        async with slots or nullcontext():
            await (self._leaf if isinstance(node, Leaf) else self._parent)(flow, node)

    async def _leaf(self, flow, node):
        for number in range(node.steps):
            await self._step(flow, f"{node.name}.{number}", fails=number == node.failing_step)

    async def _parent(self, flow, node):
        slots = node.slots and asyncio.Semaphore(node.slots)
        tasks = [asyncio.create_task(self.run(flow, each, slots)) for each in node.children]
        for number in range(node.steps_before_collecting):
            await self._step(flow, f"{node.name}.{number}")
        if errors := [*filter(None, await node.collect(tasks))]:
            await self._react(flow, node)
            raise {"first": errors[0], "group": ExceptionGroup("all", errors), "own": Permanent()}[node.raises]

    async def _react(self, flow, node):
        async def nested():
            await asyncio.gather(self._step(flow, f"undo {node.name}"))

        if node.reaction == "step":
            await self._step(flow, f"undo {node.name}")
        elif node.reaction == "new task":
            await nested()
        elif node.reaction == "new tasks, two deep":
            await asyncio.create_task(nested())
        elif node.reaction == "new task with a context":
            await asyncio.create_task(nested(), context=copy_context())

    async def _step(self, flow, name, fails=False):
        await self._take_time(Random(f"{self._seed} {name}"))  # outside steps, a retry must use the same threads
        await flow.step("work", self._work, name, fails)

    async def _work(self, name: str, fails: bool) -> None:
        await self._take_time(self._rng)
        self.calls[name] += 1
        if fails and self.calls[name] == 1:
            raise Permanent(name)

    async def _take_time(self, rng):
        for _ in range(rng.randrange(3)):
            await (asyncio.to_thread(int) if rng.random() < 0.5 else asyncio.sleep(0))  # sleep: one turn


@pytest.mark.parametrize("number", range(scaled(60)))
def test_retry_runs_the_failed_steps_that_nothing_has_reacted_to(number):
    rng = Random(f"{SEED} {number}")
    tree, program, app = generate(rng, count()), Program(rng), App("unused")

    @app.workflow(max_attempts=1)
    async def tasks(flow):
        await program.run(flow, tree)

    with app.testing():
        handle = tasks.enqueue()
        with suppress(JobFailed):
            handle.result(60)
        if expected := expected_calls(tree):
            handle.retry()
            with suppress(JobFailed):
                handle.result(60)
        record = handle.record()
    assert program.calls == dict.fromkeys(program.calls, 1) | expected, tree
    assert "StepMismatch" not in (record.last_error or ""), tree
    has_handled_error = 1 in expected.values()
    assert (record.state.name == "DEAD") == has_handled_error, tree


async def shielded(tasks):
    return await in_turn([*map(asyncio.shield, tasks)])


async def after_their_end(tasks):
    await asyncio.wait(tasks)
    return await gathered(tasks)


async def without_waiting_for_them(tasks):
    await in_first_run_after(*tasks)


async def giving_up(tasks):
    for each in tasks:
        asyncio.shield(each).cancel()
    await in_first_run_after(*tasks)


RECEIVERS = [gathered, in_turn, through_a_helper, shielded, after_their_end]


@pytest.mark.parametrize("number", range(scaled(60)))
def test_in_a_graph_of_tasks_only_direct_and_indirect_receivers_handle_an_error(number):
    rng = Random(f"{SEED} {number}")
    program, app = Program(rng), App("unused")
    nodes, receivers = {}, {0}
    for node in range(1, rng.randint(2, 8)):
        dependencies = rng.sample(range(node), min(node, rng.randint(1, 2)))
        wait = rng.choice(rng.choice([RECEIVERS, [without_waiting_for_them, giving_up]]))
        nodes[node] = wait, dependencies
        if wait in RECEIVERS and receivers.intersection(dependencies):
            receivers.add(node)
    with_step = {node for node in nodes if rng.random() < 0.4}

    @app.workflow(max_attempts=1)
    async def graph(flow):
        async def run(node):
            if node == 0:
                await asyncio.to_thread(int)  # lets the others give up first
                await program._step(flow, "pay", fails=True)
                return
            wait, dependencies = nodes[node]
            await wait([tasks[each] for each in dependencies])
            if node in with_step:
                await program._step(flow, str(node))

        tasks = [asyncio.create_task(run(node)) for node in (0, *nodes)]
        if error := (await gathered(tasks))[0]:
            raise error

    with app.testing():
        with pytest.raises(JobFailed, match="pay"):
            (handle := graph.enqueue()).result(60)
        handle.retry()
        with suppress(JobFailed):
            handle.result(60)
    expected = dict.fromkeys(map(str, with_step), 1) | {"pay": 1 if receivers & with_step else 2}
    assert program.calls == expected, (nodes, with_step)
