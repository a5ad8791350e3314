"""Find a job by its id, the start of it, or its task's id. Only reads accept a prefix: a change needs the whole id."""

from __future__ import annotations

import math
from collections.abc import Iterable
from uuid import UUID

from telha_queue.errors import InvalidArgument, JobNotFound, PermissionDenied, short_repr
from telha_queue.facade.arguments import id_prefix
from telha_queue.facade.framework_tasks import ID_HEADER
from telha_queue.job import JobRecord
from telha_queue.render import describe, parse
from telha_queue.render.source import Source
from telha_queue.scope import Scope
from telha_queue.search import JobFilter, SearchPage

MAX_CANDIDATES = 10
"""The jobs that are listed for an ambiguous prefix."""
_ID_DIGITS = 32
_MAX_TASK_JOBS = 100


def find_job(source: Source, text: str, scopes: Iterable[Scope] | None = None) -> JobRecord:
    """Return the only job among `candidates`. Raises InvalidArgument, which lists them, if there are several."""
    jobs = candidates(source, text, scopes)
    if len(jobs) > 1:
        listed = ", ".join(f"{job.job_id} ({describe.state_of(job)})" for job in jobs[:MAX_CANDIDATES])
        raise InvalidArgument(f"{ambiguity(text, jobs)}: {listed}")
    return jobs[0]


def candidates(source: Source, text: str, scopes: Iterable[Scope] | None = None) -> list[JobRecord]:
    """Return the newest jobs whose id is `text` or starts with it: from 1 to `MAX_CANDIDATES` + 1.

    `scopes` are those that the caller's token is restricted to, if that is known. Raises JobNotFound, and
    InvalidArgument if `text` is neither an id nor a prefix.
    """
    try:
        job_id = parse.job_id_of(text)
    except InvalidArgument:
        digits = _digits(text)
    else:
        return [source.find(job_id)]
    try:
        jobs = _search(source, digits, [None] if scopes is None else scopes)
    except PermissionDenied:  # a client does not know the scopes of its token
        jobs = _search(source, digits, source.scopes())
    if not jobs:
        error = JobNotFound(UUID(digits.ljust(_ID_DIGITS, "0")))
        error.args = (f"no job has an id that starts with {digits}",)
        raise error
    return sorted(jobs, key=lambda job: job.job_id, reverse=True)[: MAX_CANDIDATES + 1]


def ambiguity(text: str, jobs: list[JobRecord]) -> str:
    """Say that a prefix has several `candidates`."""
    count = f"more than {MAX_CANDIDATES}" if len(jobs) > MAX_CANDIDATES else len(jobs)
    return f"{count} jobs have an id that starts with {_digits(text)}; give more digits"


def _digits(text: str) -> str:
    try:
        return id_prefix(text.strip().lower().removeprefix(parse.WORK_ITEM_PREFIX).rstrip("…."))
    except InvalidArgument:
        raise InvalidArgument(
            f"{short_repr(text)} is not a job id; expected a UUID such as 01936f2e-7c1a-7abc-8def-0123456789ab, "
            "or at least its first 8 digits"
        ) from None


def find_task(
    source: Source, scope: Scope | None, task_id: str, max_scanned: float = math.inf
) -> tuple[SearchPage, bool]:
    """Find the latest jobs of a framework's task, which has one for each retry, and whether they are archived.

    Task ids have no index, so a search goes beyond its first page only if that has tasks.
    """
    for archived in (False, True):
        which = JobFilter(scope, archived=archived, header=f"{ID_HEADER}={task_id}")
        page = source.search(which, limit=_MAX_TASK_JOBS)
        may_continue = not page.jobs and page.after and page.scanned < max_scanned
        if may_continue and source.search(which._replace(header=ID_HEADER), limit=1).jobs:
            while not page.jobs and page.after and page.scanned < max_scanned:
                older = source.search(which, limit=_MAX_TASK_JOBS, after=page.after)
                page = older._replace(scanned=page.scanned + older.scanned)
            if page.after:
                return page, archived
        if page.jobs:
            return page, archived
    return SearchPage([], None, 0), False


def _search(source: Source, digits: str, scopes: Iterable[Scope | None]) -> list[JobRecord]:
    filters = (JobFilter(scope, id_prefix=digits) for scope in scopes)
    return [job for which in filters for job in source.search(which, limit=MAX_CANDIDATES + 1).jobs]
