"""Workers that are killed, stopped or kept busy, and the other pools."""

import pytest
from celery import chord

from telha_queue import JobState
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.support import SCOPE, kill, run_worker, wait_until
from tests.contrib.celery.tasks import add, echo, gated, poison
from tests.owners import kill_owner

pytestmark = pytest.mark.usefixtures("app")
FLAGS = ("--without-mingle", "--concurrency=1")
SHORT_LEASE = {"broker_transport_options": {"lease_ttl_secs": 1.5}}


def transitions(job):
    return [event.transition for event in job.events if event.transition not in ("extended", "checkpoint")]


def test_task_runs_again_after_kill(broker, gate):
    result = gated.delay(gate.getsockname())
    with run_worker(broker, *FLAGS, **SHORT_LEASE) as first, gate.accept()[0]:
        kill(first)
    with run_worker(broker, *FLAGS, **SHORT_LEASE):
        gate.accept()[0].close()
        assert result.get(timeout=TIMEOUT_SECS) is True  # redelivered
        [job] = wait_until(lambda: broker.queue.list(SCOPE, state=JobState.COMPLETED))
    assert (job.crashes, job.lease_generation) == (1, 2)


@pytest.mark.parametrize("pool", ["prefork", "solo", "threads"])
def test_running_and_prefetched_tasks_outlast_the_lease(broker, gate, pool):
    def renewals():
        broker.queue.reap_expired()
        return min(sum(e.count for e in job.events if e.transition == "extended") for job in broker.queue.list(SCOPE))

    running, prefetched = gated.delay(gate.getsockname()), add.delay(1, 1)
    with run_worker(broker, *FLAGS, f"--pool={pool}", **SHORT_LEASE):
        with gate.accept()[0]:
            wait_until(lambda: renewals() > 4)  # the third renewal falls on the first deadline
        assert (running.get(timeout=TIMEOUT_SECS), prefetched.get(timeout=TIMEOUT_SECS)) == (False, 2)
        wait_until(lambda: broker.queue.counts(SCOPE)[JobState.COMPLETED] == 2)
    assert [transitions(job) for job in broker.queue.list(SCOPE)] == [["enqueued", "leased", "completed"]] * 2


def test_warm_shutdown_finishes_one_task_and_releases_the_other(app, broker, gate):
    gated.delay(gate.getsockname())
    add.delay(1, 1)
    with run_worker(broker, *FLAGS) as worker:
        with gate.accept()[0]:
            # Celery's pool forgets a task, and then takes 30 s to exit, unless it has seen the task start.
            wait_until(lambda: any((app.control.inspect(limit=1).active() or {}).values()))
            worker.terminate()
            wait_until(lambda: not broker.queue.workers())
        assert worker.wait(TIMEOUT_SECS) == 0
    jobs = {job.kind: (job.state, job.attempts) for job in broker.queue.list(SCOPE)}
    assert jobs == {"celery:gated": (JobState.COMPLETED, 0), "celery:add": (JobState.PENDING, 0)}


def test_task_that_kills_its_process_ends_up_dead(app, broker, capfd):
    app.conf.broker_transport_options = {"max_attempts": 2}
    poison.delay()
    with run_worker(broker, *FLAGS, worker_lost_wait=0.1):
        [job] = wait_until(lambda: broker.queue.list(SCOPE, state=JobState.DEAD))
        assert add.delay(1, 1).get(timeout=TIMEOUT_SECS) == 2
    assert (job.kind, job.attempts) == ("celery:poison", 2)
    assert f"job {job.job_id} (celery:poison) is dead" in capfd.readouterr().err


@pytest.mark.parametrize("flag", ["--pool=solo", "--pool=threads", "--pool=gevent", "--max-tasks-per-child=1"])
def test_other_pools(broker, flag):
    with run_worker(broker, "--without-mingle", "--concurrency=2", flag):
        result = chord([add.s(n, n) for n in range(12)], echo.s())()
        assert result.get(timeout=2 * TIMEOUT_SECS) == list(range(0, 24, 2))
        wait_until(lambda: broker.queue.counts(SCOPE)[JobState.COMPLETED] == 13)


def test_new_worker_learns_revocations(app, broker):
    def inspect(node):
        return app.control.inspect([node], timeout=0.5)

    with run_worker(broker, "--pool=solo", "--hostname=a@test"):
        wait_until(inspect("a@test").ping)
        app.control.revoke("some-id", destination=["a@test"], reply=True, timeout=TIMEOUT_SECS)
        with run_worker(broker, "--pool=solo", "--hostname=b@test"):
            assert wait_until(inspect("b@test").revoked) == {"b@test": ["some-id"]}


@pytest.mark.parametrize("broker", ["directory"], indirect=True)
def test_task_survives_the_owner(broker, gate):
    result = gated.delay(gate.getsockname())
    with run_worker(broker, *FLAGS):
        with gate.accept()[0]:
            kill_owner(broker.folder)
        assert result.get(timeout=TIMEOUT_SECS) is False
        assert add.delay(1, 1).get(timeout=TIMEOUT_SECS) == 2
