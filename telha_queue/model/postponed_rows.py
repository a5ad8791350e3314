"""The rows that keep a worker's new jobs while a backlog is full. docs/internals/format.md specifies them."""

from __future__ import annotations

from typing import NamedTuple
from uuid import UUID

from telha_queue.scope import SCOPE_BYTES, Scope

JOBS_FAMILY = "telha.postponed"
PAYLOADS_FAMILY = "telha.postponed.payloads"
"""Separate, because a payload may have the maximum size of a value, and so that a scan reads no payloads."""
FAMILIES = JOBS_FAMILY, PAYLOADS_FAMILY

_ID_BYTES, _NUMBER_BYTES = 16, 8


class PostponedKey(NamedTuple):
    """The key of a postponed job in both families. Jobs of one scope and kind are adjacent, and share their limits."""

    scope: Scope
    kind: str
    job_id: UUID
    """The job that has died, that needs a guard, or whose block of `Job.completing` was refused."""
    number: int = 0
    """Distinguishes that job's reactions, or its guards."""

    @classmethod
    def decode(cls, key: bytes) -> PostponedKey:
        """Raises ValueError for a malformed key."""
        kind, _, rest = key[SCOPE_BYTES:].partition(b"\0")
        job_id, number = UUID(bytes=rest[:_ID_BYTES]), int.from_bytes(rest[_ID_BYTES:])
        return cls(Scope(key[:SCOPE_BYTES]), kind.decode(), job_id, number)

    def encode(self) -> bytes:
        return self.job_prefix + self.number.to_bytes(_NUMBER_BYTES)

    @property
    def job_prefix(self) -> bytes:
        """What the keys of this scope, kind and job have in common."""
        return self.scope.key + self.kind.encode() + b"\0" + self.job_id.bytes

    @property
    def kind_end(self) -> bytes:
        """Sorts directly after all keys of this scope and kind."""
        return self.scope.key + self.kind.encode() + b"\1"
