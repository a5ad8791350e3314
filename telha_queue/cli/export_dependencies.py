"""Finds the dependencies that an export's filter has left out."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterable
from uuid import UUID

from telha_queue.cli.import_state import as_os_error
from telha_queue.scope import Scope

_SCHEMA = """
CREATE TABLE written (job_id BLOB PRIMARY KEY) WITHOUT ROWID;
CREATE TABLE needed (job_id BLOB PRIMARY KEY, scope BLOB) WITHOUT ROWID;
"""


class Dependencies:
    """The ids that an export has written and referred to, in a temporary database so that memory does not grow.

    Its methods raise OSError if the temporary directory is full.
    """

    def __init__(self) -> None:
        self._db = sqlite3.connect("")
        self._db.executescript(_SCHEMA)

    def close(self) -> None:
        """Delete the database."""
        self._db.close()

    def add(self, scope: Scope, job_id: UUID, depends_on: Iterable[UUID]) -> None:
        """Record a job that needs no further line, and the jobs that it needs."""
        with as_os_error():
            self._db.execute("INSERT OR IGNORE INTO written VALUES (?)", (job_id.bytes,))
            for each in depends_on:
                self._db.execute("INSERT OR IGNORE INTO needed VALUES (?, ?)", (each.bytes, scope.key))

    def pop_missing(self) -> tuple[Scope, UUID] | None:
        """Return a dependency that has been neither written nor returned before, or None."""
        with as_os_error():
            while row := self._db.execute("SELECT job_id, scope FROM needed LIMIT 1").fetchone():
                job_id, scope = row
                self._db.execute("DELETE FROM needed WHERE job_id = ?", (job_id,))
                if self._db.execute("INSERT OR IGNORE INTO written VALUES (?)", (job_id,)).rowcount:
                    return Scope(scope), UUID(bytes=job_id)
        return None
