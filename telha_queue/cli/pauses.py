"""`telha pause`, `resume` and `paused`."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.options import actor_option, queue_options
from telha_queue.cli.tables import now_us
from telha_queue.errors import PermissionDenied
from telha_queue.render.pauses import as_json_of, end_label, label, summary, unmatched_warning
from telha_queue.render.text import duration, printable, timestamp
from telha_queue.reports import Pause

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from telha_queue.scope import Scope


def _target_options(command: Callable[..., None]) -> Callable[..., None]:
    kind = click.option("--kind", metavar="KIND", help="An exact kind, not a prefix; all kinds by default.")(command)
    return click.option("--scope", metavar="SCOPE", type=arguments.scope, help="A scope; all scopes by default.")(kind)


@click.command()
@queue_options
@_target_options
@click.option("--for", "duration_secs", metavar="DURATION", type=arguments.secs, help="End after this time, as in 10m.")
@actor_option
def pause(
    path: str | None, as_json: bool, scope: Scope | None, kind: str | None, duration_secs: float | None, actor: str
) -> None:
    """Stop leasing jobs of a scope, a kind, or a kind within a scope.

    The pause survives restarts and lasts until telha resume, or for the time given with --for. Pausing again never
    shortens it. Jobs that are already leased keep running.
    """
    with open_queue(path) as queue:
        queue.pause(scope, kind, actor=actor, duration_secs=duration_secs)
        at_us = queue.now_us()
        record = Pause(scope, kind, at_us, actor, None if duration_secs is None else at_us + round(duration_secs * 1e6))
        with suppress(PermissionDenied):  # a token may allow pausing but not reading
            record = next((entry for entry in queue.paused() if (entry.scope, entry.kind) == (scope, kind)), record)
        warning = unmatched_warning(queue, scope, kind)
    click.echo(json.dumps(as_json_of(record)) if as_json else f"paused: {summary(record, at_us)}")
    if duration_secs is not None and record.until is None:
        click.echo("warning: it was already paused without an end; to replace that pause, resume it first", err=True)
    if warning:
        click.echo(f"warning: {printable(warning)}", err=True)


@click.command()
@queue_options
@_target_options
def resume(path: str | None, as_json: bool, scope: Scope | None, kind: str | None) -> None:
    """Remove the pause that matches --scope and --kind exactly."""
    with open_queue(path) as queue:
        was_paused = queue.resume(scope, kind)
    target = label(Pause(scope, kind, 0))
    if as_json:
        click.echo(json.dumps({"resumed": was_paused}))
    elif was_paused:
        click.echo(f"resumed: {target}")
    else:
        click.echo(f"not paused: {target}", err=True)


@click.command()
@queue_options
def paused(path: str | None, as_json: bool) -> None:
    """List active pauses."""
    with open_queue(path) as queue:
        entries = queue.paused()
    if as_json:
        click.echo(json.dumps({"paused": [as_json_of(entry) for entry in entries]}))
    elif entries:
        tables.show(table(entries))
    else:
        click.echo("nothing is paused", err=True)


def table(entries: Iterable[Pause]) -> tables.Table:
    """Build the table of pauses, which `telha stats` also prints."""
    rows = [
        tables.Row(
            (
                *(("?", "?") if entry.at == 0 else (timestamp(entry.at), duration(max(now_us() - entry.at, 0)))),
                end_label(entry.until, now_us()),
                entry.actor,
                label(entry),
            )
        )
        for entry in entries
    ]
    return tables.Table(("PAUSED SINCE", "FOR", "ENDS", "BY", "WHAT"), rows, right=(1,))
