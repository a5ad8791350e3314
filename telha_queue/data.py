"""Application data: named families of key-value pairs that can be written atomically with job operations."""

from __future__ import annotations

from collections.abc import Iterator

from telha_queue.config import MAX_BATCH_BYTES
from telha_queue.engines.interface import Engine
from telha_queue.errors import InvalidArgument
from telha_queue.facade import arguments as check

MAX_FAMILY_BYTES = 64
MAX_KEY_BYTES = 1024
MAX_SCAN = 1000
STEPS_FAMILY = "telha.steps"
"""Steps and output. Each key starts with the scope's key and the id of the job that owns the row."""

Rows = list[tuple[bytes, bytes]]


def family_prefix(name: str) -> bytes:
    """Return the key prefix of a family. The length byte keeps it from being a prefix of another family's."""
    encoded = check.name("the family name", name, MAX_FAMILY_BYTES).encode()
    return bytes([len(encoded)]) + encoded


STEPS_PREFIX = family_prefix(STEPS_FAMILY)


def row_key(name: str, key: bytes) -> bytes:
    """Validate a family name and key, and combine them into the stored key."""
    checked = check.blob("key", key, MAX_KEY_BYTES, is_fixed=True)
    if not checked:
        raise InvalidArgument("key is empty")
    return (STEPS_PREFIX if name is STEPS_FAMILY else family_prefix(name)) + checked


def split_key(stored: bytes) -> tuple[str, bytes]:
    """Split a stored key or key prefix into the family name and the application's key."""
    end = 1 + stored[0]
    return stored[1:end].decode(), stored[end:]


class Data:
    """A read-only view of one family of application data. Thread-safe.

    Write with `Transaction.put` and `Transaction.delete`. Reads see only committed data.
    """

    def __init__(self, name: str, engine: Engine) -> None:
        """Use `Queue.data` instead of calling this directly."""
        self._name = name
        self._prefix = family_prefix(name)
        self._engine = engine

    @property
    def name(self) -> str:
        """The family's name."""
        return self._name

    def get(self, key: bytes) -> bytes | None:
        """Return the value of a key, or None. Raises StoreClosed if the queue is closed."""
        return self._engine.data_get(row_key(self._name, key))

    def scan(self, prefix: bytes = b"", *, after: bytes | None = None, limit: int = 100) -> Rows:
        """Return up to `limit` (1 to 1,000) key-value pairs whose key starts with `prefix`, in key order.

        To get the next page, pass the last key as `after`. A page is cut short before it exceeds 16 MiB, but always
        includes the first row, so only an empty page marks the end.
        """
        stored_prefix = self._prefix + check.blob("prefix", prefix, MAX_KEY_BYTES, is_fixed=True)
        after_key = (
            stored_prefix[:-1]
            if after is None
            else self._prefix + check.blob("after", after, MAX_KEY_BYTES, is_fixed=True)
        )
        max_rows = check.integer("limit", limit, 1, MAX_SCAN)
        rows = self._engine.data_scan(stored_prefix, after_key, max_rows, MAX_BATCH_BYTES)
        return [(key[len(self._prefix) :], value) for key, value in rows]

    def _rows(self, prefix: bytes, page_rows: int, after: bytes | None) -> Iterator[tuple[bytes, bytes]]:
        """Yield all the rows that `scan` pages through, keeping none that has been yielded."""
        while page := self.scan(prefix, after=after, limit=page_rows):
            after = page[-1][0]
            page.reverse()
            while page:
                yield page.pop()
