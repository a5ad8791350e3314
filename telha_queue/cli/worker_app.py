"""Opens the queue of an `App` for `telha worker` and `telha dev`."""

from __future__ import annotations

import logging
import os
import time
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

from telha_queue._internal.postgres_url import is_postgres_url
from telha_queue._internal.text import environment_value
from telha_queue.app import App
from telha_queue.app.location import Location
from telha_queue.cli import connection, sharing
from telha_queue.cli.connection import PATH_VARIABLE, SERVER_VARIABLE, TOKEN_VARIABLE
from telha_queue.config import QueueConfig
from telha_queue.errors import ServerUnreachable
from telha_queue.queue import Queue

log = logging.getLogger("telha_queue.cli")


def app_location(app: App, path: str | None, create: bool) -> tuple[Location, bool]:
    """Return the queue that --path or --server names, or else the app's, and whether it may be created.

    The variables of those flags do not apply, because the processes that enqueue through the app ignore them too.
    """
    if connection.has_queue_flag():
        location = _flag_location(path, app._config)
    else:
        location, create = app._source.location, True
        for variable, value in (PATH_VARIABLE, path), (SERVER_VARIABLE, environment_value(SERVER_VARIABLE)):
            if value and location.address not in (value, os.path.abspath(value)):
                log.warning("%s does not apply, because the app names its queue; pass it as a flag to use it", variable)
        if location.is_directory:
            location = _flag_location(connection.positional_path(location.address), location.config)
    if location.is_server:
        token = location.token or environment_value(TOKEN_VARIABLE)
        location = replace(location, token=token, tls=location.tls or connection.configured_tls())
    return replace(location, patience_secs=app._patience_secs), create


def open_app_queue(stack: ExitStack, app: App, location: Location, create: bool) -> Queue:
    """Open a queue, and make the app's handlers use it."""
    queue = open_location(stack, location, create)
    app._source.relocate(location, queue)
    stack.callback(app.close)
    return queue


def _flag_location(path: str | None, config: QueueConfig | None) -> Location:
    """Return the queue that the flags select. A directory's server is used if it has to check a token."""
    if (server := connection.required_server(path)) is not None:
        return Location(server, config=config if is_postgres_url(server) else None)
    return Location.parse(Path(connection.require_path(path)), None, False, config)


def open_location(stack: ExitStack, location: Location, create: bool, *, waits: bool = True) -> Queue:
    """Open and log the queue. With `waits`, wait for a server or a database without a time limit."""
    return connection.open_and_log(
        location.address, location.is_directory, create, lambda create: _open(stack, location, create, waits)
    )


def _open(stack: ExitStack, location: Location, create: bool, waits: bool) -> Queue:
    if location.is_directory:
        with connection.explain_open_errors(location.address):
            if location.config is None:
                return sharing.open_for_work(stack, location.address, create)
            return location.open(create=create)
    while True:
        deadline = time.monotonic() + min(connection.SERVER_TIMEOUT_SECS, location.patience_secs)
        try:
            return location.open(create=create)
        except ServerUnreachable as error:
            # The client gives up early if waiting cannot help.
            if not waits or (location.is_server and time.monotonic() < deadline):
                raise
            log.warning("waiting for the queue: %s", error)
            time.sleep(1)
