"""Workflows declared on an App, and their handles. tests/workflows/ covers the flows themselves."""

from __future__ import annotations

from itertools import pairwise

import pytest

from telha_queue import App, AsyncFlow, Flow, QueueConfig, current_job
from telha_queue.app import Workflow
from telha_queue.errors import JobFailed, NotEnded
from telha_queue.worker import Permanent
from tests.polling import TIMEOUT_SECS, wait_until


def split(path: str) -> list[str]:
    return path.split(".")


def publish(vectors: list[list[float]]) -> int:
    return int(sum(map(sum, vectors)))


def declare_ingest(app: App) -> Workflow[[str], int]:
    @app.task()
    def embed(page: str) -> list[float]:
        return [len(page)]

    @app.workflow()
    def ingest(flow: Flow, path: str) -> int:
        pages = flow.step("split", split, path)  # stored, and skipped on a retry
        vectors = flow.gather("embed", [embed.spec(page) for page in pages])
        if flow.wait("approved", timeout_secs=86_400) is None:  # holds no worker
            return 0
        flow.sleep("embargo", 3600)
        return flow.step("publish", publish, vectors)

    return ingest


def test_worker_runs_a_workflow_up_to_its_sleep(live_app: App) -> None:
    run = declare_ingest(live_app).enqueue("q3.pdf")
    run.signal("approved", True)
    with live_app.worker():
        wait_until(lambda: [step.name for step in run.steps()] == ["split", "embed", "approved", "embargo"])


def test_sleeps_and_timeouts_pass_without_waiting(app: App) -> None:
    ingest = declare_ingest(app)
    with app.testing():
        run, ignored = ingest.enqueue("q3.pdf"), ingest.enqueue("q4.pdf")
        ingest.handle(run.job_id).signal("approved", True)
        with pytest.raises(NotEnded):
            run.result(timeout_secs=60)
        assert run.result(timeout_secs=3540) == 5
        assert ignored.result(timeout_secs=86_400) == 0


def test_async_workflow_receives_a_repeated_signal_once(live_app: App) -> None:
    @live_app.workflow("votes")
    async def count(flow: AsyncFlow, *, voters: int) -> list[object]:
        return [current_job().kind] + [await flow.wait("vote") for _ in range(voters)]

    run = count.enqueue(voters=2)
    for voter in "ada", "ada", "bob":
        run.signal("vote", voter, idempotency_key=voter)
    with live_app.worker():
        assert sorted(run.result(TIMEOUT_SECS)) == ["ada", "bob", "votes"]


@pytest.mark.quick
@pytest.mark.parametrize(("from_step", "repeated"), [(None, ["b"]), ("a", ["a", "b"]), (1, ["a", "b"])])
def test_retry_resumes_at_the_failed_or_an_earlier_step(app: App, from_step, repeated: list[str]) -> None:
    calls = []

    def work(name: str) -> None:
        calls.append(name)
        if calls == ["a", "b"]:
            raise Permanent

    @app.workflow()
    def part(flow: Flow, name: str) -> None:
        flow.step(name, work, name)

    @app.workflow()
    def both(flow: Flow) -> None:
        part(flow, "a")
        part(flow, name="b")

    with app.testing():
        run = both.enqueue()
        with pytest.raises(JobFailed):
            run.result(0)
        run.retry(from_step)
        assert run.result(0) is None
    assert calls[2:] == repeated


def test_backoff_counts_from_the_last_stored_step(app: App) -> None:
    times_us = []

    @app.task()
    def flaky() -> None:
        times_us.append(app.queue.now_us())
        if len(times_us) % 3:
            raise OSError

    @app.workflow(backoff_base_secs=1, backoff_factor=2, max_attempts=3)
    def run(flow: Flow) -> None:
        flow.step("first", flaky)
        flow.step("second", flaky)

    with app.testing():
        run.enqueue().result(3600)
    assert [(after - before) / 1e6 for before, after in pairwise(times_us)] == [1, 2, 0, 1, 2]


@pytest.mark.parametrize(("limit_mib", "value_mib"), [(1, 1), (32, 16)], ids=["payload limit", "transaction limit"])
def test_value_beyond_either_size_limit_is_invalid(limit_mib: int, value_mib: int) -> None:
    app = App("unused", config=QueueConfig(max_payload_bytes=limit_mib << 20))
    large = app.workflow("large")(lambda flow: len(flow.step("fill", lambda: "x" * (value_mib << 20))))
    with app.testing(), pytest.raises(JobFailed, match="the value of step 'fill' cannot be stored"):
        large.enqueue().result(0)
