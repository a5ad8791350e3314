from typing import Any

from ardiq import Ardiq

from bench.batching.apps import HAS_RESULT, LOCATION, handle_async

app = Ardiq(LOCATION) if HAS_RESULT else Ardiq(LOCATION, result_ttl_ms=0)
embed = app.task(name="embed")(handle_async)
send, count_unfinished = embed.enqueue, app.queue_size


async def send_many(calls: list[tuple[int, str]]) -> None:
    await app.enqueue_many([embed.prepare(number, text) for number, text in calls])


async def read_result(job: Any) -> list[float]:
    outcome = await job.result()
    return outcome.value
