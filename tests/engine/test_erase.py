"""`Queue.erase` removes one scope and leaves the others alone."""

from itertools import count
from types import SimpleNamespace

import pytest

from telha_queue import JobSpec, JobState, Scope, Unique, erasing
from telha_queue.data import STEPS_FAMILY
from telha_queue.engines.interface import NewJob
from telha_queue.errors import InvalidArgument, JobNotFound, LeaseConflict, StorageError, TooBusy
from telha_queue.model.postponed_rows import FAMILIES
from telha_queue.render.internal import INTERNAL_SCOPES_FAMILY
from telha_queue.reports import EraseReport
from telha_queue.schedules import set_schedule

pytestmark = pytest.mark.quick

ACME, GLOBEX = Scope.named("acme"), Scope.named("globex")
FULL = EraseReport(jobs=6, running=1, schedules=1, archived=1, settings=4)
EMPTY = EraseReport(0, 0, 0, 0, 0)
ROW_STARTS = {**dict.fromkeys((*FAMILIES, STEPS_FAMILY, INTERNAL_SCOPES_FAMILY), b""), "telha.history": b"s"}


@pytest.fixture(autouse=True)
def no_worker_to_wait_for(monkeypatch):
    monkeypatch.setattr(erasing, "NOTICE_SECS", 0)


def fill(queue, scope):
    """Give a scope something of every kind. Returns its lease."""
    queue.enqueue_many(scope, [JobSpec("x", bytes(5000), idempotency_key=f"key {n}") for n in range(4)])
    archived, completed, dead, lease = queue.lease_many(scope, 4, worker_id="w")
    queue.complete(archived, result=bytes(5000))
    queue.archive(scope, [archived.job_id])
    queue.complete(completed)
    queue.enqueue(scope, "blocked", depends_on=[dead.job_id])
    queue.fail(dead, "error", retryable=False)
    queue.enqueue(scope, "later", delay_secs=3600, unique=Unique("daily", until=86_400))
    set_schedule(queue, scope, "hourly", JobSpec("report"), every_secs=3600)
    queue.pause(scope, "later")
    queue.set_weight(scope, 3)
    queue.set_limit(f"own {scope.name}", scope=scope, running=9)
    queue.set_limit("shared", by="group", running=9)
    queue.set_limit_override("shared", scope=scope, group="g", running=1)
    with queue.transaction() as transaction:
        for family, start in ROW_STARTS.items():
            transaction.put(family, start + scope.key + lease.job_id.bytes, b"row")
    return lease


def rows_of(queue, scope):
    return [row for family, start in ROW_STARTS.items() for row in queue.data(family).scan(start + scope.key)]


def assert_only_acme_is_erased(queue):
    assert (queue.erase(ACME, dry_run=True), queue.erase(GLOBEX, dry_run=True)) == (EMPTY, FULL)
    assert (len(rows_of(queue, ACME)), len(rows_of(queue, GLOBEX))) == (0, len(ROW_STARTS))
    assert (queue.scopes(), [pause.scope for pause in queue.paused()]) == ([GLOBEX], [GLOBEX])
    assert [queue.known_scope(Scope(scope.key)).name for scope in (ACME, GLOBEX)] == [None, "globex"]
    assert [limit.name for limit in queue.limits()] == ["own globex", "shared"]
    assert queue.fsck().is_clean


def test_erase_removes_everything_of_one_scope(queue, rows):
    fill(queue, ACME)
    fill(queue, GLOBEX)
    before = rows(queue)
    assert queue.erase(ACME, dry_run=True) == FULL
    assert rows(queue) == before
    assert queue.erase(ACME) == FULL
    assert_only_acme_is_erased(queue)
    assert queue.erase(ACME) == EMPTY


def test_erased_scope_starts_afresh(queue):
    fill(queue, ACME)
    queue.erase(ACME)
    assert queue.enqueue(ACME, "other", idempotency_key="key 0", unique=Unique("daily")).is_new
    assert [scope.name for scope in queue.scopes()] == ["acme"]
    assert queue.lease_next(ACME, worker_id="w") is not None


def test_running_job_cannot_write_afterwards(queue):
    def save_step():
        with queue.transaction() as transaction:
            transaction.extend(lease)
            transaction.put(STEPS_FAMILY, ACME.key + lease.job_id.bytes, b"step")

    lease = fill(queue, ACME)
    queue.erase(ACME)
    for write in (
        save_step,
        lambda: queue.checkpoint(lease, b"state", durable=True),
        lambda: queue.complete(lease, result=b"result", late="accept_if_unclaimed"),
        lambda: queue.complete(lease, then=[JobSpec("next")]),
        lambda: queue.fail(lease, "error"),
    ):
        with pytest.raises((JobNotFound, LeaseConflict)):
            write()
    assert (queue.scopes(), rows_of(queue, ACME)) == ([], [])


@pytest.mark.parametrize("step", ["_delete_jobs", "_delete_rows", "_delete_settings"])
def test_interrupted_erase_is_finished_by_the_next(queue, monkeypatch, step):
    def fail(_erasure):
        raise StorageError("the disk has failed")

    fill(queue, ACME)
    fill(queue, GLOBEX)
    with monkeypatch.context() as patch:
        patch.setattr(erasing.Erasure, step, fail)
        with pytest.raises(StorageError):
            queue.erase(ACME)
    assert (ACME, None) in [(pause.scope, pause.kind) for pause in queue.paused()]
    assert queue.erase(ACME).settings == FULL.settings
    assert_only_acme_is_erased(queue)


def test_more_than_a_page_of_jobs_in_a_chain(queue, monkeypatch):
    monkeypatch.setattr(erasing, "_PAGE_ROWS", 2)
    job = queue.enqueue(ACME, "x")
    for priority in range(2 * erasing.MAX_PASSES):
        job = queue.enqueue(ACME, "x", priority=priority, depends_on=[job.job_id])
    assert queue.erase(ACME).jobs == 2 * erasing.MAX_PASSES + 1
    assert queue.scopes() == []


@pytest.mark.parametrize("arrivals", [2, erasing.MAX_PASSES])
def test_jobs_that_arrive_meanwhile(queue, monkeypatch, arrivals):
    passes, delete_rows = count(), erasing.Erasure._delete_rows

    def produce(erasure):
        if next(passes) < arrivals:
            erasure._engine.enqueue(ACME.key, NewJob("x", b"", 128, None, None, None), erasure._now_us())
        delete_rows(erasure)

    monkeypatch.setattr(erasing.Erasure, "_delete_rows", produce)
    if arrivals < erasing.MAX_PASSES:
        queue.erase(ACME)
    else:
        with pytest.raises(TooBusy, match="stop the programs that enqueue"):
            queue.erase(ACME)
    assert queue.counts(ACME)[JobState.PENDING] == (arrivals == erasing.MAX_PASSES)


def test_erase_needs_one_scope(queue, assert_rejected):
    queue.enqueue(ACME, "x")
    for scope, dry_run in (None, False), ("acme", False), (ACME, "no"):
        with assert_rejected(queue, InvalidArgument):
            queue.erase(scope, dry_run=dry_run)


@pytest.mark.parametrize("cause", ["running", "just cancelled", "interrupted", "none"])
def test_erase_waits_for_handlers_that_may_trust_their_leases(queue, monkeypatch, cause):
    waits = []
    monkeypatch.setattr(erasing, "NOTICE_SECS", 600)
    monkeypatch.setattr(erasing, "time", SimpleNamespace(monotonic=lambda: 1.0, sleep=waits.append))
    job = queue.enqueue(ACME, "x")
    if cause in ("running", "just cancelled"):
        queue.lease_next(ACME, worker_id="w")
    if cause == "just cancelled":
        queue.cancel(ACME, job.job_id)
    if cause == "interrupted":
        queue.pause(ACME, actor=erasing.ACTOR)
    queue.erase(ACME)
    assert max(waits) == (0 if cause == "none" else 600)
