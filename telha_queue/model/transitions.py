"""Python reference implementation of the job state machine, including backoff.

    step(record, command, now_us, policy) -> the updated record, or a Rejection

The functions are pure: they use no clock and do no I/O. The memory engine runs them, and tests require the compiled
version in ext/record/ to match. docs/reference/state-machine.md has the diagram.
"""

from __future__ import annotations

from collections.abc import Callable
from enum import IntEnum
from typing import NamedTuple

from telha_queue._internal.clock import MAX_TIME_US
from telha_queue.config import CONTROL_KINDS, MAX_ATTEMPTS, TRAIL_BYTES, TRAIL_EVENTS, QueueConfig
from telha_queue.job import CANCEL, HOLD, REPLACED_PREFIX, UNTIL, Cause, JobEvent, JobState
from telha_queue.model.record import RecordFields

MAX_GENERATION = 2**64 - 1


class Operation(IntEnum):
    """An operation on an existing job. The values must match ext/record/command.pxd."""

    LEASE = 0
    EXTEND = 1
    CHECKPOINT = 2
    STATS = 3
    COMPLETE = 4
    FAIL = 5
    RELEASE = 6
    REAP = 7
    RETRY = 8
    RESTORE = 9
    CANCEL = 10
    EXPIRE = 11
    RESCHEDULE = 12
    PROGRESS = 13
    COALESCE = 14
    SETTLE = 15
    LINK = 16
    RESET = 17
    """EXTEND that also sets `attempts` and `crashes` to 0."""
    RECLAIM = 18
    """REAP of one lease, whatever its deadline."""
    RECORD_OUTCOME = 19


COMMAND_FIELDS = {
    Operation.EXTEND: ("ttl_us",),
    Operation.CHECKPOINT: ("continuation", "durable", "ttl_us"),
    Operation.PROGRESS: ("progress", "detail", "ttl_us"),
    Operation.STATS: ("detail",),
    Operation.RELEASE: ("delay_us",),
    Operation.RECLAIM: (),
    Operation.RETRY: ("detail",),
    Operation.CANCEL: ("detail",),
    Operation.RESCHEDULE: ("priority", "not_before", "detail"),
}
"""The fields of `Command` that a client sends for each operation, in wire order. FAIL sends a `FailureInfo`."""


class Rejection(IntEnum):
    """The reason an operation was not applied."""

    LEASE_CONFLICT = 1
    """The job is not leased by this worker with this generation."""
    INVALID_TRANSITION = 2
    """The job's state does not allow the operation."""
    NOT_DUE = 3
    """LEASE: the job is delayed, blocked or expired. REAP: the deadline plus the grace period has not passed.
    EXPIRE: the job has not expired. SETTLE: the dependency is dead and the policy is to wait for its retry."""


class Command(NamedTuple):
    """An operation and its arguments. Fields that the operation does not use are ignored."""

    operation: Operation
    worker_id: str = ""
    """RECORD_OUTCOME: the unique key of a job that dies, or empty."""
    lease_generation: int = 0
    """RECORD_OUTCOME: the `unique_until` of that key."""
    ttl_us: int = 0
    detail: str | None = None
    continuation: bytes = b""
    """RECORD_OUTCOME: the `dead_reason`, or empty to complete the job. 0.7.0 cannot decode another field."""
    retryable: bool = True
    accept_late: bool = False
    """COMPLETE: accept a lease that was reaped. EXTEND: this is a fence; see model/fences.py."""
    delay_us: int | None = None
    """Delay until the job is due again. None means no delay for RELEASE and the backoff for FAIL.
    COALESCE: the maximum wait of a debounce, or None for plain coalescing."""
    cause: Cause = Cause.ERROR
    not_before: int | None = None
    """RESCHEDULE: None keeps the current value and 0 clears it. COALESCE: the due time that a debounce asks for.
    RECORD_OUTCOME: the due time of a job that dies."""
    priority: int | None = None
    """RESCHEDULE: None keeps the current value."""
    durable: bool = False
    """CHECKPOINT: store the continuation in the field that outlives the lease."""
    progress: int = 0
    result: bytes | None = None
    result_bytes: int | None = None
    """COMPLETE: None if there is no result. If only `result` is None, it is stored in a separate row."""
    payload: bytes | None = None
    payload_bytes: int = 0
    """COALESCE: the payload size. If `payload` is None, it is stored in a separate row."""
    headers: tuple[str, ...] | None = None
    waits_for: bytes | None = None
    """SETTLE and RETRY: the packed ids of the dependencies that still block the job afterwards."""
    is_dead: bool = False
    """SETTLE: whether the dependency died instead of completing. `detail` holds its id as text."""
    default_max_attempts: int | None = None
    """FAIL: the attempt limit to give a job that has none."""
    cost: int | None = None
    """COALESCE: the new cost, as stored."""


class Policy(NamedTuple):
    """The retry and lease settings that apply to a job."""

    max_attempts: int = 5
    lease_grace_us: int = 0
    backoff_base_secs: int = 10
    backoff_factor: int = 4
    backoff_cap_secs: int = 3600
    max_crashes: int = 0
    """Crashes after which a job dies even if it has attempts left. 0 disables this limit."""
    generation_floor: int = 0
    """The lowest generation for a new lease. It exceeds every generation issued before the last restore."""


def policy_for(config: QueueConfig, kind: str) -> Policy:
    """Return the policy for a kind. If the kind overrides the backoff base, its cap is max(base, cap)."""
    kind_base = config.backoff_base_secs_by_kind.get(kind)
    base, cap = config.backoff_base_secs, config.backoff_cap_secs
    if kind_base is not None:
        base, cap = kind_base, max(kind_base, cap)
    grace_us = round(config.lease_grace_secs * 1_000_000)
    max_crashes = 0 if kind in CONTROL_KINDS else config.max_crashes  # these jobs run no user code
    return Policy(config.max_attempts, grace_us, base, config.backoff_factor, cap, max_crashes)


def backoff_us(policy: Policy, attempts: int) -> int:
    """Return the delay after `attempts` failures: min(base * factor^(attempts - 1), cap), clamped to 63 bits."""
    secs: int = policy.backoff_base_secs * policy.backoff_factor ** min(max(attempts, 1) - 1, 64)
    return min(min(secs, policy.backoff_cap_secs) * 1_000_000, MAX_TIME_US)


def step(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    """Apply an operation to a job. Returns the updated record with its event appended, or a Rejection."""
    return _RULES[command.operation](record, command, now_us, policy)


def _lease(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.PENDING or record.lease_generation == MAX_GENERATION:
        return Rejection.INVALID_TRANSITION
    if record.not_before is not None and (record.not_before > now_us or record.waits_for is not None):
        return Rejection.NOT_DUE
    if is_expired(record, now_us):
        return Rejection.NOT_DUE
    leased = record._replace(
        state=JobState.LEASED,
        lease_generation=max(record.lease_generation + 1, policy.generation_floor),
        worker_id=command.worker_id,
        lease_deadline=_add_duration_us(now_us, command.ttl_us),
        lease_ttl_us=command.ttl_us,
        not_before=None,
        continuation=None,
        reaped_worker_id=None,
        progress=None,
        progress_text=None,
    )
    return log_event(leased, now_us, "leased", command.worker_id)


def _extend(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if not _owns_lease(record, command):
        return Rejection.LEASE_CONFLICT
    return log_event(_extend_deadline(record, command, now_us), now_us, "extended")


def _reset(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    return _extend(record._replace(attempts=0, crashes=0), command, now_us, policy)


def _checkpoint(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if not _owns_lease(record, command):
        return Rejection.LEASE_CONFLICT
    updated = _extend_deadline(record, command, now_us)
    size = f"{len(command.continuation)} bytes"
    if command.durable:
        updated = updated._replace(durable_continuation=command.continuation)
        return log_event(updated, now_us, "checkpoint", f"durable, {size}")
    return log_event(updated._replace(continuation=command.continuation), now_us, "checkpoint", size)


def _stats(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if not _owns_lease(record, command):
        return Rejection.LEASE_CONFLICT
    return log_event(record, now_us, "stats", command.detail)


def _complete(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if _owns_lease(record, command):
        return log_event(_set_completed(record, command), now_us, "completed")
    late = (
        command.accept_late
        and record.state in (JobState.PENDING, JobState.DEAD)
        and record.reaped_worker_id == command.worker_id
        and record.lease_generation == command.lease_generation
        and record.lease_generation >= policy.generation_floor
    )
    if not late:
        return Rejection.LEASE_CONFLICT
    done = _set_completed(record, command)._replace(not_before=None, dead_reason=None, reaped_worker_id=None)
    return log_event(done, now_us, "completed", "late")


def _fail(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if not _owns_lease(record, command):
        return Rejection.LEASE_CONFLICT
    has_crashed = command.cause == Cause.CRASH
    if record.max_attempts is None:
        record = record._replace(max_attempts=command.default_max_attempts)
    failed = _count_failed_attempt(record, has_crashed)
    reason = _dead_reason_for(failed, has_crashed, policy) if command.retryable else "not_retryable"
    if reason is not None:
        return _dead_letter(failed, now_us, "timeout" if command.cause == Cause.TIMEOUT else reason, command.detail)
    if record.replaced_by is not None:
        return _give_way(failed, now_us)
    delay_us = command.delay_us
    pending = _set_backoff(failed, now_us, policy) if delay_us is None else _set_delayed(failed, now_us, delay_us)
    if _expires_before_due(pending, now_us):
        return _dead_letter(pending, now_us, "expired", command.detail)
    return log_event(pending, now_us, "failed", command.detail)


def _release(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if not _owns_lease(record, command):
        return Rejection.LEASE_CONFLICT
    if record.replaced_by is not None:
        return _give_way(record, now_us)
    pending = _set_delayed(record, now_us, command.delay_us or 0)
    if _expires_before_due(pending, now_us):
        return _dead_letter(pending, now_us, "expired", None)
    return log_event(pending, now_us, "released")


def _reap(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.LEASED or record.lease_deadline is None:
        return Rejection.INVALID_TRANSITION
    if _add_duration_us(record.lease_deadline, policy.lease_grace_us) > now_us:
        return Rejection.NOT_DUE
    return _set_reaped(record, now_us, policy)


def _reclaim(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    return _set_reaped(record, now_us, policy) if _owns_lease(record, command) else Rejection.LEASE_CONFLICT


def _set_reaped(record: RecordFields, now_us: int, policy: Policy) -> RecordFields:
    failed = _count_failed_attempt(record, has_crashed=True)._replace(reaped_worker_id=record.worker_id)
    reason = _dead_reason_for(failed, has_crashed=True, policy=policy)
    if reason is None and record.replaced_by is not None:
        return _give_way(failed, now_us)
    pending = _set_backoff(failed, now_us, policy)
    if reason is None and _expires_before_due(pending, now_us):
        reason = "expired"
    if reason is not None:
        return _dead_letter(failed, now_us, reason, f"lease of {record.worker_id} expired")
    return log_event(pending, now_us, "reaped", record.worker_id)


def _retry(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.DEAD:
        return Rejection.INVALID_TRANSITION
    pending = set_waits_for(record, command.waits_for, _if_later(record.not_before, now_us))._replace(
        state=JobState.PENDING, attempts=0, crashes=0, dead_reason=None, reaped_worker_id=None, replaced_by=None
    )
    if is_expired(record, now_us):
        pending = pending._replace(expires_at=None)  # an explicit retry overrides the expiry
    return log_event(pending, now_us, "retried", command.detail)


def _restore(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.LEASED:
        return Rejection.INVALID_TRANSITION
    return log_event(_clear_lease(record, JobState.PENDING), now_us, "restored", record.worker_id)


def _cancel(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state not in (JobState.PENDING, JobState.LEASED):
        return Rejection.INVALID_TRANSITION
    return _terminate(record, now_us, "cancelled", command.detail)


def _expire(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.PENDING:
        return Rejection.INVALID_TRANSITION
    return _terminate(record, now_us, "expired", None) if is_expired(record, now_us) else Rejection.NOT_DUE


def _reschedule(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.PENDING:
        return Rejection.INVALID_TRANSITION
    updated = record
    if command.priority is not None:
        updated = updated._replace(priority=command.priority)
    if command.not_before is not None:
        updated = _set_due(updated, command.not_before or None)
    return log_event(updated, now_us, "rescheduled", command.detail)


def _record_outcome(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.PENDING or record.lease_generation:
        return Rejection.INVALID_TRANSITION
    if not command.continuation:
        if record.waits_for is not None:
            return Rejection.INVALID_TRANSITION
        done = _set_completed(record, command)._replace(not_before=None)
        return log_event(done, now_us, "completed", command.detail)
    if command.worker_id:
        if record.unique_key is not None or command.lease_generation not in UNTIL.values():
            return Rejection.INVALID_TRANSITION
        record = record._replace(unique_key=command.worker_id, unique_until=command.lease_generation)
    record = set_waits_for(record, record.waits_for, command.not_before)
    if command.continuation == b"cancelled":
        return _cancel(record, command, now_us, policy)
    return _dead_letter(record, now_us, command.continuation.decode(), command.detail)


def _progress(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if not _owns_lease(record, command):
        return Rejection.LEASE_CONFLICT
    updated = _extend_deadline(record, command, now_us)._replace(
        progress=command.progress, progress_text=command.detail
    )
    return log_event(updated, now_us, "extended")


def _coalesce(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.PENDING:
        return Rejection.INVALID_TRANSITION
    updated = record._replace(
        payload=command.payload,
        payload_bytes=command.payload_bytes,
        headers=command.headers,
        cost=command.cost,
        reaped_worker_id=None,  # that worker ran the old payload, so it may not complete the job late
    )
    if command.delay_us is not None:
        updated = _debounce(updated, command.not_before or 0, command.delay_us)
    return log_event(updated, now_us, "coalesced")


def _debounce(record: RecordFields, not_before: int, max_wait_us: int) -> RecordFields:
    """Postpone a job as far as its maximum wait and expiry allow, and drop the checkpoint of its old payload."""
    due_us = record.not_before if record.waits_for is None else record.held_not_before
    later_us = min(not_before, _add_duration_us(record.created_at, max_wait_us))
    if later_us > (due_us or 0) and not is_expired(record, later_us):
        record = _set_due(record, later_us)
    return record._replace(durable_continuation=None)


def _settle(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state != JobState.PENDING or record.waits_for is None:
        return Rejection.INVALID_TRANSITION
    detail = f"dependency {command.detail or ''} {'dead' if command.is_dead else 'completed'}"
    if command.is_dead and record.dependency_policy == HOLD:
        return Rejection.NOT_DUE
    if command.is_dead and record.dependency_policy == CANCEL:
        return _dead_letter(record, now_us, "dependency", detail)
    return log_event(set_waits_for(record, command.waits_for, record.held_not_before), now_us, "settled", detail)


def _link(record: RecordFields, command: Command, now_us: int, policy: Policy) -> RecordFields | Rejection:
    if record.state not in (JobState.PENDING, JobState.LEASED, JobState.DEAD):
        return Rejection.INVALID_TRANSITION
    return record._replace(has_dependents=1)


_RULES: dict[Operation, Callable[[RecordFields, Command, int, Policy], RecordFields | Rejection]] = {
    Operation.LEASE: _lease,
    Operation.EXTEND: _extend,
    Operation.CHECKPOINT: _checkpoint,
    Operation.STATS: _stats,
    Operation.COMPLETE: _complete,
    Operation.FAIL: _fail,
    Operation.RELEASE: _release,
    Operation.REAP: _reap,
    Operation.RETRY: _retry,
    Operation.RESTORE: _restore,
    Operation.CANCEL: _cancel,
    Operation.EXPIRE: _expire,
    Operation.RESCHEDULE: _reschedule,
    Operation.PROGRESS: _progress,
    Operation.COALESCE: _coalesce,
    Operation.SETTLE: _settle,
    Operation.LINK: _link,
    Operation.RESET: _reset,
    Operation.RECLAIM: _reclaim,
    Operation.RECORD_OUTCOME: _record_outcome,
}


def set_waits_for(record: RecordFields, waits_for: bytes | None, not_before: int | None) -> RecordFields:
    """Block a job on `waits_for`, saving its due time, or restore the due time if `waits_for` is empty."""
    if waits_for:
        return record._replace(waits_for=waits_for, not_before=MAX_TIME_US, held_not_before=not_before)
    return record._replace(waits_for=None, not_before=not_before, held_not_before=None)


def is_expired(record: RecordFields, now_us: int) -> bool:
    """Whether it is too late to lease a job."""
    return record.expires_at is not None and record.expires_at <= now_us


def _expires_before_due(record: RecordFields, now_us: int) -> bool:
    """Whether a pending job expires before it can be leased."""
    return is_expired(record, max(record.not_before or 0, now_us))


def _owns_lease(record: RecordFields, command: Command) -> bool:
    """Whether the command presents the current lease. A lease past its deadline is valid until it is reclaimed."""
    return (
        record.state == JobState.LEASED
        and record.worker_id == command.worker_id
        and record.lease_generation == command.lease_generation
    )


def _extend_deadline(record: RecordFields, command: Command, now_us: int) -> RecordFields:
    """Move the deadline to now + TTL unless it is already later. A TTL of 0 selects the lease's original TTL."""
    ttl_us = command.ttl_us or record.lease_ttl_us or 0
    return record._replace(lease_deadline=max(record.lease_deadline or 0, _add_duration_us(now_us, ttl_us)))


def _clear_lease(record: RecordFields, state: JobState) -> RecordFields:
    """Move to `state` and clear all fields that belong to the lease."""
    return record._replace(state=state, worker_id=None, lease_deadline=None, lease_ttl_us=None, continuation=None)


def _set_completed(record: RecordFields, command: Command) -> RecordFields:
    return _clear_lease(record, JobState.COMPLETED)._replace(
        durable_continuation=None, result=command.result, result_bytes=command.result_bytes
    )


def _count_failed_attempt(record: RecordFields, has_crashed: bool) -> RecordFields:
    return record._replace(
        attempts=min(record.attempts + 1, MAX_ATTEMPTS),
        crashes=min(record.crashes + has_crashed, MAX_ATTEMPTS),
    )


def _set_due(record: RecordFields, due_us: int | None) -> RecordFields:
    """Set a pending job's own due time, which is kept aside while the job is blocked."""
    return record._replace(not_before=due_us) if record.waits_for is None else record._replace(held_not_before=due_us)


def _set_delayed(record: RecordFields, now_us: int, delay_us: int) -> RecordFields:
    """Make the job pending and due after the delay."""
    return _clear_lease(record, JobState.PENDING)._replace(
        not_before=_add_duration_us(now_us, delay_us) if delay_us else None
    )


def _set_backoff(record: RecordFields, now_us: int, policy: Policy) -> RecordFields:
    due_us = _add_duration_us(now_us, backoff_us(policy, record.attempts))
    return _clear_lease(record, JobState.PENDING)._replace(not_before=due_us)


def _dead_letter(record: RecordFields, now_us: int, reason: str, detail: str | None) -> RecordFields:
    return log_event(_set_dead(record, now_us, reason), now_us, "dead", detail)


def _set_dead(record: RecordFields, now_us: int, reason: str) -> RecordFields:
    """A job that has never run keeps its due time for a retry. Any other job's is only a backoff or a pause."""
    due_us = record.not_before if record.waits_for is None else record.held_not_before
    kept_us = _if_later(due_us, now_us) if record.lease_generation == 0 else None
    return _clear_lease(record, JobState.DEAD)._replace(not_before=kept_us, held_not_before=None, dead_reason=reason)


def _if_later(at_us: int | None, now_us: int) -> int | None:
    return at_us if at_us is not None and at_us > now_us else None


def _give_way(record: RecordFields, now_us: int) -> RecordFields:
    """Cancel a replaced job instead of running it again, which could overwrite the newer job's work."""
    return _terminate(record, now_us, "cancelled", f"{REPLACED_PREFIX}{record.replaced_by}")


def _terminate(record: RecordFields, now_us: int, reason: str, detail: str | None) -> RecordFields:
    """Mark a job dead for CANCEL or EXPIRE. The event is named after the reason, and late completion is disabled."""
    return log_event(_set_dead(record, now_us, reason)._replace(reaped_worker_id=None), now_us, reason, detail)


def _dead_reason_for(record: RecordFields, has_crashed: bool, policy: Policy) -> str | None:
    """Return the `dead_reason` for a job that has just failed an attempt, or None if it can be retried."""
    if has_crashed and 0 < policy.max_crashes <= record.crashes:
        return "poison"
    limit = policy.max_attempts if record.max_attempts is None else record.max_attempts
    if record.attempts < limit:
        return None
    # If every attempt crashed, the job itself is probably what kills its workers.
    return "poison" if has_crashed and record.crashes >= record.attempts else "attempts"


def _add_duration_us(at_us: int, duration_us: int) -> int:
    return min(at_us + duration_us, MAX_TIME_US)


def log_event(record: RecordFields, now_us: int, transition: str, detail: str | None = None) -> RecordFields:
    """Append an event, merging consecutive heartbeats and trimming the trail to its limits."""
    events = record.events
    last = events[-1] if events else None
    if transition == "extended" and last is not None and last.transition == "extended":
        merged = last._replace(count=min(last.count + 1, MAX_ATTEMPTS), last_at=now_us)
        return record._replace(events=(*events[:-1], merged))
    trail = [*events, JobEvent(now_us, transition, detail)]
    dropped = 0
    while len(trail) > 2 and (len(trail) > TRAIL_EVENTS + 1 or _detail_bytes(trail) > TRAIL_BYTES):
        del trail[1]
        dropped += 1
    return record._replace(events=tuple(trail), events_dropped=record.events_dropped + dropped)


def _detail_bytes(events: list[JobEvent]) -> int:
    return len("".join([event.detail or "" for event in events]).encode())
