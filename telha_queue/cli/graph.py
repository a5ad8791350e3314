"""`telha jobs graph`: what a job waits for, drawn above it, and who waits for it, below. What holds a held job."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from itertools import islice
from typing import TYPE_CHECKING, NamedTuple
from uuid import UUID

import click

from telha_queue.cli import arguments, render
from telha_queue.cli.app import now_us, open_queue, queue_options
from telha_queue.errors import JobNotFound
from telha_queue.job import JobRecord, JobState
from telha_queue.render import describe, scopes

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_MOST_DEPENDENTS = 1000
"""Looked at, of one job."""
_MOST_JOBS = 1000
"""Drawn on either side."""
_ORDER = (JobState.DEAD, JobState.LEASED, JobState.PENDING, JobState.COMPLETED)
"""What a job is looked at for: what is wrong first, what is done last."""


class Branch(NamedTuple):
    """One line beside the job: a neighbour, or how many of them there is no room for."""

    lines: str
    job_id: UUID | None = None
    job: JobRecord | None = None
    """None for one that was removed."""


def dead_ones(queue: Queue, jobs: Iterable[JobRecord]) -> dict[UUID, int]:
    """How many of those that a held job waits for are dead, for each job that has such."""
    is_dead: dict[UUID, bool] = {}
    found: dict[UUID, int] = {}
    for job in jobs:
        for job_id in job.waits_for if job.is_held else ():
            if job_id not in is_dead:
                other = _found(queue, job, job_id)
                is_dead[job_id] = other is not None and other.state == JobState.DEAD
            if is_dead[job_id]:
                found[job.job_id] = found.get(job.job_id, 0) + 1
    return found


@click.command()
@queue_options
@click.argument("job_id", metavar="ID", type=arguments.job_id)
@click.option(
    "--depth",
    metavar="N",
    type=arguments.whole("--depth", 1, 100),
    default=3,
    show_default=True,
    help="How far to go, either way.",
)
@click.option(
    "--limit",
    metavar="N",
    type=arguments.whole("--limit", 1),
    default=10,
    show_default=True,
    help="Neighbours of one job to draw on a side; the others are counted.",
)
def graph(path: str | None, as_json: bool, job_id: UUID, depth: int, limit: int) -> None:
    """Draw what the job of that ID waits for, above it, and who waits for it, below.

    Dead ones come first, completed ones last. With --json: the same jobs, and which depends on which.
    """
    with open_queue(path) as queue:
        job = queue.find(job_id)
        above = list(islice(_branches(queue, job, _dependencies, depth, limit, set()), _MOST_JOBS))
        below = list(islice(_branches(queue, job, _dependents, depth, limit, set()), _MOST_JOBS))
        jobs = {found.job_id: found for found in (job, *(branch.job for branch in above + below)) if found is not None}
        dead = dead_ones(queue, jobs.values())
        known = scopes.Known.of(queue)
    if as_json:
        edges = [(str(on), str(other.job_id)) for other in jobs.values() for on in other.depends_on if on in jobs]
        told = [describe.as_json(other, known[other.scope]) for other in jobs.values()]
        click.echo(json.dumps({"job_id": str(job_id), "jobs": told, "edges": edges}))
        return
    upright = [branch._replace(lines=branch.lines.replace("└", "┌")) for branch in reversed(above)]
    now = now_us()
    rows = [_row(branch, dead, now) for branch in (*upright, Branch("", job_id, job), *below)]
    render.show(render.Table(("ID", "STATE", "JOB"), rows, state=1))


def _row(branch: Branch, dead: dict[UUID, int], now: int) -> render.Row:
    if branch.job_id is None:
        return render.Row(("", "", branch.lines))
    if branch.job is None:
        return render.Row((str(branch.job_id), "removed", branch.lines.rstrip()))
    job = branch.job
    said = describe.outlook(job, now, dead.get(job.job_id, 0)), describe.error_line(job)
    told = "; ".join(filter(None, said))
    text = f"{branch.lines}{job.kind}" + (f": {told}" if told else "")
    return render.Row((str(job.job_id), describe.state_of(job), text))


Neighbours = Callable[["Queue", JobRecord], dict[UUID, JobRecord | None]]


def _branches(
    queue: Queue, job: JobRecord, neighbours: Neighbours, depth: int, limit: int, seen: set[UUID], lines: str = ""
) -> Iterator[Branch]:
    """The tree of one side. A job to which several ways lead is drawn once."""
    near = {job_id: other for job_id, other in neighbours(queue, job).items() if job_id not in seen}
    found = sorted(near.items(), key=lambda item: _rank(item[1]))
    shown, others = found[:limit], found[limit:]
    seen |= {job_id for job_id, _ in shown}
    for number, (job_id, other) in enumerate(shown, 1):
        is_last = number == len(shown) and not others
        yield Branch(lines + ("└─ " if is_last else "├─ "), job_id, other)
        if other is not None and depth > 1:
            deeper = lines + ("   " if is_last else "│  ")
            yield from _branches(queue, other, neighbours, depth - 1, limit, seen, deeper)
    if others:
        states = Counter("removed" if other is None else describe.state_of(other) for _, other in others)
        yield Branch(f"{lines}└─ {len(others)} more: {', '.join(f'{n} {state}' for state, n in states.items())}")


def _rank(job: JobRecord | None) -> int:
    return len(_ORDER) if job is None else _ORDER.index(job.state)


def _dependencies(queue: Queue, job: JobRecord) -> dict[UUID, JobRecord | None]:
    return {job_id: _found(queue, job, job_id) for job_id in job.depends_on}


def _dependents(queue: Queue, job: JobRecord) -> dict[UUID, JobRecord | None]:
    return {other.job_id: other for other in queue.dependents(job.scope, job.job_id, limit=_MOST_DEPENDENTS)}


def _found(queue: Queue, job: JobRecord, job_id: UUID) -> JobRecord | None:
    try:
        return queue.get(job.scope, job_id)
    except JobNotFound:
        return None
