"""Worker runtime: runs task handlers concurrently, with lease renewal, timeouts, retries and graceful shutdown.

    from telha_queue.worker import Job, Worker, task

    @task("ingest:pdf", timeout_secs=600, max_attempts=4)
    def ingest(job: Job) -> None: ...

    Worker(queue, tasks=[ingest], concurrency=16).run()

The worker uses only the `Queue` API, so it runs on every engine. `worker.py` describes how the components fit together.
"""

from telha_queue.schedules.periodic import periodic
from telha_queue.tasks.codecs import JSON, MSGPACK, BadPayload, Codec
from telha_queue.tasks.codecs.typed import TYPED
from telha_queue.tasks.deaths import Death
from telha_queue.tasks.job import Job, Lost
from telha_queue.tasks.retry_classification import ErrorRules, Permanent, Released, Retry, Throttled
from telha_queue.tasks.task import BatchTask, BytesBatchTask, BytesTask, Task, task
from telha_queue.worker.lanes import Lane
from telha_queue.worker.worker import Worker

__all__ = [
    "BadPayload",
    "BatchTask",
    "BytesBatchTask",
    "BytesTask",
    "Codec",
    "Death",
    "ErrorRules",
    "JSON",
    "Job",
    "Lane",
    "Lost",
    "MSGPACK",
    "Permanent",
    "Released",
    "Retry",
    "TYPED",
    "Task",
    "Throttled",
    "Worker",
    "periodic",
    "task",
]
