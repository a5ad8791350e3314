"""The job rows of the memory engine: the equivalent of the `jobs`, `archive` and `ids` column families."""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterator

from telha_queue.engines.memory.lanes import Lanes
from telha_queue.engines.rules.store import StoredJob
from telha_queue.job import FINISHED_STATES, KEY_BYTES, JobState
from telha_queue.model.record import RecordFields
from telha_queue.scope import SCOPE_BYTES


class JobTable:
    """All jobs, live and archived."""

    def __init__(self) -> None:
        self.live = SortedRows()
        self.archive = SortedRows()
        self.lanes = Lanes()

    def __getitem__(self, key: bytes) -> RecordFields:
        return (self.archive if key in self.archive else self.live)[key]

    def at(self, key: bytes) -> StoredJob:
        return StoredJob(key[:SCOPE_BYTES], self[key], key in self.archive)

    def find(self, job_id: bytes) -> StoredJob | None:
        key = self.live.find(job_id) or self.archive.find(job_id)
        return None if key is None else self.at(key)

    def add(self, job: StoredJob) -> None:
        (self.archive if job.is_archived else self.live).put(job.key, job.fields)
        if job.fields.state == JobState.PENDING:
            self.lanes.update(job, True)

    def pop(self, job_id: bytes) -> StoredJob | None:
        """Remove a job and return it, or None if it does not exist."""
        job = self.find(job_id)
        if job is not None:
            (self.archive if job.is_archived else self.live).remove(job.key)
            if job.fields.state == JobState.PENDING:
                self.lanes.update(job, False)
        return job

    def finished(self) -> Iterator[bytes]:
        """Yield the keys of all finished jobs."""
        for state in FINISHED_STATES:
            yield from self.live.keys(None, state)
            yield from self.archive.keys(None, state)

    def scopes(self) -> list[bytes]:
        return sorted({*self.live.scopes(), *self.archive.scopes()})

    def clear(self) -> None:
        self.live.clear()
        self.archive.clear()
        self.lanes = Lanes()


class SortedRows:
    """Job records sorted by key and indexed by id. Inserting or removing a row invalidates key iterators."""

    def __init__(self) -> None:
        self._keys: list[bytes] = []
        self._fields: dict[bytes, RecordFields] = {}
        self._key_of: dict[bytes, bytes] = {}

    def __getitem__(self, key: bytes) -> RecordFields:
        return self._fields[key]

    def __contains__(self, key: bytes) -> bool:
        return key in self._fields

    def put(self, key: bytes, fields: RecordFields) -> None:
        insort(self._keys, key)
        self._fields[key] = fields
        self._key_of[fields.job_id] = key

    def remove(self, key: bytes) -> None:
        del self._key_of[self._fields.pop(key).job_id]
        del self._keys[bisect_left(self._keys, key)]

    def find(self, job_id: bytes) -> bytes | None:
        return self._key_of.get(job_id)

    def keys(self, scope: bytes | None, state: JobState | None, after: bytes = b"") -> Iterator[bytes]:
        """Yield the keys greater than `after`, in order. None matches any scope or state."""
        for prefix in self._prefixes(scope, state):
            first, end = self._range(prefix)
            for index in range(max(first, bisect_right(self._keys, after)), end):
                yield self._keys[index]

    def count(self, scope: bytes | None, state: JobState) -> int:
        ranges = map(self._range, self._prefixes(scope, state))
        return sum(end - first for first, end in ranges)

    def scopes(self) -> list[bytes]:
        """Return the scopes that have jobs, in key order."""
        scopes = []
        index = 0
        while index < len(self._keys):
            scope = self._keys[index][:SCOPE_BYTES]
            scopes.append(scope)
            index = self._range(scope)[1]
        return scopes

    def clear(self) -> None:
        self._keys.clear()
        self._fields.clear()
        self._key_of.clear()

    def _prefixes(self, scope: bytes | None, state: JobState | None) -> list[bytes]:
        scopes = self.scopes() if scope is None else [scope]
        return scopes if state is None else [key + bytes([state]) for key in scopes]

    def _range(self, prefix: bytes) -> tuple[int, int]:
        """Return the half-open index range of the keys that start with `prefix`."""
        first = bisect_left(self._keys, prefix)
        return first, bisect_right(self._keys, prefix.ljust(KEY_BYTES, b"\xff"), first)
