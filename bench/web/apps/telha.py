from bench.tasks import DOCUMENT
from bench.web import CALLERS, LIMIT_SECS
from bench.web.apps import LOCATION
from telha_queue import App, JobState

app = App(LOCATION)


@app.task()
async def echo(number: int, document: str) -> int:
    return number


scoped = [echo.options(scope=f"tenant-{caller}") for caller in range(CALLERS)]


async def connect():
    """The first call opens the queue."""


def send(number):
    return echo.enqueue_async(number, DOCUMENT)


def send_scoped(number):
    return scoped[number].enqueue_async(number, DOCUMENT)


def send_blocking(number):
    echo.enqueue(number, DOCUMENT)


async def round_trip(number):
    job = await send(number)
    return await job.result_async(LIMIT_SECS)


async def count_waiting():
    return app.queue.counts()[JobState.PENDING]
