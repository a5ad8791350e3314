from huey import RedisHuey

from bench.tasks import DOCUMENT
from bench.tasks.apps import SOCKET, handle

huey = RedisHuey("tasks", url=f"unix://{SOCKET}", results=False)
work = huey.task()(handle)


def send(number):
    work(number, DOCUMENT)
