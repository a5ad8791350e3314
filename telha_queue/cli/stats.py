"""`telha stats`: how many jobs are where, and whether a line moves."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, exits, pauses, render
from telha_queue.cli.app import now_us, open_queue, queue_options
from telha_queue.errors import PermissionDenied
from telha_queue.job import JobState
from telha_queue.render import counts, scopes
from telha_queue.render.counts import STATES, ScopeCounts
from telha_queue.render.pauses import as_json_of
from telha_queue.render.text import age
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue


@click.command()
@queue_options
@click.option(
    "--scope",
    metavar="SCOPE",
    type=arguments.scope,
    help="system, a tenant's UUID, UUID/UUID, or a name. Else all scopes.",
)
@click.option("--by-kind", is_flag=True, help="A line for each kind of a scope, too.")
def stats(path: str | None, as_json: bool, scope: Scope | None, by_kind: bool) -> None:
    """Count jobs by scope, kind and state.

    Reads no job, unless the queue was killed or written to since it was last counted. WAIT is how long the job has been
    ready that has been for longest. What is paused stands below.
    """
    with open_queue(path) as queue:
        now = now_us()
        known = scopes.Known.of(queue)
        lines = counts.of_scopes(queue, known if scope is None else [known[scope]], now)
        archived = _archived(queue)
        kinds = {line.scope: counts.of_kinds(queue, line.scope, now) for line in lines if by_kind}
        paused = [pause for pause in queue.paused() if scope is None or pause.scope in (None, scope)]
    total = counts.total_of(lines)
    if as_json:
        told = [counts.as_json(line, kinds.get(line.scope)) for line in lines]
        held = [as_json_of(pause) for pause in paused]
        more = {"archived_estimate": archived, "paused": held}
        click.echo(json.dumps({"scopes": told, "total": counts.named(total), **more}))
    if scope is not None and scope not in known:
        exits.tell_unknown(scope)
    elif not as_json:
        _show(lines, kinds, total)
        if archived:
            click.echo(f"and about {archived} in the archive")
        if paused:
            click.echo()
            render.show(pauses.table(paused))


def _archived(queue: Queue) -> int | None:
    """About how many are in the archive; None for whoever does not reach all scopes: it is one number for them all."""
    try:
        return queue.archived_estimate()
    except PermissionDenied:
        return None


def _show(lines: list[ScopeCounts], kinds: dict[Scope, list[ScopeCounts]], total: dict[JobState, int]) -> None:
    rows = []
    for line in lines:
        rows += [_row(line), *map(_kind_row, kinds.get(line.scope, []))]
    jobs = sum(total.values())
    rows.append(render.Row((*_cells(total), "", f"{_number(len(lines), 'scope')}, {_number(jobs, 'job')}")))
    header = (*(state.name for state in STATES), "WAIT", "SCOPE")
    render.show(render.Table(header, rows, right=(0, 1, 2, 3, 4), least=render.ID_CHARS))


def _kind_row(line: ScopeCounts) -> render.Row:
    return render.Row((*_cells(line.counts), _wait(line), f"  {line.kind or '(does not decode)'}"))


def _wait(line: ScopeCounts) -> str:
    return "" if line.wait_us is None else age(line.wait_us)


def _row(line: ScopeCounts) -> render.Row:
    scope = scopes.label(line.scope)
    cells = *_cells(line.counts), _wait(line)
    if render.on_terminal() and line.scope.space_id.int:  # too long for its column: it would be broken in two
        return render.Row((*cells, "tenant/space:"), scope)
    return render.Row((*cells, scope))


def _cells(of_states: dict[JobState, int]) -> list[str]:
    return [str(of_states[state]) for state in STATES]


def _number(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"
