"""Settings that `configure` stores take effect at once, take precedence and last."""

from __future__ import annotations

import pytest
from named_jobs import add

from telha_queue import JobState, Scope
from telha_queue.errors import ConfigError
from telha_queue.reports import Setting

pytestmark = pytest.mark.quick

A, B = sorted(map(Scope.named, ("acme", "globex")), key=lambda scope: scope.key)


def lease(queue, kind="mail"):
    queue.enqueue(A, kind)
    return queue.lease_next(A, kind, worker_id="w")


def test_retention_is_turned_on_shortened_and_turned_off(queue, clock):
    queue.complete(lease(queue))
    queue.configure(purge_after_secs=1000)
    clock.advance(secs=100)
    assert queue.reap_expired().purged == 0
    queue.configure(archive_after_secs=50)
    assert queue.reap_expired().archived == 1
    assert queue.reap_expired().purged == 0
    queue.configure(purge_after_secs=60)
    assert queue.reap_expired().purged == 1
    queue.complete(lease(queue))
    queue.configure(purge_after_secs=None, archive_after_secs=None)
    clock.advance(secs=10_000)
    assert queue.reap_expired()[-2:] == (0, 0)
    assert queue.settings()["purge_after_secs"] == Setting(0, "default")


def test_attempts_backoff_and_lease_times_apply(queue, clock):
    queue.configure(max_attempts=2, backoff_base_secs=7, backoff_base_secs_by_kind={"é": 9})
    queue.configure(lease_ttl_secs=1.5, lease_grace_secs=100)
    job = lease(queue)
    assert job.lease_deadline == clock() + 1_500_000
    assert queue.fail(job, "first").not_before == clock() + 7_000_000
    assert queue.fail(lease(queue, "é"), "first").not_before == clock() + 9_000_000
    clock.advance(secs=7)
    queue.lease_next(A, "mail", worker_id="w")
    clock.advance(secs=100)
    assert queue.reap_expired().dead == 0
    queue.configure(lease_grace_secs=None)
    assert queue.reap_expired().dead == 1
    assert (queue.config.max_attempts, queue.config.lease_grace_secs) == (2, 0)


@pytest.mark.parametrize("has_limit", [False, True])
def test_fairness_changes_between_leases(queue, has_limit):
    if has_limit:
        queue.set_limit("wide", running=100)
    add(queue, "a1 a2 a3 a4 a5 a6", A)
    add(queue, "b1 b2 b3", B)
    assert queue.lease_next_any(worker_id="w").scope == A
    queue.configure(fairness="fair")
    assert [queue.lease_next_any(worker_id="w").scope for _ in range(4)] == [A, B, A, B]
    queue.configure(fairness=None)
    assert [job.scope for job in queue.lease_many(None, 9, worker_id="w")] == [A, A, A, B]


def test_idempotency_keys_expire_by_the_stored_value(queue, clock):
    queue.enqueue(A, "mail", idempotency_key="k")
    clock.advance(secs=10)
    queue.configure(idempotency_secs=10)
    assert queue.enqueue(A, "mail", idempotency_key="k").is_new


def test_a_stored_value_beats_the_own_one_and_survives_a_restart(make_queue, engines, clock):
    queue = make_queue(max_attempts=9, max_crashes=3)
    own = queue.config
    assert queue.settings()["max_attempts"] == Setting(9, "process")
    queue.configure(max_attempts=1)
    queue = engines.queue(engines.reopen(queue._engine), own, clock)
    assert queue.fail(lease(queue), "once").state == JobState.DEAD
    assert [queue.settings()[name] for name in ("max_attempts", "max_crashes")] == [
        Setting(1, "stored"),
        Setting(3, "process"),
    ]
    assert queue.fsck().is_clean
    queue.configure(max_attempts=None)
    assert queue.config == own


def test_invalid_settings_store_nothing(queue):
    queue.configure(archive_after_secs=100)
    before = queue.settings()
    for values, message in (
        ({"purge_after_secs": 100}, "greater than archive_after_secs"),
        ({"purge_after_secs": 200, "idempotency_secs": 300}, "at most purge_after_secs"),
        ({"max_attempts": True}, "must be an integer"),
        ({"lease_ttl_secs": float("nan")}, "must be a number"),
        ({"durability": "os"}, "cannot be stored"),
        ({"self": None}, "is unknown"),
        ({"backoff_base_secs_by_kind": {f"{n:0100}": 1 for n in range(1000)}}, "shorten it"),
    ):
        with pytest.raises(ConfigError, match=message):
            queue.configure(max_crashes=2, **values)
    assert queue.settings() == before


@pytest.mark.parametrize(
    ("own", "stored", "kept_secs"),
    [
        ({"purge_after_secs": 10}, {"archive_after_secs": 50}, None),
        ({"archive_after_secs": 50}, {"purge_after_secs": 10}, 10),
        ({"idempotency_secs": 50}, {"purge_after_secs": 10}, 50),
        ({"purge_after_secs": 10}, {"idempotency_secs": 50}, 50),
        ({"purge_after_secs": 10}, {"purge_after_secs": 0}, None),
    ],
)
def test_a_conflict_with_an_own_value_never_purges_early(make_queue, clock, own, stored, kept_secs):
    queue = make_queue(**own)
    queue.configure(**stored)
    queue.complete(lease(queue))
    clock.advance(secs=(kept_secs or 1000) - 1)
    assert queue.reap_expired().purged == 0
    clock.advance(secs=1)
    assert queue.reap_expired().purged == (kept_secs is not None)
