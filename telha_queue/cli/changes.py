"""`telha changes`: read the change feed or set its retention."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, tables
from telha_queue.cli.connection import open_queue
from telha_queue.cli.hints import command_hint
from telha_queue.cli.options import integer_option, queue_options
from telha_queue.queue import MAX_KEPT_CHANGES, MAX_LIST
from telha_queue.render import scopes
from telha_queue.render.text import timestamp
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.reports import JobChange


@click.command()
@queue_options
@integer_option(
    "--after",
    low=0,
    default="0",
    help="Start after sequence number N (default 0); exit with 1 if later changes were discarded.",
)
@integer_option(
    "--limit", low=1, high=MAX_LIST, default="100", help="List at most N changes (default 100, at most 1000)."
)
@click.option("--scope", metavar="SCOPE", type=arguments.scope, help="List only changes in this scope.")
@integer_option(
    "--keep",
    low=0,
    high=MAX_KEPT_CHANGES,
    help="Instead of listing, retain the latest N changes (at least 1000) from now on; 0 deletes them all.",
)
def changes(path: str | None, as_json: bool, after: int, limit: int, scope: Scope | None, keep: int | None) -> None:
    """List job changes, oldest first, or set their retention with --keep.

    Exits with 1 if changes after --after have been discarded; the error gives the earliest valid position.
    """
    with open_queue(path) as queue:
        if keep is not None:
            start_seq = queue.keep_changes(keep)
            command = command_hint("changes", "--after", start_seq)
            click.echo(json.dumps({"after": start_seq}) if as_json else f"to read new changes: {command}")
            return
        page = queue.changes(after, limit=limit, scope=scope)
    if as_json:
        documents = [_as_json(change) for change in page.changes]
        click.echo(json.dumps({"changes": documents, "after": page.after, "lag": page.lag}))
        return
    rows = [tables.Row(_cells(change)) for change in page.changes]
    tables.show(tables.Table(("SEQ", "WHEN", "STATE", "CHANGE", "SCOPE", "JOB", "KIND"), rows, right=(0,), state=2))
    click.echo(f"{page.lag} more: --after {page.after}", err=True)


def _cells(change: JobChange) -> tuple[str, ...]:
    state, scope = change.state.name.lower(), scopes.label(change.scope)
    return (
        str(change.seq), timestamp(change.at_us), state, change.transition, scope, str(change.job_id), change.kind,
    )  # fmt: skip


def _as_json(change: JobChange) -> dict[str, object]:
    return {
        "seq": change.seq,
        **scopes.as_json(change.scope),
        "job_id": str(change.job_id),
        "kind": change.kind,
        "state": change.state.name.lower(),
        "at_us": change.at_us,
        "transition": change.transition,
    }
