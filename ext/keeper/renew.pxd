"""Heartbeats for a keeper of leases, which asks for them from a thread of its own: see keeper/keeper.hpp."""

from libc.stdint cimport int64_t
from libcpp cimport bool

from cache.cache cimport List, Outcome
from keeper.keeper cimport RENEW_COMPLETED, RENEW_FAILED, RENEW_LOST, RENEW_OK, RenewResult, Renewal
from ops.update cimport JobUpdate, update_jobs
from record.command cimport EXTEND, make_command
from record.keys cimport COMPLETED
from record.record cimport RecordView
from storage.storage cimport CODE_CLOSED, CODE_FORKED, CODE_LEASE_CONFLICT, CODE_NOT_FOUND, Status
from store.store cimport Store, decode_row


cdef inline bool renew_leases(void* to, Renewal* renewals, size_t count, int64_t now_us) noexcept nogil:
    """Extend leases by their own ttls in one write. False when the store is closed."""
    cdef Store* store = <Store*>to
    cdef List[JobUpdate] moves
    cdef List[Outcome] out
    cdef Status status
    cdef size_t i
    moves.resize(count)
    for i in range(count):
        moves.at(i).scope = renewals[i].scope
        moves.at(i).job_id = renewals[i].job_id
        moves.at(i).known_key = renewals[i].known_key
        moves.at(i).expected_row = NULL
        moves.at(i).command = make_command(EXTEND)
        moves.at(i).command.worker_id = renewals[i].worker_id
        moves.at(i).command.lease_generation = renewals[i].lease_generation
    store.acquire_turn()
    status = update_jobs(store, moves.at(0), count, False, now_us, &out)
    store.release_turn()
    if status.ok():
        for i in range(count):
            renewals[i].result = _renew_result(out.at(i), &renewals[i])
    return status.code != CODE_CLOSED and status.code != CODE_FORKED


cdef inline RenewResult _renew_result(Outcome* extended, Renewal* renewal) noexcept nogil:
    cdef RecordView job
    cdef Status* status = &extended.status
    if status.code == CODE_NOT_FOUND:
        return RENEW_LOST
    if status.code == CODE_LEASE_CONFLICT:
        # Completed under the very lease that was to be renewed: by its holder, then.
        if status.state == COMPLETED and status.generation == renewal.lease_generation:
            return RENEW_COMPLETED
        return RENEW_LOST
    if not status.ok() or not decode_row(extended.row.key(), extended.row.value(), &job).ok():
        return RENEW_FAILED
    renewal.deadline_us = job.lease_deadline
    renewal.ttl_us = job.lease_ttl_us
    return RENEW_OK


cdef inline int64_t last_seen_of(void* store) noexcept nogil:
    """The latest time that the store has seen."""
    return <int64_t>(<Store*>store).last_seen_us()
