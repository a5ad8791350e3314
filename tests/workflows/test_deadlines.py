"""A workflow that polls until a deadline and then fails gets `max_attempts`, although each attempt stores new steps."""

import asyncio
from contextlib import suppress

import anyio
import pytest

from telha_queue import JobState
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import Calls, Run, finish, with_timeout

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


def poller(flow, rounds, *, hangs_in_step=False):
    """Return a function that calls more steps in each attempt, and never returns."""

    async def poll(name):
        for number in range(rounds):
            await flow.step(name, int, number)
        never = asyncio.Event().wait
        await (flow.step(f"{name} hangs", never) if hangs_in_step else never())

    return poll


@pytest.mark.parametrize("hangs_in_step", [True, False])
@pytest.mark.parametrize(
    "until_deadline", [suppressed, moved_on, waited_for, raced, in_two_tasks, through_a_queue, before_a_clean_up]
)
def test_error_after_a_deadline_is_not_retried_forever(queue, clock, until_deadline, hangs_in_step):
    """On a busy machine, a deadline can expire before the first step. The number of runs is therefore not exact."""
    runs = []

    async def flow_function(flow):
        runs.append(None)
        await until_deadline(poller(flow, len(runs), hangs_in_step=hangs_in_step))
        raise Flaky

    assert finish(Run(queue, flow_function, max_attempts=3), clock, runs=12).state is JobState.DEAD
    assert len(runs) >= 3


@pytest.mark.parametrize("error", [Flaky, ConnectionError])
def test_step_that_fails_after_a_deadline_gets_max_attempts(queue, clock, error):
    attempts = []

    async def flow_function(flow):
        async def verify():
            attempts.append(flow.job.attempt)
            raise error

        await suppressed(poller(flow, len(attempts) + 1))
        await flow.step("verify", verify)

    record = finish(Run(queue, flow_function, max_attempts=3), clock, runs=12)
    assert (record.dead_reason, attempts) == ("attempts", [1, 2, 3])


def test_each_deadline_has_attempts_of_its_own(queue, clock):
    calls = Calls(**{page: [Flaky()] for page in "abc"})

    async def flow_function(flow):
        for page in "abc":
            await suppressed(poller(flow, 1))
            calls(page)

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


@pytest.mark.parametrize("fails_in_step", [True, False])
def test_heartbeat_is_not_a_deadline(queue, clock, fails_in_step):
    """It ticks only before each error, so the same timer is never stored."""
    failed = set()

    async def flow_function(flow):
        async def heartbeat():
            while True:
                await asyncio.sleep(SECS)  # sleep: is the heartbeat's period
                has_ticked.set()

        async def save(page):
            if page not in failed:
                failed.add(page)
                await has_ticked.wait()
                raise Flaky

        has_ticked, beating = asyncio.Event(), asyncio.create_task(heartbeat())
        try:
            for page in range(4):
                await flow.step("fetch", int, page)
                await (flow.step("save", save, page) if fails_in_step else save(page))
        finally:
            beating.cancel()

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED
