"""Revocations and broadcasts outlast busy and absent workers."""

from uuid import uuid4

import kombu
import pytest
from celery.worker import state
from kombu.common import Broadcast

from telha_queue import JobState, Queue
from telha_queue.contrib.celery import revocations
from telha_queue.contrib.celery.bindings import Bindings, Sweeper
from tests.contrib.celery.support import SCOPE

DAY_SECS = 86_400


@pytest.fixture
def advance(monkeypatch):
    """Return a function that moves this process's queue clock forward."""

    def advance(secs):
        now_us = Queue.now_us
        monkeypatch.setattr(Queue, "now_us", lambda queue: now_us(queue) + secs * 1_000_000)

    return advance


def discarded(app):
    """Receive every due task, without reading control messages, and return whether a worker would discard each."""
    with app.connection_for_read() as connection:
        messages = iter(lambda: connection.default_channel.basic_get("celery", no_ack=True), None)
        return [message.headers["id"] in state.revoked for message in messages]


def test_revocation_applies_without_its_broadcast(app, monkeypatch):
    monkeypatch.setattr(revocations, "_STALE_US", 0)
    by_id = app.send_task("add")
    app.send_task("add")
    app.send_task("add", stamped_headers=["order"], order=[7, 8])
    app.send_task("add", stamped_headers=["order"], order=9)
    app.control.revoke(by_id.id)
    app.control.revoke_by_stamped_headers({"order": 8})
    assert discarded(app) == [True, False, True, False]


@pytest.mark.quick
def test_step_is_revoked_before_it_is_published(app, monkeypatch):
    monkeypatch.setattr(revocations, "_CLOCK_SKEW_US", 0)
    task_id = str(uuid4())
    app.control.revoke(task_id)
    app.send_task("add", task_id=task_id, parent_id="previous")
    assert discarded(app) == [True]


def test_revocation_outlives_a_distant_eta(app, broker, advance):
    early, late = str(uuid4()), str(uuid4())
    app.control.revoke(early)
    for task_id in (early, late, None):
        app.send_task("add", task_id=task_id, countdown=365 * DAY_SECS)
    app.control.revoke(late)
    for job in broker.queue.list(SCOPE):
        broker.queue.reschedule(SCOPE, job.job_id, delay_secs=0)
    advance(366 * DAY_SECS)
    assert discarded(app) == [True, True, False]


def test_broadcast_lives_as_long_as_its_queue(broker, advance, monkeypatch):
    monkeypatch.setattr("telha_queue.contrib.celery.bindings.TRANSIENT_SECS", 0)
    with kombu.Connection(broker.url) as connection:
        broadcast = Broadcast("reload")(connection)
        broadcast.declare()
        connection.Producer().publish("transient", exchange="reload")
        connection.Producer().publish("durable", routing_key="unbound")
        sweeper = Sweeper(broker.queue, SCOPE, Bindings(broker.queue, connection.transport.options))
        sweeper.run()
        assert [job.expires_at for job in broker.queue.list(SCOPE, state=JobState.PENDING)] == [None, None]
        advance(601)  # nothing has renewed the binding
        sweeper.run()
        assert [job.kind for job in broker.queue.list(SCOPE)] == ["unbound:message"]
