"""Tasks whose lease is lost, or whose queue or result backend fails, just before or after they run."""

import signal

import pytest

from telha_queue import JobState
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.jobs import FLAGS, ended, jobs_of, on_directory, summary
from tests.contrib.celery.outcome_tasks import append, break_next, unstorable, wait
from tests.contrib.celery.support import SCOPE, run_worker, wait_until
from tests.contrib.celery.tasks import add, echo

pytestmark = [pytest.mark.usefixtures("app"), on_directory]


@pytest.mark.parametrize(("pool", "acks_late"), [("prefork", False), ("prefork", True), ("threads", True)])
def test_prefetched_task_that_has_lost_its_lease_does_not_run(broker, gate, pool, acks_late):
    path = broker.folder / "lines"
    wait.delay(gate.getsockname())
    cancelled, last = append.delay(str(path), 1), add.delay(1, 1)
    with run_worker(broker, *FLAGS, f"--pool={pool}", "--concurrency=1", task_acks_late=acks_late):
        with gate.accept()[0]:
            wait_until(lambda: any(job.progress_text for job in broker.queue.list(SCOPE, state=JobState.LEASED)))
            broker.queue.cancel(SCOPE, jobs_of(broker, cancelled)[0].job_id)
        assert last.get(timeout=TIMEOUT_SECS) == 2
    assert not path.exists()


@pytest.mark.parametrize("pool", ["prefork", "threads"])
def test_failed_check_before_a_start_releases_the_task(app, broker, gate, pool):
    running, prefetched = wait.delay(gate.getsockname()), add.delay(1, 1)
    with run_worker(broker, *FLAGS, f"--pool={pool}", "--concurrency=1"):
        with gate.accept()[0]:
            assert app.control.broadcast(break_next.__name__, reply=True, limit=1, timeout=TIMEOUT_SECS)
        jobs = [ended(broker, result) for result in (running, prefetched)]
    assert [(summary(job)["state"], job.lease_generation) for job in jobs] == [("SUCCESS", 1), ("SUCCESS", 2)]


@pytest.mark.parametrize(
    ("pool", "acks_late", "rejects"),
    [("threads", False, False), ("gevent", True, False), ("solo", False, False), ("prefork", True, True)],
)
def test_result_that_cannot_be_stored_ends_the_lease(broker, pool, acks_late, rejects):
    result = unstorable.delay(rejects)
    with run_worker(broker, *FLAGS, f"--pool={pool}", "--concurrency=1", task_acks_late=acks_late):
        job = ended(broker, result)
    assert ("unwanted" if rejects else "the backend is down") in job.last_error
    assert job.attempts == 1


def test_prefetched_task_of_a_stalled_worker_is_not_completed_without_running(broker, gate):
    def is_reaped():
        broker.queue.reap_expired()
        return jobs_of(broker, expired)[0].state == JobState.PENDING

    def heartbeats():
        return sum(event.count for event in jobs_of(broker, running)[0].events if event.transition == "extended")

    running, expired = wait.delay(gate.getsockname()), add.delay(1, 1)
    with run_worker(broker, *FLAGS, "--concurrency=1", broker_transport_options={"lease_ttl_secs": 1}) as worker:
        with gate.accept()[0]:
            broker.queue.pause(SCOPE, "celery:add")
            worker.send_signal(signal.SIGSTOP)
            wait_until(is_reaped)
            before = heartbeats()
            worker.send_signal(signal.SIGCONT)
            wait_until(lambda: heartbeats() > before + 2)  # so the worker has noticed
        ended(broker, echo.delay(1))
    assert jobs_of(broker, expired)[0].state == JobState.PENDING
