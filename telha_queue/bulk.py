"""Bulk actions: retry, cancel, archive or purge all jobs that match a filter.

Memory use is bounded by one page of reads and one batch of writes. Writes are conditional: a job that changed state
after it was read is skipped. So is one that a workflow, a schedule or `on_dead` needs; see `telha_queue.membership`.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from itertools import groupby, islice
from typing import NamedTuple
from uuid import UUID

from telha_queue._internal.clock import MAX_TIME_US, Clock
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.data import Data
from telha_queue.engines.interface import Engine
from telha_queue.errors import InvalidArgument, InvalidType, short_repr
from telha_queue.facade import arguments as check
from telha_queue.facade.batching import batches
from telha_queue.facade.waiting import sleep_until
from telha_queue.gathers import GatherReader
from telha_queue.job import FINISHED_STATES, ID_BYTES, KEY_BYTES, JobRecord, JobRecords, JobState, Outcomes
from telha_queue.membership import Membership, refuse_unscheduling
from telha_queue.model import postponed_rows
from telha_queue.model.transitions import Operation
from telha_queue.repair import RETRIED, Repair, may_be_child
from telha_queue.scope import SCOPE_BYTES, Scope, exact_text
from telha_queue.search import CURSOR as SEARCH_CURSOR
from telha_queue.search import Candidates, JobFilter, Selection

__all__ = ["ACTIONS", "Action", "Bulk", "BulkReport", "JobFilter"]

MAX_GROUPS = 1000
MAX_SAMPLE_JOBS = 10
MAX_PER_SECOND = 1_000_000
_PAGE_JOBS = 200
_REPAIRED_JOBS = 200
"""A retry writes this many children at a time, which leaves room for their ancestors in the same write."""
_PREVIEWED_JOBS = 10_000
"""A dry run remembers this many jobs as changed, so that it skips the same later jobs as the action would."""
_KEY = re.compile(f"[0-9a-f]{{{2 * KEY_BYTES}}}", re.ASCII)
_CURSOR = re.compile(r"(?:(?P<cutoff>[0-9]{1,19})\.)?(?P<place>.*)", re.DOTALL)
"""The first run's bound on `created_at`, and a job's key or position. The cursor of a search has no bound."""


class BulkReport(NamedTuple):
    """The result of a bulk action or a dry run."""

    matched: int
    """Jobs that matched the filter. It equals the limit only if the run stopped there; see `uncounted`."""
    done: int
    """Jobs that were changed; 0 in a dry run."""
    refused: int
    """Jobs that were skipped, except those in `uncounted`. Any not in `reasons` typically changed before the write."""
    after: str | None
    """A cursor to resume from if the limit was reached, or None if all jobs were scanned."""
    groups: dict[tuple[Scope, str], int]
    """The number of matches per (scope, kind), for the first 1,000 such pairs."""
    first: tuple[JobRecord, ...]
    """The first 10 matches, as they were before the action."""
    reasons: Mapping[str, int] = {}
    """The jobs skipped as replaced, or for workflows, schedules or `on_dead`, by reason, also in a dry run."""
    uncounted: int = 0
    """The skipped jobs that `matched` and `refused` omit.

    If all matches together reach the limit, these are the jobs in `reasons`; otherwise there are none. A loop can
    therefore stop at the first report whose `matched` is below the limit.
    """
    workflows: Mapping[str, int] = {}
    """For a retry, the workflows above the matched jobs by outcome, also in a dry run. `done` does not count them.

    "retried" are those that had died of these jobs. Those under "dead_children", "cancelled", "own_error", "deferred"
    and "replaced" stay dead. Those under "gone_on" no longer wait for the jobs, and so will not use their results.
    """


def _fit_to_limit(report: BulkReport, limit: int) -> BulkReport:
    """Apply the rule of `BulkReport.uncounted` to a report that counts every match."""
    if report.matched < limit:
        return report
    skipped = sum(report.reasons.values())
    return report._replace(matched=report.matched - skipped, refused=report.refused - skipped, uncounted=skipped)


def count_all(report: BulkReport) -> BulkReport:
    """Return the report with its `uncounted` jobs included in `matched` and `refused`."""
    skipped = report.uncounted
    return report._replace(matched=report.matched + skipped, refused=report.refused + skipped, uncounted=0)


class Action(NamedTuple):
    """The definition of a bulk action."""

    states: tuple[JobState, ...]
    """The job states that it applies to."""
    apply: Callable[[Engine, JobRecords, str | None, int], JobRecords]
    """Takes (engine, jobs, event detail, now_us). Updates the unchanged jobs in one write and returns them."""
    is_for_archived: bool

    def applies_to(self, job: JobRecord) -> bool:
        """Whether the job is in a state that the action can change."""
        return job.state in self.states and (self.is_for_archived or not job.is_archived)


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
_REFUSALS = {"retry": Membership.refuse_retry, "cancel": Membership.refuse_cancel, "purge": Membership.refuse_purge}


def action_of(name: str) -> Action:
    """Look up an action by name. Raises InvalidArgument if there is none."""
    return check.choice("a bulk action", name, ACTIONS)


class Bulk:
    """One run of a bulk action. It starts behind the cursor `after`, and ends with the job at the cursor `through`."""

    def __init__(
        self,
        engine: Engine,
        now_us: Clock,
        action: str,
        which: JobFilter,
        after: str | None,
        through: str | None = None,
    ) -> None:
        self._name = action
        self._action = action_of(action)
        states = self._action.states
        self._selection = selection = Selection(which, now_us(), states)
        selection.includes_shared = action == "retry"  # the other actions would harm another workflow
        if not selection.states:
            selected = "retrying or waiting" if which.state in (None, *states) else which.state
            raise InvalidArgument(f"{action} applies to {' or '.join(map(str, states))} jobs, not {selected} jobs")
        if selection.archived and not self._action.is_for_archived:
            raise InvalidArgument(f"{action} does not apply to archived jobs")
        if selection.created_before_us is None:  # so that new jobs cannot prolong the run
            selection.created_before_us = min(max(now_us(), engine.last_seen_us()) + 1, MAX_TIME_US)
        self._engine = engine
        self._now_us = now_us
        self._after = None if after is None else self._read_cursor("after", after)
        self._through = None if through is None else self._read_cursor("through", through)
        self._groups: dict[tuple[Scope, str], int] = {}
        self._first: list[JobRecord] = []
        self._reader = GatherReader.of_engine(engine)
        self._postponed = Data(postponed_rows.JOBS_FAMILY, engine)
        self._refuse = _refusal_rule(action, which)
        self._reasons: Counter[str] = Counter()
        self._previewed: set[bytes] = set()
        self._batch_keys: set[bytes] = set()
        self._is_whole = False
        """Whether the run reaches every job that matches."""
        self.repair = Repair(self._reader, self._is_included)

    def run(self, detail: str, dry_run: bool, limit: int | None, per_second: float | None) -> BulkReport:
        """Run the action. `detail` is recorded in each job's event trail."""
        max_jobs = MAX_TIME_US if limit is None else check.integer("limit", limit, 1, MAX_TIME_US)
        rate = None if per_second is None else _rate(per_second)
        batch_size = MAX_BATCH_JOBS if rate is None else max(1, min(MAX_BATCH_JOBS, int(rate)))
        matched = done = tried = 0
        due_us = 0
        jobs = self._matching()
        self._is_whole = limit is None and self._after is None and self._through is None
        # A batch never exceeds the rest of the limit, because the rules assume that its workflows are changed too.
        while size := min(batch_size, max_jobs - (matched - self._reasons.total())):
            batch: JobRecords = []
            for place, job in islice(jobs, size):
                position = place
                batch.append(job)
            self._add_to_report(batch)
            matched += len(batch)
            if batch and rate is not None and not dry_run:
                sleep_until(due_us, self._engine, self._now_us)
            self._batch_keys = {job.key for job in batch}
            allowed = self._without_refused(batch)
            if dry_run:
                if self._name == "retry":
                    self._take_ancestors(allowed)
                    self.repair.ancestors_of(allowed)
                self._previewed.update(job.key for job in allowed[: _PREVIEWED_JOBS - len(self._previewed)])
            elif allowed:
                now_us = self._now_us()
                due_us = now_us + round(len(allowed) / (rate or 1) * 1_000_000)
                done += self._apply(allowed, detail, now_us)
                tried += len(allowed)
            if len(batch) < size:
                after = None
                break
        else:
            after = f"{self._selection.created_before_us}.{position.hex()}"
        if not dry_run:
            self.repair.look_again(lambda workflows: _retry(self._engine, workflows, detail, self._now_us()))
        return _fit_to_limit(self._report(matched, done, tried, after), max_jobs)

    def _apply(self, jobs: JobRecords, detail: str, now_us: int) -> int:
        """Change jobs, and return how many have changed. A retry writes their ancestors with them."""
        if self._name != "retry":
            return len(self._action.apply(self._engine, jobs, detail, now_us))
        done = self._take_ancestors(jobs)
        if not any(map(may_be_child, jobs)):
            return done + len(_retry(self._engine, jobs, detail, now_us))
        for start in range(0, len(jobs), _REPAIRED_JOBS):
            part = jobs[start : start + _REPAIRED_JOBS]
            ancestors = self.repair.ancestors_of(part)
            writes = batches([*ancestors, *part]) if ancestors else [part]
            changed = {job.job_id for write in writes for job in _retry(self._engine, write, detail, now_us)}
            self.repair.on_written(job.job_id for job in ancestors if job.job_id not in changed)
            done += sum(job.job_id in changed for job in part)
        return done

    def _take_ancestors(self, jobs: JobRecords) -> int:
        """Report the jobs that an earlier batch has retried as ancestors only as matches. Returns their number."""
        outcomes = self.repair.outcomes
        return sum(outcomes.pop(job.job_id, None) == RETRIED for job in jobs) if outcomes else 0

    def _is_included(self, workflow: JobRecord) -> bool:
        """Whether this run changes a workflow too."""
        is_seen = workflow.key in self._batch_keys or workflow.key in self._previewed
        return is_seen or (self._is_whole and self._includes(workflow))

    def _without_refused(self, batch: JobRecords) -> JobRecords:
        """Count and leave out the jobs that a workflow, a schedule or `on_dead` needs."""
        if self._refuse is None:
            return batch
        membership = Membership(self._find, self._reader.steps, self._is_included, self._dependents_of, self._postponed)
        reasons = [self._refuse(membership, job) for job in batch]
        if self._name == "cancel":
            now_us = self._now_us()
            reasons = [reason or refuse_unscheduling(job, now_us) for job, reason in zip(batch, reasons, strict=True)]
        self._reasons.update(filter(None, reasons))
        return [job for job, reason in zip(batch, reasons, strict=True) if reason is None]

    def _report(self, matched: int, done: int, tried: int, after: str | None) -> BulkReport:
        refused = tried - done + self._reasons.total()
        report = BulkReport(matched, done, refused, after, self._groups, tuple(self._first), dict(self._reasons))
        return report._replace(workflows=self.repair.counts)

    def _find(self, job_id: UUID) -> JobRecord:
        """Stays in the filter's scope, which may be the only one that a server's caller may read."""
        scope = self._selection.scope
        return self._engine.find(job_id.bytes) if scope is None else self._engine.get(scope, job_id.bytes)

    def _dependents_of(self, job: JobRecord) -> Iterator[JobRecord]:
        after = None
        while page := self._engine.dependents(job.scope.key, job.job_id.bytes, _PAGE_JOBS, after):
            yield from page
            after = page[-1].job_id.bytes

    def _includes(self, job: JobRecord) -> bool:
        """Whether the action applies to a job that was looked up, and so has not passed the listing's conditions."""
        selection = self._selection
        is_listed = job.is_archived == selection.archived and selection.may_yield(job)
        return is_listed and selection.matches(job, self._reader) and self._action.applies_to(job)

    def _matching(self) -> Candidates:
        """Yield the matching jobs, each with the position or key from which a later run can resume."""
        selection = self._selection
        if selection.reads_newest_first:
            jobs = selection.candidates(self._engine, self._after, _PAGE_JOBS)
        else:
            jobs = self._by_key()
        for position, job in jobs:
            if self._through is not None and self._is_past(position, self._through):
                return
            if selection.matches(job, self._reader) and self._action.applies_to(job):
                yield position, job

    def _is_past(self, position: bytes, through: bytes) -> bool:
        if self._selection.reads_newest_first:
            return position < through
        state_index = self._selection.states.index
        here, end = ((state_index(JobState(key[SCOPE_BYTES])), key) for key in (position, through))
        return here > end

    def _by_key(self) -> Candidates:
        """Yield the jobs one state at a time, in key order."""
        selection, after = self._selection, self._after
        for state in selection.states:
            if after is not None and after[SCOPE_BYTES] != state:
                continue  # the cursor is already past this state
            read = partial(self._engine.list, selection.scope, state, selection.kinds, _PAGE_JOBS)
            while page := read(after, selection.archived):
                after = page[-1].key
                yield from ((job.key, job) for job in page)
            after = None

    def _add_to_report(self, batch: JobRecords) -> None:
        for group, jobs in groupby((job.scope, job.kind) for job in batch):
            if group in self._groups or len(self._groups) < MAX_GROUPS:
                self._groups[group] = self._groups.get(group, 0) + len([*jobs])
        self._first += batch[: MAX_SAMPLE_JOBS - len(self._first)]

    def _read_cursor(self, label: str, cursor: str) -> bytes:
        """Return the position or key that a cursor holds, and restore the cutoff time of the first run."""
        match = _CURSOR.fullmatch(exact_text(cursor) or "")
        if match is None or not self._is_valid_place(match["place"]):
            raise InvalidArgument(
                f"{label} must come from a BulkReport for the same action and filter, not {short_repr(cursor)}"
            )
        if match["cutoff"]:
            self._selection.created_before_us = min(int(match["cutoff"]), MAX_TIME_US)
        return bytes.fromhex(match["place"])

    def _is_valid_place(self, text: str) -> bool:
        selection = self._selection
        if selection.reads_newest_first:
            return SEARCH_CURSOR.fullmatch(text) is not None
        key = bytes.fromhex(text) if _KEY.fullmatch(text) else None
        return key is not None and key[SCOPE_BYTES] in selection.states and selection.scope in (None, key[:SCOPE_BYTES])


def _refusal_rule(action: str, which: JobFilter) -> Callable[[Membership, JobRecord], str | None] | None:
    """Return the rule by which an action skips jobs of workflows. A job that the filter names is never skipped."""
    if which.idempotency_key is not None or len((which.id_prefix or "").replace("-", "")) == 2 * ID_BYTES:
        return None
    if action == "cancel" and _selects_whole_scopes(which):
        return Membership.refuse_cancel_all
    return _REFUSALS.get(action)


def _selects_whole_scopes(which: JobFilter) -> bool:
    """Whether a filter has no condition but a scope, a state and the time of its preview."""
    if which.as_of is not None and which.until is not None and which.until > which.as_of:
        which = which._replace(until=None)  # implied by `as_of`
    return which._replace(scope=None, state=None, as_of=None, kinds=which.kinds or None) == JobFilter()


def _rate(per_second: float) -> float:
    if type(per_second) is not int and type(per_second) is not float:
        raise InvalidType(f"per_second must be a number, not {type(per_second).__name__}")
    if not 0 < per_second <= MAX_PER_SECOND:  # also rejects NaN
        raise InvalidArgument(
            f"per_second must be greater than 0 and at most {MAX_PER_SECOND}, not {short_repr(per_second)}"
        )
    return max(per_second, 1 / MAX_PER_SECOND)
