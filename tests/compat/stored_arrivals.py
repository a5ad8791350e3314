"""Record the fields `arrivals` and `undelivered` of steps: `python -m tests.compat.stored_arrivals`.

Release 0.7.0 wrote `stored/format_1_arrivals`. Never regenerate it, or change these steps. Its workflow has saved three
items, which arrived in reverse order. It has then handled the failure of a task group, which has spared a running step,
and waits.
"""

import asyncio
from contextlib import suppress

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, saved):
    """Return the workflow, whose steps append the items to `saved`."""

    @app.workflow
    async def collect(flow: AsyncFlow) -> list[int]:
        turns = [asyncio.Event() for _ in range(3)]
        turns[-1].set()

        async def fetch(item: int) -> int:
            await turns[item].wait()
            return item

        async def save(item: int) -> int:
            saved.append(item)
            turns[item - 1].set()
            return item

        tasks = [asyncio.create_task(flow.step("fetch", fetch, item)) for item in range(3)]
        values = [await flow.step("save", save, await arrival) for arrival in asyncio.as_completed(tasks)]
        has_failed = asyncio.Event()

        async def refund() -> None:
            values.append(await flow.step("refund", slow_refund))

        async def slow_refund() -> int:
            await has_failed.wait()
            await asyncio.sleep(0.1)  # sleep: the group cancels the branch meanwhile
            return 100

        async def fail() -> None:
            await flow.step("search", int)
            has_failed.set()
            raise LookupError

        with suppress(ExceptionGroup):
            async with asyncio.TaskGroup() as group:
                group.create_task(refund())
                group.create_task(fail())
        await flow.wait("end")
        return values

    return collect


def record(queue):
    collect = declare(App("unused"), [])
    queue.enqueue_many(ACME, [collect.spec()])
    run_due(queue, [collect.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_arrivals", record)
