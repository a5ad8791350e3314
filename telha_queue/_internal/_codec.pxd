"""The C layout of JobRecord, shared with the other extension modules. The field types are declared in ext/."""

from record.record cimport RecordView, Row


cdef class JobRecord:
    cdef Row _row
    cdef RecordView* _view  # points into _row; NULL until the row is first decoded
    cdef object _source  # a RecordSource (see _codec.pyi), or None
    cdef object _payload
    cdef object _result
    cdef bint _is_new

    cdef const RecordView* view(self) except NULL
