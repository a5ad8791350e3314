"""Bulk actions: retry, cancel, archive or purge all jobs that match a filter.

Memory use is bounded by one page of reads and one batch of writes. Writes are conditional: a job that changed state
after it was read is skipped.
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
from telha_queue.engines.interface import Engine
from telha_queue.errors import InvalidArgument, InvalidType, short_repr
from telha_queue.job import FINISHED_STATES, JobRecord, JobRecords, JobState, KindArgument, Outcomes, has_error
from telha_queue.model.transitions import Operation
from telha_queue.scope import SCOPE_BYTES, Scope, exact_text

__all__ = ["ACTIONS", "Action", "Bulk", "BulkReport", "JobFilter"]

MAX_GROUPS = 1000
MAX_SAMPLE_JOBS = 10
MAX_PER_SECOND = 1_000_000
_PAGE_JOBS = 200
_CURSOR = re.compile(r"([0-9]{1,19})\.([0-9a-f]{116})", re.ASCII)


class JobFilter(NamedTuple):
    """Selects the jobs that satisfy every field that is set. An empty filter matches all live jobs."""

    scope: Scope | None = None
    state: JobState | None = None
    """One of the states that the action applies to. None matches all of them."""
    kinds: KindArgument = None
    """As in `lease_next`: a plain string is a prefix, and `Exact("embed")` is an exact match."""
    older_than_secs: float | None = None
    """Enqueued at least this long ago."""
    before: int | None = None
    """Enqueued before this timestamp, in microseconds."""
    error: str | None = None
    """A substring of the last error, the `dead_reason`, or that reason's label, such as "out of attempts"."""
    archived: bool = False
    """Select archived jobs instead of live ones."""
    group: str | None = None
    """The `group` that the jobs were enqueued with."""


class BulkReport(NamedTuple):
    """The result of a bulk action or a dry run."""

    matched: int
    """Jobs that matched the filter."""
    done: int
    """Jobs that were changed; 0 in a dry run."""
    refused: int
    """Jobs that were skipped, typically because they changed state before the write."""
    after: str | None
    """A cursor to resume from if the limit was reached, or None if all jobs were scanned."""
    groups: dict[tuple[Scope, str], int]
    """The number of matches per (scope, kind), for the first 1,000 such pairs."""
    first: tuple[JobRecord, ...]
    """The first 10 matches, as they were before the action."""


class Action(NamedTuple):
    """The definition of a bulk action."""

    states: tuple[JobState, ...]
    """The job states that it applies to."""
    apply: Callable[[Engine, JobRecords, str | None, int], JobRecords]
    """Takes (engine, jobs, event detail, now_us). Updates the unchanged jobs in one write and returns them."""
    is_for_archived: bool


def _retry(engine: Engine, jobs: JobRecords, detail: str | None, now_us: int) -> JobRecords:
    return engine.operate_many(jobs, Operation.RETRY, detail, now_us)


def _cancel(engine: Engine, jobs: JobRecords, detail: str | None, now_us: int) -> JobRecords:
    return engine.operate_many(jobs, Operation.CANCEL, detail, now_us)


def _archive(engine: Engine, jobs: JobRecords, detail: str | None, now_us: int) -> JobRecords:
    return _records(engine.archive_many(None, jobs, detail, now_us))


def _purge(engine: Engine, jobs: JobRecords, detail: str | None, now_us: int) -> JobRecords:
    return _records(engine.purge_many(None, jobs))  # no event trail remains in which to record `detail`


def _records(outcomes: Outcomes) -> JobRecords:
    return [outcome for outcome in outcomes if isinstance(outcome, JobRecord)]


ACTIONS = {
    "retry": Action((JobState.DEAD,), _retry, is_for_archived=True),
    "cancel": Action((JobState.PENDING, JobState.LEASED), _cancel, is_for_archived=False),
    "archive": Action(FINISHED_STATES, _archive, is_for_archived=False),
    "purge": Action(FINISHED_STATES, _purge, is_for_archived=True),
}
"""The bulk actions by name: "retry", "cancel", "archive" and "purge"."""


def action_of(name: str) -> Action:
    """Look up an action by name. Raises InvalidArgument if there is none."""
    return check.choice("a bulk action", name, ACTIONS)


class Bulk:
    """One run of a bulk action. `after` is the cursor returned by a previous run."""

    def __init__(self, engine: Engine, now_us: Clock, action: str, which: JobFilter, after: str | None) -> None:
        self._action = action_of(action)
        states = self._action.states
        if type(which) is not JobFilter:
            raise InvalidType(f"the filter must be a JobFilter, not {type(which).__name__}")
        if which.state is not None and check.state(which.state) not in states:
            raise InvalidArgument(f"{action} applies to {' or '.join(map(str, states))} jobs, not {which.state} jobs")
        if check.flag("archived", which.archived) and not self._action.is_for_archived:
            raise InvalidArgument(f"{action} does not apply to archived jobs")
        self._engine = engine
        self._now_us = now_us
        self._archived = which.archived
        self._states = states if which.state is None else (which.state,)
        self._scope = None if which.scope is None else scope_key(which.scope)
        self._kinds = check.kind_filter(which.kinds)
        self._group = check.group_name(which.group)
        self._error = None if which.error is None else check.error_filter(which.error)
        self._before_us = self._cutoff_us(which)
        self._after = None if after is None else self._read_cursor(after)
        self._groups: dict[tuple[Scope, str], int] = {}
        self._first: list[JobRecord] = []

    def run(self, told: str, dry_run: bool, limit: int | None, per_second: float | None) -> BulkReport:
        """Run the action. `told` is the detail to record in each job's event trail."""
        max_jobs = MAX_TIME_US if limit is None else check.integer("limit", limit, 1, MAX_TIME_US)
        rate = None if per_second is None else _rate(per_second)
        batch_size = MAX_BATCH_JOBS if rate is None else max(1, min(MAX_BATCH_JOBS, int(rate)))
        matched = done = tried = 0
        due_us = 0
        batch: JobRecords = []
        jobs = self._matching()
        while matched < max_jobs:
            job = next(jobs, None)
            if job is not None:
                matched += 1
                self._add_to_report(job)
                if not dry_run:
                    batch.append(job)
            if batch and (job is None or len(batch) == batch_size or matched == max_jobs):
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
        """Yield the matching jobs one state at a time, in key order."""
        after = self._after
        for state in self._states:
            if after is not None and after[SCOPE_BYTES] != state:
                continue  # the cursor is already past this state
            while page := self._engine.list(self._scope, state, self._kinds, _PAGE_JOBS, after, self._archived):
                after = page[-1].key
                yield from filter(self._matches, page)
            after = None

    def _matches(self, job: JobRecord) -> bool:
        if job.created_at >= self._before_us or (self._group is not None and job.group != self._group):
            return False
        return self._error is None or has_error(job, self._error)

    def _add_to_report(self, job: JobRecord) -> None:
        group = job.scope, job.kind
        if group in self._groups or len(self._groups) < MAX_GROUPS:
            self._groups[group] = self._groups.get(group, 0) + 1
        if len(self._first) < MAX_SAMPLE_JOBS:
            self._first.append(job)

    def _cutoff_us(self, which: JobFilter) -> int:
        """Return the exclusive limit on `created_at`. It defaults to now, so new jobs cannot prolong the run."""
        now_us = self._now_us()
        if which.before is not None and which.older_than_secs is not None:
            raise InvalidArgument("specify before or older_than_secs, not both")
        if which.before is not None:
            return check.integer("before", which.before, 0, MAX_TIME_US)
        if which.older_than_secs is not None:
            return max(now_us - check.duration_us("older_than_secs", which.older_than_secs) + 1, 0)
        return min(max(now_us, self._engine.last_seen_us()) + 1, MAX_TIME_US)

    def _read_cursor(self, after: str) -> bytes:
        """Return the key to resume after, and restore the cutoff time of the first run."""
        match = _CURSOR.fullmatch(exact_text(after) or "")
        key = bytes.fromhex(match[2]) if match else b""
        if not match or key[SCOPE_BYTES] not in self._states or self._scope not in (None, key[:SCOPE_BYTES]):
            raise InvalidArgument(
                f"after must come from a BulkReport for the same action and filter, not {short_repr(after)}"
            )
        self._before_us = min(int(match[1]), MAX_TIME_US)
        return key


def _rate(per_second: float) -> float:
    if type(per_second) is not int and type(per_second) is not float:
        raise InvalidType(f"per_second must be a number, not {type(per_second).__name__}")
    if not 0 < per_second <= MAX_PER_SECOND:  # also rejects NaN
        raise InvalidArgument(
            f"per_second must be greater than 0 and at most {MAX_PER_SECOND}, not {short_repr(per_second)}"
        )
    return max(per_second, 1 / MAX_PER_SECOND)
