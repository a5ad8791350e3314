"""Reads in a database that others use at the same time, and their cost behind a backlog."""

from __future__ import annotations

import pytest

from telha_queue import JobSpec, JobState, Scope, connect
from telha_queue.engines.postgres import change_feed
from telha_queue.errors import TooBusy

ACME, OTHER = Scope.named("acme"), Scope.named("other")
ROWS_READ = """
    SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
    WHERE relnamespace = '{schema}'::regnamespace AND relname LIKE 'job%'"""


@pytest.fixture
def jobs(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


def test_feed_delivers_a_change_that_commits_after_a_later_one(jobs, postgres):
    after = jobs.keep_changes()
    with postgres.connect(autocommit=False) as connection:
        jobs.using(connection).enqueue(Scope.SYSTEM, "slow")
        jobs.enqueue(Scope.SYSTEM, "fast")
        page = jobs.changes(after)
        connection.commit()
    changes = page.changes + jobs.changes(page.after).changes
    assert [(change.seq, change.kind) for change in changes] == [(1, "fast"), (2, "slow")]


def test_feed_is_not_enabled_while_an_unrecorded_write_is_open(jobs, postgres):
    with postgres.connect(autocommit=False) as connection:
        jobs.using(connection).enqueue(ACME, "slow")
        with pytest.raises(TooBusy):
            jobs.keep_changes()


@pytest.mark.quick
def test_reaper_trims_a_feed_without_readers(jobs, monkeypatch):
    monkeypatch.setattr(change_feed, "_BATCH_CHANGES", 100)
    jobs.keep_changes(1000)
    for _ in range(2):
        jobs.enqueue_many(ACME, [JobSpec("a")] * 650)
    jobs.reap_expired()
    assert jobs.database.read("SELECT count(*), min(seq) FROM {schema}.change") == [(1000, 301)]


def test_reads_do_not_scan_the_backlog(jobs):
    database = jobs.database
    jobs.enqueue_many(OTHER, [JobSpec("a")] * 1000)
    first = jobs.enqueue_many(ACME, [JobSpec("a")] * 1000)[0]
    delayed = jobs.enqueue_many(ACME, [JobSpec("b", delay_secs=3600)] * 1000)[0]
    dead = jobs.cancel(ACME, jobs.enqueue(ACME, "c").job_id)

    def count_rows_read():
        [(before,)] = database.read(ROWS_READ)
        assert jobs.oldest_ready(ACME) == first.created_at
        assert (jobs.oldest_ready() == first.created_at) == bool(jobs.paused())
        assert jobs.oldest_ready(None, "b") is None
        assert jobs.next_due(None, None, jobs.ready_ticket(None)) == delayed.not_before
        assert jobs.next_due(None, "a", jobs.ready_ticket(None)) is None
        assert jobs.list(None, state=JobState.DEAD) == [dead]
        assert jobs.list(ACME, limit=1) == [first]
        assert set(jobs.scopes()) == {ACME, OTHER}
        assert jobs.archived_estimate() == 0
        return database.read(ROWS_READ)[0][0] - before

    assert database.transaction(count_rows_read) < 100
    database.write("ANALYZE {schema}.job")
    jobs.pause(OTHER)
    assert database.transaction(count_rows_read) < 100
