"""`inspect scheduled` and `inspect query_task` for tasks that wait in the queue."""

from contextlib import ExitStack
from types import SimpleNamespace
from uuid import uuid4

import pytest
from celery import Celery
from celery.worker.control import Panel
from kombu import pools

from telha_queue.contrib.celery import scheduled
from telha_queue.contrib.celery.location import Location
from telha_queue.testing import memory_queue
from tests.contrib.celery import tasks
from tests.contrib.celery.support import run_worker, wait_until


@pytest.fixture
def local(monkeypatch):
    """An app, and a function that returns one worker's reply to a request."""
    with memory_queue() as queue, Celery(broker="telha:///unused", set_as_current=False) as app:
        monkeypatch.setattr(Location, "open", lambda *_: queue)

        def ask(method="scheduled", ticket=None, queues=("celery",), **arguments):
            with app.connection() as connection:
                consumer = app.amqp.TaskConsumer(connection, [app.amqp.queues[name] for name in queues])
                timer = SimpleNamespace(schedule=SimpleNamespace(queue=[]))
                state = SimpleNamespace(app=app, consumer=SimpleNamespace(task_consumer=consumer, timer=timer))
                node = scheduled.Node("worker", state, handlers=Panel.data, mailbox=app.control.mailbox)
                node.reply = lambda *_, **__: None
                return node.dispatch(method, arguments, {"exchange": "", "routing_key": ""}, ticket or str(uuid4()))

        yield app, ask
        pools.reset()


def arguments_in(reply):
    return [entry["request"]["args"][0] for entry in reply]


@pytest.mark.quick
def test_each_request_lists_each_queue_once_in_order_of_eta(local):
    app, ask = local
    for value, queue, countdown in (1, "celery", 200), (2, "celery", 100), (3, "mail", 100), (4, "celery", None):
        app.send_task("echo", [value], queue=queue, countdown=countdown)
    assert arguments_in(ask(ticket="first")) == [2, 1]
    assert arguments_in(ask(ticket="first", queues=["celery", "mail"])) == [3]
    assert arguments_in(ask(ticket="second", queues=["celery", "mail"])) == [2, 3, 1]


@pytest.mark.quick
def test_query_task_finds_a_waiting_task(local):
    app, ask = local
    wanted, _ = (app.send_task("echo", [value], countdown=100) for value in (1, 2))
    [(task_id, (state, request))] = ask("query_task", ids=[wanted.id, "unknown"]).items()
    assert (task_id, state, request["args"]) == (wanted.id, "scheduled", [1])


@pytest.mark.quick
def test_tasks_that_a_worker_would_reject_or_a_reply_cannot_hold_are_omitted(local):
    app, ask = local
    app.send_task("unregistered", [1], countdown=100)
    app.send_task("echo", [2], countdown=100, serializer="pickle")
    app.send_task("echo", ["x" * 500_000], countdown=100)
    app.send_task("echo", [4], countdown=100)
    assert arguments_in(ask()) == [4]


def test_scan_is_bounded(local, monkeypatch):
    app, ask = local
    monkeypatch.setattr(scheduled, "_PAGE_JOBS", 2)
    monkeypatch.setattr(scheduled, "MAX_EXAMINED_JOBS", 4)
    for value in range(6):
        app.send_task("echo", [value], countdown=100)
    assert len(ask()) == 4


def test_two_workers_list_a_task_once(app, broker):
    result = tasks.echo.apply_async([1], countdown=1000)
    with ExitStack() as workers:
        for name in "ab":
            workers.enter_context(run_worker(broker, "--pool=solo", "--without-mingle", f"--hostname={name}@test"))
        wait_until(lambda: len(app.control.ping(limit=2)) == 2)
        replies = app.control.inspect(limit=2, timeout=20).scheduled()
        assert len(replies) == 2
        assert [entry["request"]["id"] for reply in replies.values() for entry in reply] == [result.id]
        for name in replies:
            assert app.control.inspect([name], timeout=20).query_task(result.id)[name][result.id][0] == "scheduled"
