"""Record outcomes that a retry has received early: `python -m tests.compat.stored_early`.

Commit a9f98b28 wrote `stored/format_1_early`. Never regenerate it, or change these steps or the names of their
coroutines. Its retried step has run before a stored deadline, and the workflow waits for the signal "end".
"""

import asyncio
import sys

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app, deadline_secs, failures):
    def fetch(item: str) -> str:
        if failures:
            raise failures.pop()
        return item

    @app.workflow(max_attempts=1)
    async def count_late(flow: AsyncFlow) -> int:
        lock, has_expired = asyncio.Lock(), asyncio.Event()

        async def process(item):
            async with lock:
                await flow.step("fetch", fetch, item)

        async def straggle():
            await has_expired.wait()
            await flow.step("late", int)

        tasks = [*map(asyncio.create_task, [process("a"), process("b"), straggle()])]
        _, pending = await asyncio.wait(tasks, timeout=deadline_secs)
        has_expired.set()
        await tasks[-1]
        await asyncio.gather(*tasks)
        await flow.wait("end")
        return len(pending)

    return count_late


def record(queue):
    sys.tracebacklimit = 0  # a traceback has local paths
    workflow = declare(App("unused"), 1, [LookupError()])
    queue.enqueue_many(ACME, [workflow.spec()])
    run_due(queue, [workflow.task])
    queue.retry(ACME, queue.list(ACME)[0].job_id)
    run_due(queue, [workflow.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_early", record)
