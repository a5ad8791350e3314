"""A timeout does not count the time for which the running steps of other tasks hold up the run."""

import asyncio
import threading
from contextlib import suppress

import pytest

from telha_queue import JobState
from telha_queue.worker import Worker
from telha_queue.workflows.overlap.pauses import MAX_PAUSE_SECS
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import ACME, SECS, Calls, Run, finish, pass_turns, with_timeout, workflow_task

pytestmark = pytest.mark.quick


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


def test_timeout_of_another_task_can_end_a_hung_step_after_the_longest_pause(queue, expire):
    calls, moves = Calls(a=[Flaky()]), []

    async def fail():
        calls("a")

    async def hang():
        while True:
            await pass_turns(100)
            if calls:
                await pass_turns(100)
                moves.append(expire())

    async def flow_function(flow):
        primary, backup = with_timeout(flow.step("primary", fail), SECS / 2), flow.step("backup", hang)
        tasks = [asyncio.create_task(primary), asyncio.create_task(backup)]
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    Run(queue, flow_function).result()
    assert len(moves) * SECS > MAX_PAUSE_SECS


def test_timeout_goes_on_with_the_time_that_it_had_left(queue, expire):
    """Each step takes `SECS`, and so does the wait between them."""
    calls, has_asked = Calls(), []

    async def take_time(name):
        calls(name)
        expire()
        await pass_turns(100)

    async def fail():
        await pass_turns(10)
        raise Flaky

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

        steps = flow.step("fail", fail), flow.step("slow", slow), with_timeout(pages(), 2.5 * SECS)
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
