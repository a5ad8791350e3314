"""An `App` with default settings, whose task reports when it starts and when it is told to stop."""

from __future__ import annotations

import json
import os
import socket
import time
from pathlib import Path

from telha_queue import App, current_job


def wait_until_lost(port: int) -> None:
    """Report to a loopback port, because a cancelled job can store nothing. Processes share the monotonic clock."""
    with socket.socket(type=socket.SOCK_DGRAM) as reports:

        def send(event: str) -> None:
            reports.sendto(json.dumps([event, os.getpid(), time.monotonic()]).encode(), ("127.0.0.1", port))

        send("started")
        current_job().lost.wait()
        send(current_job().lost.reason)


class Waiter:
    def __init__(self, location: Path | str) -> None:
        self.app = App(location)
        self.task = self.app.task(wait_until_lost)


app = Waiter(os.environ.get("BENCH_QUEUE", "queue")).app
