"""What an import remembers about exported jobs: the ids of their copies, and the lines that it has postponed.

A dry run also records the owners of keys and its changes to jobs. All this is kept in a temporary SQLite database, so
that memory does not grow with the file.
"""

from __future__ import annotations

import os
import sqlite3
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any, Literal, NamedTuple
from uuid import UUID

from telha_queue.cli.line_reader import Line
from telha_queue.config import MAX_BATCH_JOBS
from telha_queue.errors import InvalidArgument
from telha_queue.job import LAST_ID
from telha_queue.scope import Scope

_KeyType = Literal["idempotency", "unique"]
_Change = Literal["coalesced", "died", "expired"]

_BATCH_CHARS = 1024 * 1024
_SCHEMA = """
CREATE TABLE IF NOT EXISTS copy (line INTEGER PRIMARY KEY, scope BLOB, source_id BLOB, job_id BLOB, is_new INTEGER);
CREATE INDEX IF NOT EXISTS copy_by_source ON copy (source_id);
CREATE INDEX IF NOT EXISTS copy_by_job ON copy (job_id) WHERE is_new;
CREATE TABLE IF NOT EXISTS left_to_workflow (source_id BLOB PRIMARY KEY);
CREATE TABLE IF NOT EXISTS kept_progress (source_id BLOB PRIMARY KEY);
CREATE TABLE IF NOT EXISTS nested_copy (source_id BLOB PRIMARY KEY, job_id BLOB);
CREATE TEMP TABLE postponed (line INTEGER PRIMARY KEY, scope BLOB, source_id BLOB, position BLOB, text TEXT);
CREATE INDEX postponed_by_source ON postponed (source_id);
CREATE INDEX postponed_in_order ON postponed (position);
CREATE TEMP TABLE owner (
    scope BLOB, key_type TEXT, key TEXT, job_id BLOB, kind TEXT, state INTEGER, payload_hash BLOB,
    PRIMARY KEY (scope, key_type, key)
);
CREATE TEMP TABLE change (job_id BLOB, name TEXT, PRIMARY KEY (job_id, name));
"""


class Copy(NamedTuple):
    """The job that a line became. `source_id` is None unless the line was exported, and `job_id` if it must not run."""

    line: int
    scope: Scope
    source_id: UUID | None
    job_id: UUID | None
    is_new: bool = False


class KeyOwner(NamedTuple):
    """The job that holds an idempotency key or a unique key. `payload_hash` is None if any payload matches."""

    job_id: UUID
    kind: str
    state: int
    payload_hash: bytes | None = None


class ImportState:
    """The state of one import. Its methods raise OSError if the temporary directory is full."""

    def __init__(self, id_map: str | None) -> None:
        """Start with the copies in `id_map`, a file written by `save`. Raises InvalidArgument for any other file."""
        self._db = sqlite3.connect("")
        if id_map is not None:
            try:
                with closing(sqlite3.connect(f"{Path(id_map).absolute().as_uri()}?mode=ro", uri=True)) as saved:
                    saved.execute("SELECT line, scope, source_id, job_id, is_new FROM copy LIMIT 1")
                    saved.backup(self._db)
            except sqlite3.Error as error:
                self._db.close()
                raise InvalidArgument(f"{id_map} is not the id map of an interrupted import ({error})") from None
        self._db.executescript(_SCHEMA)

    def close(self) -> None:
        """Delete the database."""
        self._db.close()

    def save(self) -> str | None:
        """Write the copies to a new file in the temporary directory and return its path, or None if there are none."""
        if not self.has_copies():
            return None
        descriptor, path = tempfile.mkstemp(prefix="telha-import-", suffix=".ids")
        os.close(descriptor)
        with as_os_error(), closing(sqlite3.connect(path)) as saved:
            self._db.commit()
            self._db.backup(saved)
        return path

    def add_copies(self, copies: Iterable[Copy]) -> None:
        """Record the outcome of lines."""
        rows = [
            (line, scope.key, source_id and source_id.bytes, job_id and job_id.bytes, is_new)
            for line, scope, source_id, job_id, is_new in copies
        ]
        with as_os_error(), self._db:
            self._db.executemany("INSERT OR REPLACE INTO copy VALUES (?, ?, ?, ?, ?)", rows)

    def has_copies(self) -> bool:
        """Whether the outcome of any line is recorded."""
        return self._first("SELECT 1 FROM copy UNION ALL SELECT 1 FROM left_to_workflow") is not None

    def has_line(self, number: int) -> bool:
        """Whether the outcome of a line is recorded."""
        return self._first("SELECT 1 FROM copy WHERE line = ?", number) is not None

    def copy_of(self, scope: Scope, source_id: UUID) -> Copy | None:
        """Return the first copy of an exported job."""
        query = "SELECT line, job_id, is_new FROM copy WHERE source_id = ? AND scope = ? ORDER BY line"
        row = self._first(query, source_id.bytes, scope.key)
        return None if row is None else Copy(row[0], scope, source_id, row[1] and UUID(bytes=row[1]), row[2])

    def new_id_of(self, source_id: UUID) -> UUID | None:
        """Return the id of an exported job's first copy in any scope."""
        row = self._first("SELECT job_id FROM copy WHERE source_id = ? ORDER BY line", source_id.bytes)
        row = row or self._first("SELECT job_id FROM nested_copy WHERE source_id = ?", source_id.bytes)
        return UUID(bytes=row[0]) if row and row[0] else None

    def add_nested_copy(self, source_id: UUID, job_id: UUID) -> None:
        """Record a workflow that was restored from its parent's line. Its own line may be skipped or missing."""
        self._first("INSERT OR IGNORE INTO nested_copy VALUES (?, ?)", source_id.bytes, job_id.bytes)
        self.keep_progress(source_id)

    def leave_to_workflow(self, source_id: UUID) -> None:
        """Record that an exported job was skipped, because its workflow will enqueue it again."""
        self._first("INSERT OR IGNORE INTO left_to_workflow VALUES (?)", source_id.bytes)

    def is_left_to_workflow(self, source_id: UUID) -> bool:
        """Whether `leave_to_workflow` was called for an exported job."""
        return self._first("SELECT 1 FROM left_to_workflow WHERE source_id = ?", source_id.bytes) is not None

    def keep_progress(self, source_id: UUID) -> None:
        """Record that an exported job does not start again: its copy resumes, or has finished."""
        self._first("INSERT OR IGNORE INTO kept_progress VALUES (?)", source_id.bytes)

    def keeps_progress(self, source_id: UUID) -> bool:
        """Whether `keep_progress` was called for an exported job."""
        return self._first("SELECT 1 FROM kept_progress WHERE source_id = ?", source_id.bytes) is not None

    def was_created_for_another(self, job_id: UUID, source_id: UUID) -> bool:
        """Whether this import created a job as the copy of an exported job other than `source_id`."""
        query = "SELECT 1 FROM copy WHERE job_id = ? AND is_new AND source_id != ?"
        return self._first(query, job_id.bytes, source_id.bytes) is not None

    def postpone(self, line: Line, scope: Scope, source_id: UUID | None, is_pending: bool) -> None:
        """Keep a line for `postponed`."""
        source = None if source_id is None else source_id.bytes
        position = bytes([not is_pending]) + (source or LAST_ID) + line.number.to_bytes(8)
        self._first("INSERT INTO postponed VALUES (?, ?, ?, ?, ?)", line.number, scope.key, source, position, line.text)

    def is_postponed(self, scope: Scope | None, source_id: UUID) -> bool:
        """Whether the line of an exported job is postponed. None stands for any scope."""
        query = "SELECT 1 FROM postponed WHERE source_id = ? AND scope = coalesce(?, scope)"
        return self._first(query, source_id.bytes, None if scope is None else scope.key) is not None

    def postponed(self) -> Iterator[list[Line]]:
        """Yield the postponed lines in batches of at most one line plus 1 MiB.

        Pending jobs come first, so that they keep their unique keys. Then the order is that of the original ids, which
        is the order of enqueueing, and so puts dependencies before their dependents.
        """
        query = "SELECT position, line, text FROM postponed WHERE position > ? ORDER BY position"
        position = b""
        while True:
            batch: list[Line] = []
            chars = 0
            while len(batch) < MAX_BATCH_JOBS and chars < _BATCH_CHARS and (row := self._first(query, position)):
                position, number, text = row
                batch.append(Line(number, text))
                chars += len(text)
            if not batch:
                return
            yield batch

    def remove_postponed(self, number: int) -> None:
        """Forget a postponed line."""
        self._first("DELETE FROM postponed WHERE line = ?", number)

    def key_owner(self, scope: Scope, key_type: _KeyType, key: str) -> KeyOwner | None:
        """Return the recorded owner of a key."""
        query = "SELECT job_id, kind, state, payload_hash FROM owner WHERE scope = ? AND key_type = ? AND key = ?"
        row = self._first(query, scope.key, key_type, key)
        return None if row is None else KeyOwner(UUID(bytes=row[0]), *row[1:])

    def set_key_owner(self, scope: Scope, key_type: _KeyType, key: str, owner: KeyOwner) -> None:
        """Record the owner of a key."""
        row = scope.key, key_type, key, owner.job_id.bytes, owner.kind, int(owner.state), owner.payload_hash
        self._first("INSERT OR REPLACE INTO owner VALUES (?, ?, ?, ?, ?, ?, ?)", *row)

    def release_unique_key(self, scope: Scope, key: str) -> None:
        """Forget the owner of a unique key."""
        self._first("DELETE FROM owner WHERE scope = ? AND key_type = 'unique' AND key = ?", scope.key, key)

    def add_change(self, job_id: UUID, change: _Change) -> None:
        """Record what a line would do to a job, which is either stored or that of a line."""
        self._first("INSERT OR IGNORE INTO change VALUES (?, ?)", job_id.bytes, change)

    def has_change(self, job_id: UUID, change: _Change) -> bool:
        """Whether a change to a job is recorded."""
        return self._first("SELECT 1 FROM change WHERE job_id = ? AND name = ?", job_id.bytes, change) is not None

    def _first(self, statement: str, *parameters: object) -> Any:
        """Execute a statement and return its first row, or None."""
        with as_os_error():
            return self._db.execute(statement, parameters).fetchone()


@contextmanager
def as_os_error() -> Iterator[None]:
    """Turn the failure of a temporary database into an OSError."""
    try:
        yield
    except sqlite3.Error as error:
        raise OSError(f"cannot write a temporary file ({error}); free space or set TMPDIR") from None
