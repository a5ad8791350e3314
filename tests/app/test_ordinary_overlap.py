"""Ordinary async workflows in which step "b" fails once. A retry runs it again, unless its error is handled."""

import asyncio
from collections import Counter
from contextlib import suppress

import pytest

from telha_queue import JobState
from telha_queue.errors import JobFailed

ITEMS = "abcdef"


async def limited(slots, step, name):
    async with slots:
        await step(name)


def raise_first(results):
    for each in results:
        if isinstance(each, Exception):
            raise each


async def gather(step):
    await asyncio.gather(*map(step, ITEMS))


async def group_with_semaphore(step):
    slots = asyncio.Semaphore(2)
    async with asyncio.TaskGroup() as group:
        for name in ITEMS:
            group.create_task(limited(slots, step, name))


async def collect_then_raise(step):
    slots = asyncio.Semaphore(2)
    raise_first(await asyncio.gather(*(limited(slots, step, name) for name in ITEMS), return_exceptions=True))


async def collect_then_summarize(step):
    slots = asyncio.Semaphore(2)
    if any(await asyncio.gather(*(limited(slots, step, name) for name in ITEMS), return_exceptions=True)):
        raise RuntimeError("some failed")


async def await_in_turn(step):
    slots = asyncio.Semaphore(2)
    for task in [asyncio.create_task(limited(slots, step, name)) for name in ITEMS]:
        await task


async def wait_then_results(step):
    slots = asyncio.Semaphore(2)
    done, _ = await asyncio.wait([asyncio.create_task(limited(slots, step, name)) for name in ITEMS])
    for task in done:
        task.result()


async def chunks_then_raise(step):
    results = []
    for chunk in "ab", "cd", "ef":
        results += await asyncio.gather(*map(step, chunk), return_exceptions=True)
    raise_first(results)


async def consume_in_a_group(step):
    slots, errors = asyncio.Semaphore(2), []

    async def consume(name):
        try:
            await step(name)
        except ValueError as error:
            errors.append(error)
        slots.release()

    async with asyncio.TaskGroup() as group:
        for name in ITEMS:
            await slots.acquire()
            group.create_task(consume(name))
    return errors


async def producer_in_a_group(step):
    raise_first(await consume_in_a_group(step))


async def background_task(step):
    task = asyncio.create_task(step("b"))
    await asyncio.gather(step("a"), step("c"))
    await asyncio.gather(step("d"), step("e"))
    await task


async def background_gather(step):
    batch = asyncio.gather(step("a"), step("b"))
    await asyncio.gather(step("c"), step("d"))
    await asyncio.gather(step("e"), step("f"))
    await batch


async def undo_in_except(step):
    try:
        await asyncio.gather(step("a"), step("b"))
    except ValueError:
        await step("undo")
        raise


async def undo_together_in_except(step):
    try:
        await asyncio.gather(step("a"), step("b"))
    except ValueError:
        await asyncio.gather(step("undo"), step("notify"))
        raise


async def undo_after_collecting(step):
    results = await asyncio.gather(step("a"), step("b"), return_exceptions=True)
    if any(results):
        await asyncio.gather(step("undo"), step("notify"))
    raise_first(results)


async def undo_in_each_order(step):
    async def order(names):
        results = await asyncio.gather(*map(step, names), return_exceptions=True)
        if any(results):
            await step("undo")
        raise_first(results)

    await asyncio.gather(order("ab"), order("cd"))


async def undo_after_a_group(step):
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(step("a"))
            group.create_task(step("b"))
    except* ValueError:
        await asyncio.gather(step("undo"), step("notify"))
        raise


async def undo_after_a_producer(step):
    if errors := await consume_in_a_group(step):
        await step("undo")
    raise_first(errors)


async def undo_in_a_dependent_task(step):
    payment = asyncio.create_task(step("b"))

    async def settle():
        if any(await asyncio.gather(payment, return_exceptions=True)):
            await step("undo")

    await asyncio.gather(settle(), step("a"))
    await payment


def run_with_retries(app, program):
    """Return the workflow's record, and how often each step has run."""
    calls = []

    async def work(name: str) -> None:
        await asyncio.to_thread(calls.append, name)
        if name == "b" and calls.count("b") == 1:
            raise ValueError(name)

    @app.workflow(max_attempts=3)
    async def order(flow):
        async def step(name):
            await flow.step("work", work, name)

        await program(step)

    with app.testing():
        run = order.enqueue()
        with suppress(JobFailed):
            run.result(7200)
        return run.record(), Counter(calls)


@pytest.mark.parametrize(
    ("program", "items"),
    [
        (gather, ITEMS),
        (group_with_semaphore, ITEMS),
        (collect_then_raise, ITEMS),
        (collect_then_summarize, ITEMS),
        (await_in_turn, ITEMS),
        (wait_then_results, ITEMS),
        (producer_in_a_group, ITEMS),
        (background_task, "abcde"),
        (background_gather, ITEMS),
    ],
)
def test_retry_repeats_only_the_failed_step(app, program, items):
    record, calls = run_with_retries(app, program)
    assert record.state is JobState.COMPLETED, record.last_error
    assert calls == Counter(items + "b")


@pytest.mark.quick
@pytest.mark.parametrize(
    ("program", "steps"),
    [
        (undo_in_except, "a b undo"),
        (undo_together_in_except, "a b undo notify"),
        (undo_after_collecting, "a b undo notify"),
        (undo_in_each_order, "a b c d undo"),
        (undo_after_a_group, "a b undo notify"),
        (undo_in_a_dependent_task, "a b undo"),
        # The task that has received the error starts the next chunk, just as `undo_after_collecting` starts its undo.
        (chunks_then_raise, "a b c d e f"),
        (undo_after_a_producer, "a b c d e f undo"),
    ],
)
def test_step_whose_error_is_handled_does_not_run_again(app, program, steps):
    record, calls = run_with_retries(app, program)
    assert (record.state, calls) == (JobState.DEAD, Counter(steps.split()))
    assert "later steps have handled this error" in record.last_error
