"""A purge deletes the rows of STEPS_FAMILY whose key starts with the job's scope and id, and no others."""

from __future__ import annotations

import random
from uuid import UUID

import pytest
from finished_jobs import ACME, OTHER, completed, dead, run_retention

from telha_queue.bulk import JobFilter
from telha_queue.data import MAX_KEY_BYTES, STEPS_FAMILY
from telha_queue.model.workflow_rows import Place, RowKeys, is_uncollected
from telha_queue.workflows.steps import Step, encode_step

pytestmark = pytest.mark.quick

SUFFIXES = b"", b"\0", b"step", b"\xff" * (MAX_KEY_BYTES - 48)


def put(queue, keys, family=STEPS_FAMILY):
    for start in range(0, len(keys), 500):
        with queue.transaction() as transaction:
            for key in keys[start : start + 500]:
                transaction.put(family, key, b"value")
    return keys


def own(queue, scope, job_id, suffixes=SUFFIXES, family=STEPS_FAMILY):
    return put(queue, [scope.key + job_id.bytes + suffix for suffix in suffixes], family)


def stored(queue, family=STEPS_FAMILY):
    return [key for key, _ in queue.data(family).scan(limit=1000)]


@pytest.mark.parametrize("is_archived", [False, True])
@pytest.mark.parametrize("way", ["id", "bulk", "retention"])
def test_purge_deletes_only_owned_rows(queue, clock, way, is_archived):
    jobs = [completed(queue), dead(queue), completed(queue), completed(queue, OTHER), dead(queue, OTHER)]
    first = jobs[0].job_id
    kept = own(queue, ACME, UUID(int=first.int - 1)) + own(queue, ACME, UUID(int=first.int + 1))
    kept += own(queue, OTHER, first) + put(queue, [ACME.key + first.bytes[:-1]])
    elsewhere = own(queue, ACME, first, family="telha.stept")
    owned = [key for job in jobs[1::3] + jobs[:1] for key in own(queue, job.scope, job.job_id)]
    for job in jobs if is_archived else ():
        queue.archive(job.scope, [job.job_id])
    assert stored(queue) == sorted(kept + owned)
    if way == "id":
        for scope in (ACME, OTHER):
            queue.purge(scope, [job.job_id for job in jobs])
    elif way == "bulk":
        queue.bulk("purge", JobFilter(archived=is_archived), actor="ann")
    else:
        queue.configure(purge_after_secs=10)
        clock.advance(secs=20)
        assert run_retention(queue) == (0, 5)
    assert (stored(queue), stored(queue, "telha.stept")) == (sorted(kept), elsewhere)


def test_rejected_purge_keeps_rows(queue):
    job = queue.enqueue(ACME, "x")
    keys = own(queue, ACME, job.job_id)
    queue.purge(ACME, [job.job_id])
    assert stored(queue) == keys


def test_purge_of_many_rows_and_behind_their_tombstones(queue):
    large, small, kept = (completed(queue) for _ in range(3))
    own(queue, ACME, large.job_id, [b"%d" % n for n in range(1100)])
    own(queue, ACME, small.job_id)
    keys = own(queue, ACME, kept.job_id)
    queue.purge(ACME, [large.job_id])
    queue.purge(ACME, [small.job_id])
    assert stored(queue) == keys


def test_fsck_reports_and_deletes_rows_of_missing_jobs(queue):
    live, archived = queue.enqueue(ACME, "x"), completed(queue)
    queue.archive(ACME, [archived.job_id])
    kept = own(queue, ACME, live.job_id) + own(queue, ACME, archived.job_id) + put(queue, [b"short"])
    orphans = own(queue, ACME, UUID(int=1)) + own(queue, OTHER, live.job_id)
    report = queue.fsck()
    assert (report.found, report.repaired) == ({"steps_orphan": 2}, {})
    assert {finding.job_id for finding in report.findings} == {UUID(int=1), live.job_id}
    assert stored(queue) == sorted(kept + orphans)
    assert queue.fsck(repair=True).repaired == {"steps_orphan": 2}
    assert stored(queue) == sorted(kept)
    assert queue.fsck().is_clean


def test_retention_keeps_the_children_that_the_model_calls_uncollected(make_queue, clock):
    queue, rng, rows, places = make_queue(purge_after_secs=100), random.Random(1), {}, []
    for _ in range(60):
        number, position = rng.choices([1, 255, 256, 70_000, 999_999_999], k=2)
        place = Place(UUID(int=rng.getrandbits(128)), number, rng.choice([12, 2**52]), position)
        keys = RowKeys(ACME.key, place.workflow_id)
        generation = rng.choice([1, 123, *[place.generation] * 4])
        step = Step(number, "gather", '"generation":12,', 1, generation=generation, lease=rng.randrange(2))
        rows[rng.choice([keys.step(number), *[keys.open_step] * 4])] = encode_step(step)
        rows[rng.choice([keys.result, keys.failure])(number, position - rng.randrange(2))] = b""
        queue.cancel(ACME, queue.enqueue(ACME, "child", idempotency_key=place.key).job_id)
        places.append(place)
    with queue.transaction() as transaction:
        for row in rows.items():
            transaction.put(STEPS_FAMILY, *row)
    clock.advance(1000)
    queue.reap_expired()
    kept = {place.key for place in places if is_uncollected(place, ACME.key, rows.get)}
    assert 10 < len(kept) < 50
    assert {job.idempotency_key for job in queue.list(ACME)} == kept
