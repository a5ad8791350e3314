"""The leases of messages, and the batched writes that start and end them."""

from __future__ import annotations

import logging
import threading
from contextlib import suppress
from itertools import count, islice

from telha_queue import JobRecord, JobState, Queue, Scope
from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.config import MAX_BATCH_JOBS, MAX_SECS
from telha_queue.contrib.celery.outcomes import ACKNOWLEDGED, Outcome
from telha_queue.errors import JobLocked, JobNotFound, LeaseConflict, StorageError, TooBusy
from telha_queue.facade.framework_tasks import STARTED
from telha_queue.keeper import Held

log = logging.getLogger("telha_queue.contrib.celery")

_STARTED_TTLS = 10
"""A started task's deadline is this many TTLs away. `Recovery` goes by its heartbeats instead, and so ends the job
before the reaper, which knows nothing of STARTED, would deliver it again."""

_FLUSH_WAIT_SECS = 2
_tags = count(1)


def log_if_dead(job: JobRecord) -> None:
    """Report a message that will not be delivered again. Celery has no way to notice this itself."""
    if job.state == JobState.DEAD:
        summary = (job.last_error or "").partition("\n")[0]
        log.error("job %s (%s) is dead: %s; to deliver it again, run telha jobs retry", job.job_id, job.kind, summary)


def has_started(job: JobRecord) -> bool:
    """Whether an earlier lease was marked STARTED, and neither its holder nor an operator has returned the job."""
    for event in reversed(job.events) if job.lease_generation > 1 else ():
        if event.transition in ("checkpoint", "released", "retried"):
            return event.transition == "checkpoint"
    return False


class Leases:
    """Leases jobs, and renews each lease until its end is written. Thread-safe.

    A tag names one lease in this process. Using an unknown tag or a lost lease changes nothing.
    """

    def __init__(self, queue: Queue, lease_ttl_secs: float, worker_id: str, *, repeats_writes: bool = False) -> None:
        """If a write fails, its leases expire, unless `repeats_writes` leaves it to the next `flush`."""
        self.worker_id = worker_id
        self.in_pool: set[int] = set()
        """The tags of the tasks whose outcome ends their lease, whenever their messages are acknowledged."""
        self._queue = queue
        self._lease_ttl_secs = lease_ttl_secs
        self._started_ttl_secs = min(lease_ttl_secs * _STARTED_TTLS, MAX_SECS)
        self._repeats_writes = repeats_writes
        self._keeper = queue.keeper()
        self._held: dict[int, tuple[JobRecord, Held]] = {}
        self._writes: dict[int, Outcome | None] = {}
        """What the next `flush` writes. None is a start."""
        self._flushing = threading.RLock()  # Celery cancels consumers in a signal handler

    def __len__(self) -> int:
        return len(self._held)

    def lease(self, scope: Scope, kinds: list[str], n: int) -> list[int]:
        """Lease up to `n` jobs and return their tags."""
        jobs = self._queue.lease_many(scope, n, kinds, worker_id=self.worker_id, lease_ttl_secs=self._lease_ttl_secs)
        if not jobs:
            return []
        tags = [next(_tags) for _ in jobs]
        holds = self._keeper.hold(jobs, timeout_secs=MAX_SECS)
        self._held.update(zip(tags, zip(jobs, holds, strict=True), strict=True))
        return tags

    def job(self, tag: int) -> JobRecord | None:
        """Return a tag's job, or None if its lease has ended or is known to be lost."""
        job, hold = self._held.get(tag, (None, None))
        return None if hold is None or hold.over else job

    def start(self, tag: int) -> None:
        """Make the next `flush` mark a job STARTED."""
        self._writes.setdefault(tag, None)

    def end(self, tag: int, outcome: Outcome) -> None:
        """Make the next `flush` end a lease. The first outcome counts, unless it is a mere acknowledgement."""
        if tag in self._held and self._writes.get(tag) in (None, ACKNOWLEDGED):
            self._writes[tag] = outcome

    def confirm(self, tag: int) -> None:
        """Renew a lease now, so that `job` knows whether it is lost."""
        if job := self.job(tag):
            try:
                self._queue.extend(job)
            except (LeaseConflict, JobNotFound):
                self._drop([tag])

    def extend_started(self, tags: list[int]) -> None:
        """Keep the deadlines of STARTED jobs distant."""
        jobs = [job for tag in tags if (job := self.job(tag))]
        for first in range(0, len(jobs), MAX_BATCH_JOBS):
            batch = jobs[first : first + MAX_BATCH_JOBS]
            skipping_locked(self._queue.extend_many, batch, lease_ttl_secs=self._started_ttl_secs)

    def flush(self) -> None:
        """Write the starts and ends so far, in batches. Waits for another thread's flush, or repeats its writes."""
        if not self._writes:
            return
        # Celery's handler of a cold shutdown waits for the pool's threads, and may have interrupted a flush.
        is_locked = self._flushing.acquire(timeout=_FLUSH_WAIT_SECS)
        try:
            writes = iter(self._writes.copy().items())
            while batch := dict(islice(writes, MAX_BATCH_JOBS)):
                is_settled = True
                try:
                    self._write_locked_last(batch)
                except (StorageError, TooBusy):
                    is_settled = not self._repeats_writes
                    raise
                finally:
                    if is_settled:
                        self._forget(batch)
        finally:
            if is_locked:
                self._flushing.release()

    def close(self) -> None:
        """Flush, and let the remaining leases expire."""
        self._repeats_writes = False  # this is the last flush
        try:
            self.flush()
        finally:
            self._held.clear()
            self._keeper.close()

    def _write_locked_last(self, batch: dict[int, Outcome | None]) -> None:
        """Write the unlocked jobs first. A locked end that the next `flush` can repeat is removed from `batch`."""
        locked: list[int] = []
        skipping_locked(self._write, batch, locked)
        for tag in locked:
            if self._repeats_writes and batch[tag] is not None:
                del batch[tag]
            else:  # a start must be stored before its task runs
                self._write({tag: batch[tag]}, [])

    def _write(self, batch: dict[int, Outcome | None], locked: list[int]) -> None:
        logged = set()
        try:
            with self._queue.transaction() as tx:
                for tag, outcome in batch.items():
                    if tag not in self._held:
                        continue
                    job, _ = self._held[tag]
                    if outcome is None:
                        tx.checkpoint(job, STARTED, lease_ttl_secs=self._started_ttl_secs)
                    elif outcome.error is not None:
                        tx.fail(job, outcome.error, retryable=outcome.requeued, delay_secs=0, cause=outcome.cause)
                        if outcome.is_logged and not outcome.requeued:
                            logged.add(job.job_id)
                    elif outcome.requeued:
                        tx.release(job)
                    else:
                        tx.complete(job, result=outcome.result, late="accept_if_unclaimed")
        except (LeaseConflict, JobNotFound, JobLocked) as error:
            if len(batch) > 1:  # one job rejects the whole transaction
                for tag, outcome in batch.items():
                    self._write({tag: outcome}, locked)
            elif isinstance(error, JobLocked):
                locked.extend(batch)
            else:
                log.warning("ignored the start or end of a delivery: %s", error)
                self._drop(list(batch))
        else:
            for job in tx.jobs:
                if job.job_id not in logged:
                    log_if_dead(job)

    def _forget(self, batch: dict[int, Outcome | None]) -> None:
        self._drop([tag for tag, outcome in batch.items() if outcome is not None])
        for tag in batch:
            # A start may have been replaced by an end meanwhile, so it is put back if that is the case.
            if (pending := self._writes.pop(tag, None)) is not None:
                self.end(tag, pending)

    def _drop(self, tags: list[int]) -> None:
        holds = []
        for tag in tags:
            with suppress(KeyError):
                holds.append(self._held.pop(tag)[1])
        self._keeper.end(holds)
