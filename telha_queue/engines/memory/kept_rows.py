"""The rows of the memory engine and its archive: what the families `jobs` and `archive` are on disk, side by side.

It knows which of the two a job stands in; it knows nothing of ages, verbs or threads.
"""

from __future__ import annotations

from collections.abc import Iterator

from telha_queue.engines.memory.sorted_rows import SortedRows
from telha_queue.job import JobState
from telha_queue.model.record import RecordFields
from telha_queue.scope import SCOPE_BYTES

FINISHED = (JobState.COMPLETED, JobState.DEAD)


class KeptRows(SortedRows):
    """The live rows; `archive` has the others. Found by id, and read and moved by key, are both."""

    def __init__(self) -> None:
        super().__init__()
        self.archive = SortedRows()

    def __getitem__(self, key: bytes) -> RecordFields:
        return self.archive[key] if key in self.archive else super().__getitem__(key)

    def is_archived(self, key: bytes) -> bool:
        """Whether that row stands in the archive."""
        return key in self.archive

    def find(self, job_id: bytes) -> bytes | None:
        """The key of a job at present."""
        return super().find(job_id) or self.archive.find(job_id)

    def move(self, key: bytes, fields: RecordFields) -> bytes:
        """Delete a row, wherever it stands, and put the job's new one among the live ones; returns its key."""
        self.remove(key)
        return self.put(key[:SCOPE_BYTES], fields)

    def amend(self, key: bytes, fields: RecordFields) -> None:
        """Change a row that stays where it stands, which may be the archive."""
        if key in self.archive:
            self.archive.amend(key, fields)
        else:
            super().amend(key, fields)

    def shelve(self, key: bytes) -> None:
        """Move a row into the archive as it is; one that is there stays."""
        fields = self[key]
        self.remove(key)
        self.archive.put(key[:SCOPE_BYTES], fields)

    def remove(self, key: bytes) -> None:
        """Delete a row, wherever it stands."""
        if key in self.archive:
            self.archive.drop(key)
        else:
            self.drop(key)

    def finished(self) -> Iterator[bytes]:
        """Keys of finished jobs, live ones and archived ones."""
        for state in FINISHED:
            yield from self.keys(None, state)
            yield from self.archive.keys(None, state)

    def all_scopes(self) -> list[bytes]:
        """Scopes that have a job, archived or not, in key order."""
        return sorted({*self.scopes(), *self.archive.scopes()})

    def clear(self) -> None:
        """Forget every row."""
        super().clear()
        self.archive.clear()
