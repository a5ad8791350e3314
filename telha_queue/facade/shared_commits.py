"""Commits the transactions of several jobs as one, and gives each its own outcome.

A transaction is all or nothing, so a rejection has stored nothing, and the parts can be tried again without the one
that caused it. After any other error, nothing is repeated.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import chain, islice
from typing import TypeVar

from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.engines.interface import LeaseToken, TransactionResult
from telha_queue.errors import CorruptRecord, JobError, ServerUnreachable, StorageError, TooBusy, UnsupportedByEngine
from telha_queue.facade.batching import batches
from telha_queue.model.transitions import Operation
from telha_queue.queue import Queue
from telha_queue.transaction import WriteSet

T = TypeVar("T")
R = TypeVar("R")

MAX_ITEM_BYTES = 32 * 1024
"""A caller writes a larger payload or transaction alone, so that it delays no other."""
MAX_WRITE_BYTES = 512 * 1024
_OPERATION_BYTES = (MAX_WRITE_BYTES + MAX_ITEM_BYTES) // MAX_BATCH_JOBS + 1
"""Added to a transaction's size for each job and row, so that a shared write also stays within `MAX_BATCH_JOBS`."""


def is_independent(work: WriteSet) -> bool:
    """Whether a transaction updates one job and refers to no other, so that sharing a write cannot alter its result."""
    for jobs in work.groups.values():
        if not jobs or any(job.idempotency_key is not None or job.unique or job.depends_on for job in jobs):
            return False
    return len(work.changes) == 1


def size_of(work: WriteSet) -> int:
    """Return the bytes that an independent transaction takes of a shared write."""
    [(_, _, command, result)] = work.changes
    size_bytes = _OPERATION_BYTES + len(command.continuation) + len(command.detail or "") + len(result or b"")
    for key, value in work.puts:
        size_bytes += _OPERATION_BYTES + len(key) + len(value or b"")
    for jobs in work.groups.values():
        for job in jobs:
            size_bytes += _OPERATION_BYTES + len(job.payload)
    return size_bytes


def commit_together(queue: Queue, transactions: Sequence[WriteSet]) -> list[TransactionResult]:
    """Commit independent transactions as one, and return the result of each."""
    merged = WriteSet([], {}, [], [])
    for work in transactions:
        merged.changes.extend(work.changes)
        merged.puts.extend(work.puts)
        for scope, jobs in work.groups.items():
            queue._ensure_scope_name(scope)  # an equal scope without the name may have come first
            merged.groups.setdefault(scope, []).extend(jobs)
    changed, stored = _commit(queue, merged)
    if not stored:
        return [([job], []) for job in changed]
    records = dict(zip(merged.groups, map(iter, stored), strict=True))
    return [
        ([job], [[*islice(records[scope], len(jobs))] for scope, jobs in work.groups.items()])
        for job, work in zip(changed, transactions, strict=True)
    ]


def _commit(queue: Queue, work: WriteSet) -> TransactionResult:
    scope, job_id, command, _ = work.changes[0]
    if len(work.changes) > 1 or work.puts or command.operation is not Operation.PROGRESS:
        return queue._commit(work, False)
    # A server or owner of 0.7.0 accepts progress only outside a transaction.
    lease = LeaseToken(scope, job_id, command.worker_id, command.lease_generation)
    return [queue._engine.update(lease, command, queue._now_us())], []


def isolating_rejections(
    write: Callable[[Sequence[T]], R], items: Sequence[T]
) -> Iterator[tuple[Sequence[T], R | BaseException]]:
    """Write the items together, and divide a rejected write until the cause is alone.

    Yields each part that has been written, in order, with what `write` has returned or raised.
    """
    outcome: R | BaseException
    try:
        outcome = write(items)
    except BaseException as error:  # noqa: BLE001  # it is the outcome of these items
        outcome = error
    if len(items) == 1 or not _is_rejection(outcome):
        yield items, outcome
        return
    size = 1 if isinstance(outcome, UnsupportedByEngine) else (len(items) + 1) // 2
    for start in range(0, len(items), size):
        yield from isolating_rejections(write, items[start : start + size])


def commit_each(queue: Queue, transactions: Sequence[WriteSet]) -> list[BaseException | None]:
    """Commit independent transactions in few writes, without waiting for a locked job. Returns the error of each."""
    errors: list[BaseException | None] = []
    write = partial(skipping_locked, commit_together, queue)
    writes = batches(transactions, size_of, MAX_WRITE_BYTES)
    for part, outcome in chain.from_iterable(isolating_rejections(write, batch) for batch in writes):
        if isinstance(outcome, (ServerUnreachable, TooBusy)):  # each further write would be retried for as long
            return errors + [outcome] * (len(transactions) - len(errors))
        errors += [outcome if isinstance(outcome, BaseException) else None] * len(part)
    return errors


def _is_rejection(outcome: object) -> bool:
    """Whether nothing was written, possibly because of one item."""
    if isinstance(outcome, StorageError):
        return isinstance(outcome, CorruptRecord) and outcome.outcome == "none"
    # A plain JobError is a server's internal error, which may follow the write.
    is_specific = isinstance(outcome, JobError) and type(outcome) is not JobError
    return is_specific and not isinstance(outcome, TooBusy) and not hasattr(outcome, "outcome")
