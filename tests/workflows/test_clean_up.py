"""Deadlines hold, and deferred jobs wait, while cancelled handlers are still running."""

import asyncio
import threading

import pytest

from telha_queue import Flow, JobState, current_job
from telha_queue.config import WAKE_KIND
from telha_queue.errors import BacklogFull
from telha_queue.worker import Worker
from telha_queue.worker.leasing import cancellations
from telha_queue.workflows import CONTROL_TASKS
from tests.app.conftest import app as app
from tests.app.conftest import live_app as live_app
from tests.app.conftest import served_directory as served_directory
from tests.polling import TIMEOUT_SECS, wait_until


@pytest.fixture(autouse=True)
def quick_cancellations(monkeypatch):
    monkeypatch.setattr(cancellations, "INTERVAL_SECS", 0.02)
    monkeypatch.setattr(cancellations, "MIN_RUN_SECS", 0)


def is_barrier_waiting(queue):
    wake_jobs = queue.list(state=JobState.PENDING, kinds=WAKE_KIND)
    return any("telha-barrier" in job.headers and job.events[-1].transition == "released" for job in wake_jobs)


@pytest.mark.parametrize("ending", ["step", "gather", "first", "nested", "restart", "outlasted"])
def test_deferred_job_waits_for_cancelled_handlers(live_app, ending):
    calls, began, may_return = [], threading.Event(), threading.Event()

    @live_app.task
    def create() -> None:
        began.set()
        may_return.wait(TIMEOUT_SECS)
        calls.append("create")

    @live_app.task
    def rival() -> None:
        began.wait(TIMEOUT_SECS)

    @live_app.task
    def delete() -> None:
        calls.append("delete")

    @live_app.workflow
    def inner(flow: Flow) -> None:
        flow.gather("create", [create.spec()])

    @live_app.workflow
    def build(flow: Flow, ending: str) -> None:
        flow.defer("delete", delete.spec())
        if ending in ("step", "outlasted"):
            flow.step("create", create)
        elif ending in ("gather", "nested"):
            flow.gather("create", [(create if ending == "gather" else inner).spec()])
        elif ending:
            flow.first("create", [create.spec(), rival.spec()])
            if ending == "restart":
                flow.restart(build.spec(""))

    with live_app.worker(lease_ttl_secs=1 if ending == "outlasted" else None) as worker:
        run = build.enqueue(ending)
        assert began.wait(TIMEOUT_SECS)
        if ending not in ("first", "restart"):
            run.cancel()
        wait_until(lambda: calls or (ending != "outlasted" and is_barrier_waiting(live_app.queue)))
        may_return.set()
        assert worker.wait_idle(TIMEOUT_SECS)
    assert calls == (["delete", "create"] if ending == "outlasted" else ["create", "delete"])


@pytest.mark.quick
def test_inline_run_reports_its_stop(app):
    calls = []

    @app.task
    def delete() -> None:
        calls.append("delete")

    @app.workflow
    def build(flow: Flow) -> None:
        flow.defer("delete", delete.spec())
        app.queue.cancel(flow.job.scope, flow.job.job_id)

    with app.testing() as inline:
        build.enqueue()
        inline.run_due()
    assert calls == ["delete"]


@pytest.mark.parametrize("on_cancel", ["notify", "interrupt"])
def test_deadline_holds_when_children_fill_every_slot(live_app, on_cancel):
    running, peaks = set(), []

    @live_app.task(on_cancel=on_cancel)
    async def quote(shop: int) -> None:
        running.add(shop)
        peaks.append(len(running))
        try:
            await (current_job().lost if on_cancel == "notify" else asyncio.Event().wait())
        finally:
            running.discard(shop)

    @live_app.workflow
    def compare(flow: Flow) -> list[str]:
        peaks.append(len(running) + 1)
        quotes = flow.gather("quotes", [quote.spec(shop) for shop in range(4)], partial=True, timeout_secs=0.5)
        return [each.dead_reason for each in quotes]

    with live_app.worker(concurrency=2):
        assert compare.enqueue().result(TIMEOUT_SECS) == ["deadline"] * 4
    assert max(peaks) <= 2


def test_woken_workflow_has_waited_since_it_woke(live_app):
    @live_app.workflow
    def publish(flow: Flow) -> None:
        flow.wait("approved")

    run, queue = publish.enqueue(), live_app.queue
    with live_app.worker() as worker:
        assert worker.wait_idle(TIMEOUT_SECS)
    released_at = run.record().events[-1].at
    run.signal("approved")
    with Worker(queue, tasks=CONTROL_TASKS) as worker:
        assert worker.wait_idle(TIMEOUT_SECS)
    assert queue.oldest_ready(None) > released_at


@pytest.mark.parametrize(("kinds", "places"), [(None, 4), ("review", 3)])
def test_deferred_jobs_share_one_barrier_which_a_limit_with_kinds_omits(app, kinds, places):
    tidy = app.task("review.tidy")(lambda: None)

    @app.workflow("review.run")
    def review(flow: Flow) -> None:
        flow.defer("files", tidy.spec())
        flow.defer("rows", tidy.spec())
        flow.sleep("pause", 60)

    with app.testing() as queue:
        queue.set_limit("backlog", by="scope", kinds=kinds, waiting=5 * places)
        for _ in range(5):
            review.enqueue()
            queue.run_due()
        with pytest.raises(BacklogFull):
            review.enqueue()
