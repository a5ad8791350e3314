import asyncio

from bullmq import Queue, Worker

from bench.tasks import DOCUMENT
from bench.tasks.apps import CONCURRENCY, SOCKET, handle_async

OPTIONS = {"connection": f"unix://{SOCKET}"}
queue = Queue("tasks", OPTIONS)


def send(number):
    return queue.add("work", {"number": number, "document": DOCUMENT})


async def serve():
    """BullMQ has no worker command."""
    worker = Worker(
        queue.name, lambda job, _: handle_async(**job.data), {**OPTIONS, "concurrency": CONCURRENCY, "autorun": False}
    )
    await worker.run()


if __name__ == "__main__":
    asyncio.run(serve())
