"""Prefetching beside other claims and changes of limits. tests/engine/test_prefetch.py covers its rules."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from telha_queue import JobSpec, JobState, Scope, connect
from tests.postgres.activity import wait_until_blocked

SCOPE, PLAIN = Scope.named("shop"), JobSpec("mail", b"1")


@pytest.fixture
def queue(postgres_url):
    with connect(postgres_url) as queue:
        yield queue


def enqueue(queue, specs, scope=SCOPE):
    return [job.job_id for job in queue.enqueue_many(scope, specs, atomic=True)]


def start(queue):
    queue.enqueue(SCOPE, "first")
    return queue.lease_next(SCOPE, "first", worker_id="w")


def refill(queue, lease=None, prefetch=3, **options):
    options |= {"n": 1, "worker_id": "w", "prefetch": prefetch, "prefetch_bytes": prefetch}
    return [job.job_id for job in queue.finish_many([lease or start(queue)], **options)[1]]


def test_locked_jobs_are_skipped_and_use_no_room(postgres, queue):
    ids = enqueue(queue, [PLAIN] * 10)
    with postgres.connect(autocommit=False) as other:
        lock = queue.database.sql("SELECT FROM {schema}.job WHERE id = ANY (%s) FOR UPDATE")
        other.execute(lock, [[job_id.bytes for job_id in ids[2:7]]])
        assert refill(queue) == ids[:2] + ids[7:9]


@pytest.mark.quick
def test_jobs_that_are_left_are_not_locked(queue):
    ids = enqueue(queue, [PLAIN, PLAIN, PLAIN._replace(max_attempts=1), PLAIN])
    assert refill(queue) == ids[:2]
    assert queue.database.read("SELECT count(*) FROM {schema}.job WHERE ready AND xmax = 0") == [(2,)]


def test_pauses_and_long_filters_apply(queue):
    kinds = [f"kind {number}." for number in range(100)]
    ids = enqueue(queue, [JobSpec(kind) for kind in (kinds[0], "mail", *kinds[1:10])])
    assert refill(queue, prefetch=20, scope=SCOPE, kinds=kinds) == [ids[0], *ids[2:]]
    enqueue(queue, [PLAIN], paused := Scope.named("paused"))
    queue.pause(paused)
    later = enqueue(queue, [PLAIN])
    assert refill(queue) == [ids[1], *later]


def test_limit_of_another_process_applies_to_the_next_refill(queue, postgres_url):
    ids = enqueue(queue, [PLAIN] * 20)
    with connect(postgres_url) as other:
        other.set_limit("unused", kinds="api", running=1)
        assert refill(queue) == ids[:4]
        other.set_limit("mail", kinds="mail", running=5)
        assert refill(queue) == ids[4:5]
        assert refill(queue) == []  # the prefetched jobs count as running
        other.remove_limit("mail")
        assert refill(queue) == ids[5:9]


def test_refill_that_waits_for_a_new_limit_obeys_it(postgres, postgres_url, queue):
    queue.set_limit("unused", kinds="api", running=1)
    ids, lease = enqueue(queue, [PLAIN] * 10), start(queue)
    with ThreadPoolExecutor() as threads, connect(postgres_url) as other:

        def add_limit():
            other.set_limit("mail", kinds="mail", running=5)
            refilled = threads.submit(refill, queue, lease)
            wait_until_blocked(postgres)
            return refilled

        assert other.database.transaction(add_limit).result() == ids[:1]


def test_large_claim_is_prepared_and_survives_a_new_schema(postgres, postgres_schema, postgres_url, queue):
    for _ in range(2):
        ids = enqueue(queue, [PLAIN] * 21)
        assert refill(queue, prefetch=20) == ids
        assert queue.database.read("SELECT true FROM pg_prepared_statements WHERE statement ~ '^DECLARE'")
        postgres.execute(f"DROP SCHEMA {postgres_schema} CASCADE")
        connect(postgres_url).close()


def test_write_that_lost_a_race_leaves_no_leases_behind(queue, postgres_url):
    ids, lease = enqueue(queue, [PLAIN] * 10), start(queue)
    with connect(postgres_url) as other:
        other.cancel(SCOPE, lease.job_id)
    assert refill(queue, lease) == ids[:4]
    assert queue.counts()[JobState.LEASED] == 4
