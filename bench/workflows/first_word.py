"""Time a waiting workflow's answer: from a signal to its next line, and to its first item in a reader."""

from __future__ import annotations

import asyncio
import os
import time
from pathlib import Path
from statistics import median
from typing import Any

from bench.load import Options
from bench.peers.protocol import expect
from bench.workflows.application import running_worker
from bench.workflows.apps import SIGNAL, WAIT_SECS
from bench.workflows.stores import empty_store
from bench.workflows.systems import POSTGRES_SETTINGS
from telha_queue import App, AsyncFlow, current_job

LINGER_SECS = {"suspended": 0, "lingering": 60}
SAMPLES = 8
"""Of each kind. No more workflows can linger in a default worker."""
SILENCE_SECS = 5
"""After this long, a reader polls at its lowest rate."""
ANSWER_SECS = 0.1
GAP_SECS = 0.17
"""Between two signals. It is longer than an answer, and no multiple of a reader's polling interval."""


async def answer() -> None:
    """Emit the time, and keep running like a model that has more to say. The end of a step would store the item."""
    current_job().emit(time.monotonic())
    await asyncio.sleep(ANSWER_SECS)


async def chat(flow: AsyncFlow) -> None:
    await flow.wait(SIGNAL, str)
    await flow.step("answer", answer)


class Chats:
    """An `App` with default settings, and a workflow for each way of waiting."""

    def __init__(self, location: Path | str) -> None:
        self.app = App(location)
        self.by_kind = {
            kind: self.app.workflow(kind, output=float, linger_secs=secs)(chat) for kind, secs in LINGER_SECS.items()
        }


def measure(engine: str, options: Options) -> dict[str, dict[str, float]]:
    """Return the median delays to the `line` and the `word` for each way of waiting, in milliseconds."""
    with empty_store(engine, options, POSTGRES_SETTINGS) as store:
        chats = Chats(store.location)
        with running_worker(chats.app, store.location, store.directory, f"{__name__}:app"):
            return asyncio.run(_measure(chats, options.size(SAMPLES, 1), options.size(SILENCE_SECS, 1)))


async def _measure(chats: Chats, samples: int, silence_secs: float) -> dict[str, dict[str, float]]:
    await _converse(chats.by_kind["suspended"], 0)  # waits for the worker to start
    kinds = [*LINGER_SECS] * samples
    delays = await asyncio.gather(
        *(_converse(chats.by_kind[kind], silence_secs + number * GAP_SECS) for number, kind in enumerate(kinds))
    )
    figures = {}
    for offset, kind in enumerate(LINGER_SECS):
        lines, words = zip(*delays[offset :: len(LINGER_SECS)], strict=True)
        figures[kind] = {"line": round(1000 * median(lines), 3), "word": round(1000 * median(words), 3)}
    return figures


async def _converse(workflow: Any, silence_secs: float) -> tuple[float, float]:
    """Follow a new workflow, signal it after a silence, and return the delays to its next line and its first word."""

    async def read() -> list[tuple[float, float]]:
        return [(item.value, time.monotonic()) async for item in run.output_async(timeout_secs=WAIT_SECS)]

    run = await workflow.enqueue_async()
    reading = asyncio.create_task(read())
    await asyncio.sleep(silence_secs)
    sent_at = time.monotonic()
    await run.signal_async(SIGNAL, "hello")
    items = await reading
    expect(len(items) == 1, f"a reader got {len(items)} items instead of one")
    emitted_at, read_at = items[0]
    return emitted_at - sent_at, read_at - sent_at


app = Chats(os.environ.get("BENCH_QUEUE", "queue")).app
