"""The store's Renewer callbacks, which the lease keeper calls without the GIL. See keeper/keeper.hpp."""

from libc.stdint cimport int64_t
from libcpp cimport bool

from cache.cache cimport List, Outcome
from keeper.keeper cimport RENEW_COMPLETED, RENEW_FAILED, RENEW_LOST, RENEW_OK, RenewResult, Renewal
from ops.update cimport JobUpdate, update_jobs
from record.command cimport EXTEND, make_command
from record.keys cimport COMPLETED
from record.record cimport RecordView
from storage.storage cimport CODE_CLOSED, CODE_FORKED, CODE_LEASE_CONFLICT, CODE_NOT_FOUND, Status
from store.store cimport Store, check_reads, decode_row


cdef inline bool renew_leases(void* context, Renewal* renewals, size_t count, int64_t now_us) noexcept nogil:
    """Extend each lease by its own TTL, in one write. Return False if the store is closed or the process has forked."""
    cdef Store* store = <Store*>context
    cdef List[JobUpdate] updates
    cdef List[Outcome] outcomes
    cdef Status status
    cdef size_t i
    updates.resize(count)
    for i in range(count):
        updates.at(i).scope = renewals[i].scope
        updates.at(i).job_id = renewals[i].job_id
        updates.at(i).known_key = renewals[i].known_key
        updates.at(i).expected_row = NULL
        updates.at(i).command = make_command(EXTEND)
        updates.at(i).command.worker_id = renewals[i].worker_id
        updates.at(i).command.lease_generation = renewals[i].lease_generation
    store.reopen_if_failed()  # takes no write turn, whose holder may be waiting for the GIL
    status = update_jobs(store, updates.at(0), count, False, now_us, &outcomes)
    check_reads(&status)
    if status.ok():
        for i in range(count):
            renewals[i].result = _renew_result(outcomes.at(i), &renewals[i])
    return status.code != CODE_CLOSED and status.code != CODE_FORKED


cdef inline RenewResult _renew_result(Outcome* outcome, Renewal* renewal) noexcept nogil:
    cdef RecordView job
    cdef Status* status = &outcome.status
    if status.code == CODE_NOT_FOUND:
        return RENEW_LOST
    if status.code == CODE_LEASE_CONFLICT:
        # The job was completed under this same lease, so its holder finished it and the lease was not lost.
        if status.state == COMPLETED and status.generation == renewal.lease_generation:
            return RENEW_COMPLETED
        return RENEW_LOST
    if not status.ok() or not decode_row(outcome.row.key(), outcome.row.value(), &job).ok():
        return RENEW_FAILED
    renewal.deadline_us = job.lease_deadline
    renewal.ttl_us = job.lease_ttl_us
    return RENEW_OK


cdef inline int64_t last_seen_of(void* store) noexcept nogil:
    """Return the latest queue time that the store has seen."""
    return <int64_t>(<Store*>store).last_seen_us()
