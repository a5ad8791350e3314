"""A job as its caller wants it stored, and the names by which it may meet others."""

from libc.stdint cimport UINT32_MAX, UINT64_MAX, int64_t, uint8_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, append_bytes, assign_bytes
from ops.unique cimport encode_unique_row
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES, get_be64
from record.record cimport Bytes, is_nil


cdef struct NewJobView:
    Bytes kind
    Bytes payload
    Bytes idempotency_key  # nil for none, and below
    Bytes headers
    uint8_t priority
    int64_t not_before  # -1 for none, here and below
    int64_t max_attempts
    int64_t expires_at
    Bytes unique_key  # nil for none; then the next two mean nothing
    int64_t unique_until
    uint8_t on_conflict
    Bytes depends_on  # ids in a row, or what stands for earlier jobs of the call; nil for none
    uint8_t dependency_policy


cdef inline bint has_constraints(const NewJobView* job) noexcept nogil:
    """Whether a job has to do with others: by a unique key, or because it waits for them."""
    return not is_nil(job.unique_key) or not is_nil(job.depends_on)


cdef inline bint any_has_constraints(const NewJobView* jobs, size_t n) noexcept nogil:
    """Whether one of the jobs is, so that `enqueue` is not the call that stores them."""
    cdef size_t i
    for i in range(n):
        if has_constraints(&jobs[i]):
            return True
    return False


cdef inline bint is_batch_reference(const char* job_id) noexcept nogil:
    """Whether what stands for an id means an earlier job of the same call, by `batch_index_of`."""
    return get_be64(job_id) == UINT64_MAX and get_be64(job_id + 8) >> 32 == UINT32_MAX


cdef inline size_t batch_index_of(const char* earlier) noexcept nogil:
    return <size_t>(get_be64(earlier + 8) & UINT32_MAX)


cdef inline void collect_dependencies(const NewJobView* jobs, size_t n, List[JobId]* ids) noexcept nogil:
    """Add the ids of the jobs that the new ones depend on."""
    cdef const char* job_id
    cdef size_t i
    cdef size_t j
    for i in range(n):
        for j in range(jobs[i].depends_on.size // JOB_ID_BYTES):
            job_id = jobs[i].depends_on.data + j * JOB_ID_BYTES
            if not is_batch_reference(job_id):
                ids.add()[0] = JobId(job_id)


cdef inline void collect_unique_rows(
    const char* scope, const NewJobView* jobs, size_t n, List[string]* names
) noexcept nogil:
    """Add the keys of the rows that stand for the jobs' unique keys."""
    cdef size_t i
    for i in range(n):
        if not is_nil(jobs[i].unique_key):
            encode_unique_row(scope, jobs[i].unique_key, names.add())


cdef inline void collect_idempotency_rows(
    const char* scope, const NewJobView* jobs, size_t n, List[string]* names
) noexcept nogil:
    """Add the keys of the rows that stand for the jobs' idempotency keys, in order."""
    cdef size_t i
    for i in range(n):
        if not is_nil(jobs[i].idempotency_key):
            assign_bytes(names.add(), scope, SCOPE_BYTES)
            append_bytes(names.at(names.size() - 1), jobs[i].idempotency_key.data, jobs[i].idempotency_key.size)
