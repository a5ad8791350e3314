import asyncio

from bullmq import Queue, Worker

from bench.batching.apps import CONCURRENCY, LOCATION, handle_async

OPTIONS = {"connection": LOCATION}
queue = Queue("tasks", OPTIONS)


async def send(number: int, text: str) -> None:
    await queue.add("embed", {"number": number, "text": text})


async def serve() -> None:
    """BullMQ has no worker command."""
    worker = Worker(
        queue.name, lambda job, _: handle_async(**job.data), {**OPTIONS, "concurrency": CONCURRENCY, "autorun": False}
    )
    await worker.run()


if __name__ == "__main__":
    asyncio.run(serve())
