"""The feed of changes, called with the GIL released, and what it tells. Needs the GIL."""

from cpython.bytes cimport PyBytes_FromStringAndSize
from cpython.unicode cimport PyUnicode_DecodeUTF8
from libc.stdint cimport uint8_t, uint64_t
from libcpp.string cimport string

from changes cimport changes_span, keep_changes, read_changes
from convert cimport bytes_or_null
from faults cimport raise_for
from keys cimport JOB_ID_BYTES, SCOPE_BYTES, get_be64
from outcome cimport Fault, List
from store cimport CHANGE_JOB_ID_AT, CHANGE_KIND_AT, CHANGE_NUMBER_BYTES, CHANGE_SCOPE_AT, CHANGE_STATE_AT
from store cimport SYNC, Span, Store


cdef inline uint64_t call_keep_changes(Store* store, uint64_t kept) except? 0:
    cdef uint64_t after = 0
    cdef Fault fault
    with nogil:
        fault = keep_changes(store, kept, &after)
    raise_for(&fault)
    return after


cdef inline object call_changes(Store* store, bytes scope, uint64_t after, size_t limit, source):
    """A telha_queue.reports.Changes. What is told is on disk first: else a power cut could free its number."""
    from telha_queue.reports import Changes
    from telha_queue.errors import ChangesLost, ChangesNotKept

    cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
    cdef List[string] rows
    cdef Span span
    cdef uint64_t reached = after
    cdef size_t i
    cdef Fault fault
    with nogil:
        fault = changes_span(store, &span)
    raise_for(&fault)
    if span.kept == 0:
        raise ChangesNotKept()
    if after < span.next and after + 1 < span.end:
        with nogil:
            if store.settings.durability != SYNC:
                fault = store.flush()
            if fault.ok():
                fault = read_changes(store, c_scope, span.end, limit, &reached, &span.oldest, &rows)
        raise_for(&fault)
    if after >= span.next or after + 1 < span.oldest:
        raise ChangesLost(after, oldest=span.oldest - 1)
    told = [_change_of(rows.at(i).data(), rows.at(i).size(), source) for i in range(rows.size())]
    return Changes(told, reached, max(span.end, reached + 1) - 1 - reached)


cdef inline object _change_of(const char* row, size_t row_bytes, source):
    """A telha_queue.reports.JobChange; feed.hpp says what stands where."""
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
