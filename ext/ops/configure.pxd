"""Cython declarations for ops/configure.hpp."""

from cache.cache cimport List, MetaRow
from ops.archive cimport Retention
from storage.storage cimport JobSettings, Status
from store.store cimport Store

cdef extern from "ops/configure.hpp" namespace "telha" nogil:
    Status write_settings(Store* store, List[MetaRow]* rows) noexcept
    Status apply_settings(Store* store, Retention* retention, const JobSettings& settings) noexcept
