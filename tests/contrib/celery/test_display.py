"""What the monitors make of the jobs that Celery really publishes."""

import kombu
import pytest

from telha_queue.facade.framework_tasks import listed_task
from telha_queue.render.internal import without_internal
from tests.contrib.celery.support import CONTROL_SCOPE, SCOPE

pytestmark = pytest.mark.quick


def test_tasks_are_described_and_events_are_internal(app, broker):
    result = app.send_task("shop.total", ([3, 4],), {"tax": 0.2}, serializer="pickle")
    app.send_task("shop.pay", ("4111",), {"cvc": 123}, argsrepr="(<card>,)", kwargsrepr="{}")
    with app.connection() as connection:
        kombu.Queue("celeryev.1", kombu.Exchange("celeryev"), "all", auto_delete=True)(connection).declare()
        connection.Producer().publish("event", exchange="celeryev", routing_key="all")
    assert CONTROL_SCOPE in broker.queue.scopes()
    assert without_internal(broker.queue).scopes() == [SCOPE]
    total, pay = map(listed_task, without_internal(broker.queue).list())
    assert (total.id, total.call, pay.call) == (result.id, "shop.total([3, 4], tax=0.2)", "shop.pay(<card>)")


def test_rescheduled_task_is_not_held_until_its_eta(app, broker):
    app.send_task("shop.total", countdown=3600)
    broker.queue.reschedule(SCOPE, broker.queue.list(SCOPE)[0].job_id, delay_secs=0)
    with app.connection() as connection:
        assert connection.default_channel.basic_get("celery", no_ack=True).headers["eta"] is None
