"""A workflow that polls until a deadline and then fails gets `max_attempts`, although each attempt stores new steps."""

import asyncio
import threading
from contextlib import closing, suppress
from itertools import pairwise

import anyio
import pytest

from telha_queue import App, JobState
from telha_queue.errors import JobFailed
from telha_queue.model.workflow_rows import Rows
from tests.conftest import FAST_CONFIG
from tests.polling import TIMEOUT_SECS
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import ACME, Calls, Run, finish, with_timeout

pytestmark = pytest.mark.quick

SECS = 0.05


async def suppressed(poll):
    with suppress(TimeoutError):
        await with_timeout(poll("a"), SECS)


async def moved_on(poll):
    with anyio.move_on_after(SECS):
        await poll("a")


async def waited_for(poll):
    await asyncio.wait([polling := asyncio.create_task(poll("a"))], timeout=SECS)
    polling.cancel()


async def raced(poll):
    tasks = asyncio.create_task(poll("a")), asyncio.create_task(asyncio.sleep(SECS))  # sleep: is the deadline
    await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    tasks[0].cancel()


async def until_a_thread_ends(poll):
    polling = asyncio.create_task(poll("a"))
    await asyncio.to_thread(threading.Event().wait, SECS)
    polling.cancel()


async def in_two_tasks(poll):
    await asyncio.gather(suppressed(poll), suppressed(lambda _: poll("b")))


async def through_a_queue(poll):
    async def check():
        try:
            await with_timeout(poll("a"), SECS)
        except TimeoutError as error:
            errors.put_nowait(error)

    errors, checking = asyncio.Queue(), asyncio.create_task(check())
    try:
        raise await errors.get()
    finally:
        checking.cancel()


async def before_a_clean_up(poll):
    await suppressed(poll)
    await asyncio.wait_for(asyncio.to_thread(int), 60)


async def in_a_task_with_a_clean_up(poll):
    await asyncio.create_task(before_a_clean_up(poll))


def poller(flow, rounds, kind="returns"):
    """Return a function that calls more steps in each attempt, and never returns."""

    async def poll(name):
        for number in range(rounds):
            with suppress(ValueError):
                step = flow.step(name, int, f"not ready {number}" if kind.startswith("raises") else number)
                await (asyncio.create_task(step) if kind == "raises in a task" else step)
        never = asyncio.Event().wait
        await (flow.step(f"{name} hangs", never) if kind == "hangs" else never())

    return poll


@pytest.mark.parametrize("kind", ["returns", "raises", "raises in a task", "hangs"])
@pytest.mark.parametrize(
    "until_deadline",
    [
        suppressed,
        moved_on,
        waited_for,
        raced,
        until_a_thread_ends,
        in_two_tasks,
        through_a_queue,
        in_a_task_with_a_clean_up,
    ],
)
def test_error_after_a_deadline_is_not_retried_forever(queue, clock, until_deadline, kind):
    """On a busy machine, a deadline can expire before the first step. The number of runs is therefore not exact."""
    runs = []

    async def flow_function(flow):
        runs.append(None)
        await until_deadline(poller(flow, 2 * len(runs), kind))
        raise Flaky

    assert finish(Run(queue, flow_function, max_attempts=3), clock, runs=12).state is JobState.DEAD
    assert len(runs) >= 3


def test_deadline_gets_max_attempts_and_as_many_after_a_retry():
    app, times = App("unused"), []

    @app.workflow(max_attempts=4)
    async def watch(flow) -> None:
        times.append(app.queue.now_us() // 1_000_000)
        with suppress(TimeoutError):
            await with_timeout(poller(flow, len(times))("a"), 0.3)
        raise Flaky

    with app.testing():
        handle = watch.enqueue()
        for rounds in 1, 2:
            with pytest.raises(JobFailed, match="an asyncio timeout, sleep or thread has reached max_attempts"):
                handle.result(3600)
            assert len(times) == 4 * rounds
            handle.retry()
    assert [round(later - earlier, -1) for earlier, later in pairwise(times[:4])] == [10, 40, 160]


@pytest.mark.parametrize("ending", ["step", "sleep", "return"])
def test_poll_reaches_its_deadline_although_a_test_replays_the_workflow(ending):
    app, runs = App("unused"), []

    @app.workflow(max_attempts=1)
    async def watch(flow) -> str:
        async def poll():
            while True:
                await flow.step("poll", int)
                await asyncio.sleep(SECS / 5)  # sleep: is the poll's period

        runs.append(None)
        assert len(runs) < 10, "the workflow runs without end"
        with suppress(TimeoutError):
            await with_timeout(poll(), SECS)
        if ending != "return":
            await (flow.step("next", int) if ending == "step" else flow.sleep("pause", 1))
        return "late"

    with app.testing(replay=True):
        assert watch.enqueue().result(3600) == "late"


def test_poll_outlasts_a_thread_although_a_test_replays_the_workflow():
    app, runs = App("unused"), []

    @app.workflow(max_attempts=1)
    async def watch(flow) -> str:
        runs.append(None)
        assert len(runs) < 10, "the workflow runs without end"
        work = asyncio.create_task(asyncio.to_thread(threading.Event().wait, 4 * SECS))
        while not work.done():
            await flow.step("report", int)
            await asyncio.sleep(SECS / 5)  # sleep: is the poll's period
        return "done"

    with app.testing(replay=True):
        assert watch.enqueue().result(3600) == "done"


@pytest.mark.parametrize("overall_secs", [None, 3600])
def test_step_that_times_out_runs_once_although_a_test_replays_the_workflow(overall_secs):
    app, calls = App("unused"), []

    @app.workflow()
    async def watch(flow) -> None:
        async def hang():
            calls.append(None)
            await asyncio.Event().wait()

        async with asyncio.timeout(overall_secs):
            await with_timeout(flow.step("first", int), 3600)
            with suppress(TimeoutError):
                await with_timeout(flow.step("hang", hang), SECS)

    with app.testing(replay=True):
        watch.enqueue().result(3600)
    assert len(calls) <= 1  # on a busy machine, the timeout can expire before the function is called


@pytest.mark.parametrize("is_within", [True, False], ids=["within", "before"])
def test_changed_step_beside_a_timeout_fails_a_test_that_replays_the_workflow(is_within):
    app, runs = App("unused"), []

    @app.workflow()
    async def watch(flow) -> None:
        runs.append(None)
        if is_within:
            async with asyncio.timeout(3600):
                await flow.step("fetch", int, len(runs))
                await flow.step("next", int)
        else:
            await flow.step("fetch", int, len(runs))
            await suppressed(poller(flow, 2))

    with app.testing(replay=True), pytest.raises(JobFailed, match="ReplayDiffers"):
        watch.enqueue().result(3600)


def test_deadline_is_counted_although_a_running_step_is_stored_after_it(queue, clock):
    runs = []

    async def flow_function(flow):
        async def check(number):
            if number == 2 * len(runs) - 1:
                await has_ended.wait()

        async def poll():
            await asyncio.gather(flow.step("first", int), flow.step("second", int))
            for number in range(2 * len(runs)):
                await flow.step("poll", check, number)

        runs.append(None)
        has_ended = asyncio.Event()
        await asyncio.wait([asyncio.create_task(poll())], timeout=SECS)
        has_ended.set()
        raise Flaky

    assert finish(Run(queue, flow_function, max_attempts=3), clock, runs=12).state is JobState.DEAD


@pytest.mark.parametrize("status", ["1", "not ready"])
@pytest.mark.parametrize("error", [Flaky, ConnectionError, SystemExit])
def test_step_that_fails_after_a_deadline_is_not_retried_forever(queue, clock, error, status):
    """SystemExit, like a crash, leaves no row for the step."""
    attempts = []

    async def flow_function(flow):
        async def verify():
            attempts.append(flow.job.attempt)
            raise error

        async def poll():
            while True:
                with suppress(ValueError):
                    await flow.step("poll", int, status)
                await asyncio.sleep(SECS / 3)  # sleep: is the poll's period

        with suppress(TimeoutError):
            await with_timeout(poll(), SECS)
        await flow.step("verify", verify)

    record = finish(Run(queue, flow_function, max_attempts=3), clock, runs=12)
    assert (record.dead_reason, attempts[-3:]) == ("attempts", [1, 2, 3])


async def under_a_timeout(work):
    await with_timeout(work, 3600)


async def beside_an_idle_task(work):
    await asyncio.gather(work, asyncio.Event().wait())


@pytest.mark.parametrize("until_deadline", [suppressed, waited_for, until_a_thread_ends])
@pytest.mark.parametrize("surround", [asyncio.create_task, under_a_timeout, beside_an_idle_task])
def test_step_that_crashes_after_a_deadline_in_a_stretch_is_not_retried_forever(queue, clock, surround, until_deadline):
    attempts = []

    async def flow_function(flow):
        async def crash():
            attempts.append(flow.job.attempt)
            raise SystemExit

        async def work():
            await until_deadline(poller(flow, 2 * len(attempts) + 2))
            await flow.step("verify", crash)

        await surround(work())

    record = finish(Run(queue, flow_function, max_attempts=3), clock, runs=12)
    assert (record.dead_reason, attempts[-2:]) == ("attempts", [2, 3])


def test_step_that_hangs_after_a_deadline_in_a_task_is_not_retried_forever(tmpfs_path):
    app, runs = App(tmpfs_path / "jobs", config=FAST_CONFIG), []

    @app.workflow(max_attempts=2, backoff_base_secs=0, timeout_secs=6 * SECS)
    async def watch(flow) -> None:
        async def work():
            await suppressed(poller(flow, len(runs), "raises"))
            await flow.step("verify", asyncio.Event().wait)

        runs.append(None)
        assert len(runs) < 10, "the workflow runs without end"
        await asyncio.create_task(work())

    with closing(app), app.worker(), pytest.raises(JobFailed, match="the handler ran longer"):
        watch.enqueue().result(TIMEOUT_SECS)


@pytest.mark.parametrize("failures", [0, 1])
def test_batch_stores_no_marker_for_its_sleeps_without_a_crash(queue, clock, failures):
    calls = Calls(index=[Flaky() for _ in range(failures)])

    async def flow_function(flow):
        async def item(number):
            await asyncio.sleep(number * SECS / 5)  # sleep: staggers the items
            await flow.step("fetch", int, number)

        await flow.step("list", calls, "index")
        await asyncio.gather(*map(item, range(4)))

    finish(run := Run(queue, flow_function), clock)
    assert [step.name for step in run.steps] == ["list"] + ["fetch"] * 4


async def outlasting_sleep(flow):
    await asyncio.gather(flow.step("first", int), asyncio.sleep(SECS))  # sleep: outlasts the step


async def many_sleeps(flow):
    await asyncio.gather(*(asyncio.sleep(0.001) for _ in range(9)))  # sleep: they do not fit in a step's row


async def interrupted_step(flow):
    await suppressed(poller(flow, 1, "hangs"))


@pytest.mark.parametrize("is_declared_first", [False, True])
@pytest.mark.parametrize("failures", [0, 1])
@pytest.mark.parametrize("store_marker", [outlasting_sleep, many_sleeps, interrupted_step])
def test_declaration_beside_a_marker_keeps_its_answer(queue, clock, store_marker, failures, is_declared_first):
    answers, calls = [], Calls(a=[Flaky() for _ in range(failures)])

    async def flow_function(flow):
        if is_declared_first:
            answers.append(flow.added("markers"))
        await store_marker(flow)
        answers.append(flow.added("checks"))
        await flow.step("check", calls, "a")
        await flow.sleep("pause", 60)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert answers == [True] * (2 + failures) * (1 + is_declared_first)


def test_each_deadline_has_attempts_of_its_own(queue, clock):
    calls = Calls(**{page: [Flaky()] for page in "abc"})

    async def flow_function(flow):
        for page in "abc":
            await flow.step("begin", int)  # on a busy machine, the deadline can expire before any other is stored
            await suppressed(poller(flow, 1))
            calls(page)

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


def test_sleep_that_begins_after_the_last_step_is_not_a_deadline(queue, clock):
    """It has the same id in every attempt."""
    calls = Calls(**{page: [Flaky()] for page in "abc"})

    async def flow_function(flow):
        for page in "abc":
            await flow.step("fetch", int)
            try:
                calls(page)
            except Flaky:
                await asyncio.sleep(0.001)  # sleep: stands for a clean-up
                raise

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


def test_timer_that_a_step_has_followed_is_not_a_deadline(queue, clock):
    async def flow_function(flow):
        await suppressed(poller(flow, 1))
        await flow.step("next", int)
        raise Flaky

    (run := Run(queue, flow_function)).run()
    rows = Rows(queue, ACME, run.job_id)
    assert (run.record.attempts, rows.get(rows.failure_counts)) == (1, None)


def test_sleep_beside_a_failed_item_does_not_end_a_batch_that_advances(queue, clock):
    """The error that the item handles is merely replayed in the retries."""
    calls = Calls(**{page: [Flaky()] for page in "abcd"})

    async def flow_function(flow):
        async def item():
            with suppress(ValueError):
                await flow.step("optional", int, "not a number")
            await flow.step("prepare", int)
            for page in "abcd":
                await flow.step("fetch", calls, page)

        outcome, _ = await asyncio.gather(item(), asyncio.sleep(SECS), return_exceptions=True)  # sleep: paces the batch
        if outcome is not None:
            raise RuntimeError("an item has failed")

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


def test_sleep_beside_an_item_that_times_out_does_not_end_a_batch_that_advances(queue, clock):
    tried = set()

    async def flow_function(flow):
        async def item():
            with suppress(TimeoutError):
                for page in "abcd":
                    fetch, secs = (int, 3600) if page in tried else (asyncio.Event().wait, SECS)
                    tried.add(page)
                    await with_timeout(flow.step(page, fetch), secs)
                return True

        is_complete, _ = await asyncio.gather(item(), asyncio.sleep(2 * SECS))  # sleep: paces the batch
        if not is_complete:
            raise RuntimeError("an item has timed out")

    assert finish(Run(queue, flow_function, max_attempts=3), clock, runs=12).state is JobState.COMPLETED
