"""A finished step is not lost, and an accepted signal is delivered."""

import pytest

from telha_queue import JobState
from telha_queue.errors import InvalidArgument, PayloadTooLarge, StorageError
from telha_queue.tasks import job as job_module
from telha_queue.workflows.signal_values import MAX_DEPTH
from tests.workflows.harness import Calls, Run

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("is_async", [False, True])
def test_step_is_written_once_the_disk_has_room(queue, monkeypatch, is_async):
    errors, calls, write_rows = [StorageError("the disk is full")] * 3, Calls(), job_module.Job._write_rows

    def write_or_fail(job, rows, **options):
        if errors:
            raise errors.pop()
        write_rows(job, rows, **options)

    async def async_workflow(flow):
        return await flow.step("charge", calls, "ann")

    monkeypatch.setattr(job_module.Job, "_write_rows", write_or_fail)
    monkeypatch.setattr(job_module, "_RETRY_PAUSE_SECS", 0)
    run = Run(queue, async_workflow if is_async else lambda flow: flow.step("charge", calls, "ann"), max_attempts=1)
    assert (run.result(), calls, errors) == ("ann", ["ann"], [])


def nested(depth):
    return 1 if depth == 0 else [nested(depth - 1)]


@pytest.mark.parametrize("value", [nested(MAX_DEPTH + 1), "\ud800", [{"\ud800": 1}]], ids=["deep", "text", "key"])
def test_signal_that_cannot_be_decoded_is_refused(queue, value):
    run = Run(queue, lambda flow: flow.wait("event"))
    with pytest.raises(InvalidArgument, match="signal 'event'"):
        run.signal("event", value)
    run.signal("event", nested(MAX_DEPTH))
    assert run.result() == nested(MAX_DEPTH)


def test_largest_accepted_signal_is_received(queue):
    names = [f"{number:0200}" for number in range(32)]
    run = Run(queue, lambda flow: len(flow.wait_any("w" * 200, names, timeout_secs=60)[1]))
    assert run.run().state is JobState.PENDING
    for size in range(queue.config.max_payload_bytes - 300, 0, -50):
        try:
            run.signal(names[0], "x" * size)
        except PayloadTooLarge:
            continue
        break
    assert run.result() == size > queue.config.max_payload_bytes - 1000
