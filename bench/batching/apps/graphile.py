"""Graphile Worker's producer uses its SQL functions. The worker is the Node.js program beside this module."""

import asyncio
import json
import os
import subprocess
import time
from pathlib import Path

import asyncpg

from bench.batching import NODE_MODULES, POLL_SECS
from bench.batching.apps import JOINED, LOCATION, started
from bench.ledger import Ledger

_PROGRAM = ["node", str(Path(__file__).with_suffix(".js"))]
_ENVIRONMENT = {**os.environ, "NODE_PATH": str(NODE_MODULES)}
_ADD_JOBS = """
SELECT FROM graphile_worker.add_jobs(ARRAY(
    SELECT ('embed', payload, NULL, NULL, NULL, NULL, NULL, NULL)::graphile_worker.job_spec
    FROM unnest($1::json[]) payload
))"""
_NEWEST_JOB = "SELECT id FROM graphile_worker.jobs ORDER BY id DESC LIMIT 1"
"""Reads the index, whereas a count would scan the table while the workers are still timed."""
connection: asyncpg.Connection


async def connect() -> None:
    global connection
    subprocess.check_call([*_PROGRAM, "migrate"], env=_ENVIRONMENT)
    connection = await asyncpg.connect(LOCATION)


async def send(number: int, text: str) -> None:
    await connection.execute("SELECT FROM graphile_worker.add_job('embed', $1)", _encode(number, text))


async def send_many(calls: list[tuple[int, str]]) -> None:
    await connection.execute(_ADD_JOBS, [_encode(*call) for call in calls])


async def wait_for_outcomes() -> float:
    """Return when the table was empty. The workers save their ledgers only afterwards, so that this is not timed."""
    while not Path("last").exists():
        await asyncio.sleep(POLL_SECS)
    while True:
        asked_at = time.monotonic()
        if not await connection.fetch(_NEWEST_JOB):
            break
        await asyncio.sleep(POLL_SECS)
    Path("drained").touch()
    while len(paths := list(Path().glob("*.ledger"))) < len(JOINED.read_text().split()):
        await asyncio.sleep(POLL_SECS)
    for path in paths:
        started.add(Ledger(path))
    return asked_at


def _encode(number: int, text: str) -> str:
    return json.dumps({"number": number, "text": text})


if __name__ == "__main__":
    os.execvpe(_PROGRAM[0], _PROGRAM, _ENVIRONMENT)
