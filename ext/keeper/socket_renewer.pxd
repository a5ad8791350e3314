"""Cython declarations for both ends of lease renewal over a socket."""

from libc.stdint cimport int64_t
from libcpp.string cimport string
from libcpp.vector cimport vector

from keeper.keeper cimport Renewer
from record.record cimport Bytes

cdef extern from "keeper/packed_renewals.hpp" namespace "telha" nogil:
    bint answer_renewals(const Renewer& renewer, Bytes request, int64_t now_us, string* reply) noexcept

cdef extern from "keeper/socket_renewer.hpp" namespace "telha" nogil:
    cdef cppclass SocketRenewer:
        SocketRenewer(string name, vector[string] paths, vector[string] command, vector[string] environment) noexcept
        bint is_forked() noexcept
        Renewer callbacks() noexcept
