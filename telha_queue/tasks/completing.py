"""The block of `Job.completing`, which commits on its own or writes into the application's transaction."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ContextDecorator, suppress
from functools import partial
from typing import Any, NamedTuple, Protocol, TypeVar

from telha_queue._internal._worker import Ending
from telha_queue.errors import (
    BacklogFull,
    InvalidArgument,
    PermissionDenied,
    ServerUnreachable,
    StorageError,
    TooBusy,
    UniqueConflict,
)
from telha_queue.facade.buffered_reports import commit_with_reports
from telha_queue.facade.caller_transaction import CallerTransaction
from telha_queue.facade.connecting import load_run_using
from telha_queue.facade.postponed_blocks import with_jobs_postponed
from telha_queue.facade.running_jobs import check_transaction
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.tasks.retry_classification import Permanent
from telha_queue.transaction import Transaction, WriteSet

log = logging.getLogger("telha_queue.worker")

T = TypeVar("T")
OnEnd = Callable[[Ending, JobRecord | None, WriteSet | None, WriteSet | None, bool], None]
"""Receives the job's new state and record, then the `reports`, `work` and `is_atomic` of its `Completion`."""

_ENDED = (
    "the connection's transaction ended inside the block of completing(), so the job cannot commit with its rows; "
    "commit or roll back after the block. A retry could repeat rows that the block has committed"
)
_INTERRUPTED = "a lost connection or a restart of PostgreSQL has ended the transaction inside the block of completing()"
_NO_ROOM = (
    "job %s (%s): the jobs that its block of completing() enqueues are postponed until there is room for all of them; "
    "if they outnumber the limit, raise it: %s"
)


class InvalidCompletion(InvalidArgument, Permanent):
    """`Job.completing` cannot complete the job as written. Unless the handler catches this, the job dies."""


class Undecided(NamedTuple):
    """A block that ended normally, but could not find out whether its first transaction had committed."""

    work: WriteSet
    read_status: Callable[[], str]


class _Closable(Protocol):
    def close(self) -> None: ...


class Completion(NamedTuple):
    """What a block of `Job.completing` leaves for the worker. One with `using` has it from its start."""

    has_value: bool = False
    """Whether the block was given a value or a result."""
    reports: WriteSet | None = None
    """The progress and output that were still buffered, and that the application's transaction may not store."""
    work: WriteSet | None = None
    """The operations of a deferred block."""
    is_atomic: bool = True
    """False if the application has committed inside the block."""
    undecided: Undecided | None = None
    output: _Closable | None = None
    """The `OutputWriter` of a handler that has ended. It is closed after the middleware."""
    unentered: str | None = None
    """The name of a `completing` or `releasing` call whose block has not begun."""


class Completing(ContextDecorator):
    """A context manager for `with` or `async with`, whose value is a `Transaction`."""

    on_entry: Callable[[], None]
    """Set by `Job.completing`."""

    def __init__(
        self,
        queue: Queue,
        add_completion: Callable[[Transaction], None],
        flush: Callable[[], None],
        needs_flush: Callable[[], bool],
        on_written: Callable[[JobRecord], None],
    ) -> None:
        """Use `Job.completing` instead of calling this directly."""
        self._queue = queue
        self._add_completion = add_completion
        self._flush = flush
        self._needs_flush = needs_flush
        self._on_written = on_written

    def __enter__(self) -> Transaction:
        self.on_entry()
        return self._open(self._queue._shared_transaction())

    def __exit__(self, error_type: object, *details: object) -> None:
        if error_type is None:
            self._write()
        else:
            self._block.__exit__(error_type, *details)

    async def __aenter__(self) -> Transaction:
        return self.__enter__()

    async def __aexit__(self, error_type: object, *details: object) -> None:
        if error_type is None:
            await self._write_async()
        else:
            self._block.__exit__(error_type, *details)

    def _open(self, block: Transaction) -> Transaction:
        """An override of `Queue.transaction` may return any context manager, so the block need not be its value."""
        self._block, self._tx = block, block.__enter__()
        self._abort_on_error(self._add_completion, self._tx)
        return self._tx

    def _abort_on_error(self, action: Callable[..., None], *arguments: object) -> None:
        try:
            action(*arguments)
        except BaseException as error:
            self._block.__exit__(type(error), error, error.__traceback__)
            raise

    def _write(self) -> None:
        self._abort_on_error(self._flush)
        self._block.__exit__(None, None, None)
        self._on_written(self._tx.jobs[0])

    async def _write_async(self) -> None:
        """Share a commit with the loop's other writes if possible, which saves the block a thread."""
        combiner = self._queue._combiner()
        if combiner is None or self._needs_flush() or not await combiner.try_commit(self._tx, self._on_written):
            await asyncio.to_thread(self._write)


class CompletingInTransaction(Completing):
    """Writes on the application's connection. Entering checks it, before the block can commit rows on an unusable one.

    The end of the block depends on the transaction in which it began. If that is still open, it takes the completion.
    If it has rolled back, the block raises a permanent error, because a later transaction may have committed. If it has
    committed, a retry would repeat its rows, so the completion is deferred to the worker. However, it joins any
    uncommitted writes of a later transaction, which could yet be lost.

    A pooler may have no second connection until the application's transaction ends, so none of this waits for one,
    except to store output for a role that lacks the documented privileges. A block that cannot read the status raises
    too, and the worker asks again.

    The methods that take a view run while the connection is lent to the queue; see `Queue.using`.
    """

    def __init__(
        self,
        connection: object,
        queue: Queue,
        lease: JobRecord,
        add_completion: Callable[[Transaction], None],
        buffered_reports: Callable[[], WriteSet | None],
        on_end: OnEnd,
        on_undecided: Callable[[Undecided], None],
    ) -> None:
        self._connection = connection
        self._queue = queue
        self._lease = lease
        self._add_completion = add_completion
        self._buffered_reports = buffered_reports
        self._on_end = on_end
        self._on_undecided = on_undecided
        self._view: Any = queue.using(connection)  # raises unless the queue is in PostgreSQL

    def __enter__(self) -> Transaction:
        self.on_entry()
        self._begin(self._view)
        return self._tx

    async def __aenter__(self) -> Transaction:
        self.on_entry()
        await self._lend(self._begin)
        return self._tx

    def _begin(self, view: Any) -> None:
        self._first = view._join(self._lease)
        self._status: str | None = None
        """That of the first transaction at the end of the block, once it is known."""
        self._has_transaction, self._has_later_writes = True, False
        self._open(Transaction(self._commit, self._queue._now_us, self._queue._max_payload_bytes))

    def _write(self) -> None:
        self._abort_on_error(self._check_new_jobs)
        try:
            self._require_transaction()
            self._write_through(self._view)
        except Exception as error:  # each driver has its own for a failed transaction
            if self._has_later_writes or not self._defer(self._status or self._ask_elsewhere(), error):
                raise

    async def _write_async(self) -> None:
        self._abort_on_error(self._check_new_jobs)
        try:
            self._require_transaction()
            await self._lend(self._write_through)
        except Exception as error:
            if self._has_later_writes:
                raise
            if not self._defer(self._status or await asyncio.to_thread(self._ask_elsewhere), error):
                raise

    def _check_new_jobs(self) -> None:
        """The commit may run outside the handler's context, which the check needs. This reads nothing."""
        try:
            check_transaction(self._view, self._tx._work)
        except UniqueConflict as conflict:  # permanent, because a retry could repeat rows that the block has committed
            raise InvalidCompletion(str(conflict)) from None

    def _require_transaction(self) -> None:
        """A statement would begin another transaction, which nothing might end."""
        self._has_transaction = CallerTransaction(self._connection).is_open()
        if not self._has_transaction:
            raise InvalidCompletion(_ENDED)

    def _write_through(self, view: Any) -> None:
        self._view, self._status = view, view._status(self._first)
        self._has_later_writes = self._status == "committed" and view._has_writes()
        if self._status != "current" and not self._has_later_writes:
            raise InvalidCompletion(_ENDED)
        self._block.__exit__(None, None, None)

    def _ask_elsewhere(self) -> str | None:
        """Read the status on the queue's connection, because the application's is idle, closed or unusable."""
        status: str | None = None
        with suppress(StorageError, TooBusy):
            status = self._view._status_elsewhere(self._first, may_wait=not self._has_transaction)
        return status

    def _defer(self, status: str | None, error: Exception) -> bool:
        """Leave the block to the worker if its rows may have committed, and return whether they certainly have."""
        self._status = status
        is_cut = isinstance(error, ServerUnreachable)  # any rows of a later transaction are lost
        if is_cut or status not in ("committed", None):
            self._block.__exit__(type(error), error, error.__traceback__)
            if isinstance(error, InvalidCompletion) and status in ("unknown", "in progress"):
                raise InvalidArgument(_INTERRUPTED) from None  # the handler is not at fault, so the job is retried
            return False
        self._block.__exit__(None, None, None)
        return status == "committed"

    def _commit(self, work: WriteSet) -> Any:
        reports = self._buffered_reports()
        if self._status == "current":
            return self._commit_in_transaction(work, reports)
        if self._has_later_writes:
            commit_or_postpone(partial(self._commit_in_transaction, reports=reports), work, self._queue, self._lease)
        elif self._status == "committed":
            self._on_end(Ending.DEFERRED, None, reports, work, False)
        else:
            self._on_undecided(Undecided(work, partial(self._view._read_status, self._first)))
        return None, []  # `Transaction.jobs` then raises that it is not committed

    def _commit_in_transaction(self, work: WriteSet, reports: WriteSet | None) -> Any:
        try:
            changed, stored = commit_with_reports(self._view, work, reports)
        except PermissionDenied:
            if reports is None:
                raise
            self._queue._commit(reports, False)  # the application's role may have no access to the table of output
            changed, stored = commit_with_reports(self._view, work, None)
        self._on_end(Ending.WRITTEN, changed[0], reports, None, self._status == "current")
        return changed, stored

    async def _lend(self, work: Callable[[Queue], None]) -> None:
        # A shared pool could queue the call behind others that wait for its locks. The second thread cancels the first.
        threads = ThreadPoolExecutor(2, "telha-completing")
        in_thread = partial(asyncio.get_running_loop().run_in_executor, threads)
        caller, run_using = CallerTransaction(self._connection), load_run_using()
        try:
            await run_using(lambda: self._queue, caller, False, lambda: work, in_thread)
        finally:
            threads.shutdown(wait=False)


def commit_or_postpone(commit: Callable[[WriteSet], T], work: WriteSet, queue: Queue, job: JobRecord) -> T:
    """Write a block that has already committed rows. A full backlog must not cause a retry, which would repeat them."""
    try:
        return commit(work)
    except BacklogFull as error:
        result = commit(with_jobs_postponed(work, job.job_id, queue.now_us()))
        log.warning(_NO_ROOM, job.job_id, job.kind, error)
        return result
