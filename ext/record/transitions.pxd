"""The job state machine: one function per operation, followed by the helpers that they share.

    step(record, command, now_us, policy) -> the updated record and its event, or a Rejection

Nothing here reads a clock, does I/O or touches keys, and `step` does not allocate. Each operation modifies the copy of
the record that `step` makes.
"""

from libc.stdint cimport INT64_MAX, UINT64_MAX, int64_t, uint64_t, uint8_t
from libcpp.string cimport string

from record.backoff cimport Policy, add_duration_us, backoff_us, count_failed_attempt, dead_reason_for
from record.command cimport (
    APPLIED, CANCEL, CAUSE_CRASH, CAUSE_TIMEOUT, CHECKPOINT, COALESCE, COMPLETE, EXPIRE, EXTEND, FAIL,
    INVALID_TRANSITION, LEASE, LEASE_CONFLICT, LINK, NOT_DUE, PROGRESS, REAP, RECLAIM, RECORD_OUTCOME, RELEASE,
    RESCHEDULE, RESET, RESTORE, RETRY, SETTLE, STATS, Command, TransitionEvent,
)
from record.keys cimport COMPLETED, DEAD, LEASED, PENDING, State
from record.record cimport Bytes, NewEvent, RecordView, encode, equal, is_nil, nil, text


cdef inline int step_and_encode(
    const RecordView* before, const Command* command, int64_t now_us, const Policy* policy, string* out
) noexcept nogil:
    """Run `step` and encode the updated record into `out`. A rejection leaves `out` unchanged."""
    cdef RecordView after
    cdef TransitionEvent emitted
    cdef int rejection = step(before, command, now_us, policy, &after, &emitted)
    if rejection == APPLIED:
        encode(after, <const NewEvent*>NULL if command.operation == LINK else &emitted.event, out)
    return rejection


cdef inline int step(
    const RecordView* before, const Command* command, int64_t now_us, const Policy* policy, RecordView* after,
    TransitionEvent* emitted
) noexcept nogil:
    """Apply one command to one job. Spans in `after` and `emitted` point into the old record and the command.

    Returns APPLIED or a Rejection. After a rejection the outputs are unspecified. Timestamps must not be negative.
    """
    after[0] = before[0]
    if command.operation == LEASE:
        return _lease(after, command, now_us, policy, emitted)
    if command.operation == EXTEND:
        return _extend(after, command, now_us, emitted)
    if command.operation == CHECKPOINT:
        return _checkpoint(after, command, now_us, emitted)
    if command.operation == STATS:
        return _stats(after, command, now_us, emitted)
    if command.operation == COMPLETE:
        return _complete(after, command, now_us, policy, emitted)
    if command.operation == FAIL:
        return _fail(after, command, now_us, policy, emitted)
    if command.operation == RELEASE:
        return _release(after, command, now_us, emitted)
    if command.operation == PROGRESS:
        return _progress(after, command, now_us, emitted)
    if command.operation == REAP:
        return _reap(after, now_us, policy, emitted)
    if command.operation == RESTORE:
        return _restore(after, now_us, emitted)
    if command.operation == CANCEL:
        return _cancel(after, command, now_us, emitted)
    if command.operation == EXPIRE:
        return _expire(after, now_us, emitted)
    if command.operation == RESCHEDULE:
        return _reschedule(after, command, now_us, emitted)
    if command.operation == COALESCE:
        return _coalesce(after, command, now_us, emitted)
    if command.operation == SETTLE:
        return settle(after, command, now_us, emitted)
    if command.operation == LINK:
        return set_has_dependents(after)
    if command.operation == RESET:
        return _reset(after, command, now_us, emitted)
    if command.operation == RECLAIM:
        return _set_reaped(after, now_us, policy, emitted) if _owns_lease(after, command) else LEASE_CONFLICT
    if command.operation == RECORD_OUTCOME:
        return _record_outcome(after, command, now_us, emitted)
    if command.operation == RETRY:
        return _retry(after, command, now_us, emitted)
    return INVALID_TRANSITION


cdef inline int _lease(
    RecordView* job, const Command* command, int64_t now_us, const Policy* policy, TransitionEvent* emitted
) noexcept nogil:
    if job.state != PENDING or job.lease_generation == UINT64_MAX:
        return INVALID_TRANSITION
    if job.not_before >= 0 and (job.not_before > now_us or not is_nil(job.waits_for)):
        return NOT_DUE
    if is_expired(job, now_us):
        return NOT_DUE
    job.state = LEASED
    job.lease_generation = max(job.lease_generation + 1, policy.generation_floor)
    job.worker_id = command.worker_id
    job.lease_deadline = add_duration_us(now_us, command.ttl_us)
    job.lease_ttl_us = command.ttl_us
    job.not_before = -1
    job.continuation = nil()
    job.reaped_worker_id = nil()
    job.progress = -1
    job.progress_text = nil()
    return _set_event(emitted, now_us, b"leased", command.worker_id)


cdef inline int _extend(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if not _owns_lease(job, command):
        return LEASE_CONFLICT
    _extend_deadline(job, command, now_us)
    return _set_event(emitted, now_us, b"extended", nil())


cdef inline int _reset(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    job.attempts = job.crashes = 0
    return _extend(job, command, now_us, emitted)


cdef inline int _checkpoint(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if not _owns_lease(job, command):
        return LEASE_CONFLICT
    _extend_deadline(job, command, now_us)
    _set_event(emitted, now_us, b"checkpoint", _format_decimal(command.continuation.size, emitted.digits))
    emitted.event.suffix = text(b" bytes")
    if command.durable:
        job.durable_continuation = command.continuation
        emitted.event.prefix = text(b"durable, ")
    else:
        job.continuation = command.continuation
    return APPLIED


cdef inline int _progress(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if not _owns_lease(job, command):
        return LEASE_CONFLICT
    _extend_deadline(job, command, now_us)
    job.progress = command.progress
    job.progress_text = command.detail
    return _set_event(emitted, now_us, b"extended", nil())


cdef inline int _stats(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if not _owns_lease(job, command):
        return LEASE_CONFLICT
    return _set_event(emitted, now_us, b"stats", command.detail)


cdef inline int _complete(
    RecordView* job, const Command* command, int64_t now_us, const Policy* policy, TransitionEvent* emitted
) noexcept nogil:
    if _owns_lease(job, command):
        _set_completed(job, command)
        return _set_event(emitted, now_us, b"completed", nil())
    if not (
        command.accept_late
        and (job.state == PENDING or job.state == DEAD)
        and equal(job.reaped_worker_id, command.worker_id)
        and job.lease_generation == command.lease_generation
        and job.lease_generation >= policy.generation_floor
    ):
        return LEASE_CONFLICT
    _set_completed(job, command)
    job.not_before = -1
    job.dead_reason = nil()
    job.reaped_worker_id = nil()
    return _set_event(emitted, now_us, b"completed", text(b"late"))


cdef inline int _fail(
    RecordView* job, const Command* command, int64_t now_us, const Policy* policy, TransitionEvent* emitted
) noexcept nogil:
    if not _owns_lease(job, command):
        return LEASE_CONFLICT
    cdef bint has_crashed = command.cause == CAUSE_CRASH
    cdef const char* reason = b"not_retryable"
    if job.max_attempts < 0:
        job.max_attempts = command.default_max_attempts
    count_failed_attempt(job, has_crashed)
    if command.retryable:
        reason = dead_reason_for(job, has_crashed, policy)
    if reason != NULL and command.cause == CAUSE_TIMEOUT:
        reason = b"timeout"
    if reason != NULL:
        return _dead_letter(job, emitted, now_us, reason, command.detail)
    if not is_nil(job.replaced_by):
        return _give_way(job, emitted, now_us)
    if command.delay_us < 0:
        _set_backoff(job, now_us, policy)
    else:
        _set_delayed(job, now_us, command.delay_us)
    if _expires_before_due(job, now_us):
        return _dead_letter(job, emitted, now_us, b"expired", command.detail)
    return _set_event(emitted, now_us, b"failed", command.detail)


cdef inline int _release(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if not _owns_lease(job, command):
        return LEASE_CONFLICT
    if not is_nil(job.replaced_by):
        return _give_way(job, emitted, now_us)
    _set_delayed(job, now_us, command.delay_us)
    if _expires_before_due(job, now_us):
        return _dead_letter(job, emitted, now_us, b"expired", nil())
    return _set_event(emitted, now_us, b"released", nil())


cdef inline int _reap(RecordView* job, int64_t now_us, const Policy* policy, TransitionEvent* emitted) noexcept nogil:
    if job.state != LEASED or job.lease_deadline < 0:
        return INVALID_TRANSITION
    if add_duration_us(job.lease_deadline, policy.lease_grace_us) > now_us:
        return NOT_DUE
    return _set_reaped(job, now_us, policy, emitted)


cdef inline int _set_reaped(
    RecordView* job, int64_t now_us, const Policy* policy, TransitionEvent* emitted
) noexcept nogil:
    cdef Bytes worker_id = job.worker_id
    cdef const char* reason
    count_failed_attempt(job, True)
    job.reaped_worker_id = worker_id
    reason = dead_reason_for(job, True, policy)
    if reason == NULL:
        if not is_nil(job.replaced_by):
            return _give_way(job, emitted, now_us)
        _set_backoff(job, now_us, policy)
        if not _expires_before_due(job, now_us):
            return _set_event(emitted, now_us, b"reaped", worker_id)
        reason = b"expired"
    _dead_letter(job, emitted, now_us, reason, worker_id)
    emitted.event.prefix = text(b"lease of ")
    emitted.event.suffix = text(b" expired")
    return APPLIED


# Operations that need no lease token.


# What happens to a blocked job when one of its dependencies dies. Must match telha_queue/job.py.
cdef enum DependencyPolicy:
    POLICY_HOLD = 0
    POLICY_CANCEL = 1
    POLICY_PROCEED = 2


# How long a job owns its unique key. Any greater value is a timestamp. Must match telha_queue/job.py.
cdef enum:
    UNTIL_LEASED = 1
    UNTIL_DONE = 2


cdef inline int _retry(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if job.state != DEAD:
        return INVALID_TRANSITION
    job.state = PENDING
    job.attempts = 0
    job.crashes = 0
    set_waits_for(job, command.waits_for, job.not_before if job.not_before > now_us else -1)
    job.replaced_by = nil()
    job.dead_reason = nil()
    job.reaped_worker_id = nil()
    if is_expired(job, now_us):
        job.expires_at = -1  # an explicit retry overrides an expiry that has passed
    return _set_event(emitted, now_us, b"retried", command.detail)


cdef inline int _restore(RecordView* job, int64_t now_us, TransitionEvent* emitted) noexcept nogil:
    cdef Bytes worker_id = job.worker_id
    if job.state != LEASED:
        return INVALID_TRANSITION
    _clear_lease(job, PENDING)
    return _set_event(emitted, now_us, b"restored", worker_id)


cdef inline int _cancel(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if job.state != PENDING and job.state != LEASED:
        return INVALID_TRANSITION
    return _terminate(job, emitted, now_us, b"cancelled", command.detail)


cdef inline int _expire(RecordView* job, int64_t now_us, TransitionEvent* emitted) noexcept nogil:
    if job.state != PENDING:
        return INVALID_TRANSITION
    if not is_expired(job, now_us):
        return NOT_DUE
    return _terminate(job, emitted, now_us, b"expired", nil())


cdef inline int _reschedule(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    cdef int64_t not_before
    if job.state != PENDING:
        return INVALID_TRANSITION
    if command.priority >= 0:
        job.priority = <uint8_t>command.priority
        job.head = nil()  # the encoded head contains the old priority
    if command.not_before >= 0:
        not_before = command.not_before if command.not_before > 0 else -1
        if is_nil(job.waits_for):
            job.not_before = not_before
        else:
            job.held_not_before = not_before
    return _set_event(emitted, now_us, b"rescheduled", command.detail)


cdef inline int _record_outcome(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if job.state != PENDING or job.lease_generation > 0:
        return INVALID_TRANSITION
    if command.continuation.size == 0:
        if not is_nil(job.waits_for):
            return INVALID_TRANSITION
        _set_completed(job, command)
        job.not_before = -1
        return _set_event(emitted, now_us, b"completed", command.detail)
    if command.worker_id.size > 0:
        if not is_nil(job.unique_key) or command.lease_generation not in (UNTIL_LEASED, UNTIL_DONE):
            return INVALID_TRANSITION
        job.unique_key = command.worker_id
        job.unique_until = <int64_t>command.lease_generation
    set_waits_for(job, job.waits_for, command.not_before)
    if equal(command.continuation, text(b"cancelled")):
        return _cancel(job, command, now_us, emitted)
    _dead_letter(job, emitted, now_us, b"", command.detail)
    job.dead_reason = command.continuation
    return APPLIED


cdef inline int _coalesce(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    if job.state != PENDING:
        return INVALID_TRANSITION
    job.payload = command.coalesced.payload
    job.payload_bytes = command.coalesced.payload_bytes
    job.headers = command.coalesced.headers
    job.cost = command.coalesced.cost
    job.head = nil()  # the encoded head contains the old payload
    job.reaped_worker_id = nil()  # that worker ran the old payload, so it may not complete the job late
    if command.delay_us >= 0:
        _debounce(job, command)
    return _set_event(emitted, now_us, b"coalesced", nil())


cdef inline void _debounce(RecordView* job, const Command* command) noexcept nogil:
    cdef int64_t* due_us = &job.not_before if is_nil(job.waits_for) else &job.held_not_before
    cdef int64_t later_us = min(command.not_before, add_duration_us(<int64_t>job.created_at, command.delay_us))
    if later_us > max(due_us[0], 0) and not is_expired(job, later_us):
        due_us[0] = later_us
    job.durable_continuation = nil()  # it describes work on the old payload


cdef inline int settle(
    RecordView* job, const Command* command, int64_t now_us, TransitionEvent* emitted
) noexcept nogil:
    cdef Bytes job_id = text(b"") if is_nil(command.detail) else command.detail
    if job.state != PENDING or is_nil(job.waits_for):
        return INVALID_TRANSITION
    if command.is_dead and job.dependency_policy == POLICY_HOLD:
        return NOT_DUE
    if command.is_dead and job.dependency_policy == POLICY_CANCEL:
        _dead_letter(job, emitted, now_us, b"dependency", job_id)
    else:
        set_waits_for(job, command.waits_for, job.held_not_before)
        _set_event(emitted, now_us, b"settled", job_id)
    emitted.event.prefix = text(b"dependency ")
    emitted.event.suffix = text(b" dead" if command.is_dead else b" completed")
    return APPLIED


cdef inline int set_has_dependents(RecordView* job) noexcept nogil:
    """Flag a job as having dependents. Adds no event."""
    if job.state != PENDING and job.state != LEASED and job.state != DEAD:
        return INVALID_TRANSITION
    job.has_dependents = 1
    return APPLIED


# Shared helpers.


cdef inline bint is_expired(const RecordView* job, int64_t now_us) noexcept nogil:
    """Return whether the job has reached expires_at and can no longer be leased."""
    return 0 <= job.expires_at <= now_us


cdef inline bint _expires_before_due(const RecordView* job, int64_t now_us) noexcept nogil:
    return is_expired(job, max(job.not_before, now_us))


cdef inline bint _owns_lease(const RecordView* job, const Command* command) noexcept nogil:
    # The deadline is not checked: an expired lease stays valid until it is reaped or superseded.
    return (
        job.state == LEASED
        and job.lease_generation == command.lease_generation
        and equal(job.worker_id, command.worker_id)
    )


cdef inline void _extend_deadline(RecordView* job, const Command* command, int64_t now_us) noexcept nogil:
    # A TTL of 0 reuses the lease's TTL, which records from older releases lack. The deadline never moves back.
    cdef int64_t ttl_us = command.ttl_us if command.ttl_us > 0 else max(job.lease_ttl_us, 0)
    job.lease_deadline = max(job.lease_deadline, add_duration_us(now_us, ttl_us))


cdef inline void _clear_lease(RecordView* job, State state) noexcept nogil:
    job.state = state
    job.worker_id = nil()
    job.lease_deadline = -1
    job.lease_ttl_us = -1
    job.continuation = nil()


cdef inline void _set_completed(RecordView* job, const Command* command) noexcept nogil:
    _clear_lease(job, COMPLETED)
    job.durable_continuation = nil()
    job.result = command.result
    job.result_bytes = command.result_bytes


cdef inline void _set_delayed(RecordView* job, int64_t now_us, int64_t delay_us) noexcept nogil:
    _clear_lease(job, PENDING)
    job.not_before = add_duration_us(now_us, delay_us) if delay_us > 0 else -1


cdef inline void _set_backoff(RecordView* job, int64_t now_us, const Policy* policy) noexcept nogil:
    _clear_lease(job, PENDING)
    job.not_before = add_duration_us(now_us, backoff_us(policy, job.attempts))


cdef inline void _set_dead(RecordView* job, int64_t now_us, const char* reason) noexcept nogil:
    # A retry needs waits_for, and the due time of a job that has never run.
    cdef int64_t due_us = job.not_before if is_nil(job.waits_for) else job.held_not_before
    _clear_lease(job, DEAD)
    job.not_before = due_us if job.lease_generation == 0 and due_us > now_us else -1
    job.held_not_before = -1
    job.dead_reason = text(reason)


cdef inline void set_waits_for(RecordView* job, Bytes waits_for, int64_t not_before) noexcept nogil:
    # A blocked job is never due. Its own not_before is saved in held_not_before until it is unblocked.
    cdef bint is_blocked = waits_for.size > 0
    job.waits_for = waits_for if is_blocked else nil()
    job.not_before = INT64_MAX if is_blocked else not_before
    job.held_not_before = not_before if is_blocked else -1


cdef inline int _dead_letter(
    RecordView* job, TransitionEvent* emitted, int64_t now_us, const char* reason, Bytes detail
) noexcept nogil:
    _set_dead(job, now_us, reason)
    return _set_event(emitted, now_us, b"dead", detail)


cdef inline int _terminate(
    RecordView* job, TransitionEvent* emitted, int64_t now_us, const char* reason, Bytes detail
) noexcept nogil:
    # For cancel and expire, where the reason is also the event name. Clearing reaped_worker_id forbids late completion.
    _set_dead(job, now_us, reason)
    job.reaped_worker_id = nil()
    return _set_event(emitted, now_us, reason, detail)


cdef inline int _give_way(RecordView* job, TransitionEvent* emitted, int64_t now_us) noexcept nogil:
    # A replaced job is cancelled instead of running again, which could overwrite the newer job's work.
    _terminate(job, emitted, now_us, b"cancelled", job.replaced_by)
    emitted.event.prefix = text(b"replaced by ")
    return APPLIED


cdef inline int _set_event(
    TransitionEvent* emitted, int64_t now_us, const char* transition, Bytes detail
) noexcept nogil:
    emitted.event.at = now_us
    emitted.event.transition = text(transition)
    emitted.event.detail = detail
    emitted.event.prefix = nil()
    emitted.event.suffix = nil()
    return APPLIED


cdef inline Bytes _format_decimal(uint64_t number, char* digits) noexcept nogil:
    """Format a number in decimal, right-aligned in the 20-byte buffer `digits`, which fits any uint64."""
    cdef Bytes decimal
    cdef size_t at = 20
    while True:
        at -= 1
        digits[at] = <char>(48 + number % 10)
        number //= 10
        if number == 0:
            break
    decimal.data = digits + at
    decimal.size = 20 - at
    return decimal
