"""A workflow's replay compares the instances of a model by their primary keys."""

import pytest
from shop.models import Order

from telha_queue import App
from telha_queue.errors import JobFailed


def describe(order) -> str:
    return order.item


@pytest.mark.quick
@pytest.mark.parametrize(("later_pk", "is_same"), [(1, True), (None, True), (2, False)])
def test_step_is_not_replayed_for_another_instance(later_pk, is_same):
    app, orders = App("unused"), iter([Order(pk=1, item="first"), Order(pk=later_pk, item="later")])

    @app.workflow(max_attempts=1)
    def ship(flow) -> str:
        item = flow.step("describe", describe, next(orders))
        flow.sleep("pause", 1)
        return item

    with app.testing(replay=False):
        handle = ship.enqueue()
        if is_same:
            assert handle.result(3600) == "first"
        else:
            with pytest.raises(JobFailed, match="another database row"):
                handle.result(3600)
