"""A durable checkpoint belongs to the step that saves it."""

import asyncio
import logging
from contextlib import suppress

import pytest

from telha_queue import App, current_job
from telha_queue._internal.warn_once import WarnOnce
from telha_queue.transaction import checkpoint_hooks
from telha_queue.worker import Permanent, Released
from telha_queue.workflows import checkpoints, retry_from
from tests.workflows.harness import ACME, Run


def save_directly(job):
    job.checkpoint(b"saved", durable=True)


def save_in_a_full_transaction(job):
    with job.queue.transaction() as tx:
        tx.checkpoint(job.record, b"saved", durable=True)
        for number in range(1000):
            tx.put("rows", b"%d" % number, b"")


class Loader(list):
    """A step that records the checkpoint it finds, saves one, and raises the next of `errors`."""

    def __init__(self, *errors, save=save_directly):
        super().__init__()
        self.errors, self.save = [*errors], save

    def __call__(self, job):
        self.append(job.durable_continuation)
        self.save(job)
        if self.errors and (error := self.errors.pop(0)):
            raise error


@pytest.mark.parametrize("save", [save_directly, save_in_a_full_transaction])
@pytest.mark.parametrize("error", [ConnectionError, Released])
def test_only_its_own_step_finds_a_checkpoint(queue, clock, save, error):
    load = Loader(None, error(), save=save)
    run = Run(queue, lambda flow: [flow.step("load", load, flow.job) for _ in range(3)])
    run.run()
    clock.advance(10)
    run.result()
    assert load == [None, None, b"saved", None]
    assert all(job_id != run.job_id for job_id, _ in checkpoint_hooks)


@pytest.mark.parametrize("from_step", [1, 2])
def test_retry_from_a_step_hides_the_checkpoint_from_all_later_attempts(queue, from_step):
    load = Loader(Permanent(), Permanent())
    run = Run(queue, lambda flow: [flow.step("open", int), flow.step("load", load, flow.job)])
    run.run()
    load.save = id
    retry_from(queue, ACME, run.job_id, from_step)
    assert run.run().durable_continuation == b"saved"
    run.retry()
    run.result()
    assert load == [None] * 3


@pytest.mark.quick
def test_checkpoint_from_between_steps_stays_visible(queue, clock):
    load, read = Loader(Permanent()), Loader(save=id)

    def function(flow):
        with suppress(Permanent):
            flow.step("load", load, flow.job)
        save_directly(flow.job)
        flow.sleep("pause", 1)
        return [flow.step("read", read, flow.job) for _ in range(2)]

    run = Run(queue, function)
    run.run()
    clock.advance(1)
    run.result()
    assert read == [b"saved"] * 2


@pytest.mark.quick
def test_workflow_can_read_the_checkpoint_of_its_unfinished_step(queue):
    load, seen = Loader(Permanent()), []
    run = Run(queue, lambda flow: [seen.append(flow.job.durable_continuation), flow.step("load", load, flow.job)])
    run.run()
    run.retry()
    run.result()
    assert seen == [None, b"saved"]


@pytest.mark.parametrize(("rounds", "reads", "warnings"), [(3, True, 1), (3, False, 0), (1, True, 0)])
def test_asking_for_a_hidden_checkpoint_warns_once(queue, clock, caplog, monkeypatch, rounds, reads, warnings):
    monkeypatch.setattr(checkpoints, "_warnings", WarnOnce(logging.getLogger("telha_queue.worker")))
    poll = Loader(Released()) if reads else save_directly
    run = Run(queue, lambda flow: [(flow.step("poll", poll, flow.job), flow.sleep("pause", 1)) for _ in range(rounds)])
    for _ in range(rounds + 1):
        run.run()
        clock.advance(10)
    run.result()
    assert caplog.text.count("the checkpoint belongs to an earlier step") == warnings


@pytest.mark.quick
def test_step_that_replaces_a_failed_one_does_not_find_its_checkpoint(queue):
    load = Loader(Permanent())
    run = Run(queue, lambda flow: flow.step("old", load, flow.job))
    assert run.run().durable_continuation == b"saved"
    run.function = lambda flow: flow.step("new", load, flow.job)
    run.retry()
    run.result()
    assert load == [None, None]


def run_unordered(function):
    """Run a workflow whose branches are all matched by name and arguments, with its automatic retries."""
    app = App("unused")
    workflow = app.workflow("branches", unordered_branches=True)(function)
    with app.testing():
        workflow.enqueue().result(3600)


@pytest.mark.parametrize("save", [save_directly, save_in_a_full_transaction])
@pytest.mark.parametrize("error", [ConnectionError, ValueError, Released])
def test_lone_step_of_a_branch_finds_its_checkpoint_and_an_equal_later_one_does_not(save, error):
    load = Loader(None, error(), save=save)

    async def function(flow):
        async def branch():
            for _ in range(3):
                await flow.step("load", load, flow.job)

        await asyncio.gather(branch())

    run_unordered(function)
    assert load == [None, None, b"saved", None]


@pytest.mark.parametrize("error", [ConnectionError, ValueError])
@pytest.mark.parametrize("is_reversed", [False, True])
def test_checkpoint_follows_its_step_when_siblings_take_turns(error, is_reversed):
    loaders, order = {"a": Loader(error()), "b": Loader(save=id)}, ["a", "b"]

    async def function(flow):
        lock = asyncio.Lock()

        async def branch(name):
            async with lock:
                await flow.step("load", lambda name: loaders[name](current_job()), name)

        branches = [*map(branch, order)]
        if is_reversed:
            order.reverse()
        for error in filter(None, await asyncio.gather(*branches, return_exceptions=True)):
            raise error

    run_unordered(function)
    assert loaders == {"a": [None, b"saved"], "b": [None]}


def test_checkpoint_of_a_stored_overlapping_step_stays_hidden_in_later_attempts():
    load, outage = Loader(ConnectionError()), Loader(ConnectionError(), save=id)

    async def function(flow):
        async def branch():
            await flow.step("load", load, flow.job)
            await flow.step("outage", outage, flow.job)
            await flow.step("load", load, flow.job)

        await asyncio.gather(branch())

    run_unordered(function)
    assert (load, outage) == ([None, b"saved", None], [None, None])


@pytest.mark.parametrize("order", ["ab", "ba"])
def test_sibling_that_runs_beside_the_owner_does_not_find_its_checkpoint(order):
    load, seen = Loader(ConnectionError()), []

    async def function(flow):
        both = asyncio.Barrier(2)

        async def work(name):
            if not load:
                load(flow.job)
            await both.wait()
            seen.append(flow.job.durable_continuation)
            await both.wait()

        await asyncio.gather(*(flow.step("work", work, name) for name in (order if load else "a")))

    run_unordered(function)
    assert seen == [None, None]


def test_tool_of_an_agent_finds_its_checkpoint():
    pydantic_ai = pytest.importorskip("pydantic_ai")
    from telha_queue.contrib.pydantic_ai import TelhaDurability

    app, load = App("unused"), Loader(ConnectionError())

    def copy() -> None:
        load(current_job())

    agent = pydantic_ai.Agent("test", name="copier", tools=[copy], capabilities=[TelhaDurability()])

    @app.workflow
    async def export(flow):
        for _ in range(2):
            await agent.run("Copy the pages")

    with app.testing():
        export.enqueue().result(3600)
    assert load == [None, b"saved", None]
