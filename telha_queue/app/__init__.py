"""`App`: tasks and workflows bound to one queue, with typed arguments and results.

    app = App("jobs")

    @app.task()
    def add(a: int, b: int) -> int:
        return a + b

    add.enqueue(2, 3).result(timeout_secs=60)       # while `telha worker tasks:app` runs

It is a layer over `Queue`, `@task` and `Worker`, and stores nothing of its own.
"""

from telha_queue.app.application import App
from telha_queue.app.handlers import current_job, current_jobs
from telha_queue.app.handles import Handle, WorkflowHandle
from telha_queue.app.inline_queue import InlineQueue
from telha_queue.app.options import JobOptions, TaskOptions, WorkerOptions, WorkflowOptions
from telha_queue.app.tasks import AppTask, AsyncAppTask, AsyncWorkflow, BoundTask, Workflow

__all__ = [
    "App",
    "AppTask",
    "AsyncAppTask",
    "AsyncWorkflow",
    "BoundTask",
    "Handle",
    "InlineQueue",
    "JobOptions",
    "TaskOptions",
    "WorkerOptions",
    "Workflow",
    "WorkflowHandle",
    "WorkflowOptions",
    "current_job",
    "current_jobs",
]
