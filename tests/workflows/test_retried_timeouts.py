"""A timeout that interrupts no step is repeated by a retry unless the workflow has handled it."""

import asyncio
from contextlib import suppress

import pytest

from telha_queue import App, JobState
from telha_queue.worker import JSON, Permanent, task
from telha_queue.workflows.overlap import stored
from telha_queue.workflows.steps import retry_from
from tests.workflows.harness import (
    ACME,
    Calls,
    Run,
    child,
    finish,
    in_first_run_after,
    pass_turns,
    racing_a_sleep,
    with_anyio,
    with_timeout,
)

pytestmark = pytest.mark.quick

MARKER = "asyncio timeouts to retry"


@pytest.fixture(autouse=True)
def never_stalls(monkeypatch):
    monkeypatch.setattr(stored, "STALL_SECS", 3600)


async def with_own_error(awaitable, secs):
    try:
        return await asyncio.wait_for(awaitable, secs)
    except TimeoutError as error:
        raise LookupError from error


async def with_clean_up(awaitable, secs):
    try:
        return await with_timeout(awaitable, secs)
    finally:
        await asyncio.shield(pass_turns(1))


async def in_group(coroutines):
    async with asyncio.TaskGroup() as group:
        tasks = [*map(group.create_task, coroutines)]
    return [each.result() for each in tasks]


async def collected(coroutines):
    outcomes = await asyncio.gather(*coroutines, return_exceptions=True)
    if any(isinstance(each, Exception) for each in outcomes):
        raise RuntimeError("some have failed")
    return outcomes


async def read_in_turn(coroutines):
    await asyncio.wait(tasks := [*map(asyncio.create_task, coroutines)])
    return [each.result() for each in tasks]


class Contended:
    """Two items hold a semaphore until the timeouts of the other two have expired. That happens in the first runs."""

    def __init__(self, limited=with_timeout, together=collected, slow_runs=1):
        self.calls, self.runs = [], 0
        self._limited, self._together, self._slow_runs = limited, together, slow_runs

    async def run(self, flow) -> list[str]:
        self.runs += 1
        is_slow, semaphore, has_timed_out = self.runs <= self._slow_runs, asyncio.Semaphore(2), asyncio.Event()

        async def fetch(item):
            self.calls.append(item)
            if is_slow:
                await has_timed_out.wait()
            return item

        async def locked(item):
            async with semaphore:
                return await flow.step("fetch", fetch, item)

        async def timed(item):
            try:
                return await self._limited(locked(item), 0.05 if is_slow and item in "cd" else 3600)
            finally:
                if item == "d":
                    has_timed_out.set()

        values = await self._together(map(timed, "abcd"))
        await flow.sleep("pause", 1)  # the next run replays the retry
        return values


@pytest.mark.parametrize("together", [collected, in_group, read_in_turn])
@pytest.mark.parametrize("limited", [with_timeout, asyncio.wait_for, with_anyio, with_own_error, with_clean_up])
def test_retry_gives_a_task_that_waited_for_a_semaphore_its_full_time(queue, clock, limited, together):
    program = Contended(limited, together)
    finish(run := Run(queue, program.run, max_attempts=2), clock)
    assert (run.result(), program.calls, program.runs) == ([*"abcd"], [*"abcd"], 3)


@pytest.mark.parametrize("replay", [False, True])
def test_app_retries_such_a_timeout(replay):
    app, program = App("unused"), Contended()
    workflow = app.workflow(kind="fetch", max_attempts=2)(program.run)
    with app.testing(replay=replay):
        assert workflow.enqueue().result(10**8) == program.calls == [*"abcd"]


@pytest.mark.parametrize("is_from_step", [False, True])
def test_retry_of_a_dead_workflow_repeats_such_a_timeout(queue, is_from_step):
    run = Run(queue, Contended().run, max_attempts=1)
    assert run.run().state is JobState.DEAD
    assert [step.name for step in run.steps] == ["fetch", "fetch", MARKER, "asyncio timeout"]
    if is_from_step:
        retry_from(queue, ACME, run.job_id, "asyncio timeout")
    else:
        run.retry()
    run.run()
    assert [step.name for step in run.steps] == ["fetch", "fetch", MARKER, "fetch", "fetch", "pause"]


@pytest.mark.parametrize("slow_runs", [1, 2, 3])
def test_timeout_may_expire_in_several_attempts(queue, clock, slow_runs):
    runs = []

    async def flow_function(flow):
        runs.append(None)
        is_slow, has_timed_out, is_ready = len(runs) <= slow_runs, asyncio.Event(), asyncio.Event()

        async def slow(_item):
            if is_slow:
                await has_timed_out.wait()

        async def prepare():
            for item in range(len(runs)):
                await flow.step("prepare", slow, item)
            is_ready.set()

        preparing = asyncio.create_task(prepare())
        try:
            await asyncio.wait_for(is_ready.wait(), 0.05 if is_slow else 3600)
        finally:
            has_timed_out.set()
            await preparing
        return len(runs)

    finish(run := Run(queue, flow_function, max_attempts=5), clock)
    assert run.result() == slow_runs + 1
    assert [step.name for step in run.steps] == ["prepare", MARKER] * slow_runs + ["prepare"]


@pytest.mark.parametrize("handler", ["own task", "new task", "cancelled task", "cancelled sibling", "reader"])
def test_handled_timeout_recurs(queue, clock, handler):
    """Otherwise the retry would go on as if its undo step had not run."""
    calls, runs = Calls(), []

    async def flow_function(flow):
        runs.append(None)

        async def wait():
            try:
                if len(runs) == 1:
                    await asyncio.Event().wait()
                await flow.sleep("ready", 1)
            except asyncio.CancelledError:
                if handler.startswith("cancelled"):
                    await flow.step("undo", calls, "undo")
                raise

        async def timed():
            try:
                await with_timeout(sibling or asyncio.create_task(wait()), 0.05 if len(runs) == 1 else 3600)
            except TimeoutError:
                if handler == "own task":
                    await flow.step("undo", calls, "undo")
                elif handler == "new task":
                    await asyncio.create_task(undo())
                raise

        async def undo():
            await flow.step("undo", calls, "undo")

        sibling = asyncio.create_task(wait()) if handler == "cancelled sibling" else None
        try:
            await asyncio.create_task(timed())
        finally:
            if handler == "reader":
                await undo()

    record = finish(run := Run(queue, flow_function, max_attempts=2), clock)
    assert (record.state, calls, [step.name for step in run.steps]) == (JobState.DEAD, ["undo"], ["undo"])
    assert record.last_error.startswith("TimeoutError")


def caused_by_timeout():
    error = LookupError()
    error.__cause__ = TimeoutError()
    return error


@pytest.mark.parametrize("error", [TimeoutError, caused_by_timeout])
@pytest.mark.parametrize("starts_task", [False, True])
def test_caught_timeout_is_replayed_although_a_step_fails_with_a_timeout_error(queue, clock, error, starts_task):
    calls, runs = Calls(check=[error()]), []

    async def flow_function(flow):
        runs.append(None)
        batches = asyncio.Queue()

        async def consume():
            await flow.step("save", calls, await batches.get())
            await flow.step("check", calls, "check")

        consumer = asyncio.create_task(consume())
        try:
            await asyncio.wait_for(asyncio.Event().wait(), 0.05 if len(runs) == 1 else 3600)
        except TimeoutError:
            putting = batches.put("batch")
            await (asyncio.shield(putting) if starts_task else putting)
        await consumer

    run = Run(queue, flow_function, max_attempts=1)
    assert finish(run, clock).state is JobState.DEAD
    assert MARKER not in [step.name for step in run.steps]
    run.retry()
    assert (run.result(), calls) == (None, ["batch", "check", "check"])


@pytest.mark.parametrize("is_in_step", [False, True])
def test_timeout_that_no_step_has_stored_needs_no_marker(queue, clock, is_in_step):
    async def flow_function(flow):
        await flow.step("first", int)
        wait = asyncio.Event().wait
        await with_timeout(flow.step("hang", wait) if is_in_step else wait(), 0.05)

    assert finish(run := Run(queue, flow_function, max_attempts=2), clock).state is JobState.DEAD
    assert MARKER not in [step.name for step in run.steps]


def test_replay_that_fails_in_the_handler_of_a_timeout_keeps_the_later_steps(queue, clock):
    calls, runs = Calls(), []

    async def flow_function(flow):
        runs.append(None)
        try:
            await asyncio.wait_for(asyncio.create_task(asyncio.Event().wait()), 0.05)
        except TimeoutError:
            if len(runs) == 2:
                raise
            await flow.step("refund", calls, "refund")
        await flow.sleep("pause", 1)

    assert finish(run := Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert (calls, [step.name for step in run.steps]) == (["refund"], ["refund", "pause"])


@pytest.mark.parametrize("follows_stretch", [False, True])
@pytest.mark.parametrize("poller", ["same task", "abandoned", "awaited"])
def test_steps_within_a_timeout_do_not_give_it_unlimited_attempts(queue, clock, poller, follows_stretch):
    runs = []

    async def flow_function(flow):
        runs.append(None)
        has_timed_out = asyncio.Event()
        if follows_stretch:
            await asyncio.gather(flow.step("a", int), flow.step("b", int))
            await flow.step("submit", int)

        async def poll():
            for number in range(2 * len(runs)):
                if number == 2 * len(runs) - 1:  # each run stores one step before the timeout, and one after it
                    await has_timed_out.wait()
                await flow.step("check", int, number)

        polling = None if poller == "same task" else asyncio.create_task(poll())
        try:
            await with_timeout(asyncio.Event().wait() if polling else poll(), 0.1)
        finally:
            if poller == "awaited":
                has_timed_out.set()
                await polling

    record = finish(Run(queue, flow_function, max_attempts=3), clock)
    assert (record.state, len(runs)) == (JobState.DEAD, 3)


def test_each_timeout_of_a_loop_has_attempts_of_its_own(queue, clock):
    timed_out = set()

    async def fetch(item):
        if item not in timed_out:
            timed_out.add(item)
            await asyncio.Event().wait()
        return item

    async def flow_function(flow):
        return [
            await with_timeout(flow.step("fetch", fetch, item), 3600 if item in timed_out else 0.1) for item in "abcd"
        ]

    finish(run := Run(queue, flow_function, max_attempts=2), clock)
    assert run.result() == [*"abcd"]


def test_withdrawn_gather_keeps_its_children_beside_a_timeout(queue, clock):
    calls, runs = Calls(b=[Permanent()], last=[Permanent()]), []
    work = task("work", codec=JSON, keeps_result=True)(lambda job, name: calls(name))

    async def flow_function(flow):
        is_slow, has_timed_out, has_gathered = not runs, asyncio.Event(), asyncio.Event()

        async def timed():
            try:
                if is_slow:
                    await with_timeout(asyncio.Event().wait(), 0.05)
            finally:
                has_timed_out.set()

        async def gather():
            try:
                await has_timed_out.wait()
                await flow.step("first", int)
                await flow.gather("children", [child(work, "a"), child(work, "b")])
            finally:
                has_gathered.set()

        async def last():
            await has_gathered.wait()
            await flow.step("last", calls, "last")

        await collected([timed(), gather(), last()])

    run = Run(queue, flow_function, work, max_attempts=1)
    assert finish(run, clock).state is JobState.DEAD
    runs.append(None)
    run.retry()
    assert finish(run, clock).state is JobState.COMPLETED
    assert sorted(calls) == ["a", "b", "b", "last", "last"]


@pytest.mark.parametrize("branches", [1, 3])
def test_no_step_begins_under_a_timeout_that_has_expired(queue, branches):
    calls = Calls()

    async def send(item):
        calls(item)

    async def flow_function(flow):
        async def branch(item):
            await flow.step("prepare", int, item)
            await with_timeout(flow.step("send", send, item), -1)

        errors = await asyncio.gather(*map(branch, range(branches)), return_exceptions=True)
        return [type(each).__name__ for each in errors]

    assert (Run(queue, flow_function).result(), calls) == (["TimeoutError"] * branches, [])


@pytest.mark.parametrize("poll", [lambda job: asyncio.wait([job], timeout=0), asyncio.shield])
def test_tasks_that_poll_without_waiting_do_not_keep_a_step_from_beginning(queue, poll):
    async def flow_function(flow):
        async def watch():
            while not job.done():
                with suppress(TimeoutError):
                    await with_timeout(poll(job), 0)

        job = asyncio.create_task(flow.step("work", int, "7"))
        await asyncio.gather(watch(), watch(), watch())
        return await job

    assert Run(queue, flow_function).result() == 7


def check_that_deadline_is_handled(queue, clock, *, straggle, end_at_deadline, log):
    """One task fails, and the main task gives up on another. A retry must repeat only the step that has failed."""
    calls, runs = Calls(a=[LookupError()]), []

    async def flow_function(flow):
        runs.append(None)

        async def slow():
            await in_first_run_after(failing)
            await straggle(flow.step("slow", asyncio.Event().wait))

        failing, straggler = asyncio.create_task(flow.step("fetch", calls, "a")), asyncio.create_task(slow())
        await end_at_deadline(straggler, 0.2 if len(runs) == 1 else 3600)
        await log(flow, "log", calls, "log")
        await failing
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, calls) == (JobState.COMPLETED, ["a", "log", "a"]), record.last_error


async def wait_and_cancel(task, secs):
    await asyncio.wait([task], timeout=secs)
    task.cancel()


async def wait_in_a_helper(task, secs):
    await asyncio.create_task(asyncio.wait([task], timeout=secs))
    task.cancel()


async def cancel_in_a_helper(task, secs):
    async def cancel():
        task.cancel()

    await asyncio.wait([task], timeout=secs)
    return asyncio.create_task(cancel())


@pytest.mark.parametrize(
    "straggle", [lambda step: step, lambda step: asyncio.wait_for(step, 3600), lambda step: in_group([step])]
)
@pytest.mark.parametrize("end", [wait_and_cancel, wait_in_a_helper])
def test_step_after_a_deadline_handles_it_although_another_task_was_interrupted(queue, clock, end, straggle):
    check_that_deadline_is_handled(
        queue, clock, straggle=straggle, end_at_deadline=end, log=lambda flow, *args: flow.step(*args)
    )


async def in_a_later_task(flow, *args):
    async def call():
        await flow.step(*args)

    await asyncio.create_task(call())


@pytest.mark.parametrize("end", [wait_and_cancel, cancel_in_a_helper])
@pytest.mark.parametrize(
    "log",
    [
        lambda flow, *args: asyncio.wait_for(flow.step(*args), 3600),
        lambda flow, *args: asyncio.gather(flow.step(*args)),
        lambda flow, *args: in_group([flow.step(*args)]),
        in_a_later_task,
    ],
)
def test_step_in_a_new_task_handles_a_deadline_before_the_cancellation_arrives(queue, clock, log, end):
    check_that_deadline_is_handled(queue, clock, straggle=lambda step: step, end_at_deadline=end, log=log)


async def gathered(coroutines):
    return await asyncio.gather(*coroutines)


async def cancelled_at_the_end(coroutines):
    first, *others = map(asyncio.create_task, coroutines)
    try:
        await first
    finally:
        for each in others:
            each.cancel()


@pytest.mark.parametrize("waits_in_a_step", [True, False])
@pytest.mark.parametrize("together", [gathered, in_group, cancelled_at_the_end])
def test_retry_does_not_wait_for_tasks_that_the_timeout_had_ended(queue, clock, together, waits_in_a_step):
    """The slow step is stored after the run has failed, and so after those tasks have ended."""
    runs = []

    async def flow_function(flow):
        runs.append(None)
        is_first_run, is_fetched, has_ended = len(runs) == 1, asyncio.Event(), asyncio.Event()

        async def fetch():
            await flow.step("prepare", int)
            if not is_first_run:
                await with_timeout(flow.step("fetch", int), 10)
            else:
                await with_timeout(flow.step("fetch", is_fetched.wait) if waits_in_a_step else is_fetched.wait(), 0.05)
            is_fetched.set()

        async def report():
            await flow.step("announce", int)
            await is_fetched.wait()

        async def outlast():
            await has_ended.wait()
            await pass_turns(20)

        slow = asyncio.create_task(flow.step("slow", outlast))
        try:
            await together([fetch(), report()])
        finally:
            has_ended.set()
        await slow

    run = Run(queue, flow_function, max_attempts=2)
    assert finish(run, clock).state is JobState.COMPLETED
    leases = {step.name: step.lease for step in run.steps}
    assert leases == {"prepare": 1, "announce": 1, "slow": 1, "fetch": 2}


@pytest.mark.parametrize("limited", [with_timeout, with_anyio, racing_a_sleep])
def test_timeout_is_stored_with_a_fallback_that_is_running_when_the_workflow_fails(queue, clock, limited):
    """A retry without that timeout would wait for it before replaying the fallback, and `fetch` would time out."""
    runs = []

    async def flow_function(flow):
        runs.append(None)
        is_first_run, has_ended = len(runs) == 1, asyncio.Event()

        async def fetch():
            function, secs = (asyncio.Event().wait, 0.2) if is_first_run else (int, 10)
            await limited(flow.step("fetch", function), secs)

        async def outlast():
            await has_ended.wait()
            await pass_turns(20)

        async def listen():
            try:
                await with_timeout(asyncio.Event().wait(), 0.05 if is_first_run else 20)
            except TimeoutError:
                await flow.step("fallback", outlast)

        try:
            await asyncio.gather(fetch(), listen())
        finally:
            has_ended.set()

    run = Run(queue, flow_function, max_attempts=2)
    assert finish(run, clock).state is JobState.COMPLETED
    assert [(step.name, step.lease) for step in run.steps if not step.is_marker] == [("fallback", 1), ("fetch", 2)]
