"""Leases skip the dead entries at the head of the indexes, and still find every job in order."""

from functools import partial
from itertools import product
from random import Random

import pytest

from telha_queue.engines.interface import NewJob
from telha_queue.engines.postgres import scan_bounds
from telha_queue.engines.postgres.leasing import Claim
from telha_queue.engines.postgres.scan_bounds import ADVANCE_CLAIMS, ADVANCE_US, LIFETIME_US
from telha_queue.engines.rules.updates import fenced_many
from telha_queue.model.transitions import Command, Operation
from tests.postgres.engines import NOW, OTHER_SCOPE, SCOPE, TTL, enqueue, ids_of, lease, open_engine, token_of

MAIL = (("mail", True),)
LATER = NOW + ADVANCE_US
BUFFERS = """
SELECT sum(pg_stat_get_xact_blocks_fetched(oid))::bigint FROM pg_class
WHERE relnamespace = $1::text::regnamespace AND relname ~ '^(job|arrival)'
"""


@pytest.fixture
def engine(postgres_url, monkeypatch):
    monkeypatch.setattr(scan_bounds, "MIN_BUFFERS", 0)
    with open_engine(postgres_url) as engine:
        yield engine


@pytest.fixture
def other(postgres_url):
    with open_engine(postgres_url) as engine:
        yield engine


def find_bound(engine, kinds=None, scope=SCOPE):
    """Poll until the engine has a bound for this filter, without leasing."""
    for _ in range(ADVANCE_CLAIMS + 1):
        lease(engine, 0, kinds, scope=scope)
    assert engine._claim_bounds._scans[scope, kinds].bound


def buffers_read(engine, work):
    database = engine.database

    def measure():
        [(before,)] = database.read(BUFFERS, [database.schema])
        work()
        return database.read(BUFFERS, [database.schema])[0][0] - before

    return database.transaction(measure)


@pytest.mark.parametrize("holds_snapshot", [True, False])
@pytest.mark.parametrize(("scope", "kinds"), [(SCOPE, None), (SCOPE, MAIL), (None, None), (None, MAIL)])
def test_dead_entries_are_not_read(postgres, engine, other, scope, kinds, holds_snapshot):
    with postgres.connect() as reader:
        if holds_snapshot:
            reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        engine.database.write("ALTER TABLE {schema}.job SET (autovacuum_enabled = off)")
        enqueue(other, 4000, not_before=NOW + 1)
        assert len(lease(other, 4000, now=NOW + 1)) == 4000
        assert not lease(engine, 1, kinds, scope=scope, now=LATER)  # marks the entries as dead, if it can
        assert buffers_read(engine, lambda: lease(engine, 1, kinds, scope=scope, now=LATER)) > 20

        find_bound(engine, kinds, scope)
        assert buffers_read(engine, lambda: lease(engine, 1, kinds, scope=scope, now=LATER)) < 10
        job, leased = enqueue(other), []
        assert buffers_read(engine, lambda: leased.extend(lease(engine, 5, kinds, scope=scope, now=LATER))) < 40
        assert ids_of(leased) == ids_of(job)


def test_only_a_costly_head_gets_a_bound(postgres, other):
    with postgres.connect() as reader:
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        with pytest.raises(AssertionError):
            find_bound(other)
        enqueue(other, 2000)
        lease(other, 2000)
        find_bound(other)


@pytest.mark.parametrize("has_backlog", [True, False])
@pytest.mark.parametrize("scope", [SCOPE, None])
def test_jobs_that_arrive_ahead_of_the_bound_are_leased_first(engine, other, scope, has_backlog):
    def require_next(jobs, now=NOW):
        assert ids_of(lease(engine, len(jobs), scope=scope, now=now)) == ids_of(jobs)

    enqueue(other)
    [running] = lease(other)
    early = enqueue(other, 1, "early", not_before=NOW + 1)
    enqueue(other, has_backlog)
    find_bound(engine, scope=scope)
    other.update(token_of(running), Command(Operation.RELEASE, delay_us=0), NOW)
    require_next([running])
    require_next(early, NOW + 1)
    require_next(enqueue(other, priority=9))
    require_next(enqueue(other, 2, "new", priority=8))
    require_next(enqueue(other, priority=7, not_before=NOW + 1), NOW + 1)
    require_next(enqueue(other, 2, priority=6, not_before=NOW + 1), NOW + 1)

    marked_by_other = enqueue(other, priority=5, not_before=NOW + 1)
    assert not lease(other, scope=OTHER_SCOPE, now=NOW + 1)
    require_next(marked_by_other, NOW + 1)
    assert len(lease(engine, 5, scope=scope)) == has_backlog


@pytest.mark.parametrize(("is_trimmed", "later_jobs"), [(True, 0), (True, 1), (False, 1)])
def test_a_write_that_was_running_when_the_bound_was_found_is_not_missed(engine, other, is_trimmed, later_jobs):
    def enqueue_slowly():
        jobs = enqueue(other, priority=1)
        enqueue(engine)
        find_bound(engine)
        if is_trimmed:
            keep_no_arrivals(engine)
        return jobs

    slow = other.database.transaction(enqueue_slowly)
    enqueue(other, later_jobs)
    other.tidy()
    assert ids_of(lease(engine)) == ids_of(slow)


def keep_no_arrivals(engine):
    engine.database.write(
        "CREATE OR REPLACE FUNCTION {schema}.kept_arrivals_v1() RETURNS bigint LANGUAGE sql IMMUTABLE RETURN 0"
    )


@pytest.mark.quick
def test_a_bound_is_dropped_once_its_arrivals_are_deleted(engine, other):
    keep_no_arrivals(engine)
    enqueue(other)
    find_bound(engine)
    first = enqueue(other, priority=1)
    enqueue(other)
    other.database.write("INSERT INTO {schema}.arrival (xid, scope, kind) VALUES (1e15, '', 'restored')")
    other.tidy()
    assert other.database.read("SELECT kind FROM {schema}.arrival") == [(b"mail",)]
    assert ids_of(lease(engine)) == ids_of(first)


def test_jobs_of_a_claim_that_rolls_back_stay_within_the_bound(engine, other):
    jobs = enqueue(other, 3)

    def lease_and_fail():
        lease(other)
        find_bound(engine)
        for _ in range(ADVANCE_CLAIMS + 1):
            lease(other)
        raise KeyError

    with pytest.raises(KeyError):
        other.database.transaction(lease_and_fail)
    assert ids_of(lease(engine) + lease(other, 2)) == ids_of(jobs)


@pytest.mark.parametrize("target", [(SCOPE, None), (None, "mail")])
def test_resumed_jobs_are_found(engine, other, target):
    paused = enqueue(other)
    enqueue(other, 1, "other", scope=OTHER_SCOPE)
    other.pause(*target, "operator", NOW)
    find_bound(engine, scope=None)
    other.resume(*target, NOW)
    assert ids_of(lease(engine, scope=None)) == ids_of(paused)


@pytest.mark.parametrize("cause", ["expiry", "another server"])
def test_jobs_without_an_arrival_are_found(engine, other, cause):
    find_bound(engine)
    restored = enqueue(other)
    other.database.write("DELETE FROM {schema}.arrival")
    assert not lease(engine)
    if cause == "another server":
        scan = engine._claim_bounds._scans[SCOPE, None]
        [(started,)] = engine.database.read("SELECT date_part('epoch', pg_postmaster_start_time())::text")
        scan.bound = scan.bound.replace(started.encode(), b"1")
    assert ids_of(lease(engine, now=NOW + LIFETIME_US * (cause == "expiry"))) == ids_of(restored)


@pytest.fixture(params=["one scope", "all scopes", "unpaused scopes"])
def scope(request, other):
    if request.param == "unpaused scopes":
        enqueue(other, scope=OTHER_SCOPE)
        other.pause(OTHER_SCOPE, None, "operator", NOW)
    return SCOPE if request.param == "one scope" else None


def test_jobs_among_dead_entries_are_leased_without_reading_those(postgres, engine, other, scope):
    def require_cheap(jobs):
        for advances in False, True:
            expected, leased = jobs() + enqueue(other), []
            if advances:
                find_bound(engine, MAIL, scope)
            claim = Claim(scope, 9, 2**30, MAIL, "worker", TTL, NOW + 9)
            if not any(job.lease_generation for job in expected):
                claim = claim._replace(n=1, prefetch=(9, 2**30, None))
            assert buffers_read(engine, lambda: leased.extend(engine._lease(claim))) < 160  # noqa: B023
            assert ids_of(leased) == ids_of(expected)

    def release(count, delay_us):
        jobs = [running.pop(0), running.pop()][:count]
        commands = [Command(Operation.RELEASE, delay_us=delay_us)] * count
        other.update_with_rules(fenced_many(list(map(token_of, jobs)), commands, None), False, NOW + 1)
        return jobs

    with postgres.connect() as reader:
        reader.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        enqueue(other, 6000, not_before=NOW + 1)
        running = lease(other, 6000, now=NOW + 1)
        assert buffers_read(engine, lambda: lease(engine, 1, MAIL, scope=scope, now=NOW + 1)) > 320
        find_bound(engine, MAIL, scope)
        require_cheap(lambda: enqueue(other, priority=1))
        for count, delay_us in product((1, 2), (0, 1)):
            require_cheap(partial(release, count, delay_us))
        for kinds in MAIL, None:
            assert buffers_read(engine, partial(engine.next_due_us, scope, kinds, LATER)) < 30


@pytest.mark.parametrize("max_spans", [256, 2])
def test_random_arrivals_are_leased_in_order(engine, other, monkeypatch, scope, max_spans):
    monkeypatch.setattr(scan_bounds, "ADVANCE_CLAIMS", 4)
    engine.database.write(f"CREATE OR REPLACE FUNCTION {{schema}}.max_spans_v1() RETURNS integer RETURN {max_spans}")
    first = """SELECT id FROM {schema}.job WHERE scope = $1 AND state = 0 AND coalesce(not_before, 0) <= $2
        ORDER BY place LIMIT $3"""
    random, running = Random(max_spans), []
    for now in range(NOW, NOW + 150_000, 1000):
        new = [
            NewJob(random.choice("aab"), b"", random.choice((0, 9, 9, 255)), due, None, None)
            for due in random.choices((None, None, now + 3000), k=random.randint(1, 3))
        ]
        other.enqueue_many(SCOPE, new, True, now)
        random.shuffle(running)
        if tokens := [token_of(running.pop()) for _ in running[: random.randrange(4)]]:
            commands = [Command(Operation.RELEASE, delay_us=random.choice((0, 2000))) for _ in tokens]
            other.update_with_rules(fenced_many(tokens, commands, None), False, now)
        n = random.randint(1, 6)
        expected = [job_id for (job_id,) in other.database.read(first, [SCOPE, now, n])]
        running += (leased := lease(engine, n, scope=scope, now=now))
        assert ids_of(leased) == expected
    assert engine._claim_bounds._scans[scope, None].bound
