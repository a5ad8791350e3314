"""Serves a frequent shared-mode call without Python objects: the reply is written from the stored rows."""

from libc.stdint cimport UINT32_MAX, int64_t, uint32_t
from libc.string cimport memcpy
from libcpp.string cimport string

from cache.cache cimport List, Outcome
from ops.archive cimport Retention
from ops.finish cimport NextLease
from ops.update cimport JobUpdate
from python.direct cimport DirectCall
from python.direct_requests cimport (
    COMPLETE_AND_LEASE, ENQUEUE_JOBS, FINISH_JOBS, LEASE_JOBS, TRANSACT, UPDATE_JOBS, Request, read_direct,
)
from python.job_calls cimport (
    enter_call, leave_call, run_complete_and_lease, run_enqueue, run_finish, run_lease, run_transaction, run_update,
    run_updates,
)
from python.kind_keys cimport kind_key
from python.packed cimport ROW_HEAD_BYTES, put_bytes, put_row, put_u32
from python.results cimport finish_result_of, outcomes_of, records_of
from record.command cimport COMPLETE
from store.store cimport Store

cdef enum:
    MAX_ENVELOPE_BYTES = 32  # of a reply, apart from its records


cdef inline object serve_direct(Store* store, Retention* retention, source, DirectCall* call, clock, on_completed):
    """See `ServeDirect` in python/direct.pxd. A batch with a rejected job is returned as objects."""
    cdef Request request
    cdef List[Outcome] out
    cdef List[Outcome] completed  # by complete_and_lease, whose reply omits that job
    cdef List[List[Outcome]] enqueued  # by a transaction
    cdef size_t i
    if not read_direct(call, &request):
        return NotImplemented
    request.now_us = clock(request.now_us) if call.clock_takes_time else clock()
    if request.slot != NULL:
        enter_call(store, request.slot, request.sequence)
    try:
        _run(store, retention, &request, &completed, &out, &enqueued)
    finally:
        leave_call(store)
    if on_completed is not None and request.updates.size() > 0:
        on_completed(_completed_keys(&completed if request.action == COMPLETE_AND_LEASE else &out, &request.updates))
    if _write_reply(&request, &out, &enqueued, call.reply):
        return None
    if request.action == TRANSACT:
        return records_of(&out, source), [records_of(enqueued.at(i), source) for i in range(enqueued.size())]
    if request.action == FINISH_JOBS:
        return finish_result_of(&out, &request.updates, source)
    if request.action == UPDATE_JOBS:
        return outcomes_of(&out, request.updates.data(), source)
    return outcomes_of(&out, NULL, source)


cdef inline int _run(
    Store* store, Retention* retention, Request* request, List[Outcome]* completed, List[Outcome]* out,
    List[List[Outcome]]* enqueued
) except -1:
    cdef int64_t now_us = request.now_us
    cdef NextLease lease
    lease.scope, lease.n, lease.command = request.scope, request.n, &request.lease
    lease.request.kinds, lease.request.now_us = &request.kinds, now_us
    lease.prefetch = &request.prefetch if request.prefetch.n > 0 else NULL
    if request.action == ENQUEUE_JOBS:
        return run_enqueue(
            store, retention, request.scope, request.jobs.data(), request.jobs.size(), request.atomic, now_us, out
        )
    if request.action == LEASE_JOBS:
        return run_lease(store, lease.scope, lease.request, lease.n, request.max_bytes, lease.command, out)
    if request.action == COMPLETE_AND_LEASE:
        return run_complete_and_lease(store, request.updates.data(), &lease, completed, out)
    if request.action == FINISH_JOBS:
        return run_finish(store, &request.updates, &lease, out)
    if request.action == TRANSACT:
        return run_transaction(
            store, retention, &request.updates, &request.jobs, &request.groups, &request.puts, now_us, out, enqueued
        )
    if request.is_batch:
        return run_updates(store, &request.updates, request.atomic, now_us, out)
    return run_update(store, request.updates.data(), now_us, out)


cdef inline list _completed_keys(List[Outcome]* outcomes, List[JobUpdate]* updates):
    """Return the kind keys of the jobs that the updates have completed."""
    cdef list keys = []
    cdef bytes key = None
    cdef size_t i
    for i in range(min(updates.size(), outcomes.size())):
        if outcomes.at(i).status.ok() and updates.at(i).command.operation == COMPLETE:
            key = kind_key(&outcomes.at(i).row, key)
            keys.append(key)
    return keys


cdef inline bint _write_reply(
    Request* request, List[Outcome]* out, List[List[Outcome]]* enqueued, string* frame
) except -1:
    """Write the frame for (True, result). Returns False, and writes nothing, if the reply must report an error."""
    cdef size_t size = MAX_ENVELOPE_BYTES
    cdef uint32_t body_bytes
    cdef size_t i
    if not _add_sizes(out, &size):
        return False
    for i in range(enqueued.size()):
        if not _add_sizes(enqueued.at(i), &size):
            return False
    frame.reserve(size)
    put_bytes(frame, b"\0\0\0\0(\2\0\0\0T", 10)  # room for the size, a tuple of two, True
    if request.action == FINISH_JOBS:
        put_bytes(frame, b"(\2\0\0\0", 5)  # a tuple of two: outcomes, leases
        _put_list(frame, out, 0, request.updates.size())
        _put_list(frame, out, request.updates.size(), out.size())
    elif request.action == TRANSACT:
        put_bytes(frame, b"(\2\0\0\0", 5)  # a tuple of two: updated jobs, groups of new jobs
        _put_list(frame, out, 0, out.size())
        frame.push_back(c"[")
        put_u32(frame, <uint32_t>enqueued.size())
        for i in range(enqueued.size()):
            _put_list(frame, enqueued.at(i), 0, enqueued.at(i).size())
    elif request.is_batch:
        _put_list(frame, out, 0, out.size())
    elif out.size() > 0:
        _put_outcome(frame, out.at(0))
    else:
        frame.push_back(c"N")
    body_bytes = <uint32_t>(frame.size() - sizeof(body_bytes))
    memcpy(&frame[0][0], &body_bytes, sizeof(body_bytes))
    return True


cdef inline bint _add_sizes(List[Outcome]* out, size_t* size) noexcept:
    """Add the sizes of the records. Returns False if one is an error, or the sum exceeds a frame."""
    cdef size_t i
    for i in range(out.size()):
        if not out.at(i).status.ok():
            return False
        size[0] += 1 + ROW_HEAD_BYTES + out.at(i).row.value().size
    return size[0] <= UINT32_MAX


cdef inline int _put_list(string* frame, List[Outcome]* out, size_t start, size_t end) except -1:
    cdef size_t i
    frame.push_back(c"[")
    put_u32(frame, <uint32_t>(end - start))
    for i in range(start, end):
        _put_outcome(frame, out.at(i))
    return 0


cdef inline int _put_outcome(string* frame, const Outcome* outcome) except -1:
    frame.push_back(c"R")
    return put_row(frame, outcome.row, outcome.is_new)
