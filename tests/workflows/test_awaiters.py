"""`awaiters_of` reads asyncio's private attributes, so each Python version must pass this."""

import asyncio

import pytest

from telha_queue.workflows.overlap.awaiters import awaiters_of


async def in_group(coroutine):
    async with asyncio.TaskGroup() as group:
        group.create_task(coroutine)


WAYS = {
    "await": asyncio.create_task,
    "gather": lambda coroutine: asyncio.gather(asyncio.gather(coroutine), return_exceptions=True),
    "wait": lambda coroutine: asyncio.wait([asyncio.create_task(coroutine)]),
    "wait_for": lambda coroutine: asyncio.wait_for(asyncio.create_task(coroutine), 60),
    "shield": asyncio.shield,
    "group": in_group,
}


@pytest.mark.parametrize("way", WAYS.values(), ids=WAYS)
def test_awaiters_are_listed_innermost_first(way):
    parents, found = [], {}

    async def level(depth):
        if depth:
            parents.insert(0, asyncio.current_task())
            await way(level(depth - 1))
        else:
            found.update(awaiters_of(asyncio.current_task()))

    asyncio.run(level(2))
    assert [*found] == parents
    assert [isinstance(each, asyncio.Future) for each in found.values()] == [True, True]
