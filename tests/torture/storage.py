"""Provides a queue whose owner or database server a harness can kill."""

from __future__ import annotations

import signal
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from pathlib import Path

from tests.owners import end_owners
from tests.postgres.servers import Server


def start_storage(mode: str, folder: Path, stack: ExitStack) -> tuple[object, Callable[[], None] | None]:
    """Return the queue's location, and a function that kills the process that serves it, if there is one."""
    if mode != "postgres":
        stack.callback(end_owners, folder)
        return folder / "queue", partial(end_owners, folder) if mode == "shared" else None
    server = stack.enter_context(Server())

    def crash() -> None:
        server.stop(signal.SIGQUIT)  # no checkpoint, so the next start recovers from the WAL
        server.start()

    return server.dsn, crash
