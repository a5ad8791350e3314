"""Which jobs a worker may lease before it has a slot for them. See telha_queue/engines/rules/prefetch.py."""

from libc.stdint cimport int64_t

from cache.cache cimport KindFilter, ReadyJob
from record.record cimport Bytes, RecordView, Row, UninitializedView, equal, is_nil, text
from storage.storage cimport JobSettings
from store.lookup cimport get_job
from store.store cimport Store, decode_row

cdef enum:
    MIN_ATTEMPTS = 3


cdef struct Prefetch:
    size_t n
    int64_t remaining_bytes
    KindFilter kinds


cdef inline bint admit_prefetch(Store* store, const ReadyJob* ready, Prefetch* prefetch) noexcept nogil:
    """Return whether the job qualifies and fits, and deduct its payload. Requires the store mutex."""
    cdef const JobSettings* settings = store.job_settings.get()
    cdef UninitializedView buffer
    cdef RecordView* job = &buffer.view
    cdef Row row = ready.row
    if row.is_null() and not get_job(store, ready.key, &row).ok():
        return False
    if not decode_row(row.key(), row.value(), job).ok():
        return False
    prefetch.remaining_bytes -= <int64_t>job.payload_bytes
    return (
        prefetch.remaining_bytes >= 0
        and settings.max_crashes == 0
        and job.lease_generation == 0
        and job.attempts == 0
        and (settings.max_attempts if job.max_attempts < 0 else job.max_attempts) >= MIN_ATTEMPTS
        and is_nil(job.unique_key)
        and job.expires_at < 0
        and not _is_child_key(job.idempotency_key)
        and prefetch.kinds.matches(job.kind)
        and not store.scheduler.is_limited(job.kind)
    )


cdef inline bint _is_child_key(Bytes key) noexcept nogil:
    cdef Bytes prefix = text(b"child ")
    key.size = min(key.size, prefix.size)
    return equal(key, prefix)
