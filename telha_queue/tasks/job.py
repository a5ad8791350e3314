"""The `Job` object that a handler receives.

It calls the queue directly. Subclasses add a worker's state (`RunningJob`), or forward the calls from a child process.
"""

from __future__ import annotations

import asyncio
import logging
import os
import threading
import time
from collections.abc import Callable, Generator, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, suppress
from datetime import timedelta
from functools import partial
from operator import methodcaller
from typing import Any, Protocol, cast
from uuid import UUID

from telha_queue._internal._worker import Ending, JobBase
from telha_queue._internal.locks import renew_in_forks
from telha_queue._internal.times import to_secs
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import (
    ConfigError,
    CorruptionError,
    InvalidArgument,
    JobError,
    JobNotFound,
    LeaseConflict,
    StorageError,
    TooBusy,
)
from telha_queue.facade.arguments import progress
from telha_queue.facade.background import Request
from telha_queue.facade.buffered_reports import reports_of
from telha_queue.facade.limit_arguments import reported_cost
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.completing import Completing, CompletingInTransaction, Completion, InvalidCompletion, Undecided
from telha_queue.tasks.deaths import Death
from telha_queue.transaction import StepRows, Transaction, WriteSet

log = logging.getLogger("telha_queue.worker")

_waiters_lock = renew_in_forks(threading.Lock())
_NO_VALUE: Any = object()
_RETRY_SECS = 600
_RETRY_PAUSE_SECS = 0.2


class Resources(Mapping[str, Any]):
    """A read-only mapping whose KeyError explains where resources come from."""

    def __init__(self, values: dict[str, Any]) -> None:
        self._values = values

    def __getitem__(self, name: str) -> Any:
        try:
            return self._values[name]
        except KeyError:
            raise KeyError(f"no resource {name!r}; the worker's lifespan has {list(self._values) or 'none'}") from None

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)


NO_RESOURCES: Mapping[str, Any] = Resources({})


class Lost:
    """A flag that becomes true when the handler's lease ends. Awaitable and thread-safe.

    Once it is set, the handler's result will be rejected, and `reason` is one of:

        "cancelled"  the job was cancelled with `Queue.cancel`
        "lost"       the job was reclaimed, or finished by another caller
        "timeout"    the handler exceeded `timeout_secs`
        "stalled"    the handler exceeded `progress_secs`
        "stopped"    the worker is shutting down
    """

    __slots__ = ("__weakref__", "_waiters", "reason")

    def __init__(self) -> None:
        self.reason: str | None = None
        self._waiters: list[Callable[[], object]] = []

    def __bool__(self) -> bool:
        return self.reason is not None

    def wait(self, timeout_secs: float | timedelta | None = None) -> bool:
        """Block until the lease is lost or the timeout expires. Returns True if it is lost."""
        event = threading.Event()
        self.on_set(event.set)
        event.wait(to_secs(timeout_secs))
        self._remove_waiter(event.set)
        return self.reason is not None

    def __await__(self) -> Generator[object, None, None]:
        loop = asyncio.get_running_loop()
        future: asyncio.Future[None] = loop.create_future()
        callback = partial(loop.call_soon_threadsafe, _wake, future)
        self.on_set(callback)
        future.add_done_callback(lambda _: self._remove_waiter(callback))
        return future.__await__()

    def set(self, reason: str) -> None:
        """Set the flag and wake all waiters. Called by the worker; only the first call has an effect."""
        with _waiters_lock:
            if self.reason is not None:
                return
            self.reason = reason
            waiters, self._waiters = self._waiters, []
        for callback in waiters:
            with suppress(RuntimeError):  # the waiter's event loop is closed
                callback()

    def _remove_waiter(self, callback: Callable[[], object]) -> None:
        with _waiters_lock:
            if callback in self._waiters:
                self._waiters.remove(callback)

    def on_set(self, tell: Callable[[], object]) -> None:
        """Register a callback. It runs in the thread that sets the flag, or immediately if the flag is already set."""
        with _waiters_lock:
            if self.reason is None:
                self._waiters.append(tell)
                return
        tell()


def _wake(future: asyncio.Future[None]) -> None:
    if not future.done():  # the awaiting task may have been cancelled
        future.set_result(None)


class RunningWorkflow(Protocol):
    """What a job and its output need from the run of a workflow. Nothing here blocks."""

    @property
    def is_in_step(self) -> bool:
        """Whether a step has begun and not ended."""

    def on_enqueue(self, kind: str) -> None:
        """Halt the run, now or at its next step, if the caller enqueues a job without a key between steps."""

    def on_emit(self, writer: Any, items: Sequence[bytes]) -> None:
        """Append emitted items to the job's `OutputWriter`, now or later, or drop them."""

    @property
    def hides_checkpoint(self) -> bool:
        """Whether the job's durable checkpoint belongs to another step."""

    def filter_progress(self, update: tuple[float, str | None]) -> bool:
        """Record a report of progress, and return whether to write it."""

    def running_row(self) -> bytes | None:
        """Return the row that names the steps that have been running for long, if any. Any thread may call it."""


class JobOutput(Protocol):
    """What a job needs from the writer of its output."""

    pid: int
    """The process that may emit."""

    def add(self, item: bytes) -> None:
        """Buffer the JSON of an item."""

    def flush(self) -> None:
        """Pass on the buffered items."""

    def stop(self) -> None:
        """Drop further items."""


class _QueueOutput(JobOutput, Protocol):
    """The writer in a process that has the queue, and can therefore use `Job.completing`."""

    @property
    def has_unwritten(self) -> bool:
        """Whether any item is not yet stored. Does not block."""

    def unwritten(self) -> list[tuple[bytes, bytes]]:
        """Return the rows that would store the buffered items. Does not block."""


class Job(JobBase):
    """A leased job, as seen by its handler. The worker renews the lease automatically."""

    __slots__ = ()
    _workflow: RunningWorkflow | None
    _output: JobOutput | None

    @property
    def lost(self) -> Lost:
        """True once the lease has ended; the handler should then stop. Also: `job.lost.wait(1)`, `await job.lost`."""
        if self._lost is None:
            with _waiters_lock:
                if self._lost is None:
                    self._lost = Lost()
        lost: Lost = self._lost
        return lost

    @lost.setter
    def lost(self, lost: Lost) -> None:
        self._lost = lost

    @property
    def resources(self) -> Mapping[str, Any]:
        """The resources that the worker's `lifespan` has opened in this process, by name."""
        return NO_RESOURCES if self._resources is None else self._resources

    @resources.setter
    def resources(self, resources: Mapping[str, Any]) -> None:
        self._resources = resources

    @property
    def job_id(self) -> UUID:
        return self.record.job_id

    @property
    def scope(self) -> Scope:
        return self.record.scope

    @property
    def kind(self) -> str:
        return self.record.kind

    @property
    def group(self) -> str | None:
        """The group that the job was enqueued with, or None. Follow-up jobs do not inherit it."""
        return self.record.group

    @property
    def cost(self) -> int:
        """The cost that the job was enqueued with, which each lease takes from its budgets."""
        return self.record.cost

    @property
    def payload(self) -> bytes:
        return self.record.payload

    @property
    def headers(self) -> Mapping[str, str]:
        """Metadata enqueued with the job, such as the trace context."""
        return self.record.headers

    @property
    def death(self) -> Death | None:
        """The failure that this job reacts to, if it was enqueued because of `on_dead`. Otherwise None."""
        return Death._from_headers(self.record.headers)

    @property
    def attempt(self) -> int:
        """The attempt number, starting at 1."""
        return max(self.record.attempts, self._earlier_failures) + 1

    @property
    def is_last_attempt(self) -> bool:
        """Whether the job has no attempt left after this one. A permanent error or an expiry can end it sooner."""
        return self.attempt >= self._attempt_limit()

    def _attempt_limit(self) -> int:
        task_limit = None if self._task is None else self._task.limits.default_max_attempts
        return self.record.max_attempts or task_limit or self.queue.config.max_attempts

    @property
    def queue(self) -> Queue:
        """The job's queue, for enqueuing follow-up jobs. Raises JobError in a task with `process=True`."""
        return self._queue

    def completing(self, *, result: bytes | None = None, value: object = _NO_VALUE, using: object = None) -> Completing:
        """Open a `Transaction` that completes this job atomically with the other operations in the block.

        What the block stores and enqueues through the transaction exists if and only if the job is completed. A task's
        own `enqueue` is not part of it, and takes effect at once.

        The block should be the handler's last action. If the lease is lost, its end raises LeaseConflict and nothing is
        written, unless the worker's `late` setting accepts the completion. Raises JobError in a task with
        `process=True`. On an event loop, use `async with`.

        `value` is stored as the result through the task's codec, and `result` as it is. The handler's return value
        comes too late to be stored. If the task's result cannot be None, a call without either therefore raises
        InvalidArgument, and the job dies. So does a call in a workflow or its steps; gather a task that makes it.

        The block allows no other operation on this job. Afterwards, neither middleware nor the rest of a batch can undo
        the completion. An exception is logged as an error, and so is a return value if the job has no result.

        `using` is a PostgreSQL connection or session, as for a task's `using`; an async one needs `async with`. The end
        of the block then writes into its transaction, and the job is completed if and when that commits:
        - Commit after the block, in the handler or its middleware, and let the block's exceptions roll back. Entering
          the block begins the transaction if the driver has yet to, and assigns it a transaction ID.
        - If that transaction commits inside the block, and the block ends normally, the worker completes the job after
          the handler, whatever else happens in it, and warns once per kind. This is not atomic: a crash before then
          repeats the rows. `tx.jobs` is not available, and a rejected operation of `tx` makes the job dead.
        - If a full backlog refuses a job of that `tx`, the completion stores all of its new jobs outside the backlog.
          Those of each scope are enqueued in one write once they all fit, by any worker of that scope that is
          connected to PostgreSQL or has `on_dead`. Keys apply only then; after a conflict, the jobs are dead.
          A job whose dependency has been purged expires, unless its policy is "proceed" or the dependency is this job.
          An expired job loses its unique key. Each job gets an idempotency key if it has none.
        - However, if such a block ends with uncommitted writes in a later transaction, the completion joins them.
          `tx.jobs` is still not available. A rollback or a rejected operation then fails the attempt, as does a
          connection that is lost during any later transaction. A retry repeats the earlier rows.
        - If a later transaction of the block has failed and a pooler has no free connection, the end of the block
          raises the driver's error. The worker still completes the job if the first one has committed.
        - If the first transaction rolls back inside the block, the end of the block raises InvalidArgument. The job
          then dies, because a retry would repeat any rows that the block has committed since.
        - After a rollback that follows the block, the attempt fails with the handler's exception, or with a retryable
          error if there is none. After either rollback, the handler may instead repeat the block in a new transaction.
        - Dependents are released once the handler and its middleware have ended, or by a reaper if the worker dies.
        - A transaction that is still open then delays only this job's outcome, whether or not the job has timed out
          or its worker is stopping. A cancellation waits for it too.
        - The block, with its progress and output, needs no other connection, even if it raises. `checkpoint`, `stats`
          and `report_cost` do, so behind a pooler call them before the transaction begins.
        - After the block, progress, output and costs are dropped. `checkpoint`, `stats`, `releasing` and a block
          without `using` raise JobError, because they could wait forever for the handler's own lock.
        - `App.testing` ignores the connection, and completes the job at the end of the block. Any other queue outside
          PostgreSQL raises UnsupportedByEngine.
        """
        queue = self.queue
        if self._workflow is not None or self._task.limits.is_workflow:
            raise InvalidCompletion(
                "completing() is not available in a workflow or its steps, because it would end the whole workflow; "
                "use job.queue.transaction(), or call it in a child task"
            )
        on_end = partial(self._note_completion, value is not _NO_VALUE or result is not None)
        if value is not _NO_VALUE:
            result = self._encode_result(value, result)
        elif result is None and not self._has_written_outcome:
            self._require_optional_result()
        add_completion = methodcaller("complete", self.record, result=result, late=self._task.limits.late)
        if using is None or getattr(queue, "_ignores_using", False):
            self._require_no_external_commit("completing() without using")
            block = Completing(queue, add_completion, self._flush, self._needs_flush, partial(on_end, Ending.COMPLETED))
            block.on_entry = self._expect_entry("completing")
            return block
        if self._ending is Ending.DEFERRED:
            raise JobError("completing() cannot be repeated, because its first block has committed the job's rows")
        self._completion = self._completion or Completion()
        block = CompletingInTransaction(
            using, queue, self.record, add_completion, self._buffered_reports, on_end, self._note_undecided
        )
        block.on_entry = self._expect_entry("completing")
        return block

    def _expect_entry(self, call: str) -> Callable[[], None]:
        """Make the job die unless the returned function is called. Without `with`, the call would do nothing."""
        before = self._completion
        expecting = self._completion = (before or Completion())._replace(unentered=call)

        def on_entry() -> None:
            if self._completion is expecting:
                self._completion = before

        return on_entry

    def _encode_result(self, value: object, result: bytes | None) -> bytes | None:
        if result is not None:
            raise InvalidArgument("completing() takes either value or result, not both")
        if not self._task.keeps_result:
            raise ConfigError(f"task {self.kind!r} keeps no result; omit value, or declare it with keeps_result=True")
        return self._task.encoded(value)

    def _require_optional_result(self) -> None:
        """Refuse to complete a job without the result that its task promises. A batch may always return None."""
        if not self._task.keeps_result or self._task.limits.batch is not None:
            return
        try:
            self._task.encoded(None)
        except Exception:  # noqa: BLE001  # the codec may be user code
            raise InvalidCompletion(
                f"task {self.kind!r} must have a result, and a return value after completing() cannot be stored; "
                "pass it as completing(value=...)"
            ) from None

    def _note_completion(
        self,
        has_value: bool,
        ending: Ending,
        record: JobRecord | None,
        reports: WriteSet | None = None,
        work: WriteSet | None = None,
        is_atomic: bool = True,
    ) -> None:
        self._completion = Completion(has_value, reports, work, is_atomic)
        self._advance_ending(ending, record)
        if ending is Ending.WRITTEN:  # progress keeps the outcome off the worker's fast path, which would complete it
            self._report_progress(None)

    def _note_undecided(self, undecided: Undecided) -> None:
        assert self._completion is not None
        self._completion = self._completion._replace(undecided=undecided)

    def _buffered_reports(self) -> WriteSet | None:
        """Return what `_flush` would write. Does not block."""
        output = self._unclosed_output
        rows = [] if output is None else cast(_QueueOutput, output).unwritten()
        return reports_of(self.record, self._buffered_progress(), rows)

    @property
    def _unclosed_output(self) -> JobOutput | None:
        """The handler's writer, also while middleware runs after it and may still end the job."""
        return self._output or (None if self._completion is None else cast("JobOutput | None", self._completion.output))

    def _require_no_external_commit(self, call: str) -> None:
        if self._ending in (Ending.WRITTEN, Ending.DEFERRED):
            raise JobError(f"{call} is not available after completing(using=...); call it before that block")

    def releasing(self, *, delay_secs: float | timedelta = 0) -> AbstractContextManager[Transaction]:
        """Open a `Transaction` that releases this job atomically with the other operations in the block.

        The release is the last operation, and uses no attempt. This should be the handler's last action: the job may
        run again at once, the return value is ignored, and a later exception is only logged. If the commit is
        rejected, nothing is written, and the job is still held unless the error is LeaseConflict. Any one thread may
        call it. Raises JobError in a task with `process=True`. The job's slot under a limit is free from the commit,
        even before the handler returns.
        """
        return self._releasing(delay_secs, self._expect_entry("releasing"))

    @contextmanager
    def _releasing(self, delay_secs: float | timedelta, on_entry: Callable[[], None]) -> Generator[Transaction]:
        on_entry()
        self._require_no_external_commit("releasing()")
        ended = threading.Event()
        try:
            with self.queue.transaction() as tx:
                yield tx
                tx.release(self.record, delay_secs=to_secs(delay_secs))
                self._flush()
                self._release_done = ended
                self._advance_ending(Ending.RELEASING)
            self._advance_ending(Ending.RELEASED, tx.jobs[-1])
        finally:
            ended.set()

    @property
    def durable_continuation(self) -> bytes | None:
        """The last durable checkpoint of an earlier attempt, or None.

        In a workflow, one that a step has saved lasts until that step ends. With output, an empty one is ignored.
        """
        if self._workflow is not None and self._workflow.hides_checkpoint:
            return None
        stored = self.record.durable_continuation
        return (stored or None) if self._workflow and self._output else stored  # `OutputWriter.rewind` empties it

    def checkpoint(self, continuation: bytes, *, durable: bool = True) -> None:
        """Save the handler's position, which later attempts find in `durable_continuation`.

        Counts as progress. Raises LeaseConflict if the lease is lost. It also makes the output so far final, unless it
        is between the steps of a workflow. With `durable=False`, it does not, and lasts only until this lease ends.
        """
        self._require_no_external_commit("checkpoint()")
        self.queue.checkpoint(self.record, continuation, durable=durable)
        self._report_progress(None)

    def emit(self, value: object) -> None:
        """Append a value to the job's live output. The task must declare its type, as in `output=str`. Thread-safe.

        Values are stored every 50 ms, which counts as progress, and before the job ends; the call does not wait.
        While the job has a reader, the first value after a silence is stored at once.
        After a lost lease, and while a workflow replays its stored steps, the value is dropped. Raises InvalidType, or
        PayloadTooLarge above `max_payload_bytes`. Middleware cannot emit.
        """
        if self._task is None or self._task.output is None:
            raise ConfigError(f"task {self.kind!r} declares no output; give it the type of its items, as in output=str")
        if (output := self._output) is None or output.pid != os.getpid():
            raise JobError(f"job {self.job_id} can emit only while its handler runs, and in that handler's process")
        output.add(self._task.output.encode(value))

    def _forwarded_output(self) -> JobOutput | None:
        """Return what takes the place of an `OutputWriter` in a process without the queue."""
        return None

    @contextmanager
    def _fenced(self, *, resets_attempts: bool = False) -> Generator[Transaction]:
        """Open a transaction that commits only while the lease is held, and counts as progress."""
        resets_attempts = resets_attempts and self.record.attempts > 0
        with self.queue._shared_transaction() as tx:
            tx._fence(self.record, resets_attempts)
            yield tx
        self._on_rows_written(tx.jobs[0], resets_attempts)

    def _on_rows_written(self, written: JobRecord, has_reset_attempts: bool) -> None:
        if has_reset_attempts:  # otherwise the record may be abridged
            self.record, self._earlier_failures = written, 0
        self._report_progress(None)

    def _write_rows(self, rows: StepRows, *, resets_attempts: bool = False) -> None:
        """Like `_fenced`, for only rows of `STEPS_FAMILY`, where None deletes. Every step does this."""
        resets_attempts = resets_attempts and self.record.attempts > 0
        combiner = self.queue._combiner()
        if combiner is not None and (written := combiner.write_steps(self.record, rows, resets_attempts)) is not None:
            self._on_rows_written(written, resets_attempts)
            return
        with self._fenced(resets_attempts=resets_attempts) as tx:
            for key, value in rows:
                if value is None:
                    tx.delete(STEPS_FAMILY, key)
                else:
                    tx.put(STEPS_FAMILY, key, value)

    def _submit_rows(self, rows: StepRows, *, resets_attempts: bool) -> Request | None:
        """Like `_write_rows`, from an event loop. See `Combiner.submit_steps`."""
        resets_attempts = resets_attempts and self.record.attempts > 0
        on_written = partial(self._on_rows_written, has_reset_attempts=resets_attempts)
        combiner = self.queue._combiner()
        request: Request | None = combiner and combiner.submit_steps(self.record, rows, resets_attempts, on_written)
        return request

    def _retrying(self, write: Callable[[], None]) -> None:
        """Repeat an idempotent write while the lease lasts. An outage must not fail work that has been done."""
        deadline = time.monotonic() + _RETRY_SECS
        while True:
            try:
                return write()
            except CorruptionError:
                raise
            except (StorageError, TooBusy):
                if self.queue._is_closed or time.monotonic() > deadline or self.lost.wait(_RETRY_PAUSE_SECS):
                    raise

    def _on_conflict(self) -> None:
        """Note that the queue has rejected a write under this lease."""
        if self._ending is Ending.OPEN:
            self._mark_lost()

    def _mark_lost(self) -> None:
        self.lost.set("lost")

    def _needs_flush(self) -> bool:
        """Whether `_flush` has anything to write. Does not block."""
        output = cast("_QueueOutput | None", self._unclosed_output)
        return self._buffered_progress() is not None or (output is not None and output.has_unwritten)

    def _flush(self) -> None:
        """Write what cannot be written once the lease has ended."""
        if (output := self._unclosed_output) is not None:
            output.flush()
        self._flush_progress()

    def stats(self, detail: str) -> None:
        """Append a "stats" event to the job's event trail. Raises LeaseConflict if the lease is lost."""
        self._require_no_external_commit("stats()")
        self.queue.stats(self.record, detail)

    def progress(self, fraction: float | None = None, text: str | None = None) -> None:
        """Reset the task's `progress_secs` timer and optionally record the completed fraction, from 0 to 1.

        The call does not wait. The first report is stored within about 100 ms, and then the latest one at most once per
        second and before the job ends, so a completed job shows the last reported value.
        Raises only InvalidArgument: a lost lease or a storage error does not raise here.
        """
        if fraction is not None:
            progress(fraction, text)
        elif text is not None:
            raise InvalidArgument("progress text requires a fraction, as in job.progress(0.5, text)")
        update = None if fraction is None else (float(fraction), text)
        is_held_back = update is not None and self._workflow is not None and not self._workflow.filter_progress(update)
        self._report_progress(None if is_held_back or self._has_written_outcome else update)

    def report_cost(self, cost: int) -> None:
        """Replace this attempt's `cost` in each `cost_rate` with the actual cost, from 0 to 10^12.

        It is written at once, and must precede `completing` or `releasing`. A later call replaces the earlier one.
        Raises only InvalidArgument: after a lost lease or a storage error, the estimate stays in the budget.

        A batch task calls this on each of its jobs. If the API returns only a total, divide it among them.
        """
        valid_cost = reported_cost(cost)
        if not self._has_written_outcome:
            self._report_cost(valid_cost)

    def _report_cost(self, cost: int) -> None:
        try:
            self.queue.report_cost(self.record, cost)
        except (LeaseConflict, JobNotFound):
            pass
        except JobError as error:
            log.warning("job %s: could not report its cost: %s", self.job_id, error)

    def _report_progress(self, update: tuple[float, str | None] | None) -> None:
        if update is not None:  # not throttled, so that tests with `run_due` do not depend on wall-clock time
            with suppress(JobError):
                self.queue.progress(self.record, *update)

    def _flush_progress(self) -> None:
        """Write the buffered progress, if any."""

    def _buffered_progress(self) -> tuple[float, str | None] | None:
        return None

    def __repr__(self) -> str:
        return f"<Job {self.job_id} ({self.kind}), attempt {self.attempt}>"
