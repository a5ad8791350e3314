"""From what the core found to the result types of telha_queue/engines/interface.py. Needs the GIL."""

from cpython.bytes cimport PyBytes_FromStringAndSize
from cpython.unicode cimport PyUnicode_DecodeUTF8

from counts cimport KindCount, Numbers
from faults cimport error_of, raise_for
from keys cimport JOB_ID_BYTES
from move cimport Move
from outcome cimport CODE_IDEMPOTENCY_CONFLICT, CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT, Code
from outcome cimport Fault, List, Outcome, ScopeName
from reap cimport Reaped
from retain cimport Retained
from row cimport Row
from telha_queue._codec cimport JobRecord
from telha_queue._facade cimport Token


cdef inline JobRecord record_of(const Row& row, source):
    """The record of a row; `source` is the store that has its payload if that stands aside."""
    cdef JobRecord record = JobRecord.__new__(JobRecord)
    record._row = row
    record._source = source
    return record


cdef inline JobRecord told_record_of(const Outcome* outcome, source):
    """The record of an outcome that is fine, which says whether the call has stored the job."""
    cdef JobRecord record = record_of(outcome.row, source)
    record._is_new = outcome.is_new
    return record


cdef inline list records_of(List[Outcome]* out, source):
    """The records of outcomes that are all fine."""
    cdef size_t i
    return [told_record_of(out.at(i), source) for i in range(out.size())]


cdef inline list outcomes_of(List[Outcome]* out, list tokens, source):
    """One record or error each. `tokens` has who asked for what, or is None."""
    cdef list outcomes = []
    cdef size_t i
    for i in range(out.size()):
        if out.at(i).fault.ok():
            outcomes.append(told_record_of(out.at(i), source))
        else:
            outcomes.append(refusal_of(out.at(i), None if tokens is None else tokens[i]))
    return outcomes


cdef inline object refusal_of_move(Outcome* outcome, const Move* move):
    """The error of a move that was refused."""
    job_id = _holder_of(outcome) or PyBytes_FromStringAndSize(move.job_id, JOB_ID_BYTES)
    return error_of(&outcome.fault, job_id, move.command.lease_generation, None, None, move.command.verb)


cdef inline object refusal_of(Outcome* outcome, Token token):
    """The error of one outcome, with who asked for it if that is known."""
    if token is None:
        return error_of(&outcome.fault, _holder_of(outcome), 0)
    return error_of(&outcome.fault, token.job_id, token.lease_generation)


cdef inline bytes _holder_of(Outcome* outcome):
    """The id of the job that has the key which another one wanted, or that it was to wait for and is not there."""
    cdef Code code = outcome.fault.code
    if code != CODE_IDEMPOTENCY_CONFLICT and code != CODE_UNIQUE_CONFLICT and code != CODE_NOT_FOUND:
        return None
    if outcome.row.is_null():
        return None
    return PyBytes_FromStringAndSize(outcome.row.job_id(), JOB_ID_BYTES)


cdef inline int raise_for_new(Fault* fault, List[Outcome]* out) except -1:
    """Raise the fault of a call that was to store jobs, which ended at the last that `out` has."""
    if not fault.ok() and out.size() > 0 and out.at(out.size() - 1).fault.code == fault.code:
        raise refusal_of(out.at(out.size() - 1), None)
    return raise_for(fault)


cdef inline dict counts_of(Numbers counted):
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


cdef inline list scopes_of(List[ScopeName]* found):
    """The key of each scope and its name, which nobody has checked: None for an empty one."""
    cdef size_t i
    return [
        (
            PyBytes_FromStringAndSize(found.at(i).scope.data(), found.at(i).scope.size()),
            PyBytes_FromStringAndSize(found.at(i).name.data(), found.at(i).name.size()).decode(errors="replace")
            or None,
        )
        for i in range(found.size())
    ]


cdef inline object report_of(const Reaped* counts, const Retained* retained, list dead):
    """A telha_queue.job.ReapReport; `dead` has the records of those that died."""
    from telha_queue.job import DeadJob, ReapReport

    told = tuple([
        DeadJob(job.scope, job.job_id, job.kind, job.attempts, job.reaped_worker_id, job.dead_reason) for job in dead
    ])
    return ReapReport(
        counts.reclaimed, counts.dead, told, counts.corrupt, counts.expired, retained.archived, retained.purged
    )
