"""Upgrades a queue's schema, given its URL. This is the library behind `telha migrate`."""

from __future__ import annotations

from contextlib import closing

from telha_queue.engines.postgres import migration, migration_script, migration_steps
from telha_queue.engines.postgres.address import parse_url
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.migration_script import latest_version as latest_version
from telha_queue.errors import InvalidArgument, short_repr


def schema_version(url: str, patience_secs: float) -> int:
    """Return the version of an existing queue's schema, without upgrading it."""
    with closing(Database(url, patience_secs=patience_secs, checks_schema=False)) as database:
        return database.run(lambda session: migration.existing_version(session, database.address))


def migrate(url: str, *, patience_secs: float = 30) -> list[str]:
    """Create or upgrade the schema without blocking writers, and return the names of the applied migrations.

    Waits for index builds, which wait for older transactions. An interrupted call may be repeated. Raises
    UnsupportedVersion for an incompatible schema, and TooBusy if another transaction holds a table for `patience_secs`.
    If that only postpones lz4 compression, it logs a warning instead.
    """
    with closing(Database(url, patience_secs=patience_secs, checks_schema=False)) as database:
        address = database.address
        applied = database.run(lambda session: migration.upgrade(session, address, patience_secs), writes=True)
        database.run(migration.repair, writes=True)
        is_ours = database.run(lambda session: migration.stored_version(session, address)) == latest_version()
        if is_ours and database.run(migration_steps.pending):
            migration_steps.finish(address, patience_secs)
    return applied


def migration_sql(url: str, *, after: int | None = None, patience_secs: float = 30) -> str:
    """Return the pending migrations as one transaction, or "" if there are none.

    Unlike `migrate`, the transaction blocks the queue while it builds indexes, and fails if a table is in use.
    With `after`, assume that schema version (0 for a new queue) instead of connecting.
    """
    address = parse_url(url)
    if after is None:
        with closing(Database(url, patience_secs=patience_secs, checks_schema=False)) as database:
            after = database.run(lambda session: migration.stored_version(session, address))
    elif type(after) is not int or not 0 <= after <= latest_version():
        raise InvalidArgument(f"after must be a schema version from 0 to {latest_version()}, not {short_repr(after)}")
    return address.sql(migration_script.transaction(after, includes_steps=True)) if after < latest_version() else ""
