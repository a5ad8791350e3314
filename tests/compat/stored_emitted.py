"""Record a checkpoint that has made another task's output final: `python -m tests.compat.stored_emitted`.

Release 0.8.0 wrote `stored/format_1_emitted`. Never regenerate it, or change these steps.
"""

import asyncio

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from telha_queue.worker import Released
from tests.compat.stored_queue import ACME, STORED, write_recording


def declare(app):
    @app.workflow(output=str)
    async def report(flow: AsyncFlow) -> str:
        has_begun, has_emitted = asyncio.Event(), asyncio.Event()

        async def load() -> str:
            has_begun.set()
            await has_emitted.wait()
            if flow.job.durable_continuation is None:
                flow.job.checkpoint(b"saved")
                raise Released(60)
            return flow.job.durable_continuation.decode()

        async def note() -> None:
            await has_begun.wait()
            flow.job.emit("note")
            has_emitted.set()

        return (await asyncio.gather(flow.step("load", load), note()))[0]

    return report


def record(queue):
    report = declare(App("unused"))
    queue.enqueue_many(ACME, [report.spec()])
    run_due(queue, [report.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_emitted", record)
