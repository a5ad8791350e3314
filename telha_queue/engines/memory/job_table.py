"""The job rows of the memory engine: the equivalent of the `jobs`, `archive` and `ids` column families."""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterator
from heapq import merge
from uuid import UUID

from telha_queue._codec import encode_key
from telha_queue.errors import JobNotFound
from telha_queue.job import FINISHED_STATES, KEY_BYTES, JobState
from telha_queue.model.record import RecordFields
from telha_queue.scope import SCOPE_BYTES

_LEASE_ORDER_OFFSET = SCOPE_BYTES + 1
"""Offset of (priority, created_at, job_id) in a key. This suffix defines the lease order across scopes."""


class JobTable:
    """All jobs, live and archived."""

    def __init__(self) -> None:
        self.live = SortedRows()
        self.archive = SortedRows()

    def __getitem__(self, key: bytes) -> RecordFields:
        return self._rows_with(key)[key]

    def is_archived(self, key: bytes) -> bool:
        return key in self.archive

    def find(self, job_id: bytes) -> bytes | None:
        """Return a job's current key, or None."""
        return self.live.find(job_id) or self.archive.find(job_id)

    def key_of(self, scope: bytes | None, job_id: bytes) -> bytes:
        """Return a job's current key. Raises JobNotFound if it does not exist or is in another scope."""
        key = self.find(job_id)
        if key is None or scope not in (None, key[:SCOPE_BYTES]):
            raise JobNotFound(UUID(bytes=job_id))
        return key

    def by_id(self, job_id: bytes) -> RecordFields:
        return self[self.key_of(None, job_id)]

    def move(self, key: bytes, fields: RecordFields) -> bytes:
        """Replace a live or archived row with a live row, and return the new key."""
        self.remove(key)
        return self.live.put(key[:SCOPE_BYTES], fields)

    def overwrite(self, key: bytes, fields: RecordFields) -> None:
        """Update a row in place. An archived row stays archived."""
        self._rows_with(key)[key] = fields

    def move_to_archive(self, key: bytes) -> None:
        fields = self[key]
        self.remove(key)
        self.archive.put(key[:SCOPE_BYTES], fields)

    def remove(self, key: bytes) -> None:
        self._rows_with(key).remove(key)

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

    def _rows_with(self, key: bytes) -> SortedRows:
        return self.archive if key in self.archive else self.live


class SortedRows:
    """Job records sorted by key and indexed by id. Inserting or removing a row invalidates key iterators."""

    def __init__(self) -> None:
        self._keys: list[bytes] = []
        self._fields: dict[bytes, RecordFields] = {}
        self._key_of: dict[bytes, bytes] = {}

    def __getitem__(self, key: bytes) -> RecordFields:
        return self._fields[key]

    def __setitem__(self, key: bytes, fields: RecordFields) -> None:
        """Replace an existing row. The new fields must have the same key."""
        self._fields[key] = fields

    def __contains__(self, key: bytes) -> bool:
        return key in self._fields

    def put(self, scope: bytes, fields: RecordFields) -> bytes:
        """Insert a row and return its key."""
        key = encode_key(scope, fields.state, fields.priority, fields.created_at, fields.job_id)
        insort(self._keys, key)
        self._fields[key] = fields
        self._key_of[fields.job_id] = key
        return key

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

    def pending(self, scope: bytes | None) -> Iterator[bytes]:
        """Yield the keys of pending jobs in lease order."""
        scopes = self.scopes() if scope is None else [scope]
        return merge(*(self.keys(key, JobState.PENDING) for key in scopes), key=lambda key: key[_LEASE_ORDER_OFFSET:])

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
