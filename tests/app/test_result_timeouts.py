"""What a timeout of `result` says."""

from __future__ import annotations

import asyncio

import pytest

from telha_queue import App
from telha_queue.errors import NotEnded, PermissionDenied

pytestmark = pytest.mark.quick


def notes(job) -> str:
    with pytest.raises(NotEnded) as blocking:
        job.result(0)
    with pytest.raises(NotEnded) as awaited:
        asyncio.run(job.result_async(0.001))
    assert len(blocking.value.__notes__) == len(awaited.value.__notes__)
    return "\n".join(awaited.value.__notes__)


def test_timeout_gives_the_reason_and_the_last_error(tmp_path, monkeypatch, request):
    app = App(tmp_path / "jobs")
    request.addfinalizer(app.close)

    @app.task()
    def total() -> None: ...

    job = total.enqueue()
    assert "waiting for a worker" in notes(job)
    lease = app.queue.lease_next(job.scope, worker_id="w1")
    assert "held by worker w1" in notes(job)
    app.queue.fail(lease, "KeyError: 'quantity'")
    assert "attempt 1 failed: KeyError: 'quantity'\nit is waiting until its backoff" in notes(job)

    def deny(*args):
        raise PermissionDenied("no")

    monkeypatch.setattr("telha_queue.render.waiting.waits_of", deny)
    assert notes(job) == "attempt 1 failed: KeyError: 'quantity'"
