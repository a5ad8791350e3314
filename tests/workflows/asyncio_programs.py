"""Random async workflows that use asyncio in the ordinary ways, and record what a replay must never do."""

import asyncio
from contextlib import suppress
from random import Random
from typing import NamedTuple

from tests.workflows.harness import pass_turns

SHAPES = [
    "in_turn", "gather", "group", "semaphore", "lock", "as_completed", "bare_as_completed", "window", "wait_all",
    "pool", "race", "timeout", "nap", "thread", "caught", "group_error", "collected", "failing_last",
]  # fmt: skip
_SINGLE = "timeout", "caught", "nap", "thread"
_CATCHING = "group_error", "collected", "race"


class Declined(Exception):
    """Always raised by its step, and always caught."""


class Flaky(Exception):
    """Raised once, never caught, and named by no rule. A retry must run its step again."""


class Node(NamedTuple):
    shape: str
    label: str
    children: list
    number: float
    """Chooses among the variants of the shape."""
    is_caught: bool


def generate(rng, label="r", depth=2, is_caught=False):
    if depth == 0 or (depth < 2 and rng.random() < 0.6):
        return Node("leaf", label, [], rng.random(), is_caught)
    shape = rng.choice(SHAPES)
    width = 1 if shape in _SINGLE else rng.randint(2, 2 + depth)
    children = [generate(rng, f"{label}.{each}", depth - 1, is_caught or shape in _CATCHING) for each in range(width)]
    return Node(shape, label, children, rng.random(), is_caught)


class PlainFlow:
    """Runs a program without a queue, which gives the expected result."""

    async def step(self, _name, function, *args):
        return await function(*args)


class Program:
    """One call of a workflow's function. Each step that runs calls `disturb`, which may raise."""

    def __init__(self, flow, rng: Random, disturb=lambda label, kind: None):
        self.wrong_values = []
        self._flow, self._rng, self._disturb, self._main = flow, rng, disturb, asyncio.current_task()

    async def run(self, node):
        tasks = []

        def start(coroutine):
            tasks.append(asyncio.create_task(coroutine))
            return tasks[-1]

        try:
            return sorted(await getattr(self, node.shape)(node, start))
        finally:
            for task in tasks:
                task.cancel()

    async def _work(self, label: str, kind: str, *compared) -> list:
        await pass_turns(self._rng.choice([0, 0, 10, 60]))
        self._disturb(label, kind)
        if kind == "hangs":
            await asyncio.Event().wait()
        if kind == "declined":
            raise Declined(label)
        return [label, *compared]

    async def _step(self, label, kind="plain", *compared, hides=False):
        """With `hides`, the item is in a closure, so only the order of the calls tells them apart."""
        if hides and asyncio.current_task() is self._main:
            value = await self._flow.step("save", lambda: self._work(label, kind, *compared))
        else:
            value = await self._flow.step(label.rpartition(".")[0] or label, self._work, label, kind, *compared)
        if value != [label, *compared]:
            self.wrong_values.append((label, compared, value))
        return label

    async def _save(self, node, results, value):
        """A step that depends on the order: its item's position is an argument, or its item is hidden."""
        position = [len(results)] if node.number < 0.5 else []
        label = f"{node.label}.save {value[0].replace('.', '/')}"
        await self._step(label, "plain", *position, hides=0.5 <= node.number < 0.8)
        results += value

    async def _limited(self, limit, child):
        async with limit:
            return await self.run(child)

    async def leaf(self, node, _start):
        is_flaky = 0.1 <= node.number < 0.2 and not node.is_caught
        return [await self._step(node.label, "transient" if node.number < 0.1 else "flaky" if is_flaky else "plain")]

    async def in_turn(self, node, _start):
        return [each for child in node.children for each in await self.run(child)]

    async def gather(self, node, start):
        return _joined(await asyncio.gather(*(start(self.run(child)) for child in node.children)))

    async def group(self, node, _start):
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(self.run(child)) for child in node.children]
        return _joined(task.result() for task in tasks)

    async def semaphore(self, node, start):
        limit = asyncio.Semaphore(2)
        return _joined(await asyncio.gather(*(start(self._limited(limit, child)) for child in node.children)))

    async def lock(self, node, start):
        lock, results = asyncio.Lock(), []

        async def branch(child):
            value = await self.run(child)
            async with lock:
                await self._save(node, results, value)

        await asyncio.gather(*(start(branch(child)) for child in node.children))
        return results

    async def as_completed(self, node, start):
        return await self._save_arrivals(node, [start(self.run(child)) for child in node.children])

    async def bare_as_completed(self, node, _start):
        limit = asyncio.Semaphore(2)
        order = self._rng.sample(range(len(node.children)), len(node.children))  # varies their addresses
        coroutines = {index: self._limited(limit, node.children[index]) for index in order}
        return await self._save_arrivals(node, [coroutines[index] for index in sorted(order)])

    async def _save_arrivals(self, node, awaitables):
        results = []
        for arrival in asyncio.as_completed(awaitables):
            await self._save(node, results, await arrival)
        return results

    async def window(self, node, start):
        results, pending, rest = [], set(), [*node.children]
        while pending or rest:
            while rest and len(pending) < 3:
                pending.add(start(self.run(rest.pop())))
            done, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
            for task in done:
                await self._save(node, results, task.result())
        return results

    async def wait_all(self, node, start):
        results, way = [], int(node.number * 1000) % 3
        tasks = [start(self.run(child)) for child in node.children]
        waiting = asyncio.wait([*map(asyncio.shield, tasks)] if way == 1 else tasks)
        done, _ = await (asyncio.wait_for(waiting, 3600) if way == 2 else waiting)
        for value in [task.result() for task in done]:
            await self._save(node, results, value)
        return results

    async def pool(self, node, start):
        results, items = [], [*node.children]

        async def consume():
            while items:
                results.extend(await self.run(items.pop()))

        await asyncio.gather(start(consume()), start(consume()))
        await self._step(f"{node.label}.report", "plain", *results)
        return results

    async def race(self, node, start):
        tasks = [start(self.run(child)) for child in node.children]
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        winner = done.pop().result()
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        return [await self._step(f"{node.label}.won", "plain", winner[0])]

    async def timeout(self, node, _start):
        with suppress(TimeoutError):
            if node.number < 0.5:
                await asyncio.wait_for(self._step(f"{node.label}.slow", "hangs"), 0.002)
            else:
                async with asyncio.timeout(0.002):
                    await self._step(f"{node.label}.slow", "hangs")
        return await self.run(node.children[0])

    async def nap(self, node, _start):
        await asyncio.sleep(0.0001 + self._rng.random() / 500)  # sleep: another time in each run
        return await self.run(node.children[0])

    async def thread(self, node, _start):
        value = await self.run(node.children[0])
        await asyncio.to_thread(sum, range(self._rng.randrange(20_000)))
        return value

    async def caught(self, node, _start):
        try:
            return await self._step(f"{node.label}.pay", "declined")
        except Declined:
            return await self.run(node.children[0])

    async def group_error(self, node, _start):
        async def failing(index):
            await self._step(f"{node.label}.check {index}", "declined" if node.number < 0.5 else "plain")
            raise Declined(f"{node.label} {index}")

        try:
            async with asyncio.TaskGroup() as group:
                for coroutine in *map(self.run, node.children), *map(failing, range(2)):
                    group.create_task(coroutine)
        except* Declined as errors:
            await self._step(f"{node.label}.undo", "plain", *(str(each) for each in errors.exceptions))
        return [node.label]

    async def collected(self, node, start):
        calls = self._step(f"{node.label}.pay", "declined"), *map(self.run, node.children)
        error, *values = await asyncio.gather(*map(start, calls), return_exceptions=True)
        for each in error, *values:
            if isinstance(each, BaseException) and not isinstance(each, Declined):
                raise each
        return [await self._step(f"{node.label}.undo", "plain", str(error)), *_joined(values)]

    async def failing_last(self, node, start):
        """The other children store their steps after one has failed, and in a retry, they wait for its slot."""
        limit = asyncio.Semaphore(2)
        await asyncio.wait(tasks := [start(self._limited(limit, child)) for child in node.children])
        return _joined(task.result() for task in tasks)


def _joined(lists):
    return [item for each in lists for item in each]
