"""Inputs and outputs of the job state machine. Mirrors telha_queue/model/transitions.py without Python objects."""

from libc.stdint cimport int16_t, int64_t, uint64_t

from record.record cimport Bytes, NewEvent

cdef enum Operation:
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
    RECLAIM = 18
    RECORD_OUTCOME = 19
    OPERATION_END  # must stay last

cdef enum Cause:
    CAUSE_ERROR = 0
    CAUSE_TIMEOUT = 1
    CAUSE_CRASH = 2

cdef enum Rejection:
    APPLIED = 0
    LEASE_CONFLICT = 1
    INVALID_TRANSITION = 2
    NOT_DUE = 3


# The fields that a pending job takes from a new job that is coalesced into it instead of being stored.
cdef struct CoalescedFields:
    Bytes payload  # nil if stored in a separate row
    uint64_t payload_bytes
    Bytes headers
    int64_t cost  # as stored: -1 stands for 1


cdef struct Command:
    Operation operation
    Bytes worker_id  # RECORD_OUTCOME: the unique key of a job that dies, or empty
    uint64_t lease_generation  # RECORD_OUTCOME: the unique_until of that key
    int64_t ttl_us
    Bytes detail
    Bytes continuation  # RECORD_OUTCOME: the dead_reason, or empty to complete the job
    bint retryable
    bint accept_late
    int64_t delay_us  # -1 means no delay for RELEASE and backoff for FAIL. COALESCE: a debounce's maximum wait, or -1
    Cause cause
    int64_t default_max_attempts  # FAIL: the attempt limit to give a job that has none, or -1
    int64_t not_before  # RESCHEDULE: -1 leaves it unchanged, 0 clears it. COALESCE: the due time to postpone to
    int16_t priority  # RESCHEDULE: -1 leaves it unchanged
    bint durable  # CHECKPOINT: store in durable_continuation, which outlives the lease
    int64_t progress
    Bytes result
    int64_t result_bytes  # -1 if there is no result
    Bytes external_result  # COMPLETE: a result to store in a separate row; the state machine ignores it
    const CoalescedFields* coalesced  # COALESCE only
    Bytes waits_for  # SETTLE, RETRY: ids of the dependencies that still block the job; empty is the same as nil
    bint is_dead  # SETTLE: the dependency is dead rather than completed


# The event that a transition produces. Do not copy it once filled: `event.detail` may point into `digits`.
cdef struct TransitionEvent:
    NewEvent event
    char[20] digits


cdef inline Command make_command(Operation operation) noexcept nogil:
    cdef Command command
    cdef Bytes nil
    nil.data = NULL
    nil.size = 0
    command.operation = operation
    command.worker_id = command.detail = command.continuation = command.result = nil
    command.lease_generation = 0
    command.ttl_us = 0
    command.delay_us = command.default_max_attempts = -1
    command.cause = CAUSE_ERROR
    command.retryable = True
    command.accept_late = False
    command.not_before = command.priority = -1
    command.durable = False
    command.progress = 0
    command.result_bytes = -1
    command.external_result = nil
    command.coalesced = NULL
    command.waits_for = nil
    command.is_dead = False
    return command
