"""Record a step with `cancelling`: `python -m tests.compat.stored_cancelling`.

Commit bbfe49bf wrote `stored/format_1_cancelling`. Never regenerate it, or change these steps. Its workflow has died of
a step's error, which has cancelled another task. That task has stored its status.
"""

import asyncio
import sys

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, *, is_fixed):
    def check() -> None:
        if not is_fixed:
            raise LookupError

    def set_status(status: str) -> str:
        return status

    @app.workflow(max_attempts=1)
    async def publish(flow: AsyncFlow) -> str:
        has_checked = asyncio.Event()

        async def report():
            try:
                await has_checked.wait()
            except asyncio.CancelledError:
                await flow.step("status", set_status, "cancelled")
                raise
            return await flow.step("status", set_status, "published")

        async with asyncio.TaskGroup() as group:
            reporting = group.create_task(report())
            await group.create_task(flow.step("check", check))
            has_checked.set()
        return reporting.result()

    return publish


def record(queue):
    sys.tracebacklimit = 0  # a traceback has local paths
    publish = declare(App("unused"), is_fixed=False)
    queue.enqueue_many(ACME, [publish.spec()])
    run_due(queue, [publish.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_cancelling", record)
