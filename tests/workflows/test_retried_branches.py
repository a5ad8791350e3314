"""A retry cannot repeat the order that followed its failed step, and must still not guess a value or repeat a step."""

import asyncio
from contextlib import suppress

import pytest

from telha_queue import JobState
from telha_queue.workflows import retry_from
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import ACME, Calls, Run, finish, pass_turns

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("short_stall")]

PLACES = ["main task", "branch", "branch after the retried step"]


@pytest.fixture(params=PLACES)
def after_failure(request, queue):
    """Return a function that enqueues a workflow, whose `body` runs after another task's step has failed once."""

    def enqueue(body):
        calls, runs = Calls(check=[Flaky()]), []

        async def flow_function(flow):
            runs.append(None)
            check = asyncio.create_task(flow.step("check", calls, "check"))

            async def run_body():
                if len(runs) == 1 or request.param == "branch after the retried step":
                    await asyncio.wait([check])
                return await body(flow, len(runs) > 1)

            value = await (run_body() if request.param == "main task" else asyncio.create_task(run_body()))
            await check
            await flow.sleep("pause", 1)
            return value

        return Run(queue, flow_function)

    enqueue.place = request.param
    return enqueue


class Account:
    def __init__(self):
        self.balance = 0

    def call(self, operation):
        self.balance += operation == "deposit"
        return self.balance


@pytest.mark.parametrize("is_deposit_stored", [False, True])
def test_later_call_does_not_receive_the_value_of_an_omitted_one(after_failure, clock, is_deposit_stored):
    account, balances = Account(), []

    async def body(flow, is_retry):
        if not is_retry:
            await flow.step("read", account.call, "read")
        if is_retry or is_deposit_stored:
            await flow.step("deposit", account.call, "deposit")
        if is_retry:
            balances.append(await flow.step("read", account.call, "read"))

    record = finish(after_failure(body), clock)
    assert (record.state, balances) == (JobState.DEAD, [])
    assert "StepMismatch" in record.last_error


@pytest.mark.parametrize("after_failure", PLACES[1:], indirect=True)  # the main task can omit no step
def test_later_call_receives_its_own_value_after_an_equal_one_is_omitted(after_failure, clock):
    account = Account()

    async def body(flow, is_retry):
        if not is_retry:
            await flow.step("read", account.call, "read")
        await flow.step("deposit", account.call, "deposit")
        return await flow.step("read", account.call, "read")

    finish(run := after_failure(body), clock)
    assert (run.result(), account.balance) == (1, 1)


def test_step_with_another_argument_does_not_run_again(after_failure, clock):
    calls = Calls()

    async def body(flow, is_retry):
        await flow.step("charge", calls, 101 if is_retry else 100)

    record = finish(after_failure(body), clock)
    assert (record.state, calls) == (JobState.DEAD, [100])
    assert "StepMismatch" in record.last_error


def test_declared_change_keeps_the_value_unless_the_retried_step_may_have_caused_it(after_failure, clock):
    calls = Calls()

    async def body(flow, is_retry):
        flow.changed("charge")
        return await flow.step("charge", calls, 101 if is_retry else 100)

    record = finish(run := after_failure(body), clock)
    assert calls == [100]
    if after_failure.place == "branch after the retried step":
        assert "from_step=2" in record.last_error
    else:
        assert run.result() == 100


@pytest.mark.parametrize("after_failure", PLACES[1:], indirect=True)  # the main task is matched by position
def test_declared_change_gives_no_item_of_a_loop_the_value_of_another(after_failure, clock):
    received = []

    async def body(flow, is_retry):
        flow.changed("fetch")
        for item in "abc" if is_retry else "bc":
            received.append((item, await flow.step("fetch", str, item)))

    assert finish(after_failure(body), clock).state is JobState.DEAD
    assert received == [("b", "b"), ("c", "c")]


def test_step_does_not_run_again_after_a_handled_error_of_a_group(after_failure, clock):
    """On Python 3.11, that error leaves the task's count of cancellations at 1."""
    calls = Calls()

    async def fail():
        raise LookupError

    async def body(flow, is_retry):
        with suppress(ExceptionGroup):
            async with asyncio.TaskGroup() as group:
                group.create_task(fail())
        await asyncio.gather(flow.step("charge", calls, 101 if is_retry else 100))

    assert (finish(after_failure(body), clock).state, calls) == (JobState.DEAD, [100])


@pytest.mark.parametrize("items", ["abc", "bca"])
def test_step_does_not_run_again_in_a_task_whose_id_has_shifted(after_failure, clock, items):
    calls = Calls()

    async def body(flow, is_retry):
        mails = [flow.step("mail", str, item) for item in (items if is_retry else "bc")]
        await asyncio.gather(*mails, flow.step("charge", calls, len(mails)))

    assert (finish(after_failure(body), clock).state, calls) == (JobState.DEAD, [2])


@pytest.mark.parametrize("is_shielded", [False, True])
@pytest.mark.parametrize("clean_up", ["same argument", "other argument"])
def test_branch_that_the_error_had_cancelled_goes_on(queue, clock, clean_up, is_shielded):
    calls, runs = Calls(check=[Flaky()]), []

    async def flow_function(flow):
        runs.append(None)

        async def work():
            status = "cancelled"
            try:
                await asyncio.wait([check])
                await pass_turns(10)
                await flow.step("work", calls, "work")
                status = "done" if clean_up == "other argument" else status
            finally:
                step = flow.step("status", calls, status)
                await (asyncio.shield(step) if is_shielded else step)

        async with asyncio.TaskGroup() as group:
            check = group.create_task(flow.step("check", calls, "check"))
            group.create_task(work())
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, len(runs)) == (JobState.COMPLETED, 3), record.last_error
    assert calls == ["check", "cancelled", "check", "work"] + ["done"] * (clean_up == "other argument")


@pytest.mark.parametrize(("items", "failing"), [("abcd", "bc"), ("abcdef", "ae")])
def test_pool_that_starts_a_task_for_each_item_gives_none_the_value_of_another(queue, clock, items, failing):
    calls, values = Calls(**{item: [Flaky()] for item in failing}), set()

    async def fetch(item):
        return calls(item)

    async def flow_function(flow):
        flow.changed("fetch")
        rest, tasks = [*items], []

        async def process(item):
            values.add((item, await flow.step("fetch", fetch, item)))
            await flow.step("save", fetch, item.upper())

        async def work():
            while rest:
                tasks.append(task := asyncio.create_task(process(rest.pop(0))))
                await asyncio.wait([task])

        await asyncio.gather(work(), work())
        return [task.result() for task in tasks]

    record = finish(Run(queue, flow_function), clock)
    assert values <= set(zip(items, items, strict=True))
    assert (record.state, sorted(calls)) == (JobState.COMPLETED, sorted(items + items.upper() + failing))


def test_main_task_may_use_the_name_of_a_step_that_a_branch_no_longer_calls(queue, clock):
    calls = Calls(check=[Flaky()])

    async def flow_function(flow):
        checked = []

        async def check():
            checked.append(await flow.step("check", calls, "check"))

        async def monitor():
            await asyncio.wait([checking])
            if not checked:
                await flow.step("notify", calls, "incomplete")

        checking = asyncio.create_task(check())
        await asyncio.create_task(monitor())
        await checking
        await flow.step("notify", calls, "finished")

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, calls) == (JobState.COMPLETED, ["check", "incomplete", "check", "finished"])


def pipeline(calls, slots, summary=None):
    """Return a workflow whose producers share some slots, and whose consumer takes their items from a queue.

    In the first run, "a" fails before the others begin, and "c" overtakes "b" if there is a slot for it.
    """
    runs = []

    async def fetch(item):
        await pass_turns(500 if item == "b" else 0)
        return calls(item)

    def close():
        calls("close")
        return summary

    async def flow_function(flow):
        runs.append(None)
        limit, items = asyncio.Semaphore(slots), asyncio.Queue()

        async def produce(item):
            if item != "a" and len(runs) == 1:
                await asyncio.wait(producers[:1])
            async with limit:
                items.put_nowait(await flow.step("fetch", fetch, item))

        async def consume():
            while item := await items.get():
                await flow.step("parse", calls, f"parse {item}")
                await flow.step("save", calls, f"save {item}")
            await flow.step("close", close)

        consumer = asyncio.create_task(consume())
        producers = [asyncio.create_task(produce(item)) for item in "abc"]
        await asyncio.wait(producers)
        items.put_nowait(None)
        await consumer
        await producers[0]
        await flow.sleep("pause", 1)

    return flow_function


def test_consumer_may_receive_its_stored_items_in_another_order(queue, clock):
    """In the retry, "a" has one of the slots, so "b" comes before "c"."""
    calls = Calls(a=[Flaky()])
    record = finish(Run(queue, pipeline(calls, 2)), clock)
    assert record.state is JobState.COMPLETED, record.last_error
    assert [each for each in calls if "save" in each] == ["save c", "save b", "save a"]
    assert len(calls) == 11


def test_consumer_may_add_a_round_before_its_stored_last_step(queue, clock):
    calls = Calls(a=[Flaky()])
    record = finish(Run(queue, pipeline(calls, 3)), clock)
    assert record.state is JobState.COMPLETED, record.last_error
    assert calls[-4:] == ["close", "a", "parse a", "save a"]


def test_consumer_that_has_added_a_round_does_not_receive_the_stored_summary(queue, clock):
    record = finish(Run(queue, pipeline(Calls(a=[Flaky()]), 3, summary="two items")), clock)
    assert record.state is JobState.DEAD
    assert "'close' does not match" in record.last_error


def test_new_item_before_the_stored_ones_halts_until_those_may_run_again(queue, clock):
    calls = Calls(a=[Flaky()])
    record = finish(run := Run(queue, pipeline(calls, 1)), clock)
    number = next(step.number for step in run.steps if step.name == "parse")
    assert (record.state, calls[-1]) == (JobState.DEAD, "a")
    assert f"from_step={number}" in record.last_error
    retry_from(queue, ACME, run.job_id, number)
    assert finish(run, clock).state is JobState.COMPLETED
    assert "save a" in calls
