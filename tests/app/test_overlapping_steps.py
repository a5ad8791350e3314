"""Overlapping steps through `App`: live output, restarts, replay mode and each kind of location."""

import asyncio
import threading

import pytest

from telha_queue import Item, JobSpec, current_job
from telha_queue.errors import IdempotencyConflict, JobFailed
from telha_queue.worker import Permanent
from tests.output_events import surviving
from tests.polling import TIMEOUT_SECS, wait_until
from tests.workflows.harness import Calls


def test_steps_overlap_at_every_location(live_app):
    calls = []

    @live_app.workflow
    async def meet(flow, rounds: int) -> list[int]:
        barrier = asyncio.Barrier(3)

        async def arrive(number: int) -> int:
            calls.append(number)
            await barrier.wait()
            return number * rounds

        values = await asyncio.gather(*(flow.step("arrive", arrive, number) for number in range(3)))
        await flow.sleep("pause", 0.01)
        if rounds > 1:
            await flow.restart(meet.spec(rounds - 1))
        return values

    with live_app.worker():
        assert meet.enqueue(2).result(TIMEOUT_SECS) == [0, 1, 2]
    assert sorted(calls) == [0, 0, 1, 1, 2, 2]


@pytest.mark.parametrize("live_app", ["directory"], indirect=True)
def test_cancelling_the_job_cancels_every_running_step(live_app):
    started, cancelled = threading.Semaphore(0), []

    async def hang():
        started.release()
        try:
            await asyncio.Event().wait()
        finally:
            cancelled.append(True)

    @live_app.workflow(on_cancel="interrupt")
    async def stuck(flow):
        background = asyncio.create_task(flow.step("a", hang))
        await flow.step("b", hang)
        await background

    with live_app.worker():
        run = stuck.enqueue()
        assert [started.acquire(timeout=TIMEOUT_SECS) for _ in range(2)] == [True, True]
        run.cancel()
        wait_until(lambda: len(cancelled) == 2)
    assert run.steps() == []


def test_restart_after_a_failed_task_group(app):
    @app.workflow(max_attempts=1)
    async def rounds(flow, left: int) -> str:
        try:
            async with asyncio.TaskGroup() as group:
                group.create_task(flow.step("bad", int, "x"))
                group.create_task(flow.step("good", int, "1"))
        except* ValueError:
            pass
        return await flow.restart(rounds.spec(left - 1)) if left else "done"

    with app.testing():
        assert rounds.enqueue(2).result(0) == "done"


@pytest.mark.quick
def test_output_before_steps_that_have_only_failed_is_emitted_again(app):
    outages = [ConnectionError()]

    def undo():
        if outages:
            raise outages.pop()

    @app.workflow(output=str)
    async def pay(flow):
        await flow.step("open", int)
        flow.job.emit("opened")
        await asyncio.gather(*(flow.step("parse", int, text) for text in "ab"), return_exceptions=True)
        await flow.step("undo", undo)

    with app.testing():
        (run := pay.enqueue()).result(3600)
        assert surviving(run.output()) == ["opened"]


@pytest.mark.quick
@pytest.mark.parametrize("replay", [False, True])
@pytest.mark.parametrize("saves", [(True, True), (True, False, False)])
def test_output_of_another_task_that_a_checkpoint_has_made_final_is_not_repeated(app, replay, saves):
    """The step fails once for each of `saves`. The title is emitted before it begins, and the notes afterwards."""
    left = [*saves]

    @app.workflow(output=str)
    async def report(flow):
        async def load():
            has_begun.set()
            await has_emitted.wait()
            if left:
                if left.pop(0):
                    flow.job.checkpoint(b"%d" % len(left))
                raise ConnectionError

        async def note():
            await has_begun.wait()
            for _ in range(2):
                flow.job.emit("note")
            has_emitted.set()

        has_begun, has_emitted = asyncio.Event(), asyncio.Event()
        flow.job.emit("title")
        noting = asyncio.create_task(note())
        await flow.step("load", load)
        has_begun.set()
        await noting
        flow.job.emit("note")
        await flow.sleep("pause", 1)

    with app.testing(replay=replay):
        (run := report.enqueue()).result(3600)
        assert surviving(run.output()) == ["title", "note", "note", "note"]


@pytest.mark.quick
def test_output_before_a_start_that_has_failed_in_a_branch_is_not_repeated(app):
    calls = Calls(send=[ConnectionError()])

    @app.workflow(output=str)
    async def invite(flow):
        async def start():
            flow.job.emit("starting")
            with pytest.raises(IdempotencyConflict):
                await flow.start("mail", JobSpec("mail", idempotency_key="taken"))

        await asyncio.gather(start())
        await flow.step("send", calls, "send")

    with app.testing():
        app.queue.enqueue(app.scope, "other", idempotency_key="taken")
        (run := invite.enqueue()).result(3600)
        assert surviving(run.output()) == ["starting"]


@pytest.mark.quick
@pytest.mark.parametrize("error", [KeyError, TimeoutError])
def test_output_after_a_step_that_has_saved_a_checkpoint_and_failed_is_emitted_again(app, error):
    calls = Calls(send=[ConnectionError()])

    @app.workflow(output=str)
    async def report(flow):
        async def load():
            flow.job.checkpoint(b"saved")
            if error is KeyError:
                raise error
            await asyncio.Event().wait()

        flow.job.emit("title")
        with pytest.raises(error):
            async with asyncio.timeout(3600 if error is KeyError else 0.1):
                await flow.step("load", load)
        flow.job.emit("after")
        await flow.step("send", calls, "send")

    with app.testing():
        (run := report.enqueue()).result(3600)
        assert surviving(run.output()) == ["title", "after"]


@pytest.mark.quick
def test_output_around_a_gather_whose_error_is_withdrawn_appears_once(app):
    calls = Calls(child=[Permanent()], step=[KeyError()])

    @app.task
    def child(name: str) -> None:
        calls(name)

    @app.workflow(output=str)
    async def report(flow):
        async def gather():
            flow.job.emit("before")
            await flow.gather("children", [child.spec("child")])

        await asyncio.wait([gathering := asyncio.create_task(gather())])
        flow.job.emit("after")
        await asyncio.wait([stepping := asyncio.create_task(flow.step("step", calls, "step"))])
        await asyncio.gather(gathering, stepping)

    with app.testing():
        with pytest.raises(JobFailed):
            (run := report.enqueue()).result(3600)
        run.retry()
        run.result(3600)
        assert surviving(run.output()) == ["before", "after"]


def test_output_of_a_lone_step_is_live_until_a_sibling_begins(app):
    seen = []

    @app.workflow(output=str)
    async def story(flow):
        has_emitted, sibling_stored = asyncio.Event(), asyncio.Event()

        async def first():
            current_job().emit("a")
            seen.append(flow.job._output.mark())
            has_emitted.set()
            await sibling_stored.wait()
            current_job().emit("b")
            if current_job().attempt == 1:
                raise ConnectionError

        async def second():
            await has_emitted.wait()
            flow.job.emit("between")
            await flow.step("second", flow.job.emit, "c")
            sibling_stored.set()

        await asyncio.gather(flow.step("first", first), second())

    with app.testing():
        events = [*story.enqueue().output()]
    assert (seen[0], surviving(events)) == (1, ["between", "c", "a", "b"])
    assert all(isinstance(event, Item) for event in events)


async def _changing_argument(flow):
    await asyncio.gather(flow.step("a", str, flow.job.record.lease_generation), flow.step("b", str))


@pytest.mark.quick
def test_replay_mode_exposes_branches_that_are_not_deterministic(app):
    workflow = app.workflow("branches")(_changing_argument)
    with app.testing(replay=True), pytest.raises(JobFailed, match="ReplayDiffers"):
        workflow.enqueue().result(0)
