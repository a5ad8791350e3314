"""`current_job()` in the backend's tasks."""

from uuid import UUID

import pytest
from shop import ledger
from shop.models import Order
from shop.tasks import OutOfStock

from telha_queue.contrib.django import TaskAborted
from telha_queue.contrib.django.framework import signals
from tests.contrib.django.test_backend import finish, on_postgres
from tests.contrib.django.test_isolated_queue import django_tests

PLACED = {"placed": [1]}
each_task = pytest.mark.parametrize("task", [ledger.place, ledger.place_async], ids=["sync", "async"])


@pytest.fixture
def finished():
    """The status and the value of each `task_finished`."""
    events = []

    def record(task_result, **_):
        events.append((task_result.status, task_result.return_value if task_result.status == "SUCCESSFUL" else None))

    signals.task_finished.connect(record)
    yield events
    signals.task_finished.disconnect(record)


@on_postgres
@each_task
def test_rows_and_result_commit_together(location, database, configure, finished, task):
    backend = configure(**location)
    cases = {"commit": PLACED, "commit inside": PLACED, "raise after": PLACED, "no value": None, "raw": "not JSON"}
    results = [finish(backend, task.enqueue(how)) for how in cases]
    assert [(result.status, result.return_value) for result in results] == finished
    assert finished == [("SUCCESSFUL", value) for value in cases.values()]
    assert sorted(order.item for order in Order.objects.all()) == sorted(cases)
    job = backend.queue.get(backend.scope, UUID(results[0].id))
    assert (job.progress, job.progress_text) == (0.5, "priced")


@on_postgres
@each_task
def test_rollback_is_not_reported_as_success(location, database, configure, finished, task):
    backend = configure(**location, MAX_ATTEMPTS=1)
    results = [finish(backend, task.enqueue(how)) for how in ("raise inside", "roll back")]
    assert [[error.exception_class for error in result.errors] for result in results] == [[OutOfStock], [TaskAborted]]
    assert [result.status for result in results] == ["FAILED", "FAILED"]
    assert (finished, Order.objects.count()) == ([("FAILED", None)], 0)


@pytest.mark.quick
@each_task
def test_isolated_queue_ignores_the_connection(location, database, configure, task):
    with django_tests():
        backend = configure(**location, ISOLATE_TESTS=True)
        assert finish(backend, task.enqueue("commit")).return_value == PLACED


def test_receiver_cannot_change_the_stored_result(location, configure):
    def forget(**_):
        ledger.BASKET.clear()

    ledger.BASKET[:] = [1, 2]
    backend = configure(**location)
    signals.task_finished.connect(forget)
    try:
        assert (finish(backend, ledger.basket.enqueue()).return_value, ledger.BASKET) == ([1, 2], [])
    finally:
        signals.task_finished.disconnect(forget)
