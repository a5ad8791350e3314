"""Time the replay of a step, as the difference between resuming a long workflow and an empty one."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from functools import partial
from statistics import median
from typing import Any

from bench.load import Measurement, Options, time_call
from bench.peers.protocol import expect
from bench.workflows.bodies import increment
from bench.workflows.stores import empty_store
from telha_queue import App, AsyncFlow, Flow
from telha_queue.testing import run_due
from telha_queue.workflows import history

_SLEEP_SECS = 86_400


def count(flow: Flow, steps: int) -> None:
    for number in range(steps):
        flow.step("increment", increment, number)
    flow.sleep("sleep", _SLEEP_SECS)


async def count_async(flow: AsyncFlow, steps: int) -> None:
    for number in range(steps):
        await flow.step("increment", increment, number)
    await flow.sleep("sleep", _SLEEP_SECS)


def run(options: Options, engine: str) -> Iterator[Measurement]:
    steps = options.size(5000, 200)
    with empty_store(engine, options) as store, closing(App(store.location)) as app:
        for style, workflow in ("sync", app.workflow()(count)), ("async", app.workflow()(count_async)):
            long, empty = workflow.enqueue(steps), workflow.enqueue(0)
            run_due(app.queue, app.tasks)
            for is_cached in True, False:
                secs = _resumption_secs(app, long, is_cached) - _resumption_secs(app, empty, is_cached)
                label = f"{engine}, replayed {style} step, {'same' if is_cached else 'other'} worker"
                yield Measurement(label, secs / steps * 1e6, unit="µs")


def _resumption_secs(app: App, handle: Any, is_cached: bool) -> float:
    times = []
    for _ in range(15):
        if not is_cached:
            history.cache.reset()
        app.queue.reschedule(handle.scope, handle.job_id, delay_secs=0)
        times.append(time_call(partial(run_due, app.queue, app.tasks)))
    expect(handle.record().last_error is None, "a workflow failed")
    return median(times)
