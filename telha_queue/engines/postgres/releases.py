"""Releases the dependents of finished jobs in pages. A page takes one read and one write, and may span many jobs.

A job's `pending_release` row is deleted by the write that updates its last dependent, so any process can resume.
"""

from __future__ import annotations

from typing import NamedTuple

from telha_queue.engines.postgres.row_locks import RowLocks
from telha_queue.engines.postgres.working_set import WorkingSet
from telha_queue.engines.rules import updates
from telha_queue.job import JobEvent


class Release(NamedTuple):
    """The work that remains. It is immutable, so that a page that has lost a race can be computed again."""

    job_ids: list[bytes]
    """The finished jobs, in the order of `updates.settle`."""
    skipped: frozenset[bytes] = frozenset()
    """The finished jobs that keep their rows, because they or some of their dependents were locked."""
    after: bytes = b""
    """The last dependent of the first job that an earlier page has handled."""
    events: tuple[JobEvent, ...] = ()
    """That job's trail at the time. If it has changed, the job may have been retried and have finished again."""

    def next_page(self, size: int, locks: RowLocks | None, rows: WorkingSet) -> Release:
        """Apply up to `size` dependencies, and return what remains. With `locks`, locked jobs are skipped."""
        page = rows.load_dependents(self.job_ids[:size], self.after, size)
        is_full = sum(map(len, page.values())) == size
        locked = locks.locked_among([*set(page).union(*page.values())]) if locks else set()
        skipped = self.skipped | {job_id for job_id in page if locked and locked & {job_id, *page[job_id]}}

        def remaining(start: int) -> list[bytes]:
            return sorted({*self.job_ids[start:], *rows.finished_ids()})

        for index, (job_id, dependents) in enumerate(page.items()):
            if any(dead <= job_id for dead in rows.finished_ids()):  # a dependent has died, and its turn is first
                return Release(remaining(index), skipped)
            finished_us = rows.pending_releases.get(job_id)  # None if another process has done the work
            if finished_us is None or job_id in locked or job_id in rows.corrupt:
                continue
            if (job := rows.find(job_id)) is not None:
                if index == 0 and self.after and self.events != job.fields.events:
                    return Release(self.job_ids, skipped)
                updates.settle(rows, job.fields, [each for each in dependents if each not in locked], finished_us)
                if is_full and index == len(page) - 1:
                    return Release([job_id, *remaining(index + 1)], skipped, dependents[-1], job.fields.events)
            if job_id not in skipped:
                rows.end_release(job_id)
        return Release(remaining(len(page)), skipped)
