"""Releases many leases with few calls."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from telha_queue.engines.optional import has_database
from telha_queue.errors import JobError, StorageError, TooBusy
from telha_queue.job import JobRecord, Outcomes
from telha_queue.queue import Queue


def locked_ids(queue: Queue, leases: Sequence[JobRecord]) -> set[bytes]:
    """Return the jobs that are known to be locked by a transaction. One would delay the release of all the others."""
    if has_database(queue._engine):
        with suppress(JobError):  # the release reports it
            return queue._engine.locked_among([lease.job_id.bytes for lease in leases])
    return set()


def release_together(queue: Queue, leases: Sequence[JobRecord]) -> list[JobRecord]:
    """Release from 1 to 1,000 jobs in one call. One lost lease rejects all of them."""
    if len(leases) == 1:
        return [queue.release(leases[0])]
    with queue.transaction() as transaction:
        for lease in leases:
            transaction.release(lease)
    return transaction.jobs


def release_all(queue: Queue, leases: Sequence[JobRecord]) -> Outcomes:
    """Like `release_together`, but return a record or an error for each job. A rejected call is repeated in halves."""
    try:
        return [*release_together(queue, leases)]
    except JobError as error:
        if len(leases) == 1 or isinstance(error, (StorageError, TooBusy)):
            return [error] * len(leases)
    half = len(leases) // 2
    return release_all(queue, leases[:half]) + release_all(queue, leases[half:])
