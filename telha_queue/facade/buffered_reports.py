"""Stores a job's buffered progress and output in the write that completes it, which needs no second connection."""

from __future__ import annotations

from collections.abc import Sequence

from telha_queue._internal._facade import token
from telha_queue.data import STEPS_FAMILY, row_key
from telha_queue.engines.interface import DataWrite, TransactionResult
from telha_queue.engines.rules.updates import fenced
from telha_queue.errors import LeaseConflict
from telha_queue.facade import arguments as check
from telha_queue.job import JobRecord
from telha_queue.model.transitions import Command, Operation
from telha_queue.queue import Queue
from telha_queue.transaction import WriteSet


def reports_of(
    lease: JobRecord, progress: tuple[float, str | None] | None, output: Sequence[tuple[bytes, bytes]]
) -> WriteSet | None:
    """Return the write that stores a job's buffered progress and output under its lease, or None if there is none."""
    if progress is not None:
        millionths, text = check.progress(*progress)
        command = Command(Operation.PROGRESS, progress=millionths, detail=text)
    elif output:
        command = Command(Operation.EXTEND)
    else:
        return None
    puts = [DataWrite(row_key(STEPS_FAMILY, key), value) for key, value in output]
    return WriteSet([fenced(token(lease), command)], {}, puts, [])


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
