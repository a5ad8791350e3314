"""The transport, used through kombu without a worker."""

import os
from concurrent.futures import ThreadPoolExecutor

import kombu
import pytest
from celery.contrib.migrate import republish

from telha_queue import JobState
from telha_queue.errors import ConfigError, PayloadTooLarge
from tests.conftest import TIMEOUT_SECS
from tests.contrib.celery.support import CONTROL_SCOPE, SCOPE, wait_until


@pytest.fixture
def connection(broker):
    with kombu.Connection(broker.url) as connection:
        yield connection


def publish(connection, queue, *bodies, **options):
    for body in bodies:
        connection.Producer().publish(body, routing_key=queue, **options)


def consume(connection, *queues, **options):
    """Start a consumer and return the list that its messages are appended to."""
    messages = []
    queues = [kombu.Queue(queue) if isinstance(queue, str) else queue for queue in queues]
    connection.Consumer(queues, on_message=messages.append, **options).consume()
    return messages


def receive(connection, messages, n):
    while len(messages) < n:
        connection.drain_events(timeout=TIMEOUT_SECS)
    return [message.payload for message in messages]


def test_priority_zero_runs_first(connection):
    for priority in (5, 1000, None, 1):
        publish(connection, "q", str(priority), priority=priority)
    assert receive(connection, consume(connection, "q"), 4) == ["None", "1", "5", "1000"]


@pytest.mark.quick
def test_bodies_and_names_survive(connection):
    names = ["a", "a:b", "a%3Ab", "ü\n", "x" * 200 + "1", "x" * 200 + "2"]
    for name in names:
        publish(connection, name, b"\xff\0" + name.encode(), headers={"task": "é\n" * 100, "id": "\0"})
    for name in names:
        assert connection.default_channel.basic_get(name).body == b"\xff\0" + name.encode()
        assert connection.default_channel.basic_get(name) is None


def test_message_migrated_from_another_transport(connection):
    with kombu.Connection("memory://") as source:  # encodes bodies in base64, as the Redis transport does
        publish(source, "migrated", {"n": 1})
        republish(connection.Producer(), source.default_channel.basic_get("migrated", no_ack=True))
    assert receive(connection, consume(connection, "migrated"), 1) == [{"n": 1}]


def test_oversized_message_is_rejected(connection, broker):
    with pytest.raises(PayloadTooLarge):
        publish(connection, "q", "x" * 2**21, retry=True)
    assert broker.queue.list() == []


def test_prefetch_limit_and_ack_from_another_thread(connection, broker):
    publish(connection, "q", 1, 2, 3)
    messages = consume(connection, "q", prefetch_count=2)
    assert receive(connection, messages, 2) == [1, 2]
    with pytest.raises(TimeoutError):
        connection.drain_events(timeout=0)
    assert broker.queue.counts()[JobState.LEASED] == 2
    with ThreadPoolExecutor() as threads:
        threads.submit(messages[1].ack, multiple=True)
        assert receive(connection, messages, 3) == [1, 2, 3]
    assert broker.queue.counts()[JobState.COMPLETED] == 2


def test_backlog_does_not_starve_another_of_many_queues(connection):
    publish(connection, "q0", *["backlog"] * 80)
    publish(connection, "q69", "urgent")
    messages = consume(connection, *(f"q{n}" for n in range(70)), prefetch_count=1)
    while receive(connection, messages, len(messages) + 1)[-1] != "urgent":
        messages[-1].ack()
    assert len(messages) <= 70


def test_idle_consumer_is_woken(connection):
    messages = consume(connection, "q")
    with pytest.raises(TimeoutError):
        connection.drain_events(timeout=0)
    publish(connection, "q", "late")
    assert receive(connection, messages, 1) == ["late"]


@pytest.mark.parametrize("method", ["ack", "reject", "requeue"])
def test_lost_lease_changes_nothing(connection, broker, method):
    publish(connection, "q", 1)
    stale = connection.default_channel.basic_get("q")
    broker.queue.release(*broker.queue.list())
    current = connection.default_channel.basic_get("q")
    getattr(stale, method)()
    [job] = broker.queue.list()
    assert (job.state, job.attempts, current.delivery_info["redelivered"]) == (JobState.LEASED, 0, True)
    current.ack()
    assert broker.queue.counts()[JobState.COMPLETED] == 1


def test_close_releases_without_an_attempt(connection, broker):
    publish(connection, "q", 1)
    message = connection.default_channel.basic_get("q")
    connection.close()
    message.ack()
    assert [(job.state, job.attempts) for job in broker.queue.list()] == [(JobState.PENDING, 0)]


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
@pytest.mark.parametrize("broker", ["directory"], indirect=True)
def test_forked_child_leaves_the_leases_alone(connection, broker):
    publish(connection, "q", 1)
    receive(connection, consume(connection, "q"), 1)
    if not (pid := os.fork()):
        try:
            connection.collect()
            os._exit(0)
        finally:
            os._exit(1)
    assert os.waitpid(pid, 0)[1] == 0
    assert broker.queue.counts()[JobState.LEASED] == 1


def test_foreign_job_is_dead_and_blocks_nothing(connection, broker):
    for payload in (b"\xff", b"[]", b"{}"):
        broker.queue.enqueue(SCOPE, "q:other", payload)
    publish(connection, "q", "valid")
    assert receive(connection, consume(connection, "q"), 1) == ["valid"]
    assert [job.last_error[:34] for job in broker.queue.list(state=JobState.DEAD)] == [
        "the payload is not a kombu message"
    ] * 3


def test_purge_deletes_only_that_queue(connection, broker):
    publish(connection, "q", 1, 2)
    publish(connection, "q2", 3)
    assert connection.default_channel.queue_declare("q").message_count == 2
    assert connection.default_channel.queue_purge("q") == 2
    assert [job.kind for job in broker.queue.list()] == ["q2:message"]


def test_bindings_are_shared_between_connections(connection, broker):
    topic = kombu.Exchange("logs", "topic")
    errors = kombu.Queue("errors", topic, "*.error")(connection)
    errors.declare()
    with kombu.Connection(broker.url) as other:
        publish(other, "db.error", 1, exchange="logs")
        publish(other, "db.info", 2, exchange="logs")
        errors.unbind_from(topic, "*.error")
        publish(other, "db.error", 3, exchange="logs")
    assert [job.kind for job in broker.queue.list()] == ["errors:message"]


def test_headers_exchange_is_rejected(connection):
    with pytest.raises(ConfigError, match="unsupported type 'headers'"):
        kombu.Queue("q", kombu.Exchange("by-header", "headers"))(connection).declare()


def test_control_messages_leave_nothing_behind(connection, broker):
    mailbox = kombu.Queue("node.pidbox", kombu.Exchange("pidbox", "fanout"), auto_delete=True)
    messages = []
    with connection.Consumer([mailbox], on_message=messages.append, no_ack=True):
        publish(connection, "", "ping", exchange="pidbox")
        receive(connection, messages, 1)
    publish(connection, "", "nobody listens", exchange="pidbox")
    assert broker.queue.counts(CONTROL_SCOPE)[JobState.PENDING] == 0
    consume(connection, mailbox, no_ack=True)
    wait_until(lambda: not broker.queue.list())
