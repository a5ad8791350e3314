"""The feed of changes of a memory engine: what `changes` tells, as long as it is kept."""

from __future__ import annotations

from uuid import UUID

from telha_queue.errors import ChangesLost, ChangesNotKept
from telha_queue.job import JobState
from telha_queue.model.record import RecordFields
from telha_queue.reports import Changes, JobChange
from telha_queue.scope import Scope

Told = list[JobChange]


class Feed:
    """Numbered changes, the newest of them."""

    def __init__(self) -> None:
        self.next = 1
        """What is below was given out."""
        self._oldest = 1
        self._kept = 0
        self._changes: Told = []

    def keep(self, kept: int) -> int:
        """Keep so many from now on; returns the number before the oldest that is kept."""
        was_off = self._kept == 0
        self._kept = kept
        self._trim(self.next if was_off or not kept else max(self._oldest, self.next - kept))
        return self._oldest - 1

    def add(self, scope: Scope, fields: RecordFields) -> None:
        """A job was stored or moved; a heartbeat is no change."""
        event = fields.events[-1]
        if event.transition != "extended":
            self.note(scope, fields, event.at, event.transition, fields.kind)

    def note(self, scope: Scope, fields: RecordFields, at_us: int, transition: str, kind: str) -> None:
        """A change that leaves no event."""
        if not self._kept:
            return
        self._changes.append(
            JobChange(self.next, scope, UUID(bytes=fields.job_id), kind, JobState(fields.state), at_us, transition)
        )
        self.next += 1
        if self.next - self._oldest > self._kept + self._kept // 4:
            self._trim(self.next - self._kept)

    def cut(self, end: int) -> None:
        """Take back the changes from a number on: their transaction was refused."""
        if end < self.next:
            self._changes = [change for change in self._changes if change.seq < end]
            self.next = end

    def read(self, scope: bytes | None, after: int, limit: int) -> Changes:
        """A page."""
        if not self._kept:
            raise ChangesNotKept
        if after >= self.next or after + 1 < self._oldest:
            raise ChangesLost(after, oldest=self._oldest - 1)
        behind = self._changes[after + 1 - self._oldest :]
        told = [change for change in behind if scope in (None, change.scope.key)][:limit]
        reached = told[-1].seq if len(told) == limit else self.next - 1
        return Changes(told, reached, self.next - 1 - reached)

    def _trim(self, oldest: int) -> None:
        del self._changes[: oldest - self._oldest]
        self._oldest = oldest
