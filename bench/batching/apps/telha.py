from typing import Any

from bench.batching import LIMIT_SECS
from bench.batching.apps import HAS_RESULT, LOCATION, VARIANT, handle, handle_async, started
from telha_queue import App, JobState

Result = list[float] if HAS_RESULT else None

app = App(LOCATION)

if VARIANT == "async def":

    @app.task
    async def embed(number: int, text: str) -> Result:
        return await handle_async(number, text)

    send = embed.enqueue_async
else:

    @app.task
    def embed(number: int, text: str) -> Result:
        return handle(number, text)

    async def send(number: int, text: str) -> Any:
        return embed.enqueue(number, text)


async def send_many(calls: list[tuple[int, str]]) -> None:
    app.queue.enqueue_many(app.scope, [embed.spec(number, text) for number, text in calls], atomic=True)


async def count_unfinished() -> int:
    return len(started) - app.queue.counts()[JobState.COMPLETED]


async def read_result(job: Any) -> list[float]:
    return job.result(LIMIT_SECS)
