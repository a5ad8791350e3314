"""`purge_completed_after_secs` beside processes of release 0.4.0, which keep the setting but do not apply it."""

import json
import subprocess
import sys
from contextlib import contextmanager

import pytest

from telha_queue import JobState, Queue, QueueConfig, Scope, connect
from telha_queue.doctor.checks import diagnose
from telha_queue.doctor.hosts import host_of
from telha_queue.errors import UnsupportedByEngine
from telha_queue.reports import Setting
from tests.compat.released_code import build_release
from tests.compat.test_rolling_upgrade import environment

pytestmark = [pytest.mark.matrix, pytest.mark.timeout(600)]

ACME = Scope.named("acme")
NAME = "purge_completed_after_secs"
WORKER = """
import sys
from telha_queue import *
from telha_queue.worker import Worker, task
ACME = Scope.named("acme")
where = sys.argv[1]
with connect(where) if "://" in where else Queue.open(where, shared=sys.argv[2] == "shared") as queue:
    assert "purge_completed_after_secs" not in queue.settings()
    queue.configure(max_attempts=7, idempotency_secs=3600)
    job = queue.enqueue(ACME, "mail")
    worker = Worker(queue, tasks=[task("mail")(lambda job: None)])
    worker.start()
    assert queue.wait(ACME, job.job_id, timeout_secs=60).state is JobState.COMPLETED
    worker.stop()
    assert (queue.reap_expired().purged, queue.fsck().is_clean) == (0, True)
"""
SERVER = """
import sys
from telha_queue import Queue
from telha_queue.server import Server, ServerSettings
with Queue.open(sys.argv[1]) as queue, Server(queue, sys.argv[1], ServerSettings(grpc="127.0.0.1:0")) as server:
    print(server.listeners[0].address, flush=True)
    sys.stdin.read()
"""


@contextmanager
def old_process(cwd, *arguments):
    env, pipe = environment(build_release("144b3ad6")), subprocess.PIPE
    with subprocess.Popen([sys.executable, *map(str, arguments)], env=env, cwd=cwd, stdin=pipe, stdout=pipe) as process:
        yield process


@pytest.mark.parametrize("mode", ["exclusive", "postgres"])
def test_old_worker_keeps_the_setting_and_purges_nothing(request, tmp_path, mode):
    where = request.getfixturevalue("postgres_url") if mode == "postgres" else tmp_path / "queue"

    def open_queue():
        return connect(where) if mode == "postgres" else Queue.open(where)

    queue = open_queue()
    queue.configure(**{NAME: 0.001})
    if mode == "exclusive":
        queue.close()
    with queue, old_process(tmp_path, "-c", WORKER, where, mode) as worker:
        assert worker.wait() == 0
    with open_queue() as queue:
        # The old release could not refuse its conflicting idempotency_secs, so that value prevails.
        assert queue.settings()[NAME][:2] == (3600, "adjusted")
        assert (queue.reap_expired().purged, queue.counts()[JobState.COMPLETED]) == (0, 1)
        queue.configure(idempotency_secs=None)
        assert queue.settings()[NAME] == Setting(0.001, "stored")
        queue.reap_expired()
        assert queue.counts()[JobState.COMPLETED] == 0


def test_old_owner_and_server_refuse_the_setting(tmp_path):
    path = tmp_path / "queue"
    with old_process(tmp_path, "-c", SERVER, path) as server:
        address = server.stdout.readline().decode().strip()
        with connect(address) as client, Queue.open(path, QueueConfig(), shared=True) as sharer:
            for queue in client, sharer:
                with pytest.raises(UnsupportedByEngine, match=f"support {NAME}; upgrade it"):
                    queue.configure(max_attempts=9, **{NAME: 60})
                queue.configure(purge_after_secs=60)
                assert (queue.config.max_attempts, queue.config.purge_completed_after_secs) == (5, 0)
            assert diagnose(host_of(sharer, bool, ()), names=["retention"])[0].status == "passed"
        with pytest.raises(UnsupportedByEngine, match=NAME):
            Queue.open(path, QueueConfig(**{NAME: 60}), shared=True)


def test_old_worker_and_doctor_share_an_owner_that_has_its_own_value(tmp_path):
    path = tmp_path / "queue"
    with Queue.open(path, QueueConfig(**{NAME: 3600}), shared=True):
        with old_process(tmp_path, "-c", WORKER, path, "shared") as worker:
            assert worker.wait() == 0
        with old_process(tmp_path, "-m", "telha_queue.cli", "doctor", "--json", "--path", path) as doctor:
            checks = {each["check"]: each["status"] for each in json.load(doctor.stdout)["checks"]}
    assert checks["settings"] == "passed"
