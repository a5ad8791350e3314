"""Transactions, the enqueues and bulk updates built on them, and reads of application data.

What an enqueue may have to wait for are the jobs that have its idempotency keys, those that hold its unique keys, and
those that its jobs depend on; a retry, the one that holds the unique key of its job by now. So the keys are claimed
first, then all jobs at once, those included: whoever holds the claim of a job waits for no other.
"""

from libc.stdint cimport int64_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport (
    LOCK_NONE, LOCK_OTHER, JobId, List, MutexLock, Outcome, PendingChanges, assign_bytes, lock_id_of,
)
from ops.enqueue cimport stage_new_jobs
from ops.new_job cimport NewJobView, collect_dependencies, collect_idempotency_rows, collect_unique_rows
from ops.unique cimport encode_unique_row
from ops.update cimport JobUpdate, find_leased, stage_updates, update_jobs
from record.command cimport RETRY, Command
from record.keys cimport JOB_ID_BYTES, PENDING, key_state
from record.record cimport Bytes, RecordView, Row, equal, is_nil
from storage.rocksdb cimport PinnableSlice, WriteBatch
from storage.storage cimport CODE_NOT_FOUND, CODE_STORAGE, DATA, IDEMPOTENCY, UNIQUE, ColumnFamily, Status
from store.lookup cimport find_row, get_job, get_value
from store.notify cimport notify_enqueued, notify_updated
from store.store cimport CallGuard, Cursor, Store, bytes_of, decode_row, reset_thread_batch, slice_of, slice_of_bytes


# New jobs of one scope: `count` of those of the transaction, from `first` on.
cdef struct JobGroup:
    const char* scope
    size_t first
    size_t count


# A row of the program's own. A value of nil deletes it.
cdef struct DataWrite:
    Bytes key
    Bytes value


cdef struct Transaction:
    const JobUpdate* updates
    size_t updates_count
    const NewJobView* jobs
    const JobGroup* groups
    size_t groups_count
    const DataWrite* puts
    size_t puts_count
    bint atomic  # else what one job meets is its own outcome


cdef inline Status transact(
    Store* store, const Transaction* work, int64_t now_us, List[Outcome]* moved, List[List[Outcome]]* stored
) noexcept nogil:
    """Do all of it in one write; adds one outcome per move to `moved`, and a list of them per group to `stored`.

    With `atomic` nothing is written when a move is refused: the first that `moved` has with a fault is the reason. If
    it is a new job, that is the last of the last list of `stored` that has any.
    """
    cdef CallGuard guard
    cdef WriteBatch* batch = reset_thread_batch()
    cdef List[List[string]] names
    cdef List[string] uniques
    cdef PendingChanges pending
    cdef List[JobId] keys
    cdef List[JobId] ids
    cdef MutexLock lock
    cdef size_t i
    cdef size_t j
    cdef uint64_t moves = store.cache_version.load()
    cdef bint keys_repeat = False
    cdef bint jobs_repeat
    cdef bint is_good = False
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    store.advance_time(now_us)
    for i in range(work.groups_count):
        collect_idempotency_rows(
            work.groups[i].scope, work.jobs + work.groups[i].first, work.groups[i].count, names.add()
        )
        for j in range(names.at(i).size()):
            keys.add()[0] = lock_id_of(names.at(i).at(j)[0])
        collect_unique_rows(work.groups[i].scope, work.jobs + work.groups[i].first, work.groups[i].count, &uniques)
        collect_dependencies(work.jobs + work.groups[i].first, work.groups[i].count, &ids)
    _collect_retried_unique_rows(store, work, &uniques)
    for i in range(uniques.size()):
        keys.add()[0] = lock_id_of(uniques.at(i)[0])
    if keys.size() > 0:
        lock = MutexLock(store.mutex)
        keys_repeat = store.locks.acquire_all(lock, keys.items()) < keys.size()
        lock.unlock()
    for i in range(work.updates_count):
        ids.add()[0] = JobId(work.updates[i].job_id)
    for i in range(names.size()):
        if status.ok():
            status = _collect_key_owners(store, IDEMPOTENCY, names.at(i), &ids)
    if status.ok():
        status = _collect_key_owners(store, UNIQUE, &uniques, &ids)
    moved.resize(work.updates_count)
    lock = MutexLock(store.mutex)
    jobs_repeat = store.locks.acquire_all(lock, ids.items()) < ids.size()
    for i in range(work.updates_count):
        moved.at(i).row = find_leased(store, &work.updates[i])
    lock.unlock()
    if status.ok():
        pending.updated, pending.has_duplicates = moved, keys_repeat
        is_good = stage_updates(
            store, work.updates, work.updates_count, jobs_repeat, work.atomic, now_us, batch, &pending, moved
        ) or not work.atomic
    if is_good:
        status = _stage_groups(store, work, &names, keys_repeat, &pending, now_us, batch, stored)
        _stage_data(store, work, batch)
    if status.ok() and is_good and batch.Count() > 0:
        if pending.side_effects.size() > 0:
            _lock_side_effects(store, &pending, &ids)
        status = store.commit(batch)
    is_good = is_good and status.ok()
    lock.lock()
    if is_good:
        _notify_all(store, moves, moved, stored, &pending.side_effects)
    for i in range(ids.size()):
        store.locks.release(ids.at(i)[0])
    for i in range(keys.size()):
        store.locks.release(keys.at(i)[0])
    lock.unlock()
    return status


cdef inline void _collect_retried_unique_rows(
    Store* store, const Transaction* work, List[string]* uniques
) noexcept nogil:
    """Add the keys of the rows that stand for the unique keys of jobs to be retried, which no job ever changes."""
    cdef const JobUpdate* move
    cdef Row row
    cdef RecordView job
    cdef size_t i
    for i in range(work.updates_count):
        move = work.updates + i
        if move.command.operation != RETRY:
            continue
        if move.known_key == NULL or not get_job(store, move.known_key, &row).ok():
            if not find_row(store, move.scope, move.job_id, &row).ok():
                continue  # as the move itself will find
        if decode_row(row.key(), row.value(), &job).ok() and not is_nil(job.unique_key):
            encode_unique_row(row.key(), job.unique_key, uniques.add())


cdef inline Status _collect_key_owners(
    Store* store, ColumnFamily family, List[string]* names, List[JobId]* ids
) noexcept nogil:
    """Add the ids of the jobs that have the keys by now."""
    cdef PinnableSlice job_id
    cdef size_t i
    cdef Status status
    for i in range(names.size()):
        job_id.Reset()
        status = get_value(store, family, slice_of(names.at(i)[0]), &job_id)
        if status.ok() and job_id.size() == JOB_ID_BYTES:
            ids.add()[0] = JobId(job_id.data())
        elif not status.ok() and status.code != CODE_NOT_FOUND:
            return status
    return Status()


cdef inline void _lock_side_effects(Store* store, PendingChanges* pending, List[JobId]* ids) noexcept nogil:
    """Claim the new jobs that were changed since: nobody is to meet them before all is told of them."""
    cdef MutexLock lock = MutexLock(store.mutex)
    cdef JobId job_id
    cdef size_t i
    for i in range(pending.side_effects.size()):
        job_id = JobId(pending.side_effects.at(i).row.job_id())
        if store.locks.state(job_id) == LOCK_NONE:
            ids.add()[0] = job_id
            store.locks.acquire(job_id, LOCK_OTHER)
    lock.unlock()


cdef inline Status _stage_groups(
    Store* store,
    const Transaction* work,
    List[List[string]]* names,
    bint has_duplicates,
    PendingChanges* pending,
    int64_t now_us,
    WriteBatch* batch,
    List[List[Outcome]]* stored,
) noexcept nogil:
    cdef const JobGroup* group
    cdef size_t i
    cdef Status status
    stored.resize(work.groups_count)
    for i in range(work.groups_count):
        group = work.groups + i
        status = stage_new_jobs(
            store,
            group.scope,
            work.jobs + group.first,
            group.count,
            work.atomic,
            now_us,
            names.at(i),
            has_duplicates,
            pending,
            batch,
            stored.at(i),
        )
        if not status.ok():
            break
    return status


cdef inline void _stage_data(Store* store, const Transaction* work, WriteBatch* batch) noexcept nogil:
    cdef size_t i
    for i in range(work.puts_count):
        if is_nil(work.puts[i].value):
            batch.Delete(store.database.family(DATA), slice_of_bytes(work.puts[i].key))
        else:
            batch.Put(
                store.database.family(DATA), slice_of_bytes(work.puts[i].key), slice_of_bytes(work.puts[i].value)
            )


cdef inline void _notify_all(
    Store* store, uint64_t moves, List[Outcome]* moved, List[List[Outcome]]* stored, List[Outcome]* changed
) noexcept nogil:
    """Tell of every job: what the moves have made of it, the new ones, and what those have made of others."""
    cdef size_t i
    cdef size_t j
    for i in range(moved.size()):
        if moved.at(i).status.ok():
            notify_updated(store, moved.at(i))
    for i in range(stored.size()):
        for j in range(stored.at(i).size()):
            if not stored.at(i).at(j).is_written:
                continue
            if key_state(stored.at(i).at(j).row.key()) == PENDING:
                notify_enqueued(store, stored.at(i).at(j), moves)
            elif store.scopes.is_complete():  # it is dead already, and one of those that have changed
                store.scopes.add(stored.at(i).at(j).row.key())
    for i in range(changed.size()):
        notify_updated(store, changed.at(i))


cdef inline Status enqueue_constrained(
    Store* store, const char* scope, const NewJobView* jobs, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """As `enqueue`, for jobs of which some have to do with others: a transaction that does nothing else."""
    cdef Transaction work
    cdef JobGroup group
    cdef List[Outcome] moved
    cdef List[List[Outcome]] stored
    cdef Status status
    group.scope, group.first, group.count = scope, 0, n
    work.updates_count = work.puts_count = 0
    work.jobs, work.groups, work.groups_count = jobs, &group, 1
    work.atomic = atomic
    status = transact(store, &work, now_us, &moved, &stored)
    if stored.size() > 0:
        out[0] = stored.at(0)[0]
    return status


cdef inline Status retry_jobs(
    Store* store, const JobUpdate* moves, size_t n, int64_t now_us, List[Outcome]* moved
) noexcept nogil:
    """As `update_jobs`, for dead jobs that are to go back, with their unique keys."""
    cdef Transaction work
    cdef List[List[Outcome]] stored
    work.updates, work.updates_count = moves, n
    work.groups_count = work.puts_count = 0
    work.atomic = False
    return transact(store, &work, now_us, moved, &stored)


cdef inline Status get_data(Store* store, CallGuard* guard, Bytes key, PinnableSlice* out) noexcept nogil:
    """The value of a row of the program's own. `out` may pin a block of the store, so it goes before the visit."""
    cdef Status status = guard.enter(store)
    return get_value(store, DATA, slice_of_bytes(key), out) if status.ok() else status


cdef inline Status scan_data(
    Store* store, Bytes prefix, Bytes after, size_t limit, size_t max_bytes, List[string]* out
) noexcept nogil:
    """Add up to `limit` keys and their values, in turn, that begin with a prefix and stand behind a key.

    Stops before they come to more than `max_bytes`, but not before it has one.
    """
    cdef CallGuard guard
    cdef Cursor rows
    cdef size_t bytes = 0
    cdef Status status = guard.enter(store)
    if not status.ok():
        return status
    rows.set_source(DATA, NULL)
    rows.open_at(store, prefix.data, prefix.size, after.data, after.size)
    while out.size() < 2 * limit and rows.valid():
        if not equal(bytes_of(rows.key()), after):
            bytes += rows.key().size() + rows.value().size()
            if out.size() > 0 and bytes > max_bytes:
                break
            assign_bytes(out.add(), rows.key().data(), rows.key().size())
            assign_bytes(out.add(), rows.value().data(), rows.value().size())
        rows.next()
    return rows.status()


# One command on many jobs, each as somebody saw it: what an operator chose from a list of them.


cdef inline Status update_if_unchanged(
    Store* store, List[Row]* seen, const Command* command, int64_t now_us, List[Outcome]* out
) noexcept nogil:
    """Do the same to many jobs in one write; adds an outcome for each that was moved, in order.

    A job that has moved since it was seen, or that the command is refused for, is left as it is.
    """
    cdef List[JobUpdate] moves
    cdef List[Outcome] moved
    cdef size_t i
    cdef Status status
    moves.resize(seen.size())
    for i in range(seen.size()):
        moves.at(i).scope = NULL
        moves.at(i).job_id = seen.at(i).job_id()
        moves.at(i).known_key = seen.at(i).key()
        moves.at(i).expected_row = seen.at(i)
        moves.at(i).command = command[0]
    if command.operation == RETRY:
        status = retry_jobs(store, moves.data(), moves.size(), now_us, &moved)
    else:
        status = update_jobs(store, moves.data(), moves.size(), False, now_us, &moved)
    for i in range(moved.size()):
        if status.ok() and moved.at(i).status.ok():
            out.add()[0] = moved.at(i)[0]
        elif status.ok() and moved.at(i).status.code == CODE_STORAGE:
            status = moved.at(i).status
    return status
