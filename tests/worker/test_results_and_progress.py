"""Results, progress and durable checkpoints from thread, async and process handlers."""

from __future__ import annotations

import logging
import threading

import pytest
import worker_tasks

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError, InvalidArgument, LeaseConflict, StorageError
from telha_queue.worker import JSON, MSGPACK, Retry, task
from telha_queue.worker.execution.inline import run_due
from telha_queue.worker.execution.progress import ProgressBuffer
from tests.polling import wait_until

ACME = Scope.named("acme")
TIMEOUT_SECS = 20


def wait_finished(queue, job):
    return queue.wait(ACME, job.job_id, TIMEOUT_SECS)


def make_task(function, is_async, kind="x", **settings):
    """Wrap a synchronous function as a thread task or an async task."""
    if not is_async:
        return task(kind, **settings)(function)

    async def run(job):
        return function(job)

    return task(kind, **settings)(run)


THREAD_AND_ASYNC = pytest.mark.parametrize("is_async", [False, True], ids=["thread", "loop"])


@THREAD_AND_ASYNC
def test_result_is_stored_only_with_keeps_result(queue, start_worker, is_async):
    keeps = make_task(lambda job: b"5 words", is_async, "keeps", keeps_result=True)
    drops = make_task(lambda job: b"5 words", is_async, "drops")
    nothing = make_task(lambda job: None, is_async, "nothing", keeps_result=True)
    start_worker(keeps, drops, nothing)
    jobs = [handler.enqueue(queue, ACME) for handler in (keeps, drops, nothing)]
    assert [wait_finished(queue, job).result for job in jobs] == [b"5 words", None, None]


@pytest.mark.quick
@pytest.mark.parametrize("codec", [JSON, MSGPACK], ids=lambda codec: codec.name)
@pytest.mark.parametrize("value", [None, 5, ["a", 1.5], {"words": 5}, "x" * 9000])
def test_result_round_trips_through_codec(queue, codec, value):
    @task("count", codec=codec, keeps_result=True)
    def count(job, text: str):
        return value

    job = count.enqueue(queue, ACME, text="five words")
    with pytest.raises(InvalidArgument):
        count.result_of(job)
    [done] = run_due(queue, [count])
    assert (done.state, count.result_of(done)) == (JobState.COMPLETED, value)


@THREAD_AND_ASYNC
def test_invalid_or_oversized_result_fails_permanently(make_queue, start_worker, is_async):
    small = make_queue(max_payload_bytes=1000)
    wrong = make_task(lambda job: "text", is_async, "wrong", keeps_result=True)
    large = make_task(lambda job: bytes(1001), is_async, "large", keeps_result=True)
    start_worker(wrong, large, queue=small)
    dead = [small.wait(ACME, handler.enqueue(small, ACME).job_id, TIMEOUT_SECS) for handler in (wrong, large)]
    assert [(job.state, job.dead_reason, job.attempts) for job in dead] == [(JobState.DEAD, "not_retryable", 1)] * 2
    assert "a task without a codec returns bytes or None, not str" in dead[0].last_error
    assert (
        dead[1].last_error == "the result is 1001 bytes; the limit is 1000 bytes, set by the queue's max_payload_bytes"
    )


@pytest.mark.quick
def test_keeps_result_requires_result_codec(queue):
    class Plain:
        name = "plain"

        def encode(self, arguments):
            return b""

        def decode(self, payload):
            return {}

    assert task("x", codec=Plain())(lambda job: None).keeps_result is False
    with pytest.raises(ConfigError, match="plain"):
        task("x", codec=Plain(), keeps_result=True)(lambda job: None)


@THREAD_AND_ASYNC
def test_retry_resumes_from_durable_checkpoint(queue, start_worker, is_async):
    seen = []

    def run(job):
        seen.append((job.attempt, job.durable_continuation, job.record.continuation))
        if job.attempt == 1:
            job.checkpoint(b"chapter 2")
            job.checkpoint(b"page 41", durable=False)
            raise Retry("again", delay_secs=0)

    handler = make_task(run, is_async)
    start_worker(handler)
    job = wait_finished(queue, handler.enqueue(queue, ACME))
    assert seen == [(1, None, None), (2, b"chapter 2", None)]
    assert job.durable_continuation is None


def test_process_task_stores_result_progress_and_checkpoint(queue, start_worker):
    start_worker(worker_tasks.resume_from_checkpoint)
    job = wait_finished(queue, worker_tasks.resume_from_checkpoint.enqueue(queue, ACME, word="next"))
    assert (job.state, job.attempts) == (JobState.COMPLETED, 1)
    assert worker_tasks.resume_from_checkpoint.result_of(job) == {"word": "next", "from": "\0 half"}
    assert (job.progress, job.progress_text) == (1.0, "finished")


@pytest.mark.quick
@THREAD_AND_ASYNC
def test_progress_burst_writes_first_and_last_update(queue, start_worker, is_async, monkeypatch):
    monkeypatch.setattr("telha_queue.worker.execution.progress.WRITE_INTERVAL_SECS", 3600)
    snapshots = []

    def run(job):
        job.progress(0, "step 0")
        wait_until(lambda: queue.find(job.job_id).progress_text)
        for step in range(1, 100):
            job.progress(step / 100, f"step {step}")
        snapshots.append(queue.find(job.job_id))
        job.progress(1, "done")

    handler = make_task(run, is_async)
    start_worker(handler)
    job = wait_finished(queue, handler.enqueue(queue, ACME))
    assert [(seen.progress, seen.progress_text) for seen in snapshots] == [(0.0, "step 0")]
    assert (job.progress, job.progress_text) == (1.0, "done")
    assert [event.count for event in job.events if event.transition == "extended"] == [2]


def test_progress_rejects_invalid_arguments(queue):
    rejections = []

    @task("x")
    def run(job):
        for bad in ({"fraction": 2}, {"fraction": "half"}, {"text": "alone"}, {"fraction": 0, "text": "x" * 4097}):
            with pytest.raises(InvalidArgument):
                job.progress(**bad)
            rejections.append(bad)
        job.progress()

    run.enqueue(queue, ACME)
    [job] = run_due(queue, [run])
    assert (len(rejections), job.state, job.progress) == (4, JobState.COMPLETED, None)


class FailingQueue:
    """A queue whose progress() raises `error` until that is set to None."""

    def __init__(self, queue, error):
        self.queue, self.error = queue, error
        self.calls = 0

    def progress(self, *args):
        self.calls += 1
        if self.error is not None:
            raise self.error
        return self.queue.progress(*args)


@pytest.fixture
def lease(queue):
    queue.enqueue(ACME, "x")
    return queue.lease_next(ACME, worker_id="w")


def test_buffer_writes_again_after_interval(queue, lease, monkeypatch):
    monkeypatch.setattr("telha_queue.worker.execution.progress.WRITE_INTERVAL_SECS", 0)
    buffer = ProgressBuffer(queue, lease)
    for fraction in (0.25, 0.5):
        buffer.report((fraction, None))
        assert queue.find(lease.job_id).progress == fraction


def test_flush_retries_failed_progress_write(queue, lease, caplog, monkeypatch):
    monkeypatch.setattr("telha_queue.worker.execution.progress.WRITE_INTERVAL_SECS", 3600)
    failing_queue = FailingQueue(queue, StorageError("no disk"))
    buffer = ProgressBuffer(failing_queue, lease)
    with caplog.at_level(logging.WARNING, "telha_queue.worker"):
        buffer.report((0.5, "half"))
        buffer.report((0.6, None))
    assert (failing_queue.calls, len(caplog.records)) == (1, 1)  # failed writes are throttled too
    failing_queue.error = None
    buffer.flush()
    buffer.flush()
    assert (failing_queue.calls, queue.find(lease.job_id).progress) == (2, 0.6)


def test_progress_after_lease_loss_is_dropped_silently(queue, lease, caplog):
    failing_queue = FailingQueue(queue, LeaseConflict(lease.job_id, held=2, presented=1, state=1))
    buffer = ProgressBuffer(failing_queue, lease)
    buffer.report((0.5, None))
    buffer.flush()
    assert (failing_queue.calls, caplog.records) == (1, [])


def test_buffer_is_thread_safe(queue, lease):
    buffer = ProgressBuffer(queue, lease)
    threads = [threading.Thread(target=buffer.report, args=((n / 10, f"{n}"),)) for n in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    buffer.flush()
    job = queue.find(lease.job_id)
    assert round(10 * job.progress) == int(job.progress_text)


@pytest.mark.parametrize("trouble", [None, "lost lease", "unknown outcome"])
def test_results_share_a_write_but_not_their_fate(queue, start_worker, wait_until, monkeypatch, trouble):
    finish_many, sizes, all_started = queue.finish_many, [], threading.Barrier(4)

    def finish(completed, *args, **kwargs):
        sizes.append(len(completed))
        if trouble == "lost lease" and len(sizes) == 1:
            queue.cancel(ACME, jobs[1].job_id)
        reply = finish_many(completed, *args, **kwargs)
        if trouble == "unknown outcome" and len(sizes) == 1:
            raise StorageError("the reply was lost", outcome="unknown")
        return reply

    @task("echo", keeps_result=True)
    def echo(job):
        all_started.wait(20)
        return job.payload

    jobs = [queue.enqueue(ACME, "echo", b"%d" % number) for number in range(3)]
    monkeypatch.setattr(queue, "finish_many", finish)
    worker = start_worker(echo)
    with worker._writer._writing:  # the write starts when all three outcomes are waiting
        all_started.wait(20)
        wait_until(lambda: len(worker._slots._outcomes) == 3)
    assert worker.wait_idle()
    expected = [b"0", None if trouble == "lost lease" else b"1", b"2"]
    assert [queue.get(ACME, job.job_id).result for job in jobs] == expected
    assert (sizes[0], worker.counters.total("completed")) == (3, 3 - expected.count(None))
