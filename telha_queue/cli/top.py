"""`telha top`: a live view of a queue or of a set of workers."""

from __future__ import annotations

import json
import threading
from collections import Counter
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

import click

from telha_queue._internal.postgres_url import is_postgres_url
from telha_queue.cli import arguments, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.exits import NO_QUEUE, CommandError, print_error
from telha_queue.cli.options import queue_options
from telha_queue.cli.workers import WorkerReport, read_report
from telha_queue.job import JobState
from telha_queue.render import counts, pauses, schedules
from telha_queue.render.control_jobs import listed_kinds
from telha_queue.render.internal import without_internal
from telha_queue.render.run_times import RunTimes, run_times
from telha_queue.render.text import clipped, duration, printable
from telha_queue.render.workers import (
    MAX_LEASED_JOBS,
    LeaseHolder,
    holders_of,
    kinds_label,
    load_label,
    rows_of,
    scope_label,
)
from telha_queue.worker.monitoring.status_client import WorkerUnreachable, fetch_status

if TYPE_CHECKING:
    from rich.console import RenderableType
    from rich.table import Table

    from telha_queue.queue import Queue
    from telha_queue.reports import Pause, WorkerInfo

_Sample = TypeVar("_Sample")

_MAX_ROWS = 20
_MAX_KINDS_CHARS = 60
_PIPE_CHARS = 1000  # console width in a pipe, wide enough that nothing wraps


@click.command()
@click.option("--every-secs", type=arguments.secs, default=1.0, show_default=True, help="Refresh interval.")
@click.option("--once", is_flag=True, help="Print once and exit.")
@click.option(
    "--by-scope", is_flag=True, help=f"Show the {_MAX_ROWS} scopes with the most unfinished jobs, not the kinds."
)
@queue_options
@click.argument("addresses", metavar="[ADDRESS...]", nargs=-1)
@click.pass_context
def top(
    ctx: click.Context,
    path: str | None,
    as_json: bool,
    every_secs: float,
    once: bool,
    by_scope: bool,
    addresses: tuple[str, ...],
) -> None:
    """Monitor a queue or its workers.

    Without ADDRESS, show the queue. Otherwise show the lanes, kinds, scopes and running jobs of the workers at those
    health addresses (HOST:PORT or unix:PATH, as passed to telha worker --health or Worker(health=...)). Press Ctrl-C
    to exit.
    """
    if any(map(is_postgres_url, addresses)):
        raise CommandError("expected the health address of a worker; pass a PostgreSQL URL with --server")
    if addresses and by_scope:
        raise CommandError("--by-scope shows the queue's scopes; omit it or the workers' addresses")
    uses_interval = bool(addresses) or not once
    if uses_interval and not 0.001 <= every_secs <= 86_400:
        raise CommandError(f"--every-secs must be from 1ms to 1d, got {every_secs:g}; pass --once to print once")
    if not addresses:
        with open_queue(path, is_brief=as_json or once) as queue:
            if as_json:
                click.echo(json.dumps(_queue_json(sample_queue(queue, with_times=False, by_scope=by_scope))))
            else:
                _display(lambda: sample_queue(queue, by_scope=by_scope), queue_view, every_secs, once)
        return
    if as_json:
        sample = _sample_workers(addresses)
        for worker in sample.workers:
            click.echo(json.dumps(worker))
    else:
        sample = _display(
            lambda: _sample_workers(addresses),
            lambda now, before: workers_view(now, before, every_secs),
            every_secs,
            once,
        )
    for message in sample.unreachable.values():
        print_error(message)
    if sample.unreachable:
        ctx.exit(NO_QUEUE)


class QueueSample(NamedTuple):
    """The result of polling a queue once."""

    now_us: int
    kinds: dict[str, dict[JobState, int]]
    wait_us: int
    """Longest wait of any ready job; 0 if none is ready."""
    holders: list[LeaseHolder]
    paused: list[Pause]
    ready: dict[str, int] | None
    """Ready jobs by kind, or None if the backlog is too large to count them."""
    report: WorkerReport
    times: RunTimes | None
    scopes: list[counts.ScopeCounts] | None
    """Every scope, busiest first, if that was requested. Only the first `_MAX_ROWS` have their wait."""

    @property
    def total(self) -> dict[JobState, int]:
        """Jobs in each state."""
        return {state: sum(by_state[state] for by_state in self.kinds.values()) for state in counts.STATES}


def sample_queue(queue: Queue, *, with_times: bool = True, by_scope: bool = False) -> QueueSample:
    """Read the queue's counts, workers, schedules and pauses, and optionally its run times and scopes."""
    queue = without_internal(queue)
    now_us, since = queue.now_us(), queue.oldest_ready()
    leased = queue.list(state=JobState.LEASED, limit=MAX_LEASED_JOBS)
    wait_us = 0 if since is None else max(now_us - since, 0)
    kinds, ready = queue.counts_by_kind(), None
    if sum(by_state[JobState.PENDING] for by_state in kinds.values()) <= counts.MAX_READY_SCAN_JOBS:
        ready = queue.ready_counts_by_kind()
    report = read_report(queue)
    times = run_times(queue, None, report.workers) if with_times else None
    scopes = counts.busiest_scopes(queue, _MAX_ROWS, now_us) if by_scope else None
    return QueueSample(now_us, kinds, wait_us, holders_of(leased), queue.paused(), ready, report, times, scopes)


def _queue_json(now: QueueSample) -> dict[str, Any]:
    workers = [
        {"worker": holder.worker_id, "jobs": holder.jobs, "kinds": dict(holder.kinds), "first_at": holder.first_us}
        for holder in now.holders
    ]
    report = now.report.as_json()
    return {
        "total": counts.by_state_name(now.total),
        "ready": None if now.ready is None else sum(now.ready.values()),
        "wait_us": now.wait_us,
        "kinds": {kind: counts.by_state_name(by_state) for kind, by_state in now.kinds.items()},
        "workers": workers,
        "paused": [pauses.as_json_of(holder) for holder in now.paused],
        "listed_workers": report["workers"],
        "unserved": report["unserved"],
        "schedules": report["schedules"],
        **({} if now.scopes is None else {"scopes": [counts.as_json(each, None) for each in now.scopes[:_MAX_ROWS]]}),
    }


def queue_view(now: QueueSample, before: QueueSample) -> RenderableType:
    """Build the queue screen. Rates cover the time between the two samples."""
    from rich.console import Group

    total = _table("", *map(str, counts.STATES), "ready", "oldest ready")
    _add_row(
        total,
        "all",
        *(f"{now.total[state]:,}" for state in counts.STATES),
        "?" if now.ready is None else f"{sum(now.ready.values()):,}",
        duration(now.wait_us) if now.wait_us else "-",
    )
    if now.scopes is None:
        busiest = _kinds_table(now, before)
    else:
        busiest = _scopes_table(now.scopes, before.scopes or [], now.now_us - before.now_us)
    report = now.report
    unserved = _table("no worker for", "pending", "waiting", "scope")
    for entry in report.unserved[:_MAX_ROWS]:
        _add_row(unserved, entry.kind, f"{entry.pending:,}", duration(entry.wait_us), scope_label(entry.scope))
    periodic = _table("periodic task", "scope", "next run", "last run")
    for status in report.schedules[:_MAX_ROWS]:
        runs = schedules.next_label(status.next_at, now.now_us), schedules.last_label(status.last, now.now_us)
        _add_row(periodic, status.kind, scope_label(status.scope), *runs)
    paused = _table("paused")
    for pause in now.paused[:_MAX_ROWS]:
        _add_row(paused, pauses.summary(pause, now.now_us))
    sections = total, unserved, busiest, _times_table(now), _workers_table(now, report), periodic, paused
    return Group(*(table for table in sections if table.rows or table is busiest))


def _kinds_table(now: QueueSample, before: QueueSample) -> Table:
    table = _table("kind", "jobs/s", *map(str, counts.STATES), "ready")
    for kind, by_state in sorted(listed_kinds(now.kinds), key=lambda item: -counts.unfinished(item[1]))[:_MAX_ROWS]:
        ready = "?" if now.ready is None else f"{now.ready.get(kind, 0):,}"
        rate = _rate(by_state, before.kinds.get(kind), now.now_us - before.now_us)
        _add_row(table, kind, rate, *(f"{by_state[state]:,}" for state in counts.STATES), ready)
    return table


def _scopes_table(scopes: list[counts.ScopeCounts], before: list[counts.ScopeCounts], elapsed_us: int) -> Table:
    table = _table("scope", "jobs/s", *map(str, counts.STATES), "oldest ready")
    earlier = {entry.scope: entry.counts for entry in before}
    for scope, by_state, wait_us, _ in scopes[:_MAX_ROWS]:
        rate, wait = _rate(by_state, earlier.get(scope), elapsed_us), duration(wait_us) if wait_us else "-"
        _add_row(table, scope_label(scope), rate, *(f"{by_state[state]:,}" for state in counts.STATES), wait)
    if others := scopes[_MAX_ROWS:]:
        rest = counts.total_of(others)
        _add_row(table, f"and {len(others):,} more", "", *(f"{rest[state]:,}" for state in counts.STATES), "")
    return table


def _times_table(now: QueueSample) -> Table:
    table = _table("run time of", "mean", "share of workers' time")
    if now.times is not None:
        table.caption, table.caption_justify = now.times.summary(now.now_us), "left"
        for row in now.times.kinds[:_MAX_ROWS]:
            _add_row(table, row.kind, row.mean_label, row.share_label)
    return table


def _workers_table(now: QueueSample, report: WorkerReport) -> Table:
    """List the lease holders with the kinds that they are running, then the other workers with all their kinds."""
    rows = rows_of(report.workers, now.holders)
    has_all_leases = now.total[JobState.LEASED] < MAX_LEASED_JOBS  # they are more recent than the announcements
    table = _table("worker", "running", "longest", "kinds")
    for worker_id, info, leases in rows[:_MAX_ROWS]:
        if leases is not None:
            kinds = ", ".join(kind for kind, _ in leases.kinds.most_common(3))
            slots = leases.jobs if info is None else max(info.concurrency, info.running or 0)  # the rest is prefetched
            load = _load(info, min(leases.jobs, slots))
            _add_row(table, worker_id, load, duration(max(now.now_us - leases.first_us, 0)), kinds)
        elif info is not None:
            running = "idle" if has_all_leases or not info.running else _load(info, info.running)
            _add_row(table, worker_id, running, "-", clipped(kinds_label(info), _MAX_KINDS_CHARS))
    if len(rows) > _MAX_ROWS:
        _add_row(table, f"and {len(rows) - _MAX_ROWS:,} more", "", "", "")
    return table


def _load(info: WorkerInfo | None, running: int) -> str:
    return load_label(info) if info is not None and info.full_limits else str(running)


def _rate(now: dict[JobState, int], before: dict[JobState, int] | None, elapsed_us: int) -> str:
    """Format the completions per second between two counts. Jobs archived meanwhile lower the result."""
    if elapsed_us <= 0:
        return "-"
    done = now[JobState.COMPLETED] - (before or now)[JobState.COMPLETED]
    return f"{max(done, 0) / elapsed_us * 1e6:,.0f}"


class WorkersSample(NamedTuple):
    """The result of polling a set of workers once."""

    workers: list[dict[str, Any]]
    """The `Worker.status()` document of each worker that responded."""
    unreachable: dict[str, str]
    """Error message by address, for each worker that did not."""


def _sample_workers(addresses: tuple[str, ...]) -> WorkersSample:
    sample = WorkersSample([], {})
    for address in addresses:
        try:
            sample.workers.append(fetch_status(address))
        except WorkerUnreachable as error:
            sample.unreachable[address] = str(error)
    return sample


def workers_view(sample: WorkersSample, previous: WorkersSample, secs: float) -> RenderableType:
    """Build the workers screen. Rates cover the `secs` between the two samples."""
    from rich.console import Group

    now = sample.workers
    workers = _table("worker", "", "store", "hung threads")
    lanes = _table("lane", "running", "permits", "prefetched")
    kinds = _table("kind", "jobs/s", "completed", "failed", "dead", "lost", "mean run", "mean wait")
    paused = _table("paused scope", "kind", "by", "ends")
    scopes, running = _table("scope", "running"), _table("elapsed", "kind", "attempt", "scope", "lane", "job")
    for worker in now:
        state = "ready" if worker["ready"] else "not ready"
        _add_row(workers, worker["worker"], state, worker["store_error"] or "healthy", worker["threads_abandoned"])
        for name, load in worker["lanes"].items():
            _add_row(lanes, name, load["used"], load["permits"], load["waiting"])
    for address in sample.unreachable:
        _add_row(workers, address, "unreachable", "", "")
    completed = _completed_since(previous.workers, now)
    for kind, metrics in _outcome_totals(now).items():
        rate = completed[kind] / secs
        totals = [f"{metrics[outcome]:,}" for outcome in ("completed", "failed", "dead", "lost")]
        _add_row(kinds, kind, f"{rate:,.0f}", *totals, _mean(now, kind, "run"), _mean(now, kind, "wait"))
    for scope, count in sum((Counter(worker["scopes"]) for worker in now), Counter()).most_common(_MAX_ROWS):
        _add_row(scopes, scope, count)
    for job in sorted((job for worker in now for job in worker["running"]), key=lambda job: -job["secs"])[:_MAX_ROWS]:
        _add_row(running, f"{job['secs']:.1f} s", *(job[name] for name in ("kind", "attempt", "scope", "lane", "job")))
    # Workers on the same queue report the same pauses, so remove duplicates.
    for pause in {tuple(pause.items()): pause for worker in now for pause in worker["paused"]}.values():
        ends = pauses.end_label(pause["until"], tables.now_us())
        _add_row(paused, pause["scope"] or "all", pause["kind"] or "all", pause["actor"], ends)
    return Group(workers, lanes, kinds, scopes, running, *([paused] if paused.rows else []))


def _outcome_totals(workers: list[dict[str, Any]]) -> dict[str, Counter[str]]:
    """Sum the outcome counters of all workers, by kind."""
    kinds: dict[str, Counter[str]] = {}
    for worker in workers:
        for kind, metrics in worker["kinds"].items():
            kinds.setdefault(kind, Counter()).update({outcome: n for outcome, n in metrics.items() if type(n) is int})
    return kinds


def _completed_since(before: list[dict[str, Any]], now: list[dict[str, Any]]) -> Counter[str]:
    """Count completions between two samples by kind, using only workers present in both."""
    earlier = {worker["worker"]: worker["kinds"] for worker in before}
    completed: Counter[str] = Counter()
    for worker in now:
        kinds = earlier.get(worker["worker"], worker["kinds"])
        for kind, metrics in worker["kinds"].items():
            completed[kind] += metrics["completed"] - kinds.get(kind, metrics)["completed"]
    return completed


def _mean(workers: list[dict[str, Any]], kind: str, metric: str) -> str:
    timings = [worker["kinds"][kind][metric] for worker in workers if kind in worker["kinds"]]
    count = sum(timing["count"] for timing in timings)
    return f"{sum(timing['count'] * timing['mean_secs'] for timing in timings) / count:.3f} s" if count else "-"


def _display(
    poll: Callable[[], _Sample], draw: Callable[[_Sample, _Sample], RenderableType], every_secs: float, once: bool
) -> _Sample:
    """Show `draw(current, previous)`, repeatedly on a terminal unless `once` is set. Returns the last sample."""
    from rich.console import Console
    from rich.live import Live

    console = Console()
    if not console.is_terminal:
        console.width = _PIPE_CHARS
    before = poll()
    if once or not console.is_terminal:
        console.print(draw(before, before))
        return before
    timer = threading.Event()
    with Live(draw(before, before), console=console, screen=True, auto_refresh=False) as live:
        while not timer.wait(every_secs):
            now = poll()
            live.update(draw(now, before), refresh=True)
            before = now
    return before


def _table(*columns: str) -> Table:
    """Create a table whose cells wrap instead of being truncated."""
    from rich.box import SIMPLE_HEAD
    from rich.table import Column, Table

    return Table(*(Column(name, overflow="fold", min_width=len(name)) for name in columns), box=SIMPLE_HEAD)


def _add_row(grid: Table, *cells: object) -> None:
    """Append a row, with control characters escaped."""
    from rich.text import Text

    grid.add_row(*(Text(printable(str(cell))) for cell in cells))
