"""Workers behave the same on different versions and builds of Python."""

import os
import subprocess
import sys
from contextvars import ContextVar, copy_context
from multiprocessing.connection import wait
from typing import TYPE_CHECKING

import pytest

from telha_queue import Scope
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import JSON, Job, Worker, task
from telha_queue.worker.processes.process_pool import _open_exit_fd

pytestmark = pytest.mark.quick

if TYPE_CHECKING:
    from numbers import Number

ACME = Scope.named("acme")


@pytest.mark.skipif(sys.version_info < (3, 14), reason="needs deferred annotations")
def test_task_annotations_may_use_names_that_only_type_checkers_import():
    seen = []

    @task("bill", codec=JSON)
    def bill(job: Job, amount: Number) -> None:
        seen.append(amount)

    with memory_queue() as queue:
        queue.enqueue(ACME, "bill", b'{"amount": 3}')
        run_due(queue, [bill])
    assert seen == [3]


def test_handlers_do_not_inherit_the_context_that_started_the_worker():
    tenant, seen = ContextVar("tenant", default=None), []

    @task("observe")
    def observe(job: Job) -> None:
        seen.append(tenant.get())

    def run() -> None:
        tenant.set("alice")
        with memory_queue() as queue:
            queue.enqueue(ACME, "observe")
            with Worker(queue, scope=ACME, tasks=[observe]) as worker:
                assert worker.wait_idle(60)

    copy_context().run(run)
    assert seen == [None]


@pytest.mark.linux
def test_process_exit_is_detected_without_os_pidfd_open(monkeypatch):
    monkeypatch.setattr("telha_queue.worker.processes.process_pool.IS_LINUX", True)
    monkeypatch.delattr("os.pidfd_open", raising=False)
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as child:
        descriptor = _open_exit_fd(child)
        assert wait([descriptor], 0) == []
    assert wait([descriptor], 0) == [descriptor]
    os.close(descriptor)
