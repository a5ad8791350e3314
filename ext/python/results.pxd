"""Converts the core's results to the return types of telha_queue/engines/interface.py. Requires the GIL."""

from cpython.bytes cimport PyBytes_FromStringAndSize
from cpython.unicode cimport PyUnicode_DecodeUTF8
from libc.stdint cimport uint8_t

from cache.cache cimport Bounds, KindCount, List, MetaRow, Outcome, StateCounts
from fsck.audit cimport Finding
from ops.archive cimport RetentionCounts
from ops.limit_reports cimport LimitBlock, UsedKey
from ops.reaper cimport ReapCounts
from ops.update cimport JobUpdate
from python.errors cimport error_of, raise_for
from record.keys cimport JOB_ID_BYTES, SCOPE_BYTES, get_be64
from record.record cimport Row
from storage.storage cimport CODE_IDEMPOTENCY_CONFLICT, CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT, Status, StatusCode
from store.store cimport (
    CHANGE_JOB_ID_AT, CHANGE_KIND_AT, CHANGE_NUMBER_BYTES, CHANGE_SCOPE_AT, CHANGE_STATE_AT, check_reads,
)
from telha_queue._internal._codec cimport JobRecord


cdef inline JobRecord record_of(const Row& row, source):
    """Wrap a row in a JobRecord. `source` is the store from which it loads a separately stored payload or result."""
    cdef JobRecord record = JobRecord.__new__(JobRecord)
    record._row = row
    record._source = source
    return record


cdef inline JobRecord record_of_outcome(const Outcome* outcome, source):
    """Return the record of a successful outcome, including its `is_new` flag."""
    cdef JobRecord record = record_of(outcome.row, source)
    record._is_new = outcome.is_new
    return record


cdef inline list records_of(List[Outcome]* out, source):
    """Return one record per outcome. All outcomes must be successful."""
    cdef size_t i
    return [record_of_outcome(out.at(i), source) for i in range(out.size())]


cdef inline list outcomes_of(List[Outcome]* out, const JobUpdate* updates, source):
    """Return one record or exception per outcome. `updates` has the update of each outcome, or is NULL."""
    cdef list outcomes = []
    cdef size_t i
    for i in range(out.size()):
        if out.at(i).status.ok():
            outcomes.append(record_of_outcome(out.at(i), source))
        elif updates == NULL:
            outcomes.append(rejection_of(out.at(i), NULL))
        else:
            outcomes.append(rejection_of(out.at(i), updates + i))
    return outcomes


cdef inline tuple finish_result_of(List[Outcome]* out, List[JobUpdate]* updates, source):
    """Return the outcomes of the updates, and the leased jobs that follow them in `out`."""
    cdef size_t i
    leased = [record_of(out.at(i).row, source) for i in range(updates.size(), out.size())]
    out.resize(updates.size())
    return outcomes_of(out, updates.data(), source), leased


cdef inline object rejection_of_update(Outcome* outcome, const JobUpdate* update):
    """Return the exception for a rejected update."""
    job_id = _related_job_id(outcome) or PyBytes_FromStringAndSize(update.job_id, JOB_ID_BYTES)
    return error_of(&outcome.status, job_id, update.command.lease_generation, None, None, update.command.operation)


cdef inline object rejection_of(Outcome* outcome, const JobUpdate* update):
    """Return the exception for a rejected outcome. `update`, if not NULL, supplies the job id and generation."""
    if update == NULL:
        return error_of(&outcome.status, _related_job_id(outcome), 0)
    return error_of(&outcome.status, update.job_id[:JOB_ID_BYTES], update.command.lease_generation)


cdef inline bytes _related_job_id(Outcome* outcome):
    """Return the id of the job that holds a conflicting key, or of a missing dependency; otherwise None."""
    cdef StatusCode code = outcome.status.code
    if code != CODE_IDEMPOTENCY_CONFLICT and code != CODE_UNIQUE_CONFLICT and code != CODE_NOT_FOUND:
        return None
    if outcome.row.is_null():
        return None
    return PyBytes_FromStringAndSize(outcome.row.job_id(), JOB_ID_BYTES)


cdef inline int raise_for_enqueue(Status* status, List[Outcome]* out) except -1:
    """Raise if an enqueue failed. If one job caused the failure, its outcome is the last in `out`."""
    check_reads(status)
    if not status.ok() and out.size() > 0 and out.at(out.size() - 1).status.code == status.code:
        raise rejection_of(out.at(out.size() - 1), NULL)
    return raise_for(status)


cdef inline dict counts_of(StateCounts counts):
    """Return {JobState: number of jobs}."""
    from telha_queue.job import JobState

    return {state: counts[<size_t><int>state] for state in JobState}


cdef inline dict kind_counts_of(List[KindCount]* counts):
    """Return {kind: {JobState: number of jobs}}. Rows that do not decode are counted under the kind ""."""
    cdef size_t i
    return {
        PyUnicode_DecodeUTF8(counts.at(i).kind.data(), counts.at(i).kind.size(), NULL): counts_of(counts.at(i).jobs)
        for i in range(counts.size())
    }


cdef inline list scopes_of(List[MetaRow]* rows):
    """Return a (key, name) pair per scope. Names are not validated, and an empty name becomes None."""
    cdef size_t i
    return [
        (
            PyBytes_FromStringAndSize(rows.at(i).key.data(), rows.at(i).key.size()),
            PyBytes_FromStringAndSize(rows.at(i).value.data(), rows.at(i).value.size()).decode(errors="replace")
            or None,
        )
        for i in range(rows.size())
    ]


cdef inline object reap_report_of(const ReapCounts* counts, const RetentionCounts* retention, list dead):
    """Build a ReapReport. `dead` lists the records of the jobs that the reaper dead-lettered."""
    from telha_queue.job import DeadJob, ReapReport

    dead_jobs = tuple([
        DeadJob(job.scope, job.job_id, job.kind, job.attempts, job.reaped_worker_id, job.dead_reason) for job in dead
    ])
    return ReapReport(
        counts.reclaimed, counts.dead, dead_jobs, counts.corrupt, counts.expired, retention.archived, retention.purged
    )


cdef inline int raise_for_transaction(Status* status, List[List[Outcome]]* groups) except -1:
    """Raise if a transaction failed. If a new job caused the failure, its outcome is in the last non-empty group."""
    cdef size_t i = groups.size()
    while i > 0 and groups.at(i - 1).size() == 0:
        i -= 1
    return raise_for(status) if i == 0 else raise_for_enqueue(status, groups.at(i - 1))


cdef inline object change_of(const char* row, size_t row_bytes, source):
    """Decode a change feed row into a JobChange. store/change_feed.hpp describes the layout."""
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


cdef inline object finding_of(const Finding* finding, list kinds):
    from uuid import UUID

    from telha_queue.reports import Finding as PythonFinding

    scope = job_id = None
    if finding.scope.size() > 0:
        scope = PyBytes_FromStringAndSize(finding.scope.data(), finding.scope.size())
    if finding.job_id.size() > 0:
        job_id = UUID(bytes=PyBytes_FromStringAndSize(finding.job_id.data(), finding.job_id.size()))
    row = PyBytes_FromStringAndSize(finding.row.data(), finding.row.size())
    return PythonFinding(kinds[<int>finding.kind], scope, job_id, row, finding.detail.decode())


cdef inline tuple usage_of(str limit, UsedKey* key):
    """Return an item of `Engine.limit_usage`."""
    from telha_queue.engines.interface import OverrideSpec

    cdef bytes scope = key.scope.data()[:key.scope.size()]
    cdef Bounds* own = &key.override
    parts = scope or None, key.name.decode("utf-8", "replace") or None
    override = None
    if key.has_override:
        numbers = own.running, own.rate_count, own.rate_us, own.cost_count, own.cost_us, own.waiting
        override = OverrideSpec(limit, *parts, *[None if number < 0 else number for number in numbers])
    cooldown_until = None if key.cooldown_until_us < 0 else <object>key.cooldown_until_us
    return *parts, key.running, key.starts, key.cost, key.waiting, key.oversized, cooldown_until, override


cdef inline tuple block_of(LimitBlock* block):
    """Return an item of `Engine.blocking_limits`."""
    cdef bytes holder = block.holder.data()[:block.holder.size()]
    cdef object until_us = block.until_us
    return block.limit.decode("utf-8"), block.rule.decode("utf-8"), None if until_us < 0 else until_us, holder or None
