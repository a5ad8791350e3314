"""Workers and job dependencies."""

from __future__ import annotations

import pytest

from telha_queue.job import JobState
from telha_queue.scope import Scope
from telha_queue.worker import JSON, Job, Worker, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_fan_in_job_runs_after_its_dependencies(queue):
    order = []

    @task("page", codec=JSON)
    def page(job: Job, number: int) -> None:
        order.append(number)

    @task("index")
    def index(job: Job) -> None:
        order.append(job.payload.decode())

    pages = [page.spec(number) for number in range(20)]
    queue.enqueue_many(ACME, [*pages, index.options(depends_on=pages).spec(b"index")], atomic=True)
    with Worker(queue, tasks=[page, index], concurrency=4) as worker:
        worker.wait_idle()
    assert order[20:] == ["index"]
    assert sorted(order[:20]) == list(range(20))


def test_worker_is_idle_while_dead_job_blocks_dependents(queue):
    @task("page", max_attempts=1)
    def page(job: Job) -> None:
        raise ValueError("torn")

    first = page.enqueue(queue, ACME)
    blocked_job = page.options(depends_on=[first]).enqueue(queue, ACME)
    cancelled_job = page.options(depends_on=[first], dependency_policy="cancel").enqueue(queue, ACME)
    with Worker(queue, tasks=[page]) as worker:
        worker.wait_idle()
    assert queue.get(ACME, blocked_job.job_id).is_held
    assert queue.get(ACME, cancelled_job.job_id).state == JobState.DEAD
