"""Jobs of the memory engine that a key leads to: what stands in the way of a new one, and the new one itself.

Called with the lock held. What is done here can be taken back until the call ends: new jobs of one call are all stored,
or none.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from uuid import UUID

from telha_queue._clock import MAX_TIME_US
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import NewJob
from telha_queue.engines.memory.dependent_jobs import DependentJobs
from telha_queue.errors import IdempotencyConflict, JobError, UniqueConflict
from telha_queue.job import COALESCE, REPLACE, RETURN, JobRecord, JobState, is_holding
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Verb

Undone = list[tuple[RecordFields, bool]]  # the verb `list` hides the class inside the engine
ASIDE_BYTES = 4096
"""A payload or a result longer than this is kept beside its record, as on disk."""


class KeyedJobs(DependentJobs):
    """New jobs against those that have their keys; `engine.Engine` says what each key means."""

    _config: QueueConfig

    def _having_key(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord | None:
        """The job that has a new one's idempotency key. Raises IdempotencyConflict when that is other work."""
        known = None
        if job.idempotency_key is not None:
            known = self._by_idempotency.get((scope, job.idempotency_key))
        if known is None:
            return None
        key = self._find(scope, known)
        held = self._rows[key]
        kept_us = round(self._config.idempotency_secs * 1_000_000)
        if kept_us and min(held.created_at + kept_us, MAX_TIME_US) <= now_us:
            return None
        if held.kind != job.kind or (self._payload_of(held) != job.payload and not _has_other_payload(held)):
            raise IdempotencyConflict(UUID(bytes=known))
        return self._record(key)

    def _holding_key(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord | None:
        """The job that holds a new one's unique key and is its outcome. Raises UniqueConflict when there is to be none.

        None too when the holder is to give way.
        """
        held = None if job.unique is None else self._holder(scope, job.unique[0], now_us)
        if job.unique is None or held is None or job.unique[2] == REPLACE:
            return None
        if job.unique[2] == RETURN:
            return self._record(self._find(scope, held.job_id))
        is_waiting = held.state == JobState.PENDING and held.kind == job.kind
        if job.unique[2] != COALESCE or not is_waiting:
            raise UniqueConflict(UUID(bytes=held.job_id), state=held.state)
        aside = held.payload is None or len(job.payload) > ASIDE_BYTES
        if aside:
            self._undo.append(partial(self._payloads.pop, held.job_id))
            if held.job_id in self._payloads:
                self._undo[-1] = partial(self._payloads.update, {held.job_id: self._payloads[held.job_id]})
            self._payloads[held.job_id] = job.payload
        command = Command(
            Verb.COALESCE,
            payload=None if aside else job.payload,
            payload_bytes=len(job.payload),
            headers=job.headers,
        )
        return self._change(self._find(scope, held.job_id), command, now_us)

    def _replaced(self, scope: bytes, job: NewJob, now_us: int) -> bytes | None:
        """The id of the job that has to be cancelled for a new one that may be stored."""
        held = None if job.unique is None else self._holder(scope, job.unique[0], now_us)
        return held.job_id if held is not None and held.state in (JobState.PENDING, JobState.LEASED) else None

    def _hold_again(self, scope: bytes, dead: RecordFields, now_us: int) -> None:
        """Give a dead job that is retried its unique key back. Raises UniqueConflict when another one holds that."""
        if dead.unique_key is None:
            return
        held = self._holder(scope, dead.unique_key, now_us)
        if held is None:
            self._lead(self._by_unique, (scope, dead.unique_key), dead.job_id)
        elif held.job_id != dead.job_id:
            raise UniqueConflict(UUID(bytes=held.job_id), state=held.state)

    def _holder(self, scope: bytes, unique_key: str, now_us: int) -> RecordFields | None:
        """The job that holds a unique key."""
        known = self._by_unique.get((scope, unique_key))
        if known is None:
            return None
        held = self._rows[self._find(scope, known)]
        return held if is_holding(held.state, held.unique_until, now_us) else None

    def _change(self, key: bytes, command: Command, now_us: int) -> JobRecord:
        """Move a job that was there, for the sake of a new one."""
        before = self._rows[key]
        self._undo.append(lambda: self._rows.move(self._find(None, before.job_id), before))
        return self._apply(key, command, now_us)

    def _add(self, scope: bytes, fields: RecordFields, payload: bytes | None) -> bytes:
        """Put the row of a new job and those beside it; returns its key."""
        if payload is not None:
            self._payloads[fields.job_id] = payload
            self._undo.append(lambda: self._payloads.pop(fields.job_id))
        if fields.idempotency_key is not None:
            self._lead(self._by_idempotency, (scope, fields.idempotency_key), fields.job_id)
        if fields.unique_key is not None:
            self._lead(self._by_unique, (scope, fields.unique_key), fields.job_id)
        self._undo.append(lambda: self._rows.remove(self._find(None, fields.job_id)))
        return self._rows.put(scope, fields)

    def _lead(self, names: dict[tuple[bytes, str], bytes], name: tuple[bytes, str], job_id: bytes) -> None:
        """Make a key lead to a job."""
        before = names.get(name)
        names[name] = job_id
        self._undo.append(lambda: names.pop(name) if before is None else names.update({name: before}))

    @contextmanager
    def _all_or_nothing(self) -> Iterator[Undone]:
        """Takes jobs as they were, and whether they were archived; they are so again, and new ones gone, if it raises.

        New jobs come behind all moves.
        """
        before: Undone = []
        begun = self._feed.next
        try:
            yield before
        except JobError:
            self._feed.cut(begun)
            self._untold.clear()
            for take_back in reversed(self._undo):
                take_back()
            for fields, is_archived in reversed(before):
                key = self._rows.move(self._find(None, fields.job_id), fields)
                if is_archived:
                    self._rows.shelve(key)
            raise
        finally:
            self._undo.clear()

    def _payload_of(self, fields: RecordFields) -> bytes:
        return self._payloads[fields.job_id] if fields.payload is None else fields.payload


def _has_other_payload(fields: RecordFields) -> bool:
    """Whether a job may have another payload by now than it came with."""
    return fields.events_dropped > 0 or any(event.transition == "coalesced" for event in fields.events)
