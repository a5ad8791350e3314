"""One deadline bounds the stop of a worker whose database is stuck, and a slow one loses no outcome."""

import os
import signal
import subprocess
import sys
import threading
from contextlib import ExitStack

import pytest

from telha_queue import Scope, connect
from telha_queue.worker import Worker, task
from tests.polling import wait_until
from tests.postgres.activity import wait_until_blocked
from tests.postgres.servers import Server
from tests.postgres.test_stopping import freeze, lock, lose_standby

SCOPE = Scope.SYSTEM
GRACE_SECS = 1
BOUND_SECS = GRACE_SECS + 9
"""A limited handler and a stuck write get 3 s each. The rest allows for a busy machine."""
TASKS = """
import threading
from telha_queue.worker import task

@task("hangs")
def hangs(job):
    open(f"{job.job_id}.started", "w").close()
    threading.Event().wait()
"""
SETTINGS = """
import os

SECRET_KEY = "test"
INSTALLED_APPS = ["telha_queue.contrib.django"]
TASKS = {"default": {"BACKEND": "telha_queue.contrib.django.TelhaBackend", "OPTIONS": {"ADDRESS": os.environ["URL"]}}}
"""
SLOW_WRITES = """
CREATE FUNCTION {schema}.delay() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(%s); RETURN NULL; END';
CREATE TRIGGER delay AFTER UPDATE ON {schema}.job FOR EACH STATEMENT EXECUTE FUNCTION {schema}.delay()
"""


def lock_rows(server, stack):
    """Reads and the worker's announcements are still answered."""
    stack.enter_context(server.connect(autocommit=False)).execute("SELECT FROM telha.job FOR UPDATE")


@pytest.mark.parametrize("fault", [freeze, lock, lock_rows, lose_standby])
@pytest.mark.parametrize("command", ["one process", "two processes", "django"])
def test_command_exits_soon_after_its_grace_period(tmp_path, command, fault):
    (tmp_path / "stuck_tasks.py").write_text(TASKS)
    (tmp_path / "stuck_settings.py").write_text(SETTINGS)
    with Server() as server, ExitStack() as stack:
        telha = ["telha_queue.cli", "worker", "stuck_tasks", "--server", server.dsn, "--health", "127.0.0.1:0"]
        arguments, workers, running = {
            "one process": (telha, 1, 2),
            "two processes": ([*telha, "--processes=2"], 2, 2),
            "django": (["django", "telha_worker", "--settings=stuck_settings"], 1, 0),
        }[command]
        with connect(server.dsn) as queue:
            queue.set_limit("few", kinds="hangs", running=5)
            jobs = [queue.enqueue(SCOPE, "hangs") for _ in range(running)]
            process = subprocess.Popen(
                [sys.executable, "-m", *arguments, f"--grace-secs={GRACE_SECS}"],
                cwd=tmp_path,
                env={**os.environ, "URL": server.dsn, "TELHA_REAPER_INTERVAL_SECS": "0.1"},
            )
            stack.enter_context(process)
            stack.callback(process.kill)
            wait_until(lambda: len(queue.workers()) == workers)
            wait_until(lambda: all((tmp_path / f"{job.job_id}.started").exists() for job in jobs))
        fault(server, stack)
        process.send_signal(signal.SIGTERM)
        assert process.wait(BOUND_SECS) == (6 if running else 0)


@pytest.mark.parametrize(("write_secs", "count"), [(0.3, 8), (1, 2)])
def test_slow_database_stores_every_release(postgres, postgres_url, postgres_schema, write_secs, count):
    hang = threading.Event()
    with connect(postgres_url) as queue, ExitStack() as stack:
        stack.callback(hang.set)
        jobs = [queue.enqueue(SCOPE, "hangs") for _ in range(count)]
        with Worker(queue, tasks=[task("hangs")(lambda job: hang.wait())], concurrency=count) as worker:
            wait_until(lambda: worker.load()["general"].used == count)
            postgres.execute(SLOW_WRITES.format(schema=postgres_schema) % write_secs)
            worker.stop(grace_secs=0)
            assert [queue.find(job.job_id).events[-1].transition for job in jobs] == ["released"] * count


def test_blocked_lease_does_not_delay_releases(postgres_url, monkeypatch):
    hang, is_blocked = threading.Event(), threading.Event()
    with connect(postgres_url) as queue, ExitStack() as stack:
        stack.callback(hang.set)
        job = queue.enqueue(SCOPE, "hangs")
        with Worker(queue, tasks=[task("hangs")(lambda job: hang.wait())]) as worker:
            wait_until(lambda: worker.load()["general"].used)
            monkeypatch.setattr(queue, "lease_many", lambda *args, **options: (is_blocked.set(), hang.wait(), [])[-1])
            assert is_blocked.wait(20)
            worker.stop(grace_secs=0)
            assert queue.find(job.job_id).events[-1].transition == "released"


def test_exit_cancels_a_blocked_lease(postgres, postgres_url, postgres_schema, tmp_path):
    (tmp_path / "stuck_tasks.py").write_text(TASKS)
    command = [
        sys.executable,
        "-m",
        "telha_queue.cli",
        "worker",
        "stuck_tasks",
        "--server",
        postgres_url,
        "--grace-secs=0",
    ]
    with connect(postgres_url) as queue, ExitStack() as stack:
        process = stack.enter_context(subprocess.Popen(command, cwd=tmp_path))
        stack.callback(process.kill)
        wait_until(queue.workers)
        stack.enter_context(postgres.connect(autocommit=False)).execute(f"LOCK {postgres_schema}.job IN SHARE MODE")
        wait_until_blocked(postgres)
        process.terminate()
        assert process.wait(BOUND_SECS) == 0
        wait_until(lambda: not postgres.execute("SELECT 1 FROM pg_locks WHERE NOT granted"))
