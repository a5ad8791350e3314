"""Completed control jobs are purged, and the keys of signals outlive them."""

import pytest

from telha_queue import JobSpec, JobState
from telha_queue.config import SIGNAL_KIND, WAKE_KIND
from telha_queue.data import STEPS_FAMILY
from telha_queue.errors import IdempotencyConflict
from telha_queue.model.workflow_rows import Rows
from telha_queue.worker import task
from telha_queue.workflows import retention
from telha_queue.workflows.control import deliver, wake
from tests.workflows.harness import ACME, Run

pytestmark = pytest.mark.quick


@pytest.fixture(autouse=True)
def eager_sweeps(monkeypatch):
    for name, value in ("JOBS_PER_SWEEP", 1), ("KEPT_JOBS", 0), ("_PAGE_JOBS", 4), ("_cursors", {}):
        monkeypatch.setattr(retention, name, value)


def sweep(run, clock, secs=600):
    run.run()
    clock.advance(secs)
    run.queue.reap_expired()
    run.queue.enqueue_many(ACME, [wake.spec(str(run.job_id)) for _ in range(8)])
    run.run()


def twice(flow):
    return [flow.wait("go"), flow.wait("go")]


def test_only_old_completed_control_jobs_are_purged(queue, clock, monkeypatch):
    monkeypatch.setattr(retention, "KEPT_JOBS", 2)
    queue.enqueue_many(ACME, [JobSpec("urgent", priority=0) for _ in range(5)])
    run, dead = Run(queue, twice, task("urgent")(id)), deliver.enqueue(queue, ACME, "nobody", "go", 1)
    for _ in range(5):
        run.signal("other")
    for secs, signals in (599, 5), (1, 2):
        sweep(run, clock, secs)
        counts = [queue.counts(ACME, kind)[JobState.COMPLETED] for kind in ("urgent", SIGNAL_KIND, WAKE_KIND)]
        assert (counts[:2], counts[2] < 9) == ([5, signals], True)
    assert queue.get(ACME, dead.job_id).state is JobState.DEAD


def test_configured_retention_keeps_signals_for_a_restore(make_queue, clock):
    run = Run(queue := make_queue(purge_after_secs=86_400), twice)
    signal = run.signal("go")
    sweep(run, clock)
    assert queue.get(ACME, signal.job_id).state is JobState.COMPLETED


def test_retention_of_completed_jobs_leaves_signals_to_the_sweep(make_queue, clock):
    run = Run(queue := make_queue(purge_completed_after_secs=1), twice)
    run.signal("go")
    for secs, signals in (599, 1), (1, 0):
        sweep(run, clock, secs)
        assert queue.counts(ACME, SIGNAL_KIND)[JobState.COMPLETED] == signals


@pytest.mark.parametrize("archive_secs", [0, 60])
def test_key_lasts_until_the_workflow_is_purged(make_queue, clock, archive_secs):
    run = Run(queue := make_queue(archive_after_secs=archive_secs), twice)
    first = run.signal("go", 1, idempotency_key="key")
    sweep(run, clock)
    assert queue.get_by_idempotency_key(ACME, first.idempotency_key) is None
    with pytest.raises(IdempotencyConflict, match=str(first.job_id)):
        run.signal("go", 2, idempotency_key="key")
    run.signal("go", 1, idempotency_key="key")
    clock.advance(1)
    run.signal("go", 3)
    assert run.result() == [1, 3]
    sweep(run, clock)
    run.signal("go", 1, idempotency_key="key")
    run.run()
    queue.purge(ACME, [run.job_id])
    sweep(Run(queue, id), clock)
    assert (queue.counts(ACME)[JobState.DEAD], queue.data(STEPS_FAMILY).scan()) == (0, [])


def test_key_still_expires(make_queue, clock):
    run = Run(make_queue(idempotency_secs=60), twice)
    for value in 1, 2:
        run.signal("go", value, idempotency_key="key")
        sweep(run, clock)
    assert run.result() == [1, 2]


def test_restart_deletes_expired_receipts(make_queue, clock):
    run = Run(make_queue(idempotency_secs=60), lambda flow: flow.wait("go") and flow.restart(JobSpec("flow", b"{}")))
    for key in "ab":
        clock.advance(660)
        last = run.signal("go", idempotency_key=key)
        run.run()
    rows = Rows(run.queue, ACME, run.job_id)
    assert [key for key, _ in rows.scan(rows.receipts)] == [rows.receipt(last.idempotency_key)]


def test_sweep_keeps_up_with_other_urgent_jobs(queue, clock):
    run = Run(queue, id, task("urgent")(id))
    for _ in range(3):
        queue.enqueue_many(ACME, [*(JobSpec("urgent", priority=0) for _ in range(9)), wake.spec(str(run.job_id))])
        run.run()
        clock.advance(1)
    assert queue.counts(ACME, WAKE_KIND)[JobState.COMPLETED] == 1


def test_key_of_a_signal_that_release_0_2_delivered_is_kept(queue, clock):
    run, send = Run(queue, twice), deliver.options(idempotency_key="key").enqueue
    send(queue, ACME, str(run.job_id), "go", 1)
    run.run(tasks=[task(SIGNAL_KIND)(id)])
    sweep(run, clock)
    other = send(queue, ACME, str(run.job_id), "go", 2)
    run.run()
    assert "different kind or payload" in queue.get(ACME, other.job_id).last_error
