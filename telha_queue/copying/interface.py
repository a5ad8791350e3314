"""The contents of a queue in a form that every engine can read and write: sections of sorted key-value rows."""

from __future__ import annotations

from collections.abc import Generator
from enum import StrEnum
from typing import Protocol

from telha_queue.reports import FsckReport

BATCH_ROWS = 2000
BATCH_BYTES = 4 << 20

Row = tuple[bytes, bytes]
Rows = Generator[Row, None, None]


class Section(StrEnum):
    """A part of a queue, in copy order. Targets rebuild their own indexes and counts.

    Rows are encoded as in docs/internals/format.md, without any constant key prefix. Records include their settlement
    log or stamp. Each of the last three sections has one row with an empty key, or none by default.
    """

    JOBS = "jobs"
    ARCHIVE = "archived jobs"
    PAYLOADS = "large payloads"
    RESULTS = "large results"
    IDEMPOTENCY = "idempotency keys"
    UNIQUE = "unique keys"
    LINKS = "dependencies"
    DATA = "application data"
    SCOPES = "scope names"
    PAUSES = "pauses"
    TIMED_PAUSES = "timed pauses"
    LIMITS = "limits"  # with their budgets, as `pack_limit` encodes them
    STARTS = "rate limit starts"  # in place of a nonce, those of one limit and time are numbered from 1 in value order
    COSTS = "recorded costs"
    OVERRIDES = "limit overrides"
    WEIGHTS = "weights"
    SETTINGS = "stored settings"
    CHANGES = "changes"
    FEED = "change feed settings"  # after the jobs, or writing them would add changes
    FLOOR = "generation floor"
    TOKENS = "access tokens"


class Reader(Protocol):
    """Either end of a copy."""

    name: str
    """The path, or the URL without secrets."""

    def read(self, section: Section) -> Rows:
        """Stream the rows of a section in key order. Close the generator before making another call."""

    def close(self) -> None:
        """Release all resources."""


class Source(Reader, Protocol):
    """An existing queue. Opening it finishes any interrupted release of dependents."""

    def fsck(self) -> FsckReport:
        """Check the queue without repairing it."""

    def last_seen_us(self) -> int:
        """Return the latest time recorded in the queue."""

    def require_unchanged(self) -> None:
        """Raise a JobError if the queue was written to since it was opened."""


class Target(Reader, Protocol):
    """A new or unfinished copy, which cannot be opened as a queue."""

    def write(self, section: Section, rows: list[Row]) -> None:
        """Append rows atomically. A crash may lose the latest batches, but leaves no gap."""

    def finish(self, seen_us: int) -> None:
        """Durably turn the copy into a queue whose clock starts no earlier than `seen_us`."""
