"""The conformance suite reuses schemas, so emptying one must leave nothing of the previous test."""

from telha_queue import Scope, connect


def row_counts(postgres, schema):
    tables = postgres.execute("SELECT tablename FROM pg_tables WHERE schemaname = %s", [schema])
    return {table: postgres.execute(f"SELECT count(*) FROM {schema}.{table}") for (table,) in tables}


def test_emptied_schema_has_the_rows_of_a_new_one(postgres, postgres_schema, postgres_url):
    connect(postgres_url).close()
    with postgres.reused_schema() as schema, connect(postgres.url(schema=schema)) as queue:
        queue.enqueue(Scope.named("acme"), "mail", bytes(5000), idempotency_key="key")
        assert row_counts(postgres, schema) != row_counts(postgres, postgres_schema)
    assert row_counts(postgres, schema) == row_counts(postgres, postgres_schema)
