"""Worker runtime: runs task handlers concurrently, with lease renewal, timeouts, retries and graceful shutdown.

    from telha_queue.worker import Job, Worker, task

    @task("ingest:pdf", timeout_secs=600, max_attempts=4)
    def ingest(job: Job) -> None: ...

    Worker(queue, tasks=[ingest], concurrency=16).run()

The worker uses only the `Queue` API, so it runs on every engine. `worker.py` describes how the components fit together.
"""

from importlib import import_module as _import_module

from telha_queue.worker.codecs import JSON, MSGPACK, BadPayload, Codec
from telha_queue.worker.deaths import Death
from telha_queue.worker.job import Job, Lost
from telha_queue.worker.lanes import Lane
from telha_queue.worker.periodic import periodic
from telha_queue.worker.retry_classification import ErrorRules, Permanent, Released, Retry, Throttled
from telha_queue.worker.task import BatchTask, BytesBatchTask, BytesTask, Task, task
from telha_queue.worker.typed import TYPED
from telha_queue.worker.worker import Worker

# These functions have the names of their modules. Loading a module binds its name here, and with lazy imports
# (Python 3.15) that would happen after the lines above. So load each one now, and bind the function last.
for _name in "periodic", "task":
    globals()[_name] = getattr(_import_module(f"{__name__}.{_name}"), _name)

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
