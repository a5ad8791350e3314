"""The jobs of tasks whose process or worker is killed, stopped or timed out."""

import signal

import pytest
from celery import Task

from telha_queue import JobState
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.jobs import FLAGS, POOLS, ended, jobs_of, on_directory, summary
from tests.contrib.celery.outcome_tasks import append, end, survivor, wait
from tests.contrib.celery.support import SCOPE, kill, run_worker, wait_until
from tests.contrib.celery.tasks import add

pytestmark = pytest.mark.usefixtures("app")
SHORT_LEASE = {"broker_transport_options": {"lease_ttl_secs": 1}}


@on_directory
@pytest.mark.parametrize("acks_late", [False, True])
def test_process_that_is_lost_stopped_or_too_slow(app, broker, gate, acks_late):
    with run_worker(broker, *FLAGS, "--concurrency=2", task_acks_late=acks_late, worker_lost_wait=0.1):
        assert "WorkerLostError" in summary(ended(broker, end.delay("kill")))
        if hasattr(Task, "retry_on_worker_lost"):  # Celery 5.5 has no such option
            assert summary(ended(broker, survivor.delay()))["state"] == "RETRY"
        result = wait.delay(gate.getsockname())
        with gate.accept()[0]:
            wait_until(lambda: jobs_of(broker, result)[0].progress_text)
            result.revoke(terminate=True)
            assert summary(ended(broker, result)) == {"state": "REVOKED", "reason": "terminated"}
        job = ended(broker, wait.apply_async([gate.getsockname()], time_limit=0.2))
        assert (job.dead_reason, summary(job).partition(":")[0]) == ("timeout", "TimeLimitExceeded")
        assert "SoftTimeLimit" in summary(ended(broker, wait.apply_async([gate.getsockname()], soft_time_limit=0.2)))


@on_directory
def test_gevent_time_limit(broker, gate):
    with run_worker(broker, *FLAGS, "--pool=gevent"):
        assert ended(broker, wait.apply_async([gate.getsockname()], time_limit=0.2)).dead_reason == "timeout"


@on_directory
def test_exit_in_a_thread_ends_the_lease(broker):
    with run_worker(broker, *FLAGS, "--pool=threads"):
        assert ended(broker, end.delay("exit")).state == JobState.DEAD


@pytest.mark.parametrize(
    ("broker", "pool"),
    [*(("directory", pool) for pool in POOLS), ("server", "prefork"), ("postgres", "prefork"), ("postgres", "gevent")],
    indirect=["broker"],
)
def test_started_task_is_not_repeated_after_a_kill(broker, gate, pool):
    def heartbeats():
        return sum(event.count for event in jobs_of(broker, started)[0].events if event.transition == "extended")

    flags = *FLAGS, f"--pool={pool}", "--concurrency=1"
    started, prefetched = wait.delay(gate.getsockname()), add.delay(1, 1)
    with run_worker(broker, *flags, **SHORT_LEASE) as worker, gate.accept()[0]:
        wait_until(lambda: heartbeats() > 8)
        kill(worker)
    [job], [other] = jobs_of(broker, started), jobs_of(broker, prefetched)
    assert job.lease_deadline > other.lease_deadline + 5_000_000  # out of the reaper's reach
    with run_worker(broker, *flags, **SHORT_LEASE):
        assert prefetched.get(timeout=TIMEOUT_SECS) == 2
        job = ended(broker, started)
        assert (job.state, job.lease_generation) == (JobState.DEAD, 1)
        assert "its worker was killed" in job.last_error
        broker.queue.retry(SCOPE, job.job_id)
        gate.accept()[0].close()
        assert ended(broker, started).state == JobState.COMPLETED


@on_directory
def test_started_task_is_not_repeated_after_the_reaper(broker, gate):
    result = wait.delay(gate.getsockname())
    with run_worker(broker, *FLAGS, "--pool=solo") as worker, gate.accept()[0]:
        [job] = jobs_of(broker, result)
        kill(worker)
    broker.queue.fail(job, "lease expired", delay_secs=0, cause="crash")
    with run_worker(broker, *FLAGS, "--pool=solo"):
        assert "its worker was killed" in summary(ended(broker, result))


@on_directory
@pytest.mark.parametrize(
    ("pool", "how", "acks_late", "state"),
    [
        *((pool, signal.SIGTERM, False, JobState.COMPLETED) for pool in ("prefork", "threads")),
        ("prefork", signal.SIGQUIT, False, JobState.DEAD),
        ("prefork", signal.SIGQUIT, True, JobState.PENDING),
    ],
)
def test_shutdown(broker, gate, pool, how, acks_late, state):
    started, prefetched = wait.delay(gate.getsockname()), add.delay(1, 1)
    with run_worker(broker, *FLAGS, f"--pool={pool}", "--concurrency=1", task_acks_late=acks_late) as worker:
        with gate.accept()[0]:
            wait_until(lambda: jobs_of(broker, started)[0].progress_text)
            worker.send_signal(how)
            wait_until(lambda: not broker.queue.workers())
            if how == signal.SIGQUIT:
                worker.wait(TIMEOUT_SECS)
        worker.wait(TIMEOUT_SECS)
    [job], [other] = jobs_of(broker, started), jobs_of(broker, prefetched)
    assert (job.state, other.attempts) == (state, 0)
    assert other.state == (JobState.COMPLETED if prefetched.ready() else JobState.PENDING)
    assert state != JobState.DEAD or "its worker was shut down" in job.last_error


@on_directory
def test_warm_shutdown_of_a_busy_pool_repeats_no_task(broker):
    def lines():
        return path.read_text().split()

    path = broker.folder / "lines"
    path.touch()
    for number in range(1000):
        append.delay(str(path), number)
    for _ in range(4):
        before = len(lines())
        with run_worker(broker, *FLAGS, "--concurrency=2") as worker:
            wait_until(lambda before=before: len(lines()) > before)
            worker.terminate()
            worker.wait(TIMEOUT_SECS)
        assert broker.queue.counts(SCOPE)[JobState.COMPLETED] == len(lines()) == len(set(lines()))


@on_directory
@pytest.mark.parametrize("acks_late", [False, True])
def test_running_task_outlives_a_reconnection(app, broker, gate, acks_late):
    started, prefetched = wait.delay(gate.getsockname()), add.delay(1, 1)
    with run_worker(broker, *FLAGS, "--concurrency=1", task_acks_late=acks_late):
        with gate.accept()[0]:
            wait_until(lambda: jobs_of(broker, started)[0].progress_text)
            app.control.broadcast("lose_connection")
            wait_until(lambda: jobs_of(broker, prefetched)[0].lease_generation == 2)
        jobs = [ended(broker, result) for result in (started, prefetched)]
    assert [(summary(job)["state"], job.lease_generation) for job in jobs] == [("SUCCESS", 1), ("SUCCESS", 2)]


@on_directory
@pytest.mark.parametrize(("acks_late", "size"), [(False, 1), (True, 1), pytest.param(False, 500_000, id="partly-sent")])
def test_task_whose_start_is_unread_outlives_a_reconnection(app, broker, capfd, acks_late, size):
    path = broker.folder / "lines"
    with run_worker(broker, *FLAGS, "--concurrency=1", task_acks_late=acks_late):
        ended(broker, add.delay(1, 1))
        assert app.control.broadcast("fail_on_dispatch", reply=True, limit=1, timeout=TIMEOUT_SECS)
        job = ended(broker, append.delay(str(path), "x" * size))
        assert add.delay(1, 1).get(timeout=TIMEOUT_SECS) == 2
    assert "the queue is unreachable" in capfd.readouterr().err
    assert (job.state, job.lease_generation, len(path.read_text().split())) == (JobState.COMPLETED, 1, 1)
    assert summary(job)["state"] == "SUCCESS"


@on_directory
def test_task_whose_start_is_unread_is_dead_after_a_cold_shutdown(app, broker, gate):
    with run_worker(broker, *FLAGS, "--concurrency=1") as worker:
        ended(broker, add.delay(1, 1))
        assert app.control.broadcast("fail_on_dispatch", {"shut_down": True}, reply=True, limit=1, timeout=TIMEOUT_SECS)
        started = wait.delay(gate.getsockname())
        worker.wait(TIMEOUT_SECS)
    assert [job.state for job in jobs_of(broker, started)] == [JobState.DEAD]
