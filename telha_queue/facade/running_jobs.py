"""The job whose handler is running, and the rules for what it enqueues. Every enqueue path calls `check_enqueue`.

A handler's enqueue is refused if:

- a workflow makes it between steps, so that each replay would repeat it;
- it asks for another run under the unique key that its own job holds, so that it would store nothing;
- it goes into the job's scope, and the job has been erased.

Making each enqueue depend on the lease would cost a write. Instead, a job reads its lease if nothing has confirmed it
for `TRUST_US`. `Queue.erase` waits longer than that, and removes what has arrived.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from contextvars import ContextVar
from typing import TYPE_CHECKING, Any, Protocol

from telha_queue.config import SCHEDULE_KIND, WAKE_KIND
from telha_queue.errors import JobNotFound, PermissionDenied, StoreClosed, StoreForked, UniqueConflict
from telha_queue.job import RETURN, UNTIL_DONE, UNTIL_LEASED, JobRecord, JobState, Lease, LeaseStatus

if TYPE_CHECKING:
    from telha_queue.engines.interface import NewJob
    from telha_queue.scope import Scope
    from telha_queue.transaction import WriteSet

TRUST_US = 1_000_000
"""A healthy worker confirms the leases of its running jobs more often, so their handlers make no read."""
_REPEATABLE_KINDS = SCHEDULE_KIND, WAKE_KIND

running: ContextVar[Any] = ContextVar("telha_job", default=None)
"""A `Job` or a `RunningBatch`. Never reset, because the worker runs each handler in a context of its own."""


class _Queue(Protocol):
    """The part of `Queue` that the checks use."""

    _joins_transaction: bool

    def _now_us(self) -> int: ...

    def check_leases(self, leases: Sequence[JobRecord | Lease], /) -> list[LeaseStatus]: ...


class RevocableJob:
    """A `Job` whose lease can end while its handler runs, which excludes those of `App.testing`."""

    __slots__ = ()
    record: JobRecord
    _lost: Any
    _confirmed_us: int

    @property
    def _is_running(self) -> bool:
        """False once the job has its outcome. A thread or asyncio task that the handler has started may outlive it."""
        raise NotImplementedError

    def _confirm_lease(self) -> bool:
        """Call `confirm_lease` on the job's own queue."""
        raise NotImplementedError


class RunningBatch:
    """The jobs of a batch handler. It may enqueue once for each of them, so a check must not visit them all."""

    def __init__(self, jobs: Iterable[Any]) -> None:
        self.jobs = tuple(jobs)
        self.by_scope: dict[Scope, list[Any]] = {}
        self.by_unique_key: dict[tuple[Scope, str], Any] = {}
        for job in self.jobs:
            self.by_scope.setdefault(scope := job.record.scope, []).append(job)
            if job.record.unique_key is not None:
                self.by_unique_key[scope, job.record.unique_key] = job

    def representative(self, scope: Scope) -> Any:
        """Return a job that shows whether `scope` has been erased, or None. One that may still be held comes first."""
        jobs = self.by_scope.get(scope, ())
        held = (job for job in jobs if isinstance(job, RevocableJob) and job._is_running and not job._lost)
        return next(held, None) or next((job for job in jobs if job._lost), None)


def running_jobs() -> tuple[Any, ...]:
    """Return the jobs of the handler that runs in this thread or asyncio task."""
    current = running.get()
    return () if current is None else current.jobs if type(current) is RunningBatch else (current,)


def running_record() -> JobRecord | None:
    """Return the record of the running job, or None outside a handler and in a batch of several jobs."""
    jobs = running_jobs()
    return jobs[0].record if len(jobs) == 1 else None


def check_enqueue(queue: _Queue, scope: Scope, new_jobs: Sequence[NewJob]) -> None:
    """Raise if the running handler must not enqueue these jobs. It blocks only if `may_read`, or before it raises."""
    current = running.get()
    is_batch = type(current) is RunningBatch
    if not is_batch and current._workflow is not None:
        for new in new_jobs:
            if new.idempotency_key is None and new.kind not in _REPEATABLE_KINDS:
                current._workflow.on_enqueue(new.kind)
                break
    if (job := _job_in_doubt(queue, scope)) is not None:
        _confirm(job, queue._now_us())
    if is_batch or (current.record.unique_key is not None and current.record.scope == scope):
        for new in new_jobs:
            if new.unique is not None:
                holder = current.by_unique_key.get((scope, new.unique[0])) if is_batch else current
                if holder is not None and _is_next_run(new, holder.record, queue._now_us()) and _is_held(queue, holder):
                    raise UniqueConflict(holder.job_id, state=JobState.LEASED, is_caller=True)


def check_transaction(queue: _Queue, work: WriteSet) -> None:
    """Like `check_enqueue`. A transaction that changes a running job is exempt, because it fails without that job.

    That covers `Job.completing`, which frees the unique key, and the writes in which a workflow stores its steps.
    """
    if work.groups and (jobs := running_jobs()):
        changed = {change.job_id for change in work.changes}
        if not (changed and any(job.job_id.bytes in changed for job in jobs)):
            for scope, new_jobs in work.groups.items():
                check_enqueue(queue, scope, new_jobs)


def may_read(queue: _Queue, scope: Scope) -> bool:
    """Whether `check_enqueue` would read a lease now."""
    return _job_in_doubt(queue, scope) is not None


def leased_at(record: JobRecord) -> int:
    """Return the time at which a record's lease was granted or last extended."""
    return (record.lease_deadline or 0) - (record.lease_ttl_us or 0)


def confirm_lease(queue: _Queue, lease: JobRecord | Lease) -> bool:
    """Read whether a lease is current. Raises JobNotFound if its job has been purged or erased."""
    [status] = queue.check_leases([lease])
    if status == "missing":
        error = JobNotFound(lease.job_id)
        error.add_note("this job was erased or purged while it ran, so it cannot enqueue into its scope")
        raise error
    return status == "held"


def _job_in_doubt(queue: _Queue, scope: Scope) -> Any:
    """Return a running job of `scope` that may have been erased, or None."""
    job = running.get()
    if type(job) is RunningBatch:
        job = job.representative(scope)
    if not isinstance(job, RevocableJob):
        return None
    if not job._lost:
        trusted_from_us = queue._now_us() - TRUST_US
        if job._confirmed_us >= trusted_from_us or leased_at(job.record) >= trusted_from_us:
            return None
        if not job._is_running or queue._joins_transaction:  # a pooler may have no connection for the read
            return None
    return job if job.record.scope == scope else None


def _confirm(job: Any, now_us: int) -> None:
    with suppress(StoreClosed, StoreForked):  # the handler has forked, or has outlived its worker
        if job._confirm_lease():
            job._confirmed_us = now_us


def _is_next_run(new: NewJob, record: JobRecord, now_us: int) -> bool:
    """Whether `record`, while it is leased, would absorb a job that differs from it.

    An immediate call with the job's own payload is a duplicate of this run, and returns it as any other would.
    """
    assert new.unique is not None
    key, _, on_conflict = new.unique[:3]
    if (key, on_conflict, new.kind) != (record.unique_key, RETURN, record.kind) or new.kind in _REPEATABLE_KINDS:
        return False
    until = record.unique_until or 0
    if until == UNTIL_LEASED or (until != UNTIL_DONE and until <= now_us):
        return False
    return (new.not_before or 0) > now_us or new.payload != record.payload


def _is_held(queue: _Queue, job: Any) -> bool:
    """False if the handler passes its job on to another queue, or if the job has ended."""
    if not queue._joins_transaction:
        with suppress(PermissionDenied):
            return queue.check_leases([job.record]) == ["held"]
    return job._is_running if isinstance(job, RevocableJob) else not job._has_written_outcome
