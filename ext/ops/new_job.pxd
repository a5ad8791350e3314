"""A job to be enqueued, and helpers that collect the keys and ids that its enqueue must lock."""

from libc.stdint cimport UINT32_MAX, UINT64_MAX, int64_t, uint8_t
from libcpp.string cimport string

from cache.cache cimport JobId, List, append_bytes, assign_bytes
from ops.unique cimport encode_unique_row
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES, get_be64
from record.record cimport Bytes, is_nil


cdef struct NewJobView:
    Bytes kind
    Bytes payload
    Bytes idempotency_key  # nil if unset, as are headers and group
    Bytes headers
    Bytes group
    uint8_t priority
    int64_t not_before  # -1 if unset, as are max_attempts and expires_at
    int64_t max_attempts
    int64_t expires_at
    int64_t cost  # as stored: -1 stands for 1
    Bytes unique_key  # if nil, unique_until, on_conflict and max_wait_us are ignored
    int64_t unique_until
    uint8_t on_conflict
    int64_t max_wait_us
    Bytes depends_on  # concatenated ids or batch references; nil if unset
    uint8_t dependency_policy


cdef inline bint has_constraints(const NewJobView* job) noexcept nogil:
    """Whether a job has a unique key or dependencies."""
    return not is_nil(job.unique_key) or not is_nil(job.depends_on)


cdef inline bint any_has_constraints(const NewJobView* jobs, size_t n) noexcept nogil:
    """Whether the jobs need `enqueue_constrained` instead of `enqueue`."""
    cdef size_t i
    for i in range(n):
        if has_constraints(&jobs[i]):
            return True
    return False


cdef inline bint is_batch_reference(const char* job_id) noexcept nogil:
    """Whether an id refers to an earlier job in the same call: twelve 0xFF bytes, then a 32-bit index."""
    return get_be64(job_id) == UINT64_MAX and get_be64(job_id + 8) >> 32 == UINT32_MAX


cdef inline size_t batch_index_of(const char* reference) noexcept nogil:
    return <size_t>(get_be64(reference + 8) & UINT32_MAX)


cdef inline void collect_dependencies(const NewJobView* jobs, size_t n, List[JobId]* ids) noexcept nogil:
    """Append the ids of the jobs' dependencies, except batch references."""
    cdef const char* job_id
    cdef size_t i
    cdef size_t j
    for i in range(n):
        for j in range(jobs[i].depends_on.size // JOB_ID_BYTES):
            job_id = jobs[i].depends_on.data + j * JOB_ID_BYTES
            if not is_batch_reference(job_id):
                ids.add()[0] = JobId(job_id)


cdef inline void collect_unique_rows(
    const char* scope, const NewJobView* jobs, size_t n, List[string]* row_keys
) noexcept nogil:
    """Append the row keys of the jobs' unique keys."""
    cdef size_t i
    for i in range(n):
        if not is_nil(jobs[i].unique_key):
            encode_unique_row(scope, jobs[i].unique_key, row_keys.add())


cdef inline void collect_idempotency_rows(
    const char* scope, const NewJobView* jobs, size_t n, List[string]* row_keys
) noexcept nogil:
    """Append the row keys of the jobs' idempotency keys, in job order."""
    cdef size_t i
    for i in range(n):
        if not is_nil(jobs[i].idempotency_key):
            assign_bytes(row_keys.add(), scope, SCOPE_BYTES)
            append_bytes(row_keys.at(row_keys.size() - 1), jobs[i].idempotency_key.data, jobs[i].idempotency_key.size)
