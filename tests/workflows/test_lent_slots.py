"""A retry lends the slots that failed tasks hold, takes its stored steps, and then keeps within the limit."""

import asyncio
import threading
from contextlib import suppress
from contextvars import Context
from functools import partial
from itertools import count, product
from operator import getitem

import anyio
import pytest

from telha_queue import App, JobState
from telha_queue.errors import JobFailed
from telha_queue.workflows.overlap import admission, stored, unwinding
from telha_queue.workflows.overlap.turns import Turns
from tests.selection import narrowed
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import (
    SECS,
    Calls,
    Run,
    checked_after_a_sleep,
    finish,
    pass_turns,
    racing_a_sleep,
    watched_by_a_sibling,
    with_anyio,
    with_timeout,
)

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("short_stall")]


def failing(items, times=1):
    return Calls(**{item: [Flaky()] * times for item in items})


async def all_then_raise(awaitables):
    for outcome in await asyncio.gather(*awaitables, return_exceptions=True):
        if isinstance(outcome, Exception):
            raise outcome


async def each_acquires(slots, work, items):
    async def limited(item):
        async with slots:
            await work(item)

    await all_then_raise(map(limited, items))


async def in_helper_tasks(slots, work, items):
    await each_acquires(slots, lambda item: asyncio.create_task(work(item)), items)


async def creator_acquires(slots, work, items):
    async def releasing(item):
        try:
            await work(item)
        finally:
            slots.release()

    tasks = []
    for item in items:
        await slots.acquire()
        tasks.append(asyncio.create_task(releasing(item)))
    await all_then_raise(tasks)


async def callback_releases(slots, work, items):
    tasks = []
    for item in items:
        await slots.acquire()
        tasks.append(asyncio.create_task(work(item)))
        tasks[-1].add_done_callback(lambda _: slots.release())
    await all_then_raise(tasks)


@pytest.mark.parametrize("limit", [each_acquires, in_helper_tasks, creator_acquires, callback_releases])
@pytest.mark.parametrize("failures", [1, 2])
def test_retried_items_keep_within_the_limit(queue, clock, limit, failures):
    calls, sessions, sizes, runs = failing("abcefg", failures), set(), [], []

    async def open_session(item):
        sizes.append(len({*sessions, item}))
        await pass_turns(10)
        sessions.add(calls(item))

    async def flow_function(flow):
        async def work(item):
            await flow.step("open", open_session, item)
            await flow.step("close", sessions.remove, item)

        runs.append(slots := asyncio.BoundedSemaphore(2))
        await limit(slots, work, "abcdefgh")
        await flow.sleep("pause", 1)
        await slots.acquire()
        await slots.acquire()
        return slots.locked()

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), max(sizes), len(runs)) == (True, 2, failures + 2)
    assert sorted(calls) == sorted("abcdefgh" + "abcefg" * failures)


@pytest.mark.parametrize("wrap", [with_timeout, with_anyio, asyncio.wait_for, racing_a_sleep, checked_after_a_sleep])
def test_timeout_within_a_slot_does_not_count_the_wait_for_its_place(queue, clock, expire, wrap):
    calls = failing("abcd")

    async def fetch(item):
        if item == "a" and "e" in calls:
            expire()
            await pass_turns(10)
        return calls(item)

    async def flow_function(flow):
        async def work(item):
            await wrap(flow.step("fetch", fetch, item), SECS if item in "cd" else 3600)

        await each_acquires(asyncio.Semaphore(2), work, "abcde")

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"aabbccdde"]


@pytest.mark.parametrize("limit", [each_acquires, creator_acquires])
@pytest.mark.parametrize("make_inner", [asyncio.Lock, lambda: asyncio.Semaphore(2)])
def test_holder_keeps_its_place_while_it_waits_for_an_inner_limit(queue, clock, limit, make_inner):
    calls, sessions, sizes = failing("abcdefgh"), set(), []

    async def open_session(item):
        sessions.add(calls(item))
        sizes.append(len(sessions))

    async def save(item):
        await pass_turns(500)
        sessions.remove(item)

    async def flow_function(flow):
        inner = make_inner()

        async def work(item):
            await flow.step("open", open_session, item)
            async with inner:
                await flow.step("save", save, item)

        await limit(asyncio.Semaphore(3), work, "abcdefghi")

    assert (finish(Run(queue, flow_function), clock).state, max(sizes)) == (JobState.COMPLETED, 3)


def test_slot_that_a_helper_task_has_acquired_is_not_lent(queue, clock):
    """Its user could not be paused, so the retried steps would exceed the limit."""
    calls = failing("abc")

    async def flow_function(flow):
        slots = asyncio.Semaphore(2)

        async def work(item):
            await asyncio.create_task(slots.acquire())
            try:
                await flow.step("fetch", calls, item)
            finally:
                slots.release()

        await all_then_raise(map(work, "abcd"))

    record = finish(Run(queue, flow_function, max_attempts=2), clock)
    assert "The failed step is 'fetch': " in record.last_error
    assert sorted(calls) == [*"abcd"]


def test_slot_is_lent_although_other_jobs_hold_the_rest(queue, clock):
    calls = failing("ab")

    async def flow_function(flow):
        async with (slots := asyncio.Semaphore(2)):  # as an earlier job would
            pass
        if calls:
            await asyncio.create_task(slots.acquire(), context=Context())
        await each_acquires(slots, lambda item: flow.step("fetch", calls, item), "abc")

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"aabbc"]


@pytest.mark.parametrize("has_heartbeat", [False, True])
def test_paused_holder_may_run_while_the_others_wait_for_its_lock(queue, clock, has_heartbeat):
    calls = failing("abC")

    async def flow_function(flow):
        lock = asyncio.Lock()

        async def beat(item):
            if has_heartbeat:
                await flow.step("beat", str, item)
                await asyncio.sleep(3600)  # sleep: is cancelled

        async def work(item):
            heartbeat = asyncio.create_task(beat(item))
            try:
                await flow.step("fetch", calls, item)
                async with lock:
                    await flow.step("save", calls, item.upper())
            finally:
                heartbeat.cancel()

        await each_acquires(asyncio.Semaphore(2), work, "abc")

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"ABCCaabbc"]


@pytest.mark.parametrize("wrap", [with_timeout, racing_a_sleep])
def test_timeout_does_not_count_the_queue_of_lent_slots_for_an_inner_limit(queue, clock, expire, wrap):
    calls = failing("abcdef")

    async def save(item):
        if item == "a" and "g" in calls:
            expire()
            await pass_turns(10)
        return calls(item)

    async def flow_function(flow):
        inner = asyncio.Semaphore(2)

        async def work(item):
            await wrap(each_acquires(inner, partial(flow.step, "save", save), item), SECS if item in "ef" else 3600)

        await each_acquires(asyncio.Semaphore(3), work, "abcdefg")

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"aabbccddeeffg"]


@pytest.mark.parametrize("wrap", [with_timeout, racing_a_sleep])
def test_timeout_does_not_end_a_failed_call_that_may_not_run_again(queue, clock, monkeypatch, wrap):
    monkeypatch.setattr(stored, "STALL_SECS", 0.1)
    calls = failing("a")

    async def flow_function(flow):
        is_retry = bool(calls)

        async def work(item):
            with suppress(TimeoutError):
                await wrap(flow.step("fetch", calls, item), 0.001 if is_retry else 3600)

        await each_acquires(asyncio.Lock(), work, "ab")

    assert "ran after another step had failed" in finish(Run(queue, flow_function, max_attempts=2), clock).last_error


@pytest.mark.parametrize("wrap", [with_timeout, with_anyio, asyncio.wait_for])
def test_handled_timeout_behind_the_failed_steps_recurs(queue, clock, expire, wrap):
    calls = failing("ab")

    async def enrich():
        calls("enrich")
        expire()
        await asyncio.Event().wait()

    async def flow_function(flow):
        slots, secs = asyncio.Semaphore(2), 3600 if calls else SECS

        async def fetch(item):
            async with slots:
                await flow.step("fetch", calls, item)
                await asyncio.sleep(0.001)  # sleep: a rate limit
            if item == "c":
                await flow.step("enrich", enrich)

        async def enrich_or_skip():
            with suppress(TimeoutError):
                await wrap(fetch("c"), secs)
            await flow.step("skip", calls, "skip")

        await all_then_raise([fetch("a"), fetch("b"), enrich_or_skip()])
        await flow.sleep("pause", 1)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"aabbc", "enrich", "skip"]


@pytest.mark.parametrize("is_sleep", [False, True])
@pytest.mark.parametrize("limiter", [asyncio.Semaphore, anyio.CapacityLimiter])
def test_stored_deadline_never_counts_a_stored_step_as_late(queue, clock, expire, monkeypatch, is_sleep, limiter):
    monkeypatch.setattr(unwinding, "UNWIND_SECS", 0.05)
    calls, seen = failing("ab"), []

    async def flow_function(flow):
        slots, secs = limiter(2), 3600 if calls else SECS

        async def process(item):
            async with slots:
                await flow.step("fetch", calls, item)
            if item == "c" and not seen:
                expire()

        async def report():
            await (asyncio.sleep(secs) if is_sleep else asyncio.wait([asyncio.Future()], timeout=secs))  # sleep: event
            seen.append(tasks[2].done())
            await flow.step("log", int)

        tasks = [asyncio.create_task(process(item)) for item in "abc"]
        await all_then_raise([*tasks, report()])

    record = finish(Run(queue, flow_function, max_attempts=2), clock)
    assert all(seen)
    assert record.state is (JobState.COMPLETED if limiter is asyncio.Semaphore else JobState.DEAD)


@pytest.mark.parametrize("make_lock", [asyncio.Lock, lambda: asyncio.Semaphore(1)])
def test_lock_is_not_lent_because_the_failed_task_has_read_what_it_protects(make_lock):
    calls, totals, app = failing("a"), [0], App("unused")

    @app.workflow(max_attempts=2)
    async def add(flow) -> None:
        async def work(item):
            total = await flow.step("read", lambda _: totals[-1], item)
            await flow.step("write", lambda value: totals.append(calls(item) and value), total + 1)

        await each_acquires(make_lock(), work, "ab")

    with app.testing():
        with pytest.raises(JobFailed, match="ran after another step had failed"):
            (handle := add.enqueue()).result(86_400)
        assert totals == [0, 1]
        handle.retry(from_step=1)
        handle.result(86_400)
    assert totals == [0, 1, 2, 3]


@pytest.mark.parametrize("make_lock", [asyncio.Lock, lambda: asyncio.Semaphore(1), lambda: anyio.CapacityLimiter(1)])
def test_unordered_branches_lets_the_retried_step_run_first(make_lock):
    calls, app = failing("a"), App("unused")

    @app.workflow(unordered_branches=True)
    async def fetch(flow) -> None:
        await each_acquires(make_lock(), lambda item: flow.step("fetch", calls, item), "abc")
        await flow.sleep("pause", 1)

    with app.testing():
        fetch.enqueue().result(86_400)
    assert calls == [*"abca"]


def test_sleep_before_the_batch_ends_in_the_retry(queue, clock):
    calls = failing("a")

    async def flow_function(flow):
        await asyncio.sleep(0.001)  # sleep: is not stored, because the main task is alone
        await each_acquires(asyncio.Semaphore(2), partial(flow.step, "fetch", calls), "abc")

    assert (finish(Run(queue, flow_function), clock).state, sorted(calls)) == (JobState.COMPLETED, [*"aabc"])


@pytest.mark.parametrize("error", [Flaky, ConnectionError])
def test_timeout_of_the_failed_call_does_not_count_the_replay(queue, clock, expire, error):
    calls = Calls(a=[error()])

    async def flow_function(flow):
        is_retry = bool(calls)

        async def other():
            if is_retry:
                expire()
                await pass_turns(10)
            await flow.step("fetch", calls, "b")

        await all_then_raise([with_timeout(flow.step("fetch", calls, "a"), SECS), other()])

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"aab"]


@pytest.mark.parametrize("wrap", [with_timeout, racing_a_sleep])
def test_timeout_does_not_count_the_queue_of_lent_slots_for_a_shared_task(queue, clock, expire, wrap):
    """Each write takes `SECS`. With two slots, no item would wait for more than two."""
    calls = failing("abcdef")

    async def flow_function(flow):
        requests = asyncio.Queue()

        async def write():
            for number in count():
                has_written = await requests.get()
                await flow.step("write", str, number)
                await asyncio.sleep(0.02)  # sleep: paces the writes, while no holder is busy
                expire()
                has_written.set()

        async def work(item):
            await flow.step("fetch", calls, item)
            if item != "g":
                requests.put_nowait(has_written := asyncio.Event())
                await wrap(has_written.wait(), 3.5 * SECS)

        writer = asyncio.create_task(write())
        try:
            await each_acquires(asyncio.Semaphore(2), work, "abcdefg")
        finally:
            writer.cancel()

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


@pytest.mark.parametrize("reports_progress", [False, True])
def test_holder_that_polls_its_own_task_does_not_keep_the_holder_of_a_lock_waiting(queue, clock, reports_progress):
    calls = failing("abC")

    async def flow_function(flow):
        lock = asyncio.Lock()

        async def save(item):
            await flow.step("fetch", calls, item)
            async with lock:
                await flow.step("save", calls, item.upper())

        async def work(item):
            task, numbers = asyncio.create_task(save(item)), count()
            while not task.done():
                if reports_progress:
                    await flow.step("progress", str, [item, next(numbers)])
                await asyncio.sleep(0.005)  # sleep: polls
            task.result()

        await each_acquires(asyncio.Semaphore(2), work, "abc")

    assert (finish(Run(queue, flow_function), clock).state, sorted(calls)) == (JobState.COMPLETED, [*"ABCCaabbc"])


@pytest.mark.parametrize("reports_progress", [False, True])
def test_holder_that_polls_a_lock_does_not_keep_its_holder_waiting(queue, clock, reports_progress):
    calls = failing("abC")

    async def flow_function(flow):
        lock, numbers = asyncio.Lock(), count()

        async def work(item):
            await flow.step("fetch", calls, item)
            while lock.locked():
                if reports_progress:
                    await flow.step("progress", str, next(numbers))
                await asyncio.sleep(0.005)  # sleep: polls
            async with lock:
                await flow.step("save", calls, item.upper())

        await each_acquires(asyncio.Semaphore(2), work, "abc")

    assert (finish(Run(queue, flow_function), clock).state, sorted(calls)) == (JobState.COMPLETED, [*"ABCCaabbc"])


class Sessions(set):
    """Its methods are step functions. `peak` is the most that were open at once."""

    def __init__(self, calls):
        self.calls, self.peak = calls, 0

    def open(self, item):
        self.add(self.calls(item))
        self.peak = max(self.peak, len(self))


@pytest.mark.parametrize("limit", [each_acquires, in_helper_tasks, creator_acquires])
@pytest.mark.parametrize("wrap", [with_timeout, asyncio.wait_for])
def test_holder_keeps_its_place_while_it_sleeps_between_steps(queue, clock, limit, wrap):
    sessions = Sessions(failing("abcdef"))

    async def flow_function(flow):
        async def work(item):
            await flow.step("open", sessions.open, item)
            for number in range(3):
                await asyncio.sleep(0.002)  # sleep: a rate limit
                await flow.step("page", str, [item, number])
            await flow.step("close", sessions.remove, item)

        await limit(asyncio.Semaphore(2), lambda item: wrap(work(item), 3600), "abcdefg")

    assert (finish(Run(queue, flow_function), clock).state, sessions.peak) == (JobState.COMPLETED, 2)


async def back_off(step):
    for _ in range(3):
        with suppress(LookupError):
            await step(getitem, {})
        await asyncio.sleep(0.002)  # sleep: a backoff


async def pace(step):
    await asyncio.gather(step(max, -1), asyncio.sleep(0.02))  # sleep: a rate limit


async def fan_out(step):
    async def staggered():
        await asyncio.sleep(0.002)  # sleep: a jitter
        await step(max, -1)

    await asyncio.gather(staggered(), staggered())


@pytest.mark.parametrize("idiom", [back_off, pace, fan_out])
def test_holder_may_sleep_in_the_usual_ways(queue, clock, idiom):
    sessions = Sessions(failing("abcd"))

    async def flow_function(flow):
        async def work(item):
            numbers = count()
            await flow.step("open", sessions.open, item)
            await idiom(lambda function, argument: flow.step(f"call {item}", function, argument, next(numbers)))
            await flow.step("close", sessions.remove, item)

        await each_acquires(asyncio.Semaphore(2), work, "abcde")

    assert (finish(Run(queue, flow_function), clock, runs=2).state, sessions.peak) == (JobState.COMPLETED, 2)


def test_holders_that_poll_until_their_timeouts_end_the_job_instead_of_retrying_forever(queue, clock, expire):
    calls = failing("abcd")

    async def read_status(_item, _number):
        expire()

    async def flow_function(flow):
        async def work(item):
            await flow.step("fetch", calls, item)
            with suppress(TimeoutError):
                async with asyncio.timeout(20 * SECS):
                    for number in count():
                        await flow.step("status", read_status, item, number)
                        await asyncio.sleep(0.001)  # sleep: polls

        await each_acquires(asyncio.Semaphore(2), work, "abcde")

    record = finish(Run(queue, flow_function), clock, runs=2)
    assert (record.state, "may have been polling" in record.last_error) == (JobState.DEAD, True)


async def sleep_beside_a_helper():
    helper = asyncio.create_task(asyncio.Queue().get())
    await asyncio.sleep(0.002)  # sleep: could be a deadline for the helper
    helper.cancel()


async def wait_until_a_timeout():
    with suppress(TimeoutError):
        await with_timeout(asyncio.Event().wait(), 0.002)


async def sleep_twice():
    for _ in range(2):
        await asyncio.sleep(0.002)  # sleep: could be a poll


@pytest.mark.parametrize("wait", [sleep_beside_a_helper, wait_until_a_timeout, sleep_twice])
def test_holders_that_wait_between_steps_stop_the_retry_within_the_limit(monkeypatch, wait):
    monkeypatch.setattr(admission, "STUCK_SECS", 0.02)
    monkeypatch.setattr(unwinding, "UNWIND_SECS", 3600)  # the halted run must end by resuming the paused timers
    sessions, app = Sessions(failing("abcdef")), App("unused")

    async def crawl(flow) -> None:
        async def work(item):
            await flow.step("open", sessions.open, item)
            await wait()
            await flow.step("close", sessions.remove, item)

        await each_acquires(asyncio.Semaphore(2), work, "abcdefg")

    workflow = app.workflow(crawl, max_attempts=3)
    with app.testing():
        with pytest.raises(JobFailed, match="tasks hold a semaphore with 2 slots"):
            (handle := workflow.enqueue()).result(86_400)
        app.workflow(crawl, unordered_branches=True)
        handle.retry()
        handle.result(86_400)
    assert (sessions.peak, sessions, sorted(sessions.calls)) == (2, set(), [*"aabbccddeeffg"])


async def let_time_pass(expire):
    while True:
        await asyncio.sleep(0.01)  # sleep: lets the holders begin to wait
        expire()


async def block_on(lock, _report):
    async with lock:
        pass


async def poll(lock, _report):
    while lock.locked():
        await asyncio.sleep(0.005)  # sleep: polls


async def poll_a_few_times(lock, _report):
    for _ in range(3):
        await asyncio.sleep(0.001)  # sleep: polls
        if not lock.locked():
            return
    raise TimeoutError


async def poll_and_report(lock, report):
    while lock.locked():
        await report()
        await asyncio.sleep(0.005)  # sleep: polls


async def in_task_with_timeout(awaitable, secs):
    await with_timeout(asyncio.create_task(awaitable), secs)


async def without_timeout(awaitable, _secs):
    await awaitable


WAITS = narrowed([block_on, poll, poll_and_report], block_on)


@pytest.mark.parametrize(
    ("wait", "inner", "outer"),
    [
        *product(WAITS, [with_timeout, with_anyio, asyncio.wait_for, racing_a_sleep], [without_timeout]),
        *product(WAITS, [without_timeout], [with_timeout, asyncio.wait_for]),
        *product([block_on, poll, poll_a_few_times], [without_timeout], [without_timeout]),
    ],
)
def test_holder_does_not_give_up_on_the_lock_of_one_held_back(queue, clock, expire, monkeypatch, wait, inner, outer):
    """Item c fails under the lock in its first step. The others have got further, and so go first in the retry."""
    monkeypatch.setattr(admission, "STUCK_SECS", 12 * SECS)
    calls, numbers = failing("abc"), count()

    async def flow_function(flow):
        lock, slots = asyncio.Lock(), asyncio.Semaphore(2)

        async def work(item):
            async with slots:
                if item == "c":
                    async with lock:
                        await flow.step("sign in", calls, item)
                    return
                await flow.step("prepare", str, item)
                await flow.step("fetch", calls, item)
                if item != "d":
                    await inner(wait(lock, lambda: flow.step("progress", str, next(numbers))), 10 * SECS)

        async def work_or_skip(item):
            try:
                await outer(work(item), 10 * SECS)
            except TimeoutError:
                await flow.step("skip", calls, "skip")

        ticker = asyncio.create_task(let_time_pass(expire), context=Context()) if calls else asyncio.Future()
        try:
            await all_then_raise(map(work_or_skip, "abcd"))
        finally:
            ticker.cancel()

    record = finish(Run(queue, flow_function, max_attempts=2), clock, runs=2)
    assert "tasks hold a semaphore with 2 slots" in record.last_error
    assert "skip" not in calls


@pytest.mark.parametrize("wrap", [with_timeout, asyncio.wait_for, in_task_with_timeout, watched_by_a_sibling])
def test_timeout_around_a_slot_does_not_count_the_holders_that_go_first(queue, clock, expire, wrap):
    """Item a is the first to acquire a slot, but has the fewest steps, and so resumes last."""
    calls = failing("abc")

    async def fetch(item):
        if item == "b" and "d" in calls:
            expire()
        await pass_turns(100)
        return calls(item)

    async def flow_function(flow):
        slots = asyncio.Semaphore(2)

        async def work(item):
            async with slots:
                if item != "a":
                    await flow.step("prepare", str, item)
                await flow.step("fetch", fetch, item)

        await all_then_raise(wrap(work(item), SECS if item == "a" else 3600) for item in "abcd")

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


@pytest.mark.parametrize("sleeps", [1, 3])
def test_main_task_may_report_progress_while_the_holders_sleep(queue, clock, monkeypatch, sleeps):
    monkeypatch.setattr(admission, "STUCK_SECS", 1)
    calls = failing("abcd")

    async def flow_function(flow):
        async def work(item):
            await flow.step("fetch", calls, item)
            for number in range(sleeps):
                await flow.step("page", str, [item, number])
                await asyncio.sleep(0.02)  # sleep: a rate limit, which is longer than the timeout below

        batch = asyncio.create_task(each_acquires(asyncio.Semaphore(2), work, "abcde"))
        while not batch.done():
            await asyncio.wait([batch], timeout=0.005)
        await batch

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


def test_timeout_interrupts_a_step_outside_the_slots_for_which_the_holders_wait(queue, clock, expire, monkeypatch):
    """The step runs for longer than `STUCK_SECS`."""
    monkeypatch.setattr(admission, "STUCK_SECS", SECS / 2)
    calls = failing("abcdef")

    async def hang():
        while True:
            await pass_turns(500)
            expire()

    async def flow_function(flow):
        lock, slots = asyncio.Lock(), asyncio.Semaphore(2)

        async def work(item):
            async with slots:
                await flow.step("fetch", calls, item)
                if item not in "ag":
                    await block_on(lock, None)
            if item == "a":
                async with lock:
                    with suppress(TimeoutError):
                        await with_timeout(flow.step("publish", hang), 2.5 * SECS)

        await all_then_raise(map(work, "abcdefg"))

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED


def test_timeout_around_the_batch_ends_its_wait_for_a_hung_step(queue, clock, expire):
    calls = failing("abc")

    async def hang():
        while calls.count("b") < 2:
            await pass_turns(100)
        while True:
            await pass_turns(100)
            expire()

    async def flow_function(flow):
        is_retry = bool(calls)

        async def work(item):
            await flow.step("fetch", calls, item)
            if item != "d":
                await asyncio.shield(shared)

        shared = asyncio.create_task(flow.step("shared", hang) if is_retry else asyncio.Event().wait())
        batch = asyncio.create_task(with_timeout(each_acquires(asyncio.Semaphore(2), work, "abcd"), SECS))
        try:
            await batch
        except TimeoutError:
            return "late"
        finally:
            shared.cancel()

    finish(run := Run(queue, flow_function, max_attempts=2), clock)
    assert run.result() == "late"


def test_run_that_halts_does_not_store_the_timeout_of_a_holder_that_is_held_back(queue, clock, expire):
    calls, runs = failing("abc"), []

    async def fetch(item):
        if item == "b" and len(runs) == 2:
            expire()
            await pass_turns(500)
        return calls(item)

    async def flow_function(flow):
        runs.append(None)

        async def work(item):
            try:
                await with_timeout(flow.step("fetch", fetch, item), SECS if item == "c" else 3600)
            except TimeoutError:
                await flow.step("skip", calls, "skip")
            if item == "a" and len(runs) == 2:
                await asyncio.gather(flow.step("equal", int), flow.step("equal", int))  # halts the run

        await each_acquires(asyncio.Semaphore(2), work, "abcd")

    run = Run(queue, flow_function)
    assert "InvalidStep" in finish(run, clock).last_error
    run.retry()
    assert (finish(run, clock).state, sorted(calls)) == (JobState.COMPLETED, [*"aabbccd"])


def test_timeout_interrupts_the_hung_step_of_a_holder_that_sleeps(queue, clock, expire):
    calls, hangs = failing("abc"), []

    async def hang():
        while True:
            hangs.append(expire())
            await pass_turns(500)

    async def flow_function(flow):
        async def work(item):
            await flow.step("fetch", calls, item)
            if item == "a":
                with suppress(TimeoutError):
                    async with asyncio.timeout(SECS):
                        await asyncio.sleep(0.001)  # sleep: a rate limit
                        await flow.step("hang", hang)
                has_ended.set()
            elif item != "d":
                await has_ended.wait()

        has_ended = asyncio.Event()
        await each_acquires(asyncio.Semaphore(2), work, "abcd")

    assert (finish(Run(queue, flow_function, max_attempts=2), clock).state, len(hangs)) == (JobState.COMPLETED, 1)


def test_other_task_of_a_spawner_takes_no_place(queue, clock):
    sessions = Sessions(failing("abcd"))

    async def flow_function(flow):
        async def watch(name):
            for number in range(3):
                await flow.step(name, str, number)
            await asyncio.Event().wait()

        async def work(item):
            await flow.step("open", sessions.open, item)
            await flow.step("close", sessions.remove, item)

        watchers = [asyncio.create_task(watch(name)) for name in ("one", "two")]
        try:
            await creator_acquires(asyncio.Semaphore(2), work, "abcde")
        finally:
            for watcher in watchers:
                watcher.cancel()

    assert (finish(Run(queue, flow_function), clock).state, sessions.peak) == (JobState.COMPLETED, 2)


def test_thread_of_a_waiting_holder_does_not_keep_its_timeout_running(queue, clock, expire):
    calls, has_expired = failing("abcd"), threading.Event()

    async def fetch(item):
        if item == "a" and "e" in calls:
            expire()
            await pass_turns(10)
            has_expired.set()
        return calls(item)

    async def flow_function(flow):
        is_retry = bool(calls)

        async def work(item):
            async with asyncio.timeout(SECS if item in "cd" else 3600):
                threads = [asyncio.to_thread(has_expired.wait, 60)] if is_retry and item in "cd" else []
                await asyncio.gather(flow.step("fetch", fetch, item), *threads)

        await each_acquires(asyncio.Semaphore(2), work, "abcde")

    assert finish(Run(queue, flow_function, max_attempts=2), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"aabbccdde"]


def test_sleep_of_a_holder_ends_while_another_is_busy(queue, clock):
    calls = failing("abc")

    async def flow_function(flow):
        is_ready, numbers = asyncio.Event(), count()

        async def work(item):
            await flow.step("fetch", calls, item)
            if item == "a":
                await asyncio.sleep(0.01)  # sleep: a rate limit
                is_ready.set()
            while item == "b" and not is_ready.is_set():
                await flow.step("status", str, next(numbers))

        await each_acquires(asyncio.Semaphore(2), work, "abcd")

    assert (finish(Run(queue, flow_function), clock).state, sorted(calls)) == (JobState.COMPLETED, [*"aabbccd"])


def test_loop_does_not_spin_after_the_main_task_has_cancelled_the_waiting_holders(queue, clock, expire, monkeypatch):
    monkeypatch.setattr(admission, "STUCK_SECS", SECS / 2)
    calls, wake_ups, wake = failing("abc"), [], Turns.wake
    monkeypatch.setattr(Turns, "wake", lambda turns: wake_ups.append(wake(turns)))

    async def count_wake_ups():
        expire()
        await pass_turns(100)
        wake_ups.clear()
        await pass_turns(100)
        return len(wake_ups)

    async def flow_function(flow):
        is_retry, are_waiting = bool(calls), asyncio.Barrier(3)

        async def work(item):
            await flow.step("fetch", calls, item)
            if item != "d":
                await are_waiting.wait()
                await asyncio.Event().wait()

        batch = asyncio.create_task(each_acquires(asyncio.Semaphore(2), work, "abcd"))
        if not is_retry:
            await batch
        await are_waiting.wait()
        batch.cancel()
        await asyncio.wait([batch])
        return await flow.step("count", count_wake_ups)

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == 0
