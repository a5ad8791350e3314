"""Job dependencies: the link rows on disk, and blocking of new and retried jobs.

A link row remains after the dependency finishes, so that the graph can still be shown. It is deleted with the
dependent.
"""

from libc.stdint cimport int64_t
from libc.string cimport memcmp
from libcpp.string cimport string

from cache.cache cimport List, Outcome, PendingChanges, append_bytes, assign_bytes
from ops.new_job cimport NewJobView, batch_index_of, is_batch_reference
from ops.unique cimport retry_with_unique_key
from record.command cimport SETTLE, Command
from record.keys cimport (
    COMPLETED, DEAD, ID_TEXT_BYTES, JOB_ID_BYTES, KEY_BYTES, PENDING, encode_key, format_job_id, key_state,
)
from record.record cimport Bytes, RecordView, Row, equal, is_nil, nil, row_of, text
from record.transitions cimport POLICY_CANCEL, POLICY_PROCEED, set_has_dependents, set_waits_for
from storage.rocksdb cimport Slice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, LINKS, Status, status_of
from store.apply cimport apply_decoded, put_without_event
from store.lookup cimport find_key, find_locked, find_row, get_in_any_state
from store.settlement_log cimport encode_link
from store.store cimport CallGuard, Cursor, IdSet, Store, decode_row

cdef enum:
    DEPENDENT_AT = 1 + 16
    LINK_BYTES = DEPENDENT_AT + 16
    # A lookup without the job's lock can miss a job that changes state concurrently, so it is retried.
    MAX_LOOKUP_ATTEMPTS = 4


cdef inline void put_links(
    Store* store, WriteBatch* batch, const string& depends_on, const char* job_id
) noexcept nogil:
    """Stage a link row for each dependency of a new job."""
    cdef char[LINK_BYTES] link
    cdef size_t i
    for i in range(depends_on.size() // JOB_ID_BYTES):
        encode_link(link, depends_on.data() + i * JOB_ID_BYTES, job_id)
        batch.Put(store.database.family(LINKS), Slice(link, LINK_BYTES), Slice())


cdef inline void delete_links(Store* store, WriteBatch* batch, const RecordView* job) noexcept nogil:
    """Stage the deletion of a purged job's links to its dependencies."""
    cdef char[LINK_BYTES] link
    cdef size_t i
    for i in range(job.depends_on.size // JOB_ID_BYTES):
        encode_link(link, job.depends_on.data + i * JOB_ID_BYTES, job.job_id.data)
        batch.Delete(store.database.family(LINKS), Slice(link, LINK_BYTES))


cdef inline size_t offset_of_id(const char* job_id, const Bytes& ids) noexcept nogil:
    """Return the byte offset of `job_id` in the concatenated `ids`, or `ids.size` if it is absent."""
    cdef size_t offset = 0
    while offset < ids.size and memcmp(ids.data + offset, job_id, JOB_ID_BYTES) != 0:
        offset += JOB_ID_BYTES
    return offset


cdef inline Status read_dependents(
    Store* store, const char* job_id, const char* after, size_t limit, List[string]* out
) noexcept nogil:
    """Append up to `limit` ids of a job's dependents, in id order, starting after `after` (NULL: at the first)."""
    cdef Cursor links
    cdef char[LINK_BYTES] start
    encode_link(start, job_id, job_id if after == NULL else after)
    links.set_source(LINKS, NULL)
    links.open_at(store, start, DEPENDENT_AT, start, DEPENDENT_AT if after == NULL else LINK_BYTES)
    while links.valid() and out.size() < limit:
        if links.key().size() == LINK_BYTES:  # malformed keys are left to fsck
            if after == NULL or memcmp(links.key().data() + DEPENDENT_AT, after, JOB_ID_BYTES) != 0:
                assign_bytes(out.add(), links.key().data() + DEPENDENT_AT, JOB_ID_BYTES)
        links.next()
    return links.status()


cdef inline Status find_without_lock(Store* store, const char* job_id, Row* out) noexcept nogil:
    """Read a job without waiting for its lock, so the caller may hold other job locks.

    Returns CODE_NOT_FOUND if the job does not exist. If every attempt races with an update, returns OK with a null
    `out`: the job's state is unknown.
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


cdef inline Status is_awaited(Store* store, const char* job_id, bint counts_guards, bint* out) noexcept nogil:
    """Set `out` if any pending job is blocked on this job or, with `counts_guards`, if it has an incomplete guard."""
    cdef List[string] dependents
    cdef Row row
    cdef RecordView job
    cdef size_t i = 0
    cdef bint is_blocked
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
            out[0] = True  # state unknown: it may be a blocked job that is changing priority
        elif status.ok() and key_state(row.key()) != COMPLETED:
            if decode_row(row.key(), row.value(), &job).ok():
                is_blocked = job.state == PENDING and offset_of_id(job_id, job.waits_for) < job.waits_for.size
                out[0] = is_blocked or (counts_guards and equal(job.kind, text(b"telha.guard")))
        i += 1
    return status


cdef inline Status _read_next_page(Store* store, const char* job_id, List[string]* dependents) noexcept nogil:
    """Replace `dependents` with the next page."""
    cdef string last
    if dependents.size() > 0:
        last = dependents.at(dependents.size() - 1)[0]
    dependents.clear()
    return read_dependents(store, job_id, last.data() if last.size() > 0 else <const char*>NULL, 1000, dependents)


cdef inline Status list_dependents(
    Store* store, const char* scope, const char* job_id, const char* after, size_t limit, List[Outcome]* out
) noexcept nogil:
    """Append the rows of up to `limit` dependents of a job, in id order, starting after `after`."""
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
                status = Status()  # purged concurrently
    return status


# Blocking new and retried jobs.
#
# An enqueue locks the new job's dependencies, so each one has either finished or is flagged `has_dependents` before it
# can finish. A retry does not lock them. If one finishes concurrently, ops/release_dependents.pxd waits for the retried
# job's lock and releases the job afterwards.


# The resolved dependencies of a new job.
cdef struct Dependencies:
    string depends_on  # concatenated ids
    string waits_for  # the subset that blocks the job
    List[Row] blockers  # the rows of `waits_for`, including staged changes


cdef inline bint blocks_dependents(int state, int64_t policy) noexcept nogil:
    """Whether a dependency in `state` blocks a dependent that has this policy."""
    return state != COMPLETED and not (state == DEAD and policy == POLICY_PROCEED)


cdef inline Bytes id_list_of(const string& buffer) noexcept nogil:
    """View concatenated ids as a record field, in which an empty list is nil."""
    cdef Bytes ids = nil()
    if buffer.size() > 0:
        ids.data, ids.size = buffer.data(), buffer.size()
    return ids


cdef inline Status find_dependencies(
    Store* store, const char* scope, const NewJobView* job, List[Outcome]* outcomes, PendingChanges* pending,
    Dependencies* out
) noexcept nogil:
    """Resolve a new job's dependencies and find those that block it. Requires their locks.

    The last item of `outcomes` belongs to the new job. If a dependency does not exist in the scope, returns
    CODE_NOT_FOUND and gives that item a placeholder row with the missing id.
    """
    cdef IdSet seen_ids
    cdef char[KEY_BYTES] placeholder_key
    cdef const char* job_id
    cdef Row row
    cdef RecordView dependency
    cdef size_t i
    cdef Status status
    for i in range(job.depends_on.size // JOB_ID_BYTES):
        job_id = job.depends_on.data + i * JOB_ID_BYTES
        if not is_batch_reference(job_id):
            status = find_locked(store, scope, job_id, NULL, PENDING, &row)
        elif batch_index_of(job_id) + 1 < outcomes.size():
            row = outcomes.at(batch_index_of(job_id)).row
        else:
            status = status_of(CODE_NOT_FOUND)
        if status.code == CODE_NOT_FOUND:
            encode_key(placeholder_key, scope, PENDING, 0, 0, job_id)
            outcomes.at(outcomes.size() - 1).row = row_of(placeholder_key, nil())
        if not status.ok():
            return status
        row = pending.latest(row)
        if not seen_ids.add(row.job_id()):
            continue
        append_bytes(&out.depends_on, row.job_id(), JOB_ID_BYTES)
        if blocks_dependents(key_state(row.key()), job.dependency_policy):
            status = decode_row(row.key(), row.value(), &dependency)
            if not status.ok():
                return status
            append_bytes(&out.waits_for, row.job_id(), JOB_ID_BYTES)
            out.blockers.add()[0] = row
    return status


cdef inline void fill_constraints(
    const NewJobView* job, const Dependencies* dependencies, RecordView* record
) noexcept nogil:
    """Set the unique key and dependency fields of a new job's record."""
    if not is_nil(job.unique_key):
        record.unique_key = job.unique_key
        record.unique_until = job.unique_until
    if dependencies.depends_on.size() > 0:
        record.depends_on = id_list_of(dependencies.depends_on)
        record.dependency_policy = job.dependency_policy
        set_waits_for(record, id_list_of(dependencies.waits_for), job.not_before)


cdef inline void link_dependencies(
    Store* store, Dependencies* dependencies, int64_t now_us, WriteBatch* batch, PendingChanges* pending,
    Outcome* outcome
) noexcept nogil:
    """Stage a new job's link rows and set `has_dependents` on the jobs that block it.

    Under POLICY_CANCEL, a dependency that is already dead cancels the new job immediately.
    """
    cdef Outcome side_effect
    cdef Row dead_row
    cdef RecordView job
    cdef size_t i
    put_links(store, batch, dependencies.depends_on, outcome.row.job_id())
    for i in range(dependencies.blockers.size()):
        if dead_row.is_null() and key_state(dependencies.blockers.at(i).key()) == DEAD:
            dead_row = dependencies.blockers.at(i)[0]
        decode_row(dependencies.blockers.at(i).key(), dependencies.blockers.at(i).value(), &job)
        if job.has_dependents < 0:
            set_has_dependents(&job)
            put_without_event(store, dependencies.blockers.at(i)[0], &job, batch, &side_effect)
            pending.side_effects.add()[0] = side_effect
    if dead_row.is_null():
        return
    decode_row(outcome.row.key(), outcome.row.value(), &job)
    if (
        job.dependency_policy == POLICY_CANCEL
        and resolve_dependency(store, outcome.row, &job, dead_row, now_us, batch, &side_effect).ok()
    ):
        outcome.row, outcome.due_us = side_effect.row, side_effect.due_us
        pending.side_effects.add()[0] = side_effect


cdef inline Status resolve_dependency(
    Store* store, const Row& row, const RecordView* job, const Row& finished_row, int64_t now_us, WriteBatch* batch,
    Outcome* outcome
) noexcept nogil:
    """Update a dependent after its dependency `finished_row` has finished.

    Returns CODE_INVALID_TRANSITION if the job is not blocked on that dependency, or stays blocked on it.
    """
    cdef char[ID_TEXT_BYTES] finished_id
    cdef Command command
    cdef string remaining_ids
    cdef size_t offset = offset_of_id(finished_row.job_id(), job.waits_for)
    if offset < job.waits_for.size:
        assign_bytes(&remaining_ids, job.waits_for.data, offset)
        append_bytes(
            &remaining_ids, job.waits_for.data + offset + JOB_ID_BYTES, job.waits_for.size - offset - JOB_ID_BYTES
        )
    format_job_id(finished_id, finished_row.job_id())
    command.operation = SETTLE
    command.detail.data, command.detail.size = finished_id, ID_TEXT_BYTES
    command.waits_for = id_list_of(remaining_ids)
    command.is_dead = key_state(finished_row.key()) == DEAD
    return apply_decoded(store, row, job, &command, now_us, batch, outcome)


cdef inline Status retry_job(
    Store* store, const Row& row, const Command* command, int64_t now_us, WriteBatch* batch, PendingChanges* pending,
    Outcome* outcome
) noexcept nogil:
    """Make a dead job pending again. It stays blocked on the dependencies that still exist and are unsatisfied."""
    cdef Command retry_command = command[0]
    cdef RecordView job
    cdef Row dependency_row
    cdef string waits_for
    cdef const char* job_id
    cdef size_t i
    cdef Status status = decode_row(row.key(), row.value(), &job)
    if not status.ok():
        return status
    for i in range(job.waits_for.size // JOB_ID_BYTES):
        job_id = job.waits_for.data + i * JOB_ID_BYTES
        status = find_without_lock(store, job_id, &dependency_row)
        if (
            status.ok()
            and (dependency_row.is_null() or blocks_dependents(key_state(dependency_row.key()), job.dependency_policy))
        ):
            append_bytes(&waits_for, job_id, JOB_ID_BYTES)
        elif not status.ok() and status.code != CODE_NOT_FOUND:
            return status
    retry_command.waits_for = id_list_of(waits_for)
    return retry_with_unique_key(store, row, &retry_command, now_us, batch, pending, outcome)
