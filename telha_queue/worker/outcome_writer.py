"""Writes outcomes to the queue, batching those that arrive during the previous write.

After a transient storage error, a write is retried until it succeeds or the lease is lost, so that a briefly full disk
does not cause finished work to run again. An outcome that is permanently rejected is replaced with a failure.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Sequence
from queue import Empty, SimpleQueue

from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.errors import (
    CorruptionError,
    JobError,
    JobNotFound,
    LeaseConflict,
    StorageError,
    StoreClosed,
    TooBusy,
)
from telha_queue.job import Failure, JobRecord, JobState
from telha_queue.keeper import LeaseKeeper
from telha_queue.queue import Queue
from telha_queue.worker.outcome import REJECTIONS, Done, Failed, Outcome, Requeued, rejection_failure
from telha_queue.worker.running_job import RunningJob

log = logging.getLogger("telha_queue.worker")

_MIN_RETRY_SECS = 0.05
_MAX_RETRY_SECS = 1.0
_LINGER_SECS = 0.002
"""With prefetch, how long to wait for more outcomes before writing a batch."""


class OutcomeEntry:
    """A job's outcome and, after the write, its `result`: the updated record or the error."""

    __slots__ = ("job", "outcome", "result", "run_ns")

    def __init__(self, job: RunningJob, outcome: Outcome) -> None:
        self.job = job
        self.outcome = outcome
        self.result: JobRecord | JobError | None = None
        self.run_ns = time.monotonic_ns() - job.started_ns if job.started_ns else 0


WriteFunction = Callable[[Sequence[OutcomeEntry]], Sequence[JobRecord | JobError]]


class OutcomeWriter:
    """The thread that writes outcomes. `put` is thread-safe."""

    def __init__(
        self,
        queue: Queue,
        keeper: LeaseKeeper,
        late: str,
        linger: bool,
        on_batch_done: Callable[[Sequence[OutcomeEntry]], None],
    ) -> None:
        self._queue = queue
        self._late = late
        self._linger = linger
        self._keeper = keeper
        self._on_batch_done = on_batch_done
        self._inbox: SimpleQueue[OutcomeEntry | None] = SimpleQueue()
        self._stop_retrying = threading.Event()
        self._thread = threading.Thread(target=self._run, name="telha-outcomes", daemon=True)

    def start(self) -> None:
        self._thread.start()

    @property
    def is_alive(self) -> bool:
        return self._thread.is_alive()

    def put(self, job: RunningJob, outcome: Outcome) -> None:
        """Submit an outcome without blocking. The caller must have claimed it through `Slots`."""
        self._inbox.put(OutcomeEntry(job, outcome))

    def stop(self, deadline: float, should_abort: Callable[[], bool]) -> None:
        """Flush pending outcomes and stop. Failed writes are retried until the monotonic `deadline` or an abort."""
        self._inbox.put(None)
        while self._thread.is_alive() and time.monotonic() < deadline and not should_abort():
            self._thread.join(_MIN_RETRY_SECS)
        self._stop_retrying.set()
        self._thread.join(2 * _MAX_RETRY_SECS)

    def _run(self) -> None:
        is_last = False
        while not is_last:
            batch: list[OutcomeEntry] = []
            entry = self._inbox.get()
            if self._linger:
                time.sleep(_LINGER_SECS)
            try:
                while entry is not None:
                    batch.append(entry)
                    if len(batch) == MAX_BATCH_JOBS:
                        break
                    entry = self._inbox.get_nowait()
                else:
                    is_last = True
            except Empty:
                pass
            if batch:
                self._write_batch(batch)

    def _write_batch(self, batch: list[OutcomeEntry]) -> None:
        done: list[OutcomeEntry] = []
        with_result: list[OutcomeEntry] = []
        failed: list[OutcomeEntry] = []
        for entry in batch:
            if entry.job.handle.is_completed:
                continue
            if type(outcome := entry.outcome) is Done:
                (done if outcome.result is None else with_result).append(entry)
            elif type(outcome) is Failed:
                failed.append(entry)
        self._write(done, self._complete)
        self._write(with_result, self._complete_with_results)
        self._write(failed, self._fail)
        for entry in batch:
            if type(entry.result) is JobRecord:
                continue
            if entry.job.handle.is_completed:
                entry.outcome = Done()  # `Job.completing` has committed; ignore any later error or timeout
                entry.result = self._read_back(entry)
            elif isinstance(entry.outcome, Requeued):
                self._write([entry], self._release)
            if type(entry.result) is not JobRecord and isinstance(entry.result, REJECTIONS):
                entry.outcome = rejection_failure(entry.outcome, entry.result)
                self._write([entry], self._fail)
        self._keeper.end([entry.job.backend.held for entry in batch])
        self._on_batch_done(batch)

    def _fail(self, entries: Sequence[OutcomeEntry]) -> Sequence[JobRecord | JobError]:
        return self._queue.fail_many([_to_failure(entry) for entry in entries])

    def _release(self, entries: Sequence[OutcomeEntry]) -> list[JobRecord | JobError]:
        [entry] = entries
        assert isinstance(entry.outcome, Requeued)
        return [self._queue.release(entry.job.record, delay_secs=entry.outcome.delay_secs)]

    def _complete(self, entries: Sequence[OutcomeEntry]) -> Sequence[JobRecord | JobError]:
        return self._queue.complete_many([entry.job.record for entry in entries], late=self._late)

    def _complete_with_results(self, entries: Sequence[OutcomeEntry]) -> Sequence[JobRecord | JobError]:
        """Write several results in one transaction. One lost lease aborts it, and `_write` then takes them singly."""
        if len(entries) > 1:
            with self._queue.transaction() as tx:
                for entry in entries:
                    tx.complete(entry.job.record, result=_result_of(entry), late=self._late)
            return tx.jobs
        [entry] = entries
        try:
            return [self._queue.complete(entry.job.record, result=_result_of(entry), late=self._late)]
        except (LeaseConflict, JobNotFound) as error:  # return these errors, as complete_many does
            return [error]

    def _write(self, entries: Sequence[OutcomeEntry], write: WriteFunction, maybe_applied: bool = False) -> None:
        """Call `write` and set each entry's result, retrying transient errors with exponential backoff."""
        retry_secs = 0.0
        while entries:
            try:
                results = write(entries)
            except (CorruptionError, StoreClosed) as error:
                self._isolate_error(entries, write, error)
                return
            except (StorageError, TooBusy, MemoryError) as error:
                if self._stop_retrying.is_set():
                    self._isolate_error(entries[:1], write, error)
                    entries = entries[1:]
                    continue
                if not retry_secs:
                    log.error("could not write %d outcomes; retrying: %s", len(entries), error)
                retry_secs = min(max(2 * retry_secs, _MIN_RETRY_SECS), _MAX_RETRY_SECS)
                maybe_applied = maybe_applied or getattr(error, "outcome", "none") == "unknown"
                self._stop_retrying.wait(retry_secs)
                entries = self._drop_lost(entries)
            except Exception as error:  # noqa: BLE001  # one job's error must not block the other outcomes
                self._isolate_error(entries, write, error, maybe_applied)
                return
            else:
                for entry, result in zip(entries, results, strict=True):
                    entry.result = (
                        self._read_back(entry) if maybe_applied and isinstance(result, LeaseConflict) else result
                    )
                return

    def _isolate_error(
        self, entries: Sequence[OutcomeEntry], write: WriteFunction, error: Exception, maybe_applied: bool = False
    ) -> None:
        """Retry a failed batch one entry at a time, so that only the entries that cause the error receive it."""
        if len(entries) > 1:
            for entry in entries:
                self._write([entry], write, maybe_applied)
            return
        entries[0].result = error if isinstance(error, JobError) else StorageError(f"{type(error).__name__}: {error}")

    def _drop_lost(self, entries: Sequence[OutcomeEntry]) -> list[OutcomeEntry]:
        """Set the result of entries whose lease is known to be lost, and return the others."""
        held = []
        for entry in entries:
            if entry.job.backend.held.over == "lost":
                entry.result = self._read_back(entry)
            else:
                held.append(entry)
        return held

    def _read_back(self, entry: OutcomeEntry) -> JobRecord | JobError:
        """Return the stored record if it shows that the outcome was applied, otherwise an error.

        A retry gets LeaseConflict when an earlier write reported an unknown outcome but actually succeeded.
        """
        record = entry.job.record
        try:
            stored = self._queue.get(record.scope, record.job_id)
        except JobError as error:
            return error
        last = stored.events[-1].transition
        is_applied = last == "completed" if isinstance(entry.outcome, Done) else last in ("failed", "dead", "released")
        if is_applied and stored.lease_generation == record.lease_generation and stored.state is not JobState.LEASED:
            return stored
        return LeaseConflict(
            record.job_id,
            held=stored.lease_generation,
            presented=record.lease_generation,
            state=stored.state,
            holder=stored.worker_id,
        )


def _result_of(entry: OutcomeEntry) -> bytes | None:
    assert isinstance(entry.outcome, Done)
    return entry.outcome.result


def _to_failure(entry: OutcomeEntry) -> Failure:
    outcome = entry.outcome
    assert isinstance(outcome, Failed)
    limit = entry.job.task.limits.default_max_attempts
    return Failure(entry.job.record, outcome.error, outcome.retryable, outcome.delay_secs, outcome.cause, limit)
