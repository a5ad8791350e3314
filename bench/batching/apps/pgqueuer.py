import json

import asyncpg
import uvloop
from pgqueuer import Job, PgQueuer
from pgqueuer.queries import Queries

from bench.batching.apps import LOCATION, handle

BATCH_SIZE = 128
run_loop = uvloop.run
connection: asyncpg.Connection
queries: Queries


async def connect() -> None:
    """Also create a table for the results, which pgqueuer does not store."""
    global connection, queries
    connection = await asyncpg.connect(LOCATION)
    queries = Queries.from_asyncpg_connection(connection)
    await queries.install()
    await connection.execute("CREATE TABLE embedding (job_id bigint PRIMARY KEY, value double precision[])")


async def send(number: int, text: str) -> int:
    [job_id] = await queries.enqueue("embed", _encode(number, text))
    return job_id


async def send_many(calls: list[tuple[int, str]]) -> None:
    payloads = [_encode(number, text) for number, text in calls]
    await queries.enqueue(len(calls) * ["embed"], payloads, priority=len(calls) * [0])


async def count_unfinished() -> int:
    return sum(row.count for row in await queries.queue_size())


async def read_result(job_id: int) -> list[float]:
    return await connection.fetchval("SELECT value FROM embedding WHERE job_id = $1", job_id)


def _encode(number: int, text: str) -> bytes:
    return json.dumps([number, text]).encode()


async def _work() -> None:
    results = await asyncpg.create_pool(LOCATION)
    worker = PgQueuer.from_asyncpg_connection(await asyncpg.connect(LOCATION))

    @worker.entrypoint("embed")
    async def embed(job: Job) -> None:
        if embedding := handle(*json.loads(job.payload)):
            await results.execute("INSERT INTO embedding VALUES ($1, $2)", job.id, embedding)

    await worker.run(batch_size=BATCH_SIZE)


if __name__ == "__main__":
    run_loop(_work())
