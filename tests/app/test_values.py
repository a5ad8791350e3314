"""Values arrive whole as arguments, results, steps, signals and output, also after a deploy has removed a field."""

from collections.abc import Iterable
from dataclasses import make_dataclass
from uuid import UUID

import numpy as np
import pytest

from telha_queue import App, AsyncFlow, Flow, JobState
from telha_queue.config import TRACE_HEADERS
from telha_queue.errors import InvalidType
from telha_queue.testing import run_due

pytestmark = pytest.mark.quick


def test_iterable_passes_through_every_part_of_a_workflow(app):
    def same(numbers: Iterable[int]) -> Iterable[int]:
        return numbers

    child = app.task()(same)

    @app.workflow(output=Iterable[int])
    async def relay(flow: AsyncFlow, numbers: Iterable[int]) -> list:
        signal = await flow.wait("signal", Iterable[int])
        values = [numbers, signal, await flow.step("step", same, numbers)]
        values += await flow.gather("child", [child.spec(numbers)])
        flow.job.emit(numbers)
        return values * 2

    with app.testing():
        run = relay.enqueue(iter([0, 1]))
        run.signal("signal", np.arange(2))
        assert run.result(0) == [[0, 1]] * 8
        assert [item.value for item in run.output()] == [[0, 1]]


def test_started_job_may_use_every_header(app):
    headers, child = dict.fromkeys("abcdefghijklmnop", "x"), app.task("child")(lambda: None)

    @app.workflow
    def parent(flow: Flow) -> UUID:
        return flow.start("keyed", child.options(idempotency_key="k", headers=headers).spec())

    with app.testing():
        stored = child.handle(parent.enqueue().result(0)).record().headers
    # An earlier test may have enabled tracing.
    assert {name: value for name, value in stored.items() if name not in TRACE_HEADERS} == headers


def test_batch_returns_a_matrix(app):
    @app.task(batch=2)
    def embed(text: list[str]) -> list[list[float]]:
        return np.array([[len(each), 0.5] for each in text], "float32")

    with app.testing():
        jobs = [embed.enqueue("a"), embed.enqueue("bc")]
        assert [job.result(0) for job in jobs] == [[1, 0.5], [2, 0.5]]


def test_signal_with_colliding_keys_is_rejected(app):
    waiting = app.workflow("waiting")(lambda flow: flow.wait("go"))
    with app.testing(), pytest.raises(InvalidType, match="two keys"):
        waiting.enqueue().signal("go", {UUID(int=1): 1, str(UUID(int=1)): 2})


@pytest.mark.parametrize("kind", ["plain", "workflow", "batch", "output"])
def test_only_what_a_workflow_stored_tolerates_a_removed_field(kind, caplog):
    received = []

    def deploy(*fields):
        app, model = App("unused"), make_dataclass("Order", [(name, int) for name in fields])

        @app.task
        def plain(order: model) -> None:
            received.append(order.id)

        @app.workflow
        def workflow(flow: Flow, order: model) -> None:
            received.append(order.id)

        @app.task(batch=2)
        def batch(order: list[model]) -> None:
            received.extend(each.id for each in order)

        @app.task(output=str)
        def output(order: model) -> None:
            received.append(order.id)

        release = {"plain": plain, "workflow": workflow, "batch": batch, "output": output}[kind]

        @app.workflow
        def ship(flow: Flow, order: model) -> int:
            flow.defer("release", release.spec(order))
            flow.start("keyed", release.options(idempotency_key="k", delay_secs=1).spec(order))
            flow.sleep("pause", 1)
            return flow.wait("changed", model).id

        return app, ship, release, model

    old, ship, release, model = deploy("id", "coupon")
    with old.testing() as queue:
        run = ship.enqueue(model(7, 0))
        run.signal("changed", model(8, 0))
        queue.run_due()
        direct = release.enqueue(model(9, 0))
        queue.clock.advance(1)
        run_due(queue, deploy("id")[0].tasks)
        assert (run.record().result, received, direct.record().state) == (b"8", [7, 7], JobState.DEAD)
    assert sum("ignores part of" in message and "coupon" in message for message in caplog.messages) == 3
