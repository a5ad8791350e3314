"""Async steps and blocks of `completing` share commits. Each returns once it is durable, and raises its own error."""

import asyncio
import threading
from contextlib import closing
from dataclasses import dataclass
from typing import Annotated

import pytest
from pydantic import AfterValidator

from telha_queue import App, AsyncFlow, JobState, current_job
from telha_queue.errors import InvalidArgument, LeaseConflict, StorageError
from telha_queue.facade import combining, shared_commits
from telha_queue.output import last_position
from telha_queue.workflows import read_steps
from telha_queue.workflows.step_values import is_small_data
from tests.polling import TIMEOUT_SECS, wait_until

JOBS = 4


class Gate:
    """Holds back the shared writes, and records the number of transactions in each that commits."""

    def __init__(self, monkeypatch):
        self.sizes, self._inboxes, self._is_open = [], [], threading.Event()
        serve, commit = combining._Writer.serve, shared_commits._commit

        def serve_when_open(writer, inbox):
            self._inboxes.append(inbox)
            self._is_open.wait(TIMEOUT_SECS)
            serve(writer, inbox)

        def counting(queue, work):
            result = commit(queue, work)
            self.sizes.append(len(work.changes))
            return result

        monkeypatch.setattr(combining._Writer, "serve", serve_when_open)
        monkeypatch.setattr(shared_commits, "_commit", counting)
        self.open = self._is_open.set

    def wait_for(self, count):
        wait_until(lambda: self._inboxes and len(self._inboxes[0].requests) == count)


@pytest.fixture
def gate(monkeypatch):
    return Gate(monkeypatch)


async def double(number: int) -> int:
    return 2 * number


def cancel(app, handle):
    app.queue.cancel(handle.scope, handle.job_id)


@pytest.mark.parametrize("has_lost_one", [False, True])
def test_steps_share_a_commit(live_app, gate, has_lost_one):
    returned = []

    @live_app.workflow
    async def work(flow: AsyncFlow, number: int) -> int:
        returned.append(value := await flow.step("double", double, number))
        return value

    handles = [work.enqueue(number) for number in range(JOBS)]
    with live_app.worker():
        gate.wait_for(JOBS)
        assert returned == []
        if has_lost_one:
            cancel(live_app, handles.pop())
        gate.open()
        assert [handle.result(TIMEOUT_SECS) for handle in handles] == sorted(returned) == [0, 2, 4, 6][: len(handles)]
    assert sum(gate.sizes) == len(handles)
    assert has_lost_one or gate.sizes == [JOBS]


@pytest.mark.quick
def test_step_whose_shared_commit_has_an_unknown_outcome_runs_once(app, monkeypatch):
    def lose_reply(*arguments, commit=shared_commits._commit):
        lost.append(commit(*arguments))
        raise StorageError("the reply was lost", outcome="unknown")

    async def count() -> int:
        calls.append(None)
        return len(calls)

    @app.workflow
    async def work(flow: AsyncFlow) -> list[int]:
        return [await flow.step("count", count), *await asyncio.gather(flow.step("again", count))]

    calls, lost = [], []
    monkeypatch.setattr(shared_commits, "_commit", lose_reply)
    with app.testing():
        handle = work.enqueue()
        assert (handle.result(TIMEOUT_SECS), len(lost), handle.record().lease_generation) == ([1, 2], 2, 1)
        assert [step.name for step in read_steps(app.queue, handle.scope, handle.job_id)] == ["count", "again"]


@pytest.mark.quick
def test_value_that_calls_the_application_is_encoded_in_a_thread(app):
    def note(value):
        threads.append(threading.current_thread())
        return value

    async def validated() -> Annotated[int, AfterValidator(note)]:
        return 1

    @app.workflow
    async def work(flow: AsyncFlow) -> bool:
        await flow.step("step", validated)
        return threads[0] is not threading.current_thread()

    threads = []
    with app.testing():
        assert work.enqueue().result(TIMEOUT_SECS)


@pytest.mark.quick
def test_only_small_data_is_encoded_on_the_loop():
    @dataclass
    class Page:
        rows: object

    cycle = []
    cycle.append(cycle)
    assert all(map(is_small_data, [None, "x" * 5000, {"a": [1, (2.0, JobState.DEAD)]}, Page([Page(1)])]))
    assert not any(map(is_small_data, [[0] * 2000, [[0] * 50] * 50, Page(iter([])), {"a": range(1)}, cycle]))


def declare_chain(app, before=lambda job: None):
    """Return a task that completes with a follow-up job, and what each of its blocks has returned or raised."""
    outcomes = {}

    @app.task(output=str)
    async def work(number: int) -> int:
        before(job := current_job())
        try:
            async with job.completing(value=number) as tx:
                tx.enqueue(job.scope, "next", b"%d" % number)
        except LeaseConflict as error:
            outcomes[number] = type(error)
            raise
        with pytest.raises(InvalidArgument, match="only inside"):
            tx.enqueue(job.scope, "late")
        outcomes[number] = tx.jobs[0].state, tx.jobs[1].payload

    return work, outcomes


@pytest.mark.parametrize("has_lost_one", [False, True])
def test_blocks_share_a_commit(live_app, gate, has_lost_one):
    work, outcomes = declare_chain(live_app)
    handles = [work.enqueue(number) for number in range(JOBS)]
    expected = {number: (JobState.COMPLETED, b"%d" % number) for number in range(JOBS)}
    with live_app.worker():
        gate.wait_for(JOBS)
        assert outcomes == {}
        if has_lost_one:
            cancel(live_app, handles.pop())
            expected[JOBS - 1] = LeaseConflict
        gate.open()
        wait_until(lambda: len(outcomes) == JOBS)
    assert (outcomes, len(live_app.queue.list(live_app.scope, kinds="next"))) == (expected, len(handles))
    assert [handle.result(0) for handle in handles] == [*range(len(handles))]
    assert has_lost_one or gate.sizes == [JOBS]


@pytest.mark.parametrize("report", ["progress", "output"])
def test_buffered_reports_precede_a_block(live_app, report):
    work, _ = declare_chain(live_app, lambda job: job.emit("word") if report == "output" else job.progress(0.5))
    with live_app.worker():
        (handle := work.enqueue(1)).result(TIMEOUT_SECS)
    stored = handle.record().progress, last_position(live_app.queue, handle.record())
    assert stored == ((None, 1) if report == "output" else (0.5, 0))


def test_worker_learns_of_a_block_that_commits_after_its_cancellation(live_app, gate):
    @live_app.task
    async def work() -> None:
        async def complete():
            async with job.completing():
                pass

        jobs.append(job := current_job())
        block = asyncio.create_task(complete())
        await asyncio.to_thread(gate.wait_for, 1)
        block.cancel()
        gate.open()
        await asyncio.to_thread(wait_until, lambda: job.is_completed)

    jobs, handle = [], work.enqueue()
    with live_app.worker():
        handle.result(TIMEOUT_SECS)
        wait_until(lambda: jobs[0].is_completed)
    assert gate.sizes == [1]


def test_locked_job_delays_only_its_own_step(postgres, postgres_url, postgres_schema, gate):
    with closing(App(postgres_url)) as app:

        @app.workflow
        async def work(flow: AsyncFlow, number: int) -> int:
            return await flow.step("double", double, number)

        locked, *others = [work.enqueue(number) for number in range(JOBS)]
        with app.worker():
            gate.wait_for(JOBS)
            with postgres.connect(autocommit=False) as other:
                other.execute(f"SELECT FROM {postgres_schema}.job WHERE id = %s FOR UPDATE", [locked.job_id.bytes])
                gate.open()
                assert [handle.result(TIMEOUT_SECS) for handle in others] == [2, 4, 6]
            assert locked.result(TIMEOUT_SECS) == 0
