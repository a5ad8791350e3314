"""`Job.is_last_attempt` follows the limit of the job, else that of the task, else that of the queue."""

import pytest

from telha_queue import QueueConfig, Scope
from telha_queue.testing import memory_queue
from telha_queue.worker import Job, Retry, Worker, task

pytestmark = pytest.mark.quick


@task("thread", max_attempts=2, keeps_result=True)
def in_thread(job: Job) -> bytes:
    if not job.is_last_attempt:
        raise Retry(delay_secs=0)
    return b"%d" % job.attempt


@task("process", max_attempts=2, keeps_result=True, process=True)
def in_process(job: Job) -> bytes:
    return in_thread(job)


@pytest.mark.parametrize("declared", [in_thread, in_process], ids=["thread", "process"])
def test_last_attempt(declared):
    scope = Scope.named("acme")
    with memory_queue(QueueConfig(max_attempts=3)) as queue, Worker(queue, tasks=[declared]):
        for limit, expected in (None, b"2"), (4, b"4"):
            job = queue.enqueue(scope, declared.kind, b"", max_attempts=limit)
            assert queue.wait(scope, job.job_id, 60).result == expected
