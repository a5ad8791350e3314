"""Runs the frequent operations for `Store` and for direct calls: releases the GIL, takes a turn and raises errors."""

from libc.stdint cimport int64_t

from cache.cache cimport List, Outcome
from ops.archive cimport Retention
from ops.enqueue cimport enqueue
from ops.finish cimport NextLease, complete_and_lease, finish_jobs
from ops.lease cimport lease
from ops.new_job cimport NewJobView, any_has_constraints
from ops.release_dependents cimport release_dependents
from ops.transact cimport DataWrite, JobGroup, Transaction, enqueue_constrained, retry_jobs, transact
from ops.update cimport JobUpdate, update_jobs
from python.errors cimport raise_for
from python.results cimport raise_for_enqueue, raise_for_transaction, rejection_of, rejection_of_update
from record.command cimport RETRY, Command
from storage.storage cimport Status, is_forked_child
from store.lease_order cimport LeaseRequest
from store.receipts cimport begin_call, end_call, expire_receipts
from store.store cimport Store


cdef inline void enter_call(Store* store, const char* slot, int64_t sequence) noexcept:
    """Make this thread's next operation write a receipt. Waits while another call has the slot."""
    if not begin_call(store, slot, sequence, False):
        with nogil:
            begin_call(store, slot, sequence, True)


cdef inline void leave_call(Store* store) noexcept:
    """End this thread's call, if any."""
    if not is_forked_child() and end_call(store):
        with nogil:
            expire_receipts(store)


cdef inline int run_enqueue(
    Store* store, Retention* retention, const char* scope, const NewJobView* jobs, size_t n, bint atomic,
    int64_t now_us, List[Outcome]* out
) except -1:
    cdef Status status
    with nogil:
        retention.throttle.admit(n)
        store.acquire_turn()
        if any_has_constraints(jobs, n):
            status = enqueue_constrained(store, scope, jobs, n, atomic, now_us, out)
            release_dependents(store, now_us)
        else:
            status = enqueue(store, scope, jobs, n, atomic, now_us, out)
    store.release_turn()
    return raise_for_enqueue(&status, out)


cdef inline int run_lease(
    Store* store, const char* scope, LeaseRequest request, size_t n, int64_t max_bytes, const Command* command,
    List[Outcome]* out
) except -1:
    cdef Status status
    with nogil:
        store.acquire_turn()
        status = lease(store, scope, request, n, max_bytes, command, out)
    store.release_turn()
    return raise_for(&status)


cdef inline int run_update(Store* store, const JobUpdate* update, int64_t now_us, List[Outcome]* out) except -1:
    """Apply one update, and raise its rejection."""
    _update(store, update, 1, False, now_us, out)
    if not out.at(0).status.ok():
        raise rejection_of_update(out.at(0), update)
    return 0


cdef inline int run_updates(
    Store* store, List[JobUpdate]* updates, bint atomic, int64_t now_us, List[Outcome]* out
) except -1:
    """Apply updates under leases. With `atomic`, raise the first rejection."""
    cdef size_t i
    _update(store, updates.data(), updates.size(), atomic, now_us, out)
    if atomic:
        for i in range(updates.size()):
            if not out.at(i).status.ok():
                raise rejection_of(out.at(i), updates.at(i))
    return 0


cdef inline int run_complete_and_lease(
    Store* store, const JobUpdate* update, NextLease* following, List[Outcome]* completed, List[Outcome]* out
) except -1:
    """Raise if the completion is rejected. `completed` stays empty in a replay. `out` gets the leased job, if any."""
    cdef Status status
    with nogil:
        store.acquire_turn()
        status = complete_and_lease(store, update, following, completed, out)
    store.release_turn()
    raise_for(&status)
    if completed.size() > 0 and not completed.at(0).status.ok():
        raise rejection_of(completed.at(0), update)
    return 0


cdef inline int run_finish(Store* store, List[JobUpdate]* updates, NextLease* following, List[Outcome]* out) except -1:
    cdef Status status
    with nogil:
        store.acquire_turn()
        status = finish_jobs(store, updates.data(), updates.size(), following, out)
    store.release_turn()
    return raise_for(&status)


cdef inline int run_transaction(
    Store* store, Retention* retention, List[JobUpdate]* updates, List[NewJobView]* jobs, List[JobGroup]* groups,
    List[DataWrite]* puts, int64_t now_us, List[Outcome]* updated, List[List[Outcome]]* enqueued
) except -1:
    """Apply everything, or raise the first rejection."""
    cdef Transaction transaction
    cdef Status status
    cdef size_t i
    transaction.updates, transaction.updates_count = updates.data(), updates.size()
    transaction.jobs = jobs.data()
    transaction.groups, transaction.groups_count = groups.data(), groups.size()
    transaction.puts, transaction.puts_count = puts.data(), puts.size()
    transaction.atomic = True
    with nogil:
        retention.throttle.admit(jobs.size())
        store.acquire_turn()
        status = transact(store, &transaction, now_us, updated, enqueued)
        release_dependents(store, now_us)
    store.release_turn()
    raise_for_transaction(&status, enqueued)
    for i in range(updated.size()):
        if not updated.at(i).status.ok():
            raise rejection_of_update(updated.at(i), updates.at(i))
    return 0


cdef inline int _update(
    Store* store, const JobUpdate* updates, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) except -1:
    cdef Status status
    with nogil:
        store.acquire_turn()
        if n == 1 and updates.command.operation == RETRY:
            status = retry_jobs(store, updates, n, now_us, out)
        else:
            status = update_jobs(store, updates, n, atomic, now_us, out)
        release_dependents(store, now_us)
    store.release_turn()
    return raise_for(&status)
