"""`telha stats`: job counts and wait times."""

from __future__ import annotations

import json
from contextlib import suppress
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
from telha_queue.render.internal import without_internal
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
@click.option(
    "--ready",
    "needs_ready",
    is_flag=True,
    help=f"Count ready jobs even above {counts.MAX_READY_SCAN_JOBS:,} pending jobs.",
)
def stats(path: str | None, as_json: bool, scope: Scope | None, by_kind: bool, needs_ready: bool) -> None:
    """Count jobs by scope, kind and state.

    READY counts the pending jobs that could be leased now. WAIT is the longest time that one of them has been waiting
    for a worker. Active pauses are listed below the counts.
    """
    with open_queue(path) as queue:
        now = now_us()
        names = scopes.ScopeNames.of(queue)
        view = without_internal(queue)
        entries = counts.of_scopes(queue, scopes.ScopeNames.of(view) if scope is None else [names[scope]], now)
        ready, total_ready = _ready(view, entries, needs_ready)
        archived = _archived(queue)
        kinds = {entry.scope: counts.of_kinds(queue, entry.scope, now) for entry in entries if by_kind}
        paused = [pause for pause in queue.paused() if scope is None or pause.scope in (None, scope)]
    total = counts.total_of(entries)
    if as_json:
        scopes_json = [counts.as_json(entry, kinds.get(entry.scope), ready.get(entry.scope)) for entry in entries]
        pauses_json = [as_json_of(pause) for pause in paused]
        extras = {"ready": total_ready, "archived_estimate": archived, "paused": pauses_json}
        click.echo(json.dumps({"scopes": scopes_json, "total": counts.by_state_name(total), **extras}))
    if scope is not None and scope not in names:
        exits.warn_empty_scope(scope)
    elif not as_json:
        _show(entries, kinds, ready, total_ready)
        if archived:
            click.echo(f"and about {archived} in the archive")
        if paused:
            click.echo()
            tables.show(pauses.table(paused))


def _ready(
    queue: Queue, entries: list[ScopeCounts], is_required: bool
) -> tuple[dict[Scope, dict[str, int]], int | None]:
    """Return the ready jobs by scope and kind, and their total, which a limit across scopes can reduce."""
    if not is_required and counts.total_of(entries)[JobState.PENDING] > counts.MAX_READY_SCAN_JOBS:
        click.echo("the backlog is large; pass --ready to count its ready jobs", err=True)
        return {}, None
    ready = counts.ready_by_scope(queue, entries)
    with suppress(PermissionDenied):  # a token for several scopes cannot query them together
        if len(entries) > 1:
            return ready, queue.ready_count()
    return ready, sum(sum(by_kind.values()) for by_kind in ready.values())


def _archived(queue: Queue) -> int | None:
    """Estimate the number of archived jobs. The estimate covers all scopes, so a scope-limited token gets None."""
    try:
        return queue.archived_estimate()
    except PermissionDenied:
        return None


def _show(
    entries: list[ScopeCounts],
    kinds: dict[Scope, list[ScopeCounts]],
    ready: dict[Scope, dict[str, int]],
    total_ready: int | None,
) -> None:
    rows = [_row(row, ready.get(entry.scope)) for entry in entries for row in (entry, *kinds.get(entry.scope, []))]
    total = counts.total_of(entries)
    summary = f"{plural(len(entries), 'scope')}, {plural(sum(total.values()), 'job')}"
    rows.append(tables.Row((*_cells(total, total_ready), "", summary)))
    header = (*(state.name for state in STATES), "READY", "WAIT", "SCOPE")
    tables.show(tables.Table(header, rows, right=range(6)))


def _row(entry: ScopeCounts, ready: dict[str, int] | None) -> tables.Row:
    wait = "" if entry.wait_us is None else age(entry.wait_us)
    cells = *_cells(entry.counts, None if ready is None else counts.ready_of(entry, ready)), wait
    if entry.kind is not None:
        return tables.Row((*cells, f"  {entry.kind or '(undecodable)'}"))
    scope = scopes.label(entry.scope)
    if tables.on_terminal() and len(scope) >= tables.ID_CHARS:  # it would wrap at 80 columns, so use the note line
        return tables.Row((*cells, "tenant/space:" if entry.scope.space_id.int else "tenant:"), scope)
    return tables.Row((*cells, scope))


def _cells(by_state: dict[JobState, int], ready: int | None) -> list[str]:
    return [*(str(by_state[state]) for state in STATES), "?" if ready is None else str(ready)]
