"""Stores what a handler emits, under its lease, and retracts the output of work that runs again."""

from __future__ import annotations

import os
import struct
import threading
import time
from collections.abc import Generator, Iterator, Sequence
from contextvars import ContextVar
from functools import partial
from itertools import takewhile
from typing import TYPE_CHECKING

from telha_queue._internal.locks import renew_in_forks
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import InvalidArgument, JobError, JobNotFound, LeaseConflict
from telha_queue.facade.arguments import too_large
from telha_queue.facade.batching import batches
from telha_queue.facade.hints import hints_of
from telha_queue.output import MAX_POSITION, PAGE_ROWS, RESET, OutputKeys
from telha_queue.tasks.reporter import Writing, reporter_of
from telha_queue.transaction import StepRows, Transaction, WriteSet, checkpoint_hooks, steps_write

if TYPE_CHECKING:
    from telha_queue.tasks.job import Job, JobOutput

FLUSH_SECS = 0.05
MAX_OUTPUT_BYTES = 16 * 2**20
"""Above this, the oldest rows are deleted until a sixteenth is free."""
_ROW_BYTES = 16 * 1024
_RETRY_SECS = 0.2
"""The pause after the reporter has failed to write."""
_SILENCE_SECS = 0.25
"""After this long without a write, a reader gets the next one at once. It finds the others soon enough by polling."""
_READER_CHECK_SECS = 1.0
"""How long a writer remembers whether it has a reader. A new reader polls at its highest rate for about as long."""
_HEAD = struct.Struct(">QQ")
_FINAL = struct.Struct(">Q?")

_Row = tuple[bytes, bytes]


class StepOutput:
    """Surrounds a step. If it fails, the tasks that it has left running can no longer emit for its job."""

    def __init__(self, writer: JobOutput | None) -> None:
        self._writer = writer
        self.silenced: JobOutput | None = None

    def __enter__(self) -> None:
        self._outer = _step.get()
        _step.set(self)

    def __exit__(self, error_type: object, *_: object) -> None:
        self.silenced = None if error_type is None else self._writer
        _step.set(self._outer)


_step: ContextVar[StepOutput | None] = ContextVar("telha_step", default=None)


class OutputWriter:
    """The output of one attempt. Thread-safe. Every write can be repeated, so an unknown outcome is harmless.

    Output up to the *final position* survives the attempt. The next attempt begins by retracting the rest.
    """

    def __init__(self, job: Job) -> None:
        self.is_at_checkpoint = False
        """Whether the final position was that of a checkpoint when the attempt began."""
        self.is_closing = False
        """Whether the handler has returned, and waits for its last items to be stored."""
        self.queue = job.queue
        self._job = job
        self._reporter = reporter_of(job.queue)
        self._keys = OutputKeys(job.scope, job.job_id)
        self._data = job.queue.data(STEPS_FAMILY)
        self._max_item_bytes = job.queue._max_payload_bytes
        self._max_row_bytes = min(_ROW_BYTES, self._max_item_bytes)
        self.pid = os.getpid()
        self._buffer_lock, self._write_lock = renew_in_forks(threading.Lock()), renew_in_forks(threading.RLock())
        self._items: list[bytes] = []
        self._unwritten: dict[bytes, bytes] = {}
        self._position = self._items_bytes = self._unwritten_bytes = self._stored_bytes = 0
        self._due_at: float | None = None
        """The monotonic time by which the reporter should write, if the writer is scheduled."""
        self._is_early = False
        """Whether it is scheduled before that time, in case a reader waits for the end of a silence."""
        self._silent_at = 0.0
        """The monotonic time from which the job is silent, unless it stores more."""
        self._has_reader, self._check_reader_at = False, 0.0
        self._is_stopped = False
        self._lease = job.job_id, job.record.lease_generation
        checkpoint_hooks[self._lease] = self._on_checkpoint

    def open(self) -> None:
        """Continue from the final position of the earlier attempts. Blocks only if there were any."""
        record = self._job.record
        if record.lease_generation > 1:
            self._position, self._stored_bytes = _HEAD.unpack_from(self._data.get(self._keys.head) or bytes(_HEAD.size))
            final, self.is_at_checkpoint = self._read_final()
            if uncounted := [*self._rows_between(self._position, MAX_POSITION)]:  # a checkpoint does not write the head
                self._position = int.from_bytes(uncounted[-1][0][-8:])
                self._stored_bytes += sum(map(_size_bytes, uncounted))
                self._commit()
            if self.is_at_checkpoint and record.durable_continuation is None:  # the job has a new payload
                self.rewind(0)
            else:
                self.retract(final)

    def add(self, item: bytes) -> None:
        """Check the size of an item's JSON, and pass it to `extend`."""
        if len(item) > self._max_item_bytes:
            raise too_large("the emitted value", len(item), self._max_item_bytes)
        self.extend((item,))

    def extend(self, items: Sequence[bytes]) -> None:
        """Buffer items. Does not block."""
        if (workflow := self._job._workflow) is None:
            self.append(items)
        else:
            workflow.on_emit(self, items)

    def append(self, items: Sequence[bytes]) -> None:
        """Like `extend`, without asking the job's workflow."""
        if not items or self._is_stopped or self._job._has_written_outcome:
            return
        with self._buffer_lock:
            if self._job._workflow is not None and (step := _step.get()) is not None and step.silenced is self:
                return
            for item in items:
                if self._items_bytes + len(item) > self._max_row_bytes:
                    self._end_row()
                self._items.append(item)
                self._items_bytes += len(item) + 1
                self._position += 1
            if self._due_at is None:
                self._schedule(FLUSH_SECS, is_early=self._is_silent())

    def _schedule(self, delay_secs: float, *, is_early: bool = False) -> None:
        """Requires the buffer's lock."""
        now = time.monotonic()
        self._due_at, self._is_early = now + delay_secs, is_early
        self._reporter.schedule(self, now if is_early else self._due_at)

    @property
    def has_unwritten(self) -> bool:
        """Whether any item is not yet stored. Does not block."""
        with self._buffer_lock:
            return bool(self._items or self._unwritten)

    def mark(self) -> int:
        """Return the current position, for `retract` or `finalize`. Does not block."""
        with self._buffer_lock:
            self._end_row()
            return self._position

    def begin_step(self) -> int:
        """Like `mark`, at the start of a workflow's step, whose output follows that of any checkpoint."""
        position, self.is_at_checkpoint = self.mark(), False
        return position

    def _end_row(self) -> None:
        if self._items:
            key, value = self._keys.row(self._position), b"\n".join(self._items)
            self._unwritten[key], self._items, self._items_bytes = value, [], 0
            self._unwritten_bytes += _size_bytes((key, value))
            if self._unwritten_bytes > 2 * MAX_OUTPUT_BYTES:
                self._trim_buffer()

    def _trim_buffer(self) -> None:
        """Drop the rows that the next flush would delete."""
        for row in [*filter(_size_bytes, self._unwritten.items())]:
            if self._unwritten_bytes - _size_bytes(row) <= MAX_OUTPUT_BYTES:
                return
            self._forget(row)

    def _unwritten_rows(self) -> tuple[list[_Row], int]:
        with self._buffer_lock:
            self._end_row()
            return [*self._unwritten.items()], self._position

    def _forget(self, row: _Row) -> None:
        if self._unwritten.pop(row[0], None) is not None:
            self._unwritten_bytes -= _size_bytes(row)

    def flush(self) -> None:
        """Store everything that has been emitted."""
        with self._write_lock:
            for puts, deletes in self._flushing():
                self._commit(puts, deletes)

    def writing(self) -> Writing:
        """See `Buffer`. After an error, the rows stay, so the handler's next flush raises it."""
        if self._is_stopped or self._job._has_written_outcome:
            return
        if self._is_early and self._due_at is not None and not self._is_read():
            self._is_early = False
            self._reporter.schedule(self, self._due_at)
            return
        with self._buffer_lock:
            self._due_at = None
        error = None
        if self._write_lock.acquire(blocking=False):
            try:
                error = yield from self._flush_shared()
            finally:
                self._write_lock.release()
        if isinstance(error, (LeaseConflict, JobNotFound)):
            self._on_conflict()
        with self._buffer_lock:
            is_left = bool(self._items or self._unwritten) and not (self._is_stopped or self.queue._is_closed)
            if is_left and (error is not None or self._due_at is None):
                self._schedule(FLUSH_SECS + (0 if error is None else _RETRY_SECS))

    def _flush_shared(self) -> Generator[WriteSet, BaseException | None, BaseException | None]:
        """Like `flush`, but yield each transaction, and return the first error."""
        try:
            for puts, deletes in self._flushing():
                rows, stored_bytes = self._with_head(puts, deletes)
                if (error := (yield steps_write(self._job.record, rows))) is not None:
                    return error
                self._stored_bytes = stored_bytes
                self._job._report_progress(None)
        except JobError as read_error:
            return read_error
        return None

    def _flushing(self) -> Iterator[tuple[Sequence[_Row], Sequence[_Row]]]:
        """Yield the rows to put and to delete in each write of a flush. Requires the write lock."""
        rows, position = self._unwritten_rows()
        ends_silence = bool(rows) and self._is_silent()
        if rows:  # before the write, so that a failed one is not repeated early
            self._silent_at = time.monotonic() + _SILENCE_SECS
        for batch in batches(rows, _size_bytes):
            yield batch, ()
            with self._buffer_lock:
                for row in batch:
                    self._forget(row)
        if ends_silence and self._is_read():
            hints_of(self.queue).send(self._job.job_id)
        if self._stored_bytes > MAX_OUTPUT_BYTES:
            for batch in batches(self._oldest_rows(position), _size_bytes):
                yield (), batch

    def unwritten(self) -> list[_Row]:
        """Return the rows of a flush, for a transaction that ends the job. They stay, since it may roll back."""
        rows, position = self._unwritten_rows()
        if rows:
            rows.append((self._keys.head, _HEAD.pack(position, self._stored_bytes + sum(map(_size_bytes, rows)))))
        return rows

    def finalize(self, position: int) -> list[_Row]:
        """Flush, and return the rows that make a marked position final."""
        if not position:
            return []
        self.flush()
        return [(self._keys.final, _FINAL.pack(position, False))]

    def _on_checkpoint(self, tx: Transaction, _checkpoint: bytes) -> None:
        """Make the output final, except between a workflow's steps, where the code runs again in any case.

        The unwritten rows join the transaction. A flush could wait for the application's own lock on the job.
        """
        workflow = self._job._workflow
        if self.pid != os.getpid() or not self._position or (workflow is not None and not workflow.is_in_step):
            return
        rows, position = self._unwritten_rows()
        tx.put(STEPS_FAMILY, self._keys.final, _FINAL.pack(position, True))
        try:
            for key, value in rows:
                tx.put(STEPS_FAMILY, key, value)
        except InvalidArgument:  # the transaction is full, so write them before it, on the same connection
            for batch in batches(rows, _size_bytes):
                with Transaction(tx._commit, tx._now_us, self._max_item_bytes) as earlier:
                    earlier._fence(self._job.record)
                    for key, value in batch:
                        earlier.put(STEPS_FAMILY, key, value)

    def retract(self, to: int) -> int:
        """Discard the items above a marked position, unless they are final. Returns the position that remains."""
        with self._write_lock:
            if self._position <= to or self._position <= (to := max(to, self._read_final()[0])):
                return to
            with self._buffer_lock:
                self._end_row()
                reset = self._position = self._position + 1
                self._unwritten[self._keys.row(reset)] = RESET + to.to_bytes(8)
            self.flush()  # first, so that readers are right even if the deletion is interrupted
            # Newest first, because a reader would take a gap before the remaining rows for discarded output.
            for batch in batches(reversed([*self._rows_between(to, reset)]), _size_bytes):
                self._commit(deletes=batch)
            return to

    def rewind(self, to: int) -> None:
        """Like `retract`, for final items too. It empties the job's checkpoint, so that they are emitted again."""
        if self._position > to:
            has_checkpoint = bool(self._job.durable_continuation)
            with self._job._fenced() as tx:
                if has_checkpoint:
                    tx.checkpoint(self._job.record, b"", durable=True)
                    tx._hooks.clear()
                tx.put(STEPS_FAMILY, self._keys.final, _FINAL.pack(to, False))
            if has_checkpoint:
                self._job.record = tx.jobs[-1]
            self.is_at_checkpoint = False
            self.retract(to)

    def close(self) -> None:
        """Store the rest, unless the handler has ended its lease."""
        self.stop()
        if not self._job._has_written_outcome:
            try:
                self.is_closing = True
                self.flush()
            finally:
                self.is_closing = False

    def stop(self) -> None:
        """Drop further items. Does not block."""
        self._is_stopped = True
        self._reporter.cancel(self)
        checkpoint_hooks.pop(self._lease, None)

    def _is_silent(self) -> bool:
        return time.monotonic() >= self._silent_at

    def _is_read(self) -> bool:
        """Return whether the job has a reader. May block."""
        if time.monotonic() >= self._check_reader_at:
            self._has_reader = hints_of(self.queue).has_reader(self._job.job_id)
            self._check_reader_at = time.monotonic() + _READER_CHECK_SECS
        return self._has_reader

    def _read_final(self) -> tuple[int, bool]:
        return _FINAL.unpack_from(self._data.get(self._keys.final) or bytes(_FINAL.size))

    def _rows_between(self, after: int, before: int) -> Iterator[_Row]:
        rows = self._data._rows(self._keys.events, PAGE_ROWS, self._keys.row(after))
        return takewhile(lambda row: row[0] < self._keys.row(before), rows)

    def _oldest_rows(self, position: int) -> Iterator[_Row]:
        """Yield the rows to trim. Resets stay, because a reader that resumes may still hold their items."""
        excess_bytes = self._stored_bytes - MAX_OUTPUT_BYTES * 15 // 16
        for row in self._rows_between(0, position):
            if size_bytes := _size_bytes(row):
                yield row
                if (excess_bytes := excess_bytes - size_bytes) <= 0:
                    return

    def _with_head(self, puts: Sequence[_Row], deletes: Sequence[_Row]) -> tuple[StepRows, int]:
        """Return the rows of a write, and the size of the stored output after it."""
        stored_bytes = max(self._stored_bytes + sum(map(_size_bytes, puts)) - sum(map(_size_bytes, deletes)), 0)
        head = self._keys.head, _HEAD.pack(self._position, stored_bytes)
        return [*puts, head, *[(key, None) for key, _ in deletes]], stored_bytes

    def _commit(self, puts: Sequence[_Row] = (), deletes: Sequence[_Row] = ()) -> None:
        rows, stored_bytes = self._with_head(puts, deletes)
        try:
            self._job._retrying(partial(self._job._write_rows, rows))
        except (LeaseConflict, JobNotFound):
            self._on_conflict()
            raise
        self._stored_bytes = stored_bytes

    def _on_conflict(self) -> None:
        self.stop()
        self._job._on_conflict()


def _size_bytes(row: _Row) -> int:
    """Return what a row counts toward `MAX_OUTPUT_BYTES`."""
    return 0 if row[1].startswith(RESET) else len(row[0]) + len(row[1])
