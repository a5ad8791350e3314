"""`telha stats`: job counts and wait times."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, exits, pauses, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.options import queue_options
from telha_queue.cli.tables import now_us
from telha_queue.errors import PermissionDenied
from telha_queue.job import JobState
from telha_queue.render import counts, scopes
from telha_queue.render.counts import STATES, ScopeCounts
from telha_queue.render.pauses import as_json_of
from telha_queue.render.text import age, plural
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue


@click.command()
@queue_options
@click.option(
    "--scope",
    metavar="SCOPE",
    type=arguments.scope,
    help="Count only this scope: system, a tenant UUID, UUID/UUID or a name.",
)
@click.option("--by-kind", is_flag=True, help="Add a row for each kind.")
def stats(path: str | None, as_json: bool, scope: Scope | None, by_kind: bool) -> None:
    """Count jobs by scope, kind and state.

    WAIT is the longest time that a currently ready job has been waiting. Active pauses are listed below the counts.
    Jobs are scanned only if the stored counts are out of date, as they are after a crash.
    """
    with open_queue(path) as queue:
        now = now_us()
        names = scopes.ScopeNames.of(queue)
        entries = counts.of_scopes(queue, names if scope is None else [names[scope]], now)
        archived = _archived(queue)
        kinds = {entry.scope: counts.of_kinds(queue, entry.scope, now) for entry in entries if by_kind}
        paused = [pause for pause in queue.paused() if scope is None or pause.scope in (None, scope)]
    total = counts.total_of(entries)
    if as_json:
        scopes_json = [counts.as_json(entry, kinds.get(entry.scope)) for entry in entries]
        pauses_json = [as_json_of(pause) for pause in paused]
        extras = {"archived_estimate": archived, "paused": pauses_json}
        click.echo(json.dumps({"scopes": scopes_json, "total": counts.by_state_name(total), **extras}))
    if scope is not None and scope not in names:
        exits.warn_empty_scope(scope)
    elif not as_json:
        _show(entries, kinds, total)
        if archived:
            click.echo(f"and about {archived} in the archive")
        if paused:
            click.echo()
            tables.show(pauses.table(paused))


def _archived(queue: Queue) -> int | None:
    """Estimate the number of archived jobs. The estimate covers all scopes, so a scope-limited token gets None."""
    try:
        return queue.archived_estimate()
    except PermissionDenied:
        return None


def _show(entries: list[ScopeCounts], kinds: dict[Scope, list[ScopeCounts]], total: dict[JobState, int]) -> None:
    rows = []
    for entry in entries:
        rows += [_row(entry), *map(_kind_row, kinds.get(entry.scope, []))]
    jobs = sum(total.values())
    rows.append(tables.Row((*_cells(total), "", f"{plural(len(entries), 'scope')}, {plural(jobs, 'job')}")))
    header = (*(state.name for state in STATES), "WAIT", "SCOPE")
    tables.show(tables.Table(header, rows, right=(0, 1, 2, 3, 4), min_last_width=tables.ID_CHARS))


def _kind_row(entry: ScopeCounts) -> tables.Row:
    return tables.Row((*_cells(entry.counts), _wait(entry), f"  {entry.kind or '(undecodable)'}"))


def _wait(entry: ScopeCounts) -> str:
    return "" if entry.wait_us is None else age(entry.wait_us)


def _row(entry: ScopeCounts) -> tables.Row:
    scope = scopes.label(entry.scope)
    cells = *_cells(entry.counts), _wait(entry)
    if tables.on_terminal() and entry.scope.space_id.int:  # two UUIDs would wrap, so they go on the note line
        return tables.Row((*cells, "tenant/space:"), scope)
    return tables.Row((*cells, scope))


def _cells(by_state: dict[JobState, int]) -> list[str]:
    return [str(by_state[state]) for state in STATES]
