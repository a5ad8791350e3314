"""The time of the latest death of each kind and scope.

The number of dead jobs cannot reveal a new death, because retention and retries lower it. The jobs' own end times do,
whichever process ended them, and they survive a restart of the server.
"""

from __future__ import annotations

from collections.abc import Iterator
from heapq import nlargest
from operator import itemgetter
from typing import TypeVar

from telha_queue.job import JobRecord, JobState
from telha_queue.queue import MAX_LIST
from telha_queue.scope import Scope
from telha_queue.search import JobFilter
from telha_queue.server.session import Session

KEPT_SECS = 3600
MAX_PAGES = 5
_MAX_KEPT = 10_000
"""Kinds, and scopes. Those with the latest deaths are kept."""
_OVERLAP_US = 30_000_000
"""A death can commit after a later one, so each read goes back this far before the previous one."""
_Key = TypeVar("_Key")


class Deaths:
    """Remembers deaths for `KEPT_SECS`, even if their jobs are purged or retried. Cancellations do not count."""

    def __init__(self) -> None:
        self.by_kind: dict[str, int] = {}
        """µs since the epoch, as in `by_scope`."""
        self.by_scope: dict[Scope, int] = {}
        self._read_at_us = 0

    def update(self, session: Session) -> None:
        """Read the jobs that have died since the last call, up to `MAX_PAGES` pages of the newest."""
        now_us = session.now_us()
        oldest_us = max(now_us - KEPT_SECS * 1_000_000, 0)
        for job in _dead_since(session, max(oldest_us, self._read_at_us - _OVERLAP_US)):
            if job.dead_reason != "cancelled":
                self.by_kind[job.kind] = max(job.ended_at or 0, self.by_kind.get(job.kind, 0))
                self.by_scope[job.scope] = max(job.ended_at or 0, self.by_scope.get(job.scope, 0))
        self.by_kind, self.by_scope = _since(self.by_kind, oldest_us), _since(self.by_scope, oldest_us)
        self._read_at_us = now_us


def _dead_since(session: Session, since_us: int) -> Iterator[JobRecord]:
    after = None
    for _ in range(MAX_PAGES):
        page = session.search(JobFilter(state=JobState.DEAD, since=since_us), limit=MAX_LIST, after=after)
        yield from page.jobs
        if (after := page.after) is None:
            return


def _since(times_us: dict[_Key, int], oldest_us: int) -> dict[_Key, int]:
    return {key: at_us for key, at_us in nlargest(_MAX_KEPT, times_us.items(), itemgetter(1)) if at_us >= oldest_us}
