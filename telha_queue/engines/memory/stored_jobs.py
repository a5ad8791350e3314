"""The jobs that a memory engine stores: what they are, and the verbs that only read them. Moves none."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import islice
from uuid import UUID

from telha_queue._codec import encode_record
from telha_queue.engines.interface import JobRecords, Kinds, ScopeNames
from telha_queue.engines.memory.feed import Feed
from telha_queue.engines.memory.kept_rows import KeptRows
from telha_queue.engines.memory.pauses import Pauses
from telha_queue.errors import JobNotFound
from telha_queue.job import JobRecord, JobState
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import is_expired
from telha_queue.reports import Changes
from telha_queue.scope import SCOPE_BYTES, Scope, scope_as_stored


class StoredJobs(Pauses):
    """Every job, and what stands beside it; `engine.Engine` says what each verb means."""

    def __init__(self) -> None:
        super().__init__()
        self._rows = KeptRows()
        self._payloads: dict[bytes, bytes] = {}
        self._results: dict[bytes, bytes] = {}
        self._names: dict[bytes, str] = {}
        self._by_idempotency: dict[tuple[bytes, str], bytes] = {}
        self._feed = Feed()
        self._by_unique: dict[tuple[bytes, str], bytes] = {}
        self._last_created_us = 0
        self._last_seen_us = 0

    def get(self, scope: bytes, job_id: bytes) -> JobRecord:
        with self._locked():
            return self._record(self._find(scope, job_id))

    def find(self, job_id: bytes) -> JobRecord:
        with self._locked():
            return self._record(self._find(None, job_id))

    def list(
        self,
        scope: bytes | None,
        state: JobState | None,
        kinds: Kinds,
        limit: int,
        after: bytes | None,
        archived: bool = False,
    ) -> JobRecords:
        with self._locked():
            keys = (self._rows.archive if archived else self._rows).keys(scope, state, after or b"")
            wanted = (key for key in keys if is_wanted(self._rows[key].kind, kinds))
            return [self._record(key) for key in islice(wanted, limit)]

    def counts(self, scope: bytes | None, kinds: Kinds) -> dict[JobState, int]:
        with self._locked():
            if kinds is None:
                return {state: self._rows.count(scope, state) for state in JobState}
            return {state: sum(is_wanted(kind, kinds) for kind in self._kinds(scope, state)) for state in JobState}

    def counts_by_kind(self, scope: bytes | None) -> dict[str, dict[JobState, int]]:
        with self._locked():
            counted = {state: Counter(self._kinds(scope, state)) for state in JobState}
        kinds = sorted(set().union(*counted.values()), key=str.encode)
        return {kind: {state: counted[state][kind] for state in JobState} for kind in kinds}

    def oldest_ready(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        with self._locked():
            rows = self._leasable(scope, kinds, now_us)
            since = (max(row.created_at, row.not_before or 0) for row in rows if (row.not_before or 0) <= now_us)
            return min(since, default=None)

    def keep_changes(self, kept: int) -> int:
        with self._locked():
            return self._feed.keep(kept)

    def changes(self, scope: bytes | None, after: int, limit: int) -> Changes:
        with self._locked():
            return self._feed.read(scope, after, limit)

    def scopes(self) -> ScopeNames:
        with self._locked():
            return [(scope, self._names.get(scope)) for scope in self._rows.all_scopes()]

    def last_seen_us(self) -> int:
        """The latest time at which a job was stored or moved."""
        with self._locked():
            return self._last_seen_us

    # Waiting.

    def next_due_us(self, scope: bytes | None, kinds: Kinds, now_us: int) -> int | None:
        """When the first gate before a job of a wanted kind opens.

        It may have opened already, since the caller looked: leaving it out would let the caller sleep beside a job.
        """
        with self._locked():
            rows = self._leasable(scope, kinds, now_us)
            return min((row.not_before for row in rows if row.not_before), default=None)

    def _leasable(self, scope: bytes | None, kinds: Kinds, now_us: int) -> Iterator[RecordFields]:
        """The pending jobs that a lease may take once their gates are open. With the lock held."""
        for key in self._rows.pending(scope):
            row = self._rows[key]
            if not is_wanted(row.kind, kinds) or is_expired(row, now_us) or row.waits_for:
                continue
            if not self._is_paused(key[:SCOPE_BYTES], row.kind):
                yield row

    def close(self) -> None:
        """Wake waiters and forget every job."""
        with self._ending():
            self._rows.clear()
            self._payloads.clear()
            self._results.clear()
            self._data.clear()
            self._names.clear()
            self._pauses.clear()
            self._by_idempotency.clear()
            self._by_unique.clear()

    def load_payload(self, job_id: bytes) -> bytes:
        """Read a payload that is kept aside."""
        with self._locked():
            self._find(None, job_id)
            return self._payloads[job_id]

    def load_result(self, job_id: bytes) -> bytes:
        """Read a result that is kept aside."""
        with self._locked():
            self._find(None, job_id)
            return self._results[job_id]

    def scope_of(self, scope: bytes) -> Scope:
        """The scope of a record, with its name."""
        return scope_as_stored(scope, self._names.get(scope))

    # Called with the lock held.

    def _find(self, scope: bytes | None, job_id: bytes) -> bytes:
        """The key of that job. A job of another scope is not found, like one that does not exist."""
        key = self._rows.find(job_id)
        if key is None or scope not in (None, key[:SCOPE_BYTES]):
            raise JobNotFound(UUID(bytes=job_id))
        return key

    def _kinds(self, scope: bytes | None, state: JobState) -> Iterator[str]:
        """The kind of each job."""
        return (self._rows[key].kind for key in self._rows.keys(scope, state))

    def _record(self, key: bytes, is_new: bool = False) -> JobRecord:
        return JobRecord(key, encode_record(self._rows[key]), self, self._rows.is_archived(key), is_new)


def is_wanted(kind: str, kinds: Kinds) -> bool:
    """Whether a filter lets a kind through."""
    return kinds is None or any(kind == text if is_exact else kind.startswith(text) for text, is_exact in kinds)
