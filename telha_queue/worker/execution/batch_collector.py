"""Collects the jobs of batch tasks into batches.

A batch occupies one slot, however many jobs it has. It opens when the worker leases a job of its kind in the usual
order, so batches compete fairly with other kinds. Further jobs are leased without a slot, until the batch is full or
has waited for `batch_wait_secs`.

A job that has failed is retried in a smaller batch, so that the job that causes a failure ends up alone. The size
follows from the job's record, and therefore also holds after a crash and in another worker.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence

from telha_queue.config import QueueConfig
from telha_queue.job import Exact, JobRecord
from telha_queue.tasks.task import AnyTask
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.lanes import Share
from telha_queue.worker.policy import would_die_of_crash
from telha_queue.worker.slots import Slots


def batch_size(task: AnyTask, record: JobRecord, config: QueueConfig) -> int:
    """Return the size of the largest batch that a job may join: a quarter per failure, and 1 for a final retry."""
    size = task.limits.batch or 1
    if not record.attempts:
        return size
    if would_die_of_crash(task, record, config):
        return 1
    return max(size >> 2 * record.attempts, 1)


class RunningBatch(RunningJob):
    """The holder of a batch's slot, and of its thread, coroutine or process.

    Leases, timeouts and outcomes belong to its `members`. Here, `has_outcome` means that the handler is to be stopped.
    The leaser adds members while the batch is open. The thread that starts it removes those that must not run.
    """

    __slots__ = ("due_at", "members", "size")

    def __init__(self, first: RunningJob) -> None:
        super().__init__(first.record, first.queue, first.task)
        self.share = first.share
        self.members = [first]
        self.size = batch_size(first.task, first.record, first.queue.config)
        self.due_at = time.monotonic() + first.task.limits.batch_wait_secs

    @property
    def jobs(self) -> Sequence[RunningJob]:
        return self.members

    @property
    def room(self) -> int:
        """The number of jobs that the batch can still take."""
        return self.size - len(self.members)

    def add(self, job: RunningJob) -> bool:
        """Add a job, unless the batch is too large for it or full."""
        size = min(self.size, batch_size(job.task, job.record, job.queue.config))
        if len(self.members) >= size:
            return False
        self.size = size
        self.members.append(job)
        return True


class BatchCollector:
    """The batches that have a slot and have not started.

    Open batches belong to the poller's thread. While there is none, a refill may call `collect` from another thread.
    """

    def __init__(
        self,
        slots: Slots,
        lease: Callable[[Share, int, Sequence[Exact]], list[RunningJob]],
        start: Callable[[Sequence[RunningJob]], None],
        release: Callable[[RunningJob], None],
    ) -> None:
        self._slots = slots
        self._lease = lease
        self._start = start
        self._release = release
        self._open: dict[str, RunningBatch] = {}
        """At most one per kind."""

    @property
    def is_collecting(self) -> bool:
        """Whether any batch is open."""
        return bool(self._open)

    @property
    def open_kinds(self) -> list[Exact]:
        """The kinds for which a new job would join a batch."""
        return [Exact(kind) for kind in self._open]

    def limit_wait(self, wait_secs: float) -> float:
        """Shorten a wait so that it ends when the next partial batch is due."""
        now = time.monotonic()
        return max(min([wait_secs, *(batch.due_at - now for batch in self._open.values())]), 0)

    def admit(self, share: Share, jobs: Sequence[RunningJob]) -> None:
        """Like `collect`, but start the other jobs, and lease more for the batches that it opens."""
        earlier = list(self._open.values())
        if others := self.collect(share, jobs):
            self._start(others)
        for batch in [batch for batch in self._open.values() if batch not in earlier]:
            self._top_up(batch)

    def collect(self, share: Share, jobs: Sequence[RunningJob]) -> list[RunningJob]:
        """Give slots to jobs that were leased for them, and start the full batches, without calling the queue.

        Returns the jobs of other tasks, which the caller must start. Until the worker stops, a new batch always gets a
        slot, because shares with batch tasks have no backlog.
        """
        holders: list[RunningJob] = []
        full: list[RunningBatch] = []
        batches = self._open.copy()  # the poller must not see a batch before it has a slot
        for job in jobs:
            if job.task.limits.batch is None:
                holders.append(job)
                continue
            kind = job.task.kind
            if kind in batches and not batches[kind].add(job):
                full.append(batches.pop(kind))
            if kind not in batches:
                batches[kind] = RunningBatch(job)
                holders.append(batches[kind])
            if not batches[kind].room:
                full.append(batches.pop(kind))
        admitted = self._slots.add(share, holders)
        self._open = batches
        for batch in full:
            self._start_unless_stopping(batch)
        return [job for job in admitted if type(job) is not RunningBatch]

    def top_up(self) -> bool:
        """Lease more jobs for each open batch, and start those that are full or due. Returns whether any was leased."""
        return sum(self._top_up(batch) for batch in list(self._open.values())) > 0

    def start_due(self) -> None:
        """Start the batches that have waited long enough, without calling the queue."""
        now = time.monotonic()
        for batch in [batch for batch in self._open.values() if batch.due_at <= now]:
            self._close(batch)

    def release_all(self) -> None:
        """Return the collected jobs to the queue without using an attempt, and free their slots."""
        while self._open:
            _, batch = self._open.popitem()
            self._give_back(batch)

    def _top_up(self, batch: RunningBatch) -> int:
        limit = self._slots.batch_capacity(batch.room)
        jobs = self._lease(batch.share, limit, [Exact(batch.task.kind)]) if limit else []
        surplus = [job for job in jobs if not batch.add(job)]
        for job in surplus:  # it needs a batch of its own, and so a slot
            self._release(job)
        if surplus or not batch.room or not self._slots.jobs_left or batch.due_at <= time.monotonic():
            self._close(batch)
        return len(jobs)

    def _close(self, batch: RunningBatch) -> None:
        del self._open[batch.task.kind]
        self._start_unless_stopping(batch)

    def _start_unless_stopping(self, batch: RunningBatch) -> None:
        """A stop that overlaps a lease may have refused the batch a slot, or released only its earlier jobs."""
        if self._slots.is_stopping:
            self._give_back(batch)
        else:
            self._start([batch])

    def _give_back(self, batch: RunningBatch) -> None:
        self._release(batch)
        self._slots.release(batch)
