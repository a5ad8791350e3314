"""Recording and storing the charts' history."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest

from telha_queue import QueueConfig, connect
from telha_queue.errors import PermissionDenied, StorageError
from telha_queue.job import Exact, Failure, JobSpec
from telha_queue.queue import Queue
from telha_queue.render.internal import mark_internal
from telha_queue.scope import Scope
from telha_queue.server.access import OWNER, Permission, Principal
from telha_queue.server.pages import buckets, history
from telha_queue.server.pages.buckets import HOUR_US, PERIODS, Bucket, Kinds, Period, add_to
from telha_queue.server.pages.history import FAMILY, Histories, HistoryRows
from telha_queue.server.session import Session
from telha_queue.server.throughput import ThroughputCounter
from telha_queue.testing import ManualClock, memory_queue

ACME, GLOBEX, INITECH = map(Scope.named, ("acme", "globex", "initech"))
HOUR, DAY, WEEK = PERIODS


@pytest.fixture(autouse=True)
def start_of_bucket(clock: ManualClock) -> None:
    clock.advance(-clock() % WEEK.bucket_us)


def start(queue: Queue) -> Histories:
    """Return the history of a server that has just started."""
    counter = ThroughputCounter()
    counter.watch(queue)
    histories = Histories(Session(queue, OWNER, counter), counter)
    histories.record()
    return histories


def finish(queue: Queue, kind: str, completed: int, failed: int = 0, scope: Scope = ACME) -> None:
    queue.enqueue_many(scope, [JobSpec(kind)] * (completed + failed))
    leases = queue.lease_many(scope, completed + failed, Exact(kind), worker_id="w")
    queue.finish_many(leases[:completed], None, [Failure(lease, "no", retryable=False) for lease in leases[completed:]])


def run(clock: ManualClock, secs: int, *servers: Histories, is_last: bool = False) -> None:
    clock.advance(secs=secs)
    for histories in servers:
        histories.record(is_last=is_last)


def totals(histories: Histories, clock: ManualClock, scope: Scope | None = None, period: Period = HOUR) -> Kinds:
    kinds: Kinds = {}
    for index, bucket in histories.buckets(scope, period, clock()).items():
        for kind, values in bucket.kinds.items() if index in period.indexes(clock()) else ():
            add_to(kinds, kind, values)
    return {kind: values._make(round(value, 1) for value in values) for kind, values in kinds.items()}


def stored_keys(queue: Queue) -> list[bytes]:
    return [key for key, _ in queue.data(FAMILY).scan(limit=1000)]


def test_history_survives_a_restart_and_leaves_a_gap(tmp_path: Path, clock: ManualClock) -> None:
    with Queue.open(tmp_path / "queue", clock=clock) as queue:
        queue.keep_changes()
        first = start(queue)
        finish(queue, "mail", 3, 1)
        queue.enqueue_many(ACME, [JobSpec("sms")] * 2)
        queue.complete_and_lease(queue.lease_next(ACME, worker_id="w"))
        changes = queue.changes()
        with first.recording():
            clock.advance(secs=20)
        assert (queue.changes(), len(queue.fsck().findings)) == (changes, 0)
        finish(queue, "while no server runs", 50)
    clock.advance(secs=280)
    with Queue.open(tmp_path / "queue", clock=clock) as queue:
        second = start(queue)
        finish(queue, "mail", 2)
        run(clock, 10, second)
        for period in PERIODS:
            for scope in (None, ACME):
                assert totals(second, clock, scope, period) == {"mail": (5, 1, 0), "sms": (1, 0, 0)}
        assert [each.covered_us / 1e6 for each in second.buckets(None, HOUR, clock()).values()] == [20, 10]


@pytest.fixture
def postgres_queues(postgres_url: str, clock: ManualClock) -> Iterator[tuple[Queue, Queue]]:
    with connect(postgres_url, clock=clock) as first, connect(postgres_url, clock=clock) as second:
        yield first, second


def test_servers_on_postgres_count_each_job_once(postgres_queues: tuple[Queue, Queue], clock: ManualClock) -> None:
    queue, other = postgres_queues
    finish(queue, "before any server", 9)
    old = start(queue)
    finish(queue, "mail", 4, 1)
    run(clock, 30, old)
    new = start(other)
    for _ in range(5):
        finish(other, "mail", 4, 1)
        run(clock, 30, new, old)
    run(clock, 30, old, is_last=True)
    finish(other, "sms", 2)
    run(clock, 0, new)
    run(clock, 30, new, is_last=True)
    for period in PERIODS:
        assert totals(start(queue), clock, ACME, period)["mail"] == (24, 6, 0)
        assert sum(each.covered_us for each in new.buckets(None, period, clock()).values()) == 240_000_000


def test_postgres_folds_idle_kinds_without_a_spike(postgres_queues: tuple[Queue, Queue], clock: ManualClock) -> None:
    queue, _ = postgres_queues
    finish(queue, "once", 5, 2)
    clock.advance(HOUR_US + 1_000_000)
    histories = start(queue)
    finish(queue, "mail", 1)
    queue._engine.database.run(lambda session: session.execute("SELECT {schema}.tidy_v1()"))
    assert queue._engine.throughput_by_kind() == {ACME.key: (5, 2), ACME.key + b"mail": (1, 0)}
    run(clock, 10, histories)
    assert totals(histories, clock) == {"mail": (1, 0, 0)}


@pytest.mark.quick
def test_waits_by_kind_and_scope(queue: Queue, clock: ManualClock, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(history, "MAX_WAITING_KINDS", 2)
    histories = start(queue)
    for scope, kind, jobs in ((ACME, "rare", 1), (ACME, "mail", 2), (GLOBEX, "sms", 2)):
        queue.enqueue_many(scope, [JobSpec(kind)] * jobs)
        run(clock, 10, histories)
    assert totals(histories, clock, ACME) == {"rare": (0, 0, 30), "mail": (0, 0, 20)}
    assert totals(histories, clock, GLOBEX) == {"sms": (0, 0, 10)}
    assert totals(histories, clock) == {"": (0, 0, 30), "rare": (0, 0, 20), "mail": (0, 0, 20), "sms": (0, 0, 10)}


@pytest.mark.quick
def test_internal_scopes_are_left_out(queue: Queue, clock: ManualClock) -> None:
    mark_internal(queue, GLOBEX)
    histories = start(queue)
    finish(queue, "mail", 1)
    finish(queue, "reply", 4, scope=GLOBEX)
    run(clock, 10, histories)
    assert (totals(histories, clock), histories.rate(None)) == ({"mail": (1, 0, 0)}, 0.1)


def test_rings_are_bounded(queue: Queue, clock: ManualClock) -> None:
    histories = start(queue)
    finish(queue, "first", 1)
    for _ in range(8 * 12):
        run(clock, 600, histories)
        run(clock, 6660, histories)  # too long for one sample
    assert len(stored_keys(queue)) <= sum(period.buckets for period in PERIODS)  # the idle scope is gone too
    assert all(key.startswith(b"q") for key in stored_keys(queue))
    assert totals(histories, clock, None, WEEK) == {}
    assert max(each.covered_us for each in histories.buckets(None, WEEK, clock()).values()) <= 600_000_000


@pytest.mark.quick
def test_kinds_are_bounded_and_failing_ones_kept(queue: Queue, clock: ManualClock) -> None:
    histories = start(queue)
    for number in range(buckets.MAX_KINDS + 5):
        finish(queue, f"kind {number}", 2)
    finish(queue, "rare", 0, 1)
    run(clock, 60, histories)
    kinds = totals(histories, clock)
    assert (len(kinds), kinds["rare"], kinds[""]) == (buckets.MAX_KINDS + 1, (0, 1, 0), (12, 0, 0))


def test_buckets_fit_a_small_payload_limit(clock: ManualClock) -> None:
    with memory_queue(QueueConfig(max_payload_bytes=200), clock=clock) as queue:
        histories = start(queue)
        finish(queue, "a" * 100, 2)
        finish(queue, "b" * 100, 1)
        run(clock, 60, histories)
        assert totals(start(queue), clock) == {"a" * 100: (2, 0, 0), "": (1, 0, 0)}


def test_viewed_scope_displaces_another(queue: Queue, clock: ManualClock, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(history, "MAX_SCOPES", 2)
    histories = start(queue)

    def stored_after_a_minute() -> set[Scope]:
        for jobs, scope in enumerate((INITECH, GLOBEX, ACME), 1):
            finish(queue, "mail", jobs, scope=scope)
        run(clock, 60, histories)
        return {Scope(key[1:33]) for key in stored_keys(queue) if key.startswith(b"s")}

    assert stored_after_a_minute() == {ACME, GLOBEX}
    totals(histories, clock, Scope.named("has no jobs"))
    assert stored_after_a_minute() == {ACME, GLOBEX}
    assert (totals(histories, clock, GLOBEX), totals(histories, clock, INITECH)) == ({"mail": (4, 0, 0)}, {})
    assert stored_after_a_minute() == {GLOBEX, INITECH}
    assert totals(histories, clock) == {"mail": (18, 0, 0)}


@pytest.mark.parametrize("failing", ["write", "write, after it took effect", "read"])
def test_failure_loses_and_doubles_nothing(
    failing: str, queue: Queue, clock: ManualClock, caplog: pytest.LogCaptureFixture
) -> None:
    histories, write = start(queue), HistoryRows.write

    def failing_write(rows: HistoryRows, changes: dict[bytes, bytes | None]) -> None:
        write(rows, {} if failing == "write" else changes)
        raise StorageError("disk is full")

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(HistoryRows, "write", failing_write)
        if failing == "read":
            patch.setattr(ThroughputCounter, "by_kind", Mock(side_effect=StorageError("no connection")))
        for _ in range(3):
            finish(queue, "mail", 2)
            run(clock, 60, histories)
        assert totals(histories, clock) == ({} if failing == "read" else {"mail": (6, 0, 0)})
    run(clock, 60, histories)
    assert totals(start(queue), clock) == {"mail": (6, 0, 0)}
    assert caplog.text.count("cannot record") == 1


@pytest.mark.parametrize("value", [b"", b"\xff", b"{}", b"[1,2,3,[]]", b"[1,2,NaN,{}]", b'[1,2,3,{"\\ud800":[1]}]'])
def test_malformed_rows_are_replaced(value: bytes, queue: Queue, clock: ManualClock) -> None:
    assert Bucket.decode(value) is None
    histories = start(queue)
    finish(queue, "mail", 1)
    run(clock, 60, histories)
    with queue.transaction() as tx:
        for key in (*stored_keys(queue), b"s", b"sshort", b"s" + bytes(32)):
            tx.put(FAMILY, key, value)
    histories = start(queue)
    finish(queue, "sms", 1)
    run(clock, 60, histories)
    assert totals(start(queue), clock, ACME, WEEK) == {"sms": (1, 0, 0)}


def test_rows_require_access_to_all_scopes(queue: Queue) -> None:
    tenant = Session(queue, Principal("tenant", frozenset([ACME]), frozenset(Permission)), ThroughputCounter())
    for prefix in (b"", b"q", b"s" + ACME.key, ACME.key):
        with pytest.raises(PermissionDenied):
            tenant.data(FAMILY).scan(prefix)
    with pytest.raises(PermissionDenied), tenant.transaction() as tx:
        tx.put(FAMILY, b"s" + ACME.key, b"")


def test_samples_do_not_bring_back_the_history_of_an_erased_scope(clock: ManualClock) -> None:
    with memory_queue(clock=clock) as queue:
        histories = start(queue)
        for secs in (60, 10):  # one sample is saved, and one is not
            finish(queue, "mail", 3)
            run(clock, secs, histories)
        assert any(ACME.key in key for key in stored_keys(queue))
        queue.erase(ACME)
        run(clock, 60, histories)
        assert not any(ACME.key in key for key in stored_keys(queue))
