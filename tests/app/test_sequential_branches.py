"""Async workflows that use several tasks or threads, but whose steps never overlap, follow the sequential rules."""

import asyncio
import gc
import random
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from itertools import count
from unittest.mock import AsyncMock, patch

import pytest

from telha_queue import AsyncFlow
from telha_queue.errors import ConfigError, JobFailed
from telha_queue.worker import Retry
from tests.polling import TIMEOUT_SECS
from tests.selection import narrowed

pytestmark = pytest.mark.quick

with_and_without_replay = pytest.mark.parametrize("replay", [False, True])


def result_of(app, function, replay=False, **options):
    workflow = app.workflow("flow", max_attempts=3, **options)(function)
    with app.testing(replay=replay):
        return workflow.enqueue().result(3600)


def fail():
    raise Retry("down")


@pytest.mark.parametrize("others", ["none", "idle sibling", "later gather"])
def test_changed_input_takes_the_step_at_its_position(app, others):
    numbers = count(1)

    def add(buffer):
        buffer.append("row")
        if len(buffer) == 2:
            buffer.clear()
        return next(numbers)

    async def body(flow):
        flow.changed("add")
        buffer = await flow.step("open", list)
        return [await asyncio.create_task(flow.step("add", add, buffer)) for _ in range(4)]

    async def sibling(flow, turn):
        if others == "idle sibling":
            await flow.step("sibling", int)
        await turn.wait()
        await turn.wait()

    async def function(flow):
        turn = asyncio.Barrier(2)
        async with asyncio.TaskGroup() as group:
            group.create_task(sibling(flow, turn))
            await turn.wait()
            values = await group.create_task(body(flow))
            await turn.wait()
        if others == "later gather":
            await asyncio.gather(flow.step("a", int), flow.step("b", int))
        await flow.sleep("pause", 60)
        return values

    assert result_of(app, function) == [1, 2, 3, 4]


@pytest.mark.parametrize("fails", narrowed([False, True], False))
def test_branch_that_overtakes_its_sibling_in_a_replay_never_gets_its_value(app, fails):
    runs, received = count(), []

    def bill(name, is_down):
        return fail() if is_down() else name

    async def function(flow):
        lock, has_billed, run = asyncio.Lock(), asyncio.Event(), next(runs)

        async def branch(name):
            async with lock:
                await flow.step("read", str, name)
            if name == ("a" if run == 1 else "b"):
                await has_billed.wait()
            async with lock:
                value = await flow.step("bill", bill, name, lambda: fails and (name, run) == ("b", 0))
            received.append((name, value))
            has_billed.set()

        await asyncio.gather(branch("a"), branch("b"))
        await flow.sleep("pause", 60)

    result_of(app, function)
    assert set(received) == {("a", "a"), ("b", "b")}


def taking_turns(next_order, bill):
    """Return a workflow whose branches run one step at a time, in an order that each run chooses."""

    async def function(flow):
        order, changed = next_order(), asyncio.Condition()

        async def branch(name):
            value = name
            for _ in range(2):
                async with changed:
                    await changed.wait_for(lambda: order[0] == name)
                    value = await flow.step("bill", bill, value)
                    del order[0]
                    changed.notify_all()
            return value

        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(branch(name)) for name in "abc"]
        await flow.sleep("pause", 60)
        return [each.result() for each in tasks]

    return function


@with_and_without_replay
@pytest.mark.parametrize("order_seed", range(6))
def test_unordered_branches_get_their_own_values_in_any_order(app, replay, order_seed):
    rng, billed = random.Random(order_seed), []
    inputs = ["a", "a+", "b", "b+", "c", "c+"]
    down = rng.sample(inputs, 2)

    def bill(value):
        if value in down:
            down.remove(value)
            fail()
        billed.append(value)
        return f"{value}+"

    function = taking_turns(lambda: rng.sample("aabbcc", 6), bill)
    assert result_of(app, function, replay, unordered_branches=True) == ["a++", "b++", "c++"]
    assert sorted(billed) == inputs


def test_branches_in_another_order_get_their_own_values(app, monkeypatch):
    monkeypatch.setattr("telha_queue.workflows.overlap.stored.STALL_SECS", 0.02)
    orders = iter(["abcabc"])
    function = taking_turns(lambda: [*next(orders, "cbacba")], "{}+".format)
    assert result_of(app, function) == ["a++", "b++", "c++"]


@pytest.mark.parametrize(("value", "message"), [(1, "True or False"), (True, "needs async def")])
def test_unordered_branches_is_validated(app, value, message):
    with pytest.raises(ConfigError, match=message):
        app.workflow("flow", unordered_branches=value)(lambda flow: None)


@with_and_without_replay
def test_branches_that_share_a_lock_may_declare_changes(app, replay):
    async def function(flow):
        lock = asyncio.Lock()

        async def branch(number):
            flow.removed("legacy")
            assert flow.added("parse")
            async with lock:
                return await flow.step("parse", int, number)

        return await asyncio.gather(*map(branch, "012"))

    assert result_of(app, function, replay) == [0, 1, 2]


def test_thread_may_declare_a_change(app):
    async def function(flow):
        return await asyncio.to_thread(lambda: flow.added("scan"))

    assert result_of(app, function) is True


@with_and_without_replay
def test_fallback_step_has_attempts_of_its_own(app, replay):
    async def function(flow):
        with suppress(Retry):
            await asyncio.create_task(flow.step("primary", fail))
        return await flow.step("fallback", lambda: flow.job.attempt)

    assert result_of(app, function, replay) == 1


@with_and_without_replay
def test_unhandled_error_of_a_branch_ends_the_workflow(app, replay):
    async def function(flow):
        lock = asyncio.Lock()

        async def branch(name, step):
            async with lock:
                await flow.step(name, step)

        await asyncio.gather(branch("a", fail), branch("b", int))

    with pytest.raises(JobFailed) as failure:
        result_of(app, function, replay)
    assert failure.value.error.startswith("Retry: down")


@with_and_without_replay
def test_step_may_run_in_another_loop_while_the_workflows_loop_is_blocked(app, replay):
    async def function(flow):
        with ThreadPoolExecutor() as pool:
            return [pool.submit(asyncio.run, flow.step("parse", int, each)).result(TIMEOUT_SECS) for each in "12"]

    assert result_of(app, function, replay) == [1, 2]


def test_steps_of_two_loops_may_overlap(app):
    has_called = threading.Event()

    async def call(flow):
        asyncio.get_running_loop().call_soon(has_called.set)
        return await flow.step("b", int)

    async def function(flow):
        in_other_loop = asyncio.to_thread(asyncio.run, call(flow))
        return await asyncio.gather(flow.step("a", has_called.wait, TIMEOUT_SECS), in_other_loop)

    assert result_of(app, function) == [True, 0]


def test_error_of_a_task_that_is_never_awaited_is_logged(app, caplog):
    async def background(flow):
        await flow.step("a", int)
        raise LookupError("forgotten")

    async def function(flow):
        await asyncio.wait([asyncio.create_task(background(flow))])

    result_of(app, function)
    gc.collect()
    assert "LookupError: forgotten" in caplog.text


def test_patched_sleep_sees_only_the_users_calls(app):
    async def function(flow):
        await asyncio.create_task(flow.step("a", int))

    with patch("asyncio.sleep", AsyncMock()) as sleep:
        result_of(app, function)
    sleep.assert_not_awaited()


def test_fake_flow_needs_no_run():
    class Fake(AsyncFlow):
        async def step(self, name, function, /, *args):
            return function(*args)

    assert asyncio.run(Fake(None).step("parse", int, "1")) == 1
