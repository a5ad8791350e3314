"""Time the ten-step workflow on DBOS and print JSON. DBOS is a singleton, so each run needs a process of its own."""

from __future__ import annotations

import json
import sqlite3
import sys
from collections.abc import Callable
from contextlib import closing
from functools import partial

from dbos import DBOS

from bench.peers.protocol import expect
from bench.workflows import STEPS, time_workflows

THREADS = 16
"""The default concurrency of a telha-queue worker."""
RESULT_POLL_SECS = 0.005
SQLITE = "sqlite:///"
SQLITE_SETTINGS = {"PRAGMA journal_mode": "wal", "PRAGMA synchronous": 2}  # 2 is FULL: an fsync per commit
POSTGRES_SETTINGS = {"SHOW fsync": "on", "SHOW synchronous_commit": "on"}


@DBOS.step()
def increment(number: int) -> int:
    return number + 1


@DBOS.workflow()
def chain(number: int) -> int:
    for _ in range(STEPS):
        number = increment(number)
    return number


def launch(url: str) -> None:
    """Start DBOS, and check on one of its own connections that commits are fsynced."""
    if url.startswith(SQLITE):
        with closing(sqlite3.connect(url.removeprefix(SQLITE))) as connection:
            connection.execute("PRAGMA journal_mode = WAL")  # persistent, and faster than DBOS's default
    config = {"name": "bench", "system_database_url": url, "log_level": "ERROR", "max_executor_threads": THREADS}
    dbos = DBOS(config=config)
    DBOS.launch()
    with dbos._sys_db.engine.connect() as connection:
        for query, required in (SQLITE_SETTINGS if url.startswith(SQLITE) else POSTGRES_SETTINGS).items():
            value = connection.exec_driver_sql(query).scalar()
            expect(value == required, f"{query} gives {value!r} in DBOS, but equal durability needs {required!r}")


def main(url: str, singles: int, many: int) -> dict[str, dict[str, float]]:
    """Return the timings of both ways to submit a workflow."""
    launch(url)
    queue = DBOS.register_queue("bench")

    def enqueue(number: int) -> Callable[[], int]:
        handle = queue.enqueue(chain, number)
        DBOS.wake_queue(queue.name)  # otherwise it waits for the next poll, for up to a second
        return partial(handle.get_result, polling_interval_sec=RESULT_POLL_SECS)

    def start(number: int) -> Callable[[], int]:
        return DBOS.start_workflow(chain, number).get_result

    return {"direct": time_workflows(start, singles, many), "queued": time_workflows(enqueue, singles, many)}


if __name__ == "__main__":
    try:
        print(json.dumps(main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]))))
    finally:
        DBOS.destroy()
