"""Mistakes in a workflow are found early, and `testing(replay=True)` finds what differs on resumption."""

import itertools
from collections.abc import Callable
from dataclasses import dataclass, make_dataclass
from typing import TypeVar

import pytest
from pydantic import BaseModel

from telha_queue import App, AsyncFlow, Flow
from telha_queue.errors import JobFailed
from telha_queue.testing import run_due

pytestmark = pytest.mark.quick

T = TypeVar("T", bound=BaseModel)


class Invoice(BaseModel):
    total: int


@dataclass
class Callback:
    function: Callable[[], None]


@pytest.fixture
def app():
    app = App("unused")
    with app.testing(replay=True):
        yield app


@pytest.mark.parametrize(
    ("body", "message"),
    [
        (lambda flow, count: flow.step("a", int, count), "step 'a' has a different input"),
        (lambda flow, count: flow.step(f"a{count}", int), "its stored step 1 is step 'a0'"),
        (
            lambda flow, count: flow.step("a", int) + count,
            "returned, but once resumed it did so with a different value",
        ),
        (
            lambda flow, count: [flow.step("a", int), flow.step("b", int, min(count, 1))],
            "reached step 'b', but once resumed",
        ),
    ],
)
def test_difference_fails_the_test(app, body, message):
    counts = itertools.count()
    app.workflow("varies")(lambda flow: body(flow, next(counts))).enqueue()
    with pytest.raises(JobFailed, match=message):
        app.queue.run_due()


def test_deterministic_workflow_is_resumed_after_every_step(app):
    runs, calls = [], []

    @app.workflow()
    async def bill(flow: AsyncFlow, names: set[str]) -> set[str]:
        runs.append(len(calls))
        for step in [flow.step("bill", calls.append, name) for name in sorted(names)[:1]]:
            await step
        await flow.step("bill", calls.append, "".join(names))
        return names

    assert (bill.enqueue({*"abcde"}).result(0), runs, calls) == ({*"abcde"}, [0, 1, 2], ["a", "abcde"])


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("goes_on", [False, True])
def test_step_that_is_never_awaited_ends_the_workflow(app, caplog, goes_on):
    calls = []

    @app.workflow()
    async def order(flow: Flow) -> None:
        flow.step("charge", calls.append, "charge")
        if goes_on:
            await flow.step("ship", calls.append, "ship")

    assert "is annotated with Flow, but receives AsyncFlow" in caplog.text
    with pytest.raises(JobFailed, match="step 'charge' was never awaited"):
        order.enqueue().result(0)
    assert calls == []


def test_generic_step_has_the_type_that_it_is_given(app):
    def extract(model: type[T], total: int) -> list[T]:
        return [model(total=total)]

    assert app.workflow("read")(lambda flow: flow.step("a", extract, Invoice, 7)[0].total).enqueue().result(0) == 7


@pytest.mark.parametrize("annotation", [T, BaseModel, Callback, type[int]])
def test_type_that_cannot_be_stored_is_reported_before_the_step_runs(app, annotation):
    def pay() -> annotation:
        raise AssertionError("the step has run")

    with pytest.raises(JobFailed, match="the value of step 'pay' cannot be stored: JSON cannot restore"):
        app.workflow("order")(lambda flow: flow.step("pay", pay)).enqueue().result(0)


def test_stored_values_tolerate_a_removed_field():
    def release(*fields):
        app, model = App("unused"), make_dataclass("Order", [(name, int) for name in fields])

        def same(order: model) -> model:
            return order

        child = app.task()(same)

        @app.workflow()
        def deliver(flow: Flow, order: model) -> int:
            values = [flow.step("a", same, order), *flow.gather("b", [child.spec(order)]), flow.wait("c", model)]
            flow.sleep("pause", 1)
            return sum(each.size for each in values)

        return app, deliver, model

    old, deliver, model = release("size", "unused")
    with old.testing() as queue:
        run = deliver.enqueue(model(1, 2))
        run.signal("c", model(1, 2))
        queue.run_due()
        queue.clock.advance(1)
        new_run = deliver.enqueue(model(1, 2))
        run_due(queue, release("size")[0].tasks)
        assert (run.record().result, new_run.record().dead_reason) == (b"3", "not_retryable")
