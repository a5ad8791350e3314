"""The memory engine: for the tests of programs that use a queue, and the oracle of the compiled engine.

Written to be obviously right, not fast: the rows are what docs/internals/format.md says, the plain scan over them is the order in
which jobs are leased, and every move goes through `transitions.step`. One lock around every verb makes it atomic. It
knows no clock and nothing of disks; all is gone with the process.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from secrets import randbits
from uuid import UUID

from telha_queue._clock import MAX_TIME_US
from telha_queue._codec import make_job_id
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import (
    Capabilities,
    Change,
    Committed,
    Group,
    JobRecords,
    Kinds,
    Loss,
    NewJob,
    Outcomes,
    Put,
    Token,
)
from telha_queue.engines.memory.diskless import Diskless
from telha_queue.engines.memory.keyed_jobs import ASIDE_BYTES, KeyedJobs
from telha_queue.engines.memory.retained_jobs import RetainedJobs
from telha_queue.engines.memory.stored_jobs import is_wanted
from telha_queue.errors import IdempotencyConflict, InvalidTransition, JobNotFound, LeaseConflict, UniqueConflict
from telha_queue.job import DeadJob, JobEvent, JobRecord, JobState, ReapReport
from telha_queue.model.record import RecordFields
from telha_queue.model.transitions import Command, Refusal, Verb, is_expired, policy_for, step
from telha_queue.scope import SCOPE_BYTES, Scope


class MemoryEngine(KeyedJobs, RetainedJobs, Diskless):
    """Stores jobs in this process's memory; `engine.Engine` says what each verb means.

    `id_bits(62)` gives the random bits of a job id; a test that wants to know ids beforehand brings its own.
    """

    capabilities = Capabilities(durable=False, single_owner=False)

    def __init__(self, config: QueueConfig | None = None, *, id_bits: Callable[[int], int] = randbits) -> None:
        super().__init__()
        self._config = QueueConfig() if config is None else config
        self._id_bits = id_bits

    # Verbs that store, in the order of the seam.

    def name_scope(self, scope: bytes, name: str) -> None:
        with self._locked():
            self._names[scope] = name

    def enqueue(self, scope: bytes, job: NewJob, now_us: int) -> JobRecord:
        with self._acting(), self._all_or_nothing():
            return self._enqueue(scope, job, now_us)

    def enqueue_many(self, scope: bytes, jobs: Sequence[NewJob], atomic: bool, now_us: int) -> Outcomes:
        outcomes: Outcomes = []
        with self._acting(), self._all_or_nothing():
            for job in jobs:
                try:
                    outcomes.append(self._enqueue(scope, job, now_us, outcomes))
                except (IdempotencyConflict, UniqueConflict, JobNotFound) as refusal:
                    if atomic:
                        raise
                    outcomes.append(refusal)
        return outcomes

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        leased = self.lease_many(scope, 1, 0, kinds, worker_id, ttl_us, now_us)
        return leased[0] if leased else None

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        """The plain scan that defines the order."""
        command = Command(Verb.LEASE, worker_id=worker_id, ttl_us=ttl_us)
        with self._locked():
            moves: list[tuple[bytes, RecordFields]] = []
            for key in self._rows.pending(scope):
                if len(moves) >= n:
                    break
                record = self._rows[key]
                if not is_wanted(record.kind, kinds) or self._is_paused(key[:SCOPE_BYTES], record.kind):
                    continue
                moved = step(record, command, now_us, policy_for(self._config, record.kind))
                if isinstance(moved, RecordFields):
                    max_bytes -= record.payload_bytes
                    if moves and max_bytes < 0:
                        break
                    moves.append((key, moved))
            return [self._move(key, moved, now_us) for key, moved in moves]

    def extend(self, token: Token, ttl_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Verb.EXTEND, ttl_us=ttl_us), now_us)

    def extend_many(self, tokens: Sequence[Token], ttl_us: int, atomic: bool, now_us: int) -> Outcomes:
        return self._fenced_many(tokens, [Command(Verb.EXTEND, ttl_us=ttl_us)] * len(tokens), atomic, now_us)

    def complete_and_lease(self, token: Token, kinds: Kinds, ttl_us: int, now_us: int) -> JobRecord | None:
        with self._locked():
            done = self.complete(token, False, None, now_us)
            return self.lease_next(done.scope.key, kinds, token.worker_id, ttl_us, now_us)

    def checkpoint(self, token: Token, continuation: bytes, durable: bool, ttl_us: int, now_us: int) -> JobRecord:
        command = Command(Verb.CHECKPOINT, continuation=continuation, durable=durable, ttl_us=ttl_us)
        return self._fenced(token, command, now_us)

    def progress(self, token: Token, millionths: int, text: str | None, ttl_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Verb.PROGRESS, progress=millionths, detail=text, ttl_us=ttl_us), now_us)

    def stats(self, token: Token, detail: str, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Verb.STATS, detail=detail), now_us)

    def complete(self, token: Token, accept_late: bool, result: bytes | None, now_us: int) -> JobRecord:
        command = with_result(Command(Verb.COMPLETE, accept_late=accept_late), result)
        with self._acting():
            done = self._fenced(token, command, now_us)
            self._keep_aside(token.job_id, result)
            return done

    def complete_many(self, tokens: Sequence[Token], accept_late: bool, atomic: bool, now_us: int) -> Outcomes:
        commands = [Command(Verb.COMPLETE, accept_late=accept_late)] * len(tokens)
        return self._fenced_many(tokens, commands, atomic, now_us)

    def fail(self, token: Token, loss: Loss, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Verb.FAIL, **loss._asdict()), now_us)

    def fail_many(self, tokens: Sequence[Token], losses: list[Loss], atomic: bool, now_us: int) -> Outcomes:
        commands = [Command(Verb.FAIL, **loss._asdict()) for loss in losses]
        return self._fenced_many(tokens, commands, atomic, now_us)

    def release(self, token: Token, delay_us: int, now_us: int) -> JobRecord:
        return self._fenced(token, Command(Verb.RELEASE, delay_us=delay_us), now_us)

    def transact(
        self, changes: Sequence[Change], groups: Sequence[Group], puts: Sequence[Put], now_us: int
    ) -> Committed:
        moved: JobRecords = []
        with self._acting(), self._all_or_nothing() as before:
            for change in changes:
                key = self._find(change.scope, change.job_id)
                before.append((self._rows[key], self._rows.is_archived(key)))
                moved.append(self._apply(key, with_result(change.command, change.result), now_us))
            stored: list[JobRecords] = []
            for scope, jobs in groups:
                stored.append([])
                for job in jobs:
                    stored[-1].append(self._enqueue(scope, job, now_us, stored[-1]))
            self._put(puts)
            for change in changes:
                self._keep_aside(change.job_id, change.result)
        return moved, stored

    def retry(self, scope: bytes, job_id: bytes, detail: str | None, now_us: int) -> JobRecord:
        with self._acting(), self._all_or_nothing():
            return self._apply(self._find(scope, job_id), Command(Verb.RETRY, detail=detail), now_us)

    def operate_many(self, seen: JobRecords, verb: int, detail: str | None, now_us: int) -> JobRecords:
        command = Command(Verb(verb), detail=detail)
        moved: JobRecords = []
        with self._acting(), self._all_or_nothing():
            for job in seen:
                if self._is_as_seen(job):
                    with suppress(InvalidTransition, UniqueConflict):
                        moved.append(self._apply(job.key, command, now_us))
        return moved

    def cancel(self, scope: bytes, job_id: bytes, reason: str | None, now_us: int) -> JobRecord:
        with self._acting():
            return self._apply(self._find(scope, job_id), Command(Verb.CANCEL, detail=reason), now_us)

    def reschedule(
        self, scope: bytes, job_id: bytes, priority: int | None, not_before: int | None, detail: str, now_us: int
    ) -> JobRecord:
        command = Command(Verb.RESCHEDULE, detail=detail, priority=priority, not_before=not_before)
        with self._locked():
            return self._apply(self._find(scope, job_id), command, now_us)

    def reap_expired(self, now_us: int) -> ReapReport:
        reclaimed = 0
        dead: list[DeadJob] = []
        with self._acting():
            for key in tuple(self._rows.keys(None, JobState.LEASED)):
                held = self._rows[key]
                moved = step(held, Command(Verb.REAP), now_us, policy_for(self._config, held.kind))
                if isinstance(moved, Refusal):
                    continue
                self._move(key, moved, now_us)
                if moved.state == JobState.DEAD:
                    dead.append(_dead_job(self.scope_of(key[:SCOPE_BYTES]), held, moved))
                else:
                    reclaimed += 1
            expired = [key for key in self._rows.keys(None, JobState.PENDING) if is_expired(self._rows[key], now_us)]
            for key in expired:
                self._apply(key, Command(Verb.EXPIRE), now_us)
        with self._locked():
            archived, purged = self._retain(now_us)
        return ReapReport(reclaimed, len(dead), tuple(dead), 0, len(expired), archived, purged)

    # Called with the lock held.

    def _enqueue(self, scope: bytes, job: NewJob, now_us: int, earlier: Sequence[object] = ()) -> JobRecord:
        """Store a job, or find the one that has its key; `earlier` are the outcomes of those before it in the call."""
        known = self._having_key(scope, job, now_us) or self._holding_key(scope, job, now_us)
        if known is not None:
            return known
        dependencies = self._dependencies_of(scope, job, earlier)
        replaced = self._replaced(scope, job, now_us)
        unique_key, unique_until, _ = job.unique or (None, None, None)
        created_at = min(max(self._last_created_us + 1, now_us), MAX_TIME_US)
        aside = len(job.payload) > ASIDE_BYTES
        fields = RecordFields(
            job_id=make_job_id(created_at, self._id_bits(62)),
            kind=job.kind,
            payload=None if aside else job.payload,
            priority=job.priority,
            created_at=created_at,
            state=JobState.PENDING,
            not_before=job.not_before,
            idempotency_key=job.idempotency_key,
            max_attempts=job.max_attempts,
            events=(JobEvent(now_us, "enqueued"),),
            payload_bytes=len(job.payload),
            headers=job.headers,
            expires_at=job.expires_at,
            unique_key=unique_key,
            unique_until=unique_until,
        )
        fields = self._held_by(fields, dependencies, job.dependency_policy)
        self._last_created_us = created_at
        stored = self._stored(self._add(scope, fields, job.payload if aside else None), created_at, is_new=True)
        self._link(fields, now_us)
        if replaced is not None:
            cancel = Command(Verb.CANCEL, detail=f"replaced by {UUID(bytes=fields.job_id)}")
            self._change(self._find(None, replaced), cancel, now_us)
        return stored if fields.waits_for is None else self._record(self._find(scope, fields.job_id), is_new=True)

    def _fenced(self, token: Token, command: Command, now_us: int) -> JobRecord:
        held = command._replace(worker_id=token.worker_id, lease_generation=token.lease_generation)
        with self._acting():
            return self._apply(self._find(token.scope, token.job_id), held, now_us)

    def _fenced_many(self, tokens: Sequence[Token], commands: Sequence[Command], atomic: bool, now_us: int) -> Outcomes:
        """Each token judged after those before it; `atomic` takes those back when one is refused."""
        outcomes: Outcomes = []
        with self._acting(), self._all_or_nothing() as before:
            for token, command in zip(tokens, commands, strict=True):
                try:
                    key = self._find(token.scope, token.job_id)
                    held = self._rows[key], self._rows.is_archived(key)
                    outcomes.append(self._fenced(token, command, now_us))
                    before.append(held)
                except (JobNotFound, LeaseConflict) as refusal:
                    if atomic:
                        raise
                    outcomes.append(refusal)
        return outcomes

    def _apply(self, key: bytes, command: Command, now_us: int) -> JobRecord:
        """Move one job, or raise the refusal."""
        record = self._rows[key]
        if command.verb == Verb.RETRY:
            command = command._replace(waits_for=self._still_held_by(record))
        moved = step(record, command, now_us, policy_for(self._config, record.kind))
        if isinstance(moved, RecordFields):
            if command.verb == Verb.RETRY:
                self._hold_again(key[:SCOPE_BYTES], record, now_us)
            return self._move(key, moved, now_us)
        job_id = UUID(bytes=record.job_id)
        if moved is Refusal.LEASE_CONFLICT:
            raise LeaseConflict(
                job_id, held=record.lease_generation, presented=command.lease_generation, state=record.state
            )
        raise InvalidTransition(job_id, verb=command.verb.name.lower(), state=record.state)

    def _keep_aside(self, job_id: bytes, result: bytes | None) -> None:
        if result is not None and len(result) > ASIDE_BYTES:
            self._results[job_id] = result

    def _move(self, key: bytes, moved: RecordFields, now_us: int) -> JobRecord:
        self._note_move(self._rows[key], moved, now_us)
        return self._stored(self._rows.move(key, moved), now_us)

    def _stored(self, key: bytes, at_us: int, is_new: bool = False) -> JobRecord:
        self._last_seen_us = max(self._last_seen_us, at_us)
        self._feed.add(self.scope_of(key[:SCOPE_BYTES]), self._rows[key])
        state = self._rows[key].state
        if state == JobState.PENDING:
            self._grow_ticket()
        elif state != JobState.LEASED:
            self._tell_end()
        return self._record(key, is_new)


def with_result(command: Command, result: bytes | None) -> Command:
    """The completion that leaves a result, in the record unless it is long."""
    if result is None:
        return command
    return command._replace(result=None if len(result) > ASIDE_BYTES else result, result_bytes=len(result))


def _dead_job(scope: Scope, held: RecordFields, moved: RecordFields) -> DeadJob:
    told = moved.kind, moved.attempts, held.worker_id or "", moved.dead_reason or ""
    return DeadJob(scope, UUID(bytes=moved.job_id), *told)
