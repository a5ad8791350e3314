"""The next and last run of each periodic task, read from the jobs of its ticks."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable
from typing import Any, NamedTuple

from telha_queue.bulk import BulkReport
from telha_queue.config import SCHEDULE_KIND
from telha_queue.facade.unfinished import last_interruption
from telha_queue.job import JobRecord, JobState, has_recovered, shown_error
from telha_queue.render import scopes
from telha_queue.render.source import Source
from telha_queue.render.text import duration, plural
from telha_queue.render.workers import leased_at
from telha_queue.scope import Scope
from telha_queue.ticks import SCHEDULE_HEADER, SKIPPED_PREFIX, TICK_HEADER, tick_key

SAMPLED_JOBS = 1000
"""The number of jobs per state among which `schedules` looks for ticks that no worker has announced."""
_TICK = re.compile(r"[0-9]{1,18}")

_Key = tuple[str, Scope, str]
"""Kind, scope and schedule."""
_Ticks = dict[int, JobRecord]
"""Jobs by scheduled time."""


class LastRun(NamedTuple):
    """The latest tick of a schedule that has started or ended."""

    job: JobRecord
    at: int
    """When its latest attempt started or, if it has not run, when it ended or was enqueued. In microseconds."""
    outcome: str
    """One of "running", "retrying", "completed", "failed", "skipped", "cancelled" and "expired". The run of a stored
    schedule can also be "waiting". A run that was released, such as a workflow at a wait, is still "running"."""


class ScheduleStatus(NamedTuple):
    """A periodic task in one scope."""

    kind: str
    scope: Scope
    schedule: str
    """The cron expression and its time zone, or the interval."""
    workers: int
    """The number of listed workers that have the task."""
    next_at: int | None
    """When the next run is due, or None if unknown. A time in the past means that it is overdue."""
    next_job: JobRecord | None
    """The job of that run, or None if it has not been enqueued yet."""
    last: LastRun | None
    """None if no run was found."""


def schedules(queue: Source, scope: Scope | None = None) -> list[ScheduleStatus]:
    """Return the periodic tasks of a scope, or of all scopes, sorted by kind and scope.

    `queue` is a `Queue` or a server `Session`. The ticks that workers announce are looked up by idempotency key, four
    at most per schedule. A schedule that no worker announces is found if its next tick is among the first 1,000 pending
    jobs. A last run that the look-ups miss is found if it is among the newest 1,000 jobs of its state. The cost thus
    does not grow with the number of jobs.

    Workers announce each task's previous and upcoming ticks, and the last that they ran. Runs are read from their jobs,
    so they survive restarts until those are purged.
    """
    now_us = queue.now_us()
    workers: Counter[_Key] = Counter()
    announced: defaultdict[_Key, set[int]] = defaultdict(set)
    for worker in queue.workers(scope):
        for kind, its_scope, text, ticks_us in worker.schedules:
            if scope in (None, its_scope):
                workers[kind, its_scope, text] += 1
                announced[kind, its_scope, text].update(ticks_us)

    ticks: defaultdict[_Key, _Ticks] = defaultdict(dict)
    _add_ticks(ticks, queue.list(scope, state=JobState.PENDING, limit=SAMPLED_JOBS))
    tasks = {key[:2] for key in announced}
    # A task whose schedule was changed leaves a pending tick behind, which will be skipped.
    keys = [*announced, *(key for key in ticks if key[:2] not in tasks)]
    for key, times_us in announced.items():
        _look_up(queue, key, times_us, ticks, now_us)

    if kinds := {key[0] for key in keys if _last_run(ticks[key], now_us) is None}:
        by_kind = queue.counts_by_kind(scope)
        for state in (JobState.LEASED, JobState.COMPLETED, JobState.DEAD):
            if any(by_kind[kind][state] for kind in kinds & by_kind.keys()):
                _add_ticks(ticks, queue.list(scope, state=state, newest=True, limit=SAMPLED_JOBS))

    statuses = [
        ScheduleStatus(
            *key, workers[key], *_next_run(ticks[key], announced[key], now_us), _last_run(ticks[key], now_us)
        )
        for key in keys
    ]
    return sorted(statuses, key=lambda status: (status.kind, str(status.scope), status.schedule))


def _look_up(queue: Source, key: _Key, times_us: set[int], ticks: defaultdict[_Key, _Ticks], now_us: int) -> None:
    """Add the jobs of announced ticks, latest first, until one has run. Many workers may each announce an older one."""
    kind, scope, text = key
    for tick_us in sorted(times_us, reverse=True):
        if job := queue.get_by_idempotency_key(scope, tick_key(kind, text, tick_us)):
            _add_ticks(ticks, [job])
            if tick_us <= now_us and not _is_waiting(job):
                return


def _add_ticks(ticks: defaultdict[_Key, _Ticks], jobs: Iterable[JobRecord]) -> None:
    """File the ticks among `jobs` under their schedules. Any producer can set headers, so these may be malformed."""
    for job in jobs:
        headers = job.headers
        if SCHEDULE_HEADER in headers and _TICK.fullmatch(headers.get(TICK_HEADER, "")):
            ticks[job.kind, job.scope, headers[SCHEDULE_HEADER]][int(headers[TICK_HEADER])] = job


def _is_waiting(job: JobRecord) -> bool:
    return job.state is JobState.PENDING and not job.lease_generation


def _next_run(ticks: _Ticks, announced_us: set[int], now_us: int) -> tuple[int | None, JobRecord | None]:
    if waiting := [(job.not_before or job.created_at, job) for job in ticks.values() if _is_waiting(job)]:
        return min(waiting, key=lambda pair: pair[0])
    return min((at_us for at_us in announced_us if at_us > now_us and at_us not in ticks), default=None), None


def _last_run(ticks: _Ticks, now_us: int) -> LastRun | None:
    """Return the latest run. A tick that was cancelled in advance counts only once its time has come."""
    for tick_us, job in sorted(ticks.items(), reverse=True):
        if job.lease_generation or (job.ended_at is not None and tick_us <= now_us):
            return run_of(job)
    return None


def run_of(job: JobRecord) -> LastRun:
    """Describe the run that a job stands for."""
    return LastRun(job, leased_at(job) if job.lease_generation else job.ended_at or job.created_at, _outcome(job))


def _outcome(job: JobRecord) -> str:
    if _is_waiting(job):
        return "waiting"
    if job.state is JobState.COMPLETED:
        return "completed"
    if job.state is not JobState.DEAD:
        return "retrying" if job.state is JobState.PENDING and last_interruption(job) != "released" else "running"
    if job.dead_reason in ("cancelled", "expired"):
        return job.dead_reason
    return "skipped" if (shown_error(job) or "").startswith(SKIPPED_PREFIX) else "failed"


def next_label(next_at: int | None, now_us: int) -> str:
    """Describe the next run, such as "in 4 min 10 s" or "overdue by 2 h"."""
    if next_at is None:
        return "unknown"
    left_us = next_at - now_us
    return f"in {duration(left_us)}" if left_us > 0 else f"overdue by {duration(-left_us)}"


def last_label(last: LastRun | None, now_us: int) -> str:
    """Describe the last run, such as "completed, 50 s ago"."""
    return "none found" if last is None else f"{last.outcome}, {duration(max(now_us - last.at, 0))} ago"


def last_note(last: LastRun | None, now_us: int) -> str:
    """Describe the last run with its job id, for the note below a table's row."""
    return f"last run: {last_label(last, now_us)}" + ("" if last is None else f", job {last.job.job_id}")


def cancellation_warning(action: str, report: BulkReport) -> str | None:
    """Return a warning if an action on jobs that were selected by id cancels stored schedules."""
    count = sum(jobs for (_, kind), jobs in report.groups.items() if kind == SCHEDULE_KIND)
    if action != "cancel" or not count:
        return None
    return f"this includes {plural(count, 'stored schedule')}; a cancelled schedule creates no jobs until it is resumed"


def as_json(status: ScheduleStatus) -> dict[str, Any]:
    """Return a schedule as a JSON object, with timestamps in microseconds since the epoch."""
    return {
        "kind": status.kind,
        **scopes.as_json(status.scope),
        "schedule": status.schedule,
        "workers": status.workers,
        "next_at": status.next_at,
        "next_job_id": None if status.next_job is None else str(status.next_job.job_id),
        "last_run": status.last and run_json(status.last),
    }


def run_json(run: LastRun) -> dict[str, Any]:
    """Return a run as a JSON object."""
    error = None if has_recovered(run.job) else shown_error(run.job)
    return {"job_id": str(run.job.job_id), "at": run.at, "outcome": run.outcome, "error": error}
