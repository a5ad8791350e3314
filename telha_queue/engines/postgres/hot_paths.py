"""Enqueueing and fenced operations in one round trip, for jobs without keys or dependencies.

Everything else goes through `Operations`, which reads first. So does every rejection, because the cached row that it
is based on may be out of date.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import cast

from telha_queue._clock import MAX_TIME_US
from telha_queue._codec import encode_record, make_job_id, record_in_scope, step
from telha_queue.engines.interface import FailureInfo, JobUpdate, Kinds, LeaseToken, NewJob, Outcomes
from telha_queue.engines.postgres.leasing import Claim, Leasing
from telha_queue.engines.postgres.operations import Operations
from telha_queue.engines.postgres.write import Write
from telha_queue.engines.rules.store import MAX_INLINE_BYTES
from telha_queue.engines.rules.updates import with_result
from telha_queue.errors import JobError, ServerUnreachable
from telha_queue.job import JobEvent, JobRecord, JobState
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Operation
from telha_queue.scope import SCOPE_BYTES

_COMPLETE = Command(Operation.COMPLETE)
_COMPLETE_LATE = Command(Operation.COMPLETE, accept_late=True)
_PENDING = int(JobState.PENDING)


class HotPaths(Leasing, Operations):
    """The operations that run for every job. See `Engine` for the contract of each public method."""

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        return cast("JobRecord", self.enqueue_many(scope, (job,), True, now_us)[0])

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        if not jobs or any(job.idempotency_key is not None or job.unique or job.depends_on for job in jobs):
            return self.enqueue_with_rules(scope, jobs, atomic, now_us)
        first_us = self._next_created_at(now_us, len(jobs))
        write = Write(min(first_us + len(jobs) - 1, MAX_TIME_US))
        events = (JobEvent(now_us, "enqueued"),)
        for reserved_us, job in enumerate(jobs, first_us):
            created_at = min(reserved_us, MAX_TIME_US)
            job_id, payload = make_job_id(created_at, self._id_bits(62)), job.payload
            is_external = len(payload) > MAX_INLINE_BYTES
            if is_external:
                write.blobs[job_id, False] = payload
            fields = RecordFields(
                job_id,
                job.kind,
                None if is_external else payload,
                job.priority,
                created_at,
                _PENDING,
                not_before=job.not_before,
                max_attempts=job.max_attempts,
                events=events,
                payload_bytes=len(payload),
                headers=job.headers,
                expires_at=job.expires_at,
            )
            write.insert(record_in_scope(scope, encode_record(fields), self, True))
        self._commit(write)  # it has no conditions, so it cannot lose a race
        return [job for _, job in write.stored]

    def extend(self, token: LeaseToken, ttl_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.EXTEND, ttl_us=ttl_us), now_us)

    def extend_many(self, tokens: Sequence[LeaseToken], ttl_us: int, atomic: bool, now_us: int) -> Outcomes:
        return self._fenced_many(tokens, [Command(Operation.EXTEND, ttl_us=ttl_us)] * len(tokens), atomic, now_us)

    def checkpoint(self, token: LeaseToken, continuation: bytes, durable: bool, ttl_us: int, now_us: int) -> JobRecord:
        command = Command(Operation.CHECKPOINT, continuation=continuation, durable=durable, ttl_us=ttl_us)
        return self._fenced(token, command, now_us)

    def progress(self, token: LeaseToken, millionths: int, text: str | None, ttl_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.PROGRESS, progress=millionths, detail=text, ttl_us=ttl_us), now_us)

    def stats(self, token: LeaseToken, detail: str, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.STATS, detail=detail), now_us)

    def complete(self, token: LeaseToken, accept_late: bool, result: bytes | None, now_us: int) -> JobRecord:
        command = _COMPLETE_LATE if accept_late else _COMPLETE
        return cast("JobRecord", self._fenced_many((token,), (command,), True, now_us, result)[0])

    def complete_many(self, tokens: Sequence[LeaseToken], accept_late: bool, atomic: bool, now_us: int) -> Outcomes:
        return self._fenced_many(tokens, [_COMPLETE_LATE if accept_late else _COMPLETE] * len(tokens), atomic, now_us)

    def complete_and_lease(self, token: LeaseToken, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        write = self._write_from_cache((token,), (_COMPLETE,), now_us, None)
        if write is not None:
            claim = Claim(write.stored[0][0].scope, 1, 0, kinds, token.worker_id, ttl_us, now_us)
            try:
                leased = self._commit_and_claim(write, claim)
            except JobError as error:
                if isinstance(error, ServerUnreachable) or getattr(error, "outcome", None) == "unknown":
                    raise
                leased = [] if self._commit(write) else None  # perhaps only the lease failed
            if leased is not None:
                return leased[0] if leased else None
        completed = self.complete(token, False, None, now_us)
        with suppress(JobError):
            return self.lease_next(completed.key[:SCOPE_BYTES], kinds, token.worker_id, ttl_us, now_us)
        return None

    def fail(self, token: LeaseToken, failure: FailureInfo, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.FAIL, **failure._asdict()), now_us)

    def fail_many(
        self, tokens: Sequence[LeaseToken], failures: list[FailureInfo], atomic: bool, now_us: int
    ) -> Outcomes:
        commands = [Command(Operation.FAIL, **failure._asdict()) for failure in failures]
        return self._fenced_many(tokens, commands, atomic, now_us)

    def release(self, token: LeaseToken, delay_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Operation.RELEASE, delay_us=delay_us), now_us)

    def _fenced(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        return cast("JobRecord", self._fenced_many((token,), (command,), True, now_us)[0])

    def _fenced_many(
        self,
        tokens: Sequence[LeaseToken],
        commands: Sequence[Command],
        atomic: bool,
        now_us: int,
        result: bytes | None = None,
    ) -> Outcomes:
        write = self._write_from_cache(tokens, commands, now_us, result)
        if write is not None:
            if self._commit(write):
                return [job for _, job in write.stored]
            self._leases.update((), [token.job_id for token in tokens])
        updates = [
            JobUpdate(token.scope, token.job_id, _with_token(command, token), result)
            for token, command in zip(tokens, commands, strict=True)
        ]
        return self.update_with_rules(updates, atomic, now_us)

    def _write_from_cache(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], now_us: int, result: bytes | None
    ) -> Write | None:
        """Apply the commands to cached rows. Returns None if any of them needs a read."""
        if not tokens or len({token.job_id for token in tokens}) < len(tokens):
            return None
        write = Write(now_us)
        for token, command in zip(tokens, commands, strict=True):
            row = self._leases.get(token.job_id)
            if row is None or token.scope not in (row.scope, None) or row.job.has_dependents:
                return None
            fenced = with_result(_with_token(command, token), result)
            value = step(row.job.value, fenced, max(now_us, row.moved_at), self._policy(row.job.kind))
            if isinstance(value, int):
                return None
            write.update(row, record_in_scope(row.scope, value, self))
            if result is not None and fenced.result is None:
                write.blobs[row.id, True] = result
        return write


def _with_token(command: Command, token: LeaseToken) -> Command:
    return Command(command.operation, token.worker_id, token.lease_generation, *command[3:])  # faster than _replace
