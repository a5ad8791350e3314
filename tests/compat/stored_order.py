"""Record the order of an async workflow's outcomes: `python -m tests.compat.stored_order`.

Release 0.8.0 wrote `stored/format_1_order`, whose steps have `caller`, `events`, `alike`, `spared`, `is_marker` and
`layouts`. Never regenerate it, or change these steps or the names of their coroutines.
"""

import asyncio
from contextlib import suppress
from dataclasses import dataclass

from telha_queue import App, AsyncFlow
from telha_queue.testing import run_due
from tests.compat.stored_queue import ACME, STORED, write_recording


@dataclass
class Mirror:
    name: str
    secs: float


def declare(app, called, timer_secs, mirrors):
    """Return the workflow, whose steps append to `called`."""

    async def ask(mirror: Mirror) -> str:
        called.append(mirror.name)
        await asyncio.sleep(mirror.secs)  # sleep: decides the order in the recording
        return mirror.name

    @app.workflow(max_attempts=1)
    async def download(flow: AsyncFlow) -> list[str]:
        tasks = [asyncio.create_task(flow.step("ask", ask, each)) for each in mirrors]
        done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        values, lock = [done.pop().result()], asyncio.Lock()
        for task in pending:
            task.cancel()
        try:
            async with asyncio.timeout(timer_secs):
                await flow.step("slow", ask, Mirror("slow", 3600))
        except TimeoutError:
            values.append("timed out")

        async def in_turn(name: str) -> None:
            async with lock:
                values.append(await flow.step("equal", lambda: called.append(name) or name))

        async def refund() -> None:
            values.append(await flow.step("refund", ask, Mirror("refund", 0.2)))

        async def fail() -> None:
            await flow.step("search", int)
            raise LookupError

        await asyncio.gather(in_turn("first"), in_turn("second"))
        with suppress(ExceptionGroup):
            async with asyncio.TaskGroup() as group:
                group.create_task(refund())
                group.create_task(fail())
        for _ in range(3):
            await asyncio.gather(asyncio.sleep(timer_secs), asyncio.sleep(timer_secs))  # sleep: each is an event
        await flow.wait("end")
        return values

    return download


MIRRORS = [Mirror("a", 3600), Mirror("b", 0)]


def record(queue):
    download = declare(App("unused"), [], 0.5, MIRRORS)
    queue.enqueue_many(ACME, [download.spec()])
    run_due(queue, [download.task])


if __name__ == "__main__":
    write_recording(STORED / "format_1_order", record)
