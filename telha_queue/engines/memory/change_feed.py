"""The change feed of the memory engine."""

from __future__ import annotations

from uuid import UUID

from telha_queue.errors import ChangesLost, ChangesNotKept
from telha_queue.job import JobState
from telha_queue.model.record import RecordFields
from telha_queue.reports import Changes, JobChange
from telha_queue.scope import Scope


class ChangeFeed:
    """A bounded log of job changes with consecutive sequence numbers."""

    def __init__(self) -> None:
        self.next_seq = 1
        self._oldest_seq = 1
        self._capacity = 0
        self._changes: list[JobChange] = []

    def set_capacity(self, capacity: int) -> int:
        """Set how many changes to retain, and return the sequence number before the oldest retained one."""
        was_off = self._capacity == 0
        self._capacity = capacity
        self._trim(self.next_seq if was_off or not capacity else max(self._oldest_seq, self.next_seq - capacity))
        return self._oldest_seq - 1

    def append_last_event(self, scope: Scope, fields: RecordFields) -> None:
        """Record a job's latest event, unless it is a heartbeat."""
        event = fields.events[-1]
        if event.transition != "extended":
            self.append(scope, fields, event.at, event.transition, fields.kind)

    def append(self, scope: Scope, fields: RecordFields, at_us: int, transition: str, kind: str) -> None:
        """Record a change, if the feed is enabled."""
        if not self._capacity:
            return
        self._changes.append(
            JobChange(self.next_seq, scope, UUID(bytes=fields.job_id), kind, JobState(fields.state), at_us, transition)
        )
        self.next_seq += 1
        if self.next_seq - self._oldest_seq > self._capacity + self._capacity // 4:
            self._trim(self.next_seq - self._capacity)

    def roll_back(self, end: int) -> None:
        """Remove the changes from sequence number `end` onwards."""
        if end < self.next_seq:
            self._changes = [change for change in self._changes if change.seq < end]
            self.next_seq = end

    def read(self, scope: bytes | None, after: int, limit: int) -> Changes:
        if not self._capacity:
            raise ChangesNotKept
        if after >= self.next_seq or after + 1 < self._oldest_seq:
            raise ChangesLost(after, oldest=self._oldest_seq - 1)
        later = self._changes[after + 1 - self._oldest_seq :]
        page = [change for change in later if scope in (None, change.scope.key)][:limit]
        cursor = page[-1].seq if len(page) == limit else self.next_seq - 1
        return Changes(page, cursor, self.next_seq - 1 - cursor)

    def _trim(self, oldest: int) -> None:
        del self._changes[: oldest - self._oldest_seq]
        self._oldest_seq = oldest
