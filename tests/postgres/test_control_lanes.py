"""The upgrade exempts control jobs from the limits that schema 2 stored and enforced."""

import pytest

from telha_queue import Scope, connect
from telha_queue.config import WAKE_KIND
from telha_queue.postgres import migrate
from tests.postgres.schemas import create_schema

ACME = Scope.named("acme")


@pytest.mark.parametrize("by", ["scope", "group"])
def test_upgrade_opens_the_closed_lanes_of_control_jobs(postgres, postgres_url, postgres_schema, by):
    create_schema(postgres, postgres_schema, 2)
    with postgres.schema() as source, connect(postgres.url(schema=source)) as queue:
        queue.enqueue(ACME, "x", group="g")
        queue.lease_next(ACME, worker_id="w")
        queue.enqueue(ACME, "x", group="g")
        wake = queue.enqueue(ACME, WAKE_KIND, group="g")
        queue.set_limit("one", by=by, running=1)
        for table in ("job", "job_limit", "count_delta"):
            postgres.execute(f"INSERT INTO {postgres_schema}.{table} TABLE {source}.{table}")
    postgres.execute(f"SELECT {postgres_schema}.apply_limits_v1()")
    arguments = "9, 'call', 1, %s, false, NULL, '{}', %s, 99, 'w', 9, '', 0, NULL, false"
    assert postgres.execute(f"SELECT id FROM {postgres_schema}.claim_v1({arguments})", [wake.created_at, [b""]]) == []
    migrate(postgres_url)
    with connect(postgres_url) as queue:
        assert [job.job_id for job in queue.lease_many(ACME, 9, worker_id="w")] == [wake.job_id]
