"""Record a marker that has replaced a failed step: `python -m tests.compat.stored_gap`.

Release 0.8.0 wrote `stored/format_1_gap`. Never regenerate it, or change these steps or the names of their coroutines.
Its workflow has died of a step that came after a timer, and before another step.
"""

import asyncio
import sys

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, timer_secs, text):
    @app.workflow(max_attempts=1)
    async def parse(flow: AsyncFlow) -> int:
        async def delayed() -> int:
            await asyncio.sleep(timer_secs)  # sleep: is an event
            return await flow.step("parse", int, text)

        await asyncio.wait([task := asyncio.create_task(delayed())])
        await flow.step("report", int)
        return await task

    return parse


def record(queue):
    sys.tracebacklimit = 0  # a traceback has local paths
    parse = declare(App("unused"), 0.01, "not a number")
    queue.enqueue_many(ACME, [parse.spec()])
    run_due(queue, [parse.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_gap", record)
