"""Job dependencies: the link rows on disk, and blocking of new and retried jobs.

It stays when the wait is over, so that a graph can be drawn later, and goes with the job that waited.
"""

from libc.stdint cimport int64_t
from libc.string cimport memcmp, memcpy
from libcpp.string cimport string

from cache.cache cimport List, Outcome, PendingChanges, append_bytes, assign_bytes
from ops.new_job cimport NewJobView, batch_index_of, is_batch_reference
from ops.unique cimport retry_with_unique_key
from record.command cimport SETTLE, Command
from record.keys cimport (
    COMPLETED, DEAD, ID_TEXT_BYTES, JOB_ID_BYTES, KEY_BYTES, LEASED, PENDING, encode_key, format_job_id, key_state,
)
from record.record cimport Bytes, RecordView, Row, archived_row_of, encode_row, is_nil, nil, row_of
from record.transitions cimport POLICY_CANCEL, POLICY_PROCEED, set_has_dependents, set_waits_for
from storage.rocksdb cimport Slice, WriteBatch
from storage.storage cimport ARCHIVE, CODE_NOT_FOUND, JOBS, LINKS, Status, status_of
from store.apply cimport apply_decoded
from store.lookup cimport find_key, find_locked, find_row, get_in_any_state
from store.store cimport LINK_PREFIX, CallGuard, Cursor, IdSet, Store, decode_row, slice_of_bytes

cdef enum:
    DEPENDENT_AT = 1 + 16
    LINK_BYTES = DEPENDENT_AT + 16
    # How often a job is looked for that moves from where it was to where it was looked for before.
    MAX_LOOKUP_ATTEMPTS = 4


cdef inline void encode_link(char* out, const char* dependency, const char* dependent) noexcept nogil:
    """Write the key of a link, which has no value."""
    out[0] = LINK_PREFIX
    memcpy(out + 1, dependency, JOB_ID_BYTES)
    memcpy(out + DEPENDENT_AT, dependent, JOB_ID_BYTES)


cdef inline void put_links(
    Store* store, WriteBatch* batch, const string& depends_on, const char* job_id
) noexcept nogil:
    """Add the links of a new job."""
    cdef char[LINK_BYTES] link
    cdef size_t i
    for i in range(depends_on.size() // JOB_ID_BYTES):
        encode_link(link, depends_on.data() + i * JOB_ID_BYTES, job_id)
        batch.Put(store.database.family(LINKS), Slice(link, LINK_BYTES), Slice())


cdef inline void delete_links(Store* store, WriteBatch* batch, const RecordView* job) noexcept nogil:
    """Remove the links of a job that is removed."""
    cdef char[LINK_BYTES] link
    cdef size_t i
    for i in range(job.depends_on.size // JOB_ID_BYTES):
        encode_link(link, job.depends_on.data + i * JOB_ID_BYTES, job.job_id.data)
        batch.Delete(store.database.family(LINKS), Slice(link, LINK_BYTES))


cdef inline size_t offset_of_id(const char* job_id, const Bytes& ids) noexcept nogil:
    """Where an id stands among those in a row; their size when it does not."""
    cdef size_t at = 0
    while at < ids.size and memcmp(ids.data + at, job_id, JOB_ID_BYTES) != 0:
        at += JOB_ID_BYTES
    return at


cdef inline Status read_dependents(
    Store* store, const char* job_id, const char* after, size_t limit, List[string]* out
) noexcept nogil:
    """Add the ids of up to `limit` jobs that depend on one, in order, behind the id `after` or from the first."""
    cdef Cursor links
    cdef char[LINK_BYTES] start
    encode_link(start, job_id, job_id if after == NULL else after)
    links.set_source(LINKS, NULL)
    links.open_at(store, start, DEPENDENT_AT, start, DEPENDENT_AT if after == NULL else LINK_BYTES)
    while links.valid() and out.size() < limit:
        if links.key().size() == LINK_BYTES:  # any other is for a check to find
            if after == NULL or memcmp(links.key().data() + DEPENDENT_AT, after, JOB_ID_BYTES) != 0:
                assign_bytes(out.add(), links.key().data() + DEPENDENT_AT, JOB_ID_BYTES)
        links.next()
    return links.status()


cdef inline Status find_without_lock(Store* store, const char* job_id, Row* out) noexcept nogil:
    """The row of a job that others may be moving, found without waiting for them, so that one may hold a claim.

    CODE_NOT_FOUND if there is no such job. `out` is null if it has moved on each time: it may be anywhere then.
    """
    cdef char[KEY_BYTES] key
    cdef int _
    cdef Status status
    for _ in range(MAX_LOOKUP_ATTEMPTS):
        status = find_key(store, NULL, job_id, key)
        if not status.ok():
            return status
        status = get_in_any_state(store, key, PENDING, out)
        if status.code != CODE_NOT_FOUND:
            return status
    out[0] = Row()
    return Status()


cdef inline Status is_awaited(Store* store, const char* job_id, bint* out) noexcept nogil:
    """Whether a pending job waits for this one."""
    cdef List[string] dependents
    cdef Row row
    cdef RecordView job
    cdef size_t i = 0
    cdef Status status
    out[0] = False
    while status.ok() and not out[0]:
        if i == dependents.size():
            status = _read_next_page(store, job_id, &dependents)
            i = 0
            if dependents.size() == 0:
                break
            continue
        status = find_without_lock(store, dependents.at(i).data(), &row)
        if status.code == CODE_NOT_FOUND:
            status = Status()
        elif status.ok() and row.is_null():
            out[0] = True  # it may be one that waits, and has another priority by now
        elif status.ok() and key_state(row.key()) == PENDING:
            if decode_row(row.key(), row.value(), &job).ok():
                out[0] = offset_of_id(job_id, job.waits_for) < job.waits_for.size
        i += 1
    return status


cdef inline Status _read_next_page(Store* store, const char* job_id, List[string]* dependents) noexcept nogil:
    """Read the next page of dependents in place of this one."""
    cdef string last
    if dependents.size() > 0:
        last = dependents.at(dependents.size() - 1)[0]
    dependents.clear()
    return read_dependents(store, job_id, last.data() if last.size() > 0 else <const char*>NULL, 1000, dependents)


cdef inline Status list_dependents(
    Store* store, const char* scope, const char* job_id, const char* after, size_t limit, List[Outcome]* out
) noexcept nogil:
    """Add the rows of up to `limit` jobs that depend on one, in the order of their ids, behind the id `after`."""
    cdef CallGuard guard
    cdef List[string] dependents
    cdef Row row
    cdef size_t i
    cdef Status status = guard.enter(store)
    if status.ok():
        status = find_row(store, scope, job_id, &row)
    if status.ok():
        status = read_dependents(store, job_id, after, limit, &dependents)
    for i in range(dependents.size()):
        if status.ok():
            status = find_row(store, NULL, dependents.at(i).data(), &row)
            if status.ok():
                out.add().row = row
            elif status.code == CODE_NOT_FOUND:
                status = Status()  # it was removed meanwhile
    return status


# Jobs that wait for others: new ones and retried ones, by how those others stand.
#
# Whoever stores a job holds the claims of those that it depends on, so each of them is told to tell it of its end, or
# has ended. Whoever retries one holds no claim but its own: an end that is not yet seen here is told afterwards,
# because ops/release_dependents.pxd waits for that claim.


# What a new job depends on.
cdef struct Dependencies:
    string depends_on  # ids in a row, here and below
    string waits_for
    List[Row] awaited  # the rows of the latter, as the call leaves them so far


cdef inline bint blocks_dependents(int state, int64_t policy) noexcept nogil:
    """Whether a job in that state keeps those waiting that depend on it."""
    return state != COMPLETED and not (state == DEAD and policy == POLICY_PROCEED)


cdef inline Bytes id_list_of(const string& row) noexcept nogil:
    """Ids in a row as a record has them: none are nil."""
    cdef Bytes ids = nil()
    if row.size() > 0:
        ids.data, ids.size = row.data(), row.size()
    return ids


cdef inline Status find_dependencies(
    Store* store, const char* scope, const NewJobView* job, List[Outcome]* earlier, PendingChanges* pending,
    Dependencies* out
) noexcept nogil:
    """What a new job depends on, and what of that it has to wait for. The claims of those jobs are held.

    CODE_NOT_FOUND when there is no such job in its scope; the last of `earlier`, its own outcome, then has that id.
    """
    cdef IdSet known
    cdef char[KEY_BYTES] nowhere
    cdef const char* job_id
    cdef Row row
    cdef RecordView dependency
    cdef size_t i
    cdef Status status
    for i in range(job.depends_on.size // JOB_ID_BYTES):
        job_id = job.depends_on.data + i * JOB_ID_BYTES
        if not is_batch_reference(job_id):
            status = find_locked(store, scope, job_id, NULL, PENDING, &row)
        elif batch_index_of(job_id) + 1 < earlier.size():
            row = earlier.at(batch_index_of(job_id)).row
        else:
            status = status_of(CODE_NOT_FOUND)
        if status.code == CODE_NOT_FOUND:
            encode_key(nowhere, scope, PENDING, 0, 0, job_id)
            earlier.at(earlier.size() - 1).row = row_of(nowhere, nil())
        if not status.ok():
            return status
        row = pending.latest(row)
        if not known.add(row.job_id()):
            continue
        append_bytes(&out.depends_on, row.job_id(), JOB_ID_BYTES)
        if blocks_dependents(key_state(row.key()), job.dependency_policy):
            status = decode_row(row.key(), row.value(), &dependency)
            if not status.ok():
                return status
            append_bytes(&out.waits_for, row.job_id(), JOB_ID_BYTES)
            out.awaited.add()[0] = row
    return status


cdef inline void fill_constraints(const NewJobView* job, const Dependencies* ties, RecordView* record) noexcept nogil:
    """Fill in what the record of a new job says of others."""
    if not is_nil(job.unique_key):
        record.unique_key = job.unique_key
        record.unique_until = job.unique_until
    if ties.depends_on.size() > 0:
        record.depends_on = id_list_of(ties.depends_on)
        record.dependency_policy = job.dependency_policy
        set_waits_for(record, id_list_of(ties.waits_for), job.not_before)


cdef inline void link_dependencies(
    Store* store, Dependencies* ties, int64_t now_us, WriteBatch* batch, PendingChanges* pending, Outcome* outcome
) noexcept nogil:
    """Have a new job told by those that it waits for. If one of them is dead, it is told at once."""
    cdef Outcome changed
    cdef Row dead
    cdef RecordView job
    cdef size_t i
    put_links(store, batch, ties.depends_on, outcome.row.job_id())
    for i in range(ties.awaited.size()):
        if dead.is_null() and key_state(ties.awaited.at(i).key()) == DEAD:
            dead = ties.awaited.at(i)[0]
        decode_row(ties.awaited.at(i).key(), ties.awaited.at(i).value(), &job)
        if job.has_dependents < 0:
            set_has_dependents(&job)
            put_without_event(store, ties.awaited.at(i)[0], &job, batch, &changed)
            pending.side_effects.add()[0] = changed
    if dead.is_null():
        return
    decode_row(outcome.row.key(), outcome.row.value(), &job)
    if (
        job.dependency_policy == POLICY_CANCEL
        and resolve_dependency(store, outcome.row, &job, dead, now_us, batch, &changed).ok()
    ):
        outcome.row, outcome.due_us = changed.row, changed.due_us
        pending.side_effects.add()[0] = changed


cdef inline void put_without_event(
    Store* store, const Row& row, const RecordView* job, WriteBatch* batch, Outcome* changed
) noexcept nogil:
    """Write a job of which others have something noted. Nothing has happened to it, so nobody is told of a change."""
    changed.row = encode_row(row.key(), job[0], NULL)
    if row.is_archived():
        changed.row = archived_row_of(changed.row.key(), changed.row.value())
    changed.due_us = job.lease_deadline if job.state == LEASED else job.not_before
    changed.is_written = True
    batch.PutLogData(Slice(b"amended", 7))
    batch.Put(
        store.database.family(ARCHIVE if row.is_archived() else JOBS),
        Slice(changed.row.key(), KEY_BYTES),
        slice_of_bytes(changed.row.value()),
    )


cdef inline Status resolve_dependency(
    Store* store, const Row& row, const RecordView* job, const Row& ended, int64_t now_us, WriteBatch* batch, Outcome*
    moved
) noexcept nogil:
    """Tell a job of one that has ended. CODE_INVALID_TRANSITION if it does not wait for that, or goes on to wait."""
    cdef char[ID_TEXT_BYTES] ended_id
    cdef Command command
    cdef string left
    cdef size_t at = offset_of_id(ended.job_id(), job.waits_for)
    if at < job.waits_for.size:
        assign_bytes(&left, job.waits_for.data, at)
        append_bytes(&left, job.waits_for.data + at + JOB_ID_BYTES, job.waits_for.size - at - JOB_ID_BYTES)
    format_job_id(ended_id, ended.job_id())
    command.operation = SETTLE
    command.detail.data, command.detail.size = ended_id, ID_TEXT_BYTES
    command.waits_for = id_list_of(left)
    command.is_dead = key_state(ended.key()) == DEAD
    return apply_decoded(store, row, job, &command, now_us, batch, moved)


cdef inline Status retry_job(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, PendingChanges* pending,
    Outcome* moved
) noexcept nogil:
    """Make a dead job pending again. What it waited for holds it again, unless that has ended well meanwhile."""
    cdef Command retried = command[0]
    cdef RecordView job
    cdef Row other
    cdef string waits_for
    cdef const char* job_id
    cdef size_t i
    cdef Status status = decode_row(row.key(), row.value(), &job)
    if not status.ok():
        return status
    for i in range(job.waits_for.size // JOB_ID_BYTES):
        job_id = job.waits_for.data + i * JOB_ID_BYTES
        status = find_without_lock(store, job_id, &other)
        if status.ok() and (other.is_null() or blocks_dependents(key_state(other.key()), job.dependency_policy)):
            append_bytes(&waits_for, job_id, JOB_ID_BYTES)
        elif not status.ok() and status.code != CODE_NOT_FOUND:
            return status
    retried.waits_for = id_list_of(waits_for)
    return retry_with_unique_key(store, row, &retried, now_us, batch, pending, moved)
