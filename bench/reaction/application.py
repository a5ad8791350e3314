"""An `App` with default settings, whose tasks report when they start and when they are told to stop."""

from __future__ import annotations

import json
import os
import socket
import time
from pathlib import Path

from telha_queue import App, current_job


def report(port: int, event: str) -> None:
    """Report to a loopback port, because a cancelled job can store nothing. Processes share the monotonic clock."""
    with socket.socket(type=socket.SOCK_DGRAM) as reports:
        reports.sendto(json.dumps([event, os.getpid(), time.monotonic()]).encode(), ("127.0.0.1", port))


def wait_until_lost(port: int) -> None:
    report(port, "started")
    current_job().lost.wait()
    report(port, current_job().lost.reason)


def short(port: int | None = None) -> None:
    """Do nothing. With a port, the first attempt reports its process and waits to be killed."""
    if port is not None and not current_job().record.attempts:
        wait_until_lost(port)


class Waiter:
    def __init__(self, location: Path | str) -> None:
        self.app = App(location)
        self.task = self.app.task(wait_until_lost)
        self.short = self.app.task(short)


app = Waiter(os.environ.get("BENCH_QUEUE", "queue")).app
