"""What may be asked of a job, and what comes of it: telha_queue/model/transitions.py without Python objects."""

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

cdef enum Cause:
    CAUSE_ERROR = 0
    CAUSE_TIMEOUT = 1
    CAUSE_CRASH = 2

cdef enum Rejection:
    APPLIED = 0
    LEASE_CONFLICT = 1
    INVALID_TRANSITION = 2
    NOT_DUE = 3


# What a pending job takes of another one that is not stored.
cdef struct CoalescedFields:
    Bytes payload  # nil: it stands in its own row
    uint64_t payload_bytes
    Bytes headers


cdef struct Command:
    Operation operation
    Bytes worker_id
    uint64_t lease_generation
    int64_t ttl_us
    Bytes detail
    Bytes continuation
    bint retryable
    bint accept_late
    int64_t delay_us  # -1: what the verb has for it, no delay after a release, backoff after fail
    Cause cause
    int64_t not_before  # of reschedule: -1 keeps it, 0 takes it away
    int16_t priority  # likewise
    bint durable  # of checkpoint: into the slot that outlives the lease
    int64_t progress
    Bytes result
    int64_t result_bytes  # -1 for none
    Bytes external_result  # of complete: the result if it stands in its own row; no rule looks at it
    const CoalescedFields* coalesced  # of coalesce
    Bytes waits_for  # of settle and retry: the ids that the job waits for then; none and nil are the same
    bint is_dead  # of settle: how the one has ended that it waited for


# The event of a move. `event.detail` may point into `digits`, so a Step stays where it was filled.
cdef struct TransitionEvent:
    NewEvent event
    char[20] digits


cdef inline Command make_command(Operation verb) noexcept nogil:
    cdef Command command
    cdef Bytes nil
    nil.data = NULL
    nil.size = 0
    command.operation = verb
    command.worker_id = command.detail = command.continuation = command.result = nil
    command.lease_generation = 0
    command.ttl_us = 0
    command.delay_us = -1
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
