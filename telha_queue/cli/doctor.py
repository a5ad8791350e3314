"""`telha doctor`: check a live queue, and give a remedy for each finding."""

from __future__ import annotations

import json
import logging
import shlex
from collections import Counter
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import TYPE_CHECKING, cast

import click

from telha_queue.cli import connection, exits, sharing, tables
from telha_queue.cli.hints import command_hint
from telha_queue.cli.options import queue_options
from telha_queue.doctor.checks import CHECKS, diagnose
from telha_queue.doctor.hosts import DirectoryHost, OutdatedSchemaHost, host_of
from telha_queue.doctor.results import NOT_APPLICABLE, NOT_CHECKED, PASSED, WARNING, Result
from telha_queue.errors import JobError, ServerUnreachable, StorageError, StoreLocked
from telha_queue.render.text import plural, printable
from telha_queue.server.tokens import Tokens

if TYPE_CHECKING:
    from telha_queue.client.engine import ServerEngine

_STORAGE_COMMANDS = ("token", "serve", "migrate")
"""The commands that need the directory or the database instead of a server's address."""


@click.command()
@queue_options
def doctor(path: str | None, as_json: bool) -> None:
    """Check a live queue for common problems, and give a remedy for each.

    Changes nothing, and never creates or migrates a queue. Exits with 1 if there is a warning.
    """
    error: JobError | exits.CommandError | None
    url = connection.database_url()
    server = None if url else connection.required_server(path)
    try:
        with _settings_log_disabled():
            if url is not None:
                results, error = _check_database(url), None
            elif server is not None:
                results, error = _check_server(path), None
            else:
                results, error = _check_directory(connection.require_path(path))
    except (JobError, exits.CommandError) as failure:
        results, error = [Result(NOT_CHECKED, "the queue could not be read", check=name) for name in CHECKS], failure
    storage = None if server is None else _storage_placeholder(results)
    results = [result._replace(command=_addressed(result.command, storage)) for result in results]
    if as_json:
        click.echo(json.dumps({"checks": [{"check": result.check} | result._asdict() for result in results]}))
    else:
        _show(results)
    if error is not None:
        raise error
    if any(result.status == WARNING for result in results):
        raise click.exceptions.Exit(exits.CHECK_FAILED)


@contextmanager
def _settings_log_disabled() -> Iterator[None]:
    """Silence the settings conflicts that opening logs: they repeat the report, or concern only this command."""
    log = logging.getLogger("telha_queue.settings")
    log.disabled = True
    try:
        yield
    finally:
        log.disabled = False


def _check_database(url: str) -> list[Result]:
    from telha_queue.postgres.queue import PostgresQueue
    from telha_queue.postgres.schema import latest_version, schema_version

    version = schema_version(url, connection.SERVER_TIMEOUT_SECS)
    if version < latest_version():
        return diagnose(OutdatedSchemaHost(version, latest_version()))
    with PostgresQueue.inspect(url, connection.SERVER_TIMEOUT_SECS) as queue:
        return diagnose(host_of(queue, lambda: Tokens(queue).is_enabled))


def _check_server(path: str | None) -> list[Result]:
    with connection.open_queue(path) as queue:
        return [Result(**fields) for fields in cast("ServerEngine", queue._engine).diagnose()]


def _check_directory(path: str) -> tuple[list[Result], JobError | exits.CommandError | None]:
    """If the queue exists but does not open, check what needs only the directory, and return the error too."""

    def has_tokens() -> bool:
        return Tokens(path).is_enabled

    # Opening briefly would replace an owner that serves only monitors.
    opener = sharing.open_passively if sharing.is_shared(path) else sharing.open_briefly
    with ExitStack() as stack:
        try:
            with connection.explain_open_errors(path):
                queue = opener(stack, path, False)
        except (JobError, exits.CommandError) as error:
            cause = error if isinstance(error, JobError) else error.__cause__
            if isinstance(cause, ServerUnreachable) or not isinstance(cause, (StorageError, StoreLocked)):
                raise
            results = diagnose(DirectoryHost(path, cause, has_tokens), names=["disk_space", "backup", "file_system"])
            checked = {result.check: result for result in results}
            if not isinstance(cause, StoreLocked):
                remedy = "free space or repair the disk; if the queue is corrupt, restore a snapshot"
                checked["storage"] = Result(WARNING, f"the queue cannot be opened: {cause}", remedy, check="storage")
            unread = Result(NOT_CHECKED, "the queue could not be opened")
            return [checked.get(name, unread._replace(check=name)) for name in CHECKS], error
        return diagnose(DirectoryHost(path, queue, has_tokens)), None


def _storage_placeholder(results: list[Result]) -> str:
    """Return the option that stands for a server's storage, whose location the server does not reveal."""
    has_schema = any(result.check == "migration" and result.status in (PASSED, WARNING) for result in results)
    return "--server POSTGRESQL_URL" if has_schema else "--path DIR"


def _addressed(command: str, storage: str | None) -> str:
    """Add the option that selects the queue to a `telha` command. `storage` is set if a server was checked."""
    if not command.startswith("telha "):
        return command
    words = shlex.split(command)[1:]
    if storage is not None and words[0] in _STORAGE_COMMANDS:
        return f"{command} {storage}"
    return command_hint(*words)


def _show(results: list[Result]) -> None:
    for result in results:
        if result.status == WARNING:
            click.echo(printable(f"warning  {result.check}: {result.message}"))
            click.echo(printable(f"    remedy: {result.remedy}"))
            click.echo(printable(f"    $ {result.command}") + "\n" if result.command else "")
    others = [result for result in results if result.status not in (WARNING, NOT_APPLICABLE)]
    others.sort(key=lambda result: result.status == PASSED)
    rows = [tables.Row((result.status.replace("_", " "), result.check, result.message)) for result in others]
    tables.show(tables.Table(("", "", ""), rows))
    counts = Counter(result.status for result in results)
    click.echo(f"\n{plural(counts[WARNING], 'warning')}, {counts[NOT_CHECKED]} not checked, {counts[PASSED]} passed")
