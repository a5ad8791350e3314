"""Rebuilds the outcomes of a retried call from its receipt. See store/receipts.hpp."""

from libc.stdint cimport uint64_t

from cache.cache cimport List, Outcome
from record.keys cimport LEASED
from record.record cimport RecordView, Row
from storage.rocksdb cimport WriteBatch
from storage.storage cimport CODE_NOT_FOUND, CODE_STORAGE, Status
from store.lookup cimport find_row
from store.store cimport CallGuard, Store, decode_row

cdef extern from "store/client_calls.hpp" namespace "telha" nogil:
    enum:
        SLOT_BYTES "telha::kSlotBytes"

    cdef enum ReceiptKind "telha::ReceiptKind":
        ENQUEUE_RECEIPT "telha::ReceiptKind::kEnqueue"
        LEASE_RECEIPT "telha::ReceiptKind::kLease"
        UPDATE_RECEIPT "telha::ReceiptKind::kUpdate"
        TRANSACT_RECEIPT "telha::ReceiptKind::kTransact"
        ARCHIVE_RECEIPT "telha::ReceiptKind::kArchive"
        SETTING_RECEIPT "telha::ReceiptKind::kSetting"
        FINISH_RECEIPT "telha::ReceiptKind::kFinish"

    cdef cppclass ClientCall:
        void* calls
        ReceiptKind committed
        List[Outcome] outcomes

cdef extern from "store/receipts.hpp" namespace "telha::receipts" nogil:
    ClientCall* thread_call() noexcept
    bint begin_call(Store* store, const char* slot, uint64_t sequence, bint may_wait) noexcept
    bint end_call(Store* store) noexcept
    bint is_replay(Store* store) noexcept
    Status replay(ReceiptKind kind, size_t count, List[Outcome]* out) noexcept
    Status look_up(Store* store) noexcept
    Status unavailable(const char* reason) noexcept
    void expire_receipts "telha::receipts::expire"(Store* store) noexcept

    void put_receipt "telha::receipts::stage"(
        Store* store, WriteBatch* batch, ReceiptKind kind, List[Outcome]* outcomes, List[List[Outcome]]* enqueued
    ) noexcept


cdef inline Status load_receipt(Store* store) noexcept nogil:
    """Prepare this thread's call for `replay` if an earlier attempt took effect. On error, the call must not run."""
    cdef CallGuard guard
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if status.ok():
        status = look_up(store)
    if status.ok():
        status = _read_jobs(store, thread_call())
    status.outcome_unknown = not status.ok()
    return status


cdef inline Status _read_jobs(Store* store, ClientCall* call) noexcept nogil:
    """Read the jobs that the receipt stores by id, and drop the leases that have ended since."""
    cdef List[Outcome] kept
    cdef Outcome* outcome
    cdef RecordView job
    cdef size_t i
    cdef Status status
    for i in range(call.outcomes.size()):
        outcome = call.outcomes.at(i)
        status = _read_job(store, outcome, &job) if outcome.status.ok() else Status()
        if status.code == CODE_STORAGE:
            return status
        if _is_lease(call.committed, outcome):
            if not (status.ok() and outcome.status.ok()):
                continue
            if job.state != LEASED or job.lease_generation != outcome.status.generation:
                continue
        elif status.code == CODE_NOT_FOUND:
            return unavailable(b"it took effect, but one of its jobs has since been purged")
        elif not status.ok():
            return unavailable(b"it took effect, but one of its jobs is corrupt")
        kept.add()[0] = outcome[0]
    call.outcomes = kept
    return Status()


cdef inline bint _is_lease(ReceiptKind kind, const Outcome* stored) noexcept nogil:
    """Whether an outcome of a receipt is a new lease. Among accepted outcomes, only those have a generation."""
    return kind == LEASE_RECEIPT or (kind == FINISH_RECEIPT and stored.status.ok() and stored.status.generation != 0)


cdef inline Status _read_job(Store* store, Outcome* outcome, RecordView* job) noexcept nogil:
    cdef Row stored = outcome.row
    cdef Status status
    if stored.value().size == 0:
        status = find_row(store, NULL, stored.job_id(), &outcome.row)
    return decode_row(outcome.row.key(), outcome.row.value(), job) if status.ok() else status
