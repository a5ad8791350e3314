"""A task group that fails between steps lets the running steps end, and a timeout does not."""

import asyncio
from contextlib import suppress
from contextvars import ContextVar
from functools import partial

import anyio
import pytest

from telha_queue import JobState
from telha_queue.testing import run_due
from telha_queue.worker import JSON, task
from telha_queue.workflows import run_workflow_async
from tests.workflows.harness import ACME, Calls, Run

pytestmark = pytest.mark.quick


class Order:
    """One run, in which `refund` is still running when `fail` raises."""

    def __init__(self, flow, calls):
        self.flow, self.calls = flow, calls
        self._has_begun, self._has_failed = asyncio.Event(), asyncio.Event()
        if "refund" in calls:
            self._has_begun.set()

    async def _refund(self):
        self._has_begun.set()
        await self._has_failed.wait()
        for _ in range(20):
            await asyncio.sleep(0)  # sleep: lets the cancellation pass through nested groups
        self.calls("refund")

    async def refund(self):
        await self.flow.step("refund", self._refund)
        await self.flow.step("confirm", self.calls, "confirm")

    async def fail(self):
        await self._has_begun.wait()
        await asyncio.sleep(0)  # sleep: in a replay, lets the other branch go on first
        self._has_failed.set()
        raise LookupError

    async def fail_after_a_late_step(self):
        await self._has_begun.wait()
        await self.flow.step("search", int)
        await self.fail()

    async def fail_after_gather(self):
        await asyncio.gather(self.flow.step("search", int, 1), self.flow.step("search", int, 2))
        await self.fail()


async def two_tasks(refund, fail):
    async with asyncio.TaskGroup() as group:
        group.create_task(refund())
        group.create_task(fail())


async def gather_in_the_block(refund, fail):
    async with asyncio.TaskGroup() as group:
        group.create_task(fail())
        await asyncio.gather(refund())


async def task_in_the_block(refund, fail):
    async with asyncio.TaskGroup() as group:
        group.create_task(fail())
        await group.create_task(refund())


async def tasks_in_turn_in_the_block(refund, fail):
    async with asyncio.TaskGroup() as group:
        for arrival in asyncio.as_completed([group.create_task(refund()), group.create_task(fail())]):
            await arrival


async def failing_block(refund, fail):
    async with asyncio.TaskGroup() as group:
        group.create_task(refund())
        await fail()


async def nested_groups(refund, fail):
    await two_tasks(lambda: two_tasks(refund, asyncio.Event().wait), fail)


def resolving(calls, group, failure):
    async def flow_function(flow):
        order = Order(flow, calls)
        try:
            await group(order.refund, getattr(order, failure))
        except* LookupError:
            await flow.step("escalate", calls, "escalate")
        await flow.sleep("pause", 1)

    return flow_function


@pytest.mark.parametrize(
    "group",
    [
        two_tasks,
        gather_in_the_block,
        task_in_the_block,
        tasks_in_turn_in_the_block,
        failing_block,
        nested_groups,
    ],
)
@pytest.mark.parametrize("failure", ["fail_after_a_late_step", "fail_after_gather"])
def test_running_step_is_stored_and_the_workflow_resumes(queue, clock, group, failure):
    run = Run(queue, resolving(calls := Calls(), group, failure), max_attempts=1)
    assert run.run().state is JobState.PENDING, run.record.last_error
    clock.advance(1)
    run.result()
    assert calls == ["refund", "escalate"]


def test_step_that_the_main_task_began_alone_is_interrupted_and_the_workflow_resumes(queue, clock):
    async def step_in_the_block(refund, fail):
        async with asyncio.TaskGroup() as group:
            group.create_task(fail())
            await refund()

    (run := Run(queue, resolving(calls := Calls(), step_in_the_block, "fail_after_a_late_step"), max_attempts=1)).run()
    calls.append("refund")  # lets `Order` go on without that step
    clock.advance(1)
    run.result()
    assert calls == ["escalate", "refund"]


@pytest.mark.parametrize("group", [two_tasks, gather_in_the_block, task_in_the_block, failing_block, nested_groups])
@pytest.mark.parametrize("failure", ["fail_after_a_late_step", "fail_after_gather"])
def test_value_of_a_spared_step_reaches_its_branch_in_no_run(queue, clock, group, failure):
    calls, delivered = Calls(), []

    async def flow_function(flow):
        order = Order(flow, calls)

        async def branch():
            delivered.append(await flow.step("refund", order._refund))

        with suppress(ExceptionGroup):
            await group(branch, getattr(order, failure))
        await flow.sleep("pause", 1)

    (run := Run(queue, flow_function)).run()
    clock.advance(1)
    run.result()
    assert (calls, delivered) == (["refund"], [])


def test_spared_step_keeps_its_task_and_its_own_timeout(queue):
    seen = []

    async def flow_function(flow):
        order = Order(flow, Calls())

        async def refund():
            async with asyncio.timeout(None) as deadline:
                await order._refund()
                deadline.reschedule(0)
                await asyncio.Event().wait()

        async def refund_in_time():
            with suppress(TimeoutError):
                await refund()
            seen.append(asyncio.current_task())

        async def branch():
            try:
                await flow.step("refund", refund_in_time)
            except asyncio.CancelledError:
                seen.extend([asyncio.current_task(), asyncio.current_task().cancelling()])
                raise

        with pytest.raises(ExceptionGroup):
            await two_tasks(branch, order.fail_after_a_late_step)

    (run := Run(queue, flow_function)).result()
    step_task, branch_task, cancellations = seen
    assert (step_task, cancellations) == (branch_task, 1)
    assert [step.name for step in run.steps] == ["search", "refund"]


def test_lost_lease_cancels_a_spared_step(queue):
    calls = Calls()

    async def flow_function(flow):
        order = Order(flow, calls)

        async def hang():
            await order._refund()
            flow.job.lost.set("timeout")
            try:
                await asyncio.Event().wait()
            finally:
                calls("cancelled")

        await two_tasks(partial(flow.step, "hang", hang), order.fail_after_a_late_step)

    (run := Run(queue, flow_function, max_attempts=1)).run()
    assert calls == ["refund", "cancelled"]
    assert [step.name for step in run.steps] == ["search"]


def test_retry_after_an_uncaught_failure_does_not_repeat_the_running_step(queue, clock):
    calls = Calls()

    async def flow_function(flow):
        order, is_first_run = Order(flow, calls), flow.job.record.lease_generation == 1
        await (two_tasks(order.refund, order.fail_after_a_late_step) if is_first_run else order.refund())

    (run := Run(queue, flow_function)).run()
    assert [step.name for step in run.steps] == ["search", "refund"]
    clock.advance(3600)
    run.result()
    assert calls == ["refund", "confirm"]


def test_step_that_no_other_has_overlapped_is_cancelled_with_its_group(queue, clock):
    """It may be waiting for the task that has failed. Its retry must not be subject to the rules for overlaps."""
    calls = Calls(consume=[ConnectionError()])

    async def flow_function(flow):
        items = asyncio.Queue()

        async def consume():
            while True:
                await items.get()
                calls("consume")
                items.task_done()

        async def produce():
            items.put_nowait(None)
            await items.join()

        async with asyncio.TaskGroup() as group:
            consumer = group.create_task(consume())
            for _ in range(2):
                await asyncio.create_task(flow.step("produce", produce))
            consumer.cancel()

    (run := Run(queue, flow_function)).run()
    clock.advance(3600)
    run.result()
    assert calls == ["consume"] * 3


def stored_names(run):
    run.result()
    return [step.name for step in run.steps]


@pytest.mark.parametrize("is_in_group", [False, True])
def test_timeout_cancels_a_step_although_an_earlier_task_has_failed(queue, is_in_group):
    async def fail():
        raise LookupError

    async def flow_function(flow):
        async def hang():
            deadline.reschedule(0)
            await asyncio.Event().wait()

        try:
            await asyncio.create_task(fail())
        except LookupError:
            with suppress(TimeoutError):
                async with asyncio.timeout(None) as deadline, asyncio.TaskGroup() as group:
                    await (group if is_in_group else asyncio).create_task(flow.step("hang", hang))
        await flow.step("next", int)

    assert stored_names(Run(queue, flow_function))[-1:] == ["next"]


@pytest.mark.parametrize("has_group", [False, True])
@pytest.mark.parametrize("overlaps", [False, True])
def test_timeout_cancels_a_step_although_a_background_task_fails_beside_it(queue, overlaps, has_group):
    async def flow_function(flow):
        has_begun = asyncio.Event()

        async def fail():
            await has_begun.wait()
            raise LookupError

        async def hang():
            has_begun.set()
            with suppress(LookupError, ExceptionGroup):
                await background
            deadline.reschedule(0)
            await asyncio.Event().wait()

        background = asyncio.create_task(two_tasks(asyncio.Event().wait, fail) if has_group else fail())
        with suppress(TimeoutError):
            async with asyncio.timeout(None) as deadline:
                await asyncio.gather(flow.step("hang", hang), *([flow.step("other", int)] if overlaps else []))
        await flow.step("next", int)

    assert stored_names(Run(queue, flow_function))[-1:] == ["next"]


def test_except_clause_in_the_block_cancels_a_step(queue):
    async def flow_function(flow):
        async with asyncio.TaskGroup() as group:
            hanging = group.create_task(flow.step("hang", asyncio.Event().wait))
            try:
                await flow.step("other", int)
                raise TimeoutError
            except TimeoutError:
                hanging.cancel()
        await flow.step("next", int)

    assert stored_names(Run(queue, flow_function)) == ["other", "next"]


def test_subclass_of_task_group_may_add_callbacks_of_its_own(queue):
    errors, ended = [], []

    class Group(asyncio.TaskGroup):
        def on_done(self, task):
            ended.append(task.result())

    async def flow_function(flow):
        asyncio.get_running_loop().set_exception_handler(lambda _, context: errors.append(context))
        async with Group() as group:
            group.create_task(flow.step("count", int)).add_done_callback(group.on_done)

    Run(queue, flow_function).result()
    assert (errors, ended) == ([], [0])


def test_lone_step_shares_the_context_variables_of_its_branch(queue):
    user = ContextVar("user", default="nobody")

    async def log_in():
        user.set("ada")

    async def branch(flow):
        await flow.step("log in", log_in)
        return user.get()

    async def flow_function(flow):
        async with asyncio.TaskGroup() as group:
            return await group.create_task(branch(flow))

    assert Run(queue, flow_function).result() == "ada"


async def beside_a_watcher(body):
    watcher = asyncio.create_task(asyncio.Event().wait())
    await body()
    watcher.cancel()


async def in_a_task(body):
    await asyncio.create_task(body())


async def under_wait_for(body):
    await asyncio.wait_for(body(), 3600)


async def beside_the_tasks_of_a_client(body):
    async with anyio.create_task_group() as group:
        group.start_soon(anyio.sleep_forever)
        await body()
        group.cancel_scope.cancel()


async def in_the_block_of_a_group(body):
    async with asyncio.TaskGroup() as group:
        heartbeat = group.create_task(asyncio.Event().wait())
        await body()
        heartbeat.cancel()


async def in_a_task_of_a_group(body):
    await in_the_block_of_a_group(partial(under_wait_for, body))
    async with asyncio.TaskGroup() as group:
        group.create_task(body())


async def after_a_group(body):
    async with asyncio.TaskGroup() as group:
        group.create_task(asyncio.sleep(0))  # sleep: any task that ends
    await beside_a_watcher(body)


@pytest.mark.parametrize("has_task_factory", [False, True])
@pytest.mark.parametrize(
    "around",
    [
        beside_a_watcher,
        in_a_task,
        under_wait_for,
        beside_the_tasks_of_a_client,
        in_the_block_of_a_group,
        in_a_task_of_a_group,
        after_a_group,
    ],
)
def test_lone_step_runs_in_the_task_of_its_caller(queue, around, has_task_factory):
    """SQLAlchemy's scoped sessions and anyio's cancel scopes belong to one task."""
    tasks = []

    async def record_task():
        tasks.append(asyncio.current_task())

    async def flow_function(flow):
        async def body():
            await record_task()
            await flow.step("record", record_task)

        await around(body)

    async def handler(job):
        if has_task_factory:
            loop = asyncio.get_running_loop()
            loop.set_task_factory(lambda loop, coroutine, **options: asyncio.Task(coroutine, loop=loop, **options))
        await run_workflow_async(job, flow_function, {})

    run = Run(queue, flow_function)
    run_due(queue, [task("flow", codec=JSON)(handler)], scope=ACME)
    assert run.record.state is JobState.COMPLETED, run.record.last_error
    assert tasks
    assert tasks[::2] == tasks[1::2]
