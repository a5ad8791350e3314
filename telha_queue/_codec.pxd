"""The part of `_codec` that `_rocks` makes objects of. The types of its fields are in ext/."""

from record.record cimport RecordView, Row


cdef class JobRecord:
    cdef Row _row
    cdef RecordView* _view  # what the row says, taken apart when a field is first read
    cdef object _source  # has load_payload, for one that stands in a row of its own, and scope_of
    cdef object _payload
    cdef object _result
    cdef bint _is_new

    cdef const RecordView* view(self) except NULL
