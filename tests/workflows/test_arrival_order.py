"""A workflow's own task calls steps in the order in which its branches end, which a replay must respect."""

import asyncio
from collections import Counter
from contextlib import suppress
from itertools import count
from random import Random

import pytest

from telha_queue import JobState
from telha_queue.worker import Permanent
from telha_queue.workflows import retry_from
from telha_queue.workflows.overlap import stored
from tests.seed import SEED
from tests.selection import scaled
from tests.workflows.harness import ACME, Calls, Run, finish, in_first_run_after, pass_turns, workflow_task
from tests.workflows.item_steps import ItemSteps

pytestmark = pytest.mark.usefixtures("short_stall")


async def value_of(task):
    return await task


class Arrivals(ItemSteps):
    """A random loop over `asyncio.as_completed`, with transient errors, handled errors and suspensions."""

    def __init__(self, random):
        super().__init__(random)
        self.items = [*"abcde"][: random.randint(2, 5)]
        self.is_collected, self.pauses = random.random() < 0.5, random.random() < 0.3
        self.body = random.choice([["charge"], ["charge", "mail"]])
        self.limit, self.names_items = random.randint(2, 5), random.random() < 0.5
        self.branches = {item: random.choice([["fetch"], ["fetch", "parse"]]) for item in self.items}
        self.preparation = random.choice(["none", "step", "step between tasks", "all tasks"])
        self.form = random.choice(["tasks", "coroutines", "wrappers", "nested tasks"])
        self.has_shared_task, self.has_helper = random.random() < 0.3, random.random() < 0.3
        self.delays = {item: random.choice([0, 5, 50]) for item in self.items}
        self.missing = random.choice([None, self.items[0]])
        found = [item for item in self.items if item != self.missing]
        self.expected = [(name, item) for item in found for name in self.branches[item] + self.body]
        self.failing = set(random.sample(self.expected, random.randint(0, 2)))
        if self.missing:
            self.expected.append(("report", self.missing))
        if self.has_shared_task:
            self.expected.append(("share", "all"))
        if self.preparation.startswith("step"):
            self.expected.append(("prepare", "all"))

    async def branch(self, flow, semaphore, shared, item):
        async with semaphore:
            steps = self.steps(flow, self.branches[item], item)
            await (asyncio.create_task(steps) if self.form == "nested tasks" else steps)
        await shared
        await pass_turns(self.delays[item])
        return item

    async def start(self, flow):
        semaphore, tasks = asyncio.Semaphore(self.limit), []
        shared = asyncio.create_task(self.steps(flow, ["share"] * self.has_shared_task, "all"))
        if self.form == "coroutines":
            if self.preparation.startswith("step"):
                await self.steps(flow, ["prepare"], "all")
            return [self.branch(flow, semaphore, shared, item) for item in self.items]
        for item in self.items:
            tasks.append(asyncio.create_task(self.branch(flow, semaphore, shared, item)))
            if self.preparation == "step between tasks" and len(tasks) == 1:
                await self.steps(flow, ["prepare"], "all")
        if self.preparation == "step":
            await self.steps(flow, ["prepare"], "all")
        elif self.preparation == "all tasks":
            await asyncio.gather(*tasks, return_exceptions=True)
        return [*map(value_of, tasks)] if self.form == "wrappers" else tasks

    async def flow_function(self, flow):
        starting = self.start(flow)
        tasks = await (asyncio.create_task(starting) if self.has_helper else starting)
        collected = []
        for arrival in asyncio.as_completed(tasks):
            try:
                collected.append(await arrival)
            except LookupError:
                await self.steps(flow, ["report"], self.missing)
                continue
            if not self.is_collected:
                await self.process(flow, collected.pop())
        for item in collected:
            await self.process(flow, item)
        await flow.sleep("end", 1)

    async def process(self, flow, item):
        await self.steps(flow, self.body, item)
        if self.pauses:
            await flow.sleep("pause", 1)


@pytest.mark.quick
@pytest.mark.usefixtures("any_history")
def test_loop_over_as_completed_runs_each_step_once_and_gets_its_own_values(queue, clock):
    for number in range(scaled(60)):
        program = Arrivals(Random(f"{SEED} {number}"))
        record = finish(Run(queue, program.flow_function), clock, runs=12)
        assert (program.wrong_values, program.ran) == ([], Counter(program.expected)), (number, record.last_error)
        assert record.state is JobState.COMPLETED, (number, record.last_error)


def collecting(calls, body, orders, *, together):
    """Return a workflow that passes each item to `body` as it arrives. Each run takes the next of `orders`.

    The branches of the last `together` items end at once, so the steps of those items do not overlap.
    """

    async def flow_function(flow):
        order = orders.pop(0) if len(orders) > 1 else orders[0]
        turns = {item: asyncio.Event() for item in order}
        is_first_run = flow.job.record.lease_generation == 1

        async def work(name):
            try:
                return calls(name)
            except Exception:
                for turn in turns.values():  # an error is raised only once no step is running
                    turn.set()
                raise

        async def fetch(item):
            await turns[item].wait()
            return item

        tasks = {item: asyncio.create_task(flow.step("fetch", fetch, item)) for item in order}
        for index, item in enumerate(order):
            arrived = order[index : index + 1] if is_first_run and index < len(order) - together else order[index:]
            for each in arrived:
                turns[each].set()
            await asyncio.wait([tasks[each] for each in (arrived if is_first_run else [item])])
            await body(flow, work, item)
        await flow.step("notify", calls, "notify")
        await flow.sleep("pause", 1)

    return flow_function


async def save(flow, work, item):
    return await flow.step("save", work, item)


async def save_and_index(flow, work, item):
    saved = await save(flow, work, item)
    await flow.step("index", work, f"index {saved}")


@pytest.mark.parametrize("body", [save, save_and_index])
def test_new_item_that_arrives_before_the_stored_ones_stops_the_workflow(queue, clock, body):
    calls = Calls(e=[ConnectionError()])
    run = Run(queue, collecting(calls, body, [[*"abcde"], [*"edcba"]], together=3), max_attempts=3)
    assert "different input" in finish(run, clock).last_error
    assert len(calls) == len(set(calls))


def test_other_order_of_steps_that_did_not_overlap_stops_the_workflow(queue, clock):
    run = Run(queue, collecting(calls := Calls(), save, [[*"ab"], [*"ba"]], together=2), max_attempts=3)
    assert "different input" in finish(run, clock).last_error
    assert calls == ["a", "b", "notify"]


def saving_as_completed(calls):
    async def flow_function(flow):
        has_saved = [asyncio.Event() for _ in range(4)]
        has_saved[3].set()

        async def fetch(item):
            await has_saved[item + 1].wait()
            return item

        tasks = [asyncio.create_task(flow.step("fetch", fetch, item)) for item in range(3)]
        for arrival in asyncio.as_completed(tasks):
            has_saved[await flow.step("save", calls, await arrival)].set()
        await flow.sleep("pause", 1)

    return flow_function


@pytest.mark.quick
def test_as_completed_saves_each_item_once(queue, clock):
    record = finish(Run(queue, saving_as_completed(calls := Calls())), clock)
    assert (record.state, record.attempts, calls) == (JobState.COMPLETED, 0, [2, 1, 0])


async def fetch_and_fan_out(flow, fetch, item):
    await flow.step("prepare", int, item)
    await asyncio.gather(flow.step("fetch", fetch, item), flow.step("count", int, item))
    return item


async def fetch_and_check(flow, fetch, item):
    await flow.step("fetch", fetch, item)
    if item == 1:
        raise LookupError
    return item


@pytest.mark.parametrize("branch", [fetch_and_fan_out, fetch_and_check])
def test_branch_keeps_its_place_with_tasks_or_an_error_of_its_own(queue, clock, branch):
    orders = []

    async def flow_function(flow):
        turns, arrived = [asyncio.Event() for _ in range(4)], []
        turns[3].set()
        tasks = [asyncio.create_task(branch(flow, lambda item: turns[item].wait(), item)) for item in range(4)]
        for arrival in asyncio.as_completed(tasks):
            try:
                arrived.append(await arrival)
            except LookupError:
                arrived.append(1)
            turns[arrived[-1] - 1].set()
        orders.append(arrived)
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == [[3, 2, 1, 0]] * 2


async def reversed_arrivals(flow, items, seen):
    """Return the items as they arrive. The first time, their branches end in reverse order, after all their steps."""
    is_first_time = items not in seen
    seen.add(items)
    barrier = asyncio.Barrier(len(items))

    async def branch(index):
        await flow.step("fetch", str, items[index])
        await barrier.wait()
        await pass_turns(5 * (len(items) - index if is_first_time else index))
        return items[index]

    tasks = [asyncio.create_task(branch(index)) for index in range(len(items))]
    return "".join([await each for each in asyncio.as_completed(tasks)])


@pytest.mark.quick
def test_order_is_stored_with_a_step_that_waits(queue, clock):
    seen = set()

    async def flow_function(flow):
        return [await flow.wait(item) for item in await reversed_arrivals(flow, "abcde", seen)]

    run = Run(queue, flow_function)
    for item in "edcba":
        assert run.run().last_error is None
        run.signal(item, item.upper())
    assert run.result() == [*"EDCBA"]


def test_order_outlasts_the_removal_of_the_waiting_step_that_has_stored_it(queue, clock):
    orders, seen = [], set()

    async def flow_function(flow):
        orders.append(await reversed_arrivals(flow, "abcde", seen))
        if len(orders) == 1:
            await flow.sleep("approved", 1)
        else:
            flow.removed("approved")
        await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert orders == ["edcba"] * 3


def test_each_loop_and_each_round_has_its_own_order(queue, clock):
    orders, seen = [], set()

    async def flow_function(flow):
        arrived = []
        for items in ("uvw", "xyz") if orders else ("abcd",):
            arrived.append(await reversed_arrivals(flow, items, seen))
            await flow.sleep("pause", 1)
        orders.append(arrived)
        if len(orders) == 1:
            await reversed_arrivals(flow, "pqrs", seen)
            await flow.restart(workflow_task(flow_function).spec())

    finish(Run(queue, flow_function), clock)
    assert orders == [["dcba"], ["wvu", "zyx"]]


def test_retry_does_not_wait_for_an_arrival_whose_error_was_withdrawn(queue, clock, monkeypatch):
    monkeypatch.setattr(stored, "STALL_SECS", 3600)
    calls = Calls(a=[LookupError()])

    async def flow_function(flow):
        has_arrived = asyncio.Event()

        async def first():
            await flow.step("fetch", calls, "a")
            await has_arrived.wait()
            return "a"

        async def second():
            await flow.step("prepare", str)
            await in_first_run_after(tasks[0])
            await pass_turns(10)
            return await flow.step("fetch", calls, "b")

        tasks = [asyncio.create_task(first()), asyncio.create_task(second())]
        arrived = ""
        for arrival in asyncio.as_completed(tasks):
            await asyncio.wait(tasks[1:])
            arrived += await arrival
            has_arrived.set()
        return arrived

    (run := Run(queue, flow_function)).run()
    finish(run, clock)
    assert (run.result(), calls) == ("ba", ["a", "b", "a"])


@pytest.mark.usefixtures("any_history")
@pytest.mark.parametrize(("limit", "first_step"), [(1, "fails"), (2, "sleeps")])
def test_arrival_may_name_its_own_row_or_a_later_one(queue, clock, limit, first_step):
    orders = []

    async def flow_function(flow):
        semaphore = asyncio.Semaphore(limit)

        async def branch(item):
            async with semaphore:
                with suppress(ValueError):
                    if item == "a":
                        await (flow.step("parse", int, item) if first_step == "fails" else flow.sleep("embargo", 1))
                    await flow.step("fetch", str, item)
            return item

        tasks = [asyncio.create_task(branch(item)) for item in "abc"]
        orders.append([await arrival for arrival in asyncio.as_completed(tasks)])
        await flow.sleep("pause", 1)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    first, replayed = orders
    assert first == replayed


@pytest.mark.usefixtures("any_history")
def test_step_that_failed_alone_leaves_no_arrival(queue, clock):
    calls = Calls(a=[LookupError()])

    async def flow_function(flow):
        lock = asyncio.Lock()

        async def branch(item):
            async with lock:
                await flow.step("fetch", calls, item)
                return await flow.step("parse", str, item)

        for arrival in asyncio.as_completed([asyncio.create_task(branch(item)) for item in "abcde"]):
            await flow.step("save", calls, f"save {await arrival}")
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert record.state is JobState.COMPLETED, record.last_error
    assert sorted(calls) == ["a", *"abcde", *(f"save {item}" for item in "abcde")]


def test_handled_error_does_not_wait_for_the_step_that_follows_its_withdrawn_sibling(queue, clock, monkeypatch):
    monkeypatch.setattr(stored, "STALL_SECS", 3600)
    calls = Calls(a=[LookupError()], b=[LookupError()])

    async def flow_function(flow):
        async def with_fallback():
            try:
                await flow.step("fetch", calls, "a")
            except LookupError:
                await flow.step("fetch", calls, "fallback")

        async def later():
            if "b" in calls:
                await fallback
            await flow.step("fetch", calls, "b")

        await asyncio.gather(fallback := asyncio.create_task(with_fallback()), later())
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, sorted(calls)) == (JobState.COMPLETED, ["a", "b", "b", "fallback"])


def test_declaration_survives_the_gap_of_a_discarded_sibling(queue, clock):
    calls, names = Calls(a=[LookupError()], b=[LookupError()], save=[Permanent()]), [*"ab"]

    async def flow_function(flow):
        await asyncio.gather(*(flow.step(name, calls, name) for name in names), return_exceptions=True)
        if "b" not in names and flow.added("auditing"):
            await flow.step("audit", calls, "audit")
        await flow.step("save", calls, "save")
        await flow.sleep("pause", 1)

    (run := Run(queue, flow_function)).run()
    names.remove("b")
    retry_from(queue, ACME, run.job_id, "b")
    assert finish(run, clock).state is JobState.COMPLETED
    assert calls[-2:] == ["audit", "save"]


def test_order_does_not_make_a_value_too_large(queue):
    async def flow_function(flow):
        for arrival in asyncio.as_completed([pass_turns(0) for _ in range(200)]):
            await arrival
        return len(await flow.step("large", lambda: "x" * (queue.config.max_payload_bytes - 500)))

    assert Run(queue, flow_function).result() == queue.config.max_payload_bytes - 500


def test_order_is_found_although_the_next_step_has_failed(queue, clock):
    seen, calls = set(), Calls(check=[LookupError()])

    async def flow_function(flow):
        arrived = await reversed_arrivals(flow, "abc", seen)
        with suppress(LookupError):
            await flow.step("check", calls, "check")
        await flow.sleep("pause", 1)
        return arrived

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), calls) == ("cba", ["check"])


def test_loop_over_wait_makes_no_more_rounds_in_a_replay(queue, clock):
    calls = Calls()

    async def flow_function(flow):
        has_reported = asyncio.Event()

        async def fetch(item):
            if item:
                await has_reported.wait()

        async def report(left):
            calls(left)
            has_reported.set()
            await asyncio.wait(tasks)

        pending = tasks = [asyncio.create_task(flow.step("fetch", fetch, item)) for item in range(5)]
        while pending:
            _, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
            await flow.step("report", report, len(pending))
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, calls) == (JobState.COMPLETED, [4, 0]), record.last_error


def test_replayed_branches_run_and_arrive_in_stored_order(queue, clock):
    async def flow_function(flow):
        turns, returned, ended = [asyncio.Event() for _ in range(3)], [], []
        turns[2].set()

        async def branch(item):
            await flow.step("fetch", lambda item: turns[item].wait(), item)
            returned.append(item)
            turns[item - 1].set()
            return item

        for arrival in asyncio.as_completed([asyncio.create_task(branch(item)) for item in range(3)]):
            ended.append(await arrival)
        await flow.sleep("pause", 1)
        return returned, ended

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == [[2, 1, 0], [2, 1, 0]]


@pytest.mark.filterwarnings("error")  # about a coroutine that was never awaited
def test_cancelling_a_replayed_task_works_only_until_its_function_returns(queue, clock):
    async def flow_function(flow):
        has_returned = asyncio.Event()

        async def echo(name):  # threads could end in either order
            return name

        async def branch(name):
            value = await flow.step(name, echo, name)
            has_returned.set()
            return value

        async def cancel_at_once():
            await has_returned.wait()
            if flow.job.record.lease_generation > 1:
                late.cancel()

        (early := asyncio.create_task(branch("early"))).cancel()
        late = asyncio.create_task(branch("late"))
        values = await asyncio.gather(late, branch("other"), cancel_at_once())
        await flow.sleep("pause", 1)
        return early.cancelled(), values

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == [True, ["late", "other", None]]


def test_changed_input_after_a_background_task_still_takes_its_stored_step(queue, clock):
    calls, times = Calls(), count()

    async def flow_function(flow):
        upload = asyncio.create_task(flow.step("upload", calls, "upload"))
        await flow.step("log", calls, "begun")
        await upload
        flow.changed("log")
        logged = await flow.step("log", calls, next(times))
        await flow.sleep("pause", 1)
        return logged

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), len(calls)) == (0, 3)


def test_new_call_does_not_take_the_equal_step_of_a_task_that_has_yet_to_start(queue, clock):
    times, errors = count(), [ConnectionError()]

    def read():
        if (now := next(times)) and errors:
            raise errors.pop()
        return now

    async def flow_function(flow):
        before = asyncio.create_task(flow.step("read", read))
        for number in range(3):
            await flow.step("work", int, number)
            if flow.job.record.lease_generation == 1:
                await before
        after = await flow.step("read", read)
        return await before, after

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == [0, 2]


def test_input_that_a_deploy_has_changed_does_not_take_a_later_step(queue, clock):
    calls, versions = Calls(), ["old"]

    async def flow_function(flow):
        await asyncio.gather(flow.step("a", str), flow.step("b", str))
        values = []
        flow.changed("poll")
        for _ in range(3):
            values.append(await flow.step("poll", calls, versions[-1]))
            await flow.sleep("pause", 1)
        return values

    (run := Run(queue, flow_function)).run()
    versions.append("new")
    finish(run, clock)
    assert run.result() == calls == ["old", "new", "new"]


async def work_while_polling(flow, poll, *, is_cancelled):
    """Run a step beside a background task, which has no time to make its call in a replay."""
    has_polled, is_done = asyncio.Event(), asyncio.Event()

    async def background():
        if not is_done.is_set():
            await flow.step("status", *poll)
            has_polled.set()
            await is_done.wait()

    task = asyncio.create_task(background())
    await flow.step("work", has_polled.wait)
    if is_cancelled:
        task.cancel()
    else:
        is_done.set()
        await task


@pytest.mark.parametrize("is_cancelled", [False, True])
@pytest.mark.parametrize("failing", [None, "notify", "status"])
def test_new_call_does_not_take_the_step_that_a_background_task_has_left(queue, clock, is_cancelled, failing):
    calls, times = Calls(), count()

    def status():
        calls("status")
        return next(times)

    async def flow_function(flow):
        await work_while_polling(flow, [status], is_cancelled=is_cancelled)
        await flow.step("prepare", lambda: calls.errors.update({str(failing): [ConnectionError()]}))
        await (flow.step("notify", calls, "notify") if failing else flow.sleep("pause", 1))
        return await flow.step("status", status)

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == 1


def test_step_with_a_name_of_the_background_task_does_not_pass_on_its_old_values(queue, clock):
    calls, times = Calls(finished=[ConnectionError()]), count()

    async def flow_function(flow):
        await work_while_polling(flow, [next, times], is_cancelled=False)
        for status in "worked", "finished":
            await flow.step("status", calls, status)
        return await flow.step("status", next, times)

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == 1


@pytest.mark.parametrize("reports_progress", [False, True])
@pytest.mark.parametrize(
    ("exports", "first_rounds", "replayed_rounds"), [(1, 1, 0), (1, 4, 1), (2, 1, 0), (2, 2, 0), (2, 2, 1)]
)
def test_replay_that_omits_a_poll_stops_instead_of_taking_its_value_later(
    queue, clock, exports, first_rounds, replayed_rounds, reports_progress
):
    calls, states = Calls(), {"export": "running", "database": "up"}

    def status(service):
        calls(service)
        if service == "database":
            calls.errors["export"] = [ConnectionError()]
        return states[service]

    async def flow_function(flow):
        has_started, may_end = asyncio.Event(), asyncio.Event()

        async def export(_):
            has_started.set()
            await may_end.wait()
            states["export"] = "done"

        tasks = [asyncio.create_task(flow.step("export", export, number)) for number in range(exports)]
        if is_first_run := flow.job.record.lease_generation == 1:
            await has_started.wait()
        for number in range(first_rounds if is_first_run else replayed_rounds):
            await flow.step("status", status, "export")
            if reports_progress:
                await flow.step("progress", int, number)
        may_end.set()
        await asyncio.gather(*tasks)
        await flow.step("status", status, "database")
        return await flow.step("status", status, "export")

    assert "StepMismatch" in finish(Run(queue, flow_function), clock).last_error
    assert calls == ["export"] * first_rounds + ["database", "export"]


@pytest.mark.parametrize("has_error", [False, True])
def test_changed_input_takes_its_step_although_a_background_task_has_left_one_of_that_name(queue, clock, has_error):
    calls, times = Calls(notify=[ConnectionError()]), count()

    async def flow_function(flow):
        await work_while_polling(flow, [str, "working"], is_cancelled=False)
        flow.changed("status")
        reported = await flow.step("status", int, next(times))
        await (flow.step("notify", calls, "notify") if has_error else flow.sleep("pause", 1))
        return reported

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == 0


def test_branch_finds_the_value_that_an_earlier_one_has_cached(queue, clock):
    calls = Calls()

    async def flow_function(flow):
        cache, has_token, may_go_on = {}, asyncio.Event(), asyncio.Event()

        async def use_token():
            await may_go_on.wait()
            if not cache:
                cache["token"] = await flow.step("token", calls, "token")
            has_token.set()

        async def slow_branch():
            await flow.step("slow", has_token.wait)
            await use_token()

        async def open_later():
            for _ in range(50):
                await asyncio.sleep(0)  # sleep: in a replay, both branches are waiting by then
            may_go_on.set()

        await asyncio.gather(use_token(), slow_branch(), open_later())
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, calls) == (JobState.COMPLETED, ["token"]), record.last_error


def test_background_task_of_each_round_runs_its_own_step(queue, clock):
    calls = Calls()

    async def flow_function(flow):
        for number in range(2):
            await work_while_polling(flow, [calls, "working"], is_cancelled=False)
            await flow.step("status", calls, number)
            await flow.sleep("pause", 1)

    finish(Run(queue, flow_function), clock)
    assert calls == ["working", 0, "working", 1]
