"""Enqueue the tasks of one run, in its directory: python -m bench.tasks.producer APP GAP_SECS."""

from __future__ import annotations

import asyncio
import sys
from importlib import import_module
from inspect import iscoroutine
from pathlib import Path

from bench.ledger import Ledger
from bench.tasks.apps import started

SETTLE_SECS = 0.5


async def main(app_name: str, gap_secs: float) -> None:
    app, sent = import_module(app_name), Ledger(Path("sent"))
    for number in range(len(sent)):
        if gap_secs:
            while number == 1 and not started.has_started():
                await asyncio.sleep(0.05)
            await asyncio.sleep(SETTLE_SECS if number == 1 else gap_secs)  # lets the second process start too
        if iscoroutine(call := app.send(sent.record(number))):
            await call
    if len(started) > len(sent):
        app.send_many(range(len(sent), len(started)))


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], float(sys.argv[2])))
