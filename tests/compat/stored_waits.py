"""Record the steps' `task_hashes` and `follows_hashes`: `python -m tests.compat.stored_waits`.

Release 0.7.0 wrote `stored/format_1_waits`. Never regenerate it, or change these steps. Its workflow has saved eight
items in the order of the set that `asyncio.wait` returned, and waits.
"""

import asyncio

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app):
    """Return the workflow, whose result pairs each item with the value of its step."""

    @app.workflow
    async def collect(flow: AsyncFlow) -> list[list[int]]:
        done, _ = await asyncio.wait([asyncio.create_task(flow.step("fetch", int, item)) for item in range(8)])
        pairs = [[task.result(), await flow.step("save", int, task.result())] for task in done]
        await flow.wait("end")
        return pairs

    return collect


def record(queue):
    collect = declare(App("unused"))
    queue.enqueue_many(ACME, [collect.spec()])
    run_due(queue, [collect.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_waits", record)
