"""Purges completed signal and wake jobs, which an endless workflow would accumulate. Dead ones stay for operators."""

from __future__ import annotations

from contextlib import suppress
from zlib import crc32

from telha_queue._internal.skip_locked import skipping_locked
from telha_queue.config import SIGNAL_KIND, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import JobError, JobNotFound
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.model.workflow_rows import Rows
from telha_queue.tasks.job import Job
from telha_queue.workflows.signal_keys import encode_receipt, key_of, recipient

KEPT_JOBS = 100
"""How many of each kind stay in a scope, outside the archive."""
GRACE_SECS = {SIGNAL_KIND: 600, WAKE_KIND: 0}
"""A sender may read or wait for its signal's job."""
JOBS_PER_SWEEP = 16
_PAGE_JOBS = 100
_MAX_PAGES = 10

_cursors: dict[tuple[bytes, bool], bytes] = {}
"""Where the next sweep of a scope's live or archived jobs begins, unless at the start. Any position is valid."""


def sweep(job: Job) -> None:
    """Purge some of the scope's control jobs, if it is this control job's turn."""
    if crc32(job.job_id.bytes) % JOBS_PER_SWEEP:
        return
    with suppress(JobError):  # the job's own work is done, and a later one tries again
        kinds = [WAKE_KIND] if job.queue.config.purge_after_secs else [*GRACE_SECS]  # a restore may need the signals
        excess = {kind: job.queue.counts(job.scope, Exact(kind))[JobState.COMPLETED] - KEPT_JOBS for kind in kinds}
        for archived, quota in (False, excess), (True, dict.fromkeys(kinds, _PAGE_JOBS)):
            for _ in range(_MAX_PAGES if job.queue.config.archive_after_secs or not archived else 0):
                if max(quota.values()) <= 0 or not _purge_page(job, quota, archived=archived):
                    break


def _purge_page(job: Job, excess: dict[str, int], *, archived: bool) -> bool:
    """Reduce `excess`, and return whether to read on, because most of the page was other jobs of priority 0.

    Control jobs have that priority, so they are listed first. A kind filter could scan all completed jobs.
    """
    queue, after = job.queue, _cursors.pop((job.scope.key, archived), None)
    page = queue.list(job.scope, state=JobState.COMPLETED, limit=_PAGE_JOBS, after=after, archived=archived)
    old: list[JobRecord] = []
    for kind, count in excess.items():
        cutoff_us = queue.now_us() - GRACE_SECS[kind] * 1_000_000
        old += [each for each in page if each.kind == kind and (each.ended_at or 0) <= cutoff_us][: max(count, 0)]
    for each in old:
        excess[each.kind] -= 1
        _keep_key(job, each)
    if has_more := len(page) == _PAGE_JOBS and page[-1].priority == 0 and max(excess.values()) > 0:
        _cursors[job.scope.key, archived] = page[-1].key
    if old:
        skipping_locked(queue.purge, job.scope, [each.job_id for each in old])
    return has_more and sum(each.kind in excess for each in page) < _PAGE_JOBS / 2


def _keep_key(job: Job, signal: JobRecord) -> None:
    """Write a signal's receipt if it is missing. Release 0.2.0 stored none."""
    if (workflow := recipient(signal)) is None or (key := key_of(signal, workflow)) is None:
        return
    rows = Rows(job.queue, job.scope, workflow)
    if rows.get(rows.receipt(key)) is None:
        with suppress(JobNotFound), job._fenced() as tx:
            job.queue.get(job.scope, workflow)  # nothing would delete a row of a purged workflow
            tx.put(STEPS_FAMILY, rows.receipt(key), encode_receipt(signal, job.queue.config))
