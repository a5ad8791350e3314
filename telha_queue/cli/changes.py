"""`telha changes`: what has become of jobs since a number, and how many such changes are kept."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments, render
from telha_queue.cli.app import open_queue, queue_options
from telha_queue.cli.onward import on_this_queue
from telha_queue.queue import MAX_KEPT_CHANGES, MAX_LIST
from telha_queue.render import scopes
from telha_queue.render.text import instant
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.reports import JobChange


@click.command()
@queue_options
@click.option("--after", metavar="N", type=arguments.whole("--after", 0), default="0", help="Behind that number.")
@click.option("--limit", metavar="N", type=arguments.whole("--limit", 1, MAX_LIST), default="100", help="At most N.")
@click.option("--scope", metavar="SCOPE", type=arguments.scope, help="Of one scope. Else of all.")
@click.option(
    "--keep",
    metavar="N",
    type=arguments.whole("--keep", 0, MAX_KEPT_CHANGES),
    help="Keep the newest N from now on, at least 1000; 0 drops them all. Tells no changes.",
)
def changes(path: str | None, as_json: bool, after: int, limit: int, scope: Scope | None, keep: int | None) -> None:
    """Tell the changes of jobs, oldest first, or say with --keep how many are to be kept.

    Exit code 1 if changes behind --after are not kept any more; the message says behind which number they are.
    """
    with open_queue(path) as queue:
        if keep is not None:
            begun = queue.keep_changes(keep)
            following = on_this_queue("changes", "--after", begun)
            click.echo(json.dumps({"after": begun}) if as_json else f"{following} tells what follows")
            return
        page = queue.changes(after, limit=limit, scope=scope)
    if as_json:
        told = [_as_json(change) for change in page.changes]
        click.echo(json.dumps({"changes": told, "after": page.after, "lag": page.lag}))
        return
    rows = [render.Row(_cells(change)) for change in page.changes]
    render.show(render.Table(("SEQ", "WHEN", "STATE", "CHANGE", "SCOPE", "JOB", "KIND"), rows, right=(0,), state=2))
    click.echo(f"{page.lag} more: --after {page.after}", err=True)


def _cells(change: JobChange) -> tuple[str, ...]:
    state, scope = change.state.name.lower(), scopes.label(change.scope)
    return (
        str(change.seq), instant(change.at_us), state, change.transition, scope, str(change.job_id), change.kind,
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
