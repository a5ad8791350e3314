"""Cython declarations for ops/limits.hpp."""

from libc.stdint cimport int64_t, uint16_t
from libcpp.string cimport string

from cache.cache cimport List
from record.record cimport Bytes, Row
from storage.storage cimport Status
from store.store cimport Store

cdef extern from "ops/limits.hpp" namespace "telha" nogil:
    cdef cppclass SchedulerChange:
        SchedulerChange(Store* store) noexcept

    cdef cppclass UsedKey:
        string scope
        string name
        int64_t running
        int64_t starts

    cdef cppclass LimitBlock:
        string limit
        string rule
        int64_t until_us
        string holder

    Status write_limit(Store* store, Bytes name, Bytes value, int64_t now_us, bint* is_done) noexcept
    Status write_weight(Store* store, const char* scope, uint16_t weight) noexcept
    Status list_usage(Store* store, Bytes name, size_t max_keys, int64_t now_us, List[UsedKey]* out) noexcept
    Status list_blocks(Store* store, const Row& row, int64_t now_us, List[LimitBlock]* out) noexcept
