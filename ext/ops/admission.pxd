"""Enforces `waiting` limits. ops/admission.hpp describes the protocol."""

from cache.cache cimport Outcome, PendingChanges
from ops.dependencies cimport POLICY_CANCEL, Dependencies
from ops.new_job cimport NewJobView
from record.keys cimport DEAD, PENDING, key_state
from record.record cimport Bytes, Row
from storage.storage cimport Status
from store.lookup cimport find_locked
from store.store cimport IdSet, Store

cdef extern from "ops/admission.hpp" namespace "telha" nogil:
    bint may_need_admission "telha::Admission::may_be_needed"(Store* store) noexcept

    cdef cppclass Admission:
        Admission() noexcept
        Status begin(Store* store) noexcept
        bint is_active() noexcept
        Status admit(const char* scope, const Bytes& kind, const Bytes& group, const Bytes& headers) noexcept
        void count(const Row& row, int change) noexcept
        void end_staging(bint will_commit) noexcept
        void release() noexcept


cdef inline Status count_updates(Store* store, PendingChanges* pending, Admission* admission) noexcept nogil:
    """Count the jobs that a transaction's staged updates move into or out of the Pending state."""
    cdef IdSet seen_ids
    cdef Outcome* update
    cdef Row stored
    cdef size_t i
    cdef Status status
    for i in range(pending.updated.size()):
        update = pending.updated.at(i)
        if update.status.ok() and update.is_written and seen_ids.add(update.row.job_id()):
            status = find_locked(store, NULL, update.row.job_id(), NULL, PENDING, &stored)
            if not status.ok():
                break
            admission.count(stored, -1)
            admission.count(pending.latest(stored), 1)
    return status


cdef inline Status admit_constrained(
    Admission* admission, const char* scope, const NewJobView* job, Dependencies* dependencies, const Row* replaced
) noexcept nogil:
    """Admit a job that has a unique key or dependencies. `replaced` is the job that it cancels, or NULL."""
    cdef Status status
    if replaced != NULL:
        admission.count(replaced[0], -1)
    if not _is_dead_on_creation(job, dependencies):
        status = admission.admit(scope, job.kind, job.group, job.headers)
    if replaced != NULL and not status.ok():
        admission.count(replaced[0], 1)
    return status


cdef inline bint _is_dead_on_creation(const NewJobView* job, Dependencies* dependencies) noexcept nogil:
    cdef size_t i
    for i in range(dependencies.blockers.size()):
        if key_state(dependencies.blockers.at(i).key()) == DEAD:
            return job.dependency_policy == POLICY_CANCEL
    return False
