from typing import Any

from blitzq import Queue

from bench.batching import LIMIT_SECS
from bench.batching.apps import HAS_RESULT, LOCATION, handle_async

app = Queue(redis_url=LOCATION, store_results=HAS_RESULT)
embed = app.task(name="embed")(handle_async)
send, send_many = embed.enqueue, embed.enqueue_many


async def count_unfinished() -> int:
    [stats] = await app.queue_stats(["default"])
    return stats.waiting + stats.in_progress


async def read_result(job: Any) -> list[float]:
    return await app.get_result(job.id, LIMIT_SECS)
