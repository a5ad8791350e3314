"""Application data with an expiry time, for results, chords and bindings."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator, Mapping

from telha_queue import Queue
from telha_queue.contrib.celery.outages import Caller, attempt

_TIME_BYTES = 8
_NEVER = b"\xff" * _TIME_BYTES
_PAGE_ROWS = 500  # deleting a row with its index entry takes two of a transaction's 1,000 writes
_SWEEP_ROWS = 100
_SWEEP_INTERVAL_SECS = 10


class ExpiringStore:
    """A family of rows that start with their expiry time, and a second family that indexes them by that time.

    Reads ignore expired rows. Writers delete them, so a store that is written to does not grow without bound.
    """

    def __init__(self, queue: Queue, family: str, call: Caller = attempt) -> None:
        """Each read and write is idempotent, and is made through `call`."""
        self.queue = queue
        self.call = call
        self._rows, self._index = queue.data(family), queue.data(f"{family}.expiry")
        self._sweeps_at = 0.0

    def get(self, key: bytes) -> bytes | None:
        row = self.call(self._rows.get, key)
        return row[_TIME_BYTES:] if row is not None and row[:_TIME_BYTES] > self._time_in(0) else None

    def items(self, prefix: bytes, page_rows: int = _PAGE_ROWS) -> Iterator[tuple[bytes, bytes]]:
        """Yield the keys that start with `prefix` and their values, in key order."""
        now, after = self._time_in(0), None
        while page := self.call(self._rows.scan, prefix, after=after, limit=page_rows):
            yield from ((key, row[_TIME_BYTES:]) for key, row in page if row[:_TIME_BYTES] > now)
            after = page[-1][0]

    def put(self, values: Mapping[bytes, bytes], ttl_secs: float | None) -> None:
        """Write values atomically. They never expire if `ttl_secs` is None or 0."""
        self.call(self._put, values, ttl_secs)

    def _put(self, values: Mapping[bytes, bytes], ttl_secs: float | None) -> None:
        if time.monotonic() >= self._sweeps_at and not self.sweep():
            self._sweeps_at = time.monotonic() + _SWEEP_INTERVAL_SECS
        expiry = self._time_in(ttl_secs) if ttl_secs else _NEVER
        with self.queue.transaction() as tx:
            for key, value in values.items():
                tx.put(self._rows.name, key, expiry + value)
                if ttl_secs:
                    tx.put(self._index.name, expiry + key, b"")

    def delete(self, key: bytes) -> None:
        if (row := self.call(self._rows.get, key)) is not None:
            self.call(self._delete_rows, [(key, row)])

    def clear(self, prefix: bytes) -> None:
        """Delete the keys that start with `prefix`. Not atomic."""
        while page := self.call(self._rows.scan, prefix, limit=_PAGE_ROWS):
            self.call(self._delete_rows, page)

    def sweep(self) -> bool:
        """Delete a batch of expired rows, and return whether more may be left.

        Application data has no conditional delete, so a write to an already expired key is lost if it falls between
        this method's read of that key and its commit.
        """
        now = self._time_in(0)
        due = [entry for entry, _ in self._index.scan(limit=_SWEEP_ROWS) if entry[:_TIME_BYTES] <= now]
        if due:
            with self.queue.transaction() as tx:
                for entry in due:
                    tx.delete(self._index.name, entry)
                    expiry, key = entry[:_TIME_BYTES], entry[_TIME_BYTES:]
                    if (self._rows.get(key) or b"").startswith(expiry):  # otherwise it has been rewritten since
                        tx.delete(self._rows.name, key)
        return len(due) == _SWEEP_ROWS

    def _delete_rows(self, rows: Iterable[tuple[bytes, bytes]]) -> None:
        with self.queue.transaction() as tx:
            for key, row in rows:
                tx.delete(self._rows.name, key)
                tx.delete(self._index.name, row[:_TIME_BYTES] + key)

    def _time_in(self, secs: float) -> bytes:
        return (self.queue.now_us() + round(secs * 1_000_000)).to_bytes(_TIME_BYTES)
