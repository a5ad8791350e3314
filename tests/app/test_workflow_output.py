"""A workflow's output is the same however often it is interrupted."""

import asyncio

import pytest

from telha_queue import current_job
from telha_queue.worker import Permanent
from tests.output_events import surviving

pytestmark = pytest.mark.quick


def say(text, error=None):
    current_job().emit(text)
    if error is not None and current_job().attempt == 1:
        raise error


@pytest.mark.parametrize("replay", [False, True])
def test_failed_steps_are_retracted_and_nothing_repeats(app, replay):
    @app.workflow(output=str)
    def story(flow):
        say("a")
        flow.step("retried", say, "b", ConnectionError())
        say("c")
        try:
            flow.step("handled", say, "x", KeyError())
        except KeyError:
            say("d")
        flow.step("retried", say, "e", ConnectionError())
        try:
            say("f")
            flow.sleep("pause", 5)
        finally:
            say("g")

    with app.testing(replay=replay):
        run = story.enqueue()
        assert surviving(run.output()) == [item.value for item in run.output()] == [*"abcdefg"]


def test_retry_from_a_step_retracts_its_output(app):
    texts = iter("abcd")

    @app.workflow(output=str)
    async def story(flow):
        for name in "first", "second":
            say(name)
            await flow.step(name, lambda: say(next(texts)))
        raise Permanent

    with app.testing():
        events = [*(run := story.enqueue()).output()]
        run.retry(from_step="second")
        assert surviving([*events, *run.output(events[-1].position)]) == ["first", "a", "second", "c"]


def test_step_resumes_from_its_checkpoint(app):
    def chapters():
        if current_job().durable_continuation is None:
            say("b")
            current_job().checkpoint(b"b", durable=True)
        say("c", ConnectionError())

    @app.workflow(output=str)
    def story(flow):
        say("a")
        flow.step("chapters", chapters)
        say("d")
        flow.job.checkpoint(b"between steps", durable=True)
        say("e")
        flow.step("retried", say, "f", ConnectionError())
        raise Permanent

    with app.testing():
        run = story.enqueue()
        assert surviving(run.output()) == [*"abcdef"]
        run.retry(from_step=1)
        assert surviving(run.output()) == [*"abcdef"]


def test_task_that_a_failed_step_left_running_cannot_emit(app):
    @app.workflow(output=str)
    async def story(flow):
        resumed, tasks = asyncio.Event(), []

        async def straggle():
            await resumed.wait()
            say("late")

        async def ask():
            tasks.append(asyncio.create_task(straggle()))
            raise KeyError

        try:
            await flow.step("ask", ask)
        except KeyError:
            resumed.set()
            await tasks[0]
            say("fallback")

    with app.testing():
        assert surviving(story.enqueue().output()) == ["fallback"]


def test_removing_a_waiting_step_repeats_nothing(app):
    @app.workflow(output=str)
    def story(flow):
        say("a")
        flow.removed("pause") if is_deployed else flow.sleep("pause", 5)
        flow.step("retried", say, "b", ConnectionError())

    with app.testing() as queue:
        is_deployed, run = False, story.enqueue()
        queue.run_due()
        is_deployed = True
        assert surviving(run.output()) == ["a", "b"]
