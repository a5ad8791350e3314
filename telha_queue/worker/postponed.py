"""Enqueues the jobs that a full backlog has refused; see reactions.py and facade/postponed_blocks.py.

Any worker that could postpone a job does so for its scope. Each job is enqueued in the write that deletes its rows, or
just before if it is too large. Workers that do so at once use the same idempotency key or unique key.
"""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from uuid import UUID

from telha_queue.errors import BacklogFull, IdempotencyConflict, JobError, JobNotFound, PermissionDenied, UniqueConflict
from telha_queue.job import FINISHED_STATES, JobSpec
from telha_queue.model.postponed_rows import PostponedKey
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.task import AnyTask
from telha_queue.transaction import Transaction
from telha_queue.worker.follow_ups import (
    Block,
    Guard,
    Postponed,
    Reaction,
    delete_rows,
    enqueue_with,
    read_payload,
    read_specs,
    scan_rows,
)
from telha_queue.worker.reactions import (
    PURGED_WARNING,
    REFUSALS,
    death_in_trail,
    enqueue_or_postpone,
    log_refusal,
    reactions_of,
)

log = logging.getLogger("telha_queue.worker")

MIN_PAUSE_SECS, MAX_PAUSE_SECS = 0.05, 2.0
"""The pause between passes doubles while they change nothing."""
_PAUSE_PER_COST = 10
"""It is also at least this multiple of such a pass's duration, because each postponed guard costs a read."""
_LONG_PAUSE_SECS = 60.0
"""The bound of that, and the pause after a server has denied the scan."""
_DEPENDENCY_PURGED = (
    "job %s: job %s was purged, so any postponed jobs that needed it to complete have expired and lost their "
    "unique keys; retry them if it had completed"
)
_KEY_TAKEN = (
    "job %s: a key of its postponed jobs has been taken, so they have all expired and lost their keys; "
    "retry those that should run: %s"
)
_BLOCK_REJECTED = "job %s: discarding the %s postponed jobs of its block of completing(), since one is rejected: %s"


class PostponedJobs:
    """A thread that makes passes over the postponed jobs. Thread-safe."""

    def __init__(self, queue: Queue, scope: Scope | None, tasks: Sequence[AnyTask]) -> None:
        self._queue = queue
        self._scope = scope
        self._has_reactions = bool(reactions_of(tasks))
        self.is_needed = self._has_reactions or queue._engine.capabilities.has_database
        """Only `on_dead` and `Job.completing(using=...)` postpone jobs, so other workers make no passes."""
        self._denied_until = 0.0
        self._stopping = threading.Event()

    def start(self) -> None:
        if self.is_needed:
            with suppress(RuntimeError):  # out of threads; the rows wait for another worker
                threading.Thread(target=self._run, name="telha-postponed", daemon=True).start()

    def stop(self) -> None:
        """End the thread, without waiting."""
        self._stopping.set()

    def enqueue(self) -> bool:
        """Enqueue the postponed jobs that fit, and return whether any row has changed. Raises no JobError."""
        has_changed = False
        if self.is_needed and time.monotonic() >= self._denied_until:
            try:
                for is_removed in self._pass():
                    has_changed |= is_removed
            except PermissionDenied:  # the server logs each denial
                self._denied_until = time.monotonic() + _LONG_PAUSE_SECS
            except (JobError, MemoryError):
                pass  # the poller reports outages
        return has_changed

    def _run(self) -> None:
        pause_secs = MIN_PAUSE_SECS if self._has_reactions else MAX_PAUSE_SECS  # postponed blocks are rare
        while not self._stopping.wait(pause_secs):
            started_at = time.monotonic()
            if self.enqueue():
                pause_secs = MIN_PAUSE_SECS
            else:
                cost_pause_secs = min(_PAUSE_PER_COST * (time.monotonic() - started_at), _LONG_PAUSE_SECS)
                pause_secs = max(min(2 * pause_secs, MAX_PAUSE_SECS), cost_pause_secs)

    def _pass(self) -> Iterator[bool]:
        """Visit the rows in order, and yield whether each was removed."""
        rows = scan_rows(self._queue, self._scope)
        without_room: set[Scope] = set()
        while not self._stopping.is_set() and (row := next(rows, None)):
            key, job = row
            try:
                yield self._check(key, job, without_room) if isinstance(job, Guard) else self._move(key, job)
            except (BacklogFull, PermissionDenied):  # the others of its kind would be refused too
                rows = scan_rows(self._queue, self._scope, after=key.kind_end)
            except REFUSALS as error:
                if isinstance(job, Block):
                    log.error(_BLOCK_REJECTED, key.job_id, job.job_count, error)
                else:
                    log_refusal(key.job_id, error)
                yield self._discard(key)

    def _move(self, key: PostponedKey, job: Postponed) -> bool:
        """Replace rows with their jobs. Returns False if another worker has removed them. Raises BacklogFull."""
        if not (specs := read_specs(self._queue, key, job)):
            return False
        now_us = self._queue.now_us()
        specs = [_with_time_left(spec, now_us) for spec in specs]
        purged = []
        while True:
            try:
                with self._removing(key) as tx:
                    enqueue_with(self._queue, tx, key.scope, specs)
                break
            except JobNotFound as error:  # retention keeps a job only for the dependents that are in the queue
                remaining = [_without_dependency(spec, error.job_id, key.job_id) for spec in specs]
                if not isinstance(job, Block) or remaining == specs:
                    raise
                specs = remaining
                purged.append(error.job_id)
            except (IdempotencyConflict, UniqueConflict) as error:  # no caller is left to raise it to
                remaining = [_without_keys(spec, position, key.job_id) for position, spec in enumerate(specs)]
                if not isinstance(job, Block) or remaining == specs:
                    raise
                specs = remaining
                log.error(_KEY_TAKEN, key.job_id, error)
        for job_id in purged:
            if job_id != key.job_id:
                log.warning(_DEPENDENCY_PURGED, key.job_id, job_id)
        return True

    def _check(self, key: PostponedKey, guard: Guard, without_room: set[Scope]) -> bool:
        """Do a guard's work if its job has ended, or else try to enqueue it. Returns whether its rows were removed.

        It does not wait for room, because most guarded jobs complete, and their guards then need none.
        """
        try:
            guarded = self._queue.get(guard.scope, guard.job_id)
        except JobNotFound:
            log.warning(PURGED_WARNING, guard.job_id)
            return self._discard(key)
        if (found := death_in_trail(guarded, guard.lease_generation)) is not None:
            if (payload := read_payload(self._queue, key)) is None:  # it has been dismissed meanwhile
                return False
            reaction = Reaction(guard.scope, guard.on_dead, payload, *found)
            enqueue_or_postpone(self._queue, reaction, partial(self._removing, key))
            return True
        if guarded.state in FINISHED_STATES:
            return self._discard(key)
        if guard.scope not in without_room:
            with suppress(BacklogFull):
                return self._move(key, guard)
            without_room.add(guard.scope)
        return False

    def _discard(self, key: PostponedKey) -> bool:
        with self._removing(key):
            return True

    @contextmanager
    def _removing(self, key: PostponedKey) -> Iterator[Transaction]:
        with self._queue.transaction() as tx:
            delete_rows(tx, key)
            yield tx


def _without_dependency(spec: JobSpec, purged_id: UUID, completed_id: UUID) -> JobSpec:
    """Unless the policy would let the job run however the purged one has ended, make it expire, for an operator."""
    if spec.depends_on is None or purged_id not in spec.depends_on:
        return spec
    spec = spec._replace(depends_on=[each for each in spec.depends_on if each != purged_id] or None)
    if purged_id == completed_id or spec.dependency_policy == "proceed":
        return spec
    return _expired(spec)


def _without_keys(spec: JobSpec, position: int, completed_id: UUID) -> JobSpec:
    """Make a job of a block expire, for an operator. Its new key keeps two workers from storing it twice."""
    return _expired(spec)._replace(idempotency_key=f"expired follow-up {position} of {completed_id}")


def _with_time_left(spec: JobSpec, now_us: int) -> JobSpec:
    """Make a job that has expired meanwhile expire in the queue, which would otherwise reject its whole block."""
    if spec.expires_at is None:
        return spec
    if spec.expires_at <= now_us:
        return _expired(spec)
    return spec._replace(expires_at=None, expires_secs=(spec.expires_at - now_us) / 1_000_000)


def _expired(spec: JobSpec) -> JobSpec:
    """Make a job expire before it can start. It loses its unique key, which could cancel or change a healthy job."""
    return spec._replace(unique=None, not_before=None, delay_secs=1, expires_at=None, expires_secs=1 / 1_000_000)
