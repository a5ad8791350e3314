"""Reads and writes the rows of any column family without interpreting them."""

from libc.stdint cimport uint64_t
from libcpp.string cimport string

from cache.cache cimport List, assign_bytes
from record.record cimport Bytes, equal
from storage.rocksdb cimport WriteBatch
from storage.storage cimport ColumnFamily, Status
from store.store cimport CallGuard, Cursor, Store, bytes_of, slice_of_bytes


cdef struct RawRow:
    ColumnFamily family
    Bytes key
    Bytes value


cdef inline Status put_rows(Store* store, List[RawRow]* rows) noexcept nogil:
    """Write rows in one batch. Bypasses the caches, so the store must not be serving a queue."""
    cdef CallGuard guard
    cdef WriteBatch batch
    cdef RawRow* row
    cdef size_t i
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    for i in range(rows.size()):
        row = rows.at(i)
        batch.Put(store.database.family(row.family), slice_of_bytes(row.key), slice_of_bytes(row.value))
    store.observers.invalidate()
    return store.commit(&batch)


cdef inline Status scan_rows(
    Store* store, ColumnFamily family, Bytes prefix, Bytes after, size_t limit, size_t max_bytes, List[string]* out
) noexcept nogil:
    """Append up to `limit` rows with `prefix`, starting after the key `after`, as alternating keys and values.

    Stops before exceeding `max_bytes`, but always includes the first row.
    """
    cdef CallGuard guard
    cdef Cursor rows
    cdef size_t total_bytes = 0
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    rows.set_source(family, NULL)
    rows.open_at(store, prefix.data, prefix.size, after.data, after.size)
    while out.size() < 2 * limit and rows.valid():
        if not equal(bytes_of(rows.key()), after):
            total_bytes += rows.key().size() + rows.value().size()
            if out.size() > 0 and total_bytes > max_bytes:
                break
            assign_bytes(out.add(), rows.key().data(), rows.key().size())
            assign_bytes(out.add(), rows.value().data(), rows.value().size())
        rows.next()
    return rows.status()


cdef inline Status read_property(Store* store, ColumnFamily family, Bytes name, uint64_t* value) noexcept nogil:
    """Read an integer property of RocksDB. An unknown name leaves `value` unchanged."""
    cdef CallGuard guard
    cdef Status status = guard.enter(store)
    if status.ok():
        store.database.db().GetIntProperty(store.database.family(family), slice_of_bytes(name), value)
    return status
