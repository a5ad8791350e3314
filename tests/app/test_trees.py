"""What an application sees of a tree of workflows, and what children inherit."""

import asyncio

import pytest

from telha_queue import App, AsyncFlow, Flow, JobState, current_job
from telha_queue.config import MAX_HEADERS
from telha_queue.worker import Permanent

pytestmark = pytest.mark.quick


def test_handle_lists_counts_and_repairs_children(monkeypatch):
    monkeypatch.setattr("telha_queue.queue.MAX_SCANNED_JOBS", 2)
    app, broken = App("unused"), {3, 8}

    @app.task
    def page(number: int) -> int:
        if number in broken:
            raise Permanent("bad deploy")
        return number

    @app.workflow
    async def document(flow: AsyncFlow) -> int:
        return sum(await flow.gather("pages", [page.spec(number) for number in range(10)]))

    with app.testing() as queue:
        run = document.enqueue()
        queue.advance(secs=1)
        counts, dead = run.counts(), run.children(state=JobState.DEAD)
        assert (counts.total, counts.by_state[JobState.DEAD], len(dead.jobs), dead.after) == (10, 2, 2, None)
        assert asyncio.run(run.counts_async("pages")) == counts
        first = asyncio.run(run.children_async("pages", limit=7))
        assert (len(first.jobs), len(run.children(after=first.after).jobs)) == (7, 3)
        broken.clear()
        for job in dead.jobs:
            queue.retry(job.scope, job.job_id)
        assert run.result(timeout_secs=60) == 45


def test_children_inherit_priority_and_headers_unless_they_set_their_own():
    app, seen = App("unused"), {}
    full = {str(number): "x" for number in range(MAX_HEADERS - 1)}

    def record(name: str) -> None:
        seen[name] = current_job().record.priority, dict(current_job().headers)

    plain, declared = app.task("plain")(record), app.task("declared", priority=128)(record)

    @app.workflow
    def upload(flow: Flow) -> None:
        own, crowded = plain.options(priority=128, headers={"request": "own"}), plain.options(headers=full)
        flow.gather("pages", [plain.spec("plain"), declared.spec("declared"), own.spec("own"), crowded.spec("crowded")])
        flow.start("index", plain.spec("started"))

    inherited = {"request": "r7", "user": "ann"}
    with app.testing() as queue:
        upload.options(priority=1, headers=inherited | {"telha-tick": "1", "traceparent": "00"}).enqueue()
        queue.advance(secs=1)
    assert seen == {
        "plain": (1, inherited),
        "declared": (128, inherited),
        "own": (128, {"request": "own", "user": "ann"}),
        "crowded": (1, full | {"request": "r7"}),
        "started": (128, {}),
    }
