"""From what the core found to the result types of telha_queue/engines/interface.py. Needs the GIL."""

from cpython.bytes cimport PyBytes_FromStringAndSize
from cpython.unicode cimport PyUnicode_DecodeUTF8
from libc.stdint cimport uint8_t

from cache.cache cimport KindCount, List, MetaRow, Outcome, StateCounts
from fsck.audit cimport Finding
from ops.archive cimport RetentionCounts
from ops.reaper cimport ReapCounts
from ops.update cimport JobUpdate
from python.errors cimport error_of, raise_for
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES, get_be64
from record.record cimport Row
from storage.storage cimport CODE_IDEMPOTENCY_CONFLICT, CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT, Status, StatusCode
from store.store cimport CHANGE_JOB_ID_AT, CHANGE_KIND_AT, CHANGE_NUMBER_BYTES, CHANGE_SCOPE_AT, CHANGE_STATE_AT
from telha_queue._codec cimport JobRecord
from telha_queue._facade cimport Token


cdef inline JobRecord record_of(const Row& row, source):
    """The record of a row; `source` is the store that has its payload if that stands aside."""
    cdef JobRecord record = JobRecord.__new__(JobRecord)
    record._row = row
    record._source = source
    return record


cdef inline JobRecord record_of_outcome(const Outcome* outcome, source):
    """The record of an outcome that is fine, which says whether the call has stored the job."""
    cdef JobRecord record = record_of(outcome.row, source)
    record._is_new = outcome.is_new
    return record


cdef inline list records_of(List[Outcome]* out, source):
    """The records of outcomes that are all fine."""
    cdef size_t i
    return [record_of_outcome(out.at(i), source) for i in range(out.size())]


cdef inline list outcomes_of(List[Outcome]* out, list tokens, source):
    """One record or error each. `tokens` has who asked for what, or is None."""
    cdef list outcomes = []
    cdef size_t i
    for i in range(out.size()):
        if out.at(i).status.ok():
            outcomes.append(record_of_outcome(out.at(i), source))
        else:
            outcomes.append(rejection_of(out.at(i), None if tokens is None else tokens[i]))
    return outcomes


cdef inline object rejection_of_update(Outcome* outcome, const JobUpdate* move):
    """The error of a move that was refused."""
    job_id = _related_job_id(outcome) or PyBytes_FromStringAndSize(move.job_id, JOB_ID_BYTES)
    return error_of(&outcome.status, job_id, move.command.lease_generation, None, None, move.command.operation)


cdef inline object rejection_of(Outcome* outcome, Token token):
    """The error of one outcome, with who asked for it if that is known."""
    if token is None:
        return error_of(&outcome.status, _related_job_id(outcome), 0)
    return error_of(&outcome.status, token.job_id, token.lease_generation)


cdef inline bytes _related_job_id(Outcome* outcome):
    """The id of the job that has the key which another one wanted, or that it was to wait for and is not there."""
    cdef StatusCode code = outcome.status.code
    if code != CODE_IDEMPOTENCY_CONFLICT and code != CODE_UNIQUE_CONFLICT and code != CODE_NOT_FOUND:
        return None
    if outcome.row.is_null():
        return None
    return PyBytes_FromStringAndSize(outcome.row.job_id(), JOB_ID_BYTES)


cdef inline int raise_for_enqueue(Status* status, List[Outcome]* out) except -1:
    """Raise the fault of a call that was to store jobs, which ended at the last that `out` has."""
    if not status.ok() and out.size() > 0 and out.at(out.size() - 1).status.code == status.code:
        raise rejection_of(out.at(out.size() - 1), None)
    return raise_for(status)


cdef inline dict counts_of(StateCounts counted):
    """How many jobs are in each telha_queue.job.JobState."""
    from telha_queue.job import JobState

    return {state: counted[<size_t><int>state] for state in JobState}


cdef inline dict kind_counts_of(List[KindCount]* counted):
    """The same by kind; an empty one for rows that do not decode."""
    cdef size_t i
    return {
        PyUnicode_DecodeUTF8(counted.at(i).kind.data(), counted.at(i).kind.size(), NULL): counts_of(counted.at(i).jobs)
        for i in range(counted.size())
    }


cdef inline list scopes_of(List[MetaRow]* found):
    """The key of each scope and its name, which nobody has checked: None for an empty one."""
    cdef size_t i
    return [
        (
            PyBytes_FromStringAndSize(found.at(i).key.data(), found.at(i).key.size()),
            PyBytes_FromStringAndSize(found.at(i).value.data(), found.at(i).value.size()).decode(errors="replace")
            or None,
        )
        for i in range(found.size())
    ]


cdef inline object reap_report_of(const ReapCounts* counts, const RetentionCounts* retained, list dead):
    """A telha_queue.job.ReapReport; `dead` has the records of those that died."""
    from telha_queue.job import DeadJob, ReapReport

    told = tuple([
        DeadJob(job.scope, job.job_id, job.kind, job.attempts, job.reaped_worker_id, job.dead_reason) for job in dead
    ])
    return ReapReport(
        counts.reclaimed, counts.dead, told, counts.corrupt, counts.expired, retained.archived, retained.purged
    )


cdef inline int raise_for_transaction(Status* status, List[List[Outcome]]* stored) except -1:
    """Raise the fault of a transaction; what a new job met is in the last list that has any."""
    cdef size_t i = stored.size()
    while i > 0 and stored.at(i - 1).size() == 0:
        i -= 1
    return raise_for(status) if i == 0 else raise_for_enqueue(status, stored.at(i - 1))


cdef inline object change_of(const char* row, size_t row_bytes, source):
    """A telha_queue.reports.JobChange; store/change_feed.hpp says what stands where."""
    from uuid import UUID

    from telha_queue.reports import JobChange
    from telha_queue.job import JobState

    cdef const char* value = row + CHANGE_NUMBER_BYTES
    cdef size_t kind_bytes = <uint8_t>value[CHANGE_KIND_AT]
    cdef size_t transition_at = CHANGE_KIND_AT + 1 + kind_bytes
    return JobChange(
        get_be64(row),
        source.scope_of(PyBytes_FromStringAndSize(value + CHANGE_SCOPE_AT, SCOPE_BYTES)),
        UUID(bytes=PyBytes_FromStringAndSize(value + CHANGE_JOB_ID_AT, JOB_ID_BYTES)),
        PyUnicode_DecodeUTF8(value + CHANGE_KIND_AT + 1, kind_bytes, NULL),
        JobState(<uint8_t>value[CHANGE_STATE_AT]),
        get_be64(value),
        PyUnicode_DecodeUTF8(value + transition_at, row_bytes - CHANGE_NUMBER_BYTES - transition_at, NULL),
    )


cdef inline dict nonzero_counts(dict counts):
    return {kind: count for kind, count in counts.items() if count}


cdef inline object finding_of(const Finding* found, list kinds):
    from uuid import UUID

    from telha_queue.reports import Finding as PythonFinding

    scope = job_id = None
    if found.scope.size() > 0:
        scope = PyBytes_FromStringAndSize(found.scope.data(), found.scope.size())
    if found.job_id.size() > 0:
        job_id = UUID(bytes=PyBytes_FromStringAndSize(found.job_id.data(), found.job_id.size()))
    row = PyBytes_FromStringAndSize(found.row.data(), found.row.size())
    return PythonFinding(kinds[<int>found.kind], scope, job_id, row, found.detail.decode())
