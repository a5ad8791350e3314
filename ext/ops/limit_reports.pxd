"""Cython declarations for ops/limit_reports.hpp."""

from libc.stdint cimport int64_t
from libcpp.string cimport string

from cache.cache cimport Bounds, List
from record.record cimport Bytes, Row
from storage.storage cimport Status
from store.store cimport Store

cdef extern from "ops/limit_reports.hpp" namespace "telha" nogil:
    cdef cppclass UsedKey:
        string scope
        string name
        int64_t running
        int64_t starts
        int64_t cost
        int64_t waiting
        int64_t oversized
        int64_t cooldown_until_us
        bint has_override
        Bounds override

    cdef cppclass LimitBlock:
        string limit
        string rule
        int64_t until_us
        string holder

    Status list_usage(Store* store, Bytes name, size_t max_keys, int64_t now_us, List[UsedKey]* out) noexcept
    Status list_blocks(Store* store, const Row& row, int64_t now_us, List[LimitBlock]* out) noexcept
