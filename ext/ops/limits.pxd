"""Cython declarations for ops/limits.hpp."""

from libc.stdint cimport int64_t, uint16_t

from record.record cimport Bytes, Row
from storage.rocksdb cimport WriteBatch
from storage.storage cimport Status
from store.store cimport Store

cdef extern from "ops/limits.hpp" namespace "telha" nogil:
    cdef cppclass SchedulerChange:
        SchedulerChange(Store* store) noexcept

    Status write_limit(Store* store, Bytes name, Bytes value, Bytes budget, int64_t now_us, bint* is_done) noexcept
    Status write_override(
        Store* store, Bytes name, const char* scope, Bytes part, Bytes value, int64_t now_us, bint* is_done
    ) noexcept
    Status write_cooldown(
        Store* store, Bytes name, const char* scope, Bytes part, int64_t until_us, bint only_extends, int64_t now_us,
        bint* is_done
    ) noexcept
    void stage_cost(Store* store, const Row& leased, int64_t cost, WriteBatch* batch) noexcept
    void apply_cost(Store* store, const Row& leased, int64_t cost) noexcept
    Status write_weight(Store* store, const char* scope, uint16_t weight) noexcept
