from taskiq_redis import RedisStreamBroker

from bench.tasks import DOCUMENT
from bench.tasks.apps import MAX_CONNECTIONS, SOCKET, handle_async

# By default, the consumer group would skip the tasks that were enqueued before the first worker started.
broker = RedisStreamBroker(f"unix://{SOCKET}", consumer_id="0", max_connection_pool_size=MAX_CONNECTIONS)
work = broker.register_task(handle_async, "work")


def send(number):
    return work.kiq(number, DOCUMENT)
