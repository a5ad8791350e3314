"""Which finished jobs retention keeps beyond their purge age. Must match `_reason_to_keep` in rules/retention.py.

docs/reference/storage.md has the rule. A job is also kept if a read fails, or if a dependent is changing.
"""

from libc.stdint cimport int64_t
from libc.string cimport memcmp
from libcpp.string cimport string

from ops.dependencies cimport DEPENDENT_AT, LINK_BYTES, find_without_lock, is_awaited
from ops.unique cimport encode_unique_row, owns_unique_key
from record.keys cimport DEAD, JOB_ID_BYTES, LEASED, PENDING, key_state
from record.record cimport RecordView, Row, equal, is_nil, text
from storage.rocksdb cimport PinnableSlice
from storage.storage cimport CODE_NOT_FOUND, LINKS, UNIQUE, ColumnFamily, Status
from store.lookup cimport get_value
from store.settlement_log cimport encode_link
from store.store cimport Cursor, IdSet, Store, decode_row, slice_of

cdef extern from "ops/archive.hpp" namespace "telha" nogil:
    cdef cppclass KnownDependents:
        bint may_exist
        IdSet keeping
        IdSet indifferent

    bint has_tick_key(const RecordView& job) noexcept

cdef extern from "ops/owned_rows.hpp" namespace "telha" nogil:
    bint is_uncollected(Store* store, const Row& job, const char* key_data, size_t key_bytes) noexcept
    bint has_postponed_guard(Store* store, const Row& job) noexcept

cdef extern from "store/cursor.hpp" namespace "telha" nogil:
    bint may_have_rows(Store* store, ColumnFamily family) noexcept


cdef inline void begin_batch(Store* store, KnownDependents* known) noexcept nogil:
    """Spare each job of a batch the search for dependents if there are no links at all."""
    known.may_exist = may_have_rows(store, LINKS)


cdef inline bint must_keep(
    Store* store, const Row& row, const RecordView* job, int64_t now_us, KnownDependents* known
) noexcept nogil:
    """Whether a unique key, a dependent, a guard or a workflow still needs a finished job."""
    return (
        _holds_timed_key(store, row, job, now_us)
        or (known.may_exist and _is_outcome_needed(store, job, known))
        or is_needed_dead(store, job, counts_guards=True)
        or (job.state == DEAD and job.crashes > 0 and has_postponed_guard(store, row))
        or (
            not is_nil(job.idempotency_key)
            and is_uncollected(store, row, job.idempotency_key.data, job.idempotency_key.size)
        )
    )


cdef inline bint is_needed_dead(Store* store, const RecordView* job, bint counts_guards) noexcept nogil:
    """Whether the job is dead and a dependent still needs it.

    Only retrying the job can release a blocked dependent, and an incomplete guard has yet to read why it died.
    """
    cdef bint is_needed = True
    if job.has_dependents < 0 or job.state != DEAD:
        return False
    return not is_awaited(store, job.job_id.data, counts_guards, &is_needed).ok() or is_needed


cdef inline bint _holds_timed_key(Store* store, const Row& row, const RecordView* job, int64_t now_us) noexcept nogil:
    cdef PinnableSlice owner
    cdef string row_key
    cdef Status status
    if is_nil(job.unique_key) or not owns_unique_key(job, now_us) or has_tick_key(job[0]):
        return False
    encode_unique_row(row.key(), job.unique_key, &row_key)
    status = get_value(store, UNIQUE, slice_of(row_key), &owner)
    if not status.ok():
        return status.code != CODE_NOT_FOUND
    return owner.size() == JOB_ID_BYTES and memcmp(owner.data(), row.job_id(), JOB_ID_BYTES) == 0


cdef inline bint _is_outcome_needed(Store* store, const RecordView* job, KnownDependents* known) noexcept nogil:
    """This ignores `has_dependents`, which a dependent does not set on a job that has finished before it."""
    cdef Cursor links
    cdef char[LINK_BYTES] prefix
    encode_link(prefix, job.job_id.data, job.job_id.data)
    links.set_source(LINKS, NULL)
    links.open(store, prefix, DEPENDENT_AT)
    while links.valid():
        if links.key().size() == LINK_BYTES and _reads_outcomes(store, links.key().data() + DEPENDENT_AT, known):
            return True
        links.next()
    return not links.status().ok()


cdef inline bint _reads_outcomes(Store* store, const char* dependent_id, KnownDependents* known) noexcept nogil:
    """Whether a job may still read the outcomes of its dependencies. A wake job never does."""
    cdef Row row
    cdef RecordView job
    cdef Status status
    if known.keeping.contains(dependent_id):
        return True
    if known.indifferent.contains(dependent_id):
        return False
    status = find_without_lock(store, dependent_id, &row)
    if not status.ok() or row.is_null():
        return status.code != CODE_NOT_FOUND
    if (
        key_state(row.key()) in (PENDING, LEASED)
        and decode_row(row.key(), row.value(), &job).ok()
        and not equal(job.kind, text(b"telha.wake"))
    ):
        known.keeping.add(dependent_id)
        return True
    known.indifferent.add(dependent_id)
    return False
