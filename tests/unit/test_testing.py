"""The `drain` and `assert_enqueued` helpers of telha_queue.testing."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Outcomes, Queue, Scope
from telha_queue.errors import InvalidType
from telha_queue.testing import assert_enqueued, drain, memory_queue

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


@pytest.fixture
def queue() -> Queue:
    queue = memory_queue()
    for kind in ("embed", "embed:big", "ocr"):
        queue.enqueue(ACME, kind, kind.encode())
    return queue


def test_drain_and_assert_enqueued_filter_by_kind(queue: Queue) -> None:
    assert [job.kind for job in assert_enqueued(queue, kinds="embed:", count=1)] == ["embed:big"]
    assert_enqueued(queue, kinds="embed", count=1)
    assert_enqueued(queue, kinds=("ocr", "embed"), count=2)
    assert [job.kind for job in drain(queue, lambda job: None, kinds="embed")] == ["embed", "embed:big"]
    assert_enqueued(queue, kinds="embed", state=JobState.PENDING, count=0)


def test_assert_enqueued_failure_lists_existing_jobs(queue: Queue) -> None:
    with pytest.raises(AssertionError, match=r"expected at least one job with kinds=tidy, found 0; .* 1 ocr"):
        assert_enqueued(queue, kinds="tidy")


def test_drain_rejects_an_async_handler(queue: Queue) -> None:
    async def handle(job: object) -> None: ...

    with pytest.raises(InvalidType, match="async handler"):
        drain(queue, handle)
    assert_enqueued(queue, state=JobState.PENDING, count=3)


def test_drain_fails_job_when_handler_raises(queue: Queue) -> None:
    done: Outcomes = [*drain(queue, lambda job: 1 / 0, scope=ACME)]
    assert [job.last_error for job in done] == ["ZeroDivisionError: division by zero"] * 3


def test_queue_hides_internal_methods() -> None:
    public = {name for name in dir(Queue) if not name.startswith("_")}
    assert "abandon" not in public
    assert {"ready_ticket", "wait_ready", "wake"} <= public
