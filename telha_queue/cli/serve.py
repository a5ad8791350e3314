"""`telha serve`: run the queue server."""

from __future__ import annotations

import logging
import os
import signal
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import click

from telha_queue._internal.platform import HANGUP_SIGNAL, IS_WINDOWS
from telha_queue.cli import arguments
from telha_queue.cli.connection import (
    app_config,
    database_url,
    explain_open_errors,
    open_queue,
    require_path,
    server_at,
)
from telha_queue.cli.exits import LOCKED, CommandError, code_of, print_error
from telha_queue.cli.options import create_option, log_option, storage_option
from telha_queue.errors import InvalidPath, JobError, StoreLocked

if TYPE_CHECKING:
    from telha_queue.queue import Queue

NO_ADDRESS = "none"

anonymous_option = click.option(
    "--anonymous",
    is_flag=True,
    help="Give all local users full access on loopback, until a token is created. Also TELHA_ANONYMOUS=1.",
)


@click.command()
@storage_option
@create_option
@click.option(
    "--grpc",
    "grpc_addresses",
    metavar="ADDRESS",
    multiple=True,
    help="Client address in addition to unix:telha.sock in the queue directory; repeatable. none disables that socket.",
)
@click.option("--http", metavar="ADDRESS", help="HTTP address: HOST:PORT, unix:PATH or none (default 127.0.0.1:8640).")
@anonymous_option
@click.option("--tls-cert", type=click.Path(dir_okay=False), help="PEM certificate chain; enables TLS on TCP.")
@click.option("--tls-key", type=click.Path(dir_okay=False), help="PEM private key, if not in the certificate file.")
@click.option("--behind-proxy", is_flag=True, help="Serve plain HTTP to a proxy that terminates TLS; requires tokens.")
@click.option("--host", "hosts", metavar="NAME", multiple=True, help="Host name to accept from browsers; repeatable.")
@click.option(
    "--worker",
    "workers",
    metavar="ADDRESS",
    multiple=True,
    help="A worker's --health address, to show its lanes on the dashboard; repeatable.",
)
@click.option(
    "--snapshots",
    "snapshots_dir",
    type=click.Path(file_okay=False),
    help="Directory for snapshots (default: the queue's path plus .snapshots).",
)
@click.option(
    "--metrics-scopes", type=int, metavar="N", help="Export metrics by scope, for at most N scopes (up to 200)."
)
@click.option(
    "--grace-secs", type=arguments.secs, help="Time for in-flight requests to finish after SIGTERM (default 30)."
)
@log_option
def serve(path: str | None, create: bool, log_format: str, grpc_addresses: tuple[str, ...], **options: Any) -> None:
    """Serve a queue to other processes until SIGTERM or Ctrl-C.

    Workers and programs that share the directory keep running when the server starts and when it stops.

    Several servers can serve one queue on PostgreSQL. They have no default socket, so gRPC requires --grpc.

    Every TCP address requires a token. If the queue has none, a link that signs a browser in is printed to the
    terminal. An address reachable from other machines also requires a TLS certificate or, for HTTP, --behind-proxy.
    """
    from telha_queue.cli.logs import configure_logging
    from telha_queue.server.serve import Server, import_listeners
    from telha_queue.server.settings import DEFAULT_GRPC, ServerSettings
    from telha_queue.server.sign_in import sign_in_advice

    configure_logging(log_format)
    os.environ.setdefault("GRPC_VERBOSITY", "NONE")  # gRPC logs each bad header, so any client could flood the log
    logging.getLogger("mcp").setLevel(logging.WARNING)  # at INFO it logs startup, shutdown and every request
    overrides: dict[str, Any] = {name: value for name, value in options.items() if value is not None}
    if not overrides["anonymous"]:
        del overrides["anonymous"]  # the environment decides
    if overrides.get("http") == NO_ADDRESS:
        overrides["http"] = None
    directory = None if database_url() else require_path(path)
    if directory is None and "snapshots_dir" in overrides:
        raise CommandError("--snapshots does not apply to PostgreSQL; back up with pg_dump or pg_basebackup")
    default_addresses = () if directory is None or NO_ADDRESS in grpc_addresses else (DEFAULT_GRPC,)
    overrides["grpc"] = tuple(
        dict.fromkeys((*default_addresses, *(item for item in grpc_addresses if item != NO_ADDRESS)))
    )
    settings = ServerSettings(**overrides)
    import_listeners(settings)  # slow, and clients wait from the takeover until the server has started
    with open_queue(None, create=create, is_brief=False) if directory is None else _open(directory, create) as queue:
        server = Server(queue, directory, settings)
        for signum in (signal.SIGINT, HANGUP_SIGNAL if IS_WINDOWS else signal.SIGTERM):
            signal.signal(signum, lambda *_: server.stop())
        with server:
            for position, listener in enumerate(server.listeners, 1):
                is_http = settings.http is not None and position == len(server.listeners)
                protocols = "HTTP and the dashboard" if is_http else "telha_queue.connect and gRPC"
                click.echo(f"serving {protocols} at {listener.address}", err=True)
            with suppress(JobError):  # the server logs why it cannot read the tokens
                if not server._sessions.tokens.has_valid_token() and (advice := sign_in_advice(server, directory)):
                    click.echo(advice, err=True)
            try:
                server.wait()
            except InvalidPath as error:
                print_error(str(error))
                os._exit(code_of(error))  # closing the queue would create files in a directory that is being removed


def _open(path: str, create: bool) -> Queue:
    try:
        with explain_open_errors(path):
            from telha_queue.shared.owner import take_over

            return take_over(path, app_config(), create=create)
    except StoreLocked as error:
        from telha_queue.cli.sharing import is_shared

        address = server_at(error.path)
        if address is None and not is_shared(error.path):
            raise
        owner = f"process {error.pid}" if error.pid else "another process"
        location = f" at {address}" if address else ""
        raise CommandError(f"{owner} is already serving {error.path}{location}", LOCKED) from None
