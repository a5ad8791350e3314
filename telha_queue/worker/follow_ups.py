"""The two jobs that `on_dead` enqueues, and how each is stored as rows if a full backlog refuses it.

reactions.py decides when they are due. docs/internals/format.md specifies both forms. The functions that read rows also
read those of facade/postponed_blocks.py.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue.config import GUARD_KIND, MAX_BATCH_BYTES, REACTION_HEADER
from telha_queue.errors import InvalidArgument
from telha_queue.job import JobRecord, JobSpec, Unique
from telha_queue.model.postponed_rows import FAMILIES, JOBS_FAMILY, PAYLOADS_FAMILY, PostponedKey
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.deaths import Death, reaction_key
from telha_queue.transaction import Transaction

LEASE_HEADER = "telha-lease"
DISMISSED_HEADER = "telha-dismissed"
GUARD_ATTEMPTS = 5
"""Few, because under an ordered limit a retrying guard holds back other jobs."""
_OPTIONS = "kind", "priority", "max_attempts", "cost"
_MAX_PAYLOAD_BYTES = MAX_BATCH_BYTES - 64 * 1024
"""What fits into a transaction beside keys and descriptions."""
_PAGE_ROWS = 32


class Reaction(NamedTuple):
    """The job of an `on_dead` task for one death."""

    scope: Scope
    on_dead: JobSpec
    """The task's kind and options."""
    payload: bytes
    death: Death
    lease_generation: int
    """Of the lease that ended in the death."""

    @property
    def spec(self) -> JobSpec:
        key = reaction_key(self.death.job_id, self.lease_generation)
        return self.on_dead._replace(payload=self.payload, idempotency_key=key, headers=self.death._to_headers())

    @property
    def key(self) -> PostponedKey:
        return PostponedKey(self.scope, self.on_dead.kind, self.death.job_id, self.lease_generation)

    @property
    def is_oversized(self) -> bool:
        """Whether a transaction can hold it only as rows."""
        return len(self.payload) > _MAX_PAYLOAD_BYTES

    def postpone(self, tx: Transaction) -> None:
        """Store it as rows, in place of the job."""
        _put_rows(tx, self.key, self.on_dead, self.payload, headers=self.death._to_headers())


class Guard(NamedTuple):
    """The job that notices another's crash."""

    scope: Scope
    on_dead: JobSpec
    payload: bytes
    job_id: UUID
    """Of the guarded job."""
    retried_at: int
    """A job has one guard per operator's retry, because an earlier guard may be due and no longer waits for it."""
    lease_generation: int
    """Of the guarded lease."""

    @classmethod
    def of(cls, lease: JobRecord, on_dead: JobSpec) -> Guard:
        retried_at = max((event.at for event in lease.events if event.transition == "retried"), default=0)
        return cls(lease.scope, on_dead, lease.payload, lease.job_id, retried_at, lease.lease_generation)

    @property
    def spec(self) -> JobSpec:
        return JobSpec(
            GUARD_KIND,
            self.payload,
            priority=0,
            max_attempts=GUARD_ATTEMPTS,
            headers={
                REACTION_HEADER: json.dumps(_options_of(self.on_dead), ensure_ascii=False),
                LEASE_HEADER: f"{self.lease_generation}",
            },
            unique=Unique(f"guard {self.retried_at} of {self.job_id}", "leased", "coalesce"),
            depends_on=[self.job_id],
            dependency_policy="proceed",
        )

    @property
    def dismissal(self) -> JobSpec:
        """Coalesces with the guard, which then enqueues nothing."""
        spec = self.spec
        return spec._replace(payload=b"", headers={**(spec.headers or {}), DISMISSED_HEADER: "1"})

    @property
    def key(self) -> PostponedKey:
        return PostponedKey(self.scope, GUARD_KIND, self.job_id, self.retried_at)

    def postpone(self, tx: Transaction) -> None:
        """Store it as rows, in place of the job."""
        _put_rows(tx, self.key, self.on_dead, self.payload, lease=self.lease_generation)

    def is_postponed(self, queue: Queue) -> bool:
        return queue.data(JOBS_FAMILY).get(self.key.encode()) is not None


class Block(NamedTuple):
    """The description of the jobs that a block of `Job.completing` has postponed in one scope."""

    job_count: int


Postponed = Reaction | Guard | Block


def enqueue_with(queue: Queue, tx: Transaction, scope: Scope, specs: list[JobSpec]) -> None:
    """Enqueue jobs in a transaction or, if they are too large for it, at once. Their keys must make a repeat safe."""
    if sum(len(spec.payload) for spec in specs) <= _MAX_PAYLOAD_BYTES:
        tx.enqueue_many(scope, specs)
    elif len(specs) == 1:  # a single job may also be larger than a batch
        queue.enqueue(scope, **specs[0]._asdict())
    else:
        queue.enqueue_many(scope, specs, atomic=True)


def scan_rows(
    queue: Queue, scope: Scope | None, after: bytes | None = None
) -> Iterator[tuple[PostponedKey, Postponed]]:
    """Yield the postponed jobs in key order, without their payloads."""
    rows, prefix = queue.data(JOBS_FAMILY), b"" if scope is None else scope.key
    while page := rows.scan(prefix, after=after, limit=_PAGE_ROWS):
        for after, row in page:
            try:
                key = PostponedKey.decode(after)
                job = _from_row(key, row)
            except (ValueError, KeyError, TypeError):
                continue  # a later release may know the format
            yield key, job


def read_payload(queue: Queue, key: PostponedKey) -> bytes | None:
    """Return a postponed job's payload, or None if its rows have been removed.

    The format allows a description without a payload row, which stands for the original job's payload. Reading that
    raises JobNotFound after a purge.
    """
    payload = queue.data(PAYLOADS_FAMILY).get(key.encode())
    if payload is None and queue.data(JOBS_FAMILY).get(key.encode()) is not None:
        return queue.get(key.scope, key.job_id).payload
    return payload


def read_specs(queue: Queue, key: PostponedKey, job: Postponed) -> list[JobSpec]:
    """Return the jobs that a key's rows stand for, or none if these have been removed."""
    if (payload := read_payload(queue, key)) is None:
        return []
    return _block_specs(payload) if isinstance(job, Block) else [job._replace(payload=payload).spec]


def _block_specs(payload: bytes) -> list[JobSpec]:
    """Decode the jobs of a block. Raises InvalidArgument."""
    from telha_queue.tasks.codecs.job_fields import job_of  # slow to import, and seldom needed

    try:
        return [job_of(document, {})[1] for document in json.loads(payload)]
    except (ValueError, TypeError, AttributeError, RecursionError) as error:
        raise InvalidArgument(f"the postponed jobs are malformed: {error}") from None


def _from_row(key: PostponedKey, row: bytes) -> Postponed:
    """Raises ValueError, KeyError or TypeError for a malformed row."""
    fields = json.loads(row)
    if "jobs" in fields:
        return Block(fields["jobs"])
    on_dead = JobSpec(**{name: fields["reaction"][name] for name in _OPTIONS})
    if key.kind == GUARD_KIND:
        return Guard(key.scope, on_dead, b"", key.job_id, key.number, int(fields["lease"]))
    if (death := Death._from_headers(fields["headers"])) is None:
        raise ValueError("the headers describe no death")
    return Reaction(key.scope, on_dead, b"", death, key.number)


def delete_rows(tx: Transaction, key: PostponedKey) -> None:
    """Remove a postponed job."""
    for family in FAMILIES:
        tx.delete(family, key.encode())


def _put_rows(tx: Transaction, key: PostponedKey, on_dead: JobSpec, payload: bytes, **fields: object) -> None:
    tx.put(JOBS_FAMILY, key.encode(), json.dumps({"reaction": _options_of(on_dead), **fields}).encode())
    tx.put(PAYLOADS_FAMILY, key.encode(), payload)


def _options_of(on_dead: JobSpec) -> dict[str, Any]:
    return {name: getattr(on_dead, name) for name in _OPTIONS}
