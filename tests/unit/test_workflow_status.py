"""The status of a workflow that all views share: what it says, and how much it reads."""

from __future__ import annotations

import json
from collections.abc import Iterator

import pytest

from telha_queue import Queue
from telha_queue.data import Data
from telha_queue.errors import InvalidArgument, PermissionDenied
from telha_queue.model.workflow_rows import Rows
from telha_queue.render import workflows
from telha_queue.render.text import timestamp
from telha_queue.testing import ManualClock, memory_queue
from telha_queue.workflows import Step, retry_from
from telha_queue.workflows.status import read_children, read_status, read_value
from telha_queue.workflows.steps import encode_step
from tests.sample_workflow import ACME, Ingest, hostile_workflow, long_workflow, put_rows


@pytest.fixture
def queue(clock: ManualClock) -> Iterator[Queue]:
    with memory_queue(clock=clock) as queue:
        yield queue


@pytest.fixture
def reads(monkeypatch: pytest.MonkeyPatch) -> list[int]:
    """The number of rows or jobs that each read has returned."""
    counts: list[int] = []

    def counted(method):
        def read(*args, **kwargs):
            result = method(*args, **kwargs)
            counts.append(len(result) if isinstance(result, list) else 1)
            return result

        return read

    for owner, name in ((Data, "get"), (Data, "scan"), (Queue, "get_by_idempotency_keys")):
        monkeypatch.setattr(owner, name, counted(getattr(owner, name)))
    return counts


def summary(run: Ingest) -> tuple[str, bool, list[str]]:
    status = read_status(run.queue, run.job)
    return status.activity, status.is_suspended, [step.state for step in status.steps]


def test_status_follows_a_workflow_to_its_end(queue, clock):
    run, done = Ingest(queue, clock), ["completed"]
    assert read_status(queue, run.job) is None
    assert summary(run.run(has_children=False)) == ("waits for 3 of 3 children", True, [*done, "waiting"])
    queue.complete(queue.lease_next(ACME, "embed", worker_id="w"), result=b"0")
    assert summary(run)[0] == "waits for 2 of 3 children"
    run.run()
    until = timestamp(queue.now_us() + 86_400_000_000)
    assert summary(run) == (f"waits for signal approved, until {until}, in 1 d", True, [*done * 2, "waiting"])
    clock.advance(86_400)
    assert summary(run)[:2] == ("will resume at step 3 (approved)", False)
    assert summary(run.run())[0] == f"sleeps until {timestamp(queue.now_us() + 3_600_000_000)}, in 1 h"
    clock.advance(3600)
    assert summary(run.run()) == ("failed at step 5 (publish)", False, [*done * 2, "timed out", *done, "failed"])
    clock.advance(50)
    assert [step.duration_us / 1e6 for step in read_status(queue, run.job).steps] == [2, 1, 86_400, 3600, 4]
    retry_from(queue, ACME, run.job_id, 3)
    assert summary(run) == ("will resume at step 3", False, done * 2 + ["discarded"] * 3)
    run.publish_error = None
    assert summary(run.finish()) == ("", False, done * 5)
    assert read_value(queue, run.job, 5) == b'"v2"'


@pytest.mark.quick
def test_running_workflow_is_past_its_last_stored_step(queue):
    long_workflow(queue, 2)
    lease = queue.lease_next(ACME, worker_id="w")
    assert read_status(queue, lease, 1, 1).activity == "is running past step 2 (s2)"
    assert read_status(queue, queue.fail(lease, "no", retryable=False)).activity == "stopped past step 2 (s2)"


@pytest.mark.quick
def test_step_that_failed_in_an_earlier_attempt_is_not_blamed(queue, clock):
    run = Ingest(queue, clock).finish()
    assert summary(run)[0] == "failed at step 5 (publish)"
    queue.retry(ACME, run.job_id)
    queue.fail(queue.lease_next(ACME, "ingest", worker_id="w"), "StepMismatch", retryable=False)
    assert summary(run)[0].startswith("stopped past step 4")


@pytest.mark.quick
def test_backoff_and_cancellation_are_not_shown_as_a_wait(queue, clock):
    run = Ingest(queue, clock).run()
    queue.reschedule(ACME, run.job_id, delay_secs=0)
    assert queue.fail(queue.lease_next(ACME, "ingest", worker_id="w"), "StepMismatch").not_before > queue.now_us()
    assert summary(run)[:2] == ("will resume at step 3 (approved)", False)
    clock.advance(0.25)
    queue.cancel(ACME, run.job_id)
    clock.advance(100)
    assert summary(run) == ("stopped at step 3 (approved)", False, ["completed", "completed", "stopped"])
    assert read_status(queue, run.job).open_step.duration_us == 250_000


@pytest.mark.quick
def test_children_are_listed_dead_and_unfinished_first(queue, clock):
    run = Ingest(queue, clock, pages=5).run(has_children=False)
    purged, completed, _, dead = queue.lease_many(ACME, 4, "embed", worker_id="w")
    queue.complete_many([purged, completed])
    queue.purge(ACME, [purged.job_id])
    queue.fail(dead, "no", retryable=False)
    status = read_status(queue, run.job)
    assert status.activity == "waits for 2 of 5 children; 1 dead"
    listed = [(child.position, child.state) for child in status.children.rows]
    assert listed == [(3, "dead"), (2, "leased"), (4, "pending"), (1, "completed"), (0, "purged")]
    page = read_children(queue, run.job, 2, 1, 2)
    assert (workflows.children_summary(page), page.next) == ("1 leased, 1 completed at positions 1 to 2 of 5", 3)
    assert read_children(queue, run.job, 2, 3, 2).next is None
    for number in (0, 3, 2**40):
        with pytest.raises(InvalidArgument, match=f"has no step {number}"):
            read_children(queue, run.job, number)


def test_only_unconsumed_signals_are_listed(queue, clock):
    run = Ingest(queue, clock).signal("approved").signal("note", {"a": 1})
    status = read_status(queue, run.job)
    [signal] = status.signals
    assert (signal.name, signal.value.preview(), status.has_more_signals) == ("note", '{"a":1}', False)
    assert signal.sent_at == queue.now_us()
    for _ in range(20):
        run.signal("note")
    status = read_status(queue, run.job)
    assert (len(status.signals), status.has_more_signals) == (20, True)


@pytest.mark.parametrize("count", [1, 3, 4, 5, 20, 21, 26])
@pytest.mark.parametrize("has_open_step", [False, True])
def test_pages_cover_each_step_once(queue, count, has_open_step):
    job = long_workflow(queue, count - has_open_step)
    if has_open_step:
        put_rows(queue, [(Rows(queue, ACME, job.job_id).open_step, encode_step(Step(count, "sleep", "z", 1, until=2)))])
    numbers, start = [], 1
    while start is not None:
        status = read_status(queue, job, start, 4)
        numbers, start = numbers + [step.number for step in status.steps], status.next_step
    assert numbers == [*range(1, count + 1)]
    assert [step.number for step in read_status(queue, job).steps] == numbers[-25:]
    assert read_status(queue, job, count + 1).steps == []


@pytest.mark.quick
def test_ordinary_job_costs_one_read(queue, reads):
    assert read_status(queue, queue.enqueue(ACME, "mail")) is None
    assert reads == [0]


def test_reads_are_bounded_for_many_steps_and_children(queue, reads):
    long_workflow(queue, 10_000)
    job = queue.release(queue.lease_next(ACME, worker_id="w"), delay_secs=60)
    gather = Step(10_001, "gather", "all", 1, children=100_000, enqueued=100_000, completed=70_000, generation=1)
    put_rows(queue, [(Rows(queue, ACME, job.job_id).open_step, encode_step(gather))])
    status = read_status(queue, job)
    assert (status.last_step, status.activity) == (10_001, "waits for 30,000 of 100,000 children")
    assert sum(reads) < 260


@pytest.mark.quick
def test_large_values_are_not_kept(queue):
    job = long_workflow(queue, 20, b"1" * 1_000_000)  # more than one scan returns
    steps = read_status(queue, job).steps
    assert [step.value.size_bytes for step in steps] == [1_000_000] * 20
    assert max(len(step.value.head) for step in steps) < 100_000


@pytest.mark.quick
def test_malformed_rows_are_reported_in_place(queue):
    job = hostile_workflow(queue)
    status = read_status(queue, job)
    assert [step.number for step in status.steps if step.state == "unreadable"] == [2, 3]
    assert len(json.dumps(workflows.as_json(status), ensure_ascii=False).encode()) < 8000
    put_rows(queue, [(Rows(queue, ACME, job.job_id).open_step, b"{}")])
    assert read_status(queue, job).steps[-1][:2] == (5, "unreadable")


@pytest.mark.quick
def test_rows_that_cannot_be_read_leave_an_ordinary_job(queue, monkeypatch):
    def refuse(*args, **kwargs):
        raise PermissionDenied("the token cannot read")

    job = long_workflow(queue, 1)
    monkeypatch.setattr(Data, "scan", refuse)
    assert read_status(queue, job) is None
