import dramatiq
from dramatiq.brokers.redis import RedisBroker

from bench.batching.apps import LOCATION, handle

dramatiq.set_broker(RedisBroker(url=LOCATION))
embed = dramatiq.actor(handle)


async def send(number: int, text: str) -> None:
    embed.send(number, text)
