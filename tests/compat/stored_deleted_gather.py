"""Record the marker for the output of a deleted gather: `python -m tests.compat.stored_deleted_gather`.

Release 0.8.0 wrote `stored/format_1_deleted_gather`. Never regenerate it, or change these steps.
"""

import asyncio
import sys

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, *, is_broken):
    @app.task(max_attempts=1)
    def work() -> int:
        return 1 // (not is_broken)

    @app.workflow(output=str, max_attempts=1)
    async def report(flow: AsyncFlow) -> list[int]:
        flow.job.emit("starting")
        calls = flow.step("check", lambda: 1 // (not is_broken)), flow.gather("children", [work.spec()])
        checked, results = await asyncio.gather(*calls, return_exceptions=True)
        if isinstance(checked, Exception):
            raise checked
        return results

    return report


def record(queue):
    sys.tracebacklimit = 0  # a traceback has local paths
    app = App("unused")
    queue.enqueue_many(ACME, [declare(app, is_broken=True).spec()])
    run_due(queue, app.tasks)


if __name__ == "__main__":
    write_recording(STORED / "format_1_deleted_gather", record)
