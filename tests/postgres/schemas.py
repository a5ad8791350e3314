"""Creates queues of earlier schema versions, and inspects upgrades."""

import threading
from difflib import unified_diff

from telha_queue.postgres import migration_sql
from tests.compat.stored_postgres import dump, load, read_dump
from tests.compat.stored_queue import STORED
from tests.polling import wait_until


def create_schema(server, schema, version):
    """Create an empty queue from the recording of the release with that schema version."""
    load(server, schema, read_dump(STORED / f"postgres_{version}"))
    server.empty(schema)


def wait_for_background_upgrade():
    wait_until(lambda: "telha-migrate" not in [thread.name for thread in threading.enumerate()])


def assert_fully_upgraded(server, schema):
    """Compare with a new queue. pg_dump omits invalid indexes."""
    with server.schema() as new:
        server.execute(migration_sql(server.url(schema=new), after=0))
        upgraded, created = (definitions(server, name) for name in (schema, new))
    assert upgraded == created, "\n".join(unified_diff(upgraded, created, "upgraded", "created", lineterm=""))


def definitions(server, schema):
    # PostgreSQL 18 repeats the inherited NOT NULL of a key column, unless the table was restored from an older dump.
    return [line for line in dump(server, schema, "--schema-only").splitlines() if not line.startswith("    NOT NULL ")]
