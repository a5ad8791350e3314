"""A replay compares ORM objects by their primary keys. tests/contrib/django has the same for Django."""

import asyncio
from functools import partial

import pytest
from sqlalchemy import create_engine, select
from sqlalchemy.orm import Session

from telha_queue import App, JobState
from telha_queue.errors import JobFailed
from tests.workflows.harness import Run, finish
from tests.workflows.orders import Base, Order, charge, saved

pytestmark = pytest.mark.quick

CALLS = {
    "argument": lambda flow, order: flow.step("charge", charge, order),
    "keyword": lambda flow, order: flow.step("charge", charge, order=order),
    "method": lambda flow, order: flow.step("charge", order.charge),
    "partial": lambda flow, order: flow.step("charge", partial(charge, order)),
    "partial method": lambda flow, order: flow.step("charge", partial(order.charge)),
    "captured": lambda flow, order: flow.step("charge", lambda: charge(order)),
    "default": lambda flow, order: flow.step("charge", lambda each=order: charge(each)),
    "list": lambda flow, order: flow.step("charge", lambda orders: charge(orders[0]), [order, saved(9)]),
}


@pytest.mark.parametrize("later_id", [1, 2])
@pytest.mark.parametrize("style", ["sync", "async", "overlapping"])
@pytest.mark.parametrize("call", CALLS.values(), ids=CALLS)
def test_replay_refuses_the_value_of_another_row(call, style, later_id):
    app, ids = App("unused"), iter([1, later_id])

    def sync_function(flow) -> int:
        receipt = call(flow, saved(next(ids)))
        flow.sleep("pause", 1)
        return receipt

    async def async_function(flow) -> int:
        charging = call(flow, saved(next(ids)))
        receipt = (await asyncio.gather(charging, flow.step("other", int)))[0] if style != "async" else await charging
        await flow.sleep("pause", 1)
        return receipt

    workflow = app.workflow(max_attempts=1)(sync_function if style == "sync" else async_function)
    with app.testing(replay=False):
        handle = workflow.enqueue()
        if later_id == 1:
            assert handle.result(3600) == 1
        else:
            with pytest.raises(JobFailed, match="StepMismatch: step 'charge' is called for another database row"):
                handle.result(3600)


def test_loop_over_a_query_skips_no_row(queue, clock):
    Base.metadata.create_all(engine := create_engine("sqlite://"))

    def flow_function(flow):
        def pay(order):
            order.is_paid = True
            session.commit()

        for order in session.scalars(select(Order).filter_by(is_paid=False)).all():
            flow.step("pay", pay, order)
            flow.sleep("pause", 1)

    with Session(engine) as session:
        session.add_all([Order(), Order()])
        record = finish(Run(queue, flow_function, max_attempts=1), clock)
    engine.dispose()
    assert record.state is JobState.DEAD
    assert "run the query in a step" in record.last_error


@pytest.mark.parametrize(
    ("first", "later"),
    [
        (lambda: saved(1), Order),
        (Order, lambda: saved(1)),
        (lambda: [saved(1), saved(2)], lambda: [saved(2), saved(1)]),
        (lambda: [saved(1), saved(2)], lambda: [saved(1), Order()]),
    ],
    ids=["saved by a step", "saved since", "unordered", "partly saved"],
)
def test_rows_that_may_be_the_same_keep_their_value(queue, clock, first, later):
    inputs = iter([first, later])

    def flow_function(flow):
        value = flow.step("report", lambda _rows: "sent", next(inputs)())
        flow.sleep("pause", 1)
        return value

    finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert run.result() == "sent"


def test_captured_list_of_rows_may_differ(queue, clock):
    orders = []

    def flow_function(flow):
        orders.append(saved(len(orders) + 1))
        count = flow.step("count", lambda: len(orders))
        flow.sleep("pause", 1)
        return count

    finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert run.result() == 1


def test_declared_change_keeps_the_value(queue, clock):
    ids = iter([1, 2])

    def flow_function(flow):
        flow.changed("charge")
        receipt = flow.step("charge", charge, saved(next(ids)))
        flow.sleep("pause", 1)
        return receipt

    finish(run := Run(queue, flow_function, max_attempts=1), clock)
    assert run.result() == 1
