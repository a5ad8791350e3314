"""Reads the jobs that wait for room in a backlog, which `telha jobs export` writes as pending jobs."""

from __future__ import annotations

from collections.abc import Iterator
from uuid import UUID, uuid5

from telha_queue.job import BATCH_REFERENCE_PREFIX, JobSpec
from telha_queue.model.postponed_rows import PostponedKey
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.follow_ups import Block, Guard, Reaction, read_specs, scan_rows


def postponed_rows(queue: Queue, scope: Scope | None) -> Iterator[tuple[PostponedKey, Reaction | Block]]:
    """Yield all but guards. The copy of a guarded job runs afresh, and its worker adds a new guard."""
    for key, row in scan_rows(queue, scope):
        if not isinstance(row, Guard):
            yield key, row


def jobs_by_id(queue: Queue, key: PostponedKey, row: Reaction | Block) -> dict[UUID, JobSpec]:
    """Return a row's jobs under made-up ids, through which an import restores their dependencies on each other."""
    jobs: dict[UUID, JobSpec] = {}
    by_reference: dict[object, UUID] = {}
    for position, spec in enumerate(read_specs(queue, key, row)):
        job_id = uuid5(key.job_id, f"{key.encode().hex()} {position}")
        by_reference[UUID(bytes=BATCH_REFERENCE_PREFIX + position.to_bytes(4))] = job_id
        jobs[job_id] = spec._replace(depends_on=[by_reference.get(each, each) for each in spec.depends_on or ()])
    return jobs
