"""Bulk actions in batches that can be previewed and then confirmed, for the HTTP API and the dashboard.

A dry run returns a token that holds its time, its first and last position and its number of matches. With the token, an
action changes only the previewed jobs that are unchanged since. It can therefore be repeated, even concurrently, and
the server stores nothing.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection
from contextlib import suppress
from typing import NamedTuple
from uuid import UUID

from telha_queue.bulk import BulkReport, action_of, count_all
from telha_queue.errors import InvalidArgument, JobNotFound, short_repr
from telha_queue.gathers import GatherReader
from telha_queue.search import JobFilter, Selection
from telha_queue.server.session import Session

MAX_JOBS = 10_000
"""The number of jobs that one request changes at most."""
_CURSOR = re.compile(r"(?P<as_of>[0-9]{1,19})~(?P<after>[0-9a-f.]*)")
_PREVIEW = re.compile(_CURSOR.pattern + r"~(?P<through>[0-9a-f.]*)~(?P<jobs>[0-9]{1,5})(?:~(?P<extra>[0-9]{1,19}))?")


class BatchResult(NamedTuple):
    """The result of one request."""

    report: BulkReport
    skipped: int
    """Jobs that were previewed, or without a preview matched, but were not changed. In a dry run, the refused ones."""
    preview: str | None
    """The token that confirms a dry run; None after an action."""
    next: str | None
    """The cursor of the next batch, or None if this one is the last."""


class Batch(NamedTuple):
    """A range of the jobs that match a filter, at one point in time."""

    as_of_us: int
    """Relative times count back from here, and jobs that were enqueued or changed later are excluded."""
    after: str | None = None
    through: str | None = None
    previewed: int | None = None
    """The number of jobs that the preview showed, or its limit if `extra` is set. None without a preview."""
    extra: int | None = None
    """The matches beyond the preview's limit, or None if it had no `uncounted` jobs."""

    def run(
        self,
        session: Session,
        action: str,
        which: JobFilter,
        *,
        limit: int,
        dry_run: bool,
        actor: str | None = None,
        reason: str = "",
    ) -> BatchResult:
        """Preview or apply an action. `limit` applies only to a batch that has not been previewed."""
        end_us = max(self.as_of_us + 1, which.since or 0)  # implied by as_of, but lets an index skip the newer jobs
        which = which._replace(as_of=self.as_of_us, until=end_us if which.until is None else min(which.until, end_us))
        if self.previewed is not None:
            limit = max(self.previewed, 1)
        report = session.bulk(
            action,
            which,
            actor=actor,
            reason=reason,
            dry_run=dry_run or self.previewed == 0,
            limit=limit,
            after=self.after,
            through=self.through,
        )
        whole = count_all(report)
        if self.previewed is not None and self.extra is None:  # a confirmation counts the same jobs as its preview
            report = whole
        expected, last = (whole.matched, report.after) if self.previewed is None else (self.previewed, self.through)
        following = last and f"{self.as_of_us}~{last}"
        if dry_run:
            jobs = f"{limit}~{whole.matched - limit}" if report.uncounted else report.matched
            token = f"{self.as_of_us}~{self.after or ''}~{last or ''}~{jobs}"
            return BatchResult(report, whole.refused, token, following)
        return BatchResult(report, expected + (self.extra or 0) - report.done, None, following)

    def run_on(
        self, session: Session, action: str, job_ids: Collection[UUID], *, dry_run: bool, actor: str, reason: str
    ) -> BatchResult:
        """Like `run`, for particular jobs in any of the caller's scopes. The report's `first` holds every match.

        The token does not name the matches, so confirm a dry run with their ids. Unknown ids count as skipped.
        """
        session.principal.require_operation("bulk")
        unchanged, applies_to = Selection(JobFilter(as_of=self.as_of_us), self.as_of_us), action_of(action).applies_to
        jobs = []
        for job_id in job_ids:
            with suppress(JobNotFound):
                if applies_to(job := session.find(job_id)) and unchanged.matches(job, GatherReader.of_queue(session)):
                    jobs.append(job)
        done = 0 if dry_run or not jobs else len(session.operate_many(action, jobs, actor=actor, reason=reason))
        groups = Counter((job.scope, job.kind) for job in jobs)
        report = BulkReport(len(jobs), done, 0 if dry_run else len(jobs) - done, None, groups, tuple(jobs))
        if dry_run:
            return BatchResult(report, 0, f"{self.as_of_us}~~~{len(jobs)}", None)
        return BatchResult(report, len(job_ids) - done, None, None)


def batch_of(session: Session, preview: str | None, cursor: str | None) -> Batch:
    """Return the batch of a `BatchResult.preview`, or else the one at a `BatchResult.next`, or else the first one.

    Raises InvalidArgument for a malformed token or cursor.
    """
    now_us = max(session.now_us(), session.last_seen_us())
    if preview is not None:
        if not (match := _PREVIEW.fullmatch(preview)):
            raise InvalidArgument(f"preview must be the 'preview' value of a dry run, not {short_repr(preview)}")
        jobs = min(int(match["jobs"]), MAX_JOBS)
        extra = int(match["extra"]) if match["extra"] else None
        return Batch(min(int(match["as_of"]), now_us), match["after"] or None, match["through"] or None, jobs, extra)
    if cursor is None:
        return Batch(now_us)
    if not (match := _CURSOR.fullmatch(cursor)):
        raise InvalidArgument(f"{short_repr(cursor)} is not a cursor; pass the 'next' value of the previous response")
    return Batch(min(int(match["as_of"]), now_us), match["after"])
