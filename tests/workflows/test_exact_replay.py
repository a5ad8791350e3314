"""A replay does what the first run did, whatever the workflow does with asyncio."""

import asyncio
import gc
import json
import threading
from contextlib import suppress
from contextvars import Context
from dataclasses import dataclass
from random import Random

import anyio
import pytest

from telha_queue import App, JobState, Queue, QueueConfig
from telha_queue.data import STEPS_FAMILY
from telha_queue.engines.memory import MemoryEngine
from telha_queue.model.workflow_rows import Rows, step_fields
from telha_queue.workflows import read_steps
from telha_queue.workflows.overlap import stored
from telha_queue.workflows.steps import encode_step
from tests.output_events import surviving
from tests.seed import SEED
from tests.selection import scaled
from tests.workflows.asyncio_programs import Flaky, PlainFlow, Program, generate
from tests.workflows.harness import ACME, Calls, Run, finish, in_first_run_after, pass_turns, pass_turns_in_thread

pytestmark = pytest.mark.quick


@pytest.fixture
def never_stalls(monkeypatch):
    """A replay that waits for a call that does not come makes the test time out."""
    monkeypatch.setattr(stored, "STALL_SECS", 3600)


@pytest.fixture(params=["asyncio", "task factory", "uvloop"])
def loop_kind(request, monkeypatch):
    def with_factory():
        loop = new_event_loop()
        loop.set_task_factory(lambda loop, coroutine, **options: asyncio.Task(coroutine, loop=loop, **options))
        return loop

    new_event_loop = asyncio.new_event_loop
    if request.param == "task factory":
        monkeypatch.setattr(asyncio, "new_event_loop", with_factory)
    elif request.param == "uvloop":
        monkeypatch.setattr(asyncio, "new_event_loop", pytest.importorskip("uvloop").new_event_loop)


@pytest.mark.parametrize("number", range(scaled(50)))
@pytest.mark.usefixtures("never_stalls", "loop_kind")
def test_random_program_survives_errors_and_crashes(number):
    rng, app = Random(f"{SEED} {number}"), App("unused")
    root, crashes = generate(rng), {rng.randint(2, 14) for _ in range(2)}
    ran, failed, repeated, programs = [], set(), [], []

    @app.workflow(max_attempts=50)
    async def workflow(flow) -> list[str]:
        job = flow.job
        steps = read_steps(job.queue, job.scope, job.job_id)
        labels = {json.loads(step.value)[0] for step in steps if step.value}

        def disturb(label, kind):
            ran.append(label)
            if label in labels:
                repeated.append(label)
            if len(ran) in crashes:
                with suppress(Exception):  # the lease may have ended already
                    job.queue.reclaim(job.record)
            if kind in ("transient", "flaky") and label not in failed:
                failed.add(label)
                raise ConnectionError if kind == "transient" else Flaky

        programs.append(program := Program(flow, rng, disturb))
        results = await program.run(root)
        await flow.sleep("pause", 1)
        return results

    async def without_queue():
        return await Program(PlainFlow(), rng).run(root)

    with app.testing():
        result = (handle := workflow.enqueue()).result(10**8)
        details = [event.detail or "" for event in handle.record().events]
    assert (repeated, [each for program in programs for each in program.wrong_values]) == ([], []), root
    assert not [each for each in details if "StepMismatch" in each], root
    assert result == asyncio.run(without_queue()), root


async def after(turns, value):
    await pass_turns(turns)
    return value


def observed(queue, clock, body, **options):
    """Return what `body` has returned in the first run and in a replay. It receives whether it is the replay."""
    seen = []

    async def flow_function(flow):
        seen.append(await body(flow, bool(seen)))
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function, max_attempts=1, **options), clock)
    assert record.state is JobState.COMPLETED, record.last_error
    return seen


@pytest.mark.usefixtures("never_stalls", "loop_kind")
class TestHooks:
    """Each test fails on a Python or a loop on which one hook has stopped working."""

    def test_call_soon_lets_a_turn_end_before_the_next_outcome(self, queue, clock):
        async def body(flow, _is_replay):
            log = []

            async def branch(name):
                await flow.step(name, after, 0, 0)
                for _ in range(20):
                    await pass_turns(1)
                    log.append(name)

            await asyncio.gather(branch("a"), branch("b"))
            return log

        assert observed(queue, clock, body) == [["a"] * 20 + ["b"] * 20] * 2

    @pytest.mark.parametrize("has_expired_first", [False, True])
    def test_call_soon_makes_an_event_of_a_timeout_that_has_expired_on_entry(self, queue, clock, has_expired_first):
        async def body(flow, is_replay):
            try:
                async with asyncio.timeout(-1 if has_expired_first != is_replay else 3600):
                    return await flow.step("fetch", asyncio.Event().wait if has_expired_first else int)
            except TimeoutError:
                return await flow.step("fall back", str, "late")

        assert observed(queue, clock, body) == ["late" if has_expired_first else 0] * 2

    @pytest.mark.parametrize("timer", ["call_later", "call_at", "anyio"])
    def test_stored_timer_fires_without_waiting(self, queue, clock, timer):
        calls = Calls()

        async def hang():
            calls("hang")
            await asyncio.Event().wait()

        async def body(flow, is_replay):
            secs = 3600 if is_replay else 0.05
            if timer == "call_later":
                await asyncio.wait([task := asyncio.create_task(flow.step("hang", hang))], timeout=secs)
                task.cancel()
            elif timer == "call_at":
                with suppress(TimeoutError):
                    async with asyncio.timeout(secs):
                        await flow.step("hang", hang)
            else:
                with anyio.move_on_after(secs):  # its callback checks the clock
                    await flow.step("hang", hang)
            return await flow.step("fallback", calls, "fallback")

        assert observed(queue, clock, body) == ["fallback"] * 2
        assert calls == ["hang", "fallback"]

    @pytest.mark.parametrize("is_set_by_child", [False, True])
    def test_stored_timeout_of_anyio_raises(self, queue, clock, is_set_by_child):
        async def body(flow, is_replay):
            async def set_deadline():
                scope.deadline = anyio.current_time() + (3600 if is_replay else 0.05)

            try:
                with anyio.fail_after(7200) as scope:
                    await (asyncio.create_task(set_deadline()) if is_set_by_child else set_deadline())
                    await flow.step("hang", asyncio.Event().wait)
            except TimeoutError:
                return await flow.step("fall back", str, "late")
            return "in time"

        assert observed(queue, clock, body) == ["late"] * 2

    @pytest.mark.parametrize("make_semaphore", [asyncio.Semaphore, asyncio.BoundedSemaphore])
    def test_acquire_and_release_let_a_retry_lend_slots(self, queue, clock, make_semaphore):
        calls = Calls(a=[Flaky()], b=[Flaky()])

        async def flow_function(flow):
            slots = make_semaphore(2)

            async def fetch(item):
                async with slots:
                    await flow.step("fetch", calls, item)

            raise_first(await asyncio.gather(*map(fetch, "abc"), return_exceptions=True))
            await slots.acquire()
            await slots.acquire()
            return slots.locked()

        finish(run := Run(queue, flow_function), clock)
        assert (run.result(), sorted(calls)) == (True, [*"aabbc"])

    def test_run_in_executor_ends_in_the_stored_order(self, queue, clock):
        async def body(_flow, is_replay):
            loop, order, ended = asyncio.get_running_loop(), [], {name: asyncio.Event() for name in "ab"}
            first, second = "ba" if is_replay else "ab"

            def work(name):
                if name == second:
                    asyncio.run_coroutine_threadsafe(ended[first].wait(), loop).result()
                    asyncio.run_coroutine_threadsafe(pass_turns(50), loop).result()
                loop.call_soon_threadsafe(ended[name].set)

            async def branch(name):
                await loop.run_in_executor(None, work, name)
                order.append(name)

            await asyncio.gather(*map(branch, "ab"))
            return order

        first_run, replay = observed(queue, clock, body)
        assert first_run == replay

    @pytest.mark.parametrize("wrap", [lambda task: task, asyncio.shield], ids=["create_task", "create_future"])
    def test_set_has_the_same_order(self, queue, clock, wrap):
        kept = []  # gives the replay other addresses

        async def body(flow, _is_replay):
            futures = [wrap(asyncio.create_task(flow.step("echo", after, 0, item))) for item in range(30)]
            kept.append(futures)
            return [each.result() for each in (await asyncio.wait(futures))[0]]

        first_run, replay = observed(queue, clock, body)
        assert first_run == replay

    def test_wait_returns_futures_in_the_order_given(self, queue, clock):
        async def body(flow, _is_replay):
            futures = [asyncio.gather(flow.step("echo", after, 0, item)) for item in range(30)]
            return [each.result()[0] for each in (await asyncio.wait(futures))[0]]

        assert observed(queue, clock, body) == [[*range(30)]] * 2

    def test_as_completed_starts_coroutines_in_the_order_given(self, queue, clock):
        async def body(_flow, _is_replay):
            return [await each for each in asyncio.as_completed([after(0, item) for item in range(30)])]

        assert observed(queue, clock, body) == [[*range(30)]] * 2

    def test_loop_is_restored_and_steps_use_it_as_usual(self, queue):
        async def inside_step():
            loop = asyncio.get_running_loop()
            task, future = asyncio.create_task(after(0, 0)), loop.create_future()
            await task
            return type(task) is asyncio.Task and type(future) is asyncio.Future

        loops = []

        async def flow_function(flow):
            loops.append(asyncio.get_running_loop())
            return await asyncio.gather(flow.step("a", inside_step), flow.step("b", inside_step))

        assert Run(queue, flow_function).result() == [True, True]
        assert not vars(loops[0]).keys() & {"call_soon", "call_at", "create_task", "time"}


async def outside_io(turns):
    """Waits for a task that is not the workflow's, as a library does for a socket."""
    await Context().run(asyncio.create_task, pass_turns(turns))


@pytest.mark.usefixtures("never_stalls")
def test_tasks_end_in_the_stored_order_although_io_delays_them(queue, clock):
    async def body(flow, is_replay):
        async def fetch(item):
            await flow.step("fetch", after, 0, item)
            await outside_io(300 * (2 - item if is_replay else item) + 50)
            return item

        arrivals = asyncio.as_completed([asyncio.create_task(fetch(item)) for item in range(3)])
        items = [await arrival for arrival in arrivals]
        return [(item, await flow.step("save", lambda item=item: item)) for item in items]

    first_run, replay = observed(queue, clock, body)
    assert first_run == replay


@pytest.mark.usefixtures("never_stalls")
def test_branch_may_use_a_thread_earlier_than_in_the_first_run(queue, clock):
    async def body(flow, is_replay):
        async def branch():
            if is_replay:
                await asyncio.to_thread(int)
            first = await flow.step("first", int, 1)
            await asyncio.to_thread(int)
            return first, await flow.step("second", int, 2)

        return await asyncio.create_task(branch())

    assert observed(queue, clock, body) == [(1, 2)] * 2


@pytest.mark.parametrize("argument", ["item", "none", "position"])
def test_order_that_io_has_changed_gives_the_right_values_or_a_mismatch(queue, clock, monkeypatch, argument):
    monkeypatch.setattr(stored, "STALL_SECS", 0.01)
    items, calls = ["a", "b"], Calls()

    async def flow_function(flow):
        lock, values, has_lock = asyncio.Lock(), {}, asyncio.Event()

        async def branch(item):
            if item != items[0]:
                await has_lock.wait()
            async with lock:
                has_lock.set()
                arguments = {"item": [item], "none": [], "position": [item, len(values)]}[argument]
                values[item] = await flow.step("save", lambda *_: calls(item), *arguments)

        await asyncio.gather(*map(branch, "ab"))
        items[0] = "b"
        await flow.sleep("pause", 1)
        return values

    record = finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert calls == ["a", "b"]
    if argument == "item":
        assert run.result() == {"a": "a", "b": "b"}
    else:
        assert "StepMismatch" in record.last_error


@pytest.mark.parametrize("is_captured", [False, True])
@pytest.mark.usefixtures("never_stalls")
def test_queue_that_io_has_reordered_does_not_exchange_items(queue, clock, is_captured):
    runs, received = [], []

    async def flow_function(flow):
        runs.append(None)
        items, has_put = asyncio.Queue(), asyncio.Event()

        async def produce(item):
            if item != ("a" if len(runs) == 1 else "b"):
                await has_put.wait()  # as slower I/O would
            items.put_nowait(item)
            has_put.set()

        def save(item):
            return flow.step("save", lambda: item) if is_captured else flow.step("save", lambda item: item, item)

        producers = asyncio.gather(*map(produce, "ab"))
        for _ in range(2):
            item = await items.get()
            received.append((item, await save(item)))
        await flow.sleep("pause", 1)
        await producers

    record = finish(Run(queue, flow_function, max_attempts=1), clock)
    assert "StepMismatch" in record.last_error
    assert received[:2] == [("a", "a"), ("b", "b")]
    assert len(received) == 2 + is_captured  # only the second lambda shows that the first had no new token


def test_pool_that_io_has_reordered_does_not_exchange_the_items_of_lambdas(queue, clock, monkeypatch):
    monkeypatch.setattr(stored, "STALL_SECS", 0.01)
    runs, received = [], []

    async def flow_function(flow):
        runs.append(None)
        items, lock, has_item = ["a", "b"], asyncio.Lock(), asyncio.Event()

        async def consume(is_slow):
            if is_slow:
                await has_item.wait()  # as slower I/O would
            async with lock:
                has_item.set()
                item = items.pop()
                received.append((item, await flow.step("save", lambda: item)))

        await asyncio.gather(consume(len(runs) > 1), consume(len(runs) == 1))
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function, max_attempts=1), clock)
    assert received == [("b", "b"), ("a", "a")]
    assert "could receive another item's value" in record.last_error


def test_lambda_may_capture_a_client_that_its_step_changes(queue, clock):
    @dataclass
    class Client:
        token: str = ""

        def get(self) -> int:
            self.token = "signed in"
            return 1

    async def flow_function(flow):
        await asyncio.create_task(pass_turns(1))
        client, values = Client(), []
        for _ in range(2):
            values += [await flow.step("get", lambda: client.get()) for _ in range(2)]
            await flow.sleep("pause", 1)
        return values

    finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert run.result() == [1] * 4


def test_lambda_may_capture_what_differs_between_runs(queue, clock):
    runs = []

    async def flow_function(flow):
        runs.append(None)
        await asyncio.create_task(pass_turns(1))
        values, token = [], min(len(runs), 2)
        for _ in range(3):
            values.append(await flow.step("poll", lambda: token))
            await flow.sleep("pause", 1)
        return values

    finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert run.result() == [1, 2, 2]


def test_lambda_may_capture_a_cache_that_its_step_fills(queue, clock):
    cache = {}

    async def body(flow, _is_replay):
        await asyncio.create_task(pass_turns(1))
        return [await flow.step("load", lambda: cache.setdefault("key", 1)) for _ in range(2)]

    assert observed(queue, clock, body) == [[1, 1]] * 2


def test_retry_does_not_give_a_failed_call_the_value_of_an_equal_one(queue, clock):
    calls = Calls(a=[Flaky()])

    async def flow_function(flow):
        async def branch(item):
            if item == "b":
                await in_first_run_after(tasks[0])
            return await flow.step("save", lambda: calls(item))

        await asyncio.wait(tasks := [asyncio.create_task(branch(item)) for item in "ab"])
        return [task.result() for task in tasks]

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), calls) == (["a", "b"], ["a", "b", "a"])


@pytest.mark.parametrize("gap", ["before", "after"])
@pytest.mark.parametrize("delay", ["stored thread", "new thread"])
@pytest.mark.usefixtures("never_stalls")
def test_retry_of_a_failed_step_keeps_the_order_of_the_others(queue, clock, gap, delay):
    calls, runs = Calls(check=[Flaky()]), []

    async def flow_function(flow):
        runs.append(order := [])
        has_first = asyncio.Event()

        async def branch(item):
            if item == "a" and (len(runs) > 1 or delay == "stored thread"):
                await pass_turns_in_thread(200)
            if item == "b" and len(runs) == 1:
                await has_first.wait()
            order.append(await flow.step("fetch", calls, item))
            has_first.set()

        async def start_check():
            await in_first_run_after(task := asyncio.create_task(flow.step("check", calls, "check")))
            return task

        if gap == "before":
            check = await start_check()
        await asyncio.gather(branch("a"), branch("b"))
        if gap == "after":
            check = await start_check()
        await flow.step("report", calls, "report")
        await check

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, runs) == (JobState.COMPLETED, [["a", "b"]] * 2), record.last_error


@pytest.mark.usefixtures("never_stalls")
@pytest.mark.parametrize("stall_secs", [0, 3600])
def test_timeout_does_not_expire_while_a_replay_waits_for_a_stored_thread(queue, clock, monkeypatch, stall_secs):
    monkeypatch.setattr(stored, "THREAD_STALL_SECS", stall_secs)

    async def body(flow, is_replay):
        has_read = asyncio.Event()

        async def read():
            await pass_turns_in_thread(2000)
            has_read.set()

        reading, step = asyncio.create_task(read()), asyncio.create_task(flow.step("fetch", has_read.wait))
        _, late = await asyncio.wait([step], timeout=0.001 if is_replay else 3600)
        await asyncio.gather(reading, step)
        return len(late)

    assert observed(queue, clock, body) == [0, 0]


def test_timeout_around_a_stored_thread_expires_if_that_hangs_in_a_replay(queue, clock, monkeypatch):
    monkeypatch.setattr(stored, "THREAD_STALL_SECS", 0.05)
    has_expired = threading.Event()

    async def body(flow, is_replay):
        async def read():
            try:
                async with asyncio.timeout(0.01 if is_replay else 3600):
                    await asyncio.to_thread(has_expired.wait, 20 * is_replay)
            except TimeoutError:
                has_expired.set()

        await asyncio.gather(read(), flow.step("fetch", int))
        await flow.step("close", int)
        return has_expired.is_set()

    assert observed(queue, clock, body) == [False, True]


def test_replay_fires_a_new_timer_that_a_stored_thread_waits_for(queue, clock, monkeypatch):
    monkeypatch.setattr(stored, "THREAD_STALL_SECS", 0.05)

    async def body(flow, is_replay):
        has_drained = threading.Event()
        writer = asyncio.create_task(asyncio.to_thread(has_drained.wait, 20))
        await flow.step("fetch", int)
        for _ in range(3 * is_replay):
            await asyncio.sleep(0.001)  # sleep: polls a backlog, which only the replay has
        has_drained.set()
        has_written = await writer
        await flow.step("close", int)
        return has_written

    assert observed(queue, clock, body) == [True, True]


def test_retry_halts_if_it_waits_for_a_task_after_omitting_a_thread(queue, clock, monkeypatch):
    """The replay has diverged before the failed step, so the stored steps after it may belong to other calls."""
    monkeypatch.setattr(stored, "STALL_SECS", 0.05)
    calls, runs = Calls(parse=[Flaky()]), []

    async def flow_function(flow):
        runs.append(lock := asyncio.Lock())

        async def fetch():
            async with lock:
                if len(runs) == 1:
                    await asyncio.to_thread(int)
                await asyncio.gather(flow.step("save", calls, "parse"))

        async def other():
            async with lock:
                await asyncio.gather(flow.step("save", calls, "other"))

        raise_first(await asyncio.gather(fetch(), other(), return_exceptions=True))

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, calls) == (JobState.DEAD, ["parse", "other"])
    assert "StepMismatch" in record.last_error


def test_retry_repeats_a_timeout_although_an_earlier_task_is_late(queue, clock, monkeypatch):
    monkeypatch.setattr(stored, "STALL_SECS", 0.05)
    calls, runs = Calls(parse=[Flaky()]), []

    async def flow_function(flow):
        runs.append(has_timed_out := asyncio.Event())
        has_parsed = asyncio.Event()

        async def late():
            await flow.step("begin", int)
            if len(runs) == 1:  # like I/O outside steps, which is slow in the retry
                loop, has_read = asyncio.get_running_loop(), asyncio.Event()
                threading.Timer(0.01, loop.call_soon_threadsafe, [has_read.set]).start()
                await has_read.wait()
            else:
                await has_parsed.wait()

        async def hang():
            calls("primary")
            await asyncio.Event().wait()

        async def quote():
            try:
                async with asyncio.timeout(0.3):
                    return "primary", await flow.step("quote", hang)
            except TimeoutError:
                has_timed_out.set()
                if len(runs) == 1:
                    await has_parsed.wait()
                return "fallback", await flow.step("quote", lambda: calls("fallback"))

        async def parse():
            await has_timed_out.wait()
            try:
                await flow.step("parse", calls, "parse")
            finally:
                has_parsed.set()

        raise_first(outcomes := await asyncio.gather(late(), quote(), parse(), return_exceptions=True))
        return outcomes[1]

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), calls) == (["fallback", "fallback"], ["primary", "parse", "fallback", "parse"])


@pytest.mark.usefixtures("never_stalls")
def test_replay_of_a_retry_lets_no_step_overtake_a_thread():
    """The step that the first run has stored waits for the lock, so the steps of the retry have to overtake it."""
    calls, runs, app = Calls(parse=[Flaky()]), [], App("unused")

    @app.workflow(unordered_branches=True)
    async def publish(flow) -> None:
        runs.append(order := [])
        lock, has_converted = asyncio.Lock(), asyncio.Event()

        async def convert():
            async with lock:
                await flow.step("parse", calls, "parse")
                notifying = asyncio.create_task(notify())
                await pass_turns_in_thread(200)
                order.append("thread")
                has_converted.set()
            await notifying

        async def notify():
            await flow.step("notify", has_converted.wait)
            order.append("notify")

        async def other():
            async with lock:
                await flow.step("other", int)

        raise_first(await asyncio.gather(convert(), other(), return_exceptions=True))
        await flow.sleep("pause", 1)

    with app.testing():
        publish.enqueue().result(86_400)
    assert runs[1:] == [["thread", "notify"]] * 2


def test_retry_stops_if_a_stored_thread_needs_the_retried_step(queue, clock, monkeypatch):
    monkeypatch.setattr(stored, "THREAD_STALL_SECS", 0.05)
    monkeypatch.setattr(stored, "STALL_SECS", 0.05)
    calls = Calls(parse=[Flaky()])

    async def flow_function(flow):
        has_parsed = threading.Event()

        async def produce():
            try:
                return await flow.step("parse", calls, "parse")
            finally:
                has_parsed.set()

        async def consume():
            was_set = await asyncio.to_thread(has_parsed.wait, 20)
            await flow.step("report", calls, "report")
            return was_set

        return raise_first(await asyncio.gather(produce(), consume(), return_exceptions=True))

    record = finish(Run(queue, flow_function, max_attempts=2), clock)
    assert (calls, "('report') ran after" in record.last_error) == (["parse", "report"], True)


@pytest.mark.parametrize("gap", ["before", "after"])
@pytest.mark.usefixtures("never_stalls")
def test_slow_thread_does_not_stop_a_retry(queue, clock, monkeypatch, gap):
    monkeypatch.setattr(stored, "THREAD_STALL_SECS", 0)
    calls = Calls(cover=[Flaky()])

    async def flow_function(flow):
        has_ended = asyncio.Event()

        async def cover():
            if gap == "after":
                await has_ended.wait()
            return await flow.step("upload", calls, "cover")

        async def video():
            await pass_turns_in_thread(200)
            parts = [await flow.step("upload", calls, part) for part in "ab"]
            has_ended.set()
            return parts

        return raise_first(await asyncio.gather(cover(), video(), return_exceptions=True))

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), sorted(calls)) == (["cover", ["a", "b"]], ["a", "b", "cover", "cover"])


@pytest.mark.parametrize("failure", ["error", "timeout"])
@pytest.mark.usefixtures("never_stalls")
def test_retry_of_a_failed_step_keeps_the_events_before_it(queue, clock, failure):
    runs = []

    async def quote():
        if len(runs) == 1:
            await (asyncio.Event().wait() if failure == "timeout" else pass_turns(1))
            raise Flaky
        await pass_turns(50)
        return "live"

    async def flow_function(flow):
        runs.append(None)
        secs = 0.01 if len(runs) == 1 else 3600  # only a stored event can end the retry's timers

        async def timed():
            await asyncio.sleep(secs)  # sleep: an event that the failed step stores
            async with asyncio.timeout(secs if failure == "timeout" else None):
                return await flow.step("quote", quote)

        await asyncio.wait_for(in_first_run_after(task := asyncio.create_task(timed())), 20)
        await flow.step("report", int)
        return await task

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), len(runs)) == ("live", 2)
    assert [step.name for step in run.steps] == ["asyncio events before a retry", "report", "quote"]


@pytest.mark.usefixtures("never_stalls")
def test_retry_forgets_the_timeouts_that_no_stored_step_follows(queue, clock):
    """The first step's row has the timeout of a task that was waiting for the lock. The last step is never stored."""
    runs = []

    async def flow_function(flow):
        runs.append(None)
        lock, has_timed_out = asyncio.Lock(), asyncio.Event()

        async def fetch(item):
            if len(runs) == 1:
                await has_timed_out.wait()
                raise Flaky
            return item

        async def timed(item):
            try:
                async with asyncio.timeout(0.01 if (item, len(runs)) == ("b", 1) else 3600), lock:
                    return await flow.step("fetch", fetch, item)
            finally:
                has_timed_out.set()

        return raise_first(await asyncio.gather(*map(timed, "abc"), return_exceptions=True))

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), len(runs)) == (["a", "b", "c"], 2)


@pytest.mark.usefixtures("never_stalls")
def test_events_of_a_failed_step_make_no_output_final():
    app, runs = App("unused"), []

    def fetch(item):
        if len(runs) == 1 or item == "handled":
            raise Flaky
        return item

    @app.workflow(output=str)
    async def workflow(flow) -> list[str]:
        runs.append(None)
        flow.job.emit("started")

        async def delayed():
            await asyncio.sleep(0.001)  # sleep: an event that the failed step stores
            return await flow.step("fetch", fetch, "a")

        async def with_fallback():
            await in_first_run_after(first)
            with suppress(Flaky):
                await flow.step("fetch", fetch, "handled")
            return await flow.step("fetch", fetch, "b")

        first = asyncio.create_task(delayed())
        return raise_first(await asyncio.gather(first, with_fallback(), return_exceptions=True))

    with app.testing():
        assert (handle := workflow.enqueue()).result(10**8) == ["a", "b"]
        assert handle.steps()[0].is_marker
        assert surviving(handle.output()) == ["started"]


def raise_first(outcomes):
    for outcome in outcomes:
        if isinstance(outcome, Exception):
            raise outcome
    return outcomes


@pytest.mark.usefixtures("never_stalls")
def test_values_that_the_previous_release_replayed_are_returned_at_once(queue, clock):
    """It stored "b" and then "a", but its next run received "a" first, and stored "report" for that order."""
    calls, reports = Calls(c=[ConnectionError()]), []

    async def fetch(item):  # threads could end in either order
        return calls(item)

    async def flow_function(flow):
        order = []

        async def branch(item):
            order.append(await flow.step("fetch", fetch, item))

        await asyncio.gather(*map(branch, "abc"))
        await asyncio.gather(flow.step("report", reports.append, order))
        await flow.sleep("pause", 1)

    finish(run := Run(queue, flow_function), clock, runs=2)
    first, second, *others = run.steps
    for number, step in enumerate([second, first, *others[:-1]], 1):
        row = encode_step(step._replace(number=number, caller=0, events=(), layouts=None))
        with queue.transaction() as tx:
            tx.put(STEPS_FAMILY, Rows(queue, ACME, run.job_id).step(number), row)
    record = finish(run, clock)
    assert (record.state, reports) == (JobState.COMPLETED, [["a", "b", "c"]]), record.last_error


def test_collecting_a_failed_task_of_another_run_handles_no_error(queue, clock):
    """Its finalizer runs in the context of whichever task is current, and must leave nothing there."""
    calls, unread = Calls(pay=[Flaky()]), []

    async def fail():
        raise LookupError

    async def earlier(_flow):
        unread.append(asyncio.create_task(fail()))
        await asyncio.wait(unread)

    async def flow_function(flow):
        unread.clear()
        gc.collect()

        async def sibling():
            for item in "abc":
                await flow.step("fetch", calls, item)

        payment = asyncio.gather(flow.step("pay", calls, "pay"))  # reads the error as soon as it is raised
        error, _ = await asyncio.gather(payment, sibling(), return_exceptions=True)
        if isinstance(error, Flaky):
            raise error

    Run(queue, earlier).result()
    record = finish(Run(queue, flow_function), clock)
    assert (record.state, calls.count("pay")) == (JobState.COMPLETED, 2), record.last_error


@pytest.mark.parametrize("is_declared", [False, True])
@pytest.mark.usefixtures("never_stalls")
def test_changed_argument_of_an_overlapping_step(queue, clock, is_declared):
    calls, items = Calls(), ["a", "b"]

    async def call(item):  # threads could run in either order
        return calls(item)

    async def flow_function(flow):
        if is_declared:
            flow.changed("call")
        values = await asyncio.gather(*(flow.step("call", call, item) for item in items))
        items[1] = "c"
        await flow.sleep("pause", 1)
        return values

    record = finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert calls == ["a", "b"]
    assert run.result() == ["a", "b"] if is_declared else "flow.changed('call')" in record.last_error


@pytest.mark.usefixtures("never_stalls")
def test_timeout_that_is_not_caught_is_retried_with_its_full_time(queue, clock):
    runs = []

    async def quote():
        if len(runs) == 1:
            await asyncio.Event().wait()
        return "live"

    async def flow_function(flow):
        runs.append(None)

        async def timed():
            async with asyncio.timeout(0.01 if len(runs) == 1 else 3600):
                return await flow.step("quote", quote)

        task = asyncio.create_task(timed())
        if len(runs) < 3:
            await asyncio.wait([task])
        await flow.sleep("unrelated", 1)  # the run that fails has only replayed the timeout
        return await task

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), len(runs)) == ("live", 3)


@pytest.mark.parametrize("way", ["timeout", "wait_for"])
@pytest.mark.usefixtures("never_stalls")
def test_timeout_interrupts_a_step_that_a_failed_group_has_spared(queue, clock, way):
    async def body(flow, is_replay):
        async def timed():
            step = flow.step("hang", asyncio.Event().wait)
            if way == "wait_for":
                await asyncio.wait_for(step, 3600 if is_replay else 0.1)
            async with asyncio.timeout(3600 if is_replay else 0.1):
                await step

        async def fail():
            await flow.step("check", int)
            raise LookupError

        try:
            async with asyncio.TaskGroup() as group:
                group.create_task(timed())
                group.create_task(fail())
        except ExceptionGroup as errors:
            return [*map(type, errors.exceptions)]

    first_run, replay = observed(queue, clock, body)
    assert first_run == replay


@pytest.mark.parametrize("last", ["large value", "wait"])
@pytest.mark.usefixtures("never_stalls")
def test_events_that_do_not_fit_get_rows_of_their_own(clock, last):
    seen = []

    async def flow_function(flow):
        ticks = []

        async def tick(name):
            for _ in range(60):
                await asyncio.sleep(3600 if seen else 1e-6)  # sleep: only stored timers can end the replay
                ticks.append(name)

        await asyncio.gather(tick("a"), tick("b"))
        if last == "large value":
            await asyncio.gather(flow.step("large", lambda: "x" * 3900))
        seen.append(ticks)
        await flow.sleep("pause", 1)

    config = QueueConfig(max_payload_bytes=4096)
    with Queue(MemoryEngine(config), config, clock) as queue:
        record = finish(run := Run(queue, flow_function, max_attempts=1), clock)
        assert record.state is JobState.COMPLETED, record.last_error
        assert sum(len(step.events) for step in run.steps if step.is_marker) == 120
    assert seen[0] == seen[1]


def test_previous_release_finds_another_name_and_no_overlap(queue):
    """It would run a step again if it took the row for an overlapping step that no call matches."""

    async def flow_function(flow):
        await asyncio.gather(flow.step("a", int, 1), flow.step("a", int, 2))

    (run := Run(queue, flow_function)).result()
    fields = step_fields(queue.data(STEPS_FAMILY).get(Rows(queue, ACME, run.job_id).step(1)))
    assert (fields["name"], "overlaps" in fields) == ("a\nneeds telha-queue 0.8", False)
