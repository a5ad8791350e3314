"""run_due: sequential execution and simulated worker crashes."""

from __future__ import annotations

import asyncio

import pytest

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.testing import WorkerLost, memory_queue, run_due
from telha_queue.worker import Job, task

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@task("split")
def split(job: Job) -> None:
    for _ in range(3):
        part.enqueue(job.queue, job.scope)


@task("part")
async def part(job: Job) -> None:
    job.checkpoint(b"half")


def test_run_due_runs_jobs_in_order_including_follow_ups(queue):
    split.enqueue(queue, ACME)
    done = run_due(queue, [split, part])
    assert [(job.kind, job.state) for job in done] == [
        ("split", JobState.COMPLETED), *[("part", JobState.COMPLETED)] * 3,
    ]  # fmt: skip
    assert run_due(queue, [split, part]) == []


def test_run_due_skips_kinds_without_task(queue):
    part.enqueue(queue, ACME)
    assert run_due(queue, [split]) == []
    assert queue.counts()[JobState.PENDING] == 1


def test_run_due_retries_after_backoff(queue, clock):
    @task("x", max_attempts=2)
    def x(job: Job) -> None:
        raise ValueError(job.attempt)

    job = x.enqueue(queue, ACME)
    [failed] = run_due(queue, [x])
    assert (failed.state, failed.attempts) == (JobState.PENDING, 1)
    assert run_due(queue, [x]) == []
    clock.advance(secs=10)
    [dead] = run_due(queue, [x])
    assert (dead.job_id, dead.state) == (job.job_id, JobState.DEAD)


@pytest.mark.parametrize(
    ("point", "call_count", "completed", "leased"), [("leased", 1, 1, 1), ("handled", 2, 1, 1), ("settled", 2, 2, 0)]
)
def test_run_due_simulates_crash_at_named_point(queue, clock, point, call_count, completed, leased):
    calls = []

    @task("x")
    def x(job: Job) -> None:
        calls.append(job.attempt)

    jobs = [x.enqueue(queue, ACME) for _ in range(3)]
    with pytest.raises(WorkerLost, match=point):
        run_due(queue, [x], lost_at=point, lost_after=1)
    assert len(calls) == call_count
    counts = queue.counts()
    assert (counts[JobState.COMPLETED], counts[JobState.LEASED]) == (completed, leased)
    clock.advance(secs=300)
    assert queue.reap_expired().reclaimed == leased
    clock.advance(secs=10)
    run_due(queue, [x])
    after = [queue.get(ACME, job.job_id) for job in jobs]
    assert [job.state for job in after] == [JobState.COMPLETED] * 3
    assert sum(job.crashes for job in after) == leased


def test_run_due_rejects_unknown_crash_point(queue):
    with pytest.raises(ConfigError, match="leased, handled, settled"):
        run_due(queue, [split], lost_at="nowhere")


def test_failed_task_group_fails_only_its_attempt():
    @task("pages")
    async def pages(job):
        async def page():
            raise ValueError("page 7 is torn")

        async with asyncio.TaskGroup() as group:
            group.create_task(page())

    queue = memory_queue()
    pages.enqueue(queue, Scope.SYSTEM)
    [job] = run_due(queue, [pages])
    assert "ValueError: page 7 is torn" in job.last_error
