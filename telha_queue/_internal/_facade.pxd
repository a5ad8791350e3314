"""The C layout of NewJob and LeaseToken, shared with the other extension modules. The field types are declared in ext/."""

from libc.stdint cimport int64_t, uint64_t, uint8_t

from record.record cimport Bytes, Row


cdef class NewJob:
    cdef readonly str kind
    cdef readonly bytes payload
    cdef readonly str idempotency_key
    cdef readonly uint8_t priority
    cdef int64_t not_before_us  # -1 if unset
    cdef int64_t attempt_limit  # -1 if unset
    cdef int64_t expires_at_us  # -1 if unset
    cdef bytes headers_value  # encoded as MessagePack, or None
    cdef str unique_key  # if None, unique_until and on_conflict are ignored
    cdef int64_t unique_until
    cdef uint8_t on_conflict
    cdef readonly bytes depends_on  # concatenated 16-byte job ids, or None
    cdef readonly uint8_t dependency_policy
    cdef readonly str group
    cdef readonly int64_t cost
    cdef readonly int64_t max_wait_us  # 0 unless on_conflict is DEBOUNCE
    cdef public tuple timing  # see _facade.pyi


cdef class LeaseToken:
    # scope_key, id_bytes and worker point into _row if the token was built from a JobRecord. Otherwise _row is null
    # and they point into _scope, _job_id and _worker_id.
    cdef Row _row
    cdef bytes _scope
    cdef bytes _job_id
    cdef str _worker_id
    cdef const char* scope_key  # NULL matches any scope
    cdef const char* id_bytes
    cdef Bytes worker
    cdef readonly uint64_t lease_generation
