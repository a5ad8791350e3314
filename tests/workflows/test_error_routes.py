"""By which routes the error of an overlapping step reaches another task, whose next step then handles it."""

import asyncio
from contextlib import suppress
from functools import partial

import pytest

from telha_queue import App
from telha_queue.errors import JobFailed
from telha_queue.worker import Permanent
from tests.workflows.harness import in_first_run_after

pytestmark = pytest.mark.quick


async def returning_its_error(awaitable):
    try:
        await awaitable
    except Permanent as error:
        return error


async def finish(*awaitables):
    for outcome in await asyncio.gather(*awaitables, return_exceptions=True):
        if isinstance(outcome, Exception):
            raise outcome


async def first_waiter(step, *, catches=False):
    async def sibling():
        await in_first_run_after(payment)
        await step("next")

    payment = asyncio.create_task(returning_its_error(step("pay")) if catches else step("pay"))
    await finish(sibling(), finish(payment))


async def first_waiter_of_a_caught_error(step):
    await first_waiter(step, catches=True)


async def logging_callback(step):
    payment = asyncio.create_task(step("pay"))
    payment.add_done_callback(lambda task: task.exception())
    await in_first_run_after(payment)
    await step("next")
    await payment


async def callback_with_a_lazy_argument(step):
    class Request:
        def __getattr__(self, name):
            raise RuntimeError("there is no request")

    payment = asyncio.create_task(step("pay"))
    payment.add_done_callback(partial(lambda request, task: None, Request()))
    await in_first_run_after(payment)
    await step("next")
    await payment


async def task_with_a_lazy_result(step):
    class User:
        @property
        def __class__(self):
            raise RuntimeError("there is no request")

    async def current_user():
        return User()

    await in_first_run_after(payment := asyncio.create_task(step("pay")))
    await asyncio.create_task(current_user())
    await step("next")
    await payment


async def later_task_of_a_group(step):
    async with asyncio.TaskGroup() as group:
        await in_first_run_after(payment := group.create_task(returning_its_error(step("pay"))))
        group.create_task(step("next"))
    await finish(payment)


async def waiting_creator(step):
    await asyncio.wait([payment := asyncio.create_task(returning_its_error(step("pay")))])
    await asyncio.gather(step("next"))
    await finish(payment)


async def end_of_a_group(step):
    async with asyncio.TaskGroup() as group:
        await in_first_run_after(payment := group.create_task(returning_its_error(step("pay"))))
    await asyncio.gather(step("next"))
    await finish(payment)


async def end_of_a_group_in_a_task(step):
    async def pay():
        async with asyncio.TaskGroup() as group:
            payments.append(group.create_task(returning_its_error(step("pay"))))

    payments = []
    await asyncio.wait([asyncio.create_task(pay())])
    await step("next")
    await finish(*payments)


async def reader_in_a_group(step):
    async def settle():
        async with asyncio.TaskGroup() as group:
            group.create_task(returning_its_error(payment))
        await step("next")

    await finish(payment := asyncio.create_task(step("pay")), settle())


async def task_of_a_callback(step):
    def compensate(task):
        if task.exception():
            reactions.append(asyncio.create_task(step("next")))

    payment, reactions = asyncio.create_task(step("pay")), []
    payment.add_done_callback(compensate)
    await in_first_run_after(payment)
    await finish(*reactions, payment)


async def task_that_raises_it_again(step):
    async def relay():
        if error := await errors.get():
            raise error

    async def settle():
        await asyncio.gather(relay(), return_exceptions=True)
        await step("next")

    payment, errors = asyncio.create_task(step("pay")), asyncio.Queue()
    payment.add_done_callback(lambda task: errors.put_nowait(task.exception()))
    await finish(payment, settle())


async def second_awaiter_of_a_gather(step):
    async def settle():
        await asyncio.gather(batch, return_exceptions=True)
        await step("next")

    await finish(batch := asyncio.gather(step("pay")), settle())


async def waiter_that_reads_a_gather(step):
    async def settle():
        await asyncio.wait([batch])
        if batch.exception():
            await step("next")

    batch = asyncio.gather(step("pay"))
    await finish(settle())
    await batch


async def queue_and_except_block(step):
    async def settle():
        try:
            if error := await errors.get():
                raise error
        except Permanent:
            await step("next")

    payment, errors = asyncio.create_task(step("pay")), asyncio.Queue()
    payment.add_done_callback(lambda task: errors.put_nowait(task.exception()))
    await finish(payment, settle())


def run_and_retry(program):
    """Return the final state, and the calls of a program in which each payment fails once."""
    app, calls = App("unused"), []

    async def work(name: str) -> None:
        await asyncio.to_thread(calls.append, name)
        if name.startswith("pay") and calls.count(name) == 1:
            raise Permanent(name)

    @app.workflow(max_attempts=1)
    async def order(flow):
        async def step(name):
            await flow.step("work", work, name)

        await asyncio.create_task(program(step))

    with app.testing():
        with pytest.raises(JobFailed, match="pay"):
            (handle := order.enqueue()).result(60)
        handle.retry()
        with suppress(JobFailed):
            handle.result(60)
        return handle.record().state.name, calls


@pytest.mark.parametrize(
    "program",
    [
        first_waiter,
        first_waiter_of_a_caught_error,
        later_task_of_a_group,
        callback_with_a_lazy_argument,
        task_with_a_lazy_result,
    ],
)
def test_retry_runs_a_step_whose_error_has_not_reached_the_next_one(program):
    assert run_and_retry(program) == ("COMPLETED", ["pay", "next", "pay"])


@pytest.mark.parametrize(
    "program",
    [
        waiting_creator,
        logging_callback,
        end_of_a_group,
        end_of_a_group_in_a_task,
        reader_in_a_group,
        task_of_a_callback,
        task_that_raises_it_again,
        second_awaiter_of_a_gather,
        waiter_that_reads_a_gather,
        queue_and_except_block,
    ],
)
def test_retry_does_not_run_a_step_whose_error_has_reached_the_next_one(program):
    assert run_and_retry(program) == ("DEAD", ["pay", "next"])


def test_awaiter_of_a_gather_does_not_receive_an_error_that_the_gather_drops_later():
    async def program(step):
        async def pay_late():
            await in_first_run_after(batch)
            await step("pay late")

        async def settle():
            await returning_its_error(batch)
            await in_first_run_after(late)
            await step("next")

        batch = asyncio.gather(step("pay"), late := asyncio.create_task(pay_late()))
        await finish(settle())
        await late

    assert run_and_retry(program) == ("COMPLETED", ["pay", "pay late", "next", "pay late"])


def test_reader_receives_every_member_of_an_exception_group():
    async def program(step):
        async def collect():
            raise ExceptionGroup("payments", [await errors.get(), await returning_its_error(step("pay again"))])

        payment, errors = asyncio.create_task(step("pay")), asyncio.Queue()
        payment.add_done_callback(lambda task: errors.put_nowait(task.exception()))
        [group] = await asyncio.gather(collect(), return_exceptions=True)
        await step("next")
        raise group

    assert run_and_retry(program) == ("DEAD", ["pay", "pay again", "next"])
