"""Record a marker that withdraws a timeout: `python -m tests.compat.stored_timeout`.

Release 0.8.0 wrote `stored/format_1_timeout`, and with the row of the failure, `stored/format_1_failed_timeout`. Never
regenerate them, or change these steps or the names of their coroutines. The workflow has died of a timeout that another
task's step has stored.
"""

import asyncio
import sys

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, timeout_secs):
    @app.workflow(max_attempts=1)
    async def fetch(flow: AsyncFlow) -> str:
        has_timed_out, is_ready = asyncio.Event(), asyncio.Event()

        async def prepare() -> None:
            await flow.step("prepare", has_timed_out.wait)
            is_ready.set()

        preparing = asyncio.create_task(prepare())
        try:
            async with asyncio.timeout(timeout_secs):
                await is_ready.wait()
        finally:
            has_timed_out.set()
            await preparing
        return "ready"

    return fetch


def record(queue):
    sys.tracebacklimit = 0  # a traceback has local paths
    fetch = declare(App("unused"), 0.1)
    queue.enqueue_many(ACME, [fetch.spec()])
    run_due(queue, [fetch.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_failed_timeout", record)
