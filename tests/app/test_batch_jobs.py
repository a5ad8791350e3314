"""`current_jobs`, through which an `App`'s batch task reports costs."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from telha_queue import App, Scope, current_job, current_jobs
from telha_queue.app import AppTask
from telha_queue.errors import JobError

pytestmark = pytest.mark.quick


def embed(tokens: list[int]) -> list[str]:
    current_jobs().clear()  # the caller owns the list
    for job, count in zip(current_jobs(), tokens, strict=True):
        job.report_cost(count)
    return [str(job.job_id) for job in current_jobs()]


async def embed_async(tokens: list[int]) -> list[str]:
    return embed(tokens)


def check_costs(app: App, task: AppTask[..., str], run: Callable[[], object]) -> None:
    app.queue.set_limit("llm", by="group", cost_rate=(1000, 3600))
    app.queue.enqueue(Scope.named("app"), task.kind, b"malformed")  # is left out of the batch
    handles = [task.options(group=group).enqueue(cost) for group, cost in {"ann": 7, "bob": 0, "eve": 900}.items()]
    run()
    assert [handle.result(0) for handle in handles] == [str(handle.job_id) for handle in handles]
    assert {usage.key: usage.cost for usage in app.queue.limit_usage("llm")} == {"ann": 7, "eve": 900}


@pytest.mark.parametrize("function", [embed, embed_async])
def test_each_job_of_a_batch_reports_its_own_cost(app: App, function) -> None:
    task = app.task(batch=10, cost=500)(function)
    with app.testing() as queue:
        check_costs(app, task, queue.run_due)


def test_a_worker_reports_the_costs_of_a_batch(live_app: App) -> None:
    def run() -> None:
        with live_app.worker() as worker:
            assert worker.wait_idle(30)

    check_costs(live_app, live_app.task(batch=10, cost=500)(embed), run)


def test_a_single_task_has_one_job_and_a_direct_call_none(app: App) -> None:
    @app.task()
    def check() -> bool:
        return current_jobs() == [current_job()]

    with app.testing():
        assert check.enqueue().result(0)
    with pytest.raises(JobError, match="no job is running"):
        check()
