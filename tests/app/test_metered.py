"""Costs, `Throttled` and debouncing in an `App`."""

from __future__ import annotations

import pytest

from telha_queue import App, AsyncFlow, Flow, Unique, current_job
from telha_queue.worker import Throttled

pytestmark = pytest.mark.quick


def test_tasks_and_children_have_their_cost(app: App) -> None:
    @app.task(cost=500)
    def embed() -> int:
        return current_job().cost

    @app.workflow(cost=0)
    def index(flow: Flow) -> list[int]:
        return [current_job().cost, *flow.gather("embed", [embed.spec(), embed.options(cost=1).spec()])]

    with app.testing():
        assert [embed.enqueue().result(1), embed.options(cost=7).enqueue().result(1)] == [500, 7]
        assert index.enqueue().result(1) == [0, 500, 1]


def test_testing_moves_the_clock_past_budgets_and_cooldowns(app: App) -> None:
    calls = []

    @app.task(cost=600, max_attempts=1)
    def embed() -> None:
        calls.append((queue.now_us() - start_us) / 1e6)
        if len(calls) == 1:
            current_job().report_cost(0)
            raise Throttled(delay_secs=20)

    with app.testing() as queue:
        start_us = queue.now_us()
        queue.set_limit("llm", cost_rate=(1000, 60))
        for handle in [embed.enqueue(), embed.enqueue()]:
            handle.result(3600)
    assert calls == [0, 20, 80]


def test_throttled_step_runs_again_without_using_an_attempt(app: App) -> None:
    calls = []

    def call(name: str) -> str:
        calls.append(name)
        if name == "second" and len(calls) < 4:
            raise Throttled
        return name

    async def call_async(name: str) -> str:
        return call(name)

    @app.workflow(max_attempts=1)
    def plain(flow: Flow) -> list[str]:
        return [flow.step("first", call, "first"), flow.step("second", call, "second")]

    @app.workflow(max_attempts=1)
    async def awaiting(flow: AsyncFlow) -> list[str]:
        return [await flow.step("first", call_async, "first"), await flow.step("second", call_async, "second")]

    for workflow in (plain, awaiting):
        calls.clear()
        with app.testing() as queue:
            handle = workflow.enqueue()
            queue.run_due()
            assert [(pause.kind, pause.actor) for pause in queue.paused()] == [(workflow.kind, "throttled")]
            assert handle.result(60) == ["first", "second"]
        assert calls == ["first", "second", "second", "second"]


def test_debounced_task_runs_once_with_the_last_arguments(app: App) -> None:
    calls = []

    @app.task()
    def reindex(version: int) -> None:
        calls.append((version, current_job().cost, (queue.now_us() - start_us) / 1e6))

    with app.testing() as queue:
        start_us = queue.now_us()
        for version in (1, 2, 3):
            reindex.options(unique=Unique.debounce("site", 60), delay_secs=10, cost=version).enqueue(version)
            queue.advance(5)
        queue.advance(60)
    assert calls == [(3, 3, 20)]
