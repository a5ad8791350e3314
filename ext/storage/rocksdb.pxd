"""Cython declarations for the subset of the RocksDB C++ API that the engine uses.

Everything is noexcept because RocksDB reports errors through Status. Running out of memory inside it is fatal.
"""

from libc.stdint cimport uint64_t
from libcpp.string cimport string

cdef extern from "rocksdb/slice.h" namespace "rocksdb" nogil:
    cdef cppclass Slice:
        Slice() noexcept
        Slice(const char* data, size_t size) noexcept
        const char* data() noexcept
        size_t size() noexcept
        int compare(const Slice& other) noexcept

    cdef cppclass PinnableSlice(Slice):
        PinnableSlice() noexcept
        void Reset() noexcept

cdef extern from "rocksdb/status.h" namespace "rocksdb" nogil:
    cdef cppclass RocksStatus "rocksdb::Status":
        RocksStatus() noexcept
        bint ok() noexcept
        bint IsNotFound() noexcept
        bint IsCorruption() noexcept
        bint IsNoSpace() noexcept
        string ToString() noexcept

    RocksStatus aborted "rocksdb::Status::Aborted"(const char* message) noexcept

cdef extern from "rocksdb/options.h" namespace "rocksdb" nogil:
    cdef cppclass ReadOptions:
        ReadOptions() noexcept
        bint fill_cache
        const Slice* iterate_upper_bound

cdef extern from "rocksdb/iterator.h" namespace "rocksdb" nogil:
    cdef cppclass Iterator:
        bint Valid() noexcept
        void Seek(const Slice& target) noexcept
        void SeekToLast() noexcept
        void Next() noexcept
        void Prev() noexcept
        Slice key() noexcept
        Slice value() noexcept
        RocksStatus status() noexcept

cdef extern from "rocksdb/write_batch.h" namespace "rocksdb" nogil:
    cdef cppclass WriteBatch:
        WriteBatch() noexcept
        RocksStatus Put(ColumnFamilyHandle* family, const Slice& key, const Slice& value) noexcept
        RocksStatus Delete(ColumnFamilyHandle* family, const Slice& key) noexcept
        RocksStatus PutLogData(const Slice& blob) noexcept
        size_t Count() noexcept

cdef extern from "rocksdb/snapshot.h" namespace "rocksdb" nogil:
    cdef cppclass Snapshot:
        pass

cdef extern from "rocksdb/db.h" namespace "rocksdb" nogil:
    cdef cppclass ColumnFamilyHandle:
        pass

    cdef cppclass DB:
        RocksStatus Get(
            const ReadOptions& options, ColumnFamilyHandle* family, const Slice& key, PinnableSlice* value
        ) noexcept
        Iterator* NewIterator(const ReadOptions& options, ColumnFamilyHandle* family) noexcept
        bint GetIntProperty(ColumnFamilyHandle* family, const Slice& property, uint64_t* value) noexcept
