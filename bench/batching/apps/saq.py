from redis.asyncio import Redis
from saq.queue.redis import RedisQueue

from bench.batching.apps import CONCURRENCY, LOCATION, handle_async


class Queue(RedisQueue):
    async def sweep(self, lock: int = 60, abort: float = 5.0) -> list[str]:
        """Skip crash recovery. It runs when a worker starts, and can abort a job that is just being dequeued."""
        return []


async def embed(context: object, number: int, text: str) -> None:
    await handle_async(number, text)


# SAQ waits for jobs without a time limit, so the client must not have one either.
queue = Queue(Redis.from_url(LOCATION, socket_timeout=None))
settings = {"queue": queue, "functions": [embed], "concurrency": CONCURRENCY}


async def send(number: int, text: str) -> None:
    await queue.enqueue("embed", number=number, text=text)
