"""The progress and output of a worker's jobs share commits, and precede each job's outcome."""

import os
import threading
from contextlib import closing

import pytest

from telha_queue import App, Item, JobState, current_job
from telha_queue.errors import StorageError
from telha_queue.facade import shared_commits
from telha_queue.output import last_position
from telha_queue.tasks import output_writer
from telha_queue.tasks.reporter import reporter_of, write_together
from telha_queue.worker import Permanent
from telha_queue.worker.execution import progress
from tests.hints import NEVER_SECS
from tests.polling import TIMEOUT_SECS, wait_until

JOBS = 4


@pytest.fixture
def commits(monkeypatch):
    """The number of updates in each shared commit that has succeeded."""
    sizes, commit = [], shared_commits._commit

    def counting(queue, work):
        result = commit(queue, work)
        sizes.append(len(work.changes))
        return result

    monkeypatch.setattr(shared_commits, "_commit", counting)
    return sizes


@pytest.fixture
def nothing_is_due(monkeypatch):
    monkeypatch.setattr(progress, "DELAY_SECS", NEVER_SECS)
    monkeypatch.setattr(output_writer, "FLUSH_SECS", NEVER_SECS)
    monkeypatch.setattr(output_writer.OutputWriter, "_is_silent", lambda _: False)


class Held:
    """Running jobs, whose calls the test makes itself. Their handlers return at the end of the block."""

    def __init__(self, app):
        self.jobs, self.may_return = [], threading.Event()

        @app.task(output=str)
        def hold() -> None:
            self.jobs.append(current_job())
            self.may_return.wait()

        self.handles = [hold.enqueue() for _ in range(JOBS)]
        self._worker = app.worker()

    def __enter__(self):
        self._worker.__enter__()
        wait_until(lambda: len(self.jobs) == JOBS)
        return self.jobs

    def __exit__(self, *details):
        self.may_return.set()
        self._worker.__exit__(*details)


def stored(job):
    return job.queue.get(job.scope, job.job_id)


def report_all(jobs):
    for job in jobs:
        job.progress(0.5, "half")
        job.emit("word")
    write_together(jobs[0].queue, [buffer.writing() for job in jobs for buffer in (job._progress, job._output)])
    return not any(job._needs_flush() for job in jobs)


def reported(job):
    return stored(job).progress_text, last_position(job.queue, job.record)


def test_reports_are_stored_while_the_handlers_run_without_a_thread_for_each(live_app):
    with Held(live_app) as jobs:
        before = set(threading.enumerate())
        for fraction, job in enumerate(jobs):
            job.progress(fraction / JOBS, "half")
            job.emit("word")
        wait_until(lambda: [*map(reported, jobs)] == [("half", 1)] * JOBS)
        assert [stored(job).progress for job in jobs] == [0, 0.25, 0.5, 0.75]
        new = {thread.name for thread in set(threading.enumerate()) - before}
        assert {name for name in new if name.startswith(("telha-output", "telha-reports"))} == {"telha-reports"}


def test_progress_and_output_share_one_commit(live_app, nothing_is_due, commits):
    with Held(live_app) as jobs:
        assert (report_all(jobs), commits) == (True, [2 * JOBS])
        assert [*map(reported, jobs)] == [("half", 1)] * JOBS


def test_lost_lease_and_large_output_leave_the_others_stored(live_app, nothing_is_due):
    with Held(live_app) as jobs:
        lost, large, *_ = jobs
        lost.queue.cancel(lost.scope, lost.job_id)
        for _ in range(20):
            large.emit("x" * 50_000)
        report_all(jobs)
        assert [*map(reported, jobs)] == [(None, 0), ("half", 21), ("half", 1), ("half", 1)]
        assert [job.lost.reason for job in jobs] == ["cancelled", None, None, None]


def test_locked_job_delays_only_its_own_reports(postgres, postgres_url, postgres_schema, nothing_is_due):
    with closing(App(postgres_url)) as app, Held(app) as jobs:
        with postgres.connect(autocommit=False) as other:
            other.execute(f"SELECT FROM {postgres_schema}.job WHERE id = %s FOR UPDATE", [jobs[0].job_id.bytes])
            assert not report_all(jobs)
            assert [*map(reported, jobs)] == [(None, 0)] + [("half", 1)] * 3
        write_together(jobs[0].queue, [jobs[0]._progress.writing(), jobs[0]._output.writing()])
        assert reported(jobs[0]) == ("half", 1)


@pytest.mark.quick
def test_output_with_an_unknown_outcome_appears_once(app, nothing_is_due, monkeypatch):
    def lose_reply(*arguments, commit=shared_commits._commit):
        commit(*arguments)
        raise StorageError("the reply was lost", outcome="unknown")

    with app.testing():
        with (held := Held(app)) as jobs, monkeypatch.context() as patch:
            patch.setattr(shared_commits, "_commit", lose_reply)
            assert not report_all(jobs)
        assert [[*handle.output()] for handle in held.handles] == [[Item(1, "word")]] * JOBS


@pytest.mark.quick
@pytest.mark.parametrize("is_async", [False, True])
@pytest.mark.parametrize("ending", ["return", "raise", "shutdown"])
def test_last_reports_precede_the_outcome(app, nothing_is_due, ending, is_async):
    def run():
        (job := current_job()).progress(0.1)
        job.emit("word")
        job.progress(0.5, "half")
        has_reported.set()
        if ending == "raise":
            raise Permanent("no such file")
        return job.lost

    def in_thread() -> None:
        run().wait(TIMEOUT_SECS if ending == "shutdown" else 0)

    async def on_loop() -> None:
        lost = run()
        if ending == "shutdown":
            await lost

    has_reported, work = threading.Event(), app.task("work", output=str)(on_loop if is_async else in_thread)
    with app.testing():
        handle = work.enqueue()
        with app.worker(grace_secs=0):
            wait_until(has_reported.is_set if ending == "shutdown" else lambda: handle.record().ended_at)
        record = handle.record()
        assert record.state == {"return": JobState.COMPLETED, "raise": JobState.DEAD}.get(ending, JobState.PENDING)
        assert (record.progress, record.progress_text) == (0.5, "half")
        assert ending == "shutdown" or last_position(app.queue, record) == 1
        wait_until(lambda: not reporter_of(app.queue)._timetable.due_at)  # it keeps no job that has ended


def test_last_reports_of_a_batch_share_one_commit(live_app, nothing_is_due, commits):
    @live_app.task
    async def work(number: int) -> None:
        current_job().progress(number / JOBS)

    handles = [work.enqueue(number) for number in range(JOBS)]
    with live_app.worker():
        wait_until(lambda: all(handle.record().ended_at for handle in handles))
    assert ([handle.record().progress for handle in handles], commits) == ([0, 0.25, 0.5, 0.75], [JOBS])


@pytest.mark.quick
def test_stalled_report_delays_only_its_own_outcome_and_does_not_overtake_the_last(app, monkeypatch):
    is_stalled, may_write = threading.Event(), threading.Event()

    def stall(queue, work, commit=shared_commits._commit):
        if work.changes[0].command.detail == "old":
            is_stalled.set()
            may_write.wait()
        return commit(queue, work)

    @app.task
    def slow() -> None:
        current_job().progress(0.1, "old")
        is_stalled.wait()
        current_job().progress(1, "last")
        handles.append(other.enqueue())

    @app.task
    def other() -> None:
        wait_until(lambda: buffers and buffers[0].is_held_up)
        current_job().progress(1, "other")

    def remember(buffer, *arguments, initialize=progress.ProgressBuffer.__init__):
        initialize(buffer, *arguments)
        buffers.append(buffer)

    handles, buffers = [], []
    monkeypatch.setattr(shared_commits, "_commit", stall)
    monkeypatch.setattr(progress.ProgressBuffer, "__init__", remember)
    with app.testing(), app.worker():
        try:
            handles.append(slow.enqueue())
            wait_until(lambda: len(handles) == 2 and handles[1].record().ended_at)
            assert [handle.record().progress_text for handle in handles] == [None, "other"]
        finally:
            may_write.set()
        wait_until(lambda: handles[0].record().ended_at)
        assert (handles[0].record().state, handles[0].record().progress_text) == (JobState.COMPLETED, "last")


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("live_app", ["directory", "postgresql"], indirect=True)
def test_fork_stores_its_report_before_it_exits(live_app, nothing_is_due):
    @live_app.task
    def work() -> str | None:
        (job := current_job()).progress(0.1, "parent")
        if (pid := os.fork()) == 0:
            job.progress(0.5, "child")
            os._exit(0)
        os.waitpid(pid, 0)
        return stored(job).progress_text

    with live_app.worker():
        assert work.enqueue().result(TIMEOUT_SECS) == "child"
