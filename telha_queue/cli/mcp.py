"""`telha mcp`: a Model Context Protocol server on stdio."""

from __future__ import annotations

import asyncio
import os

import click

from telha_queue._internal.extras import install_command
from telha_queue.cli.arguments import require_stdin
from telha_queue.cli.connection import open_queue
from telha_queue.cli.exits import CommandError
from telha_queue.cli.options import path_option, server_option


@click.command()
@path_option
@server_option
@click.option("--write", is_flag=True, help="Also allow the agent to retry jobs.")
def mcp(path: str | None, write: bool) -> None:
    """Run a Model Context Protocol server on stdin and stdout.

    Read-only unless --write is given. Agents that use HTTP can connect to /mcp on telha serve instead.
    """
    require_stdin()
    try:
        os.read(0, 0)  # nohup, for example, opens it only for writing
    except OSError as error:
        raise CommandError(f"cannot read standard input: {error.strerror}") from None
    try:
        from telha_queue.server.mcp.service import serve_pipe
    except ImportError as missing:
        raise CommandError(f"telha mcp requires the mcp extra ({missing}): {install_command('mcp')}") from missing
    from telha_queue.server.access import Permission, Principal
    from telha_queue.server.session import Session
    from telha_queue.server.throughput import ThroughputCounter

    allowed = {Permission.READ, Permission.WRITE} if write else {Permission.READ}
    with open_queue(path, is_brief=False) as queue:
        asyncio.run(serve_pipe(Session(queue, Principal("agent", None, frozenset(allowed)), ThroughputCounter())))
