"""`telha recover`: point-in-time recovery of a corrupt directory, or fencing of a restored database."""

from __future__ import annotations

import json
from typing import cast

import click

from telha_queue.cli.connection import database_url, explain_open_errors, open_queue, require_path
from telha_queue.cli.options import storage_options
from telha_queue.cli.snapshots import UNDONE_WARNING
from telha_queue.queue import Queue
from telha_queue.render.text import plural, printable


@click.command()
@storage_options
@click.option("--keep-tokens", is_flag=True, help="On PostgreSQL, leave the access tokens valid, as after a failover.")
def recover(path: str | None, as_json: bool, keep_tokens: bool) -> None:
    """Recover what is readable from a corrupt queue and report what was lost.

    The loss becomes permanent, so copy the directory first.

    On PostgreSQL, run this after a restore or a failover that lost writes. Leased jobs return to pending, and the queue
    rejects all earlier leases and change feed positions. Access tokens are suspended until telha token reinstate.
    """
    if database_url() is not None:
        _recover_database(as_json, keep_tokens)
        return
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


def _recover_database(as_json: bool, keep_tokens: bool) -> None:
    with open_queue(None) as queue:
        from telha_queue.postgres import PostgresEngine, fence_lost_writes
        from telha_queue.server.tokens import Tokens

        floor, ended = fence_lost_writes(cast(PostgresEngine, queue._engine), queue.now_us())
        tokens = Tokens(queue)
        if not keep_tokens:
            tokens.suspend_all()
        notice = tokens.restore_notice()
    click.echo(UNDONE_WARNING, err=True)
    if notice:
        click.echo(f"warning: {notice}", err=True)
    if as_json:
        click.echo(json.dumps({"leases_ended": ended, "generation_floor": floor}))
    else:
        click.echo(f"{plural(ended, 'lease')} ended; leases start at generation {floor}")
