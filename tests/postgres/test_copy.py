"""`copy_queue` between a directory and PostgreSQL: what is copied."""

import json
import tracemalloc

import pytest

from telha_queue import JobSpec, JobState, Queue, Unique, connect
from telha_queue.copying import copy_queue, tables
from telha_queue.copying.directory import Family
from telha_queue.engines.postgres.engine import PostgresEngine
from telha_queue.errors import LeaseConflict
from telha_queue.testing import START_US, ManualClock
from tests.compat.stored_budgets import add_budgets, check_budgets
from tests.compat.stored_limits import add_limits, check_limits
from tests.compat.stored_queue import ACME, STORED, contents, lease, start
from tests.postgres.copies import ends as ends
from tests.postgres.copies import open_queue
from tests.postgres.copies import stored as stored


@pytest.mark.quick
def test_a_released_queue_survives_the_round_trip(stored, postgres_url, tmp_path):
    expected = json.loads((STORED / "format_1/contents.json").read_text())
    back = tmp_path / "back"
    report = copy_queue(stored, postgres_url)
    empty = [name for name, rows in report.rows.items() if not rows]
    assert empty == [
        "timed pauses",
        "limits",
        "rate limit starts",
        "recorded costs",
        "limit overrides",
        "weights",
        "stored settings",
    ]
    assert report.jobs == sum(name.startswith("job ") for name in expected)
    assert copy_queue(postgres_url, back).rows == report.rows
    assert (back / "telha.tokens").read_bytes() == (stored / "telha.tokens").read_bytes()
    assert {path.stat().st_mode & 0o077 for path in (back, *back.iterdir())} == {0}

    for location in (stored, postgres_url, back):
        clock = ManualClock(expected["clock"])
        with open_queue(location, clock) as queue:
            assert contents(queue, expected["job running"]) == expected
            assert queue.fsck().found == {}
            cursor = queue.changes().changes[-1].seq
            [running] = queue.list(ACME, state=JobState.LEASED)
            queue.complete(running)
            assert queue.changes(after=cursor).changes[0][:3] == (cursor + 1, ACME, running.job_id)
            assert lease(queue, "proceeding dependent").lease_generation == running.lease_generation > START_US
            assert not queue.enqueue(ACME, "idempotent", bytes(range(256)) * 20, idempotency_key="order 7").is_new
            assert not queue.enqueue(ACME, "unique done", unique=Unique("done")).is_new
            assert lease(queue, "delayed") is None
            clock.advance(secs=7200)
            assert queue.reap_expired().expired == 1
            assert lease(queue, "delayed") is not None


def test_leases_stay_fenced_and_logged_dependencies_stay_settled(ends):
    source, target = ends
    with open_queue(source) as queue:
        stale = start(queue, "work")
        queue.release(stale)
        current = lease(queue, "work")
        parts = queue.enqueue_many(ACME, [JobSpec("part")] * 20)
        total = queue.enqueue(ACME, "total", depends_on=parts)
        for _ in range(19):
            queue.complete(lease(queue, "part"))
        jobs = queue.list()
    copy_queue(source, target)
    with open_queue(target) as queue:
        assert queue.list() == jobs
        assert queue.get(ACME, total.job_id).waits_for == (parts[-1].job_id,)
        with pytest.raises(LeaseConflict):
            queue.complete(stale)
        assert queue.complete(current).lease_generation == 2
        queue.complete(lease(queue, "part"))
        assert lease(queue, "total").job_id == total.job_id
        assert queue.fsck().found == {}


def test_budgets_overrides_and_timed_pauses_stay_in_force(ends):
    source, target = ends
    with open_queue(source) as queue:
        queue.set_limit("purged", kinds="gone", cost_rate=(10, 60))
        queue.enqueue(ACME, "gone", cost=7)
        queue.purge(ACME, [queue.complete(lease(queue, "gone")).job_id])
        add_budgets(queue)
    copy_queue(source, target)
    clock = ManualClock(START_US)
    with open_queue(target, clock) as queue:
        assert [usage.cost for usage in queue.limit_usage("purged")] == [7]
        check_budgets(queue, clock)


def test_limits_starts_and_weights_stay_in_force(ends):
    source, target = ends
    clock = ManualClock(START_US)
    with open_queue(source, clock) as queue:
        add_limits(queue)
    rows = copy_queue(source, target).rows
    assert (rows["limits"], rows["rate limit starts"], rows["weights"]) == (4, 5, 1)
    with open_queue(target, clock) as queue:
        check_limits(queue, clock)
        assert queue.fsck().found == {}


def test_a_queue_without_jobs_keeps_its_clock_and_feed_position(ends):
    source, target = ends
    with open_queue(source, ManualClock(START_US + 10**9)) as queue:
        queue.keep_changes()
        queue.purge(ACME, [queue.complete(start(queue, "work")).job_id])
        queue.keep_changes(0)
    assert copy_queue(source, target).jobs == 0
    with open_queue(target) as queue:
        assert queue.last_seen_us() == START_US + 10**9
        assert queue.keep_changes() == 4
        assert (queue.counts_by_kind(), queue.fsck().found) == ({}, {})


def test_unreleased_dependents_and_unnumbered_changes_are_copied(postgres_url, tmp_path, monkeypatch):
    with monkeypatch.context() as patch, connect(postgres_url) as queue:
        patch.setattr(PostgresEngine, "release_dependents", lambda *_: None)
        queue.keep_changes()
        first = start(queue, "first")
        second = queue.enqueue(ACME, "second", depends_on=[first])
        queue.complete(first)
        assert queue.get(ACME, second.job_id).is_held
    copy_queue(postgres_url, tmp_path / "target")
    with Queue.open(tmp_path / "target") as queue:
        assert [change.kind for change in queue.changes().changes] == ["first", "first", "second", "first", "second"]
        assert lease(queue, "second").job_id == second.job_id


def test_memory_is_bounded_by_the_batch_size(ends):
    source, target = ends
    with open_queue(source) as queue:
        for _ in range(100):
            queue.enqueue_many(ACME, [JobSpec("large", bytes(100_000))] * 10)
    tracemalloc.start()
    try:
        assert copy_queue(source, target).rows["large payloads"] == 1000
        assert tracemalloc.get_traced_memory()[1] < 40 << 20
    finally:
        tracemalloc.stop()


def test_every_table_is_copied_or_deliberately_left_out(postgres, postgres_url, postgres_schema):
    connect(postgres_url).close()
    names = {
        name for (name,) in postgres.execute("SELECT tablename FROM pg_tables WHERE schemaname = %s", [postgres_schema])
    }
    derived = {
        "applied_limit",
        "limit_total",
        "parked_job",
        "arrival",
        "backlog_lock",
        "count_delta",
        "lane",
        "lane_epoch",
        "lane_update",
        "lane_update_v2",
        "lane_v2",
        "lane_watermark",
        "lease_list",
        "scope_head",
        "scope_head_v2",
        "turn",
    }
    of_processes = {"receipt", "reserved_slot", "setting_request", "upgrade_wait", "worker"}
    assert names - {"job", *tables.ROW_TABLES, *tables.SETTING_TABLES} == {"migration", *of_processes, *derived}


@pytest.mark.quick
def test_the_column_families_match_the_store(tmp_path):
    Queue.open(tmp_path / "queue").close()
    options = max((tmp_path / "queue").glob("OPTIONS-*")).read_text()
    names = [line.split('"')[1] for line in options.splitlines() if line.startswith("[CFOptions")]
    assert names == [family.name.lower() for family in Family]
