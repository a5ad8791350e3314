"""Describe and find the Celery tasks that `telha_queue.contrib.celery` stores as jobs, without importing Celery."""

from __future__ import annotations

import math
from typing import Any, Protocol

from telha_queue.facade.celery_messages import (
    ID_HEADER,
    CeleryTask,
)
from telha_queue.scope import Scope
from telha_queue.search import JobFilter, SearchPage

_MAX_FOUND_JOBS = 100


def as_json(task: CeleryTask | None) -> dict[str, Any]:
    """Return the field that a job's JSON object gains if it is a Celery task."""
    return {} if task is None else {"celery_task": task._asdict()}


class Searchable(Protocol):
    """A queue or a server session."""

    def search(self, which: JobFilter, /, *, limit: int, after: str | None = None) -> SearchPage: ...


def find_task(
    source: Searchable, scope: Scope | None, task_id: str, max_scanned: float = math.inf
) -> tuple[SearchPage, bool]:
    """Find the latest jobs of a task, which has one for each `retry()`. Also returns whether the page is archived.

    Task ids have no index, so a search goes beyond its first page only if that has Celery tasks.
    """
    for archived in (False, True):
        which = JobFilter(scope, archived=archived, header=f"{ID_HEADER}={task_id}")
        page = source.search(which, limit=_MAX_FOUND_JOBS)
        may_continue = not page.jobs and page.after and page.scanned < max_scanned
        if may_continue and source.search(which._replace(header=ID_HEADER), limit=1).jobs:
            while not page.jobs and page.after and page.scanned < max_scanned:
                older = source.search(which, limit=_MAX_FOUND_JOBS, after=page.after)
                page = older._replace(scanned=page.scanned + older.scanned)
            if page.after:
                return page, archived
        if page.jobs:
            return page, archived
    return SearchPage([], None, 0), False
