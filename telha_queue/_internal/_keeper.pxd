"""The C layout of Renewer, which `_rocks` creates. The field types are declared in ext/."""

from keeper.keeper cimport Renewer as CoreRenewer


cdef class Renewer:
    cdef CoreRenewer core
    cdef object owner  # keeps alive the object that `core` points to
