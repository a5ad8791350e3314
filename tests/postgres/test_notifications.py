"""Wakeups between queues that share a schema."""

import threading
import time
from contextlib import ExitStack, closing

import pytest

from telha_queue import Scope, connect
from telha_queue.engines.postgres import notifications, pooler_probe, waits
from telha_queue.engines.postgres.session import OwnedSession
from tests.conftest import TIMEOUT_SECS
from tests.polling import wait_until
from tests.postgres.activity import disconnect
from tests.postgres.servers import PgBouncer

SCOPE = Scope.named("shop")
TIMEOUT_US = TIMEOUT_SECS * 1_000_000


@pytest.fixture(autouse=True)
def no_polling(monkeypatch):
    monkeypatch.setattr(notifications, "POLL_SECS", 3600)
    monkeypatch.setattr(notifications, "_RECONNECT_SECS", 0.01)


def assert_woken(queue, action=lambda: None, topic=notifications.READY):
    """Check that `action` ends a wait. A queue's first wait ends once it is listening."""
    ticket = queue._engine._ticket(topic)
    action()
    queue._engine._wait_for_event(topic, ticket, TIMEOUT_US)
    assert queue._engine._ticket(topic) != ticket


def enqueue_and_close(url):
    with connect(url) as producer:
        producer.enqueue(SCOPE, "k")


@pytest.mark.quick
def test_writes_wake_another_queue_and_closing_leaves_no_thread(postgres, postgres_url):
    threads = set(threading.enumerate())
    with connect(postgres_url) as queue, connect(postgres_url) as other:
        assert_woken(queue, topic=notifications.FINISHED)
        assert_woken(queue, lambda: enqueue_and_close(postgres_url))
        assert_woken(queue, lambda: other.complete(other.lease_next(SCOPE, worker_id="w")), notifications.FINISHED)
        assert_woken(queue, lambda: disconnect(postgres, "query LIKE 'LISTEN%'"))
        assert_woken(queue, lambda: other.enqueue(SCOPE, "k"))
    postgres.wait_until(lambda: set(threading.enumerate()) <= threads)


@pytest.mark.parametrize("notify", [False, True])
def test_application_commit_is_found_by_polling_or_notification(postgres, postgres_url, monkeypatch, notify):
    with connect(postgres_url) as queue, postgres.connect(autocommit=False) as connection:
        assert_woken(queue)
        if not notify:
            monkeypatch.setattr(notifications, "POLL_SECS", 0.01)
            queue.wake()
        queue.using(connection, notify=notify).enqueue(SCOPE, "k")
        assert_woken(queue, connection.commit)


def test_listener_can_bypass_a_pooler(postgres, pgbouncer, postgres_schema):
    url = pgbouncer.url(schema=postgres_schema, listen_host=postgres.directory)
    with connect(url) as queue:
        assert_woken(queue)
        assert_woken(queue, lambda: enqueue_and_close(url))


def test_listener_works_through_a_session_pooler(postgres, postgres_schema):
    with PgBouncer(postgres, pool_size=8, mode="session") as pooler:
        url = pooler.url(schema=postgres_schema)
        with connect(url) as queue:
            assert_woken(queue)
            assert_woken(queue, lambda: enqueue_and_close(url))


@pytest.mark.parametrize(("pool_size", "rotates"), [(1, False), (2, True), (4, False), (4, True)])
def test_transaction_pooler_is_left_without_a_listener(postgres, postgres_schema, pool_size, rotates):
    with PgBouncer(postgres, pool_size, rotates=rotates) as pooler, ExitStack() as stack:
        queue = stack.enter_context(connect(pooler.url(schema=postgres_schema)))
        receiver = queue._engine.database.notifications
        receiver.listen()
        wait_until(lambda: not receiver.can_listen)
        for _ in range(pool_size):  # each open transaction holds another server session
            connection = stack.enter_context(pooler.connect(autocommit=False))
            assert connection.execute("SELECT pg_listening_channels()").fetchall() == []


@pytest.mark.parametrize("is_delivered", [True, False])
def test_probe_trusts_a_connection_only_once_a_notification_arrives(postgres_url, monkeypatch, is_delivered):
    def execute_elsewhere(sql):
        return receiver._execute(sql) if is_delivered or not sql.startswith("NOTIFY") else []

    monkeypatch.setattr(pooler_probe, "_DELIVERY_SECS", TIMEOUT_SECS if is_delivered else 0.01)
    with connect(postgres_url) as queue:
        receiver = queue._engine.database.notifications
        with closing(OwnedSession(receiver._address)) as session:
            assert pooler_probe.can_listen(session, execute_elsewhere) == is_delivered
            assert session.execute("SELECT pg_listening_channels()") == []


def test_hints_and_requests_hide_no_sender_and_malformed_ones_are_ignored(postgres_url):
    key = bytes(8)
    assert notifications._sender_of(sorted(["f" * 16, f"~!{key.hex()}", f"~?{key.hex()}"])) == "f" * 16
    with connect(postgres_url) as queue:
        receiver = queue._engine.database.notifications
        for words in [], ["other", "~", "~!x", "~?y"], ["other", f"~!{key.hex()}"]:
            receiver._deliver(words)
        assert (receiver.hints.wait(0, 0), receiver.hints.is_requested(key)) == ((1, [key]), False)


@pytest.mark.quick
def test_only_a_small_fleet_that_awaits_results_notifies_faster():
    pace, usual_secs = notifications.Pace(), notifications._NOTIFY_INTERVAL_SECS
    pace.note_received(["ready", "web"], 0)
    assert pace.interval_secs(0) == usual_secs
    pace.note_received(["awaited", "ready", "web"], 0)
    assert pace.interval_secs(0) < usual_secs / 10
    assert pace.interval_secs(2) == usual_secs
    for worker in range(20):
        pace.note_received(["finished", str(worker)], 0)
    assert pace.interval_secs(0) == usual_secs
    pace.note_received(["awaited", "ready", "web"], 2)
    assert pace.interval_secs(2) < usual_secs / 10


def test_polling_for_a_new_job_makes_workers_notify_faster(postgres_url, monkeypatch):
    monkeypatch.setattr(notifications, "_RECENT_SECS", 3600)
    with connect(postgres_url) as worker, connect(postgres_url) as producer:
        assert_woken(worker)
        job, pace = worker.enqueue(SCOPE, "k"), worker._engine.database.notifications._pace
        for is_new in (False, True):
            monkeypatch.setattr(waits, "_NEW_JOB_MS", 3_600_000 * is_new)
            producer._engine.finished_among([job.key])
            assert_woken(worker, lambda: producer.enqueue(SCOPE, "k"))
            assert (pace.interval_secs(time.monotonic()) < notifications._NOTIFY_INTERVAL_SECS) == is_new


@pytest.mark.parametrize("has_limit", [False, True])
def test_signal_makes_workers_notify_faster(postgres_url, monkeypatch, has_limit):
    monkeypatch.setattr(notifications, "_RECENT_SECS", 60)
    with connect(postgres_url) as worker, connect(postgres_url) as producer:
        if has_limit:
            worker.set_limit("mail", kinds="mail", running=5)
        assert_woken(worker)
        pace = worker._engine.database.notifications._pace
        assert_woken(worker, lambda: producer.enqueue(SCOPE, "telha.signal"))
        assert pace.interval_secs(time.monotonic()) < notifications._NOTIFY_INTERVAL_SECS
