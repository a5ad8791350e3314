"""The job whose handler is running, and the rules for what it enqueues. Every enqueue path applies them.

A handler's enqueue is refused if:

- a workflow makes it between steps, so that each replay would repeat it;
- it asks for another run under the unique key that its own job holds, so that it would store nothing;
- it goes into the job's scope, and the job has been erased.

Making each enqueue depend on the lease would cost a write. Instead, a job reads its lease if nothing has confirmed it
for `TRUST_US`. `Queue.erase` waits longer than that, and removes what has arrived.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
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
"""The library's own jobs, which are exempt from the first two rules because enqueueing one again is harmless."""

running: ContextVar[Any] = ContextVar("telha_job", default=None)
"""A `Job` or a `RunningBatch`. Never reset, because the worker runs each handler in a context of its own."""


class _Queue(Protocol):
    """The part of `Queue` that the checks use."""

    _joins_transaction: bool

    def _now_us(self) -> int: ...

    def _run_blocking(self, call: Callable[[], bool], /) -> bool: ...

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
    """Raise if the running handler must not enqueue these jobs. It may read from the queue."""
    _check_handler(queue, scope, new_jobs)
    _check_keys(queue, scope, new_jobs)


def check_candidates(queue: _Queue, scope: Scope, candidates: list[Any], *, atomic: bool) -> None:
    """Like `check_enqueue`, for new jobs or their errors. Unless `atomic`, a conflict replaces only its own job."""
    new_jobs = [each for each in candidates if not isinstance(each, Exception)]
    if atomic:
        check_enqueue(queue, scope, new_jobs)
        return
    _check_handler(queue, scope, new_jobs)
    for position, new in enumerate(candidates):
        if not isinstance(new, Exception) and (conflict := _own_key_conflict(queue, scope, new)):
            candidates[position] = conflict


def check_transaction(queue: _Queue, work: WriteSet) -> None:
    """Like `check_enqueue`. If a transaction changes a running job, only the rule about unique keys applies.

    Such a transaction fails if the job has been erased, and it is how a workflow stores its steps.
    """
    if not (work.groups and (jobs := running_jobs())):
        return
    changed = {change.job_id for change in work.changes}
    changes_running_job = bool(changed) and any(job.job_id.bytes in changed for job in jobs)
    for scope, new_jobs in work.groups.items():
        if not changes_running_job:
            _check_handler(queue, scope, new_jobs)
        _check_keys(queue, scope, [new for new in new_jobs if new.unique and not _frees_key(work, scope, new)])


def try_check_enqueue(queue: _Queue, scope: Scope, new: NewJob) -> bool:
    """Like `check_enqueue`, but return False, with nothing checked, if that might need a read. Does not block."""
    if _job_in_doubt(queue, scope) is not None or _holder_of_key(scope, new) is not None:
        return False
    _check_workflow((new,))
    return True


def renewed_at(record: JobRecord) -> int:
    """Return the time at which a record's lease was granted or last extended."""
    return (record.lease_deadline or 0) - (record.lease_ttl_us or 0)


def is_trusted(confirmed_us: int, now_us: int) -> bool:
    """Whether a lease that was held at `confirmed_us` may still be assumed to be, without a read."""
    return now_us - confirmed_us <= TRUST_US


def confirm_lease(queue: _Queue, lease: JobRecord | Lease) -> bool:
    """Read whether a lease is current. Raises JobNotFound if its job has been purged or erased."""
    [status] = queue.check_leases([lease])
    if status == "missing":
        error = JobNotFound(lease.job_id)
        error.add_note("this job was erased or purged while it ran, so it cannot enqueue into its scope")
        raise error
    return status == "held"


def _check_handler(queue: _Queue, scope: Scope, new_jobs: Sequence[NewJob]) -> None:
    """Apply the rules that refuse a whole call."""
    _check_workflow(new_jobs)
    if (job := _job_in_doubt(queue, scope)) is not None:
        _confirm(queue, job)


def _check_workflow(new_jobs: Sequence[NewJob]) -> None:
    current = running.get()
    if type(current) is not RunningBatch and current._workflow is not None:
        for new in new_jobs:
            if new.idempotency_key is None and new.kind not in _REPEATABLE_KINDS:
                current._workflow.on_enqueue(new.kind)
                break


def _job_in_doubt(queue: _Queue, scope: Scope) -> Any:
    """Return a running job of `scope` that may have been erased, or None."""
    job = running.get()
    if type(job) is RunningBatch:
        job = job.representative(scope)
    if not isinstance(job, RevocableJob):
        return None
    if not job._lost:
        now_us = queue._now_us()
        if is_trusted(job._confirmed_us, now_us) or is_trusted(renewed_at(job.record), now_us):
            return None
        if not job._is_running or queue._joins_transaction:  # a pooler may have no connection for the read
            return None
    return job if job.record.scope == scope else None


def _confirm(queue: _Queue, job: Any) -> None:
    now_us = queue._now_us()
    with suppress(StoreClosed, StoreForked):  # the handler has forked, or has outlived its worker
        if queue._run_blocking(job._confirm_lease):
            job._confirmed_us = now_us


def _check_keys(queue: _Queue, scope: Scope, new_jobs: Sequence[NewJob]) -> None:
    for new in new_jobs:
        if new.unique is not None and (conflict := _own_key_conflict(queue, scope, new)):
            try:
                raise conflict
            finally:
                del conflict  # its traceback refers to this frame


def _frees_key(work: WriteSet, scope: Scope, new: NewJob) -> bool:
    """Whether a transaction ends a running job that has the unique key of a new one only until it is done."""
    holder = _holder_of_key(scope, new)
    return holder is not None and holder.record.unique_until == UNTIL_DONE and work.finishes(holder.job_id.bytes)


def _holder_of_key(scope: Scope, new: NewJob) -> Any:
    """Return the running job that has the unique key of a new one, or None."""
    if new.unique is None:
        return None
    current = running.get()
    if type(current) is RunningBatch:
        return current.by_unique_key.get((scope, new.unique[0]))
    return current if current.record.unique_key == new.unique[0] and current.record.scope == scope else None


def _own_key_conflict(queue: _Queue, scope: Scope, new: NewJob) -> UniqueConflict | None:
    """Return the error for a job that a running one would absorb."""
    holder = _holder_of_key(scope, new)
    if holder is not None and _is_next_run(queue, new, holder) and _is_held(queue, holder):
        return UniqueConflict(holder.job_id, state=JobState.LEASED, is_caller=True)
    return None


def _is_next_run(queue: _Queue, new: NewJob, holder: Any) -> bool:
    """Whether `holder`, while it is leased, would absorb a job that differs from it.

    An immediate call with the job's own arguments is a duplicate of this run, and returns it as any other would.
    """
    assert new.unique is not None
    record: JobRecord = holder.record
    now_us = queue._now_us()
    _, _, on_conflict = new.unique[:3]
    if (on_conflict, new.kind) != (RETURN, record.kind) or new.kind in _REPEATABLE_KINDS:
        return False
    until = record.unique_until or 0
    if until == UNTIL_LEASED or (until != UNTIL_DONE and until <= now_us):
        return False
    if (new.not_before or 0) > now_us:
        return True
    if new.payload == record.payload:
        return False
    # Decoding runs validators, which could wait forever for a connection that is lent to the queue.
    comparison = None if queue._joins_transaction else holder._task._comparison
    return comparison is None or not comparison(record.payload, new.payload)


def _is_held(queue: _Queue, job: Any) -> bool:
    """False if the handler passes its job on to another queue, or if the job has ended."""
    if not queue._joins_transaction:
        with suppress(PermissionDenied):
            return queue.check_leases([job.record]) == ["held"]
    return job._is_running if isinstance(job, RevocableJob) else not job._has_written_outcome
