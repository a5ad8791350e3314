"""Record overlapping steps of a workflow's own task: `python -m tests.compat.stored_own_steps`.

Release 0.7.0 wrote `stored/format_1_own_steps`. Never regenerate it, or change these steps. Its workflow has saved
three items as they arrived, the first two while others were being fetched, and waits.
"""

import asyncio

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, saved, order):
    """Return the workflow, which takes the items in this order, and whose steps append them to `saved`."""

    @app.workflow
    async def collect(flow: AsyncFlow) -> list[str]:
        turns = {item: asyncio.Event() for item in order}

        async def fetch(item: str) -> None:
            await turns[item].wait()

        async def save(item: str) -> str:
            saved.append(item)
            return item.upper()

        tasks = {item: asyncio.create_task(flow.step("fetch", fetch, item)) for item in order}
        values = []
        for item in order:
            turns[item].set()
            await tasks[item]
            values.append(await flow.step("save", save, item))
        await flow.wait("end")
        return values

    return collect


def record(queue):
    collect = declare(App("unused"), [], "abc")
    queue.enqueue_many(ACME, [collect.spec()])
    run_due(queue, [collect.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_own_steps", record)
