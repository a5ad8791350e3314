"""Resolve --path and --server, and open the queue directly or through its server."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

import click

from telha_queue._text import environment_value, unquote
from telha_queue.cli import exits
from telha_queue.cli.exits import CommandError
from telha_queue.errors import CorruptionError, InvalidPath, Unauthenticated, UnsupportedVersion

if TYPE_CHECKING:
    from telha_queue.queue import Queue

PATH_VARIABLE = "TELHA_QUEUE_PATH"
SERVER_VARIABLE = "TELHA_SERVER"
TOKEN_VARIABLE = "TELHA_TOKEN"
TLS_CA_VARIABLE = "TELHA_TLS_CA"
SERVER_KEY = "telha_queue.cli.server"  # holds the --server value in click's Context.meta

_SOCKET_NAME = "telha.sock"  # the server's default socket, in the queue directory
_SERVER_TIMEOUT_SECS = 5.0  # short, so that interactive commands fail quickly
_LEGACY_SST_NAME = re.compile(r"(/[0-9]{6,})\.ldb(?=:)")
"""RocksDB reports a missing SST file under the last name that it tried, which has LevelDB's .ldb suffix."""


def open_queue(path: str | None, *, create: bool = False) -> Queue:
    """Connect to the queue's server if there is one; otherwise open the directory."""
    server = resolve_server(path)
    return open_directory(path, create=create) if server is None else _connect(server)


@contextmanager
def worker_queue(path: str | None, *, create: bool = False) -> Iterator[Queue]:
    """Open the queue for a worker."""
    with open_queue(path, create=create) as queue:
        yield queue


def served_queue(path: str | None) -> Queue:
    """Connect to the queue's server. Never opens the directory, since a monitoring command would lock others out."""
    server = resolve_server(path)
    if server is None:
        raise CommandError(f"no server is running for {path}; start one with telha serve", exits.NO_QUEUE)
    return _connect(server)


def open_directory(path: str | None, *, create: bool = False, recover: str | None = None) -> Queue:
    """Open the queue directory exclusively. The queue must exist unless `create` is true."""
    path = require_path(path)
    from telha_queue.queue import Queue

    try:
        return Queue.open(path, create=create, recover=recover)
    except InvalidPath as error:
        raise CommandError(f"{error}{_path_hint(path)}", exits.NO_QUEUE) from error
    except UnsupportedVersion as error:  # nothing is damaged, so do not suggest recovery
        raise CommandError(str(error), exits.STORAGE) from error
    except CorruptionError as error:
        message = _LEGACY_SST_NAME.sub(r"\1.sst", str(error))
        or_recover = f", or copy the directory and run: telha recover --path {shlex.quote(path)}"
        raise CommandError(f"{message}; restore a snapshot{'' if recover else or_recover}", exits.STORAGE) from error
    except ImportError as error:
        raise CommandError(f"cannot load the storage engine: {error}", exits.STORAGE) from error


def resolve_server(path: str | None) -> str | None:
    """Return the configured server address, or that of the server that has `path` open, or None."""
    ctx = click.get_current_context()
    has_path_flag, has_server_flag = (
        ctx.get_parameter_source(name) is click.core.ParameterSource.COMMANDLINE for name in ("path", "server")
    )
    if has_path_flag and has_server_flag:
        raise CommandError("pass --path or --server, not both")
    if not has_path_flag and ctx.meta.get(SERVER_KEY):  # --path overrides $TELHA_SERVER
        return str(ctx.meta[SERVER_KEY])
    return server_at(require_path(path))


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
    from telha_queue._unix_socket import is_dead_socket

    return None if is_dead_socket(socket) else f"unix:{os.path.abspath(socket)}"


def require_path(path: str | None) -> str:
    """Return `path`, or raise CommandError if none was configured."""
    if not path and environment_value(SERVER_VARIABLE):  # only commands that cannot use a server get here
        raise directory_required(SERVER_VARIABLE)
    if not path:
        raise CommandError(f"no queue specified; pass --path DIR or set {PATH_VARIABLE}")
    return path


def directory_required(source: str) -> CommandError:
    """Return the error for a command that cannot use the server configured by the flag or variable `source`."""
    command = click.get_current_context().command_path
    return CommandError(f"{command} needs the queue directory; pass --path DIR instead of {source}")


def _connect(server: str) -> Queue:
    from telha_queue import connect

    tls = unquote(os.environ[TLS_CA_VARIABLE]) if TLS_CA_VARIABLE in os.environ else False
    token = environment_value(TOKEN_VARIABLE)
    try:
        return connect(server, token=token, tls=tls, patience_secs=_SERVER_TIMEOUT_SECS)
    except Unauthenticated as error:
        message = f"{error}; check {TOKEN_VARIABLE}"
        if not token:
            message = f"the server at {server} requires a token; set {TOKEN_VARIABLE} to one from telha token create"
        raise CommandError(message, exits.REJECTED) from None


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
    from_environment = ctx.get_parameter_source("path") is click.core.ParameterSource.ENVIRONMENT
    return f"; the path is from {PATH_VARIABLE if from_environment else 'the command line'}"


def _is_missing_or_empty(path: str) -> bool:
    try:
        return os.listdir(path) in ([], ["lost+found"])
    except FileNotFoundError:
        return not os.path.lexists(path)
    except (OSError, ValueError):
        return False
