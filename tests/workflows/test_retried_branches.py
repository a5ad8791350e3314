"""A retry cannot repeat the order that followed its failed step, and must still not guess a value or repeat a step."""

import asyncio
from contextlib import nullcontext, suppress

import pytest

from telha_queue import App, JobState
from telha_queue.errors import JobFailed
from telha_queue.workflows import retry_from
from telha_queue.workflows.overlap import stored
from tests.selection import narrowed
from tests.workflows.asyncio_programs import Flaky
from tests.workflows.harness import ACME, Calls, Run, finish, in_first_run_after, pass_turns

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("short_stall")]

PLACES = ["main task", "branch", "branch after the retried step"]


@pytest.fixture(params=PLACES)
def after_failure(request, queue):
    """Return a function that enqueues a workflow, whose `body` runs after another task's step has failed once."""

    def enqueue(body):
        calls, runs = Calls(check=[Flaky()]), []

        async def flow_function(flow):
            runs.append(None)
            check = asyncio.create_task(flow.step("check", calls, "check"))

            async def run_body():
                if len(runs) == 1 or request.param == "branch after the retried step":
                    await asyncio.wait([check])
                return await body(flow, len(runs) > 1)

            value = await (run_body() if request.param == "main task" else asyncio.create_task(run_body()))
            await check
            await flow.sleep("pause", 1)
            return value

        return Run(queue, flow_function)

    enqueue.place = request.param
    return enqueue


class Account:
    def __init__(self):
        self.balance = 0

    def call(self, operation):
        self.balance += operation == "deposit"
        return self.balance


@pytest.mark.parametrize("is_deposit_stored", [False, True])
def test_later_call_does_not_receive_the_value_of_an_omitted_one(after_failure, clock, is_deposit_stored):
    account, balances = Account(), []

    async def body(flow, is_retry):
        if not is_retry:
            await flow.step("read", account.call, "read")
        if is_retry or is_deposit_stored:
            await flow.step("deposit", account.call, "deposit")
        if is_retry:
            balances.append(await flow.step("read", account.call, "read"))

    record = finish(after_failure(body), clock)
    assert (record.state, balances) == (JobState.DEAD, [])
    assert "StepMismatch" in record.last_error


async def directly(step):
    return await step


async def in_a_task(step):
    return await asyncio.create_task(step)


async def gathered(step):
    return (await asyncio.gather(step))[0]


@pytest.mark.parametrize("call_read", [directly, in_a_task, gathered, asyncio.shield])
@pytest.mark.parametrize("call_deposit", narrowed([directly, in_a_task, gathered, asyncio.shield], in_a_task))
def test_helper_task_does_not_hide_that_a_value_is_out_of_date(after_failure, clock, call_read, call_deposit):
    account, balances = Account(), []

    async def body(flow, is_retry):
        async def deposit():
            await flow.step("deposit", account.call, "deposit")

        if is_retry:
            await call_deposit(deposit())
        balances.append(await call_read(flow.step("read", account.call, "read")))

    record = finish(after_failure(body), clock)
    assert (record.state, balances) == (JobState.DEAD, [0])
    assert "stored step 2 ('read')" in record.last_error


@pytest.mark.parametrize("after_failure", PLACES[:2], indirect=True)
@pytest.mark.parametrize("has_begun", [False, True])
def test_call_that_has_timed_out_does_not_exempt_an_equal_one(after_failure, clock, has_begun):
    calls = Calls()

    async def body(flow, is_retry):
        with suppress(TimeoutError):
            async with asyncio.timeout(0.01 if has_begun else 0):
                await flow.step("read", asyncio.Event().wait)
        if is_retry:
            await flow.step("deposit", calls, "deposit")
        await flow.step("read", int)

    assert (finish(after_failure(body), clock).state, calls) == (JobState.DEAD, [])


def test_workflow_does_not_complete_without_a_step_that_the_failure_has_caused(after_failure, clock):
    calls = Calls()

    async def body(flow, is_retry):
        if not is_retry:
            await asyncio.gather(flow.step("refund", calls, "refund"))

    record = finish(after_failure(body), clock)
    assert (record.state, calls) == (JobState.DEAD, ["refund"])
    assert "stored step 2 ('refund')" in record.last_error


@pytest.mark.parametrize("is_in_branch", [False, True])
def test_unordered_branches_lets_only_a_branch_omit_its_stored_call(is_in_branch):
    calls, app = Calls(check=[Flaky()]), App("unused")

    @app.workflow(unordered_branches=True)
    async def order(flow):
        await asyncio.wait([check := asyncio.create_task(flow.step("check", calls, "check"))])
        if calls == ["check"]:
            refund = flow.step("refund", calls, "refund")
            await (asyncio.create_task(refund) if is_in_branch else refund)
        await check

    with app.testing(), nullcontext() if is_in_branch else pytest.raises(JobFailed, match="from_step=2"):
        order.enqueue().result(86_400)
    assert calls == ["check", "refund", "check"]


def test_step_with_another_argument_does_not_run_again(after_failure, clock):
    calls = Calls()

    async def body(flow, is_retry):
        await flow.step("charge", calls, 101 if is_retry else 100)

    record = finish(after_failure(body), clock)
    assert (record.state, calls) == (JobState.DEAD, [100])
    assert "StepMismatch" in record.last_error


def test_declared_change_keeps_the_value_unless_the_retried_step_may_have_caused_it(after_failure, clock):
    calls = Calls()

    async def body(flow, is_retry):
        flow.changed("charge")
        return await flow.step("charge", calls, 101 if is_retry else 100)

    record = finish(run := after_failure(body), clock)
    assert calls == [100]
    if after_failure.place == "branch after the retried step":
        assert "from_step=2" in record.last_error
    else:
        assert run.result() == 100


def test_declared_change_gives_no_item_of_a_loop_the_value_of_another(after_failure, clock):
    received = []

    async def body(flow, is_retry):
        flow.changed("fetch")
        for item in "abc" if is_retry else "bc":
            received.append((item, await flow.step("fetch", str, item)))

    assert finish(after_failure(body), clock).state is JobState.DEAD
    assert received == [("b", "b"), ("c", "c")]


def test_step_does_not_run_again_after_a_handled_error_of_a_group(after_failure, clock):
    """On Python 3.11, that error leaves the task's count of cancellations at 1."""
    calls = Calls()

    async def fail():
        raise LookupError

    async def body(flow, is_retry):
        with suppress(ExceptionGroup):
            async with asyncio.TaskGroup() as group:
                group.create_task(fail())
        await asyncio.gather(flow.step("charge", calls, 101 if is_retry else 100))

    assert (finish(after_failure(body), clock).state, calls) == (JobState.DEAD, [100])


@pytest.mark.parametrize("items", ["abc", "bca"])
def test_step_does_not_run_again_in_a_task_whose_id_has_shifted(after_failure, clock, items):
    calls = Calls()

    async def body(flow, is_retry):
        mails = [flow.step("mail", str, item) for item in (items if is_retry else "bc")]
        await asyncio.gather(*mails, flow.step("charge", calls, len(mails)))

    assert (finish(after_failure(body), clock).state, calls) == (JobState.DEAD, [2])


async def in_group(check, work):
    async with asyncio.TaskGroup() as group:
        group.create_task(check)
        group.create_task(work)


async def cancelled_in_finally(check, work):
    working = asyncio.create_task(work)
    try:
        await asyncio.create_task(check)
        await working
    finally:
        working.cancel()
        await asyncio.wait([working])


async def cancelled_before_reading(check, work):
    tasks = [*map(asyncio.create_task, (check, work))]
    _, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_EXCEPTION)
    for each in pending:
        each.cancel()
    await asyncio.wait(tasks)
    tasks[0].result()


@pytest.mark.parametrize("run_both", [in_group, cancelled_in_finally, cancelled_before_reading])
@pytest.mark.parametrize("is_shielded", [False, True])
def test_clean_up_in_a_task_that_an_error_has_cancelled_handles_that_error(queue, clock, run_both, is_shielded):
    calls = Calls(check=[Flaky()])

    async def flow_function(flow):
        has_checked = asyncio.Event()

        async def check():
            await flow.step("check", calls, "check")
            has_checked.set()

        async def work():
            try:
                await has_checked.wait()
                await flow.step("work", calls, "work")
            finally:
                step = flow.step("count", calls.count, "work")
                counts.append(await (asyncio.shield(step) if is_shielded else step))

        counts = []
        await run_both(check(), work())
        return counts

    record = (run := Run(queue, flow_function)).run()
    assert (record.state, calls) == (JobState.DEAD, ["check"])
    assert "retry from step 1" in record.last_error
    retry_from(queue, ACME, run.job_id, 1)
    assert run.result() == [1]


def test_task_that_ignores_its_cancellation_does_not_handle_the_error(queue, clock):
    calls = Calls(check=[Flaky()])

    async def flow_function(flow):
        never = asyncio.Future()

        async def work():
            with suppress(asyncio.CancelledError):
                await asyncio.gather(flow.step("book", calls, "book"), in_first_run_after(never))
            await flow.step("log", calls, "log")

        await in_group(flow.step("check", calls, "check"), work())

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert sorted(calls) == ["book", "check", "check", "log"]


@pytest.mark.parametrize(("items", "failing"), [("abcd", "bc"), ("abcdef", "ae")])
def test_pool_that_starts_a_task_for_each_item_gives_none_the_value_of_another(queue, clock, items, failing):
    calls, values = Calls(**{item: [Flaky()] for item in failing}), set()

    async def fetch(item):
        return calls(item)

    async def flow_function(flow):
        flow.changed("fetch")
        rest, tasks = [*items], []

        async def process(item):
            values.add((item, await flow.step("fetch", fetch, item)))
            await flow.step("save", fetch, item.upper())

        async def work():
            while rest:
                tasks.append(task := asyncio.create_task(process(rest.pop(0))))
                await asyncio.wait([task])

        await asyncio.gather(work(), work())
        return [task.result() for task in tasks]

    record = finish(Run(queue, flow_function), clock)
    assert record.state is JobState.DEAD
    assert "ran after another step had failed" in record.last_error
    assert values <= set(zip(items, items, strict=True))
    assert all(calls.count(each) == 1 for each in calls if each not in failing)


def test_pool_keeps_its_stored_steps_and_repeats_the_failed_one(queue, clock):
    calls = Calls(b=[Flaky()])

    async def flow_function(flow):
        rest = [*"abcdef"]

        async def work():
            while rest:
                item = await flow.step("fetch", calls, rest.pop(0))
                await flow.step("save", calls, item.upper())

        for error in filter(None, await asyncio.gather(work(), work(), work(), return_exceptions=True)):
            raise error
        await flow.sleep("pause", 1)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"ABCDEFabbcdef"]


@pytest.mark.parametrize("refunds_in_new_task", [False, True])
def test_no_step_begins_after_a_task_has_ended_without_its_stored_call(queue, clock, refunds_in_new_task):
    calls = Calls(check=[Flaky()])

    async def flow_function(flow):
        checked = []

        async def check():
            checked.append(await flow.step("check", calls, "check"))

        async def monitor():
            with suppress(ValueError):  # an error that it has caught is no excuse
                await flow.step("optional", int, "no number")
            await asyncio.wait([checking])
            if not checked:
                refund = flow.step("refund", calls, "refund")
                await (asyncio.create_task(refund) if refunds_in_new_task else refund)

        checking = asyncio.create_task(check())
        await asyncio.create_task(monitor())
        await checking
        await flow.step("ship", calls, "ship")

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, calls) == (JobState.DEAD, ["check", "refund"])
    assert "('refund') ran after" in record.last_error


@pytest.mark.parametrize("cleans_up", [False, True])
def test_step_that_the_failing_run_has_stored_may_lose_its_race(queue, clock, cleans_up):
    calls = Calls(check=[Flaky()])

    async def flow_function(flow):
        is_failing = asyncio.Event()

        async def ask(mirror):
            await is_failing.wait()
            await pass_turns(0 if mirror == "near" else 10)
            return calls(mirror)

        async def fetch(mirror):
            try:
                return await flow.step("ask", ask, mirror)
            except asyncio.CancelledError:
                if cleans_up:
                    await flow.step("close", str, mirror)
                raise

        async def race():
            await in_first_run_after(check)
            tasks = [asyncio.create_task(fetch(each)) for each in ("near", "far")]
            done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            pending.pop().cancel()
            await asyncio.wait(tasks)
            return done.pop().result()

        check = asyncio.create_task(flow.step("check", calls, "check"))
        racing = asyncio.create_task(race())
        await in_first_run_after(check)
        await flow.step("log", int)
        is_failing.set()
        await check
        winner = await racing
        await flow.sleep("pause", 1)
        return winner

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), calls) == ("near", ["check", "near", "far", "check"])


def pipeline(calls, slots, *, closes):
    """Return a workflow whose producers share some slots, and whose consumer takes their items from a queue.

    In the first run, "a" fails before the others begin, and "c" overtakes "b" if there is a slot for it.
    """
    runs = []

    async def fetch(item):
        await pass_turns(500 if item == "b" else 0)
        return calls(item)

    async def flow_function(flow):
        runs.append(None)
        limit, items = asyncio.Semaphore(slots), asyncio.Queue()

        async def produce(item):
            if item != "a" and len(runs) == 1:
                await asyncio.wait(producers[:1])
            async with limit:
                items.put_nowait(await flow.step("fetch", fetch, item))

        async def consume():
            while item := await items.get():
                await flow.step("parse", calls, f"parse {item}")
                await flow.step("save", calls, f"save {item}")
            if closes:
                await flow.step("close", calls, "close")

        consumer = asyncio.create_task(consume())
        producers = [asyncio.create_task(produce(item)) for item in "abc"]
        await asyncio.wait(producers)
        items.put_nowait(None)
        await consumer
        await producers[0]
        await flow.sleep("pause", 1)

    return flow_function


@pytest.mark.parametrize("slots", [2, 3])
def test_consumer_receives_the_retried_item_after_its_stored_ones(queue, clock, slots):
    calls = Calls(a=[Flaky()])
    record = finish(Run(queue, pipeline(calls, slots, closes=False)), clock)
    assert record.state is JobState.COMPLETED, record.last_error
    assert [each for each in calls if "save" in each] == ["save c", "save b", "save a"]


@pytest.mark.parametrize(
    ("slots", "closes", "first_repeated"),
    [(1, False, "fetch"), (3, True, "close")],
    ids=["behind a lock", "closing step"],
)
def test_consumer_whose_calls_change_halts_until_its_steps_may_run_again(queue, clock, slots, closes, first_repeated):
    calls = Calls(a=[Flaky()])
    record = finish(run := Run(queue, pipeline(calls, slots, closes=closes)), clock)
    number = next(step.number for step in run.steps if step.name == first_repeated)
    assert (record.state, [each for each in calls if "save" in each][2:]) == (JobState.DEAD, [])
    assert f"from_step={number}," in record.last_error
    retry_from(queue, ACME, run.job_id, number)
    assert finish(run, clock).state is JobState.COMPLETED
    assert "save a" in calls
    assert (calls[-1] == "close") == closes


async def waited_for(step):
    await asyncio.wait([asyncio.create_task(step)])


def _batch(flow, calls):
    return [asyncio.create_task(flow.step("fetch", calls, item)) for item in "abc"]


@pytest.mark.parametrize("call", [directly, in_a_task, asyncio.shield, waited_for])
def test_loop_over_the_first_completed_tasks_handles_no_error_that_it_has_yet_to_read(queue, clock, call):
    calls = Calls(c=[Flaky()])

    async def flow_function(flow):
        pending = _batch(flow, calls)
        if not calls:  # so the first run gets the results together with the error
            await asyncio.wait(pending)
        while pending:
            done, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
            for each in done:
                await call(flow.step("index", calls, each.result().upper()))
                await flow.step("log", int)
        await flow.sleep("pause", 1)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert sorted(calls) == [*"ABCabcc"]


class Barrier:
    """Its methods are ways to wait for three workers without receiving their errors."""

    def __init__(self, slots):
        self.slots, self.limit, self.signal = slots, asyncio.Semaphore(slots), asyncio.Semaphore(0)
        self.items, self.reports, self.has_ended = asyncio.Queue(), asyncio.Queue(), asyncio.Event()
        self.condition, self.future = asyncio.Condition(), asyncio.Future()
        for item in "abc":
            self.items.put_nowait(item)

    async def on_ended(self):
        self.items.task_done()
        self.reports.put_nowait(None)
        if self.reports.qsize() == 3:
            self.has_ended.set()
            self.signal.release()
            self.future.set_result(None)
            async with self.condition:
                self.condition.notify()

    async def by_join(self, _workers):
        await self.items.join()

    async def by_event(self, _workers):
        await self.has_ended.wait()

    async def by_future(self, _workers):
        await self.future

    async def by_condition(self, _workers):
        async with self.condition:
            await self.condition.wait_for(self.has_ended.is_set)

    async def by_queue(self, _workers):
        for _ in range(3):
            await self.reports.get()

    async def by_polling(self, _workers):
        while not self.has_ended.is_set():
            await asyncio.sleep(0.001)  # sleep: polls

    async def by_polling_tasks(self, workers):
        while not all(each.done() for each in workers):
            await asyncio.sleep(0.05)  # sleep: polls

    async def by_polling_with_timeouts(self, _workers):
        while not self.has_ended.is_set():
            await asyncio.wait([asyncio.Future()], timeout=0.001)

    async def by_deadline(self, workers):
        straggler = asyncio.create_task(asyncio.Event().wait())
        while not self.has_ended.is_set():
            await asyncio.wait([*workers, straggler], timeout=0.05)
        straggler.cancel()

    async def by_semaphore(self, _workers):
        await self.signal.acquire()

    async def by_all_slots(self, _workers):
        await pass_turns(1)
        for _ in range(self.slots):
            await self.limit.acquire()

    async def by_wait(self, workers):
        await asyncio.wait(workers)

    async def by_threads(self, _workers):
        while not self.has_ended.is_set():
            await asyncio.to_thread(int)

    async def by_spinning(self, _workers):
        while not self.has_ended.is_set():
            await pass_turns(1)

    async def by_first_completed(self, workers):
        while workers:
            _, workers = await asyncio.wait(workers, return_when=asyncio.FIRST_COMPLETED)


@pytest.mark.parametrize("way", [name for name in vars(Barrier) if name.startswith("by_")])
@pytest.mark.parametrize("slots", narrowed([2, 3], 2))
@pytest.mark.parametrize("waiter", narrowed(["creator", "helper task", "unread task", "sibling"], "creator"))
def test_step_that_has_waited_for_the_workers_stops_the_retry_before_any_step(way, slots, waiter, monkeypatch):
    monkeypatch.setattr(stored, "THREAD_STALL_SECS", 0.02)
    calls, counts, app = Calls(a=[Flaky()], b=[Flaky()]), [], App("unused")

    @app.workflow(max_attempts=2)
    async def collect(flow):
        barrier = Barrier(slots)

        async def work():
            try:
                async with barrier.limit:
                    await flow.step("fetch", calls, await barrier.items.get())
            finally:
                await barrier.on_ended()

        async def count():
            wait = {"helper task": in_a_task, "unread task": waited_for}.get(waiter, directly)
            await wait(getattr(barrier, way)(workers))
            counts.append(await flow.step("count", calls.__len__))

        workers = [asyncio.create_task(work()) for _ in range(3)]
        await (in_a_task(count()) if waiter == "sibling" else count())
        await asyncio.gather(*workers)

    with app.testing(), pytest.raises(JobFailed, match=r"\('count'\) ran after"):
        collect.enqueue().result(86_400)
    assert (counts, sorted(calls)) == ([3], [*"abc"])


def test_step_that_is_stored_as_the_run_fails_keeps_the_sleep_before_it(queue, clock):
    calls, runs = Calls(), []

    async def flow_function(flow):
        runs.append(is_failing := asyncio.Event())
        other = asyncio.create_task(flow.step("other", is_failing.wait))
        await asyncio.sleep(0.001 if len(runs) == 1 else 3600)  # sleep: only its stored event ends it in the retry
        late = asyncio.create_task(flow.step("late", is_failing.wait))
        await asyncio.to_thread(int)
        is_failing.set()
        if len(runs) == 1:
            raise LookupError
        await asyncio.gather(other, late, flow.step("last", calls, "last"))

    assert (finish(Run(queue, flow_function), clock).state, calls) == (JobState.COMPLETED, ["last"])


@pytest.mark.parametrize("is_producer_slow", [False, True])
@pytest.mark.parametrize("counts", [False, True])
def test_window_of_tasks_is_retried_unless_a_step_follows_its_end(queue, clock, counts, is_producer_slow):
    calls = Calls(b=[Flaky()])

    async def fetch(item):
        await pass_turns(100)
        return calls(item)

    async def flow_function(flow):
        tasks, pending = [], set()
        for item in "abcde":
            if is_producer_slow and pending:  # so each wait of the first run leaves no task pending
                await in_first_run_after(*pending)
            if len(pending) == 2:
                _, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
            tasks.append(asyncio.create_task(flow.step("fetch", fetch, item)))
            pending.add(tasks[-1])
        await asyncio.wait(pending)
        if counts:
            await flow.step("count", calls.__len__)
        await asyncio.gather(*tasks)
        await flow.sleep("pause", 1)

    expected = (JobState.DEAD, [*"abcde"]) if counts else (JobState.COMPLETED, [*"abbcde"])
    assert (finish(Run(queue, flow_function), clock).state, sorted(calls)) == expected
