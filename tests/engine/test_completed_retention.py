"""`purge_completed_after_secs` purges completed jobs sooner than others, and nothing that retention must keep."""

from __future__ import annotations

import pytest

from telha_queue import JobState, Scope
from telha_queue.config import CONTROL_KINDS
from telha_queue.errors import ConfigError, JobNotFound
from telha_queue.reports import Setting
from telha_queue.search import JobFilter

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")
NAME = "purge_completed_after_secs"


def complete(queue, kind="mail", **options):
    queue.enqueue(ACME, kind, **options)
    return queue.complete(queue.lease_next(ACME, kind, worker_id="w"), result=bytes(5000))


def kill(queue, kind="mail"):
    return queue.cancel(ACME, queue.enqueue(ACME, kind).job_id)


def remaining(queue, jobs):
    def exists(job):
        try:
            return bool(queue.get(ACME, job.job_id))
        except JobNotFound:
            return False

    queue.reap_expired()
    return [job for job in jobs if exists(job)]


@pytest.mark.parametrize("purge_secs", [0, 1000])
@pytest.mark.parametrize("archive_secs", [0, 50, 100, 500])
def test_only_ordinary_completed_jobs_go_sooner(queue, clock, archive_secs, purge_secs):
    queue.configure(archive_after_secs=archive_secs, purge_after_secs=purge_secs, **{NAME: 100})
    spared = [kill(queue), complete(queue, headers={"a": "", "telha-tick": "1"})]
    spared += [complete(queue, kind) for kind in CONTROL_KINDS]
    jobs = [*spared, complete(queue, idempotency_key="k"), complete(queue, headers={"a": "telha-tick"})]
    for secs, expected in (99, jobs), (1, spared), (899, spared), (1, [] if purge_secs else spared):
        clock.advance(secs=secs)
        assert remaining(queue, jobs) == expected
        is_archived = 0 < archive_secs * 1_000_000 <= clock() - spared[0].ended_at
        assert len(queue.list(ACME, archived=True)) == (len(expected) if is_archived else 0)
    assert queue.enqueue(ACME, "mail", idempotency_key="k").is_new
    assert queue.fsck().is_clean


def test_it_is_turned_on_lengthened_and_turned_off(queue, clock):
    first = complete(queue)
    clock.advance(secs=100)
    second = complete(queue)
    assert remaining(queue, [first, second]) == [first, second]
    queue.configure(**{NAME: 100})
    assert (queue.settings()[NAME], queue.config.purge_completed_after_secs) == (Setting(100, "stored"), 100)
    assert remaining(queue, [first, second]) == [second]
    for value in 1000, None:
        queue.configure(**{NAME: value})
        clock.advance(secs=900)
        assert remaining(queue, [second]) == [second]


@pytest.mark.parametrize("other", [{"idempotency_secs": 101}, {"purge_after_secs": 99}])
def test_conflicting_values_are_not_stored(queue, other):
    queue.configure(**{NAME: 100})
    with pytest.raises(ConfigError, match=NAME):
        queue.configure(**other)
    queue.configure(**other, **{NAME: None})
    with pytest.raises(ConfigError, match=NAME):
        queue.configure(**{NAME: 100})


@pytest.mark.parametrize(
    ("own", "stored", "kept_secs"),
    [
        ({NAME: 10}, {"max_attempts": 9}, 10),
        ({"idempotency_secs": 50}, {NAME: 10}, 50),
        ({NAME: 10}, {"idempotency_secs": 50}, 50),
        ({NAME: 50}, {"purge_after_secs": 10}, 10),
        ({"purge_after_secs": 10}, {NAME: 50}, 10),
    ],
)
def test_own_and_stored_values_combine(make_queue, clock, own, stored, kept_secs):
    queue = make_queue(**own)
    queue.configure(**stored)
    job = complete(queue, idempotency_key="k")
    clock.advance(secs=kept_secs - 1)
    assert remaining(queue, [job]) == [job]
    assert not queue.enqueue(ACME, "mail", idempotency_key="k").is_new
    clock.advance(secs=1)
    assert remaining(queue, [job]) == []


def test_bulk_actions_move_jobs_into_its_reach(queue, clock):
    queue.configure(**{NAME: 100})
    archived, retried = complete(queue), kill(queue)
    queue.bulk("archive", JobFilter(ACME, state=JobState.COMPLETED), actor="test")
    clock.advance(secs=100)
    assert remaining(queue, [archived, retried]) == [retried]
    queue.bulk("retry", JobFilter(ACME), actor="test")
    queue.complete(queue.lease_next(ACME, worker_id="w"))
    for secs, expected in (99, [retried]), (1, []):
        clock.advance(secs=secs)
        assert remaining(queue, [retried]) == expected


def test_rate_limits_outlast_a_purged_job_and_dependents_keep_theirs(queue, clock):
    queue.configure(**{NAME: 1})
    queue.set_limit("slow", kinds="mail", rate=(1, 60))
    first, other = queue.enqueue(ACME, "mail"), queue.enqueue(ACME, "other")
    join = queue.enqueue(ACME, "join", depends_on=[first, other])
    queue.complete(queue.lease_next(ACME, "mail", worker_id="w"))
    clock.advance(secs=1)
    assert remaining(queue, [first]) == [first]
    queue.purge(ACME, [first.job_id])
    queue.enqueue(ACME, "mail")
    assert queue.lease_next(ACME, ["mail", "join"], worker_id="w") is None
    queue.complete(queue.lease_next(ACME, "other", worker_id="w"))
    assert queue.lease_next(ACME, worker_id="w").job_id == join.job_id
