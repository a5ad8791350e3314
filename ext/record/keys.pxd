"""Encodes and decodes the 58-byte job key.

    [ scope 32 ][ state 1 ][ priority 1 ][ created_at_us 8, big-endian ][ job_id 16 ]

Big-endian timestamps sort chronologically, so the first key of a priority band is its oldest job. Lengths are not
checked: every `key` must have KEY_BYTES bytes and every `scope` SCOPE_BYTES bytes.
"""

from libc.stdint cimport uint64_t, uint8_t
from libc.string cimport memcpy

cdef enum:
    KEY_BYTES = 58
    SCOPE_BYTES = 32
    STATE_AT = 32
    PRIORITY_AT = 33
    CREATED_AT_AT = 34
    JOB_ID_AT = 42
    JOB_ID_BYTES = 16
    STATE_PREFIX_BYTES = 33
    ID_TEXT_BYTES = 36

cdef enum State:
    PENDING = 0
    LEASED = 1
    COMPLETED = 2
    FAILED = 3  # reserved in the key space, never written
    DEAD = 4


cdef inline void encode_key(
    char* out, const char* scope, uint8_t state, uint8_t priority, uint64_t created_at_us, const char* job_id
) noexcept nogil:
    """Write the key of a job to `out`."""
    memcpy(out, scope, SCOPE_BYTES)
    out[STATE_AT] = <char>state
    out[PRIORITY_AT] = <char>priority
    put_be64(out + CREATED_AT_AT, created_at_us)
    memcpy(out + JOB_ID_AT, job_id, JOB_ID_BYTES)


cdef inline void patch_state(char* key, uint8_t state) noexcept nogil:
    """Overwrite the state byte, the only part of a key that most transitions change."""
    key[STATE_AT] = <char>state


cdef inline uint8_t key_state(const char* key) noexcept nogil:
    return <uint8_t>key[STATE_AT]


cdef inline uint8_t key_priority(const char* key) noexcept nogil:
    return <uint8_t>key[PRIORITY_AT]


cdef inline uint64_t key_created_at_us(const char* key) noexcept nogil:
    return get_be64(key + CREATED_AT_AT)


cdef inline const char* key_job_id(const char* key) noexcept nogil:
    return key + JOB_ID_AT


cdef inline void state_prefix(char* out, const char* scope, uint8_t state) noexcept nogil:
    """Write the key prefix shared by all jobs with this scope and state (STATE_PREFIX_BYTES bytes)."""
    memcpy(out, scope, SCOPE_BYTES)
    out[STATE_AT] = <char>state


cdef inline size_t prefix_successor(char* prefix, size_t n) noexcept nogil:
    """Convert a prefix in place to the exclusive upper bound of its key range, and return the new length.

    Returns 0 if there is no upper bound because the prefix is empty or all 0xFF.
    """
    while n > 0 and <uint8_t>prefix[n - 1] == 0xFF:
        n -= 1
    if n > 0:
        prefix[n - 1] = <char>(<uint8_t>prefix[n - 1] + 1)
    return n


cdef inline void make_job_id(char* out, uint64_t created_at_us, uint64_t random) noexcept nogil:
    """Write a UUIDv7 that sorts by `created_at_us` and ends in the low 62 bits of `random`."""
    cdef uint64_t VERSION_7 = 0x7000
    cdef uint64_t VARIANT = <uint64_t>1 << 63
    cdef uint64_t RANDOM_BITS = ~(<uint64_t>3 << 62)
    put_be64(out, ((created_at_us // 1000) << 16) | VERSION_7 | (created_at_us % 1000))
    put_be64(out + 8, VARIANT | (random & RANDOM_BITS))


cdef inline void format_job_id(char* out, const char* job_id) noexcept nogil:
    """Write an id in canonical UUID form (ID_TEXT_BYTES bytes, no terminator)."""
    cdef const char* digits = b"0123456789abcdef"
    cdef size_t pos = 0
    cdef int i
    for i in range(JOB_ID_BYTES):
        if i == 4 or i == 6 or i == 8 or i == 10:
            out[pos] = b"-"
            pos += 1
        out[pos] = digits[<uint8_t>job_id[i] >> 4]
        out[pos + 1] = digits[<uint8_t>job_id[i] & 15]
        pos += 2


cdef inline void put_be64(char* out, uint64_t number) noexcept nogil:
    # Independent of alignment and host byte order. The compiler reduces it to one byte-swapped store.
    out[0] = <char>(number >> 56)
    out[1] = <char>(number >> 48)
    out[2] = <char>(number >> 40)
    out[3] = <char>(number >> 32)
    out[4] = <char>(number >> 24)
    out[5] = <char>(number >> 16)
    out[6] = <char>(number >> 8)
    out[7] = <char>number


cdef inline uint64_t get_be64(const char* data) noexcept nogil:
    return (
        <uint64_t><uint8_t>data[0] << 56
        | <uint64_t><uint8_t>data[1] << 48
        | <uint64_t><uint8_t>data[2] << 40
        | <uint64_t><uint8_t>data[3] << 32
        | <uint64_t><uint8_t>data[4] << 24
        | <uint64_t><uint8_t>data[5] << 16
        | <uint64_t><uint8_t>data[6] << 8
        | <uint64_t><uint8_t>data[7]
    )
