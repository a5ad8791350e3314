"""Releases many leases with few calls."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress

from telha_queue._internal.skip_locked import LOCKED_RETRY_SECS, skipping_locked
from telha_queue.errors import JobError, JobLocked, StorageError, TooBusy
from telha_queue.job import JobRecord, Outcomes
from telha_queue.queue import Queue
from telha_queue.worker.monitoring.log_stalls import TimedLogger

log = TimedLogger(logging.getLogger("telha_queue.worker"))


def release_together(
    queue: Queue, leases: Sequence[JobRecord], delay_secs: Callable[[], float] = lambda: 0
) -> list[JobRecord]:
    """Release from 1 to 1,000 jobs in one call, each with its own delay. One lost lease or locked job rejects all."""
    if len(leases) == 1:
        return [queue.release(leases[0], delay_secs=delay_secs())]
    with queue.transaction() as transaction:
        for lease in leases:
            transaction.release(lease, delay_secs=delay_secs())
    return transaction.jobs


def release_all(queue: Queue, leases: Sequence[JobRecord], delay_secs: Callable[[], float] = lambda: 0) -> Outcomes:
    """Like `release_together`, but return a record or an error for each job. A rejected call is repeated in halves."""
    try:
        return [*skipping_locked(release_together, queue, leases, delay_secs)]
    except JobError as error:
        if len(leases) == 1 or isinstance(error, (StorageError, TooBusy)):
            return [error] * len(leases)
    half = len(leases) // 2
    return release_all(queue, leases[:half], delay_secs) + release_all(queue, leases[half:], delay_secs)


def give_back(queue: Queue, leases: Sequence[JobRecord]) -> None:
    """Release jobs that the worker does not track. Those that are locked are retried in the background."""
    locked = []
    for lease, result in zip(leases, release_all(queue, leases), strict=True):
        if isinstance(result, JobLocked):
            locked.append(lease)
        elif isinstance(result, JobError):
            log.warning("job %s: could not release it, so its lease will expire: %s", lease.job_id, result)
    if locked:
        retry = threading.Timer(LOCKED_RETRY_SECS, give_back, (queue, locked))
        retry.daemon = True
        with suppress(RuntimeError):  # out of threads
            retry.start()
