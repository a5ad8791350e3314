"""The worker of crashing_jobs.py. Usage: LOCATION PREFETCH."""

from __future__ import annotations

import asyncio
import os
import signal
import sys
import time
from typing import Any

from telha_queue import App, QueueConfig

STYLES = ("thread", "batch", "coroutine", "workflow")


def parse(secs: float, is_bad: bool) -> None:
    time.sleep(secs)  # noqa: TID251  # sleep: the job's work
    if is_bad:
        os.kill(os.getpid(), signal.SIGKILL)


def create_app(location: str) -> tuple[App, dict[str, Any]]:
    """Return the app and its task of each style. Only the backoff and the TTL are shortened."""
    app = App(location, config=QueueConfig(backoff_base_secs=1, backoff_factor=1, lease_ttl_secs=10))

    @app.task("thread")
    def thread(file: tuple[float, bool]) -> None:
        parse(*file)

    @app.task("batch", batch=64)
    def batch(files: list[tuple[float, bool]]) -> None:
        for file in files:
            parse(*file)

    @app.task("coroutine")
    async def coroutine(file: tuple[float, bool]) -> None:
        await asyncio.to_thread(parse, *file)

    @app.workflow("workflow")
    def workflow(flow, file: tuple[float, bool]) -> None:
        flow.step("parse", parse, *file)

    return app, dict(zip(STYLES, (thread, batch, coroutine, workflow), strict=True))


if __name__ == "__main__":
    location, prefetch = sys.argv[1:]
    create_app(location)[0].worker(prefetch=prefetch if prefetch == "auto" else int(prefetch)).run()
