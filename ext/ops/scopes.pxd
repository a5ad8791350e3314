"""Lists scopes and stores their names, in one metadata row per named scope. See docs/internals/format.md."""

from libc.string cimport memcpy
from libcpp.memory cimport unique_ptr
from libcpp.string cimport string

from cache.cache cimport List, MetaRow, assign_bytes, sort_unique
from ops.limits cimport SchedulerChange
from record.keys cimport SCOPE_BYTES
from record.record cimport Bytes, equal
from storage.rocksdb cimport PinnableSlice, Slice, WriteBatch
from storage.storage cimport ARCHIVE, CODE_NOT_FOUND, JOBS, META, Status
from store.lease_order cimport list_scopes
from store.lookup cimport get_value
from store.store cimport CallGuard, Cursor, Store, bytes_of, slice_of_bytes

cdef enum:
    NAME_AT = 6
    NAME_KEY_BYTES = NAME_AT + SCOPE_BYTES


cdef inline Status put_scope_name(Store* store, const char* scope, Bytes name) noexcept nogil:
    """Store the name of a scope, unless the same name is already stored."""
    cdef CallGuard guard
    cdef PinnableSlice stored
    cdef WriteBatch batch
    cdef Bytes stored_name
    cdef Status status
    store.reopen_if_failed()
    status = guard.enter(store)
    if status.ok():
        status = _get_name(store, scope, &stored)
        stored_name.data = stored.data()
        stored_name.size = stored.size()
        if status.code == CODE_NOT_FOUND or (status.ok() and not equal(stored_name, name)):
            _put_name(store, scope, name, &batch)
            status = store.commit(&batch)
    return status


cdef inline Status find_scopes(Store* store, List[MetaRow]* out) noexcept nogil:
    """Append the scopes that have live or archived jobs, in key order, each with its stored name (empty if none)."""
    cdef CallGuard guard
    cdef List[string] scopes
    cdef PinnableSlice name
    cdef size_t i
    cdef Status status = guard.enter(store)
    if status.ok():
        status = list_scopes(store, JOBS, &scopes)
    if status.ok():
        status = list_scopes(store, ARCHIVE, &scopes)
        sort_unique(&scopes)
    for i in range(scopes.size()):
        if not status.ok():
            break
        name.Reset()
        status = _get_name(store, scopes.at(i).data(), &name)
        if status.code == CODE_NOT_FOUND:
            status = Status()
            name.Reset()
        out.add().key = scopes.at(i)[0]
        assign_bytes(&out.at(i).value, name.data(), name.size())
    return status


cdef inline Status list_meta_rows(
    Store* store, Bytes prefix, Bytes after, size_t limit, List[MetaRow]* out
) noexcept nogil:
    """Append up to `limit` raw metadata rows (scope names or pauses) with `prefix`, starting after the key `after`."""
    cdef CallGuard guard
    cdef Cursor rows
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    rows.set_source(META, NULL)
    rows.open_at(store, prefix.data, prefix.size, after.data, after.size)
    while out.size() < limit and rows.valid():
        if not equal(bytes_of(rows.key()), after):
            assign_bytes(&out.add().key, rows.key().data(), rows.key().size())
            assign_bytes(&out.at(out.size() - 1).value, rows.value().data(), rows.value().size())
        rows.next()
    return rows.status()


cdef inline Status delete_meta_row(Store* store, Bytes key, Bytes expected) noexcept nogil:
    """Delete a metadata row if its value is still `expected`."""
    cdef CallGuard guard
    cdef unique_ptr[SchedulerChange] exclusion
    cdef PinnableSlice stored
    cdef WriteBatch batch
    cdef Status status = guard.enter(store)
    if status.ok():
        exclusion.reset(new SchedulerChange(store))  # a limit or weight that is being set must not be deleted
        status = get_value(store, META, slice_of_bytes(key), &stored)
    if status.ok() and equal(bytes_of(stored), expected):
        batch.Delete(store.database.family(META), slice_of_bytes(key))
        status = store.commit(&batch)
    return Status() if status.code == CODE_NOT_FOUND else status


cdef inline Status _get_name(Store* store, const char* scope, PinnableSlice* out) noexcept nogil:
    cdef char[NAME_KEY_BYTES] key
    _encode_name_key(key, scope)
    return get_value(store, META, Slice(key, NAME_KEY_BYTES), out)


cdef inline void _put_name(Store* store, const char* scope, Bytes name, WriteBatch* batch) noexcept nogil:
    cdef char[NAME_KEY_BYTES] key
    _encode_name_key(key, scope)
    batch.Put(store.database.family(META), Slice(key, NAME_KEY_BYTES), Slice(name.data, name.size))


cdef inline void _encode_name_key(char* out, const char* scope) noexcept nogil:
    memcpy(out, b"scope:", NAME_AT)
    memcpy(out + NAME_AT, scope, SCOPE_BYTES)
