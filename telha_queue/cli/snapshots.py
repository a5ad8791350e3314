"""`telha snapshot` and `telha restore`: a queue's directory as of one moment, and a queue made of that."""

from __future__ import annotations

import json
import os
import shlex
from typing import TYPE_CHECKING

import click

from telha_queue.cli.app import json_option, open_directory, queue_options, served_queue
from telha_queue.cli.exits import LOCKED, OneLine
from telha_queue.cli.served import server_at
from telha_queue.render.text import instant, size

if TYPE_CHECKING:
    from telha_queue.queue import Queue


@click.command()
@queue_options
@click.argument("where", metavar="SRC DST | NAME", nargs=-1, required=True)
def snapshot(path: str | None, as_json: bool, where: tuple[str, ...]) -> None:
    """Make a snapshot DST of the queue in SRC, for `telha restore`; or have the queue's server make one, of that NAME.

    DST must not exist, and its parent must. A server has a directory for snapshots, on its own machine, and is named by
    --server or found by --path.
    """
    *source, name = where
    if len(source) > 1:
        raise OneLine("give SRC and DST, or the NAME of what a server is to make")
    if source and (server := server_at(source[0])) is not None:
        how = shlex.join(["telha", "snapshot", os.path.basename(name), "--server", server])
        raise OneLine(f"a server has {source[0]} open: {how} has it make one", LOCKED)
    with open_directory(source[0]) if source else _served(path, name) as queue:
        report = queue.snapshot(name)
    if as_json:
        click.echo(json.dumps(report._asdict() | {"directory": str(report.directory)}))
    else:
        click.echo(f"{report.directory}: {size(report.size_bytes)}, as of {instant(report.seen_us)}")


def _served(path: str | None, name: str) -> Queue:
    try:
        return served_queue(path)
    except OneLine as error:
        alone = shlex.join(["telha", "snapshot", path or "PATH", name])
        raise OneLine(f"{error}; without one: {alone}", error.exit_code) from None


@click.command()
@json_option
@click.argument("snapshot", metavar="SNAPSHOT")
@click.argument("directory", metavar="DST")
def restore(as_json: bool, snapshot: str, directory: str) -> None:
    """Make a queue in DST of a snapshot, which stays as it is. Both are directories of this machine.

    Jobs that were leased are pending again, and no lease from before is accepted by the new queue. DST must not exist,
    and its parent must.
    """
    from telha_queue import restore as restored

    report = restored(snapshot, directory)
    if as_json:
        click.echo(json.dumps(report._asdict() | {"directory": str(report.directory)}))
        return
    jobs = f"{report.jobs} jobs, {report.leases_ended} leases ended"
    damaged = f", {report.corrupt} rows that do not decode" if report.corrupt else ""
    click.echo(f"{report.directory}: {jobs}{damaged}; leases start at generation {report.generation_floor}")
