"""Purges completed signal and wake jobs, which an endless workflow would accumulate. Dead ones stay for operators."""

from __future__ import annotations

from contextlib import suppress
from zlib import crc32

from telha_queue.config import SIGNAL_KIND, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import JobError, JobNotFound
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.worker import Job
from telha_queue.workflows.rows import Rows
from telha_queue.workflows.signal_keys import encode_receipt, key_of, recipient

KEPT_JOBS = 100
"""Of each kind in a scope, outside the archive."""
GRACE_SECS = {SIGNAL_KIND: 600, WAKE_KIND: 0}
"""A sender may read or wait for its signal's job."""
JOBS_PER_SWEEP = 16
_PAGE_JOBS = 100

_cursors: dict[tuple[bytes, bool], bytes] = {}
"""Where the next sweep of a scope's live or archived jobs begins, unless at the start. Any position is valid."""


def sweep(job: Job) -> None:
    """Purge a page of the scope's control jobs, if it is this control job's turn."""
    if crc32(job.job_id.bytes) % JOBS_PER_SWEEP:
        return
    with suppress(JobError):  # the job's own work is done, and a later one tries again
        excess = {kind: job.queue.counts(job.scope, Exact(kind))[JobState.COMPLETED] - KEPT_JOBS for kind in GRACE_SECS}
        if max(excess.values()) > 0:
            _purge_page(job, excess, archived=False)
        if job.queue.config.archive_after_secs:
            _purge_page(job, dict.fromkeys(GRACE_SECS, _PAGE_JOBS), archived=True)


def _purge_page(job: Job, excess: dict[str, int], *, archived: bool) -> None:
    """Control jobs have priority 0, so they are listed first. A kind filter could scan all completed jobs."""
    queue, after = job.queue, _cursors.pop((job.scope.key, archived), None)
    page = queue.list(job.scope, state=JobState.COMPLETED, limit=_PAGE_JOBS, after=after, archived=archived)
    old: list[JobRecord] = []
    for kind, count in excess.items():
        cutoff_us = queue.now_us() - GRACE_SECS[kind] * 1_000_000
        old += [each for each in page if each.kind == kind and (each.ended_at or 0) <= cutoff_us][: max(count, 0)]
    if len(page) == _PAGE_JOBS and page[-1].priority == 0 and len(old) < sum(max(each, 0) for each in excess.values()):
        _cursors[job.scope.key, archived] = page[-1].key
    for each in old:
        _keep_key(job, each)
    if old:
        queue.purge(job.scope, [each.job_id for each in old])


def _keep_key(job: Job, signal: JobRecord) -> None:
    """Write the receipt of a signal that release 0.2.0 has delivered."""
    if (workflow := recipient(signal)) is None or (key := key_of(signal, workflow)) is None:
        return
    rows = Rows(job.queue, job.scope, workflow)
    if rows.get(rows.receipt(key)) is None:
        with suppress(JobNotFound), job._fenced() as tx:
            job.queue.get(job.scope, workflow)  # nothing would delete a row of a purged workflow
            tx.put(STEPS_FAMILY, rows.receipt(key), encode_receipt(signal, job.queue.config))
