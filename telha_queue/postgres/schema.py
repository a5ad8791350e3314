"""Upgrades a queue's schema, given its URL. This is the library behind `telha migrate`."""

from __future__ import annotations

from contextlib import closing

from telha_queue.engines.postgres import migration
from telha_queue.engines.postgres.address import parse_url
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.migration import latest_version as latest_version
from telha_queue.errors import InvalidArgument, short_repr


def migrate(url: str, *, patience_secs: float = 30) -> list[str]:
    """Create or upgrade the schema in one transaction, and return the names of the applied migrations.

    Raises UnsupportedVersion for a newer schema, and TooBusy if another transaction holds a table for five seconds.
    """
    with closing(Database(url, patience_secs=patience_secs, checks_schema=False)) as database:
        return database.run(lambda session: migration.apply(session, database.address), writes=True)


def migration_sql(url: str, *, after: int | None = None, patience_secs: float = 30) -> str:
    """Return the SQL that `migrate` would run, or "" if the schema is current.

    With `after`, assume that schema version (0 for a new queue) instead of connecting.
    """
    address = parse_url(url)
    if after is None:
        with closing(Database(url, patience_secs=patience_secs, checks_schema=False)) as database:
            after = database.run(lambda session: migration.stored_version(session, address))
    elif type(after) is not int or not 0 <= after <= latest_version():
        raise InvalidArgument(f"after must be a schema version from 0 to {latest_version()}, not {short_repr(after)}")
    return migration.script(address, after)
