"""A failed gather that a retry cannot resume starts afresh, and leaves nothing behind that could mislead the retry."""

import asyncio
from contextlib import suppress
from itertools import count

import pytest

from telha_queue import JobState
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import JobFailed, StorageFull
from telha_queue.model.workflow_rows import RowKeys, Rows
from telha_queue.worker import Permanent
from telha_queue.workflows import ChildFailed
from tests.output_events import surviving
from tests.workflows.harness import Calls

pytestmark = pytest.mark.quick


def declare_child(app, calls):
    @app.task
    def work(name: str) -> str:
        return calls(name)

    return work


@pytest.mark.parametrize("method", ["gather", "first"])
def test_retry_does_not_report_the_children_as_purged(app, method):
    work, reasons = declare_child(app, Calls(bad=[Permanent() for _ in range(3)])), []

    @app.workflow(output=str, max_attempts=3)
    async def report(flow):
        async def children():
            flow.job.emit("starting")
            try:
                await getattr(flow, method)("children", [work.spec("bad")])
            except ChildFailed as error:
                reasons.append(error.dead_reason)
                raise RuntimeError from None

        async def later():
            await asyncio.sleep(0.1)  # sleep: ends after the gather, which suspends the workflow at once
            await flow.step("later", int)

        for error in filter(None, await asyncio.gather(children(), later(), return_exceptions=True)):
            raise error

    with app.testing():
        with pytest.raises(JobFailed, match=r"not_retryable: .*RuntimeError; step 'children' has reached max_attempts"):
            (run := report.enqueue()).result(86_400)
        assert (set(reasons), surviving(run.output())) == ({"not_retryable"}, ["starting"])


def test_gather_does_not_receive_the_results_of_a_deleted_one_with_its_number(app):
    calls = Calls(bad=[Permanent()], step=[KeyError()])
    work = declare_child(app, calls)

    @app.workflow(max_attempts=1)
    async def report(flow):
        async def own():
            async with lock:
                await flow.step("step", calls, "step")
                return await flow.gather("own", [work.spec("own 1"), work.spec("own 2")])

        async def other():
            async with lock:
                return await flow.gather("other", [work.spec("good"), work.spec("bad")])

        lock = asyncio.Lock()
        outcomes = await asyncio.gather(own(), other(), return_exceptions=True)
        for error in (each for each in outcomes if isinstance(each, Exception)):
            raise error
        return outcomes

    with app.testing():
        with pytest.raises(JobFailed):
            (run := report.enqueue()).result(86_400)
        run.retry()
        assert run.result(86_400) == [["own 1", "own 2"], ["good", "bad"]]


def test_new_gather_deletes_results_that_were_left_under_its_number(app):
    work = declare_child(app, Calls())

    @app.workflow
    async def report(flow):
        await flow.sleep("pause", 1)
        return await flow.gather("children", [work.spec("own")])

    with app.testing() as queue:
        run = report.enqueue()
        with queue.transaction() as tx:
            tx.put(STEPS_FAMILY, RowKeys(app.scope.key, run.job_id).result(2, 0), b'"stale"')
        assert (run.result(3600), run.steps()[1].number) == (["own"], 2)


def test_failed_gather_that_a_retry_starts_afresh_leaves_no_results(app):
    """A worker of 0.7.0 would give them to the next gather."""
    calls = Calls(bad=[Permanent()], step=[Permanent()])
    work = declare_child(app, calls)

    @app.workflow
    async def report(flow):
        step = flow.step("step", calls, "step")
        gather = flow.gather("children", [work.spec("good"), work.spec("bad")])
        raise (await asyncio.gather(step, gather, return_exceptions=True))[0]

    with app.testing() as queue:
        with pytest.raises(JobFailed):
            (run := report.enqueue()).result(3600)
        rows = Rows(queue, app.scope, run.job_id)
        assert (sorted(calls), [*rows.scan(rows.prefix + b"r")]) == (["bad", "good", "step"], [])


@pytest.mark.parametrize("fault", ["kill", "full disk"])
@pytest.mark.parametrize("failing_write", range(5, 12))
def test_fault_while_a_failed_gather_is_withdrawn_changes_neither_results_nor_output(
    app, monkeypatch, fault, failing_write
):
    calls, names, writes = Calls(b=[Permanent()], step=[KeyError()]), ["a", "b"], count(1)
    work = declare_child(app, calls)

    @app.workflow(output=str)
    async def report(flow):
        async def children():
            flow.job.emit("starting")
            order = [*names]
            return dict(zip(order, await flow.gather("children", [*map(work.spec, order)]), strict=True))

        async def later():
            await asyncio.sleep(0.05)  # sleep: ends after the gather, which suspends the workflow at once
            await flow.step("step", calls, "step")

        outcomes = await asyncio.gather(children(), later(), return_exceptions=True)
        for error in (each for each in outcomes if isinstance(each, Exception)):
            raise error
        return outcomes[0]

    def transact_with_fault(*args, **kwargs):
        record = queue.find(run.job_id)
        if record.state is JobState.LEASED and next(writes) == failing_write:
            names.reverse()  # as a set does in another process
            if fault == "full disk":
                raise StorageFull("full", outcome="unknown")
            queue.reclaim(record)
        return transact(*args, **kwargs)

    with app.testing() as queue:
        run, transact = report.enqueue(), queue._engine.transact
        monkeypatch.setattr(queue._engine, "transact", transact_with_fault)
        with suppress(JobFailed):
            run.result(86_400)
        if queue.find(run.job_id).state is JobState.DEAD:
            run.retry()
        assert (run.result(86_400), names) == ({"a": "a", "b": "b"}, ["b", "a"])
        assert surviving(run.output()) == ["starting"]
