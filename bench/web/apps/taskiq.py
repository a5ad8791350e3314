from redis.asyncio import Redis
from taskiq_redis import RedisAsyncResultBackend, RedisStreamBroker

from bench.tasks import DOCUMENT
from bench.web import LIMIT_SECS
from bench.web.apps import LOCATION

POLL_SECS = 0.01
"""The default of 0.2 would limit each caller to five results per second."""

broker = RedisStreamBroker(LOCATION, consumer_id="0")
broker.result_backend = RedisAsyncResultBackend(LOCATION)
connect = broker.startup


@broker.task("echo")
async def echo(number, document):
    return number


def send(number):
    return echo.kiq(number, DOCUMENT)


async def round_trip(number):
    job = await send(number)
    outcome = await job.wait_result(POLL_SECS, LIMIT_SECS)
    return outcome.return_value


async def count_waiting():
    """Includes finished tasks, which stay in the stream."""
    async with Redis.from_url(LOCATION) as redis:
        return await redis.xlen(broker.queue_name)
