"""Which control jobs the tables for people omit. A workflow completes many, which would bury the application's jobs."""

from __future__ import annotations

from collections.abc import Mapping

from telha_queue.config import CONTROL_KINDS, GUARD_KIND
from telha_queue.job import JobRecord, JobState
from telha_queue.search import JobFilter

INTERNAL_KINDS = (*CONTROL_KINDS, GUARD_KIND)
"""The kinds that views treat as control jobs. They go by kind alone, because counts have no headers."""
CONTROL_PREFIX = "telha."
"""The kind filter that lists them."""


def is_default_list(which: JobFilter) -> bool:
    """Whether a list omits them: it covers completed jobs, and selects by nothing but scope, state and time range."""
    others = which._replace(scope=None, state=None, since=None, until=None)
    return which.state in (None, JobState.COMPLETED) and others == JobFilter()


def is_completed_control(job: JobRecord) -> bool:
    """Whether a default list omits this job."""
    return job.state is JobState.COMPLETED and job.kind in INTERNAL_KINDS


def listed_kinds(by_kind: Mapping[str, dict[JobState, int]]) -> list[tuple[str, dict[JobState, int]]]:
    """Return the rows of a table of kinds, without the control kinds that have only completed jobs."""
    return [
        (kind, counts)
        for kind, counts in by_kind.items()
        if kind not in INTERNAL_KINDS or sum(counts.values()) > counts[JobState.COMPLETED]
    ]
