"""The common valid arguments, which the fast paths of `Queue` and of the shared-mode owner accept without Python code.

False does not mean invalid: the caller must fall back to telha_queue/facade/arguments.py, which defines the rules
and raises the errors.
"""

from libc.stdint cimport int64_t, uint8_t

from record.record cimport Bytes, is_printable_ascii, kMaxBatchJobs, kMaxCost, kMaxGroupBytes, kMaxKindBytes

cdef enum:
    MAX_WORKER_ID_BYTES = 128
    MAX_IDEMPOTENCY_KEY_BYTES = 255
    MAX_FAMILY_BYTES = 64
    MAX_DATA_KEY_BYTES = 1024
    MAX_DETAIL_BYTES = 4096
    MAX_CONTINUATION_BYTES = 1 << 20
    MAX_BATCH_BYTES = 16 << 20


cdef inline int64_t max_lease_bytes() noexcept nogil:
    """Return the largest `max_bytes` of a lease, which exceeds any batch."""
    return <int64_t>1 << 40


cdef inline bint is_simple_max_bytes(int64_t size_bytes) noexcept nogil:
    return 0 <= size_bytes <= max_lease_bytes()


cdef inline bint is_simple_batch_bytes(int64_t size_bytes) noexcept nogil:
    return size_bytes <= MAX_BATCH_BYTES


cdef inline bint is_simple_count(int64_t jobs) noexcept nogil:
    return 0 <= jobs <= <int64_t>kMaxBatchJobs


cdef inline bint is_simple_cost(int64_t cost) noexcept nogil:
    return 0 <= cost <= kMaxCost


cdef inline bint is_simple_kind(Bytes text) noexcept nogil:
    return _is_simple_name(text, kMaxKindBytes)


cdef inline bint is_simple_group(Bytes text) noexcept nogil:
    return _is_simple_name(text, kMaxGroupBytes)


cdef inline bint is_simple_worker_id(Bytes text) noexcept nogil:
    return _is_simple_name(text, MAX_WORKER_ID_BYTES)


cdef inline bint is_simple_idempotency_key(Bytes text) noexcept nogil:
    return _is_simple_name(text, MAX_IDEMPOTENCY_KEY_BYTES)


cdef inline bint is_simple_detail(Bytes text) noexcept nogil:
    return _is_simple_name(text, MAX_DETAIL_BYTES)


cdef inline bint is_simple_continuation(Bytes data) noexcept nogil:
    return data.size <= MAX_CONTINUATION_BYTES


cdef inline bint is_simple_data_key(Bytes key) noexcept nogil:
    """The key is in its stored form. See `row_key` in telha_queue/data.py."""
    cdef Bytes family
    if key.size == 0:
        return False
    family.data, family.size = key.data + 1, <uint8_t>key.data[0]
    if not family.size < key.size - 1 <= family.size + <size_t>MAX_DATA_KEY_BYTES:
        return False
    return _is_simple_name(family, MAX_FAMILY_BYTES)


cdef inline bint _is_simple_name(Bytes text, size_t limit_bytes) noexcept nogil:
    return 0 < text.size <= limit_bytes and is_printable_ascii(text)
