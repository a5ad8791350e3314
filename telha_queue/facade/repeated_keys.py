"""Recognizes a repeated call whose payload has other bytes than that of the job which holds its idempotency key.

Engines compare bytes. After a conflict, a caller that can decode both payloads and finds them equal repeats its write
with the holder's payload. The engine thus still decides who holds the key, and when the answer is durable.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from copy import deepcopy
from typing import Any, NamedTuple, Protocol, Self

from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine, NewJob
from telha_queue.errors import (
    CorruptRecord,
    IdempotencyConflict,
    JobError,
    JobNotFound,
    PermissionDenied,
    UnsupportedByEngine,
)
from telha_queue.job import JobRecord, JobSpec, Outcomes
from telha_queue.model.key_ownership import owns_idempotency_key
from telha_queue.scope import Scope

Comparison = Callable[[bytes, bytes], bool]
"""Whether a stored payload and a new one, in that order, have the same arguments."""


class ComparableSpec(JobSpec):
    """A spec that may know how to compare payloads. Its modified copies keep all of its attributes."""

    _comparison: Comparison | None = None

    def _replace(self, /, **changes: Any) -> Self:
        changed = super()._replace(**changes)
        vars(changed).update(vars(self))
        return changed

    __replace__ = _replace  # for `copy.replace`

    def __copy__(self) -> Self:
        return self._replace()

    def __deepcopy__(self, memo: dict[int, object]) -> Self:
        return self._replace(**deepcopy(self._asdict(), memo))

    def __getstate__(self) -> dict[str, Any]:
        """Omit an `App` task's functions, which cannot be serialized. The copy can still be enqueued."""
        if self._comparison is None:  # the application has made this spec, with functions of its own
            return vars(self)
        return {name: value for name, value in vars(self).items() if not callable(value)}


class Holder(NamedTuple):
    """What a call is compared with."""

    kind: str
    payload: bytes
    record: JobRecord | None = None
    """None for an earlier job of the same batch."""

    def differs_only_in_encoding(self, kind: str, payload: bytes, comparison: Comparison) -> bool:
        """Whether a job is the same call, although an engine would report a conflict."""
        return kind == self.kind and payload != self.payload and comparison(self.payload, payload)


class _Queue(Protocol):
    """The part of `Queue` that is used here."""

    _engine: Engine

    @property
    def config(self) -> QueueConfig: ...

    def now_us(self) -> int: ...

    def get_by_idempotency_key(self, scope: Scope, key: str) -> JobRecord | None: ...

    def _key_holder(self, scope: Scope, key: str) -> Holder | None: ...


def read_holder(queue: _Queue, scope: Scope, key: str) -> Holder | None:
    """Return the holder of an idempotency key, or None if there is none that the caller can read."""
    with suppress(PermissionDenied, UnsupportedByEngine, JobNotFound, CorruptRecord):
        job = queue.get_by_idempotency_key(scope, key)
        if job is not None and owns_idempotency_key(job, queue.config, queue.now_us()):
            return Holder(job.kind, job.payload, job)
    return None


def adopt_payloads(queue: _Queue, groups: Mapping[Scope, list[NewJob]], specs: Iterable[JobSpec]) -> bool:
    """Replace each repeated call in `groups` with one that has its holder's payload. Returns whether there was any.

    `specs` are those from which the jobs were made.
    """
    comparisons = {
        (spec.kind, spec.idempotency_key, bytes(spec.payload)): spec._comparison
        for spec in specs
        if isinstance(spec, ComparableSpec) and spec.idempotency_key is not None
    }
    has_changed = False
    for scope, jobs in groups.items():
        first_in_batch: dict[str, Holder] = {}
        for position, job in enumerate(jobs):
            if (key := job.idempotency_key) is None:
                continue
            first = first_in_batch.setdefault(key, Holder(job.kind, job.payload))
            if comparison := comparisons.get((job.kind, key, job.payload)):
                holder = queue._key_holder(scope, key) or first
                if holder.differs_only_in_encoding(job.kind, job.payload, comparison):
                    jobs[position] = _with_payload(job, holder.payload)
                    has_changed = True
    return has_changed


def resolve_conflicts(
    queue: _Queue, scope: Scope, specs: Sequence[JobSpec], jobs: Sequence[Any], outcomes: Outcomes, now_us: int
) -> None:
    """Replace the conflicts of repeated calls among the outcomes of a batch that is not atomic."""
    positions = [
        position
        for position, outcome in enumerate(outcomes)
        if isinstance(outcome, IdempotencyConflict) and isinstance(specs[position], ComparableSpec)
    ]
    rejected = [jobs[position] for position in positions]
    try:
        if not adopt_payloads(queue, {scope: rejected}, (specs[position] for position in positions)):
            return
        repeated = queue._engine.enqueue_many(scope.key, rejected, False, now_us)
    except JobError as error:  # raising it would hide that the other jobs are stored
        repeated = [error] * len(positions)
    for position, outcome in zip(positions, repeated, strict=True):
        outcomes[position] = outcome


def _with_payload(job: NewJob, payload: bytes) -> NewJob:
    return NewJob(
        job.kind, payload, job.priority, job.not_before, job.idempotency_key, job.max_attempts, job.headers,
        job.expires_at, job.unique, job.depends_on, job.dependency_policy, job.group, job.cost, job.max_wait_us,
        job.timing,
    )  # fmt: skip
