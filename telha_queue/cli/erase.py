"""`telha erase`: permanently delete a scope."""

from __future__ import annotations

import json
import sys

import click

from telha_queue.cli import arguments
from telha_queue.cli.connection import open_queue
from telha_queue.cli.exits import CommandError
from telha_queue.cli.options import ExplicitScope, queue_options
from telha_queue.render import scopes
from telha_queue.render.pauses import similar_names
from telha_queue.render.text import plural, printable
from telha_queue.reports import EraseReport
from telha_queue.scope import Scope


@click.command()
@queue_options
@click.option("--scope", cls=ExplicitScope, metavar="SCOPE", type=arguments.scope, required=True, help="What to erase.")
@click.option("--dry-run", is_flag=True, help="Show what would be deleted, and change nothing.")
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
def erase(path: str | None, as_json: bool, scope: Scope, dry_run: bool, yes: bool) -> None:
    """Permanently delete a scope's jobs, archive, steps, output, schedules, settings and name.

    Shows what the scope has, and asks for confirmation. Stop the programs that enqueue into the scope first. If the
    command is interrupted, run it again. Snapshots and backups keep their copies.
    """
    with open_queue(path) as queue:
        scope = queue.known_scope(scope) if scope.name is None else scope
        label = printable(scopes.label(scope))
        if not (dry_run or yes):
            _confirm(label, queue.erase(scope, dry_run=True))
        report = queue.erase(scope, dry_run=dry_run)
        if not any(report):  # not an error, since an interrupted erase may have left only the files to rewrite
            similar = similar_names(label, [scopes.label(known) for known in queue.scopes()])
            advice = f"; did you mean {' or '.join(similar)}?" if similar else ""
            click.echo(printable(f"scope {label} has no jobs or settings{advice}"), err=True)
    if as_json:
        click.echo(json.dumps({**scopes.as_json(scope), "dry_run": dry_run, **report._asdict()}))
    else:
        click.echo(f"{'would erase' if dry_run else 'erased'} scope {label}: {_summary(report)}")


def _confirm(label: str, preview: EraseReport) -> None:
    """Ask on stderr, so that the output stays valid JSON."""
    click.echo(f"scope {label} has {_summary(preview)}", err=True)
    if not _is_interactive():
        raise CommandError("nothing was erased; without a terminal, confirm with --yes")
    if not click.confirm("Erase it permanently?", err=True):
        raise CommandError("nothing was erased")


def _is_interactive() -> bool:
    return sys.stdin.isatty()


def _summary(report: EraseReport) -> str:
    return (
        f"{plural(report.jobs, 'job')} ({report.running} running, {plural(report.schedules, 'schedule')}), "
        f"{plural(report.archived, 'archived job')} and {plural(report.settings, 'setting')}"
    )
