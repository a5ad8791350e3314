"""Cython declarations for ops/ready.hpp."""

from libc.stdint cimport int64_t

from cache.cache cimport KindCount, KindFilter, List
from record.record cimport RecordView
from storage.storage cimport Status
from store.store cimport Store

cdef extern from "ops/ready.hpp" namespace "telha" nogil:
    cdef cppclass ReadySet:
        ReadySet() noexcept
        bint contains(const char* key, const RecordView& job) noexcept

    Status find_ready(Store* store, const char* scope, const KindFilter* kinds, int64_t now_us, ReadySet* out) noexcept
    Status count_ready(
        Store* store, const char* scope, const KindFilter* kinds, int64_t now_us, List[KindCount]* out
    ) noexcept
    Status find_oldest_unblocked(
        Store* store, const char* scope, const KindFilter* kinds, int64_t now_us, bint* is_answered, int64_t* since_us
    ) noexcept
