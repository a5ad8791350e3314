"""Brings a blocked job's stored record up to date by replaying its settlement log (store/settlement_log.hpp)."""

from libc.stdint cimport int64_t
from libcpp.string cimport string

from record.command cimport APPLIED, SETTLE, Command, TransitionEvent, make_command
from record.keys cimport ID_TEXT_BYTES, PENDING, format_job_id, key_state
from record.record cimport RecordView, Row, encode_row, extend_trail, may_be_blocked
from record.transitions cimport settle
from storage.rocksdb cimport Snapshot, WriteBatch
from storage.storage cimport Status
from store.store cimport Store

cdef extern from "store/settlement_log.hpp" namespace "telha" nogil:
    void encode_link(char* out, const char* dependency, const char* dependent) noexcept

    cdef cppclass SettlementLog:
        SettlementLog() noexcept
        Status load(Store* store, const Row& row, const Snapshot* snapshot) noexcept
        Row row() noexcept
        const RecordView* job() noexcept
        size_t size() noexcept
        const char* id_at(size_t i) noexcept
        int64_t time_at(size_t i) noexcept
        bint contains(const char* job_id) noexcept
        bint append(Store* store, const char* job_id, int64_t now_us, WriteBatch* batch) noexcept
        void remaining_ids(string* out) noexcept

    cdef cppclass SettlementLogs:
        SettlementLogs() noexcept
        SettlementLog* of(const char* job_id) noexcept


cdef inline Status apply_settlement_log(Store* store, Row* row) noexcept nogil:
    """Update a row read from `jobs`. Required before a blocked job is returned to a caller or rewritten."""
    if key_state(row.key()) == PENDING and may_be_blocked(row.value()):
        return _load_and_replay(store, row)
    return Status()


cdef inline Status _load_and_replay(Store* store, Row* row) noexcept nogil:
    cdef SettlementLog log
    cdef Status status = log.load(store, row[0], NULL)
    if status.ok():
        row[0] = replay(&log)
    return status


cdef inline Row replay(SettlementLog* log) noexcept nogil:
    """Return the row that rewriting the record for each entry would have produced."""
    cdef char[ID_TEXT_BYTES] finished_id
    cdef Command command = make_command(SETTLE)
    cdef TransitionEvent transition
    cdef RecordView job = log.job()[0]
    cdef string remaining_ids
    cdef string trail
    cdef size_t i
    if log.size() == 0:
        return log.row()
    log.remaining_ids(&remaining_ids)
    command.waits_for.data, command.waits_for.size = remaining_ids.data(), remaining_ids.size()
    command.detail.data, command.detail.size = finished_id, ID_TEXT_BYTES
    for i in range(log.size()):
        if i > 0:
            extend_trail(&job, transition.event, &trail)
        format_job_id(finished_id, log.id_at(i))
        if settle(&job, &command, log.time_at(i), &transition) != APPLIED:
            return log.row()  # the record's state contradicts its key, which the caller detects
    return encode_row(log.row().key(), job, &transition.event)
