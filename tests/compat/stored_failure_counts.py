"""Record the row that counts a step's failures: `python -m tests.compat.stored_failure_counts`.

Release 0.8.0 wrote `stored/format_1_failure_counts`. Never regenerate it, or change these steps.
"""

import asyncio
import sys
from itertools import count

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, attempts):
    @app.workflow(max_attempts=3)
    async def watch(flow: AsyncFlow) -> None:
        async def fail():
            attempts.append(flow.job.attempt)
            raise RuntimeError

        failing = asyncio.create_task(flow.step("fail", fail))
        for number in count():
            await flow.step("poll", int, number)
            await flow.sleep("pause", 1)
            if failing.done():
                break
        await failing

    return watch


def record(queue):
    sys.tracebacklimit = 0  # a traceback has local paths
    app, attempts = App("unused"), []
    queue.enqueue_many(ACME, [declare(app, attempts).spec()])
    for _ in range(4):  # each attempt is suspended once
        run_due(queue, app.tasks)
        queue._clock.advance(60)
    assert attempts == [1, 2]


if __name__ == "__main__":
    write_recording(STORED / "format_1_failure_counts", record)
