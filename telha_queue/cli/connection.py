"""Resolve --path and --server, and open the queue in its directory, on PostgreSQL or through a server."""

from __future__ import annotations

import logging
import os
import re
import shlex
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from typing import TYPE_CHECKING, Any, Literal

import click

from telha_queue._internal.addresses import reject_mistaken_address
from telha_queue._internal.platform import has_rocksdb, require_rocksdb
from telha_queue._internal.postgres_url import is_postgres_url, redact
from telha_queue._internal.text import environment_value, unquote
from telha_queue.cli import exits
from telha_queue.cli.exits import CommandError
from telha_queue.errors import CorruptionError, InvalidPath, ServerUnreachable, Unauthenticated, UnsupportedVersion

if TYPE_CHECKING:
    from telha_queue.config import QueueConfig
    from telha_queue.queue import Queue

PATH_VARIABLE = "TELHA_QUEUE_PATH"
SERVER_VARIABLE = "TELHA_SERVER"
TOKEN_VARIABLE = "TELHA_TOKEN"
TLS_CA_VARIABLE = "TELHA_TLS_CA"
SERVER_KEY = "telha_queue.cli.server"  # holds the --server value in click's Context.meta
CLOCK_KEY = "telha_queue.cli.clock"  # likewise, the clock of a queue on PostgreSQL
LOCATION_KEY = "telha_queue.cli.location"  # likewise, the Location of the app, if it selects the queue

_SOCKET_NAME = "telha.sock"  # the server's default socket, in the queue directory
SERVER_TIMEOUT_SECS = 5.0  # short, so that interactive commands fail quickly
_LEGACY_SST_NAME = re.compile(r"(/[0-9]{6,})\.ldb(?=:)")
"""RocksDB reports a missing SST file under the last name that it tried, which has LevelDB's .ldb suffix."""


def open_queue(path: str | None, *, create: bool = False, is_brief: bool = True) -> AbstractContextManager[Queue]:
    """Open the queue for a command. Unless `is_brief` is false, other processes may have to wait until it is closed."""
    return _open(path, create, "brief" if is_brief else "lasting")


def settings_queue(path: str | None, *, create: bool) -> AbstractContextManager[Queue]:
    """Open the queue briefly. On PostgreSQL, report the settings of other processes, without requesting any."""
    if (url := database_url()) is None:
        return open_queue(path, create=create)
    from telha_queue.postgres.queue import PostgresQueue

    return PostgresQueue.observe(url, SERVER_TIMEOUT_SECS, create)


def worker_queue(path: str | None, *, create: bool = False) -> AbstractContextManager[Queue]:
    """Open the queue for a worker, waiting without a time limit for a configured server."""
    return _open(path, create, "worker")


def open_and_log(address: str, is_directory: bool, create: bool, opener: Callable[[bool], Queue]) -> Queue:
    """Open a worker's queue with `opener(create)`, and log where it is and whether it is new."""
    if is_postgres_url(address):
        queue = opener(create)
        is_new = queue._engine.capabilities.has_database and queue._engine.database.is_new
        address = redact(address)
    else:
        is_new = is_directory and _is_missing_or_empty(address)
        queue = opener(create)
        if is_new:
            from telha_queue.shared.engine import SharedEngine

            if isinstance(queue._engine, SharedEngine):  # another process may have created it meanwhile
                is_new = queue._engine.launcher.is_new_queue
    place = os.path.abspath(address) if is_directory else address
    logging.getLogger("telha_queue.cli").info("%s queue at %s", "created a new" if is_new else "using the", place)
    return queue


def app_config() -> QueueConfig | None:
    """Return the `config` of the app that selects the queue, if there is one."""
    location = click.get_current_context().meta.get(LOCATION_KEY)
    return location.config if location else None


def has_queue_flag() -> bool:
    """Return whether --path or --server was passed on the command line."""
    sources = map(click.get_current_context().get_parameter_source, ("path", "server"))
    return click.core.ParameterSource.COMMANDLINE in sources


@contextmanager
def _open(path: str | None, create: bool, use: Literal["brief", "lasting", "worker"]) -> Iterator[Queue]:
    if (url := database_url()) is not None:
        with _open_database(url, create, use) as queue:
            click.get_current_context().meta[CLOCK_KEY] = queue._now_us
            yield queue
        return
    server = required_server(path)
    if server is None:
        from telha_queue.cli import sharing

        path = require_path(path)
        opener = {"brief": sharing.open_briefly, "lasting": sharing.open_passively, "worker": sharing.open_for_work}
        with ExitStack() as stack:
            with explain_open_errors(path):
                queue = opener[use](stack, path, create)
            server = _server_for_token(path, warns=use != "brief")
            if server is None:
                yield queue
                return
    with _await_server(server) if use == "worker" else _connect(server) as queue:
        yield queue


def database_url() -> str | None:
    """Return the PostgreSQL URL that --server or its variable selects, or None."""
    server = _configured_server()
    return server if is_postgres_url(server) else None


def _open_database(url: str, create: bool, use: str) -> Queue:
    """Connect to PostgreSQL. A long-running command keeps the default patience, which outlasts a failover."""
    from telha_queue import connect

    log = logging.getLogger("telha_queue.cli")
    if use != "brief" and environment_value(TOKEN_VARIABLE):
        log.warning("%s does not apply, because --server is a PostgreSQL URL", TOKEN_VARIABLE)
    options: dict[str, Any] = {"patience_secs": SERVER_TIMEOUT_SECS} if use == "brief" else {}
    while True:
        try:
            return connect(url, config=app_config(), create=create, **options)
        except ServerUnreachable as error:
            if use != "worker":
                raise
            log.warning("waiting for the database: %s", error)
            time.sleep(1)


def _server_for_token(path: str, *, warns: bool) -> str | None:
    """Return the server that must check the configured token. It may have started while the queue was being opened."""
    if not environment_value(TOKEN_VARIABLE):
        return None
    from telha_queue.shared.launch import describe

    owner = describe(path)
    if owner is None or owner.role != "server":
        if warns:
            logging.getLogger("telha_queue.cli").warning(
                "%s does not apply, because no server has %s open; pass --server to use it", TOKEN_VARIABLE, path
            )
        return None
    if (server := server_at(path)) is None:
        problem = f"process {owner.pid} serves {path} without {_SOCKET_NAME}, so it cannot check {TOKEN_VARIABLE}"
        raise CommandError(f"{problem}; pass --server ADDRESS or unset the variable", exits.LOCKED)
    return server


def served_queue(path: str | None) -> Queue:
    """Connect to the queue's server, for an operation that only a server offers."""
    server = _configured_server() or server_at(require_path(path))
    if server is None:
        raise CommandError(f"no server is running for {path}; start one with telha serve", exits.NO_QUEUE)
    return _connect(server)


@contextmanager
def explain_open_errors(path: str, *, is_recovering: bool = False) -> Iterator[None]:
    """Convert the errors of opening a directory to CommandErrors that name a remedy."""
    try:
        yield
    except InvalidPath as error:
        raise CommandError(f"{error}{_path_hint(path)}", exits.NO_QUEUE) from error
    except UnsupportedVersion as error:  # nothing is damaged, so do not suggest recovery
        raise CommandError(str(error), exits.STORAGE) from error
    except CorruptionError as error:
        message = _LEGACY_SST_NAME.sub(r"\1.sst", str(error))
        or_recover = f", or copy the directory and run: telha recover --path {shlex.quote(path)}"
        remedy = "restore a snapshot" + ("" if is_recovering else or_recover)
        raise CommandError(f"{message}; {remedy}", exits.STORAGE) from error
    except ImportError as error:
        raise CommandError(f"cannot load the storage engine: {error}", exits.STORAGE) from error


def required_server(path: str | None) -> str | None:
    """Return the server to connect to, or None to use the directory, which keeps working when a server stops.

    The directory's own server is required to check a token, or if it runs as another user.
    """
    if (server := _configured_server()) is not None:
        return server
    from telha_queue.cli.sharing import is_shared

    path = require_path(path)
    return None if not environment_value(TOKEN_VARIABLE) and is_shared(path) else server_at(path)


def is_remote(queue: Queue) -> bool:
    """Return whether the queue was opened by a server address."""
    client = sys.modules.get("telha_queue.client.connecting")  # importing it would load gRPC
    return client is not None and isinstance(queue, client.RemoteQueue)


def _configured_server() -> str | None:
    ctx = click.get_current_context()
    has_path_flag, has_server_flag = (
        ctx.get_parameter_source(name) is click.core.ParameterSource.COMMANDLINE for name in ("path", "server")
    )
    if has_path_flag and has_server_flag:
        raise CommandError("pass --path or --server, not both")
    if not has_path_flag and ctx.meta.get(SERVER_KEY):  # --path overrides $TELHA_SERVER
        return str(ctx.meta[SERVER_KEY])
    return None


def positional_path(directory: str) -> str:
    """Treat a positional queue directory like --path: it overrides the environment, and conflicts with other flags."""
    ctx = click.get_current_context()
    command_line = click.core.ParameterSource.COMMANDLINE
    if ctx.get_parameter_source("server") is command_line:
        raise CommandError(f"pass the directory {directory} or --server, not both")
    flag = ctx.params["path"] if ctx.get_parameter_source("path") is command_line else directory
    if os.path.realpath(flag) != os.path.realpath(directory):
        raise CommandError(f"pass the directory {directory} or --path {flag}, not both")
    ctx.set_parameter_source("path", command_line)
    return directory


def server_at(directory: str) -> str | None:
    """Return the address of the server listening on the directory's default socket, or None."""
    socket = os.path.join(directory, _SOCKET_NAME)
    if not os.path.exists(socket):
        return None
    from telha_queue._internal.unix_socket import is_dead_socket

    return None if is_dead_socket(socket) else f"unix:{os.path.abspath(socket)}"


def require_path(path: str | None) -> str:
    """Return `path`, or raise CommandError if there is no usable one and ConfigError if this build cannot open it."""
    if not path and LOCATION_KEY in click.get_current_context().meta:  # only commands that cannot use a server get here
        raise directory_required("an app that uses a server")
    if not path and environment_value(SERVER_VARIABLE):
        raise directory_required(SERVER_VARIABLE)
    if not path and not has_rocksdb():
        raise CommandError(f"no queue specified; pass --server URL or set {SERVER_VARIABLE}, or pass --app MODULE:NAME")
    if not path:
        raise CommandError(f"no queue specified; pass --path DIR or set {PATH_VARIABLE}, or pass --app MODULE:NAME")
    try:
        reject_mistaken_address(path)  # a command may make the path absolute before it creates the queue
    except InvalidPath as error:
        raise CommandError(str(error), exits.NO_QUEUE) from error
    require_rocksdb(path)
    return path


def directory_required(source: str) -> CommandError:
    """Return the error for a command that cannot use the server configured by the flag or variable `source`."""
    command = click.get_current_context().command_path
    return CommandError(f"{command} needs the queue directory; pass --path DIR instead of {source}")


def configured_tls() -> str | bool:
    """Return the `tls` argument of `connect` that the environment sets."""
    return unquote(os.environ[TLS_CA_VARIABLE]) if TLS_CA_VARIABLE in os.environ else False


def _connect(server: str) -> Queue:
    from telha_queue import connect

    token, tls = environment_value(TOKEN_VARIABLE), configured_tls()
    if location := click.get_current_context().meta.get(LOCATION_KEY):
        token, tls = location.token or token, location.tls or tls
    try:
        return connect(server, token=token, tls=tls, patience_secs=SERVER_TIMEOUT_SECS)
    except Unauthenticated as error:
        message = f"{error}; check {TOKEN_VARIABLE}"
        if not token:
            message = f"the server at {server} requires a token; set {TOKEN_VARIABLE} to one from telha token create"
        raise CommandError(message, exits.REJECTED) from None


def _await_server(server: str) -> Queue:
    """Connect, retrying after each timeout. The client logs why it is waiting."""
    while True:
        deadline = time.monotonic() + SERVER_TIMEOUT_SECS
        try:
            return _connect(server)
        except ServerUnreachable:
            if time.monotonic() < deadline:  # it gives up early if waiting cannot help, as with an HTTP address
                raise


def _path_hint(path: str) -> str:
    """Explain how to create a queue at `path` or, if that would not help, where the path came from."""
    ctx = click.get_current_context()
    if ctx.params.get("create"):
        try:
            parent = os.path.dirname(os.path.abspath(path))
        except FileNotFoundError:  # the working directory was deleted, as the error already says
            return ""
        if not os.path.lexists(parent):
            return f"; run: mkdir -p {shlex.quote(parent)}"
    elif "create" in ctx.params and _is_missing_or_empty(path):
        return "; pass --create to create the queue"
    if LOCATION_KEY in ctx.meta:
        return "; the path is from the app"
    from_environment = ctx.get_parameter_source("path") is click.core.ParameterSource.ENVIRONMENT
    return f"; the path is from {PATH_VARIABLE if from_environment else 'the command line'}"


def _is_missing_or_empty(path: str) -> bool:
    try:
        return os.listdir(path) in ([], ["lost+found"])
    except FileNotFoundError:
        return not os.path.lexists(path)
    except (OSError, ValueError):
        return False
