"""`awaiters` reads asyncio's private attributes, so each Python version must pass this."""

import asyncio

import anyio
import pytest

from telha_queue.workflows.overlap.awaiters import has_failed, has_unread_exception, with_awaiters


async def in_group(coroutine):
    async with asyncio.TaskGroup() as group:
        group.create_task(coroutine)


async def in_anyio_group(coroutine):
    async def run():
        await coroutine

    async with anyio.create_task_group() as group:
        group.start_soon(run)


WAYS = {
    "await": asyncio.create_task,
    "gather": lambda coroutine: asyncio.gather(asyncio.gather(coroutine), return_exceptions=True),
    "wait": lambda coroutine: asyncio.wait([asyncio.create_task(coroutine)]),
    "wait_for": lambda coroutine: asyncio.wait_for(asyncio.create_task(coroutine), 60),
    "shield": asyncio.shield,
    "group": in_group,
    "anyio": in_anyio_group,
}


@pytest.mark.parametrize("way", WAYS.values(), ids=WAYS)
def test_awaiters_are_listed_innermost_first(way):
    parents, found = [], []

    async def level(depth):
        if depth:
            parents.insert(0, asyncio.current_task())
            await way(level(depth - 1))
        else:
            found.extend(with_awaiters(asyncio.current_task(), parents)[1:])

    asyncio.run(level(2))
    assert [each for each in found if isinstance(each, asyncio.Task)] == parents


def test_task_group_does_not_await_its_tasks_during_its_block():
    async def count_awaiters():
        return len(with_awaiters(asyncio.current_task(), ())) - 1

    async def main():
        async with asyncio.TaskGroup() as group:
            task, has_ended = group.create_task(count_awaiters()), asyncio.Event()
            task.add_done_callback(lambda _: has_ended.set())
            await has_ended.wait()
        return task.result()

    assert asyncio.run(main()) == 0


def test_exception_is_unread_until_it_is_retrieved():
    async def fail():
        raise KeyError

    async def main():
        await asyncio.wait([task := asyncio.create_task(fail())])
        assert (has_failed(task), has_unread_exception(task)) == (True, True)
        await asyncio.gather(task, return_exceptions=True)
        assert (has_failed(task), has_unread_exception(task)) == (True, False)

    asyncio.run(main())
