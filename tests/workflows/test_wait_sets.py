"""The set that `asyncio.wait` returns has the same order in every run, if all its tasks are done."""

import asyncio
from collections import Counter
from contextlib import suppress
from random import Random

import pytest

from telha_queue import JobState
from telha_queue.workflows import history
from tests.seed import SEED
from tests.selection import scaled
from tests.workflows.harness import Calls, Run, finish, pass_turns
from tests.workflows.item_steps import ItemSteps

pytestmark = pytest.mark.quick


class Batches(ItemSteps):
    """A random loop over the sets of `asyncio.wait`, with transient errors, handled errors and suspensions."""

    def __init__(self, random):
        super().__init__(random)
        self.items = [*"abcdefghi"][: random.randint(2, 9)]
        self.batch_size, self.limit = random.randint(2, 9), random.randint(1, 9)
        self.names_items, self.pauses, self.prepares = (random.random() < 0.3 for _ in range(3))
        self.body = random.choice([["charge"], ["charge", "mail"]])
        self.branches = {item: random.choice([[], ["fetch"], ["fetch", "parse"]]) for item in self.items}
        self.missing = random.choice([None, self.items[1]])
        found = [item for item in self.items if item != self.missing]
        self.expected = [(name, item) for item in found for name in self.branches[item] + self.body]
        self.failing = set(random.sample(self.expected, min(random.randint(0, 2), len(self.expected))))
        if self.missing:
            self.branches[self.missing] = ["fetch"]
            self.expected.append(("report", self.missing))
        if self.prepares:
            self.expected.append(("prepare", "all"))

    async def branch(self, flow, semaphore, item):
        async with semaphore:
            await self.steps(flow, self.branches[item], item)
        await pass_turns(self.random.choice([0, 5, 50]))

    async def flow_function(self, flow):
        semaphore = asyncio.Semaphore(self.limit)
        if self.prepares:
            await self.steps(flow, ["prepare"], "all")
        for first in range(0, len(self.items), self.batch_size):
            batch = self.items[first : first + self.batch_size]
            tasks = {asyncio.create_task(self.branch(flow, semaphore, item)): item for item in batch}
            done, _ = await asyncio.wait(tasks)
            for task in done:
                await self.steps(flow, ["report"] if task.exception() else self.body, tasks[task])
                if self.pauses:
                    await flow.sleep("pause", 1)
        await flow.sleep("end", 1)


@pytest.mark.usefixtures("any_history")
def test_loop_over_wait_runs_each_step_once_and_gets_its_own_values(queue, clock):
    for number in range(scaled(40)):
        program = Batches(Random(f"{SEED} {number}"))
        record = finish(Run(queue, program.flow_function), clock, runs=14)
        assert (program.wrong_values, program.ran) == ([], Counter(program.expected)), (number, record.last_error)
        assert record.state is JobState.COMPLETED, (number, record.last_error)


def start(flow, items):
    return [asyncio.create_task(flow.step("fetch", int, item)) for item in items]


async def order_of(tasks):
    done, _ = await asyncio.wait(tasks)
    return [task.result() for task in done]


@pytest.mark.usefixtures("any_history")
def test_order_of_a_large_set_is_stored_with_a_step_that_waits(queue, clock):
    orders = []

    async def flow_function(flow):
        orders.append(await order_of(start(flow, range(150))))
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == [orders[0]] * 2


@pytest.mark.usefixtures("any_history")
@pytest.mark.parametrize("has_error", [False, True])
def test_order_is_found_several_pages_after_the_tasks_are_created(queue, clock, monkeypatch, has_error):
    monkeypatch.setattr(history, "PAGE_STEPS", 3)
    orders, calls = [], Calls(check=[ConnectionError()])

    async def flow_function(flow):
        lock = asyncio.Lock()

        async def branch(item):
            async with lock:
                return await flow.step("fetch", int, item)

        orders.append(await order_of([asyncio.create_task(branch(item)) for item in range(20)]))
        await flow.step("report", int)
        await (flow.step("check", calls, "check") if has_error else flow.sleep("pause", 1))

    finish(Run(queue, flow_function), clock)
    assert orders == [orders[0]] * 2


def test_order_is_found_although_the_next_step_has_failed(queue, clock):
    orders, calls = [], Calls(check=[LookupError()])

    async def flow_function(flow):
        orders.append(await order_of(start(flow, range(20))))
        with suppress(LookupError):
            await flow.step("check", calls, "check")
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == [orders[0]] * 2


@pytest.mark.usefixtures("any_history")
def test_order_outlasts_the_removal_of_the_waiting_step_that_has_stored_it(queue, clock):
    orders = []

    async def flow_function(flow):
        orders.append(await order_of(start(flow, range(20))))
        if len(orders) == 1:
            await flow.sleep("approved", 1)
        else:
            flow.removed("approved")
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == [orders[0]] * 3


def test_tasks_of_another_function_do_not_disturb_the_order(queue, clock):
    orders = []

    async def flow_function(flow):
        await asyncio.gather(*(pass_turns(0) for _ in range(1 + len(orders))))
        orders.append(await order_of(start(flow, range(20))))
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == [orders[0]] * 2


def test_wait_of_a_branch_does_not_disturb_the_order(queue, clock):
    orders = []

    async def flow_function(flow):
        async def branch(item):
            return sum(await order_of(start(flow, [item, 100 + item])))

        orders.append(await order_of([asyncio.create_task(branch(item)) for item in range(20)]))
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == [orders[0]] * 2


def test_pending_wait_of_a_branch_does_not_disturb_the_order(queue, clock):
    orders = []

    async def flow_function(flow):
        async def poll():
            idle = asyncio.create_task(asyncio.Event().wait())
            await asyncio.wait([idle], timeout=0)
            return idle

        idle = await asyncio.create_task(poll())
        orders.append(await order_of(start(flow, range(20))))
        idle.cancel()
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == [orders[0]] * 2
