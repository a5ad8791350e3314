"""Finds, checks and applies the numbered migrations. Each is a directory of SQL files that run in name order."""

from __future__ import annotations

import math
from pathlib import Path
from typing import NamedTuple

from telha_queue.engines.postgres.address import Address
from telha_queue.engines.postgres.failures import sqlstate
from telha_queue.engines.postgres.session import Session
from telha_queue.errors import ConfigError, InvalidPath, StorageError, UnsupportedVersion

DIRECTORY = Path(__file__).with_name("migrations")

_LOCK = "SELECT pg_advisory_xact_lock(hashtextextended('telha migrate {schema}', 0));"
LOCK_TIMEOUT = "SET LOCAL lock_timeout = '5s';"
"""A migration that waits for a table blocks every later call on that table, so it gives up early."""
# CREATE SCHEMA IF NOT EXISTS would need the CREATE privilege on the database even if the schema exists.
_BOOTSTRAP = """DO $$ BEGIN
    IF NOT EXISTS (SELECT FROM pg_namespace WHERE '"' || nspname || '"' = '{schema}') THEN
        CREATE SCHEMA {schema};
    END IF;
END $$;
CREATE TABLE {schema}.migration (
    telha_version integer PRIMARY KEY,
    applied_at timestamptz NOT NULL DEFAULT now()
);"""
# Reads the catalog itself: the cache behind to_regclass can be stale after a wait for an advisory lock.
_HAS_QUEUE = """
SELECT 1 FROM pg_namespace n JOIN pg_class c ON c.relnamespace = n.oid JOIN pg_attribute a ON a.attrelid = c.oid
WHERE n.nspname = $1 AND c.relname = 'migration' AND a.attname = 'telha_version'
"""
_FIRST_ADDITIVE = 3
_ADDITIVE_VERSION = """
SELECT substring(prosrc FROM '[0-9]+')::integer FROM pg_proc p JOIN pg_namespace n ON n.oid = pronamespace
WHERE nspname = $1 AND proname = 'schema_version'
"""
_IS_UNFINISHED_COPY = "SELECT 1 FROM pg_tables WHERE schemaname = $1 AND tablename = 'unfinished_copy'"
_ALREADY_EXISTS = ("42P07", "42710", "42723")


class Migration(NamedTuple):
    """One step from the previous schema version to `version`."""

    version: int
    path: Path

    def sql(self) -> str:
        """Return its statements. The first ones fail unless the schema has the previous version."""
        statements = [f"-- {self.path.name}"]
        if self.version == 1:
            statements += [_BOOTSTRAP, "INSERT INTO {schema}.migration VALUES (1);"]
        elif self.version >= _FIRST_ADDITIVE:
            statements.append(
                "CREATE OR REPLACE FUNCTION {schema}.schema_version() RETURNS integer LANGUAGE sql "
                f"AS 'SELECT {self.version}';"
            )
        else:
            version = f"SELECT {self.version} FROM {{schema}}.migration WHERE telha_version = {self.version - 1}"
            statements.append(f"INSERT INTO {{schema}}.migration VALUES (({version}));")
        statements.append("SET LOCAL search_path = {schema}, pg_temp;")
        return "\n".join(statements + [file.read_text("utf-8") for file in sorted(self.path.glob("*.sql"))])


def migrations(after: int = 0) -> list[Migration]:
    """Return the migrations that follow a version, in order."""
    found = [Migration(int(path.name[:4]), path) for path in DIRECTORY.glob("[0-9][0-9][0-9][0-9]_*")]
    return sorted(migration for migration in found if migration.version > after)


def latest_version() -> int:
    """Return the schema version that this release uses."""
    return migrations()[-1].version


def stored_version(session: Session, address: Address) -> int:
    """Return the schema's version, or 0 if it holds no queue. Raises UnsupportedVersion if it is too new."""
    if not session.execute(_HAS_QUEUE, (address.schema,)):
        return 0
    version: int = session.execute("SELECT coalesce(max(telha_version), 0) FROM {schema}.migration")[0][0]
    if version > latest_version():
        raise UnsupportedVersion(
            f"{address.name} has schema version {version}, but this release supports up to {latest_version()}; "
            "upgrade telha-queue"
        )
    return max([version, *(additive for (additive,) in session.execute(_ADDITIVE_VERSION, (address.schema,)))])


def require_current(session: Session, address: Address, create: bool) -> None:
    """Check the schema's version, first creating the queue if it is missing and `create` is true, or upgrading it."""
    version = stored_version(session, address)
    if version == 0 and not create:
        raise InvalidPath(f"{address.name} has no queue in schema {address.schema}; create it with telha migrate")
    if version < latest_version():
        apply(session, address)


def reject_unfinished_copy(session: Session, address: Address) -> None:
    """Raise StorageError if `telha copy` has not finished filling the schema."""
    if session.execute(_IS_UNFINISHED_COPY, (address.schema,)):
        raise StorageError(f"{address.name}: is an unfinished copy; run the same telha copy command again to finish it")


def apply(session: Session, address: Address) -> list[str]:
    """Apply the pending migrations in one transaction, under a lock, and return their names."""
    session.timeout_secs = math.inf
    try:
        session.script(f"BEGIN; SET LOCAL statement_timeout = 0; {_LOCK} {LOCK_TIMEOUT}")
        version = stored_version(session, address)
        pending = migrations(version)
        for migration in pending:
            session.script(migration.sql())
        session.script("COMMIT")
    except BaseException as error:
        session.pgconn.finish()  # rolls back
        if sqlstate(error) in _ALREADY_EXISTS:
            raise ConfigError(f"{error}; give the queue a schema of its own with ?schema=NAME") from None
        raise
    return [migration.path.name for migration in pending]


def script(address: Address, after: int) -> str:
    """Return what `apply` would run on a schema of version `after`, or "" if nothing is pending."""
    steps = [migration.sql() for migration in migrations(after)]
    return address.sql("\n".join(["BEGIN;", _LOCK, LOCK_TIMEOUT, *steps, "COMMIT;\n"])) if steps else ""
