"""A page of a job list, as the CLI, the HTTP API, MCP and the dashboard present it."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from time import thread_time
from typing import NamedTuple

from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.job import JobRecord, JobRecords, position_of
from telha_queue.render.source import Source
from telha_queue.search import MAX_SCANNED_JOBS, JobFilter, SearchPage

_MAX_CAUSES_CPU_SECS = 0.5
"""Ends a page sooner. An error's text can make its cause a hundred times as slow to compute."""
_PAGE_GROWTH = 4

IsOmitted = Callable[[JobRecord], bool]


class JobPage(NamedTuple):
    """One page of a list in queue order, or of a search."""

    jobs: JobRecords
    after: str | None
    """The cursor of the next page, or None on the last page."""
    scanned: int | None = None
    """The number of jobs that a search examined. None for a list in queue order, unless it has stopped at its bound."""


def search_without(
    source: Source, which: JobFilter, is_omitted: IsOmitted | None, limit: int, after: str | None
) -> SearchPage:
    """Like `Queue.search`, without some matches. To omit any, the filter must have no id prefix or idempotency key."""
    if is_omitted is None:
        return source.search(which, limit=limit, after=after)
    jobs: list[JobRecord] = []
    page_jobs, scanned = limit, 0
    while True:
        page = source.search(which, limit=page_jobs, after=after)
        jobs += (job for job in page.jobs if not is_omitted(job))
        has_stopped = len(page.jobs) < page_jobs  # at the end, or at a bound on one call's work
        after, page_jobs, scanned = page.after, min(page_jobs * _PAGE_GROWTH, MAX_BATCH_JOBS), scanned + page.scanned
        if len(jobs) > limit:
            return SearchPage(jobs[:limit], position_of(jobs[limit - 1]).hex(), scanned)
        if len(jobs) == limit or after is None or has_stopped or scanned >= MAX_SCANNED_JOBS:
            return SearchPage(jobs, after, scanned)


def queue_page(jobs: Iterable[JobRecord], is_omitted: IsOmitted | None, limit: int) -> JobPage:
    """Take a page from jobs in queue order. It ends early after omitting `MAX_SCANNED_JOBS` of them."""
    shown: list[JobRecord] = []
    for scanned, job in enumerate(jobs, 1):
        if is_omitted is None or not is_omitted(job):
            if len(shown) == limit:
                return JobPage(shown, str(shown[-1].job_id))
            shown.append(job)
        elif scanned - len(shown) == MAX_SCANNED_JOBS:
            return JobPage(shown, str(job.job_id), scanned)
    return JobPage(shown, None)


def jobs_within_budget(jobs: JobRecords, cached_cause: Callable[[JobRecord], str]) -> int:
    """Compute causes until a page's CPU time is spent, and return for how many jobs. The first always fits."""
    deadline = thread_time() + _MAX_CAUSES_CPU_SECS
    for fitting, job in enumerate(jobs):
        if fitting and thread_time() > deadline:
            return fitting
        cached_cause(job)
    return len(jobs)
