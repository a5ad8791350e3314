"""fsck finds each kind of damage to the tables, and repairs what the records determine."""

from __future__ import annotations

import pytest

from telha_queue import Scope, Unique, connect
from telha_queue.errors import CorruptRecord

ACME = Scope.named("acme")
NO_ID = "decode(repeat('00', 16), 'hex')"
REPAIRABLE = {
    "DELETE FROM {schema}.job_key": {"key_missing": 1, "unique_missing": 1},
    f"UPDATE {{schema}}.job_key SET id = {NO_ID}": {
        "key_wrong": 1,
        "key_orphan": 1,
        "unique_wrong": 1,
        "unique_orphan": 1,
    },
    "UPDATE {schema}.link SET dependency = dependent": {"link_missing": 1, "link_orphan": 1},
    f"INSERT INTO {{schema}}.blob VALUES ({NO_ID}, true, '')": {"result_orphan": 1},
    "INSERT INTO {schema}.blob SELECT id, false, '' FROM {schema}.job WHERE kind = 'child'": {"payload_orphan": 1},
    "UPDATE {schema}.scope SET name = 'other'": {"name_wrong": 1},
    "INSERT INTO {schema}.pause VALUES ('short', '', 0, '')": {"pause_wrong": 1},
    "DELETE FROM {schema}.count_delta": {"count_wrong": 3},
}


@pytest.fixture
def jobs(postgres_url):
    with connect(postgres_url) as queue:
        queue.enqueue(ACME, "done", bytes(5000), idempotency_key="k")
        queue.complete(queue.lease_next(ACME, worker_id="w"), result=bytes(5000))
        parent = queue.enqueue(ACME, "parent")
        queue.enqueue(ACME, "child", depends_on=[parent.job_id], unique=Unique("u"))
        queue.lease_next(ACME, worker_id="w")
        yield queue


def test_repairs_rows_that_records_determine(jobs):
    before = jobs.list(ACME), jobs.counts_by_kind()
    for damage, expected in REPAIRABLE.items():
        jobs.database.write(damage)
        assert jobs.fsck()[:3] == (3, expected, {})
        assert jobs.fsck(repair=True)[:3] == (3, expected, expected)
        assert jobs.fsck().found == {}
    assert (jobs.list(ACME), jobs.counts_by_kind()) == before


@pytest.mark.quick
def test_reports_lost_data_and_keeps_the_rows_of_a_corrupt_job(jobs):
    done = jobs.list(ACME)[-1]
    jobs.database.write("DELETE FROM {schema}.blob WHERE is_result")
    jobs.database.write("UPDATE {schema}.blob SET value = 'short'")
    jobs.database.write("UPDATE {schema}.job SET deadline = 1 WHERE kind = 'parent'")
    jobs.database.write("UPDATE {schema}.job SET record = substr(record, 1, 9) WHERE kind = 'child'")
    assert jobs.fsck(repair=True)[:3] == (3, {"result_missing": 1, "payload_wrong": 1, "job_record": 2}, {})
    assert [job.kind for job in jobs.list(ACME, limit=2)] == ["parent", "done"]
    with pytest.raises(CorruptRecord, match="is missing"):
        _ = done.result


def test_repair_lets_the_reaper_release_a_forgotten_dependent(jobs):
    jobs.database.write("DELETE FROM {schema}.link")
    jobs.complete(jobs.list(ACME)[1])
    assert jobs.fsck(repair=True).repaired == {"link_missing": 1, "wait_lost": 1}
    jobs.reap_expired()
    assert jobs.lease_next(ACME, worker_id="w").kind == "child"
