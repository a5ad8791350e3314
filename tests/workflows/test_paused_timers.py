"""A timer does not count the time for which the running steps of other tasks hold up the run."""

import asyncio
import threading
from contextlib import suppress

import anyio
import pytest

from telha_queue import JobSpec, JobState
from telha_queue.worker import Worker
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import (
    ACME,
    SECS,
    Calls,
    Run,
    checked_after_a_sleep,
    finish,
    pass_turns,
    racing_a_sleep,
    watched_by_a_sibling,
    with_anyio,
    with_timeout,
    workflow_task,
)

pytestmark = pytest.mark.quick

WRAPPERS = with_timeout, asyncio.wait_for, with_anyio, racing_a_sleep, checked_after_a_sleep, watched_by_a_sibling


@pytest.mark.parametrize("wrap", [with_timeout, asyncio.wait_for])
@pytest.mark.parametrize("error", [Flaky, ConnectionError])
def test_item_does_not_time_out_while_an_error_waits_for_a_slow_step(queue, clock, expire, wrap, error):
    """Item a fails. Until the slow step of c has ended, b waits for its second step, and d for a slot."""
    calls, has_fetched = Calls(a=[error()]), []

    async def fetch(item):
        calls(item)
        await pass_turns(10)
        while item == "c" and not has_fetched:
            await pass_turns(10)
        if item == "c":
            await pass_turns(100)
            expire()
            await pass_turns(100)

    async def flow_function(flow):
        slots = asyncio.Semaphore(3)

        async def process(item):
            async with slots:
                await flow.step("fetch", fetch, item)
                has_fetched.append(item)
                await flow.step("save", calls, item.upper())

        async def process_or_skip(item):
            with suppress(TimeoutError):
                await wrap(process(item), 3600 if item == "c" else SECS)

        for outcome in await asyncio.gather(*map(process_or_skip, "abcd"), return_exceptions=True):
            if outcome is not None:
                raise outcome

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"ABCDaabcd"]


class Items:
    """The items of one run. `slow` takes its time once `healthy` has received its first step."""

    def __init__(self, flow, expire):
        self.flow, self.expire = flow, expire
        self.has_fetched = asyncio.Event()

    async def fetch(self):
        await self.flow.step("fetch", pass_turns, 50)
        self.has_fetched.set()

    async def healthy(self):
        await self.fetch()
        await self.flow.step("save", int)
        return "saved"

    async def fail(self):
        await self.flow.step("fail", raise_flaky)

    async def slow(self, secs=SECS):
        await self.flow.step("slow", self.take_time, secs)

    async def take_time(self, secs):
        await self.has_fetched.wait()
        for _ in range(secs // SECS):
            await pass_turns(100)
            self.expire()
        await pass_turns(100)


async def raise_flaky():
    raise Flaky


async def outcomes_of(*awaitables):
    outcomes = await asyncio.gather(*awaitables, return_exceptions=True)
    return [type(each).__name__ if isinstance(each, Exception) else each for each in outcomes]


@pytest.mark.parametrize("wrap", WRAPPERS)
def test_no_kind_of_deadline_counts_the_wait_after_a_failure(queue, expire, wrap):
    async def flow_function(flow):
        items = Items(flow, expire)
        return await outcomes_of(wrap(items.healthy(), SECS), items.fail(), items.slow())

    assert Run(queue, flow_function).result() == ["saved", "Flaky", None]


@pytest.mark.parametrize("wrap", WRAPPERS)
def test_every_kind_of_deadline_interrupts_its_own_step_on_time_after_a_failure(queue, expire, wrap):
    async def flow_function(flow):
        items = Items(flow, expire)
        return await outcomes_of(items.healthy(), items.fail(), wrap(items.slow(10 * SECS), SECS))

    assert Run(queue, flow_function).result() == ["saved", "Flaky", "TimeoutError"]


@pytest.mark.parametrize("wrap", [with_timeout, asyncio.wait_for, with_anyio, watched_by_a_sibling])
def test_timeout_does_not_count_the_wait_of_start_for_a_slow_step(queue, expire, wrap):
    async def flow_function(flow):
        async def start():
            await items.fetch()
            await flow.start("child", JobSpec("child"))
            return "started"

        items = Items(flow, expire)
        return await outcomes_of(wrap(start(), SECS), items.slow())

    assert Run(queue, flow_function).result() == ["started", None]


@pytest.mark.parametrize("wrap", WRAPPERS)
def test_wait_of_start_leaves_the_deadlines_of_other_tasks_running(queue, expire, wrap):
    async def flow_function(flow):
        async def start():
            await items.fetch()
            await flow.start("child", JobSpec("child"))

        async def watch():
            with suppress(TimeoutError):
                await wrap(asyncio.Event().wait(), SECS)
            return slow.cancel()

        items = Items(flow, expire)
        slow = asyncio.create_task(items.slow(10 * SECS))
        return await outcomes_of(start(), watch())

    assert Run(queue, flow_function).result() == [None, True]


def test_timeout_ends_a_wait_that_has_not_begun_beside_a_slow_step(queue, expire):
    async def flow_function(flow):
        items = Items(flow, expire)
        approval = with_timeout(flow.wait("approval", timeout_secs=3600), 2 * SECS)
        return await outcomes_of(items.healthy(), approval, items.slow(5 * SECS))

    assert Run(queue, flow_function).result() == ["saved", "TimeoutError", None]


def test_step_can_wait_for_the_sleeps_of_another_task_after_a_failure(queue, expire):
    async def flow_function(flow):
        async def refill():
            await items.has_fetched.wait()
            for _ in range(5):
                await asyncio.sleep(0.001)  # sleep: a rate limit
            has_token.set()

        items, has_token = Items(flow, expire), asyncio.Event()
        return await outcomes_of(items.healthy(), items.fail(), flow.step("limited", has_token.wait), refill())

    assert Run(queue, flow_function).result() == ["saved", "Flaky", True, None]


@pytest.mark.parametrize("wrap", [with_timeout, asyncio.wait_for, with_anyio])
@pytest.mark.parametrize("is_lazy", [False, True])
def test_step_can_wait_for_the_timeout_of_a_background_task_after_a_failure(queue, expire, wrap, is_lazy):
    """A batching client sends its messages when no more have come for some time. The failing item may start it."""

    async def flow_function(flow):
        async def flush():
            await items.has_fetched.wait()
            while True:
                with suppress(TimeoutError):
                    await wrap(asyncio.Queue().get(), 0.001)
                is_sent.set()

        def start_client():
            clients.add(task := asyncio.create_task(flush()))
            task.add_done_callback(clients.discard)

        async def fail():
            if is_lazy:
                start_client()
            await items.fail()

        items, is_sent, clients = Items(flow, expire), asyncio.Event(), set()
        if not is_lazy:
            start_client()
        outcomes = await outcomes_of(items.healthy(), fail(), flow.step("publish", is_sent.wait))
        clients.pop().cancel()
        return outcomes

    assert Run(queue, flow_function).result() == ["saved", "Flaky", True]


async def in_group(*coroutines):
    async with asyncio.TaskGroup() as group:
        for each in coroutines:
            group.create_task(each)


async def in_wait(*coroutines):
    await asyncio.wait([*map(asyncio.create_task, coroutines)])


async def in_as_completed(*coroutines):
    for each in asyncio.as_completed(coroutines):
        await each


async def awaiting_the_last(*coroutines):
    for task in reversed([*map(asyncio.create_task, coroutines)]):
        await task


async def awaiting_the_first(*coroutines):
    await awaiting_the_last(*reversed(coroutines))


@pytest.mark.parametrize(
    "run_all", [outcomes_of, in_group, in_wait, in_as_completed, awaiting_the_last, awaiting_the_first]
)
@pytest.mark.parametrize("reports", [False, True])
def test_consumer_does_not_give_up_on_a_producer_that_is_held_back(queue, clock, expire, run_all, reports):
    """Its timeout is paused if the workflow is waiting for it. Otherwise it is in the background, and costs a retry."""

    async def flow_function(flow):
        async def produce():
            work.put_nowait(await items.healthy())

        async def consume():
            try:
                consumed.append(await with_timeout(work.get(), SECS))
            except TimeoutError:
                if reports:
                    await flow.step("report", int)

        items, work, consumed = Items(flow, expire), asyncio.Queue(), []
        await run_all(produce(), outcomes_of(items.fail()), items.slow(), consume())
        return consumed

    run = Run(queue, flow_function)
    assert ("a background task has timed out" in (run.run().last_error or "")) is (run_all is awaiting_the_first)
    finish(run, clock)
    assert run.result() == ["saved"]


@pytest.mark.parametrize("make_lock", [asyncio.Lock, asyncio.Semaphore, asyncio.Condition])
@pytest.mark.parametrize("has_failure", [True, False])
def test_timeout_does_not_count_the_wait_for_a_lock_whose_holder_is_held_back(queue, expire, make_lock, has_failure):
    async def flow_function(flow):
        async def first():
            async with lock:
                await items.fetch()
                await flow.start("child", JobSpec("child"))

        async def second():
            async with lock:
                return await flow.step("second", str, "done")

        items, lock = Items(flow, expire), make_lock()
        failing = [items.fail()] if has_failure else []
        return (await outcomes_of(first(), with_timeout(second(), SECS), items.slow(), *failing))[1]

    assert Run(queue, flow_function).result() == "done"


def test_timeout_interrupts_the_step_of_a_task_whose_creator_has_ended(queue, expire):
    async def flow_function(flow):
        async def create():
            return asyncio.create_task(items.slow(10 * SECS))

        async def item():
            task = await asyncio.create_task(create())
            try:
                await with_timeout(asyncio.Event().wait(), SECS)
            except TimeoutError:
                return task.cancel()

        items = Items(flow, expire)
        return await outcomes_of(items.healthy(), items.fail(), item())

    assert Run(queue, flow_function).result() == ["saved", "Flaky", True]


def test_timeout_does_not_count_the_wait_for_a_cancelled_step(queue, expire):
    async def flow_function(flow):
        async def clean_up_slowly():
            try:
                await asyncio.Event().wait()
            finally:
                await items.take_time(SECS)

        async def cancel():
            task = asyncio.create_task(flow.step("slow", clean_up_slowly))
            await flow.step("first", pass_turns, 10)
            task.cancel()

        items = Items(flow, expire)
        return await outcomes_of(with_timeout(items.healthy(), SECS), cancel())

    assert Run(queue, flow_function).result() == ["saved", None]


def test_pause_lasts_as_long_as_the_slow_step(queue, expire):
    async def flow_function(flow):
        items = Items(flow, expire)
        return await outcomes_of(with_timeout(items.healthy(), SECS), items.fail(), items.slow(50 * SECS))

    assert Run(queue, flow_function).result() == ["saved", "Flaky", None]


def test_anyio_deadline_that_is_extended_into_the_past_ends_the_attempt(queue, clock, expire):
    """anyio would cancel the scope at once, and no replay would repeat that."""

    async def flow_function(flow):
        async def extend():
            with anyio.fail_after(SECS / 2) as scope:
                await items.healthy()
                scope.deadline += 1
                await flow.step("index", int)
            return "indexed"

        items = Items(flow, expire)
        return await outcomes_of(extend(), items.fail(), items.slow())

    run = Run(queue, flow_function)
    assert "the deadline of an anyio scope was extended" in run.run().last_error
    finish(run, clock)
    assert run.result() == ["indexed", "Flaky", None]


def test_timeout_goes_on_with_the_time_that_it_had_left(queue, expire):
    """Each step takes `SECS`, and so does the wait between them."""
    calls, has_asked = Calls(), []

    async def take_time(name):
        calls(name)
        expire()
        await pass_turns(100)

    async def slow():
        while not has_asked:
            await pass_turns(10)
        await pass_turns(100)
        await take_time("slow")

    async def flow_function(flow):
        async def pages():
            for name in "abcd":
                await flow.step("page", take_time, name)
                has_asked.append(name)

        steps = flow.step("fail", raise_flaky), flow.step("slow", slow), with_timeout(pages(), 2.5 * SECS)
        outcomes = await asyncio.gather(*steps, return_exceptions=True)
        return type(outcomes[2]).__name__

    assert (Run(queue, flow_function).result(), calls) == ("TimeoutError", ["a", "slow", "b", "c"])


def test_item_does_not_time_out_while_a_stopping_worker_waits_for_a_slow_step(queue, expire):
    calls, has_started, has_fetched = Calls(), threading.Event(), []

    async def flow_function(flow):
        async def fetch():
            has_started.set()
            while not flow.job._task.limits.is_stopping:
                await pass_turns(10)

        async def slow():
            while not has_fetched:
                await pass_turns(10)
            await pass_turns(100)
            expire()
            await pass_turns(100)

        async def process():
            await flow.step("fetch", fetch)
            has_fetched.append(True)
            await flow.step("save", calls, "save")

        await asyncio.gather(with_timeout(process(), SECS), flow.step("slow", slow), return_exceptions=True)

    run = Run(queue, flow_function)
    worker = Worker(queue, tasks=[workflow_task(flow_function)], scope=ACME)
    worker.start()
    assert has_started.wait(60)
    assert worker.stop()
    assert calls == []
    run.result()
    assert calls == ["save"]
