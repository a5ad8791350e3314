"""Fences, which check a lease without rewriting its job. telha_queue/model/fences.py states the rules."""

from libc.stdint cimport int64_t

from record.command cimport EXTEND, Command
from record.keys cimport LEASED
from record.record cimport RecordView, Row, encode_row, equal, has_event, text

cdef enum:
    RENEWALS_PER_TTL = 10


cdef inline bint is_fence(const Command* command) noexcept nogil:
    return command.operation == EXTEND and command.accept_late


cdef inline bint is_only_checked(const RecordView* job, const Command* command, int64_t now_us) noexcept nogil:
    return (
        is_fence(command)
        and job.state == LEASED
        and job.lease_generation == command.lease_generation
        and equal(job.worker_id, command.worker_id)
        and job.lease_ttl_us >= 0
        and job.lease_deadline - now_us > job.lease_ttl_us - job.lease_ttl_us // RENEWALS_PER_TTL
        and (job.events_dropped > 0 or has_event(job[0], b"extended"))
    )


cdef inline Row abridged_row(const char* key, const RecordView* job) noexcept nogil:
    cdef RecordView abridged
    abridged.job_id = job.job_id
    abridged.kind = job.kind
    abridged.payload = text(b"")
    abridged.priority = job.priority
    abridged.created_at = job.created_at
    abridged.state = job.state
    abridged.lease_generation = job.lease_generation
    abridged.worker_id = job.worker_id
    abridged.lease_deadline = job.lease_deadline
    return encode_row(key, abridged, NULL)
