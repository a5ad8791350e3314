"""A failed step gets `max_attempts`, however many steps other tasks store, and does not use up those of later steps."""

import asyncio
from contextlib import suppress
from itertools import count, cycle

import pytest

from telha_queue import App, JobState
from telha_queue.errors import JobFailed
from telha_queue.worker import JSON, Permanent, Released, task
from telha_queue.workflows.control import RECHECK_SECS
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import ACME, Calls, Run, child, crash, finish

pytestmark = pytest.mark.quick


async def beside_a_poller(flow, awaitable):
    """Store a new step of another task before the awaitable begins, and one after it has ended."""
    numbers, has_polled, has_ended = count(), asyncio.Event(), asyncio.Event()
    new_steps = []

    async def poll_once():
        before = len(new_steps)
        while len(new_steps) == before:
            await flow.step("poll", new_steps.append, next(numbers))

    async def poll():
        await poll_once()
        has_polled.set()
        await has_ended.wait()
        await poll_once()

    polling = asyncio.create_task(poll())
    await has_polled.wait()
    try:
        await awaitable
    finally:
        has_ended.set()
        await polling


@pytest.mark.parametrize("classes", [[Flaky], [ConnectionError], [ConnectionError, Flaky], [Flaky, ConnectionError]])
def test_step_beside_a_poller_gets_max_attempts_and_as_many_after_a_retry(classes):
    app, attempts, errors = App("unused"), [], cycle(classes)

    @app.workflow(max_attempts=4)
    async def watch(flow) -> None:
        async def fail():
            attempts.append(flow.job.attempt)
            raise next(errors)

        await beside_a_poller(flow, flow.step("fail", fail))

    with app.testing():
        handle = watch.enqueue()
        for rounds in 1, 2:
            with pytest.raises(JobFailed, match="step 'fail' has reached max_attempts"):
                handle.result(86_400)
            assert attempts == [1, 2, 3, 4] * rounds
            handle.retry()


def test_step_without_a_poller_runs_out_of_attempts_as_a_task_does(queue, clock):
    calls = Calls(a=[Flaky() for _ in range(9)])

    async def flow_function(flow):
        async def fetch(item):
            async with slots:
                await flow.step("fetch", calls, item)

        slots = asyncio.Semaphore(1)
        await asyncio.gather(*map(fetch, "abcdefgh"))

    record = finish(Run(queue, flow_function, max_attempts=3), clock)
    assert (record.dead_reason, record.attempts, calls.count("a")) == ("attempts", 3, 3)


def test_batch_of_failures_runs_out_of_attempts_as_a_task_does(queue, clock):
    calls = Calls(a=[Flaky() for _ in range(9)], b=[Flaky() for _ in range(9)])

    async def flow_function(flow):
        async def fetch(item):
            async with lock:
                await flow.step("fetch", calls, item)

        lock = asyncio.Lock()
        raise (await asyncio.gather(fetch("a"), fetch("b"), return_exceptions=True))[0]

    record = finish(Run(queue, flow_function, max_attempts=3), clock)
    assert (record.dead_reason, calls) == ("attempts", [*"ababab"])


def test_item_whose_errors_alternate_does_not_give_a_batch_more_attempts(queue, clock):
    calls = Calls(a=[Flaky() for _ in range(9)], b=[ConnectionError(), Flaky()] * 9)

    async def flow_function(flow):
        async def fetch(item):
            async with lock:
                await flow.step("fetch", calls, item)

        lock = asyncio.Lock()
        raise (await asyncio.gather(fetch("a"), fetch("b"), return_exceptions=True))[0]

    assert (finish(Run(queue, flow_function, max_attempts=4), clock).state, calls.count("b")) == (JobState.DEAD, 4)


@pytest.mark.parametrize("timeout_secs", [None, 86_400])
def test_gather_that_fails_beside_a_step_does_not_give_it_more_attempts(queue, clock, timeout_secs):
    """Without a timeout, the write that suspends the workflow also enqueues the children."""
    calls = Calls(step=[Flaky() for _ in range(9)], bad=[Permanent() for _ in range(9)])
    work = task("work", codec=JSON, keeps_result=True)(lambda _job, name: calls(name))

    async def flow_function(flow):
        step = flow.step("step", calls, "step")
        gather = flow.gather("children", [child(work, "good"), child(work, "bad")], timeout_secs=timeout_secs)
        raise (await asyncio.gather(step, gather, return_exceptions=True))[0]

    record = finish(Run(queue, flow_function, work, max_attempts=3), clock)
    assert (record.dead_reason, calls.count("step")) == ("not_retryable", 3)
    assert "has reached max_attempts" in record.last_error


@pytest.mark.parametrize("classes", [[], [Flaky], [ConnectionError, Flaky]])
def test_crashes_do_not_use_up_the_attempts_of_a_gather_that_advances(queue, clock, classes):
    """The step's error is unhandled for as long as the gather waits."""
    calls = Calls(step=[each() for each in classes])
    work = task("work", codec=JSON, keeps_result=True)(lambda _job, number: number)

    async def flow_function(flow):
        step = flow.step("step", calls, "step")
        gather = flow.gather("children", [child(work, number) for number in range(4)])
        outcomes = await asyncio.gather(step, gather, return_exceptions=True)
        return await flow.step("report", sum, outcomes[1])

    (run := Run(queue, flow_function, work, max_attempts=2)).run(tasks=[])
    clock.advance(3600)
    run.run(tasks=[])
    for number in range(4):
        clock.advance(RECHECK_SECS)
        crash(queue, "flow")
        queue.complete(queue.lease_next(ACME, kinds="work", worker_id="w"), result=b"%d" % number)
        clock.advance(3600)
        assert run.run(tasks=[]).attempts == 0
    assert (run.result(), calls) == (6, ["step"] * max(len(classes), 1))


def test_other_failure_is_retried_after_a_step_has_caught_its_last_error(queue, clock):
    calls = Calls(a=[ConnectionError(), ConnectionError()], b=[Flaky()])

    async def flow_function(flow):
        async def fetch(item):
            async with lock:
                with suppress(ConnectionError):
                    await flow.step("fetch", calls, item)

        lock = asyncio.Lock()
        await asyncio.gather(*map(fetch, "acb"))

    assert (finish(Run(queue, flow_function, max_attempts=2), clock).state, calls) == (JobState.COMPLETED, [*"aacbb"])


def test_step_beside_one_that_may_have_crashed_the_worker_does_not_reset_the_attempts(queue, clock):
    async def flow_function(flow):
        async def quick():
            await flow.step("quick", int)
            attempts.append(flow.job.attempt)
            has_ended.set()

        has_ended, attempts = asyncio.Event(), []
        await asyncio.gather(quick(), flow.step("large", has_ended.wait))
        return [*attempts, flow.job.attempt]

    run = Run(queue, flow_function)
    crash(queue, "flow")
    finish(run, clock)
    assert run.result() == [2, 1]


def test_workflow_may_release_itself_after_the_last_attempt_of_a_step(queue, clock):
    calls = Calls(a=[Flaky(), Flaky()])

    async def flow_function(flow):
        try:
            await beside_a_poller(flow, flow.step("fetch", calls, "a"))
        except Flaky as error:
            raise Released if len(calls) == 2 else error from error

    assert (finish(Run(queue, flow_function, max_attempts=2), clock).state, calls) == (JobState.COMPLETED, [*"aaa"])


def test_step_after_an_error_that_is_handled_late_has_attempts_of_its_own(queue, clock):
    calls = Calls(a=[ConnectionError(), Flaky()])

    async def flow_function(flow):
        async with asyncio.timeout(3600):
            with suppress(Flaky):
                await beside_a_poller(flow, flow.step("fetch", calls, "a"))
            return await flow.step("fall back", lambda: flow.job.attempt)

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), calls) == (1, [*"aa"])


def test_errors_between_steps_do_not_use_up_the_attempts_of_a_workflow_that_advances(queue, clock):
    connected = set()

    async def flow_function(flow):
        for page in range(4):
            if page not in connected:
                connected.add(page)
                raise ConnectionError
            await asyncio.gather(flow.step("text", int, page), flow.step("images", int, page))

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


def test_equal_calls_of_a_loop_each_have_attempts_of_their_own(queue, clock):
    outcomes = [Flaky(), None] * 4

    async def check():
        if error := outcomes.pop(0):
            raise error

    async def flow_function(flow):
        async with asyncio.timeout(3600):
            for _ in range(4):
                await flow.step("check", check)

    assert (finish(Run(queue, flow_function, max_attempts=2), clock).state, outcomes) == (JobState.COMPLETED, [])


@pytest.mark.parametrize("is_caught", [True, False])
@pytest.mark.parametrize(
    ("last_error", "later"), [(ConnectionError, "error"), (ConnectionError, "crash"), (Flaky, "error")]
)
def test_item_that_has_failed_leaves_the_later_ones_their_attempts(queue, clock, is_caught, last_error, later):
    """The error of item a is raised in its third attempt or in its last, and is unhandled until the batch has ended."""
    # A release ends the run without using an attempt, so that the next one can crash.
    errors = [ConnectionError() for _ in range(3)] if later == "error" else [Released(delay_secs=1)]
    calls = Calls(a=[ConnectionError(), ConnectionError(), last_error(), last_error()], c=errors.copy())
    attempts = 3 if last_error is Flaky else 4

    async def flow_function(flow):
        async def fetch(item):
            async with lock:
                with suppress(last_error if is_caught else ()):
                    return await flow.step("fetch", calls, item)

        lock = asyncio.Lock()
        return (await asyncio.gather(*map(fetch, "abc"), return_exceptions=True))[1:]

    finish(run := Run(queue, flow_function, max_attempts=4), clock, runs=attempts)
    if later == "crash":
        crash(queue, "flow")
    finish(run, clock)
    assert (run.result(), calls) == ([*"bc"], [*"a" * attempts, "b", *"c" * (len(errors) + 1)])
