"""Predicts the outcome of each enqueue of a dry run, from the queue and the earlier lines."""

from __future__ import annotations

from contextlib import suppress
from hashlib import sha256
from typing import TYPE_CHECKING, NamedTuple
from uuid import UUID, uuid4

from telha_queue.cli.import_state import ImportState, KeyOwner
from telha_queue.errors import IdempotencyConflict, JobError, JobNotFound, PermissionDenied, UniqueConflict
from telha_queue.job import FINISHED_STATES, JobSpec, JobState
from telha_queue.model.key_ownership import owns_idempotency_key, owns_unique_key, payload_may_have_changed
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_PAGE_JOBS = 1000
_LINE_BITS = 48


class PredictedJob(NamedTuple):
    """The fields of a `JobRecord` that an import uses."""

    job_id: UUID
    is_new: bool


class EnqueuePredictor:
    """Follows `_enqueue` in `engines/rules/enqueue.py`. What the token may not read is assumed to be no obstacle."""

    def __init__(self, queue: Queue | None, state: ImportState) -> None:
        """`queue` is None if the import would create it."""
        self._queue = queue
        self._state = state
        self._id_prefix = uuid4().int >> _LINE_BITS
        """A job that would be created has a made-up id: this prefix and its line number."""
        self._scanned_scopes: set[Scope] = set()

    def enqueue(self, line: int, scope: Scope, spec: JobSpec) -> PredictedJob | JobError:
        """Return the outcome that a line would have."""
        try:
            return self._enqueue(UUID(int=self._id_prefix << _LINE_BITS | line), scope, spec)
        except (IdempotencyConflict, UniqueConflict, JobNotFound) as error:
            if (other := self._line_of(error.job_id)) is None:
                return error
            return JobError(str(error).replace(f"job {error.job_id}", f"the job of line {other}"))

    def _enqueue(self, job_id: UUID, scope: Scope, spec: JobSpec) -> PredictedJob:
        job = KeyOwner(job_id, spec.kind, JobState.PENDING, sha256(spec.payload).digest())
        if spec.idempotency_key is not None and (owner := self._idempotency_owner(scope, spec.idempotency_key)):
            is_match = owner.payload_hash in (None, job.payload_hash)
            if owner.kind != job.kind or not (is_match or self._state.has_change(owner.job_id, "coalesced")):
                raise IdempotencyConflict(owner.job_id)
            return PredictedJob(owner.job_id, False)
        unique = spec.unique
        owner = self._unique_owner(scope, unique.key) if unique else None
        if unique and owner and unique.on_conflict != "replace":
            if unique.on_conflict == "return" and owner.kind == job.kind:
                return PredictedJob(owner.job_id, False)
            if unique.on_conflict == "raise" or (owner.state, owner.kind) != (JobState.PENDING, job.kind):
                raise UniqueConflict(owner.job_id, state=owner.state)
            if not self._state.has_change(owner.job_id, "expired"):
                self._state.add_change(owner.job_id, "coalesced")
                return PredictedJob(owner.job_id, False)
        dead = [other for other in spec.depends_on or () if isinstance(other, UUID) and self._is_dead(scope, other)]
        if dead and spec.dependency_policy == "cancel":
            job = job._replace(state=JobState.DEAD)
            self._state.add_change(job_id, "died")
        if owner and owner.state not in FINISHED_STATES:  # replaced or expired
            self._state.add_change(owner.job_id, "died")
        if spec.idempotency_key is not None:
            self._state.set_key_owner(scope, "idempotency", spec.idempotency_key, job)
        if unique and (job.state == JobState.PENDING or not isinstance(unique.until, str)):
            self._state.set_key_owner(scope, "unique", unique.key, job)
        elif unique:
            self._state.release_unique_key(scope, unique.key)
        return PredictedJob(job_id, True)

    def _line_of(self, job_id: UUID) -> int | None:
        prefix, line = divmod(job_id.int, 1 << _LINE_BITS)
        return line if prefix == self._id_prefix else None

    def _is_dead(self, scope: Scope, job_id: UUID) -> bool:
        """Whether a dependency is dead after the earlier lines. Raises JobNotFound."""
        has_died = self._state.has_change(job_id, "died")
        if self._line_of(job_id) is not None:
            return has_died
        if self._queue is None:
            raise JobNotFound(job_id)
        with suppress(PermissionDenied):
            return self._queue.get(scope, job_id).state == JobState.DEAD or has_died
        return False

    def _idempotency_owner(self, scope: Scope, key: str) -> KeyOwner | None:
        if (owner := self._state.key_owner(scope, "idempotency", key)) or self._queue is None:
            return owner
        with suppress(PermissionDenied):
            job = self._queue.get_by_idempotency_key(scope, key)
            if job is not None and owns_idempotency_key(job, self._queue.config, self._queue.now_us()):
                payload_hash = None if payload_may_have_changed(job) else sha256(job.payload).digest()
                return KeyOwner(job.job_id, job.kind, job.state, payload_hash)
        return None

    def _unique_owner(self, scope: Scope, key: str) -> KeyOwner | None:
        if self._queue is not None and scope not in self._scanned_scopes:
            self._scanned_scopes.add(scope)
            with suppress(PermissionDenied):
                self._load_unique_keys(self._queue, scope)
        return self._state.key_owner(scope, "unique", key)

    def _load_unique_keys(self, queue: Queue, scope: Scope) -> None:
        """Scan a scope's live jobs, because a queue has no lookup by unique key."""
        now_us = queue.now_us()
        page = queue.list(scope, limit=_PAGE_JOBS)
        while page:
            for job in page:
                if (key := job.unique_key) is not None and owns_unique_key(job, now_us):
                    self._state.set_key_owner(scope, "unique", key, KeyOwner(job.job_id, job.kind, job.state))
                    if job.expires_at is not None and job.expires_at <= now_us:
                        self._state.add_change(job.job_id, "expired")
            page = queue.list(scope, limit=_PAGE_JOBS, after=page[-1])
