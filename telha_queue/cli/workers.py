"""`telha workers`: the live workers, the kinds that lack one, and the periodic tasks."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any, NamedTuple

import click

from telha_queue.cli import arguments, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.options import queue_options
from telha_queue.render import schedules, scopes, workers
from telha_queue.render.internal import without_internal
from telha_queue.render.text import age, duration

if TYPE_CHECKING:
    from telha_queue.queue import Queue
    from telha_queue.reports import WorkerInfo
    from telha_queue.scope import Scope


class WorkerReport(NamedTuple):
    """What `telha workers` and `telha top` show about a queue's workers."""

    workers: list[WorkerInfo]
    unserved: list[workers.UnservedKind]
    schedules: list[schedules.ScheduleStatus]

    def as_json(self) -> dict[str, Any]:
        """Return the report as a JSON object."""
        return {
            "workers": [*map(workers.worker_json, self.workers)],
            "unserved": [*map(workers.unserved_json, self.unserved)],
            "schedules": [*map(schedules.as_json, self.schedules)],
        }


def read_report(queue: Queue, scope: Scope | None = None) -> WorkerReport:
    """Read the report for a scope, or for all."""
    return WorkerReport(queue.workers(scope), workers.unserved_kinds(queue, scope), schedules.schedules(queue, scope))


@click.command("workers")
@queue_options
@click.option("--scope", metavar="SCOPE", type=arguments.scope, help="Show only what concerns this scope.")
def list_workers(path: str | None, as_json: bool, scope: Scope | None) -> None:
    """List workers, kinds that wait for a worker, and periodic tasks.

    Idle workers are listed too. A worker that was killed stays listed for up to 30 seconds.
    """
    with open_queue(path) as queue:
        report, now_us = read_report(without_internal(queue), scope), queue.now_us()
    if as_json:
        click.echo(json.dumps(report.as_json()))
        return
    if not report.workers:
        click.echo("no workers are listed; telha worker starts one", err=True)
    parts = _workers_table(report, now_us), _unserved_table(report), periodic_table(report.schedules, now_us)
    tables.show(*(table for table in parts if table.rows))


def _workers_table(report: WorkerReport, now_us: int) -> tables.Table:
    rows = [
        tables.Row(
            (
                worker.worker_id,
                workers.load_label(worker),
                age(now_us - worker.started_at),
                age(now_us - worker.seen_at),
                workers.scope_label(worker.scope),
                workers.kinds_label(worker),
            )
        )
        for worker in report.workers
    ]
    return tables.Table(("WORKER", "RUNNING", "UP", "SEEN", "SCOPE", "KINDS"), rows, right=(1, 2, 3))


def _unserved_table(report: WorkerReport) -> tables.Table:
    rows = [
        tables.Row((each.kind, f"{each.pending:,}", duration(each.wait_us), workers.scope_label(each.scope)))
        for each in report.unserved
    ]
    return tables.Table(("NO WORKER FOR", "PENDING", "WAITING", "SCOPE"), rows, right=(1, 2))


def periodic_table(statuses: list[schedules.ScheduleStatus], now_us: int) -> tables.Table:
    """Return the table of periodic tasks."""
    rows = [
        tables.Row(
            (
                status.kind,
                scopes.label(status.scope),
                str(status.workers),
                schedules.next_label(status.next_at, now_us),
                status.schedule,
            ),
            schedules.last_note(status.last, now_us),
        )
        for status in statuses
    ]
    return tables.Table(("PERIODIC TASK", "SCOPE", "WORKERS", "NEXT RUN", "SCHEDULE"), rows, right=(2,))
