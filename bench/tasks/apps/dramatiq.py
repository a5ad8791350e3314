import dramatiq
from dramatiq.brokers.redis import RedisBroker
from dramatiq.middleware import AsyncIO

from bench.tasks import DOCUMENT
from bench.tasks.apps import IS_ASYNC, MAX_CONNECTIONS, SOCKET, handle, handle_async

broker = RedisBroker(url=f"unix://{SOCKET}?max_connections={MAX_CONNECTIONS}")
if IS_ASYNC:
    broker.add_middleware(AsyncIO())
dramatiq.set_broker(broker)
work = dramatiq.actor(handle_async if IS_ASYNC else handle)


def send(number):
    work.send(number, DOCUMENT)
