"""A workflow's replay compares the instances of a model by their primary keys."""

import pytest
from shop.models import Order

from telha_queue import App
from telha_queue.errors import JobFailed


def loaded(pk, item):
    return Order.from_db("default", ["id", "item"], [pk, item])


def describe(order) -> str:
    return order.item


@pytest.mark.quick
@pytest.mark.parametrize(
    ("later", "is_same"),
    [(loaded(1, "later"), True), (Order(pk=2, item="not saved"), True), (loaded(2, "later"), False)],
)
def test_step_is_not_replayed_for_another_instance(later, is_same):
    app, orders = App("unused"), iter([loaded(1, "first"), later])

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
