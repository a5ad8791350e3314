from taskiq_redis import RedisStreamBroker

from bench.batching import ASYNC_CONCURRENCY
from bench.batching.apps import LOCATION, handle_async

# By default, the consumer group would skip the tasks that were enqueued before the first worker started.
broker = RedisStreamBroker(LOCATION, consumer_id="0", max_connection_pool_size=2 * ASYNC_CONCURRENCY)
send = broker.register_task(handle_async, "embed").kiq
