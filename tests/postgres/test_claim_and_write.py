"""Round trips, receipts, locks, clocks and corrupt rows in the PostgreSQL engine's two main statements."""

from functools import partial
from unittest.mock import patch

import pytest

from telha_queue import JobState
from telha_queue.engines.interface import unfenced
from telha_queue.engines.postgres import base, leasing
from telha_queue.engines.postgres.rows import ROW_COLUMNS, LeaseCache, read_row
from telha_queue.engines.postgres.write import Write
from telha_queue.engines.rules import settings
from telha_queue.errors import CorruptRecord, LeaseConflict, StorageError
from telha_queue.model.transitions import Command, Operation
from tests.postgres.engines import NOW, SCOPE, TTL, enqueue, ids_of, lease, open_engine, token_of

HOUR = 3_600_000_000


@pytest.fixture
def engine(postgres_url):
    with open_engine(postgres_url) as engine:
        yield engine


def counts(engine):
    by_state = engine.counts(None, None)
    return tuple(by_state[JobState[name]] for name in ("PENDING", "LEASED", "COMPLETED", "DEAD"))


def run_three_jobs(engine):
    jobs = enqueue(engine, 3)
    [first] = lease(engine)
    engine.update(token_of(first), Command(Operation.EXTEND), NOW)
    second = engine.complete_and_lease(token_of(first), None, TTL, NOW)
    engine.complete(token_of(second), False, b"r" * 5000, NOW)
    assert ids_of([first, second]) == ids_of(jobs[:2])


def test_each_hot_operation_is_one_statement(engine, monkeypatch):
    monkeypatch.setattr(settings, "REFRESH_SECS", 1000)
    engine.settings(True)
    with patch.object(engine.database, "run", wraps=engine.database.run) as run:
        run_three_jobs(engine)
    assert run.call_count == 5


def test_a_statement_that_is_sent_twice_is_applied_once(engine):
    start, write = engine.keep_changes(100), engine.database.write

    def twice(*arguments, **options):
        first = write(*arguments, **options)
        assert write(*arguments, **options) == first
        return first

    with patch.object(engine.database, "write", twice):
        run_three_jobs(engine)
    assert counts(engine) == (1, 0, 2, 0)
    transitions = [change.transition for change in engine.changes(None, start, 100).changes]
    assert transitions == ["enqueued"] * 3 + ["leased", "completed"] * 2


def test_a_repeated_claim_does_not_return_a_later_lease(engine):
    enqueue(engine, 2)
    with patch.object(leasing, "statement", wraps=leasing.statement) as write:
        moved, kept = lease(engine, 2)
    engine.update(token_of(moved), Command(Operation.RELEASE, delay_us=0), NOW + 1)
    lease(engine, now=NOW + 2)
    assert [row[0] for row in engine.database.write(*write.call_args.args)] == ids_of([kept])


def test_an_idle_poll_writes_nothing(engine):
    enqueue(engine, not_before=NOW + 1)
    database = engine.database
    polled = database.transaction(lambda: (lease(engine), database.read("SELECT txid_current_if_assigned()")))
    assert polled == ([], [(None,)])


def test_a_lease_looks_past_any_number_of_locked_jobs(engine, postgres):
    ids = ids_of(enqueue(engine, 20, "a") + enqueue(engine, 20, "b"))
    with postgres.connect(autocommit=False) as other:
        other.execute(engine.database.sql("SELECT FROM {schema}.job WHERE id = ANY (%s) FOR UPDATE"), [ids[1:37]])
        assert ids_of(lease(engine, 3)) == [ids[0], *ids[37:39]]
    assert ids_of(lease(engine)) == [ids[1]]


def test_overlapping_filters_lease_each_job_once(engine):
    jobs = enqueue(engine, 2, "mail.send") + enqueue(engine, 2, "mail.read")
    kinds = (("mail.send", True), ("mail.", False), ("mail.s", False), ("mail.", False))
    assert ids_of(lease(engine, 4, kinds)) == ids_of(jobs)


def test_a_stale_cached_row_is_read_again(engine, postgres_url):
    enqueue(engine, 3)
    changed, cancelled = lease(engine, 2)
    with open_engine(postgres_url) as other:
        other.update(token_of(changed), Command(Operation.STATS, detail="from elsewhere"), NOW)
        other.update(unfenced(SCOPE, cancelled.job_id.bytes), Command(Operation.CANCEL), NOW)
    assert engine.complete(token_of(changed), False, None, NOW).events[-2].detail == "from elsewhere"
    with pytest.raises(LeaseConflict):
        engine.complete_and_lease(token_of(cancelled), None, TTL, NOW)
    assert counts(engine) == (1, 0, 1, 1)


def test_a_batch_with_one_stale_row_writes_no_other(engine, postgres_url):
    enqueue(engine, 3)
    tokens = [token_of(job) for job in lease(engine, 3)]
    with open_engine(postgres_url) as other:
        other.update(tokens[1], Command(Operation.RELEASE, delay_us=0), NOW)
    with pytest.raises(LeaseConflict):
        engine.complete_many(tokens, False, True, NOW)
    assert [engine.find(token.job_id).state.name for token in tokens] == ["LEASED", "PENDING", "LEASED"]


def test_a_write_that_loses_a_race_leaves_nothing(engine):
    enqueue(engine)
    row = read_row(engine.database.read(f"SELECT {ROW_COLUMNS} FROM {{schema}}.job")[0], engine)
    lease(engine)
    write = Write(NOW)
    write.check(row)
    write.keys.append((SCOPE, True, b"key", None, row.id))
    write.data[b"key"] = b"value"
    assert [engine._commit(write), engine._commit(write)] == [False, False]
    assert engine.database.read("SELECT key FROM {schema}.job_key UNION SELECT key FROM {schema}.data") == []


def test_a_completion_succeeds_if_only_the_next_lease_fails(engine):
    enqueue(engine, 2)
    [job] = lease(engine)
    engine.database.write("ALTER TABLE {schema}.job ADD CHECK (state <> 1) NOT VALID")
    assert engine.complete_and_lease(token_of(job), None, TTL, NOW) is None
    assert counts(engine) == (1, 0, 1, 0)


def test_a_corrupt_row_is_kept_and_skipped(engine):
    corrupt, intact = ids_of(enqueue(engine, 2))
    engine.database.write("UPDATE {schema}.job SET record = $1 WHERE id = $2", (b"\x01bad", corrupt))
    assert ids_of(lease(engine)) == [intact]
    assert lease(engine) == []
    assert counts(engine) == (1, 1, 0, 0)
    assert engine.counts_by_kind(None)[""][JobState.PENDING] == 1
    assert engine.database.read("SELECT record FROM {schema}.job WHERE id = $1", (corrupt,)) == [(b"\x01bad",)]
    with pytest.raises(CorruptRecord):
        engine.find(corrupt)


@pytest.mark.quick
def test_a_wrong_time_does_no_harm(postgres_url):
    with open_engine(postgres_url, checks_clock=True) as engine:
        now = engine.database.clock()
        with pytest.raises(StorageError, match="clock"):
            enqueue(engine, now=now + 2 * HOUR)
        enqueue(engine, not_before=now + HOUR, now=now)
        assert lease(engine, now=now + 2 * HOUR) == []
        enqueue(engine, now=now - 2 * HOUR)
        assert lease(engine, now=now - HOUR)[0].lease_deadline > now


def test_writers_fold_counts_and_delete_only_expired_receipts(engine, monkeypatch):
    monkeypatch.setattr(base, "TIDY_WRITES", 4)
    with patch.object(base, "RECEIPT_MARGIN_SECS", -3600):
        enqueue(engine)
    for _ in range(3):
        enqueue(engine, 2)
    assert engine.database.read("SELECT delta, at FROM {schema}.count_delta") == [(7, NOW + 6)]
    assert engine.database.read("SELECT count(*) FROM {schema}.receipt") == [(3,)]


def test_the_lease_cache_evicts_its_oldest_rows(engine):
    enqueue(engine, 3)
    rows = [read_row(values, engine) for values in engine.database.read(f"SELECT {ROW_COLUMNS} FROM {{schema}}.job")]
    cache = LeaseCache(max_bytes=5000)
    cache.update([rows[0], rows[1], rows[0], rows[2]])
    assert [cache.rows.get(row.id) for row in rows] == [rows[0], None, rows[2]]


def test_competing_engines_lease_each_job_once(engine, postgres_url, run_concurrently):
    jobs = enqueue(engine, 100, "a") + enqueue(engine, 100, "b")

    def drain(kinds):
        leased = []
        with open_engine(postgres_url) as other:
            while batch := lease(other, 3, kinds):
                leased += other.complete_many([token_of(job) for job in batch], False, True, NOW)
        return leased

    results = run_concurrently(*(partial(drain, kinds) for kinds in (None, None, (("a", True),), (("b", False),))))
    assert sorted(job_id for leased in results for job_id in ids_of(leased)) == ids_of(jobs)
    assert counts(engine) == (0, 0, 200, 0)
