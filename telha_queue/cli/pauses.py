"""`telha pause`, `resume` and `paused`."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, exits, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.hints import command_hint
from telha_queue.cli.options import actor_option, covers_all_scopes, queue_options
from telha_queue.cli.tables import now_us
from telha_queue.errors import PermissionDenied
from telha_queue.render import scopes
from telha_queue.render.pauses import as_json_of, end_label, label, summary, unmatched_warning
from telha_queue.render.text import duration, printable, timestamp
from telha_queue.reports import Pause

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from telha_queue.scope import Scope

_MAX_NAMED_PAUSES = 10


def _target_options(command: Callable[..., None]) -> Callable[..., None]:
    kind = click.option("--kind", metavar="KIND", help="A whole kind, not a prefix; all kinds by default.")(command)
    return click.option("--scope", metavar="SCOPE", type=arguments.scope, help="A scope; all scopes by default.")(kind)


@click.command()
@queue_options
@covers_all_scopes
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
@covers_all_scopes
@_target_options
def resume(path: str | None, as_json: bool, scope: Scope | None, kind: str | None) -> None:
    """Remove the pause that matches --scope and --kind exactly.

    Exits with 1 if a wider pause still covers all of these jobs, or if there was no such pause and another one covers
    some of them.
    """
    others: list[Pause] = []
    with open_queue(path) as queue:
        was_paused = queue.resume(scope, kind)
        with suppress(PermissionDenied):  # a token may allow resuming but not reading
            others = [each for each in queue.paused() if _overlaps(each, scope, kind)]
    target = printable(label(Pause(scope, kind, 0)))
    if as_json:
        click.echo(json.dumps({"resumed": was_paused}))
    elif was_paused:
        click.echo(f"resumed: {target}")
    elif not others:
        click.echo(f"not paused: {target}", err=True)
    for other in others[:_MAX_NAMED_PAUSES]:
        exits.print_error(f"{label(other)} is still paused; to resume it: {_resume_hint(other)}")
    if len(others) > _MAX_NAMED_PAUSES:
        exits.print_error(f"to list all {len(others)} pauses: {command_hint('paused')}")
    if any(not was_paused or (each.scope in (None, scope) and each.kind in (None, kind)) for each in others):
        raise click.exceptions.Exit(exits.REJECTED)


def _overlaps(other: Pause, scope: Scope | None, kind: str | None) -> bool:
    """Whether a pause covers any job of this scope and kind."""
    return (scope is None or other.scope in (None, scope)) and (kind is None or other.kind in (None, kind))


def _resume_hint(other: Pause) -> str:
    scope = () if other.scope is None else ("--scope", scopes.label(other.scope))
    kind = () if other.kind is None else ("--kind", other.kind)
    return command_hint("resume", *scope, *kind)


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
