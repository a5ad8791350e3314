import json

import asyncpg
from pgqueuer.queries import Queries

from bench.tasks import DOCUMENT
from bench.web.apps import LOCATION

queries: Queries


async def connect():
    global queries  # a pool needs the running loop
    queries = Queries.from_asyncpg_pool(await asyncpg.create_pool(LOCATION))
    if not await queries.has_table("pgqueuer"):
        await queries.install()


def send(number):
    return queries.enqueue("echo", json.dumps({"number": number, "document": DOCUMENT}).encode())


async def count_waiting():
    return sum(row.count for row in await queries.queue_size())
