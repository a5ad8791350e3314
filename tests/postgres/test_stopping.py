"""A worker stops, and its queue closes, however long calls would wait for the database."""

import gc
import os
import signal
import threading
from contextlib import ExitStack

import pytest

from telha_queue import JobState, QueueConfig, Scope, connect
from telha_queue.errors import StorageError
from telha_queue.worker import Worker, task
from tests.polling import wait_until
from tests.postgres.activity import wait_until_blocked
from tests.postgres.servers import Server
from tests.postgres.test_synchronous_standby import require_standby

SCOPE = Scope.SYSTEM
PATIENCE_SECS = 3600
"""A test that waited for a call would time out."""


def shut_down(server, stack):
    server.stop()


def freeze(server, stack):
    """To its clients, this is also a partition."""
    backends = server.execute("SELECT pid FROM pg_stat_activity WHERE application_name = 'telha'")
    for pid in server.process.pid, *(pid for (pid,) in backends):
        os.kill(pid, signal.SIGSTOP)
        stack.callback(os.kill, pid, signal.SIGCONT)


def lock(server, stack):
    tables = server.execute("SELECT string_agg('telha.' || tablename, ', ') FROM pg_tables WHERE schemaname = 'telha'")
    connection = stack.enter_context(server.connect(autocommit=False))
    server.wait_until(lambda: connection.rollback() or connection.execute(f"LOCK TABLE {tables[0][0]} NOWAIT"))


def lose_standby(server, stack):
    require_standby(server, "absent")


@pytest.mark.quick
def test_dropped_queue_disconnects(postgres, postgres_url):
    queue = connect(f"{postgres_url}&application_name=dropped")
    queue.enqueue(SCOPE, "k")
    queue.database.notifications.listen()
    wait_until(lambda: queue.database.notifications._listener)
    queue = None
    sessions = "SELECT 1 FROM pg_stat_activity WHERE application_name = 'dropped'"
    wait_until(lambda: (gc.collect(), postgres.execute(sessions))[1] == [])


def test_lease_that_returns_during_close_is_released(postgres_url, monkeypatch):
    with connect(postgres_url) as queue, connect(postgres_url) as other:
        job, run = queue.enqueue(SCOPE, "k"), queue.database.run

        def run_then_close(*args, **kwargs):
            rows = run(*args, **kwargs)
            queue.database._is_closed = kwargs.get("writes", False)
            return rows

        monkeypatch.setattr(queue.database, "run", run_then_close)
        with pytest.raises(StorageError, match="closed"):
            queue.lease_next(SCOPE, worker_id="w")
        wait_until(lambda: other.find(job.job_id).events[-1].transition == "released")


def test_close_cancels_a_blocked_lease(postgres, postgres_url, postgres_schema):
    errors = []

    def lease():
        with pytest.raises(StorageError) as caught:
            queue.lease_next(SCOPE, worker_id="w")
        errors.append(caught)

    with connect(postgres_url, patience_secs=PATIENCE_SECS) as queue, postgres.connect(autocommit=False) as other:
        job = queue.enqueue(SCOPE, "k")
        other.execute(f"LOCK TABLE {postgres_schema}.job IN SHARE MODE")
        threading.Thread(target=lease).start()
        wait_until_blocked(postgres)
        queue.close()
        wait_until(lambda: errors)
    with connect(postgres_url) as queue:
        wait_until(lambda: queue.find(job.job_id).state == JobState.PENDING)


@pytest.mark.parametrize("fault", [shut_down, freeze, lock, lose_standby])
def test_worker_stops(fault):
    finish, hang = threading.Event(), threading.Event()
    tasks = [task("finishes")(lambda job: finish.wait() and None), task("hangs")(lambda job: hang.wait() and None)]
    config = QueueConfig(lease_ttl_secs=3, reaper_interval_secs=0.1)
    with Server() as server, ExitStack() as stack:
        stack.callback(hang.set)
        with connect(server.dsn, patience_secs=PATIENCE_SECS, config=config) as queue:
            queue.set_limit("few", kinds="hangs", running=5)
            for kind in "finishes", "hangs", "hangs":
                queue.enqueue(SCOPE, kind)
            with Worker(queue, tasks=tasks) as worker:
                wait_until(lambda: worker.load()["general"].used == 3)
                fault(server, stack)
                finish.set()
                assert not worker.stop(grace_secs=1)


@pytest.mark.parametrize("fault", [shut_down, freeze, lock])
def test_idle_worker_does_not_wait_for_its_grace_period(fault):
    with Server() as server, ExitStack() as stack, connect(server.dsn, patience_secs=PATIENCE_SECS) as queue:
        worker = Worker(queue, tasks=[task("idle")(lambda job: None)], grace_secs=PATIENCE_SECS)
        with worker:
            assert worker.wait_idle()
            fault(server, stack)
            worker._poller.interrupt()
            assert worker.stop()
