"""Tasks with process=True: job operations, crashes, and isolation between consecutive jobs."""

from __future__ import annotations

import os
import signal
import threading

import pytest
import worker_tasks

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError, CorruptionError
from telha_queue.tasks.outcome import Done, Failed
from telha_queue.testing import memory_queue
from telha_queue.worker import ErrorRules, Worker, task
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.processes import pipe
from telha_queue.worker.processes.process_pool import ProcessPool

ACME = Scope.named("acme")


@pytest.fixture
def pool():
    """A pool for all tasks in worker_tasks. Jobs that run sequentially share one child."""
    tasks = [value for value in vars(worker_tasks).values() if hasattr(value, "limits")]
    pool = ProcessPool(tasks, ErrorRules())
    yield pool
    pool.stop()


@pytest.fixture
def lease_job():
    """lease_job(task, ...) enqueues and leases a job. The engine is irrelevant here, so it uses a memory queue."""
    queue = memory_queue()
    keeper = queue.keeper()

    def lease(task, *args, **kwargs) -> RunningJob:
        job = task.enqueue(queue, ACME, *args, **kwargs)
        [record] = queue.lease_many(ACME, 1, worker_id="w")
        assert record.job_id == job.job_id
        return RunningJob.of_leases(queue, [record], keeper.hold([record]), {task.kind: task}, None, 0)[0]

    yield lease
    keeper.close()


def stats_details(job: RunningJob) -> list[str]:
    """Return the details that the handler recorded with job.stats()."""
    events = job.queue.get(ACME, job.record.job_id).events
    return [event.detail for event in events if event.transition == "stats"]


def test_process_task_may_have_another_name_than_its_function(queue, start_worker):
    with pytest.raises(ConfigError, match="must have a name in the module of its function"):
        start_worker(task("unnamed", process=True)(worker_tasks.undecorated))
    job = worker_tasks.named_differently.enqueue(queue, ACME)
    assert start_worker(worker_tasks.named_differently).wait_idle()
    assert queue.find(job.job_id).state is JobState.COMPLETED


def run_one(pool, job):
    [outcome] = pool.run(job)
    return outcome


def test_process_task_runs_in_child_with_job_operations(queue, start_worker, wait_until, caplog):
    job = worker_tasks.report_pid.enqueue(queue, ACME, word="hello")
    worker = start_worker(worker_tasks.report_pid, processes=1)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.COMPLETED)
    [detail] = [event.detail for event in queue.get(ACME, job.job_id).events if event.transition == "stats"]
    assert detail.split()[::2] == ["hello", "acme"]
    assert [int(detail.split()[1])] == worker._executor._processes.pids
    assert int(detail.split()[1]) != os.getpid()
    [line] = [line for line in caplog.records if line.name == "mine"]
    assert (line.message, line.process) == ("read hello", int(detail.split()[1]))


@pytest.mark.parametrize(("mode", "reason"), [("sigkill", "poison"), ("permanent", "not_retryable")])
def test_process_task_dead_reasons(queue, clock, start_worker, wait_until, mode, reason):
    job = worker_tasks.fail_with.enqueue(queue, ACME, mode=mode)
    start_worker(worker_tasks.fail_with)
    wait_until(lambda: queue.get(ACME, job.job_id).attempts == 1)
    clock.advance(secs=3600)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.DEAD)
    dead = queue.get(ACME, job.job_id)
    assert dead.dead_reason == reason
    assert (dead.attempts, dead.crashes) == ((2, 2) if mode == "sigkill" else (1, 0))


def test_killed_child_counts_as_crash_and_is_replaced(queue, clock, start_worker, wait_until):
    job = worker_tasks.hang_forever.enqueue(queue, ACME)
    worker = start_worker(worker_tasks.hang_forever)
    wait_until(lambda: [event for event in queue.get(ACME, job.job_id).events if event.transition == "stats"])
    [pid] = worker._executor._processes.pids
    os.kill(pid, signal.SIGKILL)
    wait_until(lambda: queue.get(ACME, job.job_id).state is JobState.PENDING)
    after = queue.get(ACME, job.job_id)
    assert (after.attempts, after.crashes, after.worker_id) == (1, 1, None)
    assert after.events[-1].detail == "the process of the handler died: signal SIGKILL"
    clock.advance(secs=3600)
    wait_until(lambda: worker._executor._processes.pids and worker._executor._processes.pids != [pid])
    worker.stop(grace_secs=0)


def test_child_is_killed_on_timeout(queue, clock, start_worker, wait_until):
    job = worker_tasks.hang_forever.enqueue(queue, ACME)
    worker = start_worker(worker_tasks.hang_forever)
    wait_until(lambda: [event for event in queue.get(ACME, job.job_id).events if event.transition == "stats"])
    clock.advance(secs=3600)
    wait_until(lambda: queue.get(ACME, job.job_id).attempts == 1)
    assert queue.get(ACME, job.job_id).crashes == 0
    wait_until(lambda: worker.load()["general"].used == 0)
    assert worker._executor._processes.pids == []


def test_lease_loss_reaches_only_the_affected_job(pool, lease_job, wait_until, tmp_path):
    first, second, third = (lease_job(worker_tasks.report_lease_loss, str(tmp_path / name).encode()) for name in "abc")
    (tmp_path / "a").touch()
    assert run_one(pool, first) == Done()
    for job, lost, name in ((second, first, "b"), (third, third, "c")):
        thread = threading.Thread(target=pool.run, args=(job,))
        thread.start()
        wait_until(lambda job=job: stats_details(job))
        lost.lost.set("lost")
        (tmp_path / name).touch()
        thread.join()
    assert (stats_details(second)[-1], stats_details(third)[-1]) == ("lost: None", "lost: lost")
    assert len(pool.pids) == 1


def test_leftover_thread_cannot_affect_next_job(pool, lease_job):
    first, second = lease_job(worker_tasks.leak_thread), lease_job(worker_tasks.join_leaked_threads)
    assert (run_one(pool, first), run_one(pool, second)) == (Done(), Done())
    assert stats_details(second) == ["the attempt has already finished; the attempt has already finished"]
    assert stats_details(first) == []
    assert second.queue.get(ACME, second.record.job_id).continuation is None
    assert len(pool.pids) == 1


def test_queue_error_keeps_class_and_fields_across_pipe(pool, lease_job):
    job = lease_job(worker_tasks.checkpoint_stale_lease)
    job.queue.release(job.record)
    job.queue.lease_many(ACME, 1, worker_id="other")
    outcome = run_one(pool, job)
    assert outcome.error.startswith("Permanent: True 2 1\n")


def test_handler_threads_can_send_concurrent_requests(pool, lease_job):
    job = lease_job(worker_tasks.concurrent_requests)
    assert run_one(pool, job) == Done()


def test_handler_can_start_subprocesses(pool, lease_job):
    job = lease_job(worker_tasks.use_fork_pool)
    assert run_one(pool, job) == Done()
    assert stats_details(job) == ["pool True"]


def test_child_survives_signals_but_its_subprocess_does_not(pool, lease_job):
    job = lease_job(worker_tasks.signal_self)
    assert run_one(pool, job) == Done()
    assert stats_details(job) == ["alive", f"subprocess killed by signal {int(signal.SIGTERM)}"]


@pytest.mark.parametrize(
    ("mode", "error", "cause"),
    [
        pytest.param(
            "realtime_signal",
            "the process of the handler died: signal 40",
            "crash",
            marks=pytest.mark.linux(tool="real-time signals"),
        ),
        ("corrupt_pipe", "the process of the handler died: what it sent cannot be read: ValueError", "crash"),
        ("close_pipe", "the process of the handler died: exit code", "crash"),
        ("exit", "SystemExit: 0", "error"),
        ("interrupt", "KeyboardInterrupt: from handler", "error"),
        ("invalid_retry_delay", "ValueError: delay_secs must be a number from 0 to", "error"),
        ("invalid_release_delay", "ValueError: delay_secs must be a number from 0 to", "error"),
    ],
)
def test_abnormal_exit_fails_job_and_pool_recovers(pool, lease_job, mode, error, cause):
    outcome = run_one(pool, lease_job(worker_tasks.fail_with, mode=mode))
    assert isinstance(outcome, Failed)
    assert (outcome.error[: len(error)], outcome.cause) == (error, cause)
    assert run_one(pool, lease_job(worker_tasks.report_pid, word="next")) == Done()
    assert len(pool.pids) == 1


@pytest.mark.parametrize("cause", ["killed by the system", "stopped by the worker"])
def test_child_death_is_detected_while_its_fork_holds_pipe(pool, lease_job, wait_until, tmp_path, cause):
    job, outcomes = lease_job(worker_tasks.fork_and_sleep, str(tmp_path / "end").encode()), []
    thread = threading.Thread(target=lambda: outcomes.append(run_one(pool, job)))
    thread.start()
    wait_until(lambda: stats_details(job))
    if cause == "killed by the system":
        os.kill(pool.pids[0], signal.SIGKILL)
    else:
        job.kill_process()
    thread.join(20)
    assert [outcome.error for outcome in outcomes] == ["the process of the handler died: signal SIGKILL"]
    (tmp_path / "end").touch()


def test_stop_does_not_block_on_full_pipe(pool, lease_job, wait_until):
    assert run_one(pool, lease_job(worker_tasks.report_pid, word="first")) == Done()
    [pid] = pool.pids
    os.kill(pid, signal.SIGSTOP)
    job, outcomes = lease_job(worker_tasks.report_lease_loss, b"/" * (1 << 20)), []
    thread = threading.Thread(target=lambda: outcomes.append(run_one(pool, job)))
    thread.start()
    wait_until(lambda: job.kill_process)
    job.lost.set("timeout")  # must not block: the lease monitor's thread makes this call
    job.kill_process()
    thread.join(20)
    assert [outcome.error for outcome in outcomes] == ["the process of the handler died: signal SIGKILL"]


def test_job_with_outcome_is_not_sent_to_child(pool, lease_job):
    job = lease_job(worker_tasks.report_pid, word="never")
    job.has_outcome = True
    run_one(pool, job)
    assert stats_details(job) == []


def test_unreadable_payload_fails_attempt(pool, lease_job, monkeypatch):
    def unreadable(*arguments):
        raise CorruptionError("the payload is gone")

    job = lease_job(worker_tasks.report_pid, word="x")
    with monkeypatch.context() as patched:
        patched.setattr(pipe, "encode_job", unreadable)
        outcome = run_one(pool, job)
    assert outcome.error.startswith("CorruptionError: the payload is gone")
    assert run_one(pool, job) == Done()


@pytest.mark.quick
def test_worker_rejects_unpicklable_rules():
    class Local(Exception):
        pass

    rules = ErrorRules(permanent=(Local,))
    with pytest.raises(ConfigError, match="Local"):
        Worker(memory_queue(), tasks=[worker_tasks.report_pid], rules=rules)
