"""A prefork worker records a start only for a task that a process is ready to run, and before that process has it."""

import os
from contextvars import copy_context
from unittest.mock import MagicMock

import pytest

from telha_queue import JobState
from telha_queue.contrib.celery.runs import Run
from telha_queue.facade.framework_tasks import STARTED
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.jobs import FLAGS, ended, jobs_of, on_directory
from tests.contrib.celery.outcome_tasks import end, wait
from tests.contrib.celery.support import SCOPE, kill, run_worker, wait_until
from tests.contrib.celery.tasks import add

pytestmark = [pytest.mark.usefixtures("app"), on_directory]


def started_ids(app, broker, waiting):
    """Return the tasks whose jobs are marked as started, once the worker has had the chance to start `waiting`."""
    wait_until(lambda: all(jobs_of(broker, result)[0].state == JobState.LEASED for result in waiting))
    for _ in range(2):  # the second reply follows a whole turn of the event loop
        assert app.control.ping(limit=1, timeout=TIMEOUT_SECS)
    jobs = broker.queue.list(SCOPE, state=JobState.LEASED)
    return [job.headers["task_id"] for job in jobs if job.continuation == STARTED]


@pytest.mark.parametrize("cause", ["recycled", "killed", "timed out", "no semaphore"])
def test_tasks_behind_a_running_one_survive_a_kill(app, broker, gate, cause):
    settings = {"worker_pool_putlocks": cause != "no semaphore", "worker_lost_wait": 0.1}
    settings |= {"worker_max_tasks_per_child": 1} if cause == "recycled" else {}
    lease = {"broker_transport_options": {"lease_ttl_secs": 1}}
    for _ in range(2):
        if cause == "timed out":
            wait.apply_async([gate.getsockname()], time_limit=0.5)
        else:
            end.delay("kill" if cause == "killed" else "return")
    running, *waiting = wait.delay(gate.getsockname()), add.delay(1, 1), add.delay(2, 2)
    with run_worker(broker, *FLAGS, "--concurrency=1", **settings, **lease) as worker:
        wait_until(lambda: jobs_of(broker, running)[0].progress_text)
        assert started_ids(app, broker, waiting) == [running.id]
        kill(worker)
    with run_worker(broker, *FLAGS, "--pool=solo", **lease):
        assert [result.get(timeout=TIMEOUT_SECS) for result in waiting] == [2, 4]
        job = ended(broker, running)
    assert (job.state, job.lease_generation) == (JobState.DEAD, 1)


def test_no_start_behind_a_task_that_outlived_a_reconnection(app, broker, gate):
    running, waiting = wait.delay(gate.getsockname()), add.delay(1, 1)
    with run_worker(broker, *FLAGS, "--concurrency=1"):
        with gate.accept()[0]:
            wait_until(lambda: jobs_of(broker, running)[0].progress_text)
            app.control.broadcast("lose_connection")
            wait_until(lambda: jobs_of(broker, waiting)[0].lease_generation == 2)
            assert started_ids(app, broker, [waiting]) == [running.id]
        assert waiting.get(timeout=TIMEOUT_SECS) == 2


@pytest.mark.parametrize(
    "cause", ["recycled", pytest.param("too large", marks=pytest.mark.linux(tool="/proc")), "timed out"]
)
def test_no_start_while_a_process_is_replaced(app, broker, gate, cause):
    time_limit = 1 if cause == "timed out" else None
    stall = broker.folder / "stall"
    settings = {"stall_file": str(stall), "worker_proc_alive_timeout": 600}
    settings |= {"worker_max_tasks_per_child": 1} if cause == "recycled" else {}
    settings |= {"worker_max_memory_per_child": 1} if cause == "too large" else {}
    with run_worker(broker, *FLAGS, "--concurrency=1", **settings):
        running = wait.apply_async([gate.getsockname()], time_limit=time_limit)
        waiting = add.delay(1, 1)
        with gate.accept()[0]:
            stall.touch()
            if time_limit:
                ended(broker, running)
        ended(broker, running)
        wait_until(stall.read_text)
        assert started_ids(app, broker, [waiting]) == []


@pytest.mark.parametrize("limit_kib", [1, 1 << 30])
def test_tasks_run_under_a_memory_limit(broker, limit_kib):
    results = [add.delay(number, 1) for number in range(4)]
    with run_worker(broker, *FLAGS, "--concurrency=2", worker_max_memory_per_child=limit_kib):
        assert [result.get(timeout=TIMEOUT_SECS) for result in results] == [1, 2, 3, 4]


def test_revoked_tasks_give_their_turn_to_the_next(broker, gate):
    running, *revoked, last = wait.delay(gate.getsockname()), *(add.delay(number, 1) for number in range(4))
    with run_worker(broker, *FLAGS, "--concurrency=1", worker_prefetch_multiplier=8):
        with gate.accept()[0]:
            wait_until(lambda: jobs_of(broker, last)[0].state == JobState.LEASED)
            for result in revoked:
                result.revoke()
        assert last.get(timeout=TIMEOUT_SECS) == 4
    assert ended(broker, running).state == JobState.COMPLETED


def test_prefork_pool_may_accept_a_revoked_task_in_the_main_process():
    """It does so when the task's process exits before reading it. An exception would end the worker."""

    class Request(MagicMock):
        on_accepted = MagicMock()

    worker, request = MagicMock(**{"pool.is_green": False}), Request(**{"revoked.return_value": True})
    run = Run(worker=worker, deliveries=MagicMock(), request=request, received_at=0)
    copy_context().run(run.on_accepted, os.getpid())
    Request.on_accepted.assert_called_once_with(request, os.getpid())
