"""Reads: lookup by id, paginated listing, counts and scope isolation."""

from __future__ import annotations

from uuid import UUID

import pytest

from telha_queue.errors import JobNotFound, StoreClosed
from telha_queue.job import Exact, JobSpec, JobState, Prefix
from telha_queue.scope import Scope

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
OTHER = Scope.named("other")
EMPTY = dict.fromkeys(JobState, 0)


@pytest.fixture
def mixed(queue):
    """Fill three scopes with jobs in every state and return their current records, unsorted."""
    jobs = []
    for scope in (OTHER, Scope.SYSTEM, ACME):
        for priority in (7, 0):
            for kind in ("a", "ab", "b"):
                queue.enqueue_many(scope, [JobSpec(kind, kind.encode() * 3000, priority=priority)] * 4)
                leases = queue.lease_many(scope, 3, Exact(kind), worker_id="w")
                queue.complete(leases[0])
                queue.fail(leases[1], "error", retryable=False)
        jobs += queue.list(scope, limit=1000)
    return jobs


def list_all(queue, limit, scope=None, **filters):
    after, found = None, []
    while page := queue.list(scope, limit=limit, after=after, **filters):
        assert len(page) <= limit
        found += page
        after = page[-1]
    return found


def test_get_and_find_by_id(queue, mixed):
    for job in mixed:
        for record in (queue.get(job.scope, job.job_id), queue.find(job.job_id)):
            assert (record.key, record.value, record.payload) == (job.key, job.value, job.payload)


def test_job_in_other_scope_is_indistinguishable_from_unknown(queue, mixed):
    job = next(job for job in mixed if job.scope == ACME)
    for scope in (OTHER, Scope.SYSTEM, Scope.tenant(ACME.tenant_id, UUID(int=1))):
        with pytest.raises(JobNotFound) as foreign:
            queue.get(scope, job.job_id)
        with pytest.raises(JobNotFound) as unknown:
            queue.get(scope, UUID(int=1))
        assert str(foreign.value).replace(str(job.job_id), "?") == str(unknown.value).replace(str(UUID(int=1)), "?")
        assert vars(foreign.value).keys() == vars(unknown.value).keys()


def test_find_unknown_id_raises_not_found(queue, mixed):
    for read in (queue.find, queue.find_leased_any):
        with pytest.raises(JobNotFound):
            read(UUID(int=1))


def test_find_leased_any_returns_only_leased_jobs(queue, mixed):
    for job in mixed:
        found = queue.find_leased_any(job.job_id)
        assert (found and found.key) == (job.key if job.state == JobState.LEASED else None)


@pytest.mark.parametrize("limit", [1, 7, 72, 1000])
def test_pagination_returns_each_job_once_in_key_order(queue, mixed, limit):
    found = list_all(queue, limit)
    assert [job.key for job in found] == sorted(job.key for job in mixed)
    assert {job.value for job in found} == {job.value for job in mixed}


@pytest.mark.parametrize("scope", [None, ACME, Scope.SYSTEM, Scope.named("nobody")], ids=str)
def test_list_filters_by_scope_state_and_kind(queue, mixed, scope):
    def matches(job, state, filters):
        return (
            (scope is None or job.scope == scope)
            and (state is None or job.state == state)
            and any(job.kind.startswith(text) if isinstance(text, Prefix) else job.kind == text for text in filters)
        )

    for state in (None, *JobState):
        for kinds in ("a", Prefix("a"), [Prefix("b"), Exact("ab")], None):
            filters = [Prefix("")] if kinds is None else [kinds] if isinstance(kinds, str) else kinds
            expected = sorted(job.key for job in mixed if matches(job, state, filters))
            for limit in (1, 5, 1000):
                found = list_all(queue, limit, scope, state=state, kinds=kinds)
                assert [job.key for job in found] == expected


def test_cursor_stays_valid_after_its_job_changes_state(queue):
    jobs = queue.enqueue_many(ACME, [JobSpec("embed")] * 4)
    first = queue.list(ACME, state=JobState.PENDING, limit=2)
    queue.complete_many(queue.lease_many(ACME, 2, worker_id="w"))
    rest = queue.list(ACME, state=JobState.PENDING, limit=2, after=first[-1])
    assert [job.job_id for job in first + rest] == [job.job_id for job in jobs]


def test_cursor_from_other_scope_does_not_leak_jobs(queue):
    ours, theirs = queue.enqueue(ACME, "embed"), queue.enqueue(OTHER, "embed")
    low, high = sorted((ours, theirs), key=lambda job: job.key)
    for after_low, after_high in ((low, high), (low.key, high.key)):
        assert [job.key for job in queue.list(high.scope, after=after_low)] == [high.key]
        assert queue.list(low.scope, after=after_high) == []


def test_default_page_size_is_100(queue):
    queue.enqueue_many(ACME, [JobSpec("embed")] * 150)
    assert len(queue.list()) == 100


def test_counts_are_exact_in_every_state(queue, mixed):
    per_scope = {JobState.PENDING: 6, JobState.LEASED: 6, JobState.COMPLETED: 6, JobState.DEAD: 6}
    for scope in (ACME, OTHER, Scope.SYSTEM):
        assert queue.counts(scope) == EMPTY | per_scope
    assert queue.counts() == EMPTY | {state: 3 * count for state, count in per_scope.items()}
    assert all(isinstance(state, JobState) for state in queue.counts())


def test_empty_queue_has_zero_counts(queue):
    assert queue.counts() == queue.counts(ACME) == EMPTY
    assert (queue.list(), queue.scopes()) == ([], [])


def test_scopes_are_listed_in_key_order(queue, mixed):
    queue.enqueue(Scope(b"\xff" * 32), "embed")
    assert queue.scopes() == [Scope.SYSTEM, *sorted((ACME, OTHER), key=lambda scope: scope.key), Scope(b"\xff" * 32)]


def test_restart_preserves_jobs_counts_and_scopes(queue, mixed, reopen, rows):
    before = (rows(queue), queue.counts(), queue.scopes())
    for _ in range(10):
        queue = reopen(queue)
        assert (rows(queue), queue.counts(), queue.scopes()) == before


def test_closed_queue_rejects_every_operation(queue):
    job = queue.enqueue(ACME, "embed")
    lease = queue.lease_next(ACME, worker_id="w")
    queue.close()
    queue.close()
    for call in (
        lambda: queue.enqueue(ACME, "embed"),
        lambda: queue.enqueue_many(ACME, [JobSpec("embed")]),
        lambda: queue.lease_next(ACME, worker_id="w"),
        lambda: queue.lease_next(ACME, worker_id="w", wait_secs=5),
        lambda: queue.lease_next_any(worker_id="w"),
        lambda: queue.lease_many(ACME, 5, worker_id="w"),
        lambda: queue.extend(lease),
        lambda: queue.checkpoint(lease, b""),
        lambda: queue.stats(lease, "x"),
        lambda: queue.complete(lease),
        lambda: queue.complete_many([lease]),
        lambda: queue.fail(lease, "error"),
        lambda: queue.release(lease),
        lambda: queue.retry(ACME, job.job_id),
        lambda: queue.get(ACME, job.job_id),
        lambda: queue.find(job.job_id),
        lambda: queue.list(),
        lambda: queue.counts(),
        lambda: queue.scopes(),
        lambda: queue.reap_expired(),
    ):
        with pytest.raises(StoreClosed):
            call()
