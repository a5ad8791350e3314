"""The `worker` table: its migration, and its use by several clients."""

import pytest

from telha_queue import connect
from telha_queue.postgres import migrate
from telha_queue.reports import WORKER_EXPIRY_SECS
from tests.postgres.schemas import create_schema


@pytest.mark.quick
def test_clients_share_the_list_and_delete_expired_rows(postgres, postgres_url, postgres_schema, clock):
    with connect(postgres_url, clock=clock) as first, connect(postgres_url, clock=clock) as second:
        first.announce_worker(None, worker_id="killed", started_at=0)
        assert [worker.worker_id for worker in second.workers()] == ["killed"]
        clock.advance(secs=WORKER_EXPIRY_SECS)
        second.announce_worker(None, worker_id="new", started_at=0)
    assert postgres.execute(f"SELECT id FROM {postgres_schema}.worker") == [(b"new",)]


def test_upgrade_extends_existing_grants_to_the_table(postgres, postgres_url, postgres_schema):
    create_schema(postgres, postgres_schema, 1)
    postgres.execute(f"GRANT SELECT, UPDATE ON ALL TABLES IN SCHEMA {postgres_schema} TO pg_monitor")
    postgres.execute(f"GRANT INSERT ON ALL TABLES IN SCHEMA {postgres_schema} TO PUBLIC")
    migrate(postgres_url)
    for privilege, expected in (("SELECT", True), ("UPDATE", True), ("INSERT", True), ("DELETE", False)):
        query = f"SELECT has_table_privilege('pg_monitor', '{postgres_schema}.worker', '{privilege}')"
        assert postgres.execute(query) == [(expected,)]
