"""The worker's state for one job, from the lease until the outcome is written."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Sequence

from telha_queue.errors import JobError, LeaseConflict
from telha_queue.job import JobRecord
from telha_queue.keeper import Held
from telha_queue.queue import Queue
from telha_queue.worker.job import Job
from telha_queue.worker.lanes import Share
from telha_queue.worker.task import AnyTask

log = logging.getLogger("telha_queue.worker")

WRITE_INTERVAL_SECS = 1.0
"""Minimum time between two progress writes for one job."""


class RunningJob:
    """A leased job with its task and execution state."""

    __slots__ = (
        "backend", "handle", "has_outcome", "is_finishing", "is_hung", "is_starting", "leased_ns", "queue",
        "record", "share", "started_ns", "stop", "task", "thread_id", "timeouts", "wait_us",
    )  # fmt: skip

    def __init__(
        self, queue: Queue, record: JobRecord, task: AnyTask, held: Held, share: Share, now_ns: int, now_us: int
    ) -> None:
        self.queue = queue
        self.record = record
        self.task = task
        self.share = share
        self.leased_ns = now_ns
        """Monotonic clock, like `started_ns`."""
        self.wait_us = max(now_us - record.created_at, 0) if record.attempts == 0 else -1
        """Time from enqueue to lease on the first attempt; -1 on retries."""
        self.started_ns = 0
        self.timeouts: tuple[float, float] | None = None
        """The monotonic time at which `timeout_secs` elapses, and `progress_secs`. Either may be infinite."""
        self.has_outcome = False
        """True once the handler, a timeout or shutdown has decided the outcome."""
        self.stop: Callable[[], object] | None = None
        """Kills the handler's child process, if it has one."""
        self.is_finishing = False
        """True once the handler has returned."""
        self.is_hung = False
        """True while a cancelled coroutine keeps running past the cancellation timeout."""
        self.is_starting = False
        """True while a job with a timeout waits for its child process or for the event loop."""
        self.thread_id = 0
        """ID of the thread that runs the handler, or 0."""
        self.backend = QueueBackend(queue, record, held, task.limits.late)
        self.handle = Job(record, self.backend)
        """The public object passed to the handler."""

    @property
    def jobs(self) -> Sequence[RunningJob]:
        """The jobs that share this slot: only this one, unless it is a `RunningBatch`."""
        return (self,)

    def mark_lost(self) -> None:
        """Notify the handler of a lost lease. Reads the job to distinguish "cancelled" from "lost"."""
        try:
            stored = self.queue.get(self.record.scope, self.record.job_id)
        except JobError:
            is_cancelled = False
        else:
            is_cancelled = stored.dead_reason == "cancelled" and stored.lease_generation == self.record.lease_generation
        self.handle.lost.set("cancelled" if is_cancelled else "lost")

    # Requests from a child process

    def checkpoint(self, continuation: bytes, durable: bool) -> None:
        self.backend.checkpoint(continuation, durable)

    def stats(self, detail: str) -> None:
        self.backend.stats(detail)

    def progress(self, update: tuple[float, str | None] | None) -> None:
        self.backend.progress(update)


class QueueBackend:
    """The `JobBackend` in the worker's process.

    It must not refer to the `RunningJob`: a cycle would keep each payload in memory until the next garbage collection.
    """

    __slots__ = ("_throttle", "has_progress", "held", "late", "progressed_at", "queue", "record")

    def __init__(self, queue: Queue, record: JobRecord, held: Held, late: str) -> None:
        self.queue = queue
        self.record = record
        self.held = held
        self.late = late
        self.has_progress = False
        self.progressed_at = 0.0
        """Monotonic time. It replaces the keeper's once the lease is lost."""
        self._throttle: ProgressThrottle | None = None

    def checkpoint(self, continuation: bytes, durable: bool) -> None:
        self.queue.checkpoint(self.record, continuation, durable=durable)
        self.progress(None)

    def stats(self, detail: str) -> None:
        self.queue.stats(self.record, detail)

    def progress(self, update: tuple[float, str | None] | None) -> None:
        self.held.progress()
        self.has_progress, self.progressed_at = True, time.monotonic()
        if update is not None:
            if self._throttle is None:
                self._throttle = ProgressThrottle(self.queue, self.record)
            self._throttle.report(*update)

    def flush_progress(self) -> None:
        if self._throttle is not None:
            self._throttle.flush()


class ProgressThrottle:
    """Throttles the progress updates of one job. Thread-safe.

    Within the interval after a write, only the latest update is buffered. A failed write never fails the handler: the
    update stays buffered until the next `report` or `flush`.
    """

    __slots__ = ("_lock", "_next_write_at", "_pending", "_queue", "_record")

    def __init__(self, queue: Queue, record: JobRecord) -> None:
        self._queue = queue
        self._record = record
        self._lock = threading.Lock()
        self._pending: tuple[float, str | None] | None = None
        self._next_write_at = 0.0

    def report(self, fraction: float, text: str | None) -> None:
        """Write the update if the interval has passed; otherwise buffer it."""
        with self._lock:
            self._pending = fraction, text
            if time.monotonic() >= self._next_write_at:
                self._write(*self._pending)

    def flush(self) -> None:
        """Write the buffered update, if any."""
        with self._lock:
            if self._pending is not None:
                self._write(*self._pending)

    def _write(self, fraction: float, text: str | None) -> None:
        self._next_write_at = time.monotonic() + WRITE_INTERVAL_SECS
        try:
            self._queue.progress(self._record, fraction, text)
        except LeaseConflict:
            self._pending = None  # it can never be written; the handler finds out through `job.lost`
        except JobError as error:
            log.warning("job %s: could not write progress: %s", self._record.job_id, error)
        else:
            self._pending = None
