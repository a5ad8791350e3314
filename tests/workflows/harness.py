"""Runs workflow functions on any queue, in the calling thread."""

import asyncio
import inspect
import itertools
import json
from contextlib import suppress
from functools import partial

import anyio

from telha_queue import JobState, Scope, current_flow
from telha_queue.testing import run_due
from telha_queue.worker import JSON, task
from telha_queue.workflows import CONTROL_TASKS, TaskSpec, read_steps, run_workflow, run_workflow_async, send_signal

ACME = Scope.named("acme")
DEATH = "the worker died (signal SIGSEGV)"
SECS = 20
"""How far the fixture `expire` moves the clock."""


def workflow_task(function, kind="flow"):
    def handler(job):
        return run_workflow(job, function, {})

    async def async_handler(job):
        return await run_workflow_async(job, function, {})

    return task(kind, codec=JSON, keeps_result=True)(
        async_handler if inspect.iscoroutinefunction(function) else handler
    )


def child(child_task, *args):
    return TaskSpec.of(child_task.spec(*args), json.loads)


def crash(queue, kind, note=DEATH):
    """End an attempt as a worker does that finds its predecessor dead."""
    lease = queue.lease_next(ACME, kinds=kind, worker_id="w")
    queue.stats(lease, note)
    queue.reclaim(lease)


async def pass_turns(count):
    for _ in range(count):
        await asyncio.sleep(0)  # sleep: takes no time


async def pass_turns_in_thread(count):
    """Run a thread that ends once the loop has made this many passes."""
    loop = asyncio.get_running_loop()
    await asyncio.to_thread(lambda: asyncio.run_coroutine_threadsafe(pass_turns(count), loop).result())


async def in_task_group(*coroutines):
    async with asyncio.TaskGroup() as group:
        tasks = [*map(group.create_task, coroutines)]
    return [each.result() for each in tasks]


async def with_timeout(awaitable, secs):
    async with asyncio.timeout(secs):
        return await awaitable


async def with_anyio(awaitable, secs):
    with anyio.fail_after(secs):
        return await awaitable


async def racing_a_sleep(awaitable, secs):
    task, deadline = asyncio.create_task(awaitable), asyncio.create_task(asyncio.sleep(secs))  # sleep: a deadline
    await asyncio.wait([task, deadline], return_when=asyncio.FIRST_COMPLETED)
    deadline.cancel()
    return _result_or_timeout(task)


async def checked_after_a_sleep(awaitable, secs):
    task = asyncio.create_task(awaitable)
    task.add_done_callback(wake := partial(lambda sleeper, _: sleeper.cancel(), asyncio.current_task()))
    with suppress(asyncio.CancelledError):
        await asyncio.sleep(secs)  # sleep: a deadline
    task.remove_done_callback(wake)
    return _result_or_timeout(task)


def _result_or_timeout(task):
    if task.cancel():
        raise TimeoutError
    return task.result()


def watched_by_a_sibling(awaitable, secs):
    """The caller creates the task, and the one that runs the returned coroutine sets the timeout."""
    return asyncio.wait_for(asyncio.create_task(awaitable), secs)


async def in_first_run_after(*tasks):
    """Make the first run store the next step after these tasks, without making that step depend on them."""
    if current_flow().job.record.lease_generation == 1:
        await asyncio.wait(tasks)


async def beside_a_sleeper(flow, awaitable):
    """Poll until the awaitable has ended, so that each attempt stores new steps and is suspended."""
    task = asyncio.ensure_future(awaitable)
    for number in itertools.count():
        await flow.step("poll", int, number)
        await flow.sleep("pause", 1)
        if task.done():
            break
    return await task


class Run:
    """One enqueued workflow. Assign `function` to deploy other code."""

    def __init__(self, queue, function, *tasks, **options):
        self.queue, self.function, self.tasks = queue, function, tasks
        self.job_id = workflow_task(function).options(**options).enqueue(queue, ACME).job_id

    def run(self, *, tasks=None, **options):
        """Run what is due, and return the workflow's record."""
        tasks = [*self.tasks, *CONTROL_TASKS] if tasks is None else tasks
        run_due(self.queue, [workflow_task(self.function), *tasks], scope=ACME, **options)
        return self.record

    def result(self):
        record = self.run()
        assert record.state is JobState.COMPLETED, record.last_error
        return json.loads(record.result)

    def signal(self, name, *value, **options):
        return send_signal(self.queue, ACME, self.job_id, name, *value, **options)

    def retry(self):
        self.queue.retry(ACME, self.job_id)

    @property
    def record(self):
        return self.queue.get(ACME, self.job_id)

    @property
    def steps(self):
        return [*read_steps(self.queue, ACME, self.job_id)]


def finish(run, clock, runs=6):
    for _ in range(runs):
        if run.run().state is not JobState.PENDING:
            break
        clock.advance(3600)
    return run.record


class Calls(list):
    """A step function that records its argument, and raises the errors that are queued for it."""

    def __init__(self, **errors):
        super().__init__()
        self.errors = errors

    def __call__(self, name):
        self.append(name)
        if self.errors.get(name):
            raise self.errors[name].pop(0)
        return name
