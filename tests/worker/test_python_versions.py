"""Tasks behave the same on Python versions that defer annotations or let threads inherit context variables."""

import sys
from contextvars import ContextVar, copy_context
from typing import TYPE_CHECKING

import pytest

from telha_queue import Scope
from telha_queue.testing import memory_queue, run_due
from telha_queue.worker import JSON, Job, Worker, task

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
