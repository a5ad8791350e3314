"""A worker's histogram of waits counts each job once, at its first lease."""

from contextlib import closing

import pytest

from telha_queue import App, Flow, Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Worker, task

pytestmark = pytest.mark.quick


def test_a_resumed_workflow_adds_no_wait(tmpfs_path):
    app = App(tmpfs_path / "queue")

    @app.workflow
    def ingest(flow: Flow) -> None:
        for _ in range(2):
            flow.wait("more")

    with closing(app), app.worker() as worker:
        run = ingest.enqueue()
        for _ in range(2):
            assert worker.wait_idle()
            run.signal("more", True)
        run.result(30)
        assert worker.wait_idle()
    [counters] = (each for kind, each in worker.counters.kinds.items() if "ingest" in kind)
    assert (counters.wait.count, counters.run.count) == (1, 3)
    assert (counters.endings["released"], counters.endings["completed"]) == (2, 1)


def test_released_and_retried_jobs_add_no_wait(clock):
    with memory_queue(clock=clock) as queue:
        for _ in range(3):
            queue.enqueue(Scope.SYSTEM, "mail")
        released, dead = queue.lease_many(None, 2, worker_id="earlier")
        queue.release(released)
        queue.retry(Scope.SYSTEM, queue.fail(dead, "no", retryable=False).job_id)
        clock.advance(7)
        with Worker(queue, tasks=[task("mail")(lambda job: None)]) as worker:
            assert worker.wait_idle()
    mail = worker.counters.kinds["mail"]
    assert (mail.wait.count, round(mail.wait.sum_secs), mail.run.count, mail.endings["completed"]) == (1, 7, 3, 3)
