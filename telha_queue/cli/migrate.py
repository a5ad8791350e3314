"""`telha migrate`: create or upgrade the schema of a queue on PostgreSQL."""

from __future__ import annotations

import json

import click

from telha_queue.cli import arguments
from telha_queue.cli.connection import SERVER_TIMEOUT_SECS, SERVER_VARIABLE, database_url
from telha_queue.cli.exits import CommandError
from telha_queue.cli.options import database_option, json_option


@click.command()
@database_option
@json_option
@click.option(
    "--sql",
    is_flag=True,
    help="Print the SQL instead of running it. It is one transaction, which blocks the queue while it builds indexes.",
)
@click.option(
    "--after",
    metavar="VERSION",
    type=arguments.integer("--after", 0),
    help="With --sql, assume this schema version instead of connecting; 0 for a new queue.",
)
def migrate(as_json: bool, sql: bool, after: int | None) -> None:
    """Create or upgrade the schema of a queue on PostgreSQL.

    Running processes are not interrupted. A schema from a newer release is left unchanged.
    """
    url = database_url()
    if url is None:
        raise CommandError(f"no database specified; pass --server postgresql://... or set {SERVER_VARIABLE} to the URL")
    if after is not None and not sql:
        raise CommandError("--after applies only to printed SQL; add --sql")
    from telha_queue import postgres

    version = postgres.latest_version()
    if sql:
        script = postgres.migration_sql(url, after=after, patience_secs=SERVER_TIMEOUT_SECS)
        click.echo(json.dumps({"sql": script, "version": version}) if as_json else script or "-- no pending migrations")
        return
    applied = postgres.migrate(url, patience_secs=SERVER_TIMEOUT_SECS)
    lines = [*(f"applied {name}" for name in applied), f"the schema is up to date, at version {version}"]
    click.echo(json.dumps({"applied": applied, "version": version}) if as_json else "\n".join(lines))
