"""A page of a job list, as the CLI, the HTTP API, MCP and the dashboard present it."""

from __future__ import annotations

from typing import NamedTuple

from telha_queue.job import JobRecords


class JobPage(NamedTuple):
    """One page of a list in queue order, or of a search."""

    jobs: JobRecords
    after: str | None
    """The cursor of the next page, or None on the last page."""
    scanned: int | None = None
    """The number of jobs that a search examined; None for a list in queue order."""
