"""Cython declarations for store/scheduling.hpp."""

from libc.stdint cimport int64_t, uint64_t

from cache.cache cimport KindFilter, Outcome, ReadyJob, ScheduledJob
from record.record cimport Bytes, RecordView, Row
from storage.rocksdb cimport WriteBatch
from storage.storage cimport Status
from store.store cimport Store

cdef extern from "store/scheduling.hpp" namespace "telha" nogil:
    Status advance_pauses(Store* store, int64_t now_us) noexcept
    void apply_pauses(Store* store, const char* scope) noexcept
    void delete_ended_pauses(Store* store, WriteBatch* batch) noexcept
    Status load_limits(Store* store) noexcept
    Status load_scheduler(Store* store) noexcept
    Status load_scheduler_at(Store* store, int64_t now_us) noexcept
    void schedule_updated(Store* store, const Outcome* outcome) noexcept
    bint put_reserved_slot(
        Store* store, WriteBatch* batch, const Row& row, const RecordView& job, int64_t until_us
    ) noexcept
    void reserve_slot(Store* store, const Outcome* outcome) noexcept
    void free_slot(Store* store, const char* scope, const char* job_id, uint64_t generation, Bytes worker_id) noexcept
    void schedule_enqueued(Store* store, Row row, uint64_t start_version) noexcept
    bint next_scheduled(
        Store* store, const char* scope, const KindFilter& kinds, ScheduledJob* job, ReadyJob* out
    ) noexcept
    void start_scheduled(
        Store* store, const char* scope, const KindFilter& kinds, const ScheduledJob& job, const Row& leased,
        int64_t now_us, WriteBatch* batch
    ) noexcept
