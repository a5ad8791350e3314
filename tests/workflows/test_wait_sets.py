"""The set that `asyncio.wait` returns has the same order in every run, if all its tasks are done."""

import asyncio
from collections import Counter
from contextlib import suppress
from functools import partial
from random import Random

import pytest

from telha_queue import JobState, worker
from telha_queue.testing import run_due
from telha_queue.workflows import history, run_workflow_async
from tests.seed import SEED
from tests.selection import scaled
from tests.workflows.harness import ACME, Calls, Run, finish, pass_turns, workflow_task
from tests.workflows.item_steps import ItemSteps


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


def stored_keys(run):
    return sorted(key for step in run.steps for key, _ in step.task_hashes)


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

    finish(run := Run(queue, flow_function), clock)
    assert (orders, len(stored_keys(run))) == ([orders[0]] * 3, 20)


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


def test_wait_before_stored_steps_stores_no_hashes(queue, clock):
    async def flow_function(flow, wait):
        await wait(start(flow, range(2)))
        await flow.step("report", int)
        await flow.sleep("pause", 1)
        await flow.step("end", int)

    (run := Run(queue, partial(flow_function, wait=lambda tasks: asyncio.gather(*tasks)))).run()
    run.function = partial(flow_function, wait=asyncio.wait)
    assert (finish(run, clock).state, stored_keys(run)) == (JobState.COMPLETED, [])


def test_failed_step_that_overlaps_leaves_the_hashes_to_the_next(queue, clock):
    calls = Calls(a=[LookupError()], b=[LookupError()])

    async def flow_function(flow):
        await asyncio.wait(start(flow, range(2)))
        await asyncio.gather(*(flow.step("check", calls, item) for item in "ab"), return_exceptions=True)
        await flow.step("report", int)

    finish(run := Run(queue, flow_function), clock)
    assert [step.task_hashes for step in run.steps if step.name == "check"] == [(), ()]
    assert stored_keys(run) == ["step 0", "step 1"]


def test_withdrawn_error_takes_no_hashes_into_the_retry(queue, clock):
    calls = Calls(check=[LookupError()])

    async def flow_function(flow):
        lock = asyncio.Lock()

        async def branch(name):
            async with lock:
                await flow.step(name, calls, name)

        await asyncio.wait([asyncio.create_task(pass_turns(0)) for _ in range(2)])
        tasks = [asyncio.create_task(branch(name)) for name in ("check", "audit")]
        await asyncio.gather(*tasks)

    run = Run(queue, flow_function)
    assert (run.run().state, stored_keys(run)) == (JobState.PENDING, [])
    assert (finish(run, clock).state, stored_keys(run)) == (JobState.COMPLETED, ["pass_turns 0", "pass_turns 1"])


def test_factory_of_the_application_still_creates_the_tasks(queue, clock):
    class OwnTask(asyncio.Task):
        pass

    types = []

    async def flow_function(flow):
        tasks = start(flow, range(2))
        types.append({type(task) for task in tasks})
        await asyncio.wait(tasks)
        await flow.sleep("pause", 1)

    async def handler(job):
        if types:  # the first run has stored hashes
            loop = asyncio.get_running_loop()
            loop.set_task_factory(lambda loop, coroutine, **options: OwnTask(coroutine, loop=loop, **options))
        return await run_workflow_async(job, flow_function, {})

    (run := Run(queue, flow_function)).run()
    clock.advance(3600)
    run_due(queue, [worker.task("flow", codec=worker.JSON)(handler)], scope=ACME)
    assert (run.record.state, stored_keys(run), types[1]) == (JobState.COMPLETED, ["step 0", "step 1"], {OwnTask})


def test_each_hash_is_stored_once(queue, clock):
    async def flow_function(flow):
        tasks = start(flow, range(2))
        for number in range(2):
            await asyncio.wait(tasks)
            await flow.step("report", int, number)

    finish(run := Run(queue, flow_function), clock)
    assert stored_keys(run) == ["step 0", "step 1"]


def test_restart_stores_no_hashes(queue, clock):
    rounds = []

    async def flow_function(flow):
        rounds.append(None)
        if len(rounds) == 1:
            await asyncio.wait(start(flow, range(2)))
            await flow.restart(workflow_task(flow_function).spec())

    finish(run := Run(queue, flow_function), clock)
    assert (run.record.state, stored_keys(run)) == (JobState.COMPLETED, [])


@pytest.mark.parametrize("added", [[], [2, 3]])
def test_tasks_of_a_wait_that_leaves_one_pending_store_no_hashes(queue, clock, added):
    async def flow_function(flow):
        has_won = asyncio.Event()
        slow = [asyncio.create_task(flow.step(name, has_won.wait)) for name in ("slow", "slower")]
        _, pending = await asyncio.wait([*start(flow, [1]), *slow], return_when=asyncio.FIRST_COMPLETED)
        has_won.set()
        await asyncio.wait([*pending, *start(flow, added)])
        await flow.step("report", int)

    finish(run := Run(queue, flow_function), clock)
    assert (run.record.state, stored_keys(run)) == (JobState.COMPLETED, [])


def test_hashes_that_do_not_fit_cost_the_row_no_other_field(queue):
    async def flow_function(flow):
        await asyncio.wait([asyncio.create_task(pass_turns(0)) for _ in range(200)])
        await flow.step("large", "x".__mul__, queue.config.max_payload_bytes - 1000)

    (run := Run(queue, flow_function)).result()
    [step] = run.steps
    assert (step.task_hashes, step.follows_hashes, step.lease) == ((), True, 1)
    assert step.input
