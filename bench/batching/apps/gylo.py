import subprocess
from typing import Any

from gylo import Gylo, outcome

from bench.batching.apps import HAS_RESULT, LOCATION, handle_async

app = Gylo()
embed = app.task(name="embed", store_result=HAS_RESULT)(handle_async)
connection: Any


async def connect() -> None:
    import asyncpg  # the workers do not need it

    global connection
    subprocess.check_call(["gylo", "migrate", f"--database-url={LOCATION}"])
    connection = await asyncpg.connect(LOCATION)


async def send(number: int, text: str) -> int:
    return await embed.enqueue(connection, number, text)


async def send_many(calls: list[tuple[int, str]]) -> None:
    await embed.enqueue_many(connection, [(arguments, {}) for arguments in calls])


async def count_unfinished() -> int:
    return await connection.fetchval("SELECT count(*) FROM gylo_job WHERE state != 'completed'")


async def read_result(job_id: int) -> list[float]:
    job = await outcome(connection, job_id)
    return job.result
