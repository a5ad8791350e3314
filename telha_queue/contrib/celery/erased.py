"""Keeps a task whose job has been erased from publishing, by the rule of `telha_queue.facade.running_jobs`.

A pool's process knows nothing of the worker's leases, so a message carries its own in a property.
"""

from __future__ import annotations

from typing import Any
from uuid import UUID

from celery import current_app

from telha_queue import JobRecord, Lease, Queue, Scope
from telha_queue.facade.running_jobs import confirm_lease, is_trusted, renewed_at

PROPERTY = "telha_lease"


def describe_lease(job: JobRecord, broker: str) -> dict[str, Any]:
    """Return the value of the property. `broker` is the queue's URL without its secret."""
    lease = [str(job.job_id), job.worker_id, job.lease_generation]
    return {"queue": [broker, job.scope.key.hex()], "lease": lease, "confirmed_us": renewed_at(job)}


def require_not_erased(queue: Queue, broker: str, scope: Scope) -> None:
    """Raise JobNotFound if the caller is a task of this broker and scope, and its job no longer exists."""
    task = current_app.current_worker_task
    if task is None or (own := (getattr(task.request, "properties", None) or {}).get(PROPERTY)) is None:
        return
    now_us = queue.now_us()
    if own["queue"] == [broker, scope.key.hex()] and not is_trusted(own["confirmed_us"], now_us):
        job_id, worker_id, generation = own["lease"]
        if confirm_lease(queue, Lease(scope, UUID(job_id), worker_id, generation)):
            own["confirmed_us"] = now_us
