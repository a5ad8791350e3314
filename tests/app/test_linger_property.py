"""Lingering changes no result, stored step, effect or output, under signals, cancellations, stops and kills."""

import asyncio
from contextlib import ExitStack
from functools import partial
from random import Random

import pytest

from telha_queue import AsyncFlow, Flow, JobState
from tests.output_events import surviving
from tests.polling import wait_until
from tests.seed import SEED
from tests.selection import scaled

KINDS = "step", "sleep", "timeout", "early", "wait", "wait", "any", "beside"
SIGNALLED = "wait", "any", "beside"
"""These get their signal once they wait, and after any mishap."""


def declare(app, kind, effects, *, is_async, linger_secs):
    def work(label: str, values: list) -> str:
        effects.append(label)
        return f"{label} after {len(values)}"

    def call(flow, statement, name, values):
        flow.job.emit(name)
        match statement:
            case "step":
                return flow.step(name, work, name, values)
            case "sleep":
                return flow.sleep(name, 0.01)
            case "timeout":
                return flow.wait(name, timeout_secs=0.01)
            case "any":
                return flow.wait_any(name, ["unsent", name], timeout_secs=600)
            case "beside" if is_async:
                return asyncio.gather(flow.wait(name), flow.step("tool", work, name, values))
        return flow.wait(name)

    def run(flow: Flow, program: list[str]) -> str:
        values = []
        for number, statement in enumerate(program):
            values.append(call(flow, statement, f"s{number}", values))
        return repr([values, flow.wait("end")])

    async def run_async(flow: AsyncFlow, program: list[str]) -> str:
        values = []
        for number, statement in enumerate(program):
            values.append(await call(flow, statement, f"s{number}", values))
        return repr([values, await flow.wait("end")])

    return app.workflow(kind, linger_secs=linger_secs, output=str)(run_async if is_async else run)


def has_reached(handle, name):
    return any(step.name == name for step in handle.steps())


def finish(app, program, mishaps, *, is_async, linger_secs):
    """Return what must not depend on lingering, and the number of waits that found the workflow leased."""
    workflow = declare(app, f"flow {len(app.tasks)}", effects := [], is_async=is_async, linger_secs=linger_secs)
    handle, leased = workflow.enqueue(program), 0
    for number, statement in enumerate(program):
        if statement == "early":
            handle.signal(f"s{number}", number)
    with ExitStack() as worker:
        worker.enter_context(app.worker(concurrency=20))
        for number, (statement, mishap) in enumerate(zip(program, mishaps, strict=True)):
            if statement not in SIGNALLED:
                continue
            wait_until(partial(has_reached, handle, f"s{number}"))
            leased += (job := handle.record()).state is JobState.LEASED
            if mishap == "stop":
                worker.close()
                worker.enter_context(app.worker(concurrency=20))
            elif mishap == "cancel":
                handle.cancel()
                handle.retry()
            elif mishap == "kill" and linger_secs > 1:  # as the queue sees it; the earlier run also gets the signal
                app.queue.reclaim(job)
                app.queue.reschedule(job.scope, job.job_id, delay_secs=0)
            for value in "first", "second":
                handle.signal(f"s{number}", value)
        handle.signal("end")
        result = handle.result(60)
    steps = [
        step._replace(started_at=0, ended_at=0, lease=0, until=step.until and step.until - step.started_at)
        for step in handle.steps()
    ]
    return (result, steps, effects, surviving(handle.output())), leased


@pytest.mark.parametrize("is_async", [True, False], ids=["async", "sync"])
def test_lingering_changes_nothing(live_app, is_async):
    for number in range(scaled(3)):
        random = Random(f"{SEED} {is_async} {number}")
        program = [*random.choices(KINDS, k=7), "wait"]
        mishaps = random.choices([None, "stop", "cancel", "kill"], k=len(program))
        run = partial(finish, live_app, program, mishaps, is_async=is_async)
        expected, _ = run(linger_secs=0)
        assert run(linger_secs=600) == (expected, sum(each in SIGNALLED for each in program)), (program, mishaps)
        assert run(linger_secs=random.uniform(0.005, 0.03))[0] == expected, (program, mishaps)
