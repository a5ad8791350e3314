"""A task does not time out because an error or a stopping worker waits for the running steps of others."""

import asyncio
import threading
from contextlib import suppress

import anyio
import pytest

from telha_queue import JobState
from telha_queue.worker import Worker
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import (
    ACME,
    SECS,
    Calls,
    Run,
    checked_after_a_sleep,
    finish,
    in_task_group,
    pass_turns,
    racing_a_sleep,
    watched_by_a_sibling,
    with_anyio,
    with_timeout,
    workflow_task,
)

pytestmark = pytest.mark.quick

TIMEOUTS = with_timeout, asyncio.wait_for, with_anyio, watched_by_a_sibling
DEADLINES = *TIMEOUTS, racing_a_sleep, checked_after_a_sleep


class Items:
    """The items of one run. `slow` takes its time once `is_ready` is set."""

    def __init__(self, flow, expire):
        self.flow, self.expire = flow, expire
        self.is_ready = asyncio.Event()

    async def fetch(self):
        await self.flow.step("fetch", pass_turns, 50)
        self.is_ready.set()

    async def two_steps(self):
        await self.flow.step("first", pass_turns, 50)
        await self.flow.step("second", int)
        self.is_ready.set()
        return "saved"

    async def fail(self):
        await self.flow.step("fail", raise_flaky)

    async def fall_back(self):
        try:
            await self.fail()
        except Flaky:
            return await self.flow.step("fall back", str, "fallback")

    async def slow(self, secs=SECS):
        await self.flow.step("slow", self.take_time, secs)

    async def take_time(self, secs):
        await self.is_ready.wait()
        for _ in range(secs // SECS):
            await pass_turns(100)
            self.expire()
        await pass_turns(100)


async def raise_flaky():
    raise Flaky


async def outcomes_of(*awaitables):
    outcomes = await asyncio.gather(*awaitables, return_exceptions=True)
    return [type(each).__name__ if isinstance(each, Exception) else each for each in outcomes]


@pytest.mark.parametrize("wrap", DEADLINES)
def test_steps_begin_while_an_error_waits_if_a_timer_is_pending(queue, expire, wrap):
    async def flow_function(flow):
        items = Items(flow, expire)
        return await outcomes_of(wrap(items.two_steps(), SECS), items.fail(), items.slow())

    assert Run(queue, flow_function).result() == ["saved", "Flaky", None]


def test_consumer_does_not_time_out_while_an_error_waits(queue, expire):
    async def flow_function(flow):
        async def produce():
            work.put_nowait(await items.two_steps())

        items, work = Items(flow, expire), asyncio.Queue()
        consumer = asyncio.create_task(with_timeout(work.get(), SECS))
        await outcomes_of(produce(), items.fail(), items.slow())
        return await consumer

    assert Run(queue, flow_function).result() == "saved"


def test_error_waits_for_the_steps_that_were_running_but_not_for_later_ones(queue, clock):
    calls = Calls()

    async def flow_function(flow):
        async def earlier():
            await has_begun.wait()
            calls("earlier")

        async def later():
            has_begun.set()
            await is_caught.wait()
            calls("later")

        async def two_steps():
            await flow.step("first", pass_turns, 50)
            await flow.step("later", later)

        async def catch():
            with suppress(Flaky):
                await flow.step("fail", raise_flaky)
            await flow.step("undo", calls, "undo")
            is_caught.set()

        has_begun, is_caught = asyncio.Event(), asyncio.Event()
        await asyncio.gather(flow.step("earlier", earlier), with_timeout(two_steps(), 3600), catch())
        await flow.sleep("pause", 1)

    assert (finish(Run(queue, flow_function), clock).state, calls) == (JobState.COMPLETED, ["earlier", "undo", "later"])


@pytest.mark.parametrize("error", [Flaky, ConnectionError])
def test_group_stores_a_step_that_began_while_its_error_waited(queue, clock, error):
    """A transient error never reaches the group, and no step begins after it."""
    calls = Calls(a=[error()])

    async def flow_function(flow):
        async def fail():
            calls("a")

        async def slow():
            await (has_begun if error is Flaky else has_fetched).wait()
            await pass_turns(100)

        async def save():
            has_begun.set()
            await pass_turns(2000)
            calls("save")

        async def two_steps():
            await flow.step("fetch", pass_turns, 50)
            has_fetched.set()
            await flow.step("save", save)

        has_fetched, has_begun = asyncio.Event(), asyncio.Event()
        async with asyncio.TaskGroup() as group:
            for each in flow.step("fail", fail), flow.step("slow", slow), with_timeout(two_steps(), 3600):
                group.create_task(each)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert calls == (["a", "save", "a"] if error is Flaky else ["a", "a", "save"])


@pytest.mark.parametrize("wrap", TIMEOUTS)
def test_timeout_does_not_count_the_wait_of_its_own_error(queue, expire, wrap):
    async def flow_function(flow):
        items = Items(flow, expire)
        return await outcomes_of(wrap(items.fall_back(), SECS), items.fetch(), items.slow(50 * SECS))

    assert Run(queue, flow_function).result() == ["fallback", None, None]


async def gather_earlier_tasks(hang, fail):
    tasks = [*map(asyncio.create_task, (hang, fail))]
    await with_timeout(asyncio.gather(*tasks), SECS)


async def wait_for_each(hang, fail):
    for task in [*map(asyncio.create_task, (fail, hang))]:
        await asyncio.wait_for(task, SECS)


async def await_later(hang, fail):
    task = asyncio.create_task(hang)
    async with asyncio.timeout(SECS):
        await fail
        await task


async def wait_for_workers(hang, fail):
    workers = [*map(asyncio.create_task, (hang, fail))]
    await with_timeout(asyncio.Event().wait(), SECS)
    await asyncio.gather(*workers)


async def reschedule_for_each_task(hang, fail):
    async with asyncio.timeout(None) as timeout, asyncio.TaskGroup() as group:
        for each in hang, fail:
            timeout.reschedule(asyncio.get_running_loop().time() + SECS)
            group.create_task(each)


async def cancel_later(hang, fail):
    task = asyncio.create_task(hang)
    asyncio.get_running_loop().call_later(SECS, task.cancel)
    with suppress(Flaky):
        await fail
    raise TimeoutError


@pytest.mark.parametrize(
    "limit",
    [
        gather_earlier_tasks,
        wait_for_each,
        await_later,
        wait_for_workers,
        reschedule_for_each_task,
        cancel_later,
    ],
)
def test_timeout_ends_a_hung_step_of_its_own_tasks_while_an_error_waits(queue, expire, limit):
    async def flow_function(flow):
        async def hang():
            await pass_turns(200)
            expire()
            await asyncio.Event().wait()

        async def remembered(*arguments):
            tasks.append(asyncio.current_task())
            await flow.step(*arguments)

        tasks = []
        try:
            await limit(remembered("hang", hang), remembered("fail", raise_flaky))
        except TimeoutError:
            return "late"
        finally:
            for task in {*tasks} - {asyncio.current_task()}:
                task.cancel()

    assert Run(queue, flow_function).result() == "late"


def test_step_shows_the_error_whose_wait_a_timeout_has_ended(queue, expire):
    async def flow_function(flow):
        items = Items(flow, expire)
        others = asyncio.gather(items.fetch(), items.slow(5 * SECS))
        with suppress(TimeoutError):
            await with_timeout(items.fail(), SECS)
        await others
        await flow.step("report", int)

    (run := Run(queue, flow_function)).result()
    errors = {step.name: step.error for step in run.steps if step.is_marker}
    assert errors == {"fail": "cancelled after it had raised Flaky"}


def test_timeout_goes_on_with_the_time_that_it_had_left(queue, expire):
    """Each step takes `SECS`, and so does the wait of the error."""
    calls = Calls()

    async def take_time(name):
        calls(name)
        expire()
        await pass_turns(100)

    async def flow_function(flow):
        async def pages():
            await flow.step("page", take_time, "a")
            has_page.set()
            with suppress(Flaky):
                await items.fail()
            for name in "bcd":
                await flow.step("page", take_time, name)

        async def fetch():
            await has_page.wait()
            await items.fetch()

        items, has_page = Items(flow, expire), asyncio.Event()
        return await outcomes_of(with_timeout(pages(), 2.5 * SECS), fetch(), items.slow())

    assert (Run(queue, flow_function).result()[0], calls) == ("TimeoutError", [*"abc"])


@pytest.mark.parametrize("wrap", DEADLINES)
def test_every_kind_of_deadline_interrupts_its_own_step_on_time_after_a_failure(queue, expire, wrap):
    async def flow_function(flow):
        items = Items(flow, expire)
        return await outcomes_of(items.fetch(), items.fail(), wrap(items.slow(10 * SECS), SECS))

    assert Run(queue, flow_function).result() == [None, "Flaky", "TimeoutError"]


@pytest.mark.parametrize("wrap", DEADLINES)
def test_step_can_wait_for_the_timer_of_another_task_after_a_failure(queue, expire, wrap):
    """A batching client sends its messages when no more have come for some time."""

    async def flow_function(flow):
        async def flush():
            await items.is_ready.wait()
            with suppress(TimeoutError):
                await wrap(asyncio.Queue().get(), 0.001)
            is_sent.set()

        items, is_sent = Items(flow, expire), asyncio.Event()
        return await outcomes_of(items.fetch(), items.fail(), flow.step("publish", is_sent.wait), flush())

    assert Run(queue, flow_function).result() == [None, "Flaky", True, None]


@pytest.mark.parametrize("make_lock", [asyncio.Lock, asyncio.Semaphore, asyncio.Condition])
def test_timeout_does_not_count_the_wait_for_a_lock_whose_holder_is_delayed(queue, expire, make_lock):
    async def flow_function(flow):
        async def first():
            async with lock:
                await items.fail()

        async def second():
            async with lock:
                return await flow.step("second", str, "done")

        items, lock = Items(flow, expire), make_lock()
        return (await outcomes_of(first(), with_timeout(second(), SECS), items.fetch(), items.slow()))[1]

    assert Run(queue, flow_function).result() == "done"


def test_timeout_ends_a_wait_that_has_not_begun_beside_a_slow_step(queue, expire):
    async def flow_function(flow):
        items = Items(flow, expire)
        approval = with_timeout(flow.wait("approval", timeout_secs=3600), 2 * SECS)
        return await outcomes_of(items.fetch(), approval, items.slow(5 * SECS))

    assert Run(queue, flow_function).result() == [None, "TimeoutError", None]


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
            is_cancelled.set()

        async def save():
            await is_cancelled.wait()
            return await flow.step("save", str, "saved")

        async def let_time_pass():
            await flow.step("after the cancellation", is_cancelled.wait)
            items.is_ready.set()

        items, is_cancelled = Items(flow, expire), asyncio.Event()
        return await outcomes_of(with_timeout(save(), SECS), cancel(), let_time_pass())

    assert Run(queue, flow_function).result() == ["saved", None, None]


def test_anyio_deadline_that_is_extended_into_the_past_ends_the_attempt(queue, clock, expire):
    """anyio would cancel the scope at once, and no replay would repeat that."""

    async def flow_function(flow):
        async def extend():
            with anyio.fail_after(SECS / 2) as scope:
                await items.fall_back()
                scope.deadline += 1
                return await flow.step("index", str, "indexed")

        items = Items(flow, expire)
        return await outcomes_of(extend(), items.fetch(), items.slow())

    run = Run(queue, flow_function)
    assert "the deadline of an anyio scope was extended" in run.run().last_error
    finish(run, clock)
    assert run.result() == ["indexed", None, None]


@pytest.mark.parametrize("wrap", DEADLINES)
def test_deadline_that_expires_while_a_transient_error_waits_is_not_stored(queue, clock, expire, wrap):
    calls = Calls(a=[ConnectionError()])

    async def flow_function(flow):
        async def fail():
            calls("a")

        async def save():
            await items.fetch()
            return await flow.step("save", str, "saved")

        items = Items(flow, expire)
        return await outcomes_of(wrap(save(), SECS), flow.step("fail", fail), items.slow())

    run = Run(queue, flow_function)
    assert "ConnectionError" in run.run().last_error
    finish(run, clock)
    assert run.result() == ["saved", None, None]


def test_transient_error_uses_an_attempt_although_a_timeout_cancels_its_call(queue, clock, expire):
    """Each run first stores a step of the poller, which must not reset the attempts."""
    calls = Calls(a=[ConnectionError()] * 10)

    async def flow_function(flow):
        async def fail():
            calls("a")

        async def poll():
            for number in range(len(calls) + 1):
                await flow.step("poll", str, number)
            has_polled.set()
            await asyncio.Event().wait()

        items, has_polled = Items(flow, expire), asyncio.Event()
        items.is_ready.set()
        poller = asyncio.create_task(poll())
        try:
            await has_polled.wait()
            await with_timeout(asyncio.gather(flow.step("fail", fail), items.slow(10 * SECS)), SECS)
        finally:
            poller.cancel()

    record = finish(Run(queue, flow_function, max_attempts=3), clock)
    assert (record.state, calls) == (JobState.DEAD, [*"aaa"])


@pytest.mark.parametrize("together", [asyncio.gather, in_task_group])
def test_step_that_began_while_an_error_waited_does_not_reset_the_attempts(queue, clock, together):
    calls = Calls(a=[Flaky() for _ in range(10)])

    async def flow_function(flow):
        async def fail():
            calls("a")

        async def slow():
            await has_begun.wait()

        async def later():
            has_begun.set()
            await is_raised.wait()
            await pass_turns(100)

        async def raising():
            try:
                await flow.step("fail", fail)
            finally:
                is_raised.set()

        async def loop():
            for number in range(run + 1):
                await flow.step(f"first {number}", pass_turns, 50)
                await flow.step(f"later {number}", later)

        has_begun, is_raised, run = asyncio.Event(), asyncio.Event(), len(calls)
        async with asyncio.timeout(3600):
            await together(raising(), loop(), *(flow.step(f"slow {each}", slow) for each in range(run + 1)))

    assert (finish(Run(queue, flow_function, max_attempts=3), clock).state, calls) == (JobState.DEAD, [*"aaa"])


def test_steps_that_end_during_the_clean_up_of_a_failure_do_not_give_it_unlimited_attempts(queue, clock):
    calls = Calls(a=[Flaky() for _ in range(10)])

    async def flow_function(flow):
        async def fail():
            calls("a")

        async def loop():
            for number in range(2 * run + 2):
                await flow.step("poll", pass_turns, 50 + number)
            has_polled.set()

        has_polled, run = asyncio.Event(), len(calls)
        poller = asyncio.create_task(loop())
        try:
            await flow.step("fail", fail)
        finally:
            await has_polled.wait()
            poller.cancel()

    assert finish(Run(queue, flow_function, max_attempts=3), clock).state is JobState.DEAD


def test_sleep_goes_on_while_an_error_of_its_child_waits(queue, expire):
    async def flow_function(flow):
        async def tick():
            child = asyncio.create_task(items.fail())
            await items.fetch()
            await asyncio.sleep(0.001)  # sleep: a rate limit
            has_ticked.set()
            await child

        items, has_ticked = Items(flow, expire), asyncio.Event()
        return await outcomes_of(tick(), flow.step("limited", has_ticked.wait))

    assert Run(queue, flow_function).result() == ["Flaky", True]


def test_no_step_begins_once_an_error_has_stopped_waiting(queue):
    calls = Calls()

    async def two_steps(flow):
        await flow.step("first", pass_turns, 50)
        await flow.step("second", calls, "second")

    async def flow_function(flow):
        with suppress(ExceptionGroup):
            async with asyncio.timeout(3600), asyncio.TaskGroup() as group:
                group.create_task(flow.step("fail", raise_flaky))
                group.create_task(two_steps(flow))

    Run(queue, flow_function).result()
    assert calls == []


def test_steps_begin_while_the_group_of_another_item_waits_for_its_steps(queue, expire):
    async def flow_function(flow):
        async def raise_outside_steps():
            await flow.step("check", int)
            raise Flaky

        async def group_of_two():
            async with asyncio.TaskGroup() as group:
                group.create_task(items.slow())
                group.create_task(raise_outside_steps())

        items = Items(flow, expire)
        return await outcomes_of(with_timeout(items.two_steps(), SECS), group_of_two())

    assert Run(queue, flow_function).result() == ["saved", "ExceptionGroup"]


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
    assert (calls, run.record.attempts) == ([], 0)
    run.result()
    assert calls == ["save"]
