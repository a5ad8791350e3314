"""Converts the driver's errors to the queue's. Messages name the cause and contain no password or row data."""

from __future__ import annotations

import re

import psycopg

from telha_queue.errors import (
    ConfigError,
    CorruptionError,
    JobError,
    PermissionDenied,
    ServerUnreachable,
    StorageError,
    StorageFull,
    TooBusy,
    Unauthenticated,
)

CLOCK_REFUSED = "TQ001"
TOO_MANY_CONNECTIONS = "53300"
LOCK_NOT_AVAILABLE = "55P03"
READ_ONLY = "25006"
STALE_STATEMENT = ("XX000", "0A000")
"""A prepared statement keeps the OIDs of its types, which change if the schema is created again."""
ROLLED_BACK = ("40001", "40P01")
"""Serialization failure and deadlock: the transaction can run again."""

STANDBY = "the server is a standby or is read-only; connect to the primary, or list all hosts in the URL"
_UNREACHABLE = "the server is unreachable"
_MISSING_OBJECT = "the queue's schema was dropped or changed; connect again, or run telha migrate as its owner"
_UNRECOGNIZED = "(?!)"
"""Stands for the causes that match no pattern, such as network errors and translated messages."""
# By SQLSTATE, or by its two-character class.
_ERRORS: dict[str, tuple[type[JobError], str]] = {
    "08": (ServerUnreachable, _UNREACHABLE),
    "22023": (ConfigError, "a parameter is invalid"),
    READ_ONLY: (ServerUnreachable, STANDBY),
    "25P02": (StorageError, "the transaction has already failed; roll it back"),
    "25P03": (ServerUnreachable, "the server closed an idle transaction"),
    "25P04": (ServerUnreachable, "the server closed a transaction that exceeded its transaction_timeout"),
    "28": (Unauthenticated, "authentication failed; check the user, the password and pg_hba.conf"),
    "3D000": (ConfigError, "the database does not exist; create it or correct the URL"),
    "3F000": (StorageError, _MISSING_OBJECT),
    "40001": (TooBusy, "the call conflicted with another transaction; try again"),
    "40P01": (TooBusy, "the call deadlocked with another transaction; try again"),
    "42501": (PermissionDenied, "the role lacks a privilege; grant it or connect as the owner"),
    "42883": (StorageError, _MISSING_OBJECT),
    "42P01": (StorageError, _MISSING_OBJECT),
    "53100": (StorageFull, "the server's disk is full"),
    TOO_MANY_CONNECTIONS: (TooBusy, "the server has no free connection; lower pool_size or raise the server's limit"),
    LOCK_NOT_AVAILABLE: (TooBusy, "another transaction holds a lock; try again"),
    "57": (ServerUnreachable, _UNREACHABLE),
    "57014": (TooBusy, "the server cancelled the statement"),
    CLOCK_REFUSED: (
        StorageError,
        "the call's time is too far from the database's; try again, and run NTP on its hosts",
    ),
    "XX001": (CorruptionError, "a table is damaged"),
    "XX002": (CorruptionError, "an index is damaged"),
}
# libpq reports no SQLSTATE for a failed connection attempt, and its message has one cause for each host and for each of
# TLS and plain text. The first pattern that matches any cause decides. Temporary causes precede the permanent ones of
# another host, and pg_hba.conf is last because it also rejects the fallback after TLS has failed for any reason.
_CONNECTION_CAUSES = {
    r"password authentication failed": "28000",
    r"too many (clients|connections)|connection slots|no more connections": TOO_MANY_CONNECTIONS,
    r"read-only|hot standby": READ_ONLY,
    _UNRECOGNIZED: "08001",
    r"authentication failed|no password supplied|role .* (does not exist|is not permitted)": "28000",
    r"database .* does not exist|no such database": "3D000",
    r"permission denied for database": "42501",
    r"invalid .*value|bad value|invalid port|could not match|certificate|does not support SSL|service (file )?\""
    r"|unrecognized configuration|unsupported startup|requires a value|invalid command-line": "22023",
    r"pg_hba\.conf": "28000",
}
_CAUSE_PREFIX = re.compile(
    r"^(- host: .*?hostaddr: \S+ )?(connection (failed|is bad): )?connection to server (at|on socket) .*? failed:"
    r"|^- host: .*?hostaddr: \S+ ",
    re.MULTILINE,
)


def translate(error: psycopg.Error, name: str) -> JobError:
    """Convert the error of a statement. `name` is the redacted URL."""
    state = error.sqlstate or ("08006" if isinstance(error, psycopg.OperationalError) else "")
    return _error(state, error.diag.message_primary or str(error), name)


def connection_error(error: Exception, name: str) -> JobError:
    """Convert the error of a connection attempt."""
    text = re.sub(r"\"[^\"]*\"|'[^']*'", '""', str(error))  # host, user and database names could match by accident
    causes = filter(str.strip, _CAUSE_PREFIX.sub("\0", text.rpartition("All failures were:")[2]).split("\0"))
    found = {next((each for each in _CONNECTION_CAUSES if re.search(each, cause)), _UNRECOGNIZED) for cause in causes}
    state = next((state for pattern, state in _CONNECTION_CAUSES.items() if pattern in found), "08001")
    return _error(state, str(error), name)


def sqlstate(error: BaseException) -> str | None:
    """Return the SQLSTATE that an error was converted from, if any."""
    return getattr(error, "sqlstate", None)


def is_transient(error: JobError) -> bool:
    """Return whether the same call may succeed shortly."""
    return isinstance(error, ServerUnreachable) or sqlstate(error) in (*ROLLED_BACK, TOO_MANY_CONNECTIONS)


def _error(state: str, message: str, name: str) -> JobError:
    error_type, cause = _ERRORS.get(state) or _ERRORS.get(state[:2]) or (StorageError, f"PostgreSQL error {state}")
    error = error_type(f"{name}: {cause} ({' '.join(message.split())})")
    vars(error)["sqlstate"] = state
    return error
