"""Checks, creates and upgrades the schema, and repairs what a restore or a test tool has left incomplete."""

from __future__ import annotations

import math
from contextlib import suppress

from telha_queue.engines.postgres import migration_steps
from telha_queue.engines.postgres.address import Address
from telha_queue.engines.postgres.failures import sqlstate
from telha_queue.engines.postgres.migration_script import (
    LOCK,
    NAMESPACE,
    VERSION,
    WRONG_VERSION,
    latest_version,
    migrations,
    transaction,
)
from telha_queue.engines.postgres.session import Session, log
from telha_queue.errors import (
    ConfigError,
    InvalidPath,
    JobError,
    PermissionDenied,
    ServerUnreachable,
    StorageError,
    TooBusy,
    UnsupportedVersion,
)

_ALREADY_EXISTS = ("42P07", "42710", "42723")
_IS_UNFINISHED_COPY = "SELECT 1 FROM pg_tables WHERE schemaname = $1 AND tablename = 'unfinished_copy'"
# Function bodies name their schema. pg_restore adds primary keys after the rows.
_CONDITION = f"""
SELECT (SELECT max(telha_version) FROM {{schema}}.migration),
    (SELECT substring(prosrc FROM '"([^"]+)"[.]job') FROM pg_proc
     WHERE pronamespace = {NAMESPACE} AND proname = 'write_v1' LIMIT 1),
    EXISTS (SELECT FROM pg_constraint WHERE connamespace = {NAMESPACE} AND conname = 'job_pkey')"""
_LACKS_ROWS = """
SELECT NOT (EXISTS (SELECT FROM {schema}.meta) AND EXISTS (SELECT FROM {schema}.feed)
    AND EXISTS (SELECT FROM {schema}.access_tokens) AND EXISTS (SELECT FROM {schema}.migration))"""
# Logical replication does not copy sequences. Numbered changes no longer depend on this one.
_NUMBER_REPLICATED_CHANGES = """
SELECT {schema}.advance_feed_v1(2147483647, true) FROM (SELECT max(arrival) FROM {schema}.change WHERE seq IS NULL) last
WHERE last.max > coalesce(pg_sequence_last_value(pg_get_serial_sequence('{schema}.change', 'arrival')), 0)"""


def stored_version(session: Session, address: Address) -> int:
    """Return the schema's version, or 0 if it holds no queue. Raises an error if this release cannot use it."""
    rows = session.execute(f"SELECT {VERSION}")
    if not rows:
        return 0
    version: int = rows[0][0]
    [(required, original_name, has_keys)] = session.execute(_CONDITION)
    if (required or version) > latest_version():
        raise UnsupportedVersion(
            f"{address.name} has schema version {required or version}, but this release supports up to "
            f"{latest_version()}; upgrade telha-queue"
        )
    if not has_keys:
        raise StorageError(
            f"{address.name}: schema {address.schema} is incomplete; wait for its restore to finish, "
            "or drop it with DROP SCHEMA ... CASCADE to start with an empty queue"
        )
    if original_name != address.schema:
        raise ConfigError(
            f"{address.name}: schema {address.schema} was created as {original_name}, which its functions still use; "
            "rename it back with ALTER SCHEMA, then move the queue with telha copy"
        )
    return version


def existing_version(session: Session, address: Address) -> int:
    """Like `stored_version`, but raise InvalidPath if the schema holds no queue."""
    if version := stored_version(session, address):
        return version
    raise InvalidPath(f"{address.name} has no queue in schema {address.schema}; create it with telha migrate")


def require_current(session: Session, address: Address, create: bool) -> bool:
    """Prepare the schema for use: upgrade it, or create it if it is missing and `create` is true.

    Returns whether this call created it. Raises ConfigError if it needs an upgrade that this role cannot make.
    """
    applied = []
    version = stored_version(session, address) if create else existing_version(session, address)
    try:
        if version < latest_version():
            applied = upgrade(session, address, session.timeout_secs)
            if applied and version:
                log.info("%s: upgraded the schema from version %d to %d", address.name, version, latest_version())
    except (PermissionDenied, StorageError, TooBusy) as error:  # also a full disk, or an event trigger that forbids DDL
        if version == 0 or isinstance(error, (ServerUnreachable, UnsupportedVersion)):
            raise
        raise ConfigError(
            f"{address.name} has schema version {version} and could not be upgraded to {latest_version()}; "
            f"run telha migrate as the schema's owner ({str(error).removeprefix(f'{address.name}: ')})"
        ) from None
    repair(session)
    if version <= latest_version() and migration_steps.pending(session):
        migration_steps.finish_in_background(address)
    return version == 0 and bool(applied)


def reject_unfinished_copy(session: Session, address: Address) -> None:
    """Raise StorageError if `telha copy` has not finished filling the schema."""
    if session.execute(_IS_UNFINISHED_COPY, (address.schema,)):
        raise StorageError(f"{address.name}: is an unfinished copy; run the same telha copy command again to finish it")


def upgrade(session: Session, address: Address, patience_secs: float) -> list[str]:
    """Apply the pending migrations, without their steps, in one transaction. Returns their names."""

    def attempt() -> list[str]:
        while pending := migrations(version := stored_version(session, address)):
            try:
                _run_transaction(session, transaction(version, includes_steps=False))
                return [migration.path.name for migration in pending]
            except JobError as error:
                if sqlstate(error) in _ALREADY_EXISTS:
                    raise ConfigError(
                        f"{error}; give the queue a schema of its own with ?schema=NAME, "
                        "or remove the remains of an earlier queue with DROP SCHEMA ... CASCADE"
                    ) from None
                if sqlstate(error) != WRONG_VERSION:  # which means that another process was first
                    raise
        return []

    return migration_steps.retry_while_locked(attempt, patience_secs)


def repair(session: Session) -> None:
    """Add the rows that a schema-only restore omits, and keep the change feed in order on a former subscriber."""
    with suppress(PermissionDenied):  # a role that only reads
        if session.execute(_LACKS_ROWS) == [(True,)]:
            _run_transaction(session, f"BEGIN; {LOCK} SELECT {{schema}}.restore_rows_v1(); COMMIT")
        session.execute(_NUMBER_REPLICATED_CHANGES)


def _run_transaction(session: Session, script: str) -> None:
    """Send a whole transaction at once, so that a client that stops cannot keep its locks."""
    timeout_secs, session.timeout_secs = session.timeout_secs, math.inf
    try:
        session.script(script)
    except BaseException:
        session.timeout_secs = timeout_secs
        with suppress(JobError):
            session.script("ROLLBACK")
        raise
    session.timeout_secs = timeout_secs
