"""A workflow with `linger_secs` waits in its slot."""

import asyncio
import threading
from datetime import timedelta

import pytest

from telha_queue import AsyncFlow, Flow, JobState
from telha_queue.errors import ConfigError
from telha_queue.render.workflows import listed_wait
from telha_queue.search import JobFilter
from telha_queue.worker import Worker
from telha_queue.worker.lingering import Lingering
from telha_queue.workflows.linger import linger
from telha_queue.workflows.status import read_status
from tests.polling import wait_until
from tests.selection import narrowed

on_directory = pytest.mark.parametrize("live_app", ["directory"], indirect=True)
both_flows = pytest.mark.parametrize("is_async", [False, True], ids=["sync", "async"])


def waiter(app, runs, *, is_async=False, **options):
    """Declare a workflow that returns its signal. `runs` gets a 1 when a run begins, and a 0 when it ends."""

    def talk(flow: Flow) -> int:
        runs.append(1)
        try:
            return flow.wait("go", int)
        finally:
            runs.append(0)

    async def talk_async(flow: AsyncFlow) -> int:
        runs.append(1)
        try:
            return await flow.wait("go", int)
        finally:
            runs.append(0)

    return app.workflow("talk", **{"linger_secs": 600, **options})(talk_async if is_async else talk)


def waiting(handle, steps=1):
    wait_until(lambda: len(handle.steps()) == steps)
    return handle


@both_flows
def test_signal_from_another_worker_causes_no_replay(live_app, is_async):
    talk = waiter(live_app, runs := [], is_async=is_async)
    live_app.task("other")(lambda: None)
    with Worker(live_app.queue, tasks=[talk.task]), live_app.worker(exclude=["talk"]):
        run = waiting(talk.enqueue())
        run.signal("unrelated")
        run.signal("go", 7)
        assert (run.result(30), runs) == (7, [1, 0])


@pytest.mark.quick
@on_directory
def test_timeout_just_before_lingering_causes_no_replay(live_app, monkeypatch):
    def linger_late(replay, step, is_over):
        wait_until(lambda: replay.queue.now_us() >= step.until)
        return linger(replay, step, is_over)

    monkeypatch.setattr("telha_queue.workflows.waits.linger", linger_late)

    @live_app.workflow(linger_secs=60)
    def talk(flow: Flow) -> None:
        return flow.wait("never", timeout_secs=0.1)

    with live_app.worker():
        assert (run := talk.enqueue()).result(30) is None
    assert run.record().lease_generation == 1


@on_directory
def test_waits_do_not_count_toward_the_timeout_which_then_begins_again(live_app):
    seen = []

    @live_app.workflow(linger_secs=timedelta(minutes=1), timeout_secs=3, retries_timeout=False)
    def talk(flow: Flow) -> None:
        flow.sleep("nap", 3.2)
        seen.append(flow.wait("never", timeout_secs=0.01))
        flow.job.lost.wait(30)

    with live_app.worker():
        run = talk.enqueue()
        job = live_app.queue.wait(run.scope, run.job_id, 30)
    assert (seen, job.lease_generation, "ran longer than 3 s" in job.last_error) == ([None], 1, True)


@on_directory
@both_flows
@pytest.mark.parametrize("end", ["time", "stop", "idle", "recycle", "cancel"])
def test_it_leaves_its_slot_without_using_an_attempt(live_app, end, is_async):
    talk = waiter(live_app, runs := [], is_async=is_async, linger_secs=0.2 if end == "time" else 600)
    with live_app.worker(grace_secs=600) as worker:
        run = waiting(talk.enqueue())
        actions = {"stop": worker.stop, "idle": worker.wait_idle, "cancel": run.cancel, "time": lambda: None}
        actions.get(end, lambda: worker._slots.limit_leases(0))()
        wait_until(lambda: runs == [1, 0])
    if end == "cancel":
        run.retry()
    assert (run.record().state, run.record().attempts) == (JobState.PENDING, 0)
    with live_app.worker():
        run.signal("go", 7)
        assert run.result(30) == 7


@on_directory
@pytest.mark.parametrize(
    ("slots", "options", "lingering"),
    [(1, {}, 0), (2, {}, 1), (5, {}, 2), (8, {"concurrency": 3}, 1), (8, {"max_attempts": 1}, 0)],
)
def test_how_many_linger(live_app, slots, options, lingering):
    talk = waiter(live_app, [], **options)
    with live_app.worker(concurrency=slots):
        handles = [waiting(talk.enqueue()) for _ in range(4)]
        assert sum(each.record().state is JobState.LEASED for each in handles) == lingering
        for number, each in enumerate(handles):
            each.signal("go", number)
        assert [each.result(30) for each in handles] == [0, 1, 2, 3]


@pytest.mark.parametrize("prefetch", ["auto", 2])
def test_signal_arrives_while_other_jobs_fill_the_remaining_slots(live_app, prefetch, monkeypatch):
    monkeypatch.setattr("telha_queue.worker.leasing.poller._SPARE_POLL_SECS", 600)
    talk, started, done = waiter(live_app, runs := []), threading.Event(), threading.Event()
    block = live_app.task("block")(lambda: started.set() or done.wait(60))
    with live_app.worker(concurrency=2, prefetch=prefetch):
        block.enqueue()
        started.wait(30)
        try:
            (run := waiting(talk.enqueue())).signal("go", 7)
            assert (run.result(20), runs) == (7, [1, 0])
        finally:
            done.set()


@pytest.mark.quick
def test_operators_see_what_it_waits_for(live_app):
    talk, queue = waiter(live_app, []), live_app.queue
    nap = live_app.workflow("nap", linger_secs=600)(lambda flow, secs: flow.sleep("nap", secs))
    with live_app.worker():
        jobs = [waiting(each).record() for each in (talk.enqueue(), nap.enqueue(500), nap.enqueue(700))]
        assert [job.state for job in jobs] == [JobState.LEASED, JobState.LEASED, JobState.PENDING]
        assert [read_status(queue, job).activity[:12] for job in jobs] == ["waits for si", *["sleeps until"] * 2]
        notes = [listed_wait(queue, job, queue.now_us()) for job in jobs]
        assert (notes[0], notes[1][:8], notes[2]) == ("waits for signal go", "wakes in", "")
        assert [job.job_id for job in queue.search(JobFilter(signal="go")).jobs] == [jobs[0].job_id]


@pytest.mark.quick
@on_directory
@pytest.mark.parametrize("event", ["timeout", "error", "second wait", "reminder"])
def test_what_a_suspension_would_have_forestalled_changes_no_result(live_app, event):
    interventions = []

    @live_app.workflow(linger_secs=600)
    async def talk(flow: AsyncFlow) -> int:
        async def intervene(timeout):
            if not interventions:
                await asyncio.to_thread(wait_until, lambda: flow._replay.is_lingering)
                interventions.append(event)
                if event == "error":
                    raise ValueError
                if event == "timeout":
                    timeout.reschedule(0)
                else:
                    await (flow.step("remind", int) if event == "reminder" else flow.sleep("nap", 0))

        try:
            async with asyncio.timeout(None) as timeout:
                return (await asyncio.gather(flow.wait("go", int), intervene(timeout)))[0]
        except TimeoutError:
            return await flow.step("give up", int)

    with live_app.worker():
        run = talk.enqueue()
        wait_until(lambda: interventions and run.record().state is JobState.PENDING)
        run.signal("go", 7)
        assert run.result(30) == 7
    assert [step.name for step in run.steps()] == ["go"]
    assert "failed" not in {each.transition for each in run.record().events}


@pytest.mark.quick
@on_directory
@pytest.mark.parametrize("rule", narrowed(["running", "rate", "pause"], "running"))
def test_endless_short_waits_yield_to(live_app, rule):
    @live_app.workflow("tick", linger_secs=0.5)
    def tick(flow: Flow) -> None:
        flow.sleep("nap", 0.1)
        flow.restart(tick.spec())

    with live_app.worker():
        wait_until((run := tick.enqueue()).steps)
        if rule == "pause":
            live_app.queue.pause(kind="tick")
            wait_until(lambda: run.record().state is JobState.PENDING)
        elif rule == "rate":
            live_app.queue.set_limit("slow", kinds="tick", rate=(1, 600))
            wait_until(lambda: run.record().state is JobState.PENDING)
        else:
            live_app.queue.set_limit("one", kinds="tick", running=1)
            wait_until(tick.enqueue().steps)


@pytest.mark.quick
@on_directory
def test_one_wait_risks_only_one_crash(live_app):
    run, queue = waiter(live_app, []).enqueue(), live_app.queue
    queue.reclaim(queue.lease_next(run.scope, worker_id="killed"))
    queue.reschedule(run.scope, run.job_id, delay_secs=0)
    with live_app.worker():
        assert waiting(run).record().state is JobState.PENDING


@pytest.mark.quick
@on_directory
def test_step_that_is_cancelled_behind_a_lingering_wait_suspends_the_workflow(live_app, monkeypatch):
    def after_both_calls(lingering, job):
        wait_until(lambda: len(job._workflow.calls) == 2)
        return place(lingering, job)

    place = Lingering.place
    monkeypatch.setattr(Lingering, "place", after_both_calls)

    @live_app.workflow(linger_secs=600)
    async def talk(flow: AsyncFlow) -> None:
        async def cancel_a_step():
            step = asyncio.create_task(flow.step("late", int))
            await asyncio.to_thread(wait_until, lambda: flow._replay.is_lingering)
            step.cancel()

        branch = asyncio.create_task(cancel_a_step())
        await flow.wait("go")
        await branch

    with live_app.worker():
        run = waiting(talk.enqueue())
        wait_until(lambda: run.record().state is JobState.PENDING)


@pytest.mark.quick
def test_nothing_lingers_in_a_test(app):
    talk = waiter(app, runs := [])
    with app.testing() as queue:
        run = talk.enqueue()
        queue.advance(1)
        run.signal("go", 7)
        assert (run.result(1), runs) == (7, [1, 0, 1, 0])


@pytest.mark.quick
@pytest.mark.parametrize("secs", [-1, 3601, True, "5", None, float("nan")])
def test_invalid_time(app, secs):
    with pytest.raises(ConfigError, match="linger_secs must be from 0 to 3,600"):
        app.workflow(linger_secs=secs)
