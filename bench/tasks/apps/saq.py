from redis.asyncio import Redis
from saq.queue.redis import RedisQueue

from bench.tasks import DOCUMENT
from bench.tasks.apps import CONCURRENCY, MAX_CONNECTIONS, SOCKET, handle_async


class Queue(RedisQueue):
    async def sweep(self, lock=60, abort=5.0):
        """Skip crash recovery. It runs when a worker starts, and can abort a job that is just being dequeued."""
        return []


async def work(context, **arguments):
    await handle_async(**arguments)


# SAQ waits for jobs without a time limit, so the client must not have one either.
queue = Queue(Redis(unix_socket_path=str(SOCKET), max_connections=MAX_CONNECTIONS, socket_timeout=None))
settings = {"queue": queue, "functions": [work], "concurrency": CONCURRENCY}


def send(number):
    return queue.enqueue("work", number=number, document=DOCUMENT)
