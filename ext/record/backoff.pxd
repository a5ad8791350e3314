"""Retry policy: backoff delays and attempt limits. All arithmetic saturates instead of overflowing."""

from libc.stdint cimport INT64_MAX, UINT32_MAX, UINT64_MAX, int64_t, uint32_t, uint64_t

from record.record cimport RecordView

cdef extern from *:
    # Stores the product and returns true on overflow. Unlike a check by division, it needs no special case for zero.
    bint multiply_overflows "__builtin_mul_overflow"(uint64_t, uint64_t, uint64_t* product) noexcept nogil


cdef struct Policy:
    uint64_t max_attempts
    int64_t lease_grace_us
    uint64_t backoff_base_secs
    uint64_t backoff_factor
    uint64_t backoff_cap_secs
    uint64_t max_crashes
    uint64_t generation_floor


cdef inline int64_t backoff_us(const Policy* policy, uint32_t attempts) noexcept nogil:
    """Return the delay before the next attempt: min(base * factor ** (attempts - 1), cap)."""
    cdef uint64_t secs = policy.backoff_base_secs
    cdef uint32_t remaining = attempts
    if remaining > 65:
        remaining = 65  # after 64 multiplications the value has overflowed or stopped changing
    while remaining > 1:
        if multiply_overflows(secs, policy.backoff_factor, &secs):
            secs = UINT64_MAX
            break
        remaining -= 1
    if secs > policy.backoff_cap_secs:
        secs = policy.backoff_cap_secs
    if multiply_overflows(secs, 1_000_000, &secs) or secs > <uint64_t>INT64_MAX:
        return INT64_MAX
    return <int64_t>secs


cdef inline const char* dead_reason_for(const RecordView* job, bint has_crashed, const Policy* policy) noexcept nogil:
    """Return the dead reason for a job whose failed attempt was just counted, or NULL if it may be retried."""
    cdef uint64_t attempt_limit = policy.max_attempts if job.max_attempts < 0 else <uint64_t>job.max_attempts
    if has_crashed and policy.max_crashes > 0 and job.crashes >= policy.max_crashes:
        return b"poison"
    if job.attempts < attempt_limit:
        return NULL
    # If every attempt crashed, the job itself is probably killing its workers.
    return b"poison" if has_crashed and job.crashes >= job.attempts else b"attempts"


cdef inline void count_failed_attempt(RecordView* job, bint has_crashed) noexcept nogil:
    job.attempts = increment_saturating(job.attempts)
    if has_crashed:
        job.crashes = increment_saturating(job.crashes)


cdef inline int64_t add_duration_us(int64_t time_us, int64_t duration_us) noexcept nogil:
    return time_us + duration_us if duration_us <= INT64_MAX - time_us else INT64_MAX


cdef inline uint32_t increment_saturating(uint32_t count) noexcept nogil:
    if count < UINT32_MAX:
        return count + 1
    return count
