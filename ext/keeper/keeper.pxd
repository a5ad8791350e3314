"""Cython declarations for keeper/keeper.hpp."""

from libc.stdint cimport int64_t, uint64_t
from libcpp cimport bool
from libcpp.vector cimport vector

from record.record cimport Bytes

cdef extern from "keeper/keeper.hpp" namespace "telha" nogil:
    cdef enum RenewResult "telha::RenewResult":
        RENEW_OK "telha::RenewResult::kRenewed"
        RENEW_LOST "telha::RenewResult::kLost"
        RENEW_COMPLETED "telha::RenewResult::kCompleted"
        RENEW_FAILED "telha::RenewResult::kFailed"

    cdef cppclass Renewal:
        const char* scope
        const char* job_id
        const char* known_key
        Bytes worker_id
        uint64_t lease_generation
        RenewResult result
        int64_t deadline_us
        int64_t ttl_us

    cdef enum StopReason "telha::StopReason":
        pass

    cdef cppclass Hold:
        StopReason stop_reason() noexcept
        void progress() noexcept
        void* wrapper

    cdef cppclass HoldPtr:
        HoldPtr() noexcept
        Hold* get() noexcept

    HoldPtr make_hold(const Renewal& lease, int64_t timeout_us, int64_t progress_us) noexcept

    enum:
        KEEPER_CLOSED "telha::Keeper::kClosed"

    cdef cppclass Renewer:
        void* store
        bool (*renew)(void* store, Renewal* renewals, size_t count, int64_t now_us) noexcept nogil
        int64_t (*seen_us)(void* store) noexcept nogil

    cdef cppclass Keeper:
        Keeper(const Renewer& renewer, int64_t now_us) noexcept
        bint is_forked() noexcept
        int hold(const HoldPtr* holds, size_t count) noexcept
        void end(const HoldPtr& entry) noexcept
        bint wait(int64_t timeout_us, vector[HoldPtr]* stopped) noexcept
        void close() noexcept
