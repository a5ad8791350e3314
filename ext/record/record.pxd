"""Cython declarations for the headers in record/."""

from libc.stdint cimport int64_t, uint32_t, uint64_t, uint8_t
from libcpp.string cimport string

cdef extern from "record/bytes.hpp" namespace "telha" nogil:
    ctypedef struct Bytes:
        const char* data
        size_t size

    bint is_nil(const Bytes& bytes) noexcept
    bint is_printable_ascii(const Bytes& text) noexcept
    bint is_utf8(const Bytes& text) noexcept
    bint equal(const Bytes& left, const Bytes& right) noexcept
    Bytes nil() noexcept
    Bytes text(const char* literal) noexcept

cdef extern from "record/sizes.hpp" namespace "telha" nogil:
    enum:
        kMaxKindBytes
        kMaxGroupBytes
        kMaxBatchJobs

cdef extern from "record/record.hpp" namespace "telha::record" nogil:
    enum:
        kProgressScale

    const int64_t kMaxCost

    ctypedef struct NewEvent:
        int64_t at
        Bytes transition
        Bytes detail
        Bytes prefix
        Bytes suffix

    cdef cppclass RecordView:
        RecordView() noexcept
        Bytes head
        Bytes job_id
        Bytes kind
        Bytes payload
        Bytes worker_id
        Bytes idempotency_key
        Bytes continuation
        Bytes events
        Bytes last_event
        Bytes dead_reason
        Bytes reaped_worker_id
        Bytes headers
        Bytes progress_text
        Bytes durable_continuation
        Bytes result
        Bytes unique_key
        Bytes depends_on
        Bytes waits_for
        Bytes group
        Bytes replaced_by
        Bytes extra
        uint64_t created_at
        uint64_t lease_generation
        uint64_t payload_bytes
        uint64_t events_dropped
        uint64_t detail_bytes
        int64_t lease_deadline
        int64_t not_before
        int64_t max_attempts
        int64_t lease_ttl_us
        int64_t expires_at
        int64_t progress
        int64_t result_bytes
        int64_t unique_until
        int64_t dependency_policy
        int64_t held_not_before
        int64_t has_dependents
        int64_t cost
        uint32_t attempts
        uint32_t crashes
        uint32_t events_count
        uint32_t extra_count
        uint8_t priority
        uint8_t state

    cdef cppclass UninitializedView:
        UninitializedView() noexcept
        RecordView view

    ctypedef enum DecodeResult:
        kOk
        kCorrupt
        kUnsupportedVersion

    DecodeResult decode(const char* data, size_t size, RecordView* out, const char** reason) noexcept
    void encode(const RecordView& view, const NewEvent* appended, string* out) noexcept
    void read_lease_owner(const Bytes& record, Bytes* worker_id, uint64_t* lease_generation) noexcept
    Bytes kind_of(const Bytes& record) noexcept
    bint may_be_blocked(const Bytes& record) noexcept
    void extend_trail(RecordView* view, const NewEvent& event, string* buffer) noexcept
    int64_t cost_of(const RecordView& view) noexcept
    int64_t stored_cost(int64_t cost) noexcept
    bint has_external_result(const RecordView& view) noexcept
    bint has_event(const RecordView& view, const char* transition) noexcept
    int64_t finished_at_us(const RecordView& view) noexcept
    bint matches_key(const RecordView& view, const char* key) noexcept

cdef extern from "record/row.hpp" namespace "telha" nogil:
    cdef cppclass Row:
        Row() noexcept
        bint is_null() noexcept
        bint is_archived() noexcept
        const char* key() noexcept
        const char* job_id() noexcept
        Bytes value() noexcept

    Row row_of "telha::Row::of"(const char* key, const Bytes& value) noexcept
    Row archived_row_of "telha::Row::of_archived"(const char* key, const Bytes& value) noexcept

cdef extern from "record/record.hpp" namespace "telha::record" nogil:
    Row encode_row(const char* key, const RecordView& view, const NewEvent* appended) noexcept
