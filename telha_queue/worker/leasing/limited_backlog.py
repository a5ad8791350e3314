"""Looks for the pending jobs of a worker that limits hold back."""

from __future__ import annotations

import logging
import math
import time
from collections.abc import Iterable
from contextlib import suppress
from uuid import UUID

from telha_queue.errors import JobError, JobNotFound, PermissionDenied
from telha_queue.facade.throttling import LimitSpec, kinds_under
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.limits import THROTTLE_DETAIL, WaitReason
from telha_queue.queue import Queue
from telha_queue.scope import Scope

log = logging.getLogger("telha_queue.worker")

_PAGE_JOBS = 100
_OVERSIZED_CHECK_SECS = 300
"""Reading a limit's usage visits all of its active keys."""


class LimitedBacklog:
    """The pending jobs of one worker's scope and kinds. Through a server, the token needs permission to read."""

    def __init__(self, queue: Queue, scope: Scope | None, kinds: Iterable[str]) -> None:
        self._queue = queue
        self._scope = scope
        self._kinds = tuple(map(Exact, kinds))
        self._checked_at = -math.inf
        self._warned_limits: set[str] = set()

    def check_access(self) -> None:
        """Raise the error with which the queue would reject `find`."""
        self._queue.list(self._scope, state=JobState.PENDING, kinds=self._kinds, limit=1)

    def find(self) -> tuple[JobRecord, list[WaitReason]] | None:
        """Return a job that will run without an operator and is due or throttled, and the reasons why it waits."""
        after = None
        while page := self._queue.list(
            self._scope, state=JobState.PENDING, kinds=self._kinds, limit=_PAGE_JOBS, after=after
        ):
            now_us = self._queue.now_us()
            for job in page:
                if not job.is_held and ((job.not_before or 0) <= now_us or _is_throttled(job)):
                    reasons = self.reasons(job)
                    if all(map(self._will_end, reasons)):
                        return job, reasons
            after = page[-1]
        return None

    def reasons(self, job: JobRecord) -> list[WaitReason]:
        """Like `Queue.why_waiting`, for a job that may have been purged."""
        try:
            return self._queue.why_waiting(job)
        except JobNotFound:
            return []

    def _will_end(self, wait: WaitReason) -> bool:
        if wait.reason == "ordered":
            return all(map(self._will_run, wait.jobs))
        return wait.reason in ("running", "cost") or wait.until is not None

    def _will_run(self, holder_id: UUID) -> bool:
        try:
            holder = self._queue.find(holder_id) if self._scope is None else self._queue.get(self._scope, holder_id)
        except (JobNotFound, PermissionDenied):  # it has ended, or belongs to the workers of another scope
            return True
        return all(self._will_end(wait) for wait in self.reasons(holder) if wait.reason != "ordered")

    def warn_of_oversized(self) -> None:
        """Warn once of each limit that has oversized jobs. Does nothing if it has checked recently. Never raises."""
        if time.monotonic() - self._checked_at < _OVERSIZED_CHECK_SECS:
            return
        self._checked_at = time.monotonic()
        with suppress(JobError, MemoryError):
            for limit in self._queue._limit_specs():
                if limit.cost_count and limit.name not in self._warned_limits:
                    self._check_limit(limit)

    def _check_limit(self, limit: LimitSpec) -> None:
        if not (kinds := kinds_under(limit, self._scope, self._kinds)):
            return
        count = sum(
            usage.oversized
            for usage in self._queue.limit_usage(limit.name)
            if (self._scope is None or usage.scope in (None, self._scope))
            and (limit.by != "kind" or usage.key in kinds)
        )
        if count:
            self._warned_limits.add(limit.name)
            log.warning(
                "limit %r has jobs that cost more than its whole budget (%d found); they wait until its cost_rate is "
                "raised or they are cancelled", limit.name, count,
            )  # fmt: skip


def _is_throttled(job: JobRecord) -> bool:
    """Whether `Queue.throttle` has ended the job's last lease."""
    events = [event for event in job.events if event.transition in ("leased", "stats", "released", "rescheduled")][-2:]
    is_release = [event.transition for event in events] == ["stats", "released"]
    return is_release and (events[0].detail or "").startswith(THROTTLE_DETAIL)
