"""Steps of an async workflow that overlap: matching, errors, waits and the operator's actions."""

import asyncio
import gc
import logging
import re
import threading
import weakref
from contextlib import suppress
from itertools import count

import anyio
import pytest

from telha_queue import JobState, current_flow
from telha_queue.errors import JobError
from telha_queue.testing import run_due
from telha_queue.worker import JSON, Permanent, Worker, task
from telha_queue.workflows import retry_from, run_workflow_async
from telha_queue.workflows.status import read_status
from tests.polling import TIMEOUT_SECS, wait_until
from tests.workflows.harness import ACME, Calls, Run, child, in_first_run_after, in_task_group, workflow_task


class Tools(Calls):
    """Async steps. One named "slow" ends only after another has ended."""

    def __init__(self, **errors):
        super().__init__(**errors)
        self._ended = threading.Event()

    async def call(self, name):
        if name == "slow":
            await asyncio.to_thread(self._ended.wait, TIMEOUT_SECS)
        try:
            return self(name)
        finally:
            self._ended.set()

    async def chain(self, flow, *names):
        return [await flow.step("call", self.call, name) for name in names]


together = pytest.mark.parametrize("together", [asyncio.gather, in_task_group], ids=["gather", "group"])


def finish(run, clock):
    for _ in range(12):
        if run.run().state is JobState.PENDING:
            clock.advance(3600)
    return run.record


@together
def test_steps_run_at_once_and_are_stored_as_they_end(queue, clock, together):
    tools = Tools()

    async def flow_function(flow):
        values = await together(tools.chain(flow, "slow", "a"), tools.chain(flow, "b"))
        await flow.step("after", int)
        await flow.sleep("pause", 1)
        return values

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), tools) == ([["slow", "a"], ["b"]], ["b", "slow", "a"])
    stored = [(step.number, step.value, step.overlaps) for step in run.steps]
    assert stored == [(1, b'"b"', True), (2, b'"slow"', True), (3, b'"a"', True), (4, b"0", False), (5, b"", False)]


def test_blocking_functions_do_not_delay_the_write_of_one_that_has_returned(queue):
    over = threading.Event()

    async def flow_function(flow):
        held = (flow.step(f"held {number}", over.wait, TIMEOUT_SECS * 2) for number in range(50))
        await asyncio.gather(flow.step("quick", int), *held)

    run = Run(queue, flow_function)
    with Worker(queue, tasks=[workflow_task(flow_function)], scope=ACME, concurrency=1):
        try:
            wait_until(lambda: run.steps)
        finally:
            over.set()


@together
@pytest.mark.parametrize("error", [ConnectionError(), ValueError()], ids=["transient", "unknown"])
@pytest.mark.parametrize("slots", [1, 3])
def test_error_repeats_no_sibling_and_is_not_handled_by_one(queue, clock, together, error, slots):
    tools = Tools(bad=[error])

    async def flow_function(flow):
        semaphore = asyncio.Semaphore(slots)

        async def limited(*names):
            async with semaphore:
                return await tools.chain(flow, *names)

        return await together(limited("bad"), limited("slow", "next"), limited("other"))

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), sorted(tools)) == (
        [["bad"], ["slow", "next"], ["other"]],
        ["bad", "bad", "next", "other", "slow"],
    )


@together
def test_retry_runs_every_failed_sibling_again(queue, together):
    tools = Tools(a=[Permanent("no")], b=[Permanent("no")])

    async def flow_function(flow):
        return await together(tools.chain(flow, "a"), tools.chain(flow, "b"), tools.chain(flow, "slow", "c"))

    run = Run(queue, flow_function)
    assert run.run().dead_reason == "not_retryable"
    assert [(step.error, step.ended_at) for step in run.steps if step.error] == [("no", None)]
    run.retry()
    assert (run.result(), sorted(tools)) == ([["a"], ["b"], ["slow", "c"]], [*"aabbc", "slow"])


@together
@pytest.mark.parametrize("raises_again", [False, True])
def test_error_that_the_workflow_handles_is_replayed(queue, clock, together, raises_again):
    tools = Tools(bad=[KeyError()])

    async def flow_function(flow):
        try:
            await together(tools.chain(flow, "slow", "maybe"), tools.chain(flow, "bad"))
        except Exception:
            await tools.chain(flow, "undo")
            await flow.sleep("pause", 1)
            if raises_again:
                raise

    record = finish(Run(queue, flow_function, max_attempts=2), clock)
    assert record.state is (JobState.DEAD if raises_again else JobState.COMPLETED), record.last_error
    assert [tools.count(name) for name in ("bad", "slow", "undo")] == [1, 1, 1]
    assert "StepMismatch" not in "".join(event.detail or "" for event in record.events)


@pytest.mark.quick
def test_workflow_may_return_after_catching_an_error_from_gather(queue):
    tools = Tools(bad=[KeyError()])

    async def flow_function(flow):
        with suppress(KeyError):
            await asyncio.gather(tools.chain(flow, "slow", "a", "b"), tools.chain(flow, "bad"))
        return "fallback"

    assert Run(queue, flow_function).result() == "fallback"


@together
def test_running_steps_are_stored_when_a_branch_raises_between_steps(queue, clock, together):
    tools, errors = Tools(), [ValueError()]

    async def flow_function(flow):
        has_raised = asyncio.Event()

        async def slow():
            await has_raised.wait()
            return await asyncio.to_thread(tools, "slow")

        async def buggy():
            await tools.chain(flow, "quick")
            has_raised.set()
            if errors:
                raise errors.pop()

        await together(flow.step("slow", slow), buggy())

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert tools.count("slow") == 1


@pytest.mark.parametrize("error", [ConnectionError, ValueError])
def test_branch_that_loops_does_not_keep_a_failing_sibling_alive(queue, clock, error):
    tools = Tools(slow=[error() for _ in range(99)])

    async def flow_function(flow):
        await asyncio.gather(tools.chain(flow, *map(str, range(5000))), tools.chain(flow, "slow"))

    assert finish(Run(queue, flow_function, max_attempts=3), clock).state is JobState.DEAD
    assert tools.count("slow") == 3


def test_attempts_apply_to_each_round_of_failures(queue, clock):
    names = [*map(str, range(8))]
    tools = Tools(**{name: [ConnectionError()] for name in names[::2]})

    async def flow_function(flow):
        await asyncio.gather(tools.chain(flow, *"abcdefghijkl"), tools.chain(flow, *names))

    assert finish(Run(queue, flow_function, max_attempts=3), clock).state is JobState.COMPLETED


@pytest.mark.parametrize("slots", [1, 2])
def test_sibling_that_stores_an_error_does_not_reset_its_attempts(queue, clock, slots):
    tools = Tools(bad=[ValueError() for _ in range(99)])

    async def flow_function(flow):
        semaphore = asyncio.Semaphore(slots)

        async def limited(name):
            async with semaphore:
                await tools.chain(flow, name)

        await asyncio.gather(*map(limited, ["bad", *"abc"]))

    assert finish(Run(queue, flow_function, max_attempts=3), clock).state is JobState.DEAD
    assert tools.count("bad") == 3


def test_errors_that_branches_catch_do_not_use_up_the_attempts(queue, clock):
    errors = {str(number): [ValueError()] for number in range(0, 32, 2)}
    tools = Tools(**errors, **{str(number): [ConnectionError()] for number in range(7, 32, 8)})

    async def flow_function(flow):
        semaphore = asyncio.Semaphore(3)

        async def page(number):
            async with semaphore:
                with suppress(ValueError):
                    await tools.chain(flow, str(number))

        await asyncio.gather(*map(page, range(32)))

    assert finish(Run(queue, flow_function, max_attempts=3), clock).state is JobState.COMPLETED


def test_error_that_gather_returns_is_handled_by_the_next_step(queue, clock):
    tools = Tools(charge=[ValueError()], notify=[KeyError()])

    async def flow_function(flow):
        await asyncio.gather(tools.chain(flow, "charge"), return_exceptions=True)
        await tools.chain(flow, "notify")

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert tools == ["charge", "notify", "notify"]


@pytest.mark.parametrize("returns_errors", [False, True])
def test_error_that_later_branches_have_handled_stays_stored(queue, clock, returns_errors):
    tools = Tools(pay=[ValueError()], ship=[KeyError()])

    async def flow_function(flow):
        async def follow_up():
            await asyncio.gather(tools.chain(flow, "cancel"), tools.chain(flow, "ship", "notify"))

        try:
            await asyncio.gather(tools.chain(flow, "pay"), tools.chain(flow, "other"), return_exceptions=returns_errors)
        except ValueError:
            await follow_up()
        else:
            await follow_up()

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert [tools.count(name) for name in ("pay", "cancel", "ship")] == [1, 1, 2]


async def _gathered(tasks):
    return await asyncio.gather(*tasks, return_exceptions=True)


async def _waited(tasks):
    await asyncio.wait(tasks)
    return [each.exception() for each in tasks]


async def _shielded(tasks):
    return await asyncio.shield(_gathered(tasks))


async def _timed(tasks):
    return await asyncio.wait_for(_gathered(tasks), TIMEOUT_SECS)


async def _grouped(tasks):
    return (await in_task_group(_gathered(tasks)))[0]


awaiting = pytest.mark.parametrize("errors_of", [_gathered, _waited, _shielded, _timed, _grouped])


@pytest.mark.quick
@awaiting
@pytest.mark.parametrize("failing", ["step", "code"])
@pytest.mark.parametrize("in_new_task", [False, True])
def test_error_that_a_branch_has_collected_stays_handled(queue, clock, errors_of, failing, in_new_task):
    tools = Tools(pay=[ValueError()], ship=[KeyError(), KeyError()])

    async def flow_function(flow):
        is_over = asyncio.Event()

        async def order():
            paid, _ = await errors_of([asyncio.create_task(tools.chain(flow, name)) for name in ("pay", "hold")])
            reaction = tools.chain(flow, "cancel" if isinstance(paid, Exception) else "confirm")
            await (asyncio.create_task(reaction) if in_new_task else reaction)
            is_over.set()

        async def sibling():
            await tools.chain(flow, "other")
            await is_over.wait()
            return await tools.chain(flow, "ship") if failing == "step" else tools("ship")

        await asyncio.gather(order(), sibling())

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert [tools.count(name) for name in ("pay", "cancel", "confirm", "ship")] == [1, 1, 0, 3]


@pytest.mark.quick
@awaiting
@pytest.mark.parametrize("is_nested", [False, True])
@pytest.mark.parametrize("raises_own", [False, True])
def test_late_siblings_do_not_handle_the_errors_that_are_returned(queue, raises_own, is_nested, errors_of):
    tools = Tools(**{name: [Permanent()] for name in "adg"})

    async def body(flow):
        semaphore = asyncio.Semaphore(2)

        async def limited(names):
            async with semaphore:
                await asyncio.gather(*(tools.chain(flow, name) for name in names))

        tasks = [asyncio.create_task(limited(names)) for names in ("ab", "c", "de", "f", "ghi")]
        for error in filter(None, await errors_of(tasks)):
            raise Permanent("some failed") if raises_own else error

    async def flow_function(flow):
        await (asyncio.create_task(body(flow)) if is_nested else body(flow))

    (run := Run(queue, flow_function)).run()
    run.retry()
    run.result()
    assert sorted(tools) == [*"aabcddefgghi"]


@pytest.mark.parametrize("raises_again", [False, True])
@pytest.mark.parametrize("is_traced", [False, True])
def test_retry_does_not_run_a_step_that_a_new_branch_has_compensated(queue, is_traced, raises_again):
    tools = Tools(pay=[Permanent()])

    async def order(flow):
        paid, _ = await _gathered([tools.chain(flow, "pay"), tools.chain(flow, "hold")])
        undo, has_undone = asyncio.create_task(tools.chain(flow, "undo")), asyncio.Event()
        undo.add_done_callback(lambda _: has_undone.set())
        await (undo if is_traced else has_undone.wait())
        if raises_again:
            await tools.chain(flow, "notify")
            raise paid
        raise Permanent("undone")

    async def flow_function(flow):
        await asyncio.gather(order(flow))

    (run := Run(queue, flow_function)).run()
    run.retry()
    assert (run.run().state, tools.count("pay"), tools.count("undo")) == (JobState.DEAD, 1, 1)


@pytest.mark.parametrize("has_changed_input", [False, True])
def test_own_step_does_not_handle_an_error_that_no_task_has_read(queue, clock, has_changed_input):
    tools, inputs = Tools(bad=[ValueError()]), count()

    async def flow_function(flow):
        background = asyncio.create_task(tools.chain(flow, "bad"))
        await tools.chain(flow, "slow")
        await in_first_run_after(background)
        await flow.step("charge", lambda _: tools("charge"), next(inputs) * has_changed_input)
        return await background

    record = finish(run := Run(queue, flow_function), clock)
    assert tools.count("charge") == 1
    assert "'charge' has a different input" in record.last_error if has_changed_input else run.result() == ["bad"]


@pytest.mark.parametrize("has_later_task", [False, True])
def test_caught_error_is_handled_by_a_task_that_its_creator_starts_later(queue, has_later_task):
    tools = Tools(a=[Permanent()])

    async def flow_function(flow):
        slots, errors = asyncio.Semaphore(2), []

        async def consume(name):
            try:
                await tools.chain(flow, name)
            except Permanent as error:
                errors.append(error)
            slots.release()

        async with asyncio.TaskGroup() as group:
            for name in "abc" if has_later_task else "ab":
                await slots.acquire()
                group.create_task(consume(name))
            await slots.acquire()
        if has_later_task:
            await asyncio.gather(tools.chain(flow, "d"))
        if errors:
            raise errors[0]

    (run := Run(queue, flow_function)).run()
    run.retry()
    expected = (JobState.DEAD, [*"abcd"]) if has_later_task else (JobState.COMPLETED, [*"aab"])
    assert (run.run().state, sorted(tools)) == expected


@pytest.mark.parametrize("failing", ["step", "code"])
def test_reaction_to_one_failed_task_handles_the_error_of_another(queue, failing):
    tools = Tools(flight=[Permanent()], hotel=[Permanent()])

    async def book_flight(flow):
        await tools.chain(flow, "slow")
        return await tools.chain(flow, "flight") if failing == "step" else tools("flight")

    async def flow_function(flow):
        tasks = [*map(asyncio.create_task, [book_flight(flow), tools.chain(flow, "hotel")])]
        await asyncio.wait(tasks)
        try:
            return [await each for each in tasks]
        except Permanent:
            await tools.chain(flow, "undo")
            raise Permanent("undone") from None

    (run := Run(queue, flow_function)).run()
    run.retry()
    assert (run.run().state, tools.count("hotel"), tools.count("undo")) == (JobState.DEAD, 1, 1)


@pytest.mark.parametrize("sibling", [(), ("first", "second")])
def test_fallback_does_not_handle_the_error_with_which_the_workflow_then_fails(queue, clock, sibling):
    tools = Tools(upload=[ValueError()], cache=[KeyError()])

    async def body(flow):
        upload = asyncio.create_task(tools.chain(flow, "upload"))
        await tools.chain(flow, "slow")
        try:
            await tools.chain(flow, "cache")
        except KeyError:
            await tools.chain(flow, "fetch")
        return (await asyncio.gather(tools.chain(flow, *sibling), upload))[1]

    async def flow_function(flow):
        return await asyncio.create_task(body(flow))

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == ["upload"]
    assert [name for name in tools if name not in sibling] == ["upload", "slow", "cache", "fetch", "upload"]
    assert [name for name in tools if name in sibling] == [*sibling]


def test_compensation_handles_an_error_that_another_task_has_left_unread(queue):
    tools = Tools(pay=[ValueError()])

    async def ship_after(flow, payment):
        await payment
        await tools.chain(flow, "ship")

    async def order(flow):
        payment = asyncio.create_task(tools.chain(flow, "pay"))
        shipment = asyncio.create_task(ship_after(flow, payment))
        await tools.chain(flow, "slow reserve")
        try:
            await payment
        except ValueError:
            await tools.chain(flow, "release")
            raise
        await shipment

    async def flow_function(flow):
        await asyncio.gather(order(flow), tools.chain(flow, "other"))

    record = Run(queue, flow_function).run()
    assert (record.state, tools.count("pay"), tools.count("release")) == (JobState.DEAD, 1, 1)


async def _awaited(tasks):
    try:
        return [await each for each in tasks]
    except Permanent as error:
        return [error]


async def _asked_after_its_end(tasks):
    await asyncio.wait([tasks[0]])
    return [tasks[0].exception()]


@pytest.mark.parametrize("errors_of", [_awaited, _asked_after_its_end, _gathered, _waited, _shielded, _timed, _grouped])
@pytest.mark.parametrize("is_late", [False, True])
@pytest.mark.parametrize("compensates", [False, True])
def test_error_is_handled_by_any_task_that_reads_it_and_by_no_other(queue, errors_of, is_late, compensates):
    tools = Tools(pay=[Permanent()])

    async def settle(flow, payment):
        [error] = await errors_of([payment])
        if compensates and isinstance(error, Exception):
            await asyncio.gather(tools.chain(flow, "undo"))
        return error

    async def sibling(flow, settling):
        await in_first_run_after(settling)
        await tools.chain(flow, "other")

    async def order(flow):
        payment = asyncio.create_task(tools.chain(flow, "pay"))
        first_awaiter = asyncio.create_task(asyncio.wait([payment]))
        await (in_first_run_after(payment) if is_late else asyncio.sleep(0))  # sleep: one turn
        settling = asyncio.create_task(settle(flow, payment))
        error, *_ = await asyncio.gather(settling, sibling(flow, settling), first_awaiter)
        if isinstance(error, Exception):
            raise error

    async def flow_function(flow):
        await asyncio.gather(order(flow), tools.chain(flow, "hold"))

    (run := Run(queue, flow_function)).run()
    run.retry()
    expected = (JobState.DEAD, 1, 1) if compensates else (JobState.COMPLETED, 2, 0)
    assert (run.run().state, tools.count("pay"), tools.count("undo")) == expected


async def _caught(flow, tools, errors):
    try:
        await tools.chain(flow, "pay")
    except Permanent as error:
        errors.append(error)


async def _caught_in_anyio_group(flow, tools, errors):
    async with anyio.create_task_group() as group:
        group.start_soon(_caught, flow, tools, errors)
        group.start_soon(tools.chain, flow, "slow")


async def _caught_and_awaited_later(flow, tools, errors):
    payment = asyncio.create_task(_caught(flow, tools, errors))
    await asyncio.gather(tools.chain(flow, "slow"), asyncio.wait([payment]))
    await payment


@pytest.mark.parametrize("pay", [_caught_in_anyio_group, _caught_and_awaited_later])
@pytest.mark.parametrize("is_in_branch", [False, True])
def test_new_tasks_handle_an_error_that_an_awaited_branch_has_caught(queue, pay, is_in_branch):
    tools = Tools(pay=[Permanent()])

    async def flow_function(flow):
        await (asyncio.gather(order(flow), tools.chain(flow, "hold")) if is_in_branch else order(flow))

    async def order(flow):
        await tools.chain(flow, "reserve")
        await pay(flow, tools, errors := [])
        if errors:
            await asyncio.gather(tools.chain(flow, "undo"), tools.chain(flow, "notify"))
            raise errors[0]

    (run := Run(queue, flow_function)).run()
    run.retry()
    assert (run.run().state, tools.count("pay"), tools.count("undo")) == (JobState.DEAD, 1, 1)


@pytest.mark.parametrize("start", [asyncio.gather, asyncio.shield, lambda call: asyncio.gather(asyncio.shield(call))])
def test_task_receives_the_error_of_one_that_it_has_gathered_without_awaiting(queue, start):
    tools = Tools(pay=[Permanent()])

    async def flow_function(flow):
        payment = start(tools.chain(flow, "pay"))
        await asyncio.gather(tools.chain(flow, "slow"), asyncio.wait([payment]))
        await asyncio.gather(tools.chain(flow, "other"), tools.chain(flow, "more"))
        await payment

    (run := Run(queue, flow_function)).run()
    run.retry()
    assert (run.run().state, tools.count("pay"), tools.count("other")) == (JobState.DEAD, 1, 1)


def test_awaited_gather_passes_on_its_error_although_it_has_another_consumer(queue):
    tools = Tools(pay=[Permanent()])

    async def flow_function(flow):
        payment = asyncio.gather(tools.chain(flow, "pay"))
        order = asyncio.gather(payment, tools.chain(flow, "hold"))
        if isinstance((await _awaited([payment]))[0], Permanent):
            await asyncio.gather(tools.chain(flow, "undo"), tools.chain(flow, "notify"))
        await order

    (run := Run(queue, flow_function)).run()
    run.retry()
    assert (run.run().state, tools.count("pay"), tools.count("undo")) == (JobState.DEAD, 1, 1)


def test_error_passes_through_a_graph_with_exponentially_many_routes(queue):
    async def flow_function(flow):
        stage = [asyncio.create_task(Tools(pay=[Permanent()]).chain(flow, "pay"))]
        for _ in range(40):
            stage = [asyncio.create_task(count_errors(stage)) for _ in range(3)]
        return await asyncio.gather(*stage)

    async def count_errors(tasks):
        return sum(1 if isinstance(each, Permanent) else each for each in await _awaited(tasks))

    assert Run(queue, flow_function).result() == [3**39] * 3


def test_cached_task_does_not_keep_its_readers_alive(queue):
    cache, readers = [], weakref.WeakSet()

    async def flow_function(flow):
        cache.append(asyncio.create_task(asyncio.to_thread(int)))
        readers.add(reader := asyncio.create_task(_awaited(cache)))
        return await reader

    assert Run(queue, flow_function).result() == [0]
    gc.collect()
    assert not readers


def test_group_of_handled_errors_names_its_earliest_step(queue):
    tools = Tools(**{"slow late": [ValueError()], "early": [KeyError()]})

    async def flow_function(flow):
        branches = tools.chain(flow, "first", "slow late"), tools.chain(flow, "early")
        results = await asyncio.gather(*branches, return_exceptions=True)
        await tools.chain(flow, "report")
        if errors := [each for each in results if isinstance(each, Exception)]:
            raise ExceptionGroup("failed", errors)
        return results

    run = Run(queue, flow_function)
    number = int(re.search(r"retry from step (\d+)", run.run().last_error)[1])
    retry_from(queue, ACME, run.job_id, number)
    assert run.result() == [["first", "slow late"], ["early"]]


@pytest.mark.parametrize("has_factory", [False, True])
def test_new_tasks_in_an_except_block_handle_its_error(queue, has_factory):
    tools = Tools(pay=[Permanent()])

    def factory(loop, coroutine, **options):
        return asyncio.Task(coroutine, loop=loop, **options)

    async def flow_function(flow):
        try:
            await asyncio.gather(tools.chain(flow, "pay"), tools.chain(flow, "hold"))
        except Permanent:
            await asyncio.gather(tools.chain(flow, "undo"), tools.chain(flow, "notify"))
            raise

    async def handler(job):
        asyncio.get_running_loop().set_task_factory(factory if has_factory else None)
        await run_workflow_async(job, flow_function, {})

    run = Run(queue, flow_function)
    for _ in range(2):
        run_due(queue, [task("flow", codec=JSON)(handler)], scope=ACME)
        assert "later steps have handled this error" in run.record.last_error
        run.retry()
    assert sorted(tools) == ["hold", "notify", "pay", "undo"]


def test_retry_runs_a_step_whose_error_gather_returned(queue):
    tools = Tools(bad=[Permanent()])

    async def flow_function(flow):
        branches = tools.chain(flow, "bad"), tools.chain(flow, *"abc")
        if isinstance((await asyncio.gather(*branches, return_exceptions=True))[0], Exception):
            raise Permanent("one failed")

    (run := Run(queue, flow_function)).run()
    run.retry()
    run.result()
    assert sorted(tools) == ["a", "b", "bad", "bad", "c"]


@together
def test_replay_raises_the_same_errors_after_the_same_steps(queue, clock, together):
    tools, seen = Tools(first=[ValueError()], second=[KeyError()]), []

    async def flow_function(flow):
        finished, is_last = [], asyncio.Event()

        async def booking():
            finished.append(await asyncio.gather(tools.chain(flow, "a"), tools.chain(flow, "b")))

        async def fail(name):
            if name == "first":
                is_last.set()
            await is_last.wait()
            tools(name)

        async def late():
            await asyncio.gather(tools.chain(flow, "c"), tools.chain(flow, "d"))
            await flow.step("fail", fail, "first")

        try:
            await together(late(), flow.step("fail", fail, "second"), booking())
        except (KeyError, ValueError, ExceptionGroup) as error:
            seen.append((finished.copy(), [*map(type, getattr(error, "exceptions", [error]))]))
            await tools.chain(flow, "undo")
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, record.attempts, seen[1:]) == (JobState.COMPLETED, 0, seen[:1])
    assert seen[0] == ([[["a"], ["b"]]], [KeyError] if together is asyncio.gather else [KeyError, ValueError])


def test_branches_that_an_error_cancelled_are_cancelled_in_a_replay(queue, clock):
    tools = Tools(**{"get 3": [ValueError()]})

    async def flow_function(flow):
        semaphore = asyncio.Semaphore(2)

        async def item(number):
            for action in "get", "put":
                async with semaphore:
                    await tools.chain(flow, f"{action} {number}")

        with suppress(ExceptionGroup):
            await in_task_group(*map(item, range(6)))
        await flow.sleep("pause", 1)

    record = finish(Run(queue, flow_function), clock)
    assert (record.state, record.lease_generation, len(tools)) == (JobState.COMPLETED, 2, len(set(tools)))


def test_step_that_begins_while_an_error_unwinds_is_stored(queue, clock):
    tools = Tools(bad=[ValueError()])

    async def flow_function(flow):
        has_begun, is_raised = asyncio.Event(), asyncio.Event()

        async def failing():
            try:
                await tools.chain(flow, "bad")
            except ValueError:
                await has_begun.wait()  # like closing a connection
                is_raised.set()
                raise

        async def refund():
            has_begun.set()
            await is_raised.wait()
            await asyncio.to_thread(tools, "refund")

        async def sibling():
            await tools.chain(flow, "slow")
            await flow.step("refund", refund)

        await in_task_group(failing(), sibling())

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert tools == ["bad", "slow", "refund", "bad"]


def test_equal_branches_may_follow_each_wait(queue, clock):
    tools = Tools()

    async def flow_function(flow):
        for _ in range(3):
            await asyncio.gather(tools.chain(flow, "cpu"), tools.chain(flow, "disk"))
            await flow.sleep("interval", 1)

    assert (finish(Run(queue, flow_function), clock).state, len(tools)) == (JobState.COMPLETED, 6)


def test_workflow_that_raises_does_not_wait_for_a_lone_step(queue):
    async def flow_function(flow):
        has_begun = asyncio.Event()

        async def hang():
            has_begun.set()
            await asyncio.Event().wait()

        background = asyncio.create_task(flow.step("hang", hang))
        await has_begun.wait()
        raise Permanent(f"too slow: {background.done()}")

    assert "too slow: False" in Run(queue, flow_function).run().last_error


async def _alike(flow):
    await asyncio.gather(*(flow.step("a", lambda each=each: each) for each in range(2)))


async def _nested(flow):
    await asyncio.gather(flow.step("a", lambda: flow.step("inner", int)), flow.step("b", int))


async def _two_waits(flow):
    await asyncio.gather(flow.wait("a"), flow.sleep("b", 1))


async def _declared(flow):
    has_begun, has_declared = asyncio.Event(), asyncio.Event()

    async def running():
        has_begun.set()
        await has_declared.wait()

    async def branch():
        await has_begun.wait()
        has_declared.set()
        flow.added("b")

    await asyncio.gather(flow.step("a", running), branch())


async def _checkpointed(flow):
    async def save():
        flow.job.checkpoint(b"1", durable=True)

    await asyncio.gather(flow.step("a", save), flow.step("b", int))


@pytest.mark.parametrize(
    ("function", "remedy"),
    [
        (_alike, "as an argument of the step"),
        (_nested, "a step cannot contain another"),
        (_two_waits, "make each branch a child workflow"),
        (_declared, "call it before the branches begin"),
        (_checkpointed, "run it in a child task"),
    ],
)
def test_invalid_overlap_names_the_remedy(queue, function, remedy):
    record = Run(queue, function).run()
    assert (record.dead_reason, remedy in record.last_error) == ("not_retryable", True), record.last_error


@pytest.mark.parametrize("names", [("read", "read"), ("x", "y")], ids=["alike", "distinct"])
def test_branches_that_share_a_lock_keep_their_values(queue, clock, names):
    async def flow_function(flow):
        lock = asyncio.Lock()

        async def step(name, value):
            async with lock:
                return await flow.step(name, lambda: value)

        async def branch(name, letter):
            return [await step(name, f"{letter}1"), await step(name, f"{letter}2")]

        values = await asyncio.gather(*map(branch, names, "ab"))
        await flow.sleep("pause", 1)
        return values

    finish(run := Run(queue, flow_function), clock)
    assert run.result() == [["a1", "a2"], ["b1", "b2"]]


@pytest.mark.usefixtures("short_stall")
def test_branches_that_took_turns_may_arrive_in_another_order(queue, clock):
    tools, order = Tools(), ["a", "b"]

    async def flow_function(flow):
        lock = asyncio.Lock()

        async def branch(name):
            async with lock:
                return name, await flow.step(name, tools.call, name)

        values = dict(await asyncio.gather(*map(branch, order)))
        order.reverse()
        await flow.sleep("pause", 1)
        return values

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), tools, run.record.attempts) == ({"a": "a", "b": "b"}, ["a", "b"], 0)


def test_background_task_finds_its_step_after_the_replay_has_passed_a_wait(queue, clock):
    tools = Tools()

    async def flow_function(flow):
        background = asyncio.create_task(tools.chain(flow, "a"))
        await tools.chain(flow, "slow")
        await flow.sleep("first", 1)
        await flow.sleep("second", 1)
        return await background

    finish(run := Run(queue, flow_function), clock)
    assert (run.result(), tools) == (["a"], ["a", "slow"])


@pytest.mark.usefixtures("short_stall")
def test_new_call_of_a_branch_waits_for_the_steps_that_ran_before_it(queue, clock):
    tools, is_replay = Tools(late=[ConnectionError()]), False

    async def flow_function(flow):
        nonlocal is_replay
        has_run_alone, has_called = asyncio.Event(), asyncio.Event()

        async def late():
            if not is_replay:
                await has_run_alone.wait()
            has_called.set()
            await tools.chain(flow, "late")

        background = asyncio.create_task(late())
        await asyncio.gather(tools.chain(flow, "a"), tools.chain(flow, "b"))
        if is_replay:
            await has_called.wait()
        for name in "alone", "alone too", "last":
            await tools.chain(flow, name)
            await asyncio.to_thread(int)  # gives the branch a turn
        is_replay = True
        has_run_alone.set()
        await background

    async def in_stretch(flow):
        await asyncio.gather(tools.chain(flow, "c"), tools.chain(flow, "d"))
        await flow_function(flow)

    record = finish(Run(queue, in_stretch), clock)
    assert (record.state, record.lease_generation, tools.count("late")) == (JobState.COMPLETED, 2, 2)


@pytest.mark.parametrize("waits_for", ["signal", "children"])
@pytest.mark.usefixtures("short_stall")
def test_sibling_may_go_on_while_a_branch_has_yet_to_resume_its_wait(queue, clock, waits_for):
    tools, echo, resumed = Tools(), task("echo", codec=JSON, keeps_result=True)(lambda job: 7), []

    async def flow_function(flow):
        sibling_ended, never = asyncio.Event(), asyncio.Event()

        async def waiter():
            await tools.chain(flow, "a")
            if resumed:
                await sibling_ended.wait()
            try:
                return await (flow.wait("go") if waits_for == "signal" else flow.gather("go", [child(echo)]))
            finally:
                resumed.append(True)

        async def sibling():
            await tools.chain(flow, "b")
            if not resumed:
                await never.wait()
            await tools.chain(flow, "c")
            sibling_ended.set()

        value, _ = await in_task_group(waiter(), sibling())
        await flow.sleep("pause", 1)
        return value

    run = Run(queue, flow_function, echo)
    run.run(tasks=[])
    queue.reschedule(ACME, run.job_id, delay_secs=0)
    status = read_status(queue, run.run(tasks=[]))
    assert (status.is_suspended, [step.state for step in status.steps]) == (
        True,
        ["completed", "completed", "waiting", "completed"],
    )
    run.signal("go", [7])
    finish(run, clock)
    assert (run.result(), tools, run.record.attempts) == ([7], [*"abc"], 0)
    assert [step.name for step in run.steps] == ["call", "call", "go", "call", "pause"]


@pytest.mark.usefixtures("short_stall")
def test_changed_code_after_a_handled_error_is_a_mismatch(queue, clock):
    tools, names = Tools(a=[KeyError()]), ["a", "b"]

    async def flow_function(flow):
        await asyncio.gather(*(tools.chain(flow, name) for name in names), return_exceptions=True)
        await flow.sleep("pause", 1)

    run = Run(queue, flow_function)
    run.run()
    names.append("c")
    clock.advance(1)
    assert ("StepMismatch" in run.run().last_error, tools) == (True, ["a", "b"])


@pytest.mark.parametrize(("waits_at", "expected"), [("first", "new a b newer"), ("last", "a b")])
def test_declarations_around_overlapping_steps(queue, waits_at, expected):
    tools, is_deployed = Tools(), False

    async def flow_function(flow):
        await flow.wait("first")
        if is_deployed and flow.added("new"):
            await tools.chain(flow, "new")
        await asyncio.gather(tools.chain(flow, "a"), tools.chain(flow, "b"))
        if is_deployed and flow.added("newer"):
            await tools.chain(flow, "newer")
        await flow.wait("last")

    run = Run(queue, flow_function)
    if waits_at == "last":
        run.signal("first")
    run.run()
    is_deployed = True
    for name in "first", "last":
        run.signal(name)
        run.run()
    assert (run.record.state, tools) == (JobState.COMPLETED, expected.split())


def test_retry_from_a_step_repeats_those_stored_after_it(queue):
    tools = Tools(end=[Permanent()])

    async def flow_function(flow):
        await asyncio.gather(tools.chain(flow, "slow"), tools.chain(flow, "a"))
        await tools.chain(flow, "end")

    run = Run(queue, flow_function)
    run.run()
    retry_from(queue, ACME, run.job_id, 2)
    run.result()
    assert tools == ["a", "slow", "end", "slow", "end"]


def test_more_overlapping_steps_than_a_page_are_replayed(queue, clock, monkeypatch):
    monkeypatch.setattr("telha_queue.workflows.history.PAGE_STEPS", 3)
    monkeypatch.setattr("telha_queue.workflows.history.MAX_WORKFLOW_BYTES", 0)
    tools, names = Tools(), [*"abcdefgh"]

    async def flow_function(flow):
        await tools.chain(flow, "first", "second")
        await asyncio.gather(*(tools.chain(flow, name) for name in names))
        names.reverse()
        await flow.sleep("pause", 1)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert len(tools) == 10


def test_graceful_stop_stores_the_running_steps_and_begins_no_other(queue, caplog):
    tools, started = Tools(), threading.Barrier(3)

    async def flow_function(flow):
        def until_stop():
            started.wait(TIMEOUT_SECS)
            wait_until(lambda: flow.job._task.limits.is_stopping)

        async def branch(name):
            await flow.step(name, until_stop)
            await tools.chain(flow, name)

        await in_task_group(branch("a"), branch("b"))

    run, worker = Run(queue, flow_function), Worker(queue, tasks=[workflow_task(flow_function)], scope=ACME)
    worker.start()
    started.wait(TIMEOUT_SECS)
    with caplog.at_level(logging.INFO, "telha_queue"):
        assert worker.stop()
    assert "stopped; released 1 jobs" in caplog.text
    assert (run.record.state, run.record.attempts, len(run.steps), tools) == (JobState.PENDING, 0, 2, [])
    run.result()
    assert sorted(tools) == ["a", "b"]


def test_current_flow_is_that_of_the_running_workflow(queue):
    async def callback():
        return await current_flow().step("a", int, "7")

    async def flow_function(flow):
        return current_flow() is flow, await asyncio.create_task(callback())

    assert Run(queue, flow_function).result() == [True, 7]
    with pytest.raises(JobError, match="no async workflow is running"):
        current_flow()


@together
def test_asyncio_logs_errors_but_no_suspension(queue, caplog, together):
    never = asyncio.Event()  # keeps the waiting tasks from being collected

    async def when_cancelled(clean_up):
        try:
            await never.wait()
        finally:
            await clean_up()

    async def flow_function(flow):
        unread = asyncio.create_task(when_cancelled(lambda: Tools(a=[ValueError()]).call("a")))
        await asyncio.gather(when_cancelled(lambda: together(flow.step("clean up", int))), flow.wait("approval"))
        await unread

    assert Run(queue, flow_function).run().state is JobState.PENDING
    gc.collect()
    assert [each.exc_info[0] for each in caplog.records if each.name == "asyncio"] == [ValueError]
