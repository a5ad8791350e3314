"""Stores a job's buffered progress and output in the write that completes it, which needs no second connection."""

from __future__ import annotations

from collections.abc import Sequence

from telha_queue.engines.interface import TransactionResult
from telha_queue.errors import LeaseConflict
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.transaction import WriteSet, progress_update, steps_write


def reports_of(
    lease: JobRecord, progress: tuple[float, str | None] | None, output: Sequence[tuple[bytes, bytes]]
) -> WriteSet | None:
    """Return the write that stores a job's buffered progress and output under its lease, or None if there is none."""
    work = steps_write(lease, output)
    if progress is not None:
        return work._replace(changes=[progress_update(lease, *progress)])
    return work if output else None


def commit_with_reports(queue: Queue, work: WriteSet, reports: WriteSet | None) -> TransactionResult:
    """Commit a block and the result of `reports_of` in one write. The reports count toward none of its limits."""
    if reports is not None:
        joined = work._replace(changes=reports.changes + work.changes, puts=reports.puts + work.puts)
        try:
            changed, stored = queue._commit(joined, False)
        except LeaseConflict:
            if reports.puts:  # a late completion may lack its last progress, but no output
                raise
        else:
            return changed[len(reports.changes) :], stored
    return queue._commit(work, False)
