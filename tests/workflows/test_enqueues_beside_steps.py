"""While a timer is pending, `start` and `defer` do not wait for the running steps, and do not disturb them."""

import asyncio
from contextlib import contextmanager, suppress

import pytest

from telha_queue import App, JobSpec, JobState
from telha_queue.errors import IdempotencyConflict, StorageError
from telha_queue.testing import run_due
from telha_queue.worker import task
from telha_queue.workflows.replay import Replay
from telha_queue.workflows.status import read_status
from tests.output_events import surviving
from tests.workflows.harness import (
    ACME,
    SECS,
    Calls,
    Run,
    checked_after_a_sleep,
    child,
    finish,
    pass_turns,
    racing_a_sleep,
    watched_by_a_sibling,
    with_anyio,
    with_timeout,
    workflow_task,
)

pytestmark = pytest.mark.quick

MAIL = JobSpec("mail")


async def beside(flow, function, foreground):
    """Await `foreground()` while a step runs, which is given an event that is set afterwards."""
    has_begun, has_ended = asyncio.Event(), asyncio.Event()

    async def slow():
        has_begun.set()
        await function(has_ended)

    background = asyncio.create_task(flow.step("slow", slow))
    await flow.step("first", has_begun.wait)
    try:
        return await foreground()
    finally:
        has_ended.set()
        await background


@pytest.mark.parametrize("method", ["start", "defer"])
@pytest.mark.parametrize(
    "wrap", [with_timeout, asyncio.wait_for, with_anyio, watched_by_a_sibling, racing_a_sleep, checked_after_a_sleep]
)
def test_job_is_enqueued_once_while_a_step_runs(queue, clock, method, wrap):
    ids = []

    async def flow_function(flow):
        ids.append(await beside(flow, asyncio.Event.wait, lambda: wrap(getattr(flow, method)("mail", MAIL), SECS)))
        await flow.sleep("pause", 1)

    assert finish(run := Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert [step.name for step in run.steps] == ["first", "mail", "slow", "pause"]
    assert ids == [job.job_id for job in queue.list(ACME, kinds="mail")] * 2


def test_start_waits_for_the_running_steps_if_no_timer_is_pending(queue):
    async def flow_function(flow):
        await beside(flow, lambda _: pass_turns(2000), lambda: flow.start("mail", MAIL))

    (run := Run(queue, flow_function)).result()
    assert [step.name for step in run.steps] == ["first", "slow", "mail"]


def test_start_does_not_run_after_a_transient_error(queue):
    async def flow_function(flow):
        async def fail():
            raise ConnectionError

        async def start():
            await flow.step("fetch", pass_turns, 50)
            await with_timeout(flow.start("mail", MAIL), SECS)

        await asyncio.gather(flow.step("fail", fail), flow.step("slow", pass_turns, 2000), start())

    assert "ConnectionError" in Run(queue, flow_function).run().last_error
    assert not queue.list(ACME, kinds="mail")


def test_deadline_interrupts_a_hung_step_whose_siblings_start_jobs(queue, expire):
    async def flow_function(flow):
        waits = [pass_turns(10), asyncio.Event().wait()]
        pending = {asyncio.create_task(flow.step("work", lambda at: waits[at], at)) for at in range(2)}
        with suppress(TimeoutError):
            async with asyncio.timeout(SECS):
                while pending:
                    _, pending = await asyncio.wait(pending, return_when=asyncio.FIRST_COMPLETED)
                    await flow.start("mail", MAIL)
                    expire()
        return [each.cancel() for each in pending]

    assert (Run(queue, flow_function).result(), len(queue.list(ACME, kinds="mail"))) == ([True], 1)


@pytest.mark.parametrize("method", ["start", "defer"])
def test_full_backlog_suspends_the_workflow_once_the_running_steps_are_stored(queue, clock, method):
    calls = Calls()

    async def flow_function(flow):
        async def slow(_):
            await is_enqueuing.wait()
            await pass_turns(5000)
            calls("slow")

        async def enqueue():
            await asyncio.sleep(0.001)  # sleep: an event, which the enqueue would store
            is_enqueuing.set()
            await with_timeout(getattr(flow, method)("mail", MAIL), SECS)

        is_enqueuing = asyncio.Event()
        await beside(flow, slow, enqueue)

    queue.set_limit("few", kinds="mail", waiting=1)
    queue.enqueue(ACME, "mail")
    run = Run(queue, flow_function)
    assert read_status(queue, run.run()).activity == "waits for room in the backlog"
    assert [(step.name, len(step.events)) for step in run.steps] == [("first", 0), ("slow", 1), ("mail", 0)]
    run_due(queue, [task("mail")(id)])
    clock.advance(10)
    assert (run.run().state, calls, len(queue.list(ACME, kinds="mail"))) == (JobState.COMPLETED, ["slow"], 2)


@pytest.fixture(params=["lost write", "lost reply", "lost second write"])
def outage(request, monkeypatch):
    """Make the first call of the step "mail" fail."""
    errors, writing, end = [StorageError("the connection was lost")], Replay.writing, Replay.end

    def fail_if(fault):
        if fault == request.param and errors:
            raise errors.pop()

    @contextmanager
    def failing_writing(replay, **options):
        fail_if("lost write")
        with writing(replay, **options) as tx:
            yield tx
        fail_if("lost reply")

    def failing_end(replay, *arguments, **fields):
        fail_if("lost second write")
        return end(replay, *arguments, **fields)

    monkeypatch.setattr(Replay, "writing", failing_writing)
    monkeypatch.setattr(Replay, "end", failing_end)


@pytest.mark.parametrize("method", ["start", "defer"])
@pytest.mark.parametrize("is_slow_stored", [True, False])
@pytest.mark.usefixtures("outage")
def test_outage_repeats_neither_the_job_nor_a_step_and_keeps_the_order(queue, clock, method, is_slow_stored):
    calls, orders = Calls(slow=[] if is_slow_stored else [ConnectionError()]), []

    async def flow_function(flow):
        async def slow():
            await pass_turns(5000)
            calls("slow")

        async def noted(name, awaitable):
            await awaitable
            orders[-1].append(name)

        orders.append([])
        async with asyncio.timeout(3600):
            await asyncio.sleep(0.001 if len(orders) == 1 else 3000)  # sleep: a replay must find this event stored
            await asyncio.gather(
                noted("slow", flow.step("slow", slow)), noted("mail", getattr(flow, method)("mail", MAIL))
            )
        await flow.sleep("pause", 1)

    run = Run(queue, flow_function)
    assert "the connection was lost" in run.run().last_error
    if not is_slow_stored and not any(step.events for step in run.steps):
        orders.clear()  # nothing was stored, so the retry sleeps again
    assert finish(run, clock).state is JobState.COMPLETED
    assert (len(queue.list(ACME, kinds="mail")), len(calls)) == (1, 1 if is_slow_stored else 2)
    assert orders[-1] == orders[-2]


@pytest.mark.usefixtures("outage")
def test_interrupted_start_resumes_after_the_steps_that_were_stored_before_it(queue, clock):
    """The call is made at once, but no timer is pending, so it waits for the step."""
    orders = []

    async def flow_function(flow):
        async def first():
            await flow.step("first", int)
            orders[-1].append("first")

        async def start():
            await flow.start("mail", MAIL)
            orders[-1].append("mail")

        orders.append([])
        await asyncio.gather(first(), start())
        await flow.sleep("pause", 1)

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert orders[1:] == [["first", "mail"]] * 2


@pytest.mark.usefixtures("outage")
def test_outage_loses_no_output_that_equals_an_earlier_item():
    app = App("unused")

    @app.workflow(output=str)
    async def report(flow) -> None:
        async def start():
            flow.job.emit("tick")
            await with_timeout(flow.start("mail", MAIL), SECS)
            flow.job.emit("tick")

        await beside(flow, lambda _: pass_turns(5000), start)

    with app.testing():
        (handle := report.enqueue()).result(86_400)
        assert surviving(handle.output()) == ["tick", "tick"]


@pytest.mark.parametrize("call", ["start", "restart"])
def test_timeout_is_paused_while_a_call_does_wait_for_the_step_of_another_task(queue, expire, call):
    has_waited = []

    async def flow_function(flow):
        async def slow():
            await pass_turns(5000)
            expire()
            await pass_turns(100)
            has_waited.append(True)

        if not has_waited:
            waiting = flow.start("mail", MAIL) if call == "start" else flow.restart(child(workflow_task(flow_function)))
            await asyncio.gather(flow.step("slow", slow), with_timeout(waiting, SECS))

    queue.set_limit("none", kinds="mail", waiting=1)
    queue.enqueue(ACME, "mail")
    record = Run(queue, flow_function).run()
    assert record.last_error is None
    if call == "start":
        assert read_status(queue, record).activity == "waits for room in the backlog"
    else:
        assert record.state is JobState.COMPLETED


def test_conflict_is_raised_and_replayed(queue, clock):
    async def flow_function(flow):
        async def start():
            with pytest.raises(IdempotencyConflict):
                await with_timeout(flow.start("mail", JobSpec("other", idempotency_key="taken")), SECS)
            await with_timeout(flow.start("mail", MAIL), SECS)

        await beside(flow, asyncio.Event.wait, start)
        await flow.sleep("pause", 1)

    queue.enqueue(ACME, "holder", idempotency_key="taken")
    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert len(queue.list(ACME, kinds="mail")) == 1


@pytest.mark.parametrize("is_saved_first", [False, True])
def test_running_step_keeps_its_checkpoint(queue, clock, is_saved_first):
    found = []

    async def flow_function(flow):
        async def load():
            found.append(flow.job.durable_continuation)
            if len(found) == 1:
                if is_saved_first:
                    flow.job.checkpoint(b"first")
                has_begun.set()
                await has_started.wait()
                found.append(flow.job.durable_continuation)
                flow.job.checkpoint(b"second")
                raise ConnectionError

        has_begun, has_started = asyncio.Event(), asyncio.Event()
        loading = asyncio.create_task(flow.step("load", load))
        if not found:
            await has_begun.wait()
        await with_timeout(flow.start("mail", MAIL), SECS)
        has_started.set()
        await loading
        found.append(await flow.step("next", lambda: flow.job.durable_continuation))

    assert finish(Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert found[2:] == [b"second", None]


@pytest.mark.parametrize("is_saved_first", [False, True])
def test_output_beside_a_step_with_a_checkpoint_is_neither_lost_nor_repeated(is_saved_first):
    app, calls = App("unused"), Calls(write=[ConnectionError()], next=[ConnectionError()])

    @app.workflow(output=str)
    async def report(flow) -> None:
        async def write():
            if not calls:
                flow.job.emit("text")
                await pass_turns(0 if is_saved_first else 2000)
                flow.job.checkpoint(b"saved")
                has_begun.set()
                await pass_turns(2000)
            calls("write")

        has_begun = asyncio.Event()
        writing = asyncio.create_task(flow.step("write", write))
        if is_saved_first:
            await asyncio.wait([writing, asyncio.create_task(has_begun.wait())], return_when=asyncio.FIRST_COMPLETED)
            has_begun.set()
        flow.job.emit("before")
        await with_timeout(flow.start("mail", MAIL), SECS)
        flow.job.emit("after")
        await writing
        await flow.step("next", calls, "next")

    with app.testing():
        (handle := report.enqueue()).result(86_400)
        assert sorted(surviving(handle.output())) == ["after", "before", "text"]


def test_conflict_before_a_crash_does_not_overwrite_a_later_step(queue, clock):
    crashes = [SystemExit()]  # like a crash, it stores nothing more

    async def flow_function(flow):
        async def start():
            with suppress(IdempotencyConflict):
                await with_timeout(flow.start("mail", JobSpec("other", idempotency_key="taken")), SECS)
            if crashes:
                raise crashes.pop()

        slow = asyncio.create_task(flow.step("slow", pass_turns, 5000))
        await pass_turns(100)
        await start()
        await slow
        await flow.step("next", int)

    queue.enqueue(ACME, "holder", idempotency_key="taken")
    assert finish(run := Run(queue, flow_function), clock).state is JobState.COMPLETED
    assert [step.name for step in run.steps] == ["mail", "slow", "next"]
