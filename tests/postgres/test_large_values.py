"""The compression of large values, and loading the payloads of a claim together."""

from unittest.mock import patch

import pytest

from telha_queue import JobSpec, Scope, connect
from telha_queue.engines.postgres import leasing, migration_script, migration_steps
from telha_queue.postgres import migrate
from tests.postgres.schemas import create_schema

SCOPE = Scope.named("shop")
PAYLOADS = [bytes([number]) * 5000 for number in range(4)]
METHODS = """SELECT (SELECT pg_column_compression(value) FROM {schema}.blob),
    (SELECT max(pg_column_compression(record)) FROM {schema}.job)"""


@pytest.mark.parametrize("version", [0, 3])
@pytest.mark.parametrize("method", ["lz4", "pglz"])
def test_lz4_is_used_if_the_server_has_it(postgres, postgres_schema, postgres_url, monkeypatch, version, method):
    if method == "pglz":
        relations = migration_steps._RELATIONS.replace(migration_script.HAS_LZ4, "false")
        monkeypatch.setattr(migration_steps, "_RELATIONS", relations)
        monkeypatch.setattr(migration_script, "HAS_LZ4", "false")
    if version:
        create_schema(postgres, postgres_schema, version)
    migrate(postgres_url)
    with connect(postgres_url) as queue, postgres.connect(autocommit=False) as application:
        application.execute("SET default_toast_compression = pglz")
        queue.using(application).enqueue_many(SCOPE, [JobSpec("k", bytes(size)) for size in (3000, 9000)])
        assert application.execute(queue.database.sql(METHODS)).fetchone() == (method, method)
        assert application.execute("SHOW default_toast_compression").fetchone() == ("pglz",)
        assert queue.database.run(migration_steps.pending) == []


@pytest.mark.quick
def test_chosen_method_is_kept(postgres, postgres_schema, postgres_url):
    create_schema(postgres, postgres_schema, 3)
    postgres.execute(f"ALTER TABLE {postgres_schema}.blob ALTER value SET COMPRESSION pglz")
    migrate(postgres_url)
    with connect(postgres_url) as queue:
        queue.enqueue(SCOPE, "k", PAYLOADS[0])
        assert queue.database.read(METHODS) == [("pglz", None)]


@pytest.mark.parametrize(
    ("name", "value", "later_loads"), [("_MAX_LOADED_BYTES", 15_000, 1), ("_PAYLOADS", "SELECT failure", 4)]
)
def test_claim_loads_the_payloads_that_it_can(postgres_url, monkeypatch, name, value, later_loads):
    monkeypatch.setattr(leasing, name, value)
    with connect(postgres_url) as queue:
        queue.enqueue_many(SCOPE, [JobSpec("k", payload) for payload in PAYLOADS])
        jobs = queue.lease_many(SCOPE, 4, worker_id="w")
        with patch.object(queue.database, "read", wraps=queue.database.read) as read:
            assert [job.payload for job in jobs] == PAYLOADS
        assert read.call_count == later_loads
