from typing import Any

from celery import Celery

from bench.batching import LIMIT_SECS
from bench.batching.apps import HAS_RESULT, LOCATION, VARIANT, handle

if LOCATION.startswith("unix:"):
    URL = LOCATION.replace("unix:", "redis+socket:")
else:
    import telha_queue.contrib.celery  # noqa: F401

    URL = f"telha://{LOCATION}"

app = Celery(broker=URL, backend=URL if HAS_RESULT else None)
embed = app.task(handle, acks_late=VARIANT == "acks_late")


async def send(number: int, text: str) -> str:
    return embed.delay(number, text).id


async def read_result(task_id: str) -> Any:
    return app.AsyncResult(task_id).get(LIMIT_SECS)
