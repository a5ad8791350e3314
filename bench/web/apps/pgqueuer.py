import json

import asyncpg
import uvloop
from pgqueuer import PgQueuer
from pgqueuer.queries import Queries

from bench.tasks import DOCUMENT
from bench.web.apps import LOCATION, started

queries: Queries


async def connect():
    global queries  # a pool needs the running loop
    queries = Queries.from_asyncpg_pool(await asyncpg.create_pool(LOCATION))


def send(number):
    return queries.enqueue("echo", _encode(number))


async def count_waiting():
    return sum(row.count for row in await queries.queue_size())


def send_backlog(ledger):
    """Install the schema first. A single connection is faster than a pool, which resets it after each call."""

    async def run():
        direct = Queries.from_asyncpg_connection(await asyncpg.connect(LOCATION))
        await direct.install()
        for number in range(len(ledger)):
            await direct.enqueue("record", _encode(ledger.record(number)))

    uvloop.run(run())


def _encode(number):
    return json.dumps({"number": number, "document": DOCUMENT}).encode()


async def _work():
    worker = PgQueuer.from_asyncpg_connection(await asyncpg.connect(LOCATION))

    @worker.entrypoint("record")
    async def record(job):
        started.record(json.loads(job.payload)["number"])

    await worker.run()


if __name__ == "__main__":
    uvloop.run(_work())
