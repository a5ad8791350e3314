"""Graphile Worker's producer uses its SQL functions. The worker is the Node.js program beside this module."""

import json
import os
import subprocess
from pathlib import Path

import asyncpg

from bench.batching import NODE_MODULES
from bench.batching.apps import LOCATION

_PROGRAM = ["node", str(Path(__file__).with_suffix(".js"))]
_ENVIRONMENT = {**os.environ, "NODE_PATH": str(NODE_MODULES)}
_ADD_JOBS = """
SELECT FROM graphile_worker.add_jobs(ARRAY(
    SELECT ('embed', payload, NULL, NULL, NULL, NULL, NULL, NULL)::graphile_worker.job_spec
    FROM unnest($1::json[]) payload
))"""
connection: asyncpg.Connection


async def connect() -> None:
    global connection
    subprocess.check_call([*_PROGRAM, "migrate"], env=_ENVIRONMENT)
    connection = await asyncpg.connect(LOCATION)


async def send(number: int, text: str) -> None:
    await connection.execute("SELECT FROM graphile_worker.add_job('embed', $1)", _encode(number, text))


async def send_many(calls: list[tuple[int, str]]) -> None:
    await connection.execute(_ADD_JOBS, [_encode(*call) for call in calls])


async def count_unfinished() -> int:
    return await connection.fetchval("SELECT count(*) FROM graphile_worker.jobs")


def _encode(number: int, text: str) -> str:
    return json.dumps({"number": number, "text": text})


if __name__ == "__main__":
    os.execvpe(_PROGRAM[0], _PROGRAM, _ENVIRONMENT)
