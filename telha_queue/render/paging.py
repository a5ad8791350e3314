"""A page of a job list, as the CLI, the HTTP API, MCP and the dashboard present it."""

from __future__ import annotations

from collections.abc import Callable
from time import thread_time
from typing import NamedTuple

from telha_queue.job import JobRecord, JobRecords

_MAX_CAUSES_CPU_SECS = 0.5
"""Ends a page sooner. An error's text can make its cause a hundred times as slow to compute."""


class JobPage(NamedTuple):
    """One page of a list in queue order, or of a search."""

    jobs: JobRecords
    after: str | None
    """The cursor of the next page, or None on the last page."""
    scanned: int | None = None
    """The number of jobs that a search examined; None for a list in queue order."""


def jobs_within_budget(jobs: JobRecords, cached_cause: Callable[[JobRecord], str]) -> int:
    """Compute causes until a page's CPU time is spent, and return for how many jobs. The first always fits."""
    deadline = thread_time() + _MAX_CAUSES_CPU_SECS
    for fitting, job in enumerate(jobs):
        if fitting and thread_time() > deadline:
            return fitting
        cached_cause(job)
    return len(jobs)
