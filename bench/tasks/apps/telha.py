from functools import cache
from itertools import islice

from bench.load import FILL_BATCH, SCOPE
from bench.tasks import DOCUMENT
from bench.tasks.apps import IS_ASYNC, handle, handle_async
from telha_queue import Queue
from telha_queue.worker import JSON, task

if IS_ASYNC:

    @task("work", codec=JSON)
    async def work(job, number, document):
        await handle_async(number, document)
else:

    @task("work", codec=JSON)
    def work(job, number, document):
        handle(number, document)


@cache
def queue():
    return Queue.open("queue", shared=True)


def send(number):
    work.enqueue(queue(), SCOPE, number, DOCUMENT)


def send_many(numbers):
    specs = (work.spec(number, DOCUMENT) for number in numbers)
    while batch := list(islice(specs, FILL_BATCH)):
        queue().enqueue_many(SCOPE, batch)
