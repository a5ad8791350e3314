"""A failure gets `max_attempts` and a growing backoff, although another task suspends the workflow in each attempt."""

import asyncio
from contextlib import suppress
from itertools import count, cycle, pairwise

import pytest

from telha_queue import App, JobState
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import JobFailed
from telha_queue.model.workflow_rows import Rows
from telha_queue.workflows import ChildFailed
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import ACME, Calls, Run, beside_a_sleeper, crash, finish, in_task_group, with_timeout

pytestmark = pytest.mark.quick

LIMIT_SECS = 300


@pytest.mark.parametrize("classes", [[Flaky], [ConnectionError], [ConnectionError, Flaky], [Flaky, ConnectionError]])
def test_step_gets_max_attempts_and_as_many_after_a_retry(classes):
    app, attempts, times, errors = App("unused"), [], [], cycle(classes)

    @app.workflow(max_attempts=4)
    async def watch(flow) -> None:
        async def fail():
            attempts.append(flow.job.attempt)
            times.append(app.queue.now_us() // 1_000_000)
            raise next(errors)

        await beside_a_sleeper(flow, flow.step("fail", fail))

    with app.testing():
        handle = watch.enqueue()
        for rounds in 1, 2:
            with pytest.raises(JobFailed, match="step 'fail' has reached max_attempts"):
                handle.result(LIMIT_SECS)
            assert attempts == [1, 2, 3, 4] * rounds
            handle.retry()
    assert [round(later - earlier, -1) for earlier, later in pairwise(times[:4])] == [10, 40, 160]


@pytest.mark.parametrize("has_step", [True, False])
def test_timeout_gets_max_attempts(queue, clock, has_step):
    async def flow_function(flow):
        never = asyncio.Event().wait
        waiting = asyncio.create_task(with_timeout(flow.step("hang", never) if has_step else never(), 0.02))
        for number in count():
            await flow.step("poll", asyncio.sleep, 0.03, number)  # sleep: outlasts the timeout
            await flow.sleep("pause", 1)
            if waiting.done():
                break
        await waiting

    record = finish(Run(queue, flow_function, max_attempts=3), clock, runs=20)
    retries = [event.transition for event in record.events].count("failed")
    assert (record.dead_reason, retries) == ("not_retryable", 2)
    assert "has reached max_attempts" in record.last_error


@pytest.mark.parametrize("has_failing_step", [True, False])
def test_gather_that_starts_afresh_in_each_retry_gets_max_attempts(has_failing_step):
    app, children = App("unused"), []

    @app.task(max_attempts=1)
    def work() -> None:
        children.append(None)
        raise Flaky

    @app.workflow(max_attempts=3)
    async def watch(flow) -> None:
        async def gather():
            try:
                await flow.gather("children", [work.spec()])
            except ChildFailed:
                raise Flaky from None

        async def poll():
            for number in count():
                await asyncio.sleep(0.01)  # sleep: ends after the gather, which suspends the workflow at once
                await flow.step("poll", int, number)
                if gathering.done():
                    return

        gathering = asyncio.create_task(gather())
        steps = [flow.step("fail", Calls(a=[Flaky()]), "a")] if has_failing_step else []
        raise (await asyncio.gather(*steps, gathering, poll(), return_exceptions=True))[0]

    with app.testing(), pytest.raises(JobFailed, match="has reached max_attempts"):
        watch.enqueue().result(LIMIT_SECS)
    assert len(children) == 3


def test_step_whose_argument_changes_in_each_attempt_gets_max_attempts(queue, clock):
    tokens, calls = count(), []

    async def fail(token):
        calls.append(token)
        raise Flaky

    async def flow_function(flow):
        flow.changed("fail")
        await beside_a_sleeper(flow, flow.step("fail", fail, next(tokens)))

    assert (finish(Run(queue, flow_function, max_attempts=3), clock, runs=20).state, len(calls)) == (JobState.DEAD, 3)


def test_each_round_after_a_restart_has_attempts_of_its_own():
    app, calls = App("unused"), Calls(**{str(number): [Flaky(), Flaky()] for number in range(3)})

    @app.workflow(max_attempts=3)
    async def watch(flow, number: int) -> int:
        await beside_a_sleeper(flow, flow.step("fetch", calls, str(number)))
        if number < 2:
            await flow.restart(watch.spec(number + 1))
        return number

    with app.testing():
        assert (watch.enqueue(0).result(LIMIT_SECS), calls) == (2, [*"000111222"])


def test_many_items_that_fail_once_do_not_displace_the_count_of_one_that_keeps_failing(queue, clock):
    others = [str(number) for number in range(20)]
    calls = Calls(bad=[ConnectionError() for _ in range(9)], **{each: [ConnectionError()] for each in others})

    async def flow_function(flow):
        async def fetch(item):
            async with lock:
                await flow.step("fetch", calls, item)

        lock = asyncio.Lock()
        raise (await asyncio.gather(*map(fetch, ["bad", "good", *others]), return_exceptions=True))[0]

    record = finish(Run(queue, flow_function, max_attempts=3), clock, runs=40)
    assert (record.state, calls.count("bad"), len(calls)) == (JobState.DEAD, 3, 44)


@pytest.mark.parametrize("row", [b"\xff", b"[]", b'{"event":1,"failures":1,"counts":{"a":"1"}}'])
def test_malformed_counts_are_ignored(queue, clock, row):
    calls = Calls(a=[Flaky(), Flaky()])

    async def flow_function(flow):
        return await asyncio.gather(flow.step("fetch", calls, "a"), flow.step("fetch", calls, "b"))

    (run := Run(queue, flow_function)).run()
    with queue.transaction() as tx:
        tx.put(STEPS_FAMILY, Rows(queue, ACME, run.job_id).failure_counts, row)
    finish(run, clock)
    assert run.result() == [*"ab"]


def test_crashes_between_the_failures_of_a_step_do_not_give_it_more_attempts(queue, clock):
    calls = Calls(a=[ConnectionError() for _ in range(20)])

    async def flow_function(flow):
        await beside_a_sleeper(flow, flow.step("fetch", calls, "a"))

    run = Run(queue, flow_function, max_attempts=4)
    for _ in range(20):
        record = run.run()
        clock.advance(3600)
        if record.state is JobState.PENDING and record.attempts and not record.crashes:
            crash(queue, "flow")
            clock.advance(3600)
    assert (run.record.state, calls) == (JobState.DEAD, [*"aaaa"])


@pytest.mark.parametrize("name", "abcdef")
def test_step_is_counted_while_another_fails_too(queue, clock, name):
    """The names decide the order of the keys."""
    calls = Calls(bad=[Flaky() for _ in range(9)], other=[Flaky() for _ in range(3)])

    async def flow_function(flow):
        async def chain():
            await flow.step(name, calls, "other")
            await flow.step("next", int)

        raise next(filter(None, await asyncio.gather(chain(), flow.step("bad", calls, "bad"), return_exceptions=True)))

    assert (finish(Run(queue, flow_function, max_attempts=4), clock).state, calls.count("bad")) == (JobState.DEAD, 4)


def test_failing_task_that_is_ignored_does_not_end_a_workflow_that_advances(queue, clock):
    calls = Calls(notify=[Flaky() for _ in range(9)], **{item: [Flaky()] for item in "abcdef"})

    async def flow_function(flow):
        notifying = asyncio.create_task(flow.step("notify", calls, "notify"))
        values = [await flow.step("fetch", calls, item) for item in "abcdef"]
        await asyncio.gather(notifying, return_exceptions=True)
        return values

    finish(run := Run(queue, flow_function, max_attempts=3), clock, runs=10)
    assert run.result() == [*"abcdef"]


@pytest.mark.parametrize("pauses", [1, 150])
def test_count_of_a_step_that_has_returned_does_not_apply_to_a_later_one(queue, clock, pauses):
    """With many pauses, the trail drops the earlier failures."""
    calls, attempts = Calls(a=[Flaky() for _ in range(3)], b=[Flaky(), Flaky()]), []

    async def flow_function(flow):
        async def later():
            attempts.append(flow.job.attempt)
            calls("b")

        await asyncio.gather(flow.step("fetch", calls, "a"), flow.step("other", int))
        for _ in range(pauses):
            await flow.sleep("pause", 60)
        await flow.step("later", later)

    record = finish(Run(queue, flow_function, max_attempts=4), clock, runs=pauses + 6)
    assert (record.state, attempts, record.events_dropped > 0) == (JobState.COMPLETED, [1, 2, 3], pauses > 1)


@pytest.mark.parametrize("error", [Flaky, ConnectionError])
@pytest.mark.parametrize(("is_caught", "pages"), [(False, 2), (True, 5)])
def test_errors_between_steps_are_retried_beside_a_failing_task_that_is_ignored(queue, clock, error, is_caught, pages):
    """Unless the task catches its error, they get `max_attempts` in all."""
    calls, connected = Calls(notify=[error() for _ in range(40)]), set()

    async def flow_function(flow):
        async def notify():
            with suppress(error if is_caught else ()):
                await flow.step("notify", calls, "notify")

        notifying = asyncio.create_task(notify())
        for page in range(pages):
            await flow.sleep("pause", 1)
            await flow.step("fetch", int, page)
            if page not in connected:
                connected.add(page)
                raise OSError
        await asyncio.gather(notifying, return_exceptions=True)

    assert finish(Run(queue, flow_function, max_attempts=3), clock, runs=40).state is JobState.COMPLETED


@pytest.mark.parametrize("error", [Flaky, ConnectionError])
@pytest.mark.parametrize(
    "start", [lambda batch: batch, asyncio.create_task, in_task_group], ids=["main", "task", "group"]
)
def test_error_that_only_reports_a_failed_step_counts_for_that_step(queue, clock, start, error):
    calls = Calls(a=[error() for _ in range(20)])

    async def flow_function(flow):
        async def batch():
            fetch = beside_a_sleeper(flow, flow.step("fetch", calls, "a"))
            return await asyncio.gather(fetch, return_exceptions=True)

        raise RuntimeError(await start(batch()))

    assert (finish(Run(queue, flow_function, max_attempts=3), clock, runs=20).state, calls) == (JobState.DEAD, [*"aaa"])


def test_failure_that_the_workflow_notices_without_its_error_gets_max_attempts(queue, clock):
    calls = Calls(a=[Flaky() for _ in range(20)])

    async def flow_function(flow):
        fetching = asyncio.create_task(flow.step("fetch", calls, "a"))
        tasks.append(fetching)
        await beside_a_sleeper(flow, until_done(fetching))
        raise RuntimeError("the task has ended")

    async def until_done(task):
        has_ended = asyncio.Event()
        task.add_done_callback(lambda _: has_ended.set())
        await has_ended.wait()

    tasks = []
    assert (finish(Run(queue, flow_function, max_attempts=3), clock, runs=20).state, calls) == (JobState.DEAD, [*"aaa"])
    assert {type(task.exception()) for task in tasks} == {Flaky}


def test_thread_that_reports_each_error_does_not_end_a_workflow_that_advances(queue, clock):
    """The thread has the same id in every attempt."""
    connected = set()

    async def flow_function(flow):
        for page in range(4):
            await asyncio.gather(flow.step("text", int, page), flow.step("images", int, page))
            if page not in connected:
                await asyncio.to_thread(connected.add, page)
                raise ConnectionError

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


def test_step_after_a_race_has_attempts_of_its_own(queue, clock):
    """The winner uses its last attempt. The race runs in a task, so the stretch does not end after it."""
    calls = Calls(a=[ConnectionError()], b=[ConnectionError()])

    async def flow_function(flow):
        async def hang():
            if flow.job.attempt == 1:  # the winner's error would wait for this step
                raise ConnectionError
            await asyncio.Event().wait()

        async def race():
            loser = asyncio.create_task(flow.step("hang", hang))
            await flow.step("fetch", calls, "a")
            loser.cancel()
            await asyncio.wait([loser])
            await flow.step("fetch", calls, "b")

        await asyncio.create_task(race())

    assert (finish(Run(queue, flow_function, max_attempts=2), clock).state, calls) == (JobState.COMPLETED, [*"aabb"])
