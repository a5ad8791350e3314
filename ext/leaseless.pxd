"""The rules of the state machine for what is asked of a job without its lease; transitions.pxd has the others."""

from libc.stdint cimport int64_t, uint8_t

from command cimport APPLIED, INVALID_TRANSITION, NOT_DUE, Command, Step
from effects cimport bury, give_up, is_expired, log_event, unlease, wait_for
from keys cimport DEAD, LEASED, PENDING
from record cimport Bytes, View, is_nil, nil, text

# What becomes of a job when one that it waits for dies. As in telha_queue/job.py.
cdef enum Policies:
    HOLD = 0
    CANCEL_TOO = 1
    PROCEED = 2


cdef inline int retry(View* job, const Command* command, int64_t now_us, Step* moved) noexcept nogil:
    if job.state != DEAD:
        return INVALID_TRANSITION
    job.state = PENDING
    job.attempts = 0
    job.crashes = 0
    wait_for(job, command.waits_for, -1)
    job.dead_reason = nil()
    job.reaped_worker_id = nil()
    if is_expired(job, now_us):
        job.expires_at = -1  # whoever retries it wants it done nevertheless
    return log_event(moved, now_us, b"retried", command.detail)


cdef inline int restore(View* job, int64_t now_us, Step* moved) noexcept nogil:
    cdef Bytes worker_id = job.worker_id
    if job.state != LEASED:
        return INVALID_TRANSITION
    unlease(job, PENDING)
    return log_event(moved, now_us, b"restored", worker_id)


cdef inline int cancel(View* job, const Command* command, int64_t now_us, Step* moved) noexcept nogil:
    if job.state != PENDING and job.state != LEASED:
        return INVALID_TRANSITION
    return give_up(job, moved, now_us, b"cancelled", command.detail)


cdef inline int expire(View* job, int64_t now_us, Step* moved) noexcept nogil:
    if job.state != PENDING:
        return INVALID_TRANSITION
    if not is_expired(job, now_us):
        return NOT_DUE
    return give_up(job, moved, now_us, b"expired", nil())


cdef inline int reschedule(View* job, const Command* command, int64_t now_us, Step* moved) noexcept nogil:
    cdef int64_t gate
    if job.state != PENDING:
        return INVALID_TRANSITION
    if command.priority >= 0:
        job.priority = <uint8_t>command.priority
        job.head = nil()  # in which it is stored
    if command.not_before >= 0:
        gate = command.not_before if command.not_before > 0 else -1
        if is_nil(job.waits_for):
            job.not_before = gate
        else:
            job.held_not_before = gate
    return log_event(moved, now_us, b"rescheduled", command.detail)


cdef inline int coalesce(View* job, const Command* command, int64_t now_us, Step* moved) noexcept nogil:
    if job.state != PENDING:
        return INVALID_TRANSITION
    job.payload = command.coalesced.payload
    job.payload_bytes = command.coalesced.payload_bytes
    job.headers = command.coalesced.headers
    job.head = nil()  # in which the payload is stored
    return log_event(moved, now_us, b"coalesced", nil())


cdef inline int settle(View* job, const Command* command, int64_t now_us, Step* moved) noexcept nogil:
    cdef Bytes job_id = text(b"") if is_nil(command.detail) else command.detail
    if job.state != PENDING or is_nil(job.waits_for):
        return INVALID_TRANSITION
    if command.is_dead and job.dependency_policy == HOLD:
        return NOT_DUE
    if command.is_dead and job.dependency_policy == CANCEL_TOO:
        bury(job, moved, now_us, b"dependency", job_id)
    else:
        wait_for(job, command.waits_for, job.held_not_before)
        log_event(moved, now_us, b"settled", job_id)
    moved.event.prefix = text(b"dependency ")
    moved.event.suffix = text(b" dead" if command.is_dead else b" completed")
    return APPLIED


cdef inline int link(View* job) noexcept nogil:
    """Note that others wait for a job. It is no event of its own."""
    if job.state != PENDING and job.state != LEASED and job.state != DEAD:
        return INVALID_TRANSITION
    job.has_dependents = 1
    return APPLIED
