"""`telha snapshot` and `telha restore`."""

from __future__ import annotations

import json
import os
import shlex
from typing import TYPE_CHECKING

import click

from telha_queue.cli import arguments
from telha_queue.cli.connection import database_url, open_queue, positional_path, required_server, served_queue
from telha_queue.cli.exits import LOCKED, CommandError
from telha_queue.cli.options import json_option, queue_options
from telha_queue.render.text import plural, size, timestamp

if TYPE_CHECKING:
    from telha_queue.queue import Queue

UNDONE_WARNING = (
    "warning: a restore undoes all that followed the backup: new jobs, signals, cancellations and retries, and changes "
    "to schedules, limits, pauses and settings; before you start workers, follow "
    '"Repeat later changes" on the page "After a restore" of the manual'
)


@click.command()
@queue_options
@click.argument("locations", metavar="SRC DST | NAME", type=arguments.path, nargs=-1, required=True)
def snapshot(path: str | None, as_json: bool, locations: tuple[str, ...]) -> None:
    """Create a point-in-time snapshot for telha restore.

    With SRC DST, snapshot the queue in SRC to DST. DST must not exist, but its parent must. With NAME, ask the server
    selected by --server or --path to create it in the snapshot directory on the server's machine.
    """
    *source, name = locations
    if len(source) > 1:
        raise CommandError("too many arguments; pass SRC DST, or NAME for a snapshot taken by the server")
    if source and (server := required_server(positional_path(source[0]))) is not None:
        command = shlex.join(["telha", "snapshot", os.path.basename(name), "--server", server])
        raise CommandError(f"a server has {source[0]} open; to snapshot through it: {command}", LOCKED)
    with open_queue(source[0] if source else path) if source or database_url() else _connect(path, name) as queue:
        report = queue.snapshot(name)
    if as_json:
        click.echo(json.dumps(report._asdict() | {"directory": str(report.directory)}))
    else:
        click.echo(f"{report.directory}: {size(report.size_bytes)}, as of {timestamp(report.seen_us)}")


def _connect(path: str | None, name: str) -> Queue:
    try:
        return served_queue(path)
    except CommandError as error:
        command = shlex.join(["telha", "snapshot", path or "PATH", name])
        raise CommandError(f"{error}; to snapshot without a server: {command}", error.exit_code) from None


@click.command()
@json_option
@click.argument("snapshot", metavar="SNAPSHOT", type=arguments.path)
@click.argument("directory", metavar="DST", type=arguments.path)
def restore(as_json: bool, snapshot: str, directory: str) -> None:
    """Create a queue in DST from a snapshot.

    Both are local directories, and the snapshot is not modified. DST must not exist, but its parent must. Leased jobs
    return to pending, and the new queue rejects all earlier leases. Access tokens are suspended until telha token
    reinstate.
    """
    from telha_queue import restore as restore_snapshot
    from telha_queue.server.tokens import Tokens

    report = restore_snapshot(snapshot, directory)
    click.echo(UNDONE_WARNING, err=True)
    if notice := Tokens(directory).restore_notice():
        click.echo(f"warning: {notice}", err=True)
    if as_json:
        click.echo(json.dumps(report._asdict() | {"directory": str(report.directory)}))
        return
    jobs = f"{plural(report.jobs, 'job')}, {plural(report.leases_ended, 'lease')} ended"
    damaged = f", {plural(report.corrupt, 'undecodable row')}" if report.corrupt else ""
    click.echo(f"{report.directory}: {jobs}{damaged}; leases start at generation {report.generation_floor}")
