"""Declarations of ops/erase.hpp."""

from storage.storage cimport Status
from store.store cimport Store

cdef extern from "ops/erase.hpp" namespace "telha" nogil:
    Status erase_receipts(Store* store, const char* scope, size_t* found) noexcept
    Status rewrite_files(Store* store) noexcept
