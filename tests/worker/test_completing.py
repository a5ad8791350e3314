"""Job.completing: completing a job atomically with application data and follow-up jobs."""

from __future__ import annotations

import logging

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import LeaseConflict
from telha_queue.testing import WorkerLost, run_due
from telha_queue.worker import Job, task

ACME = Scope.named("acme")


def store_and_complete(job: Job) -> None:
    with job.completing(result=b"2 pages") as tx:
        tx.put("pages", job.payload, b"text")
        tx.enqueue(job.scope, "index", job.payload)


split = task("split")(store_and_complete)


@task("split")
async def split_on_loop(job: Job) -> None:
    store_and_complete(job)


def completed_jobs(queue):
    return queue.list(ACME, state=JobState.COMPLETED)


@pytest.mark.parametrize("handler", [split, split_on_loop], ids=["thread", "loop"])
def test_completing_commits_everything_exactly_once(queue, start_worker, wait_until, handler):
    worker = start_worker(handler)
    jobs = [queue.enqueue(ACME, "split", bytes([n])) for n in range(20)]
    wait_until(lambda: len(completed_jobs(queue)) == len(jobs))
    worker.stop()
    assert {job.result for job in completed_jobs(queue)} == {b"2 pages"}
    assert len(queue.data("pages").scan()) == len(queue.list(ACME, kinds="index")) == len(jobs)
    for job in completed_jobs(queue):
        assert [event.transition for event in job.events] == ["enqueued", "leased", "completed"]


@pytest.mark.quick
@pytest.mark.parametrize("lost_at", ["handled", "settled"])
def test_crash_after_commit_leaves_job_completed(queue, clock, lost_at):
    queue.enqueue(ACME, "split", b"a")
    with pytest.raises(WorkerLost):
        run_due(queue, [split], lost_at=lost_at)
    clock.advance(secs=1000)
    assert queue.reap_expired()[:2] == (0, 0)
    [job] = completed_jobs(queue)
    assert (job.result, job.attempts) == (b"2 pages", 0)
    assert len(queue.list(ACME, kinds="index")) == 1


@pytest.mark.quick
def test_crash_before_commit_writes_nothing_until_retry(queue, clock):
    queue.enqueue(ACME, "split", b"a")
    with pytest.raises(WorkerLost):
        run_due(queue, [split], lost_at="leased")
    assert queue.data("pages").scan() == []
    clock.advance(secs=1000)
    assert queue.reap_expired().reclaimed == 1
    clock.advance(secs=1000)
    assert [job.state for job in run_due(queue, [split])] == [JobState.COMPLETED]
    assert len(queue.data("pages").scan()) == len(queue.list(ACME, kinds="index")) == 1


@pytest.mark.quick
def test_completing_with_lost_lease_writes_nothing(queue):
    conflicts = []

    @task("split")
    def late(job: Job) -> None:
        queue.release(job.record, delay_secs=60)
        try:
            store_and_complete(job)
        except LeaseConflict as conflict:
            conflicts.append(conflict)
            raise

    queue.enqueue(ACME, "split", b"a")
    [job] = run_due(queue, [late])
    assert (job.state, len(conflicts)) == (JobState.PENDING, 1)
    assert queue.data("pages").scan() == []
    assert queue.list(ACME, kinds="index") == []


def test_exception_after_commit_is_only_logged(queue, start_worker, wait_until, caplog):
    @task("split")
    def raise_after_commit(job: Job) -> None:
        store_and_complete(job)
        raise ValueError("too late")

    worker = start_worker(raise_after_commit)
    queue.enqueue(ACME, "split", b"a")
    with caplog.at_level(logging.ERROR, "telha_queue.worker"):
        wait_until(lambda: completed_jobs(queue))
        worker.stop()
    assert "too late" in caplog.text
    [job] = completed_jobs(queue)
    assert job.attempts == 0


def test_completing_flushes_last_progress(queue, start_worker, wait_until):
    @task("split")
    def report_progress(job: Job) -> None:
        job.progress(0.1, "first")
        job.progress(0.9, "last")
        store_and_complete(job)

    start_worker(report_progress)
    queue.enqueue(ACME, "split", b"a")
    wait_until(lambda: completed_jobs(queue))
    assert (completed_jobs(queue)[0].progress, completed_jobs(queue)[0].progress_text) == (0.9, "last")


def test_timeout_after_commit_counts_as_completed(queue, clock, start_worker, wait_until):
    @task("split", timeout_secs=5)
    async def hangs(job: Job) -> None:
        store_and_complete(job)
        await job.lost

    worker = start_worker(hangs)
    queue.enqueue(ACME, "split", b"a")
    wait_until(lambda: completed_jobs(queue))
    clock.advance(secs=6)
    wait_until(lambda: worker.counters.total("completed") == 1)
    assert completed_jobs(queue)[0].attempts == 0


@pytest.mark.parametrize("is_completed", [True, False])
def test_a_handler_may_assign_is_completed(queue, start_worker, wait_until, is_completed):
    @task("split", keeps_result=True)
    def own(job: Job) -> bytes:
        job.is_completed = True
        job.is_completed = is_completed
        if is_completed:
            queue.complete(job.record, result=b"own")
        return b"returned"

    worker = start_worker(own)
    queue.enqueue(ACME, "split")
    wait_until(lambda: worker.counters.total("completed") == 1)
    assert completed_jobs(queue)[0].result == (b"own" if is_completed else b"returned")


def complete_in_process(job: Job) -> None:
    with job.completing(using=object()):
        raise AssertionError("the block could write rows")


in_process = task("split", process=True)(complete_in_process)


def test_a_process_task_is_refused_before_its_block_runs(queue, start_worker, wait_until):
    job = queue.enqueue(ACME, "split", max_attempts=1)
    start_worker(in_process)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.DEAD)
    assert "not available with process=True" in queue.get(ACME, job.job_id).last_error
