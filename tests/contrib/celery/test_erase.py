"""A task that still runs when its scope is erased cannot publish into it."""

import pytest

from tests.contrib.celery import tasks
from tests.contrib.celery.support import SCOPE, run_worker


@pytest.mark.parametrize("pool", ["prefork", "threads"])
def test_running_task_cannot_bring_the_scope_back(broker, app, gate, pool):
    tasks.fan_out.delay(gate.getsockname())
    with run_worker(broker, "--pool", pool, "--concurrency", "1", "--without-mingle"), gate.accept()[0] as task:
        assert task.recv(1) == b"1"
        assert broker.queue.erase(SCOPE).jobs == 2
        task.sendall(b"1")
        assert task.recv(7) == b"refused"
        assert not broker.queue.list(SCOPE)
