from celery import Celery

from bench.tasks import DOCUMENT
from bench.tasks.apps import SOCKET, handle

app = Celery(broker=f"redis+socket://{SOCKET}")
work = app.task(handle, acks_late=True)


def send(number):
    work.delay(number, DOCUMENT)
