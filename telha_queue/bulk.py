"""Bulk actions: which jobs an operator means, and how the same is done to all of them, a batch at a time.

Bounded in memory: a page of jobs is read at a time, and those of a batch are kept. What is done is done to jobs as they
were seen, so one that has moved on by the time of the write is left alone.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from telha_queue import _arguments as check
from telha_queue._clock import MAX_TIME_US, Clock
from telha_queue._facade import scope_key
from telha_queue._waiting import sleep_until
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.engines.interface import Engine, JobRecords, Outcomes
from telha_queue.errors import InvalidArgument, InvalidType, shown
from telha_queue.job import JobRecord, JobState, KindArgument
from telha_queue.model.transitions import Verb
from telha_queue.reasons import error_part, has_error
from telha_queue.scope import SCOPE_BYTES, Scope, exact_text

__all__ = ["ACTIONS", "Action", "Bulk", "BulkReport", "JobFilter"]

MAX_GROUPS = 1000
"""Scopes and kinds that a report counts by themselves."""
MAX_SHOWN = 10
"""Jobs that it shows."""
MAX_PER_SECOND = 1_000_000
_PAGE_JOBS = 200
_CURSOR = re.compile(r"([0-9]{1,19})\.([0-9a-f]{116})", re.ASCII)


class JobFilter(NamedTuple):
    """Which jobs are meant: those of which all holds that is given; without anything, every one."""

    scope: Scope | None = None
    state: JobState | None = None
    """One of those that the action is for; else all of them."""
    kinds: KindArgument = None
    """As in `lease_next`: a plain string is a prefix, `Exact("embed")` a whole kind."""
    older_than_secs: float | None = None
    """Enqueued at least so long ago."""
    before: int | None = None
    """Enqueued before this time, µs."""
    error: str | None = None
    """In the text of its last error, or in its `dead_reason`, as that is written or shown: "out of attempts"."""
    archived: bool = False
    """Those in the archive, in place of the live ones."""


class BulkReport(NamedTuple):
    """What a bulk action did, or would do."""

    matched: int
    """Jobs that the filter let through."""
    done: int
    """Those that were changed; none in a dry run."""
    refused: int
    """Those that had moved on by the time of the write, and were left alone."""
    after: str | None
    """Where to go on, when the limit was reached; None when all jobs were looked at."""
    groups: dict[tuple[Scope, str], int]
    """How many were matched of each scope and kind, the first 1,000 pairs."""
    first: tuple[JobRecord, ...]
    """The first 10 that were matched, as they were."""


class Action(NamedTuple):
    """What can be done to many jobs."""

    states: tuple[JobState, ...]
    """Of the jobs that it is for."""
    apply: Callable[[Engine, JobRecords, str | None, int], JobRecords]
    """Does it in one write to jobs that are as they were seen, with a line for their trails; returns those."""
    is_for_archived: bool


def _retry(engine: Engine, jobs: JobRecords, told: str | None, now_us: int) -> JobRecords:
    return engine.operate_many(jobs, Verb.RETRY, told, now_us)


def _cancel(engine: Engine, jobs: JobRecords, told: str | None, now_us: int) -> JobRecords:
    return engine.operate_many(jobs, Verb.CANCEL, told, now_us)


def _archive(engine: Engine, jobs: JobRecords, told: str | None, now_us: int) -> JobRecords:
    return _records(engine.archive_many(None, jobs, told, now_us))


def _purge(engine: Engine, jobs: JobRecords, told: str | None, now_us: int) -> JobRecords:
    return _records(engine.purge_many(None, jobs))  # their trails go with them


def _records(outcomes: Outcomes) -> JobRecords:
    return [outcome for outcome in outcomes if isinstance(outcome, JobRecord)]


_ENDED = (JobState.COMPLETED, JobState.DEAD)
ACTIONS = {
    "retry": Action((JobState.DEAD,), _retry, is_for_archived=True),
    "cancel": Action((JobState.PENDING, JobState.LEASED), _cancel, is_for_archived=False),
    "archive": Action(_ENDED, _archive, is_for_archived=False),
    "purge": Action(_ENDED, _purge, is_for_archived=True),
}


def action_of(name: str) -> Action:
    """The action of a name."""
    found = ACTIONS.get(exact_text(name) or "")
    if found is None:
        raise InvalidArgument(f"a bulk action is one of {', '.join(ACTIONS)}, not {shown(name)}")
    return found


class Bulk:
    """One bulk action on the jobs of a filter. `after` is where another one has stopped."""

    def __init__(self, engine: Engine, now_us: Clock, action: str, which: JobFilter, after: str | None) -> None:
        found = action_of(action)
        if type(which) is not JobFilter:
            raise InvalidType(f"which jobs is told by a JobFilter, not {type(which).__name__}")
        if which.state is not None and check.state(which.state) not in found.states:
            raise InvalidArgument(f"{action} is not for {which.state} jobs, but {' or '.join(map(str, found.states))}")
        if check.flag("archived", which.archived) and not found.is_for_archived:
            raise InvalidArgument(f"{action} is not for archived jobs")
        self._engine = engine
        self._now_us = now_us
        self._action = found
        self._archived = which.archived
        self._states = found.states if which.state is None else (which.state,)
        self._scope = None if which.scope is None else scope_key(which.scope)
        self._kinds = check.kind_filter(which.kinds)
        self._error = None if which.error is None else error_part(which.error)
        self._before_us = self._bound_us(which)
        self._after = None if after is None else self._read_cursor(after)
        self._groups: dict[tuple[Scope, str], int] = {}
        self._first: list[JobRecord] = []

    def run(self, told: str, dry_run: bool, limit: int | None, per_second: float | None) -> BulkReport:
        """Do it, with a line for the trail of each job."""
        most = MAX_TIME_US if limit is None else check.whole("limit", limit, 1, MAX_TIME_US)
        rate = None if per_second is None else _rate(per_second)
        size = MAX_BATCH_JOBS if rate is None else max(1, min(MAX_BATCH_JOBS, int(rate)))
        matched = done = tried = 0
        due_us = 0
        batch: JobRecords = []
        jobs = self._matching()
        while matched < most:
            job = next(jobs, None)
            if job is not None:
                matched += 1
                self._note(job)
                if not dry_run:
                    batch.append(job)
            if batch and (job is None or len(batch) == size or matched == most):
                if rate is not None:
                    sleep_until(due_us, self._engine, self._now_us)
                now_us = self._now_us()
                due_us = now_us + round(len(batch) / (rate or 1) * 1_000_000)
                done += len(self._action.apply(self._engine, batch, told, now_us))
                tried += len(batch)
                batch = []
            if job is None:
                return BulkReport(matched, done, tried - done, None, self._groups, tuple(self._first))
            last = job
        after = f"{self._before_us}.{last.key.hex()}"
        return BulkReport(matched, done, tried - done, after, self._groups, tuple(self._first))

    def _matching(self) -> Iterator[JobRecord]:
        """The jobs that are meant, state by state, in the order of their keys."""
        after = self._after
        for state in self._states:
            if after is not None and after[SCOPE_BYTES] != state:
                continue  # an earlier one
            while page := self._engine.list(self._scope, state, self._kinds, _PAGE_JOBS, after, self._archived):
                after = page[-1].key
                yield from filter(self._is_meant, page)
            after = None

    def _is_meant(self, job: JobRecord) -> bool:
        if job.created_at >= self._before_us:
            return False
        return self._error is None or has_error(job, self._error)

    def _note(self, job: JobRecord) -> None:
        group = job.scope, job.kind
        if group in self._groups or len(self._groups) < MAX_GROUPS:
            self._groups[group] = self._groups.get(group, 0) + 1
        if len(self._first) < MAX_SHOWN:
            self._first.append(job)

    def _bound_us(self, which: JobFilter) -> int:
        """Before when a job was enqueued; without a bound of its own, before now, or it might never end."""
        now_us = self._now_us()
        if which.before is not None and which.older_than_secs is not None:
            raise InvalidArgument("give before or older_than_secs, not both")
        if which.before is not None:
            return check.whole("before", which.before, 0, MAX_TIME_US)
        if which.older_than_secs is not None:
            return max(now_us - check.span_us("older_than_secs", which.older_than_secs) + 1, 0)
        return min(max(now_us, self._engine.last_seen_us()) + 1, MAX_TIME_US)

    def _read_cursor(self, after: str) -> bytes:
        """The key behind which it goes on; as of the time at which it began."""
        found = _CURSOR.fullmatch(exact_text(after) or "")
        key = bytes.fromhex(found[2]) if found else b""
        if not found or key[SCOPE_BYTES] not in self._states or self._scope not in (None, key[:SCOPE_BYTES]):
            raise InvalidArgument(f"after is what a BulkReport of the same action and filter has, not {shown(after)}")
        self._before_us = min(int(found[1]), MAX_TIME_US)
        return key


def _rate(per_second: float) -> float:
    if type(per_second) is not int and type(per_second) is not float:
        raise InvalidType(f"per_second is a number of jobs, not {type(per_second).__name__}")
    if not 0 < per_second <= MAX_PER_SECOND:  # false for NaN as well
        raise InvalidArgument(f"per_second is more than 0 and at most {MAX_PER_SECOND}, not {shown(per_second)}")
    return max(per_second, 1 / MAX_PER_SECOND)
