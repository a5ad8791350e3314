"""The overview page: counts, throughput, wait time, run times, workers, lanes, warnings and failure causes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from heapq import nlargest
from typing import NamedTuple
from uuid import UUID

from telha_queue.causes import cached_cause_of
from telha_queue.doctor.checks import CHECKS
from telha_queue.errors import InvalidArgument, short_repr
from telha_queue.facade.unfinished import is_retrying
from telha_queue.job import JobRecord, JobState, listed_at
from telha_queue.render.causes import Cause, causes_of
from telha_queue.render.control_jobs import INTERNAL_KINDS, listed_kinds
from telha_queue.render.paging import jobs_within_budget
from telha_queue.render.run_times import run_times
from telha_queue.scope import Scope
from telha_queue.search import MAX_SCANNED_JOBS
from telha_queue.server.pages import plots
from telha_queue.server.pages.buckets import PERIODS, Period
from telha_queue.server.pages.context import Page, PageContext
from telha_queue.server.pages.erasing import may_erase
from telha_queue.server.pages.paging import page_of
from telha_queue.server.pages.workers import fleet_of
from telha_queue.worker.monitoring.status_client import WorkerUnreachable, fetch_status

MAX_ROWS = 12
"""Rows per table. Kinds and scopes are sorted by `_urgency`."""
_MAX_DEAD_JOBS = 500
"""Limit on the failed jobs, and on the cancelled ones, that are grouped by cause."""
_SAMPLED_JOBS = 500
"""The size of each of the three samples in which retrying jobs are sought."""
_SAMPLED_SCOPES = 10
_DAY_US = 24 * 3600 * 1_000_000

Counts = dict[JobState, int]
LANES_TIMEOUT_SECS = 1
"""Short, because the workers are local and the fetch blocks page rendering."""


def overview(ctx: PageContext) -> Page:
    """Show the overview for the selected scope, or for all scopes."""
    session, scope = ctx.session, ctx.scope
    counts, by_kind = ctx.counts.total, ctx.counts.by_kind  # also authorizes reading the scope's history
    period = _period(ctx)
    kinds = ctx.counts.derived(
        "by urgency", lambda: sorted(listed_kinds(by_kind), key=lambda row: _urgency(row[1], counts))
    )
    now_us = session.now_us()
    buckets = ctx.histories.buckets(scope, period, now_us)
    dead = _newest_dead(ctx, now_us - _DAY_US) if counts[JobState.DEAD] else _Dead([], [])
    deaths_us = [listed_at(job) for job in dead.failed + dead.cancelled if job.kind not in INTERNAL_KINDS]
    scopes = _scopes(ctx)
    retrying, is_retrying_sample = _retrying(ctx, scopes, now_us)
    fleet = fleet_of(ctx)
    times = run_times(session, scope, (row.info for row in fleet.rows if row.info))
    return Page(
        "overview.html",
        {
            "counts": ctx.counts.headline,
            "control": ctx.counts.control,
            "retrying": retrying,
            "is_retrying_sample": is_retrying_sample,
            "unfinished": counts[JobState.PENDING] + counts[JobState.LEASED],
            "all_dead": counts[JobState.DEAD],
            "latest": ctx.histories.backlog(scope),
            "rate": ctx.histories.rate(scope),
            "period": period,
            "chart_periods": PERIODS,
            "charts": plots.charts_of(buckets, period, now_us, ctx.param("chart_kind")),
            "kinds": page_of(ctx, "kinds_page", kinds, MAX_ROWS),
            "scopes": page_of(ctx, "scopes_page", scopes, MAX_ROWS),
            "fleet": fleet,
            "live_workers": sum(not row.is_silent(now_us) for row in fleet.rows),
            "times": times,
            "time_rows": page_of(ctx, "times_page", times.kinds if times else (), MAX_ROWS),
            "max_rows": MAX_ROWS,
            "lanes": list(fetch_lanes(ctx.workers)) if session.principal.scopes is None and scope is None else [],
            "causes": causes_of(dead.failed, now_us),
            "cancellations": causes_of(dead.cancelled, now_us),
            "dead_read": dead.read,
            "is_dead_sample": dead.is_sample,
            "is_cancelled_sample": dead.is_sample or dead.read > len(dead.failed) + len(dead.cancelled),
            "last_death_us": max(deaths_us, default=None),
            "may_erase": scope is not None and may_erase(ctx),
            "paused": session.paused(),
            "warnings": [(CHECKS[result.check].title, result) for result in session.warnings()],
        },
    )


def _period(ctx: PageContext) -> Period:
    periods = {period.name: period for period in PERIODS}
    name = ctx.param("period") or PERIODS[0].name
    if name not in periods:
        raise InvalidArgument(f"period must be one of {', '.join(periods)}, not {short_repr(name)}")
    return periods[name]


class _Dead(NamedTuple):
    """The newest dead jobs. `read` also counts the cancelled ones beyond the limit."""

    failed: list[JobRecord]
    cancelled: list[JobRecord]
    read: int = 0
    is_sample: bool = False


def _newest_dead(ctx: PageContext, since_us: int) -> _Dead:
    """Return the jobs that died since a time, and older ones if none has failed since.

    Workflows cancel children routinely, so cancelled jobs do not count toward the sample of failures.
    """
    failed: list[JobRecord] = []
    cancelled: list[JobRecord] = []
    read, after = 0, None
    while True:
        page = ctx.session.list(ctx.scope, state=JobState.DEAD, limit=_MAX_DEAD_JOBS + 1, newest=True, after=after)
        for job in page:
            if failed and listed_at(job) < since_us <= listed_at(failed[0]):
                return _Dead(failed, cancelled, read)
            if len(failed) == _MAX_DEAD_JOBS or read == MAX_SCANNED_JOBS:
                return _Dead(failed, cancelled, read, is_sample=True)
            read += 1
            if job.dead_reason != "cancelled":
                failed.append(job)
            elif len(cancelled) < _MAX_DEAD_JOBS:
                cancelled.append(job)
        if len(page) <= _MAX_DEAD_JOBS:
            return _Dead(failed, cancelled, read)
        after = page[-1]


def _retrying(ctx: PageContext, scopes: list[tuple[Scope, Counts]], now_us: int) -> tuple[list[Cause], bool]:
    """Return the causes of the jobs that are being retried, most frequent first, and whether they are a sample."""
    jobs: dict[UUID, JobRecord] = {}

    def read(scope: Scope | None, state: JobState, limit: int, *, newest: bool = False) -> bool:
        page = ctx.session.list(scope, state=state, limit=limit, newest=newest)
        jobs.update((job.job_id, job) for job in page if is_retrying(job))
        return len(page) == limit

    if is_sample := read(ctx.scope, JobState.PENDING, _SAMPLED_JOBS, newest=True):
        # In a backlog, the jobs that have been tried are at the front of their scope.
        largest = nlargest(_SAMPLED_SCOPES, scopes, key=lambda row: row[1][JobState.PENDING])
        backlogs: list[Scope | None] = [scope for scope, row in largest if row[JobState.PENDING]]
        if ctx.scope is not None or not backlogs:
            backlogs = [ctx.scope]
        for scope in backlogs:
            read(scope, JobState.PENDING, _SAMPLED_JOBS // len(backlogs))
    is_sample |= read(ctx.scope, JobState.LEASED, _SAMPLED_JOBS)
    found, text_of = [*jobs.values()], cached_cause_of()
    grouped = jobs_within_budget(found, text_of)
    causes = sorted(causes_of(found[:grouped], now_us, text_of), key=lambda cause: -cause.jobs)
    return causes, is_sample or grouped < len(found)


def _scopes(ctx: PageContext) -> list[tuple[Scope, Counts]]:
    """Return per-scope counts, or nothing if a scope is selected and the table would repeat the totals."""
    if ctx.param("scope"):
        return []
    rows = [(scope, ctx.counts.of_scope(scope)) for scope in ctx.session.scopes()]
    return sorted(rows, key=lambda row: (_urgency(row[1], ctx.counts.total), str(row[0])))


def _urgency(counts: Counts, total: Counts) -> list[float]:
    """Rank a row by the larger of its shares of the dead and the unfinished jobs, so that neither hides the other."""
    dead = counts[JobState.DEAD] / (total[JobState.DEAD] or 1)
    unfinished = counts[JobState.PENDING] + counts[JobState.LEASED]
    return sorted((-dead, -unfinished / (total[JobState.PENDING] + total[JobState.LEASED] or 1)))


class LaneLoad(NamedTuple):
    """Usage of one lane of one worker."""

    worker_id: str
    """The worker's id, or its address if it is unreachable."""
    lane: str
    """Empty if the worker is unreachable."""
    used: int = 0
    permits: int = 0
    waiting: int = 0
    """Prefetched jobs that have not started."""


def fetch_lanes(addresses: Sequence[str]) -> Iterator[LaneLoad]:
    """Yield the lanes of each worker, in the order of `addresses`. The queue does not track lanes."""
    for address in addresses:
        try:
            status = fetch_status(address, LANES_TIMEOUT_SECS)
        except WorkerUnreachable:
            yield LaneLoad(address, "")
            continue
        for lane, load in status["lanes"].items():
            yield LaneLoad(status["worker"], lane, load["used"], load["permits"], load["waiting"])
