"""`telha jobs graph`: draw a job's dependencies and dependents."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Iterator
from itertools import islice
from typing import TYPE_CHECKING, NamedTuple
from uuid import UUID

import click

from telha_queue.cli import tables
from telha_queue.cli.by_id import find_job_or_task
from telha_queue.cli.connection import open_queue
from telha_queue.cli.listing import status_notes
from telha_queue.cli.options import integer_option, limit_option, queue_options
from telha_queue.errors import JobNotFound
from telha_queue.job import JobRecord, JobState
from telha_queue.render import describe, scopes

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_MAX_DEPENDENTS = 1000  # fetched per job
_MAX_LINES = 1000  # drawn in each direction
_ORDER = (JobState.DEAD, JobState.LEASED, JobState.PENDING, JobState.COMPLETED)  # problems first


class Branch(NamedTuple):
    """One line of the tree: a job or, without `job_id`, a count of omitted jobs."""

    prefix: str
    job_id: UUID | None = None
    job: JobRecord | None = None
    """None if the job was purged."""


@click.command()
@queue_options
@click.argument("id_text", metavar="ID")
@integer_option("--depth", low=1, high=100, default=3, show_default=True, help="Levels to follow in each direction.")
@limit_option(default=10, help="Neighbours to draw per job and direction; the rest are only counted.")
def graph(path: str | None, as_json: bool, id_text: str, depth: int, limit: int) -> None:
    """Draw a job's dependencies above it and its dependents below it.

    Dead jobs are drawn nearest and completed jobs farthest. --json prints the same jobs and the edges between them.
    """
    with open_queue(path) as queue:
        job = find_job_or_task(queue, id_text)
        above = list(islice(_branches(queue, job, _dependencies, depth, limit, set()), _MAX_LINES))
        below = list(islice(_branches(queue, job, _dependents, depth, limit, set()), _MAX_LINES))
        jobs = {node.job_id: node for node in (job, *(branch.job for branch in above + below)) if node is not None}
        notes = {} if as_json else status_notes(queue, [*jobs.values()])
        names = scopes.ScopeNames.of(queue)
    if as_json:
        edges = [(str(on), str(other.job_id)) for other in jobs.values() for on in other.depends_on if on in jobs]
        documents = [describe.as_json(other, names[other.scope]) for other in jobs.values()]
        click.echo(json.dumps({"job_id": str(job.job_id), "jobs": documents, "edges": edges}))
        return
    flipped = [branch._replace(prefix=branch.prefix.replace("└", "┌")) for branch in reversed(above)]
    rows = [_row(branch, notes) for branch in (*flipped, Branch("", job.job_id, job), *below)]
    tables.show(tables.Table(("ID", "STATE", "JOB"), rows, state=1))


def _row(branch: Branch, notes: dict[UUID, str]) -> tables.Row:
    if branch.job_id is None:
        return tables.Row(("", "", branch.prefix))
    if branch.job is None:
        return tables.Row((str(branch.job_id), "removed", branch.prefix.rstrip()))
    job = branch.job
    note = "; ".join(filter(None, (notes[job.job_id], describe.error_line(job))))
    text = f"{branch.prefix}{job.kind}" + (f": {note}" if note else "")
    return tables.Row((str(job.job_id), describe.state_label(job), text))


Neighbours = Callable[["Queue", JobRecord], dict[UUID, JobRecord | None]]


def _branches(
    queue: Queue, job: JobRecord, neighbours: Neighbours, depth: int, limit: int, seen: set[UUID], prefix: str = ""
) -> Iterator[Branch]:
    """Walk the tree in one direction. A job reachable by several paths appears once."""
    unseen = {job_id: other for job_id, other in neighbours(queue, job).items() if job_id not in seen}
    ordered = sorted(unseen.items(), key=lambda item: _rank(item[1]))
    visible, omitted = ordered[:limit], ordered[limit:]
    seen |= {job_id for job_id, _ in visible}
    for number, (job_id, other) in enumerate(visible, 1):
        is_last = number == len(visible) and not omitted
        yield Branch(prefix + ("└─ " if is_last else "├─ "), job_id, other)
        if other is not None and depth > 1:
            child_prefix = prefix + ("   " if is_last else "│  ")
            yield from _branches(queue, other, neighbours, depth - 1, limit, seen, child_prefix)
    if omitted:
        states = Counter("removed" if other is None else describe.state_label(other) for _, other in omitted)
        yield Branch(f"{prefix}└─ {len(omitted)} more: {', '.join(f'{n} {state}' for state, n in states.items())}")


def _rank(job: JobRecord | None) -> int:
    return len(_ORDER) if job is None else _ORDER.index(job.state)


def _dependencies(queue: Queue, job: JobRecord) -> dict[UUID, JobRecord | None]:
    return {job_id: _get_or_none(queue, job, job_id) for job_id in job.depends_on}


def _dependents(queue: Queue, job: JobRecord) -> dict[UUID, JobRecord | None]:
    return {other.job_id: other for other in queue.dependents(job.scope, job.job_id, limit=_MAX_DEPENDENTS)}


def _get_or_none(queue: Queue, job: JobRecord, job_id: UUID) -> JobRecord | None:
    try:
        return queue.get(job.scope, job_id)
    except JobNotFound:
        return None
