"""Reports that the handler of a workflow's cancelled job has stopped, which its deferred jobs may be waiting for.

The queue rejects that handler's outcome, so the report is a wake job; see workflows/clean_up.py.
"""

from __future__ import annotations

from contextlib import suppress

from telha_queue.config import WAKE_KIND
from telha_queue.errors import JobError
from telha_queue.job import JobRecord
from telha_queue.model.workflow_rows import place_of
from telha_queue.queue import Queue
from telha_queue.tasks.codecs import JSON

STOPPED_HEADER = "telha-stopped"
"""Holds the generation of the lease."""


def report_stop(queue: Queue, job: JobRecord, lease_generation: int, *, is_workflow: bool) -> None:
    """Report the stop, if the job is a workflow or a child. After an error, the clean-up waits for one TTL."""
    if is_workflow or place_of(job) is not None:
        payload = JSON.encode({"job_id": str(job.job_id)})
        with suppress(JobError):  # for example, the token may only lease
            queue.enqueue(job.scope, WAKE_KIND, payload, priority=0, headers={STOPPED_HEADER: str(lease_generation)})
