"""A shared queue whose owner cannot write gives only answers that stay true, and its workers keep their outcomes."""

import asyncio
import logging
import os
import resource
from contextlib import closing, contextmanager

import pytest

from telha_queue import App, JobState, Queue, Scope, Unique, current_job
from telha_queue.errors import StorageError
from telha_queue.worker.execution import progress
from telha_queue.worker.leasing.outcome_writer import OutcomeWriter
from tests.conftest import TIMEOUT_SECS
from tests.hints import NEVER_SECS
from tests.owners import end_owners, owner_pids
from tests.polling import wait_until

pytestmark = pytest.mark.linux(tool="prlimit")

ACME = Scope.named("acme")


@pytest.fixture
def path(tmp_path):
    yield tmp_path / "queue"
    end_owners(tmp_path)


def limit_file_size(path, size_bytes):
    [owner] = owner_pids(path.parent)
    resource.prlimit(owner, resource.RLIMIT_FSIZE, (size_bytes, resource.RLIM_INFINITY))


@contextmanager
def full_disk(path):
    limit_file_size(path, 1)
    try:
        yield
    finally:
        limit_file_size(path, resource.RLIM_INFINITY)


@pytest.mark.quick
def test_unwritten_job_is_not_reported(path):
    with Queue.open(path, shared=True) as queue:
        earlier = queue.enqueue(ACME, "earlier")
        with full_disk(path):
            for outcome in ("unknown", "none"):
                with pytest.raises(StorageError) as raised:
                    queue.enqueue(ACME, "invoice", unique=Unique("order 7", on_conflict="raise"))
                assert raised.value.outcome == outcome
            assert queue.list(ACME) == [earlier] == [queue.find(earlier.job_id)]
        queue.reopen()
        assert queue.list(ACME) == [earlier]


@pytest.mark.parametrize("is_async", [False, True])
def test_worker_repeats_an_unwritten_outcome(path, caplog, is_async):
    app, runs = App(path), []

    def total() -> int:
        runs.append(limit_file_size(path, 1))
        return 7

    async def total_async() -> int:
        return await asyncio.to_thread(total)

    task = app.task("total")(total_async if is_async else total)
    with caplog.at_level(logging.ERROR), closing(app), app.worker():
        job = task.enqueue()
        try:
            wait_until(lambda: "could not write 1 outcomes" in caplog.text)
            assert job.record().state is JobState.LEASED
        finally:
            limit_file_size(path, resource.RLIM_INFINITY)
        assert job.result(TIMEOUT_SECS) == 7
        app.queue.reopen()
        assert (job.record().state, len(runs)) == (JobState.COMPLETED, 1)


@pytest.mark.parametrize("is_async", [False, True])
def test_last_progress_is_repeated_with_the_outcome(path, caplog, monkeypatch, is_async):
    app = App(path)

    def export() -> None:
        current_job().progress(1, "done")
        limit_file_size(path, 1)

    async def export_async() -> None:
        await asyncio.to_thread(export)

    def free_disk_between_tries(writer, jobs, drop_lost=OutcomeWriter._drop_lost):
        limit_file_size(path, resource.RLIM_INFINITY)
        app.queue.reopen()
        return drop_lost(writer, jobs)

    monkeypatch.setattr(progress, "DELAY_SECS", NEVER_SECS)
    monkeypatch.setattr(OutcomeWriter, "_drop_lost", free_disk_between_tries)
    task = app.task("export")(export_async if is_async else export)
    with closing(app), app.worker():
        (job := task.enqueue()).result(TIMEOUT_SECS)
        assert (job.record().progress_text, job.record().lease_generation) == ("done", 1)
    assert caplog.text.count("could not write progress") == 1


@pytest.mark.parametrize("method", ["finished_ticket", "get"])
def test_wait_outlasts_another_clients_failed_write(path, monkeypatch, method):
    """The owner replaces every reply that awaits a failed fsync with its error, even that of a ticket."""
    with Queue.open(path, shared=True) as queue:
        job = queue.cancel(ACME, queue.enqueue(ACME, "invoice").job_id)
        read, errors = getattr(type(queue._engine), method), [StorageError("File too large", outcome="unknown")]

        def fail_once(*arguments):
            if errors:
                raise errors.pop()
            return read(*arguments)

        monkeypatch.setattr(type(queue._engine), method, fail_once)
        assert queue.wait(ACME, job.job_id, 0) == job
        assert not errors


def test_repeated_failures_do_not_each_reopen_the_store_for_writing(path):
    """The store can be opened under this limit, but no large job fits."""
    with Queue.open(path, shared=True) as queue:
        limit_file_size(path, 500_000)
        outcomes = set()
        for _ in range(20):
            with pytest.raises(StorageError) as raised:
                queue.enqueue(ACME, "large", os.urandom(900_000))
            outcomes.add(raised.value.outcome)
        assert (outcomes, queue.list(ACME)) == ({"unknown", "none"}, [])
