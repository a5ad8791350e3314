from huey import RedisHuey

from bench.batching.apps import LOCATION, handle

huey = RedisHuey("tasks", url=LOCATION, results=False)
embed = huey.task()(handle)


async def send(number: int, text: str) -> None:
    embed(number, text)
