"""`telha recover`: point-in-time recovery of a corrupt queue."""

from __future__ import annotations

import json

import click

from telha_queue.cli.connection import explain_open_errors, require_path
from telha_queue.cli.options import directory_options
from telha_queue.queue import Queue
from telha_queue.render.text import printable


@click.command()
@directory_options
def recover(path: str | None, as_json: bool) -> None:
    """Recover what is readable from a corrupt queue and report what was lost.

    The loss becomes permanent, so copy the directory first.
    """
    path = require_path(path)
    with explain_open_errors(path, is_recovering=True):
        queue = Queue.open(path, create=False, recover="point_in_time")
    with queue:
        recovered = queue.recovered
    damage = [] if recovered is None else list(recovered.damage)
    lost_rows = 0 if recovered is None else recovered.lost_rows
    if as_json:
        click.echo(json.dumps({"damage": damage, "lost_rows": lost_rows}))
        return
    for sentence in damage or ["nothing is missing"]:
        click.echo(printable(sentence))
