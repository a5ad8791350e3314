# cython: freethreading_compatible=True
"""Python bindings for the store. Each method converts arguments, releases the GIL, runs an operation and maps errors.

telha_queue/engines/interface.py documents the operations, and `Queue` has already validated the arguments. Inputs are
borrowed from Python objects that the caller keeps alive, so nothing is copied before the GIL is released.
"""

from cpython.bytes cimport PyBytes_AS_STRING, PyBytes_FromStringAndSize
from cpython.exc cimport PyErr_CheckSignals
from libc.stdint cimport INT64_MAX, int64_t, uint8_t, uint16_t, uint64_t
from libcpp.string cimport string

from cache.cache cimport (
    NO_END, POSITION_BYTES, KindCount, KindFilter, List, MetaRow, NewestQuery, Outcome, StateCounts, Waiter,
    assign_bytes, decode_position,
)
from fsck.audit cimport Audit, FindingCode
from fsck.fsck cimport fsck
from keeper.renew cimport last_seen_of, renew_leases
from ops.archive cimport ArchiveRequest, JobRef, Retention, RetentionCounts, apply_retention, archive_or_purge
from ops.configure cimport apply_settings, write_settings
from ops.dependencies cimport list_dependents
from ops.erase cimport erase_receipts, rewrite_files
from ops.finish cimport NextLease
from ops.lease cimport next_due_time
from ops.limit_reports cimport LimitBlock, UsedKey, list_blocks, list_usage
from ops.limits cimport write_cooldown, write_limit, write_override, write_weight
from ops.list cimport ANY_STATE, PageRequest, list_id_range, list_jobs, list_key_owner
from ops.new_job cimport NewJobView
from ops.newest cimport list_newest
from ops.prefetch cimport Prefetch
from ops.raw_rows cimport RawRow, put_rows, read_property, scan_rows
from ops.ready cimport count_ready
from ops.reaper cimport ReapCounts, reap
from ops.release_dependents cimport release_dependents, resume_pending_releases
from ops.restore cimport RestoreCounts, checkpoint_store, fence_leases, write_checkpoint_mark
from ops.scopes cimport delete_meta_row, find_scopes, list_meta_rows, put_scope_name
from ops.stats cimport count_jobs, count_kinds, oldest_ready
from ops.transact cimport DataWrite, JobGroup, get_data, update_if_unchanged
from ops.update cimport JobUpdate, report_cost
from python.convert cimport (
    borrow_bytes, borrow_utf8, bytes_or_null, read_config, read_data_write, read_endings, read_job_group, read_job_ref,
    read_job_settings, read_kinds, read_lease_request, read_new_job, read_result, read_token, read_update, read_updates,
)
from python.direct cimport DirectCall, wrap_direct
from python.direct_calls cimport serve_direct
from python.errors cimport error_of, forked_error, lock_error, open_error, raise_for, remedy_of, resolve_fd_paths
from python.job_calls cimport (
    enter_call, leave_call, run_complete_and_lease, run_enqueue, run_finish, run_lease, run_transaction, run_update,
    run_updates,
)
from python.kind_keys cimport kind_key
from python.results cimport (
    block_of, change_of, counts_of, finding_of, finish_result_of, kind_counts_of, nonzero_counts, outcomes_of,
    reap_report_of, record_of, record_of_outcome, records_of, rejection_of_update, scopes_of, usage_of,
)
from python.values cimport read_command
from record.command cimport COMPLETE, LEASE, RETRY, STATS, Command, Operation, make_command
from record.keys cimport JOB_ID_BYTES, KEY_BYTES, PENDING, SCOPE_BYTES
from record.record cimport Bytes, Row, nil
from storage.rocksdb cimport PinnableSlice
from storage.storage cimport (
    ARCHIVE, CODE_NOT_FOUND, COLUMN_FAMILIES, DATA, PAYLOADS, RESULTS, SYNC, ColumnFamily, JobSettings, Status,
    compute_crc32c, install_handlers, is_forked_child, skip_destructors,
)
from store.change_feed cimport feed_bounds, read_changes, set_feed_capacity
from store.lease_order cimport LeaseRequest, next_by_scan
from store.lookup cimport read_external, read_job
from store.meta cimport load_metadata, save_clock
from store.notify cimport finished_ticket, ready_ticket, wait_for_notification, wake_all
from store.pauses cimport pause, resume
from store.receipts cimport SLOT_BYTES, expire_receipts, load_receipt, thread_call
from store.store cimport (
    CallGuard, Counted, DeferredWrites, FeedBounds, Store as CoreStore, check_reads, close_all_stores, slice_of_bytes,
    thread_repeats,
)
from telha_queue._internal._codec cimport JobRecord
from telha_queue._internal._facade cimport NewJob, LeaseToken
from telha_queue._internal._keeper cimport Renewer

import atexit
import sys
import threading

cdef extern from "rocksdb/version.h":
    int ROCKSDB_MAJOR
    int ROCKSDB_MINOR
    int ROCKSDB_PATCH

cdef extern from *:
    const char* ROCKSDB_MODE "TELHA_ROCKSDB_MODE"
    bint ROCKSDB_ASSERTS "TELHA_ROCKSDB_ASSERTS"

# The main thread waits in slices of this length, and checks for signals such as Ctrl-C between them.
cdef enum:
    SIGNAL_SLICE_US = 50_000

if install_handlers() != 0:
    raise MemoryError("cannot register the fork handlers: out of memory")


cdef class Store:
    """An open queue directory. Thread-safe. After `close`, every operation raises StoreClosed."""

    cdef CoreStore* _c
    cdef Retention* _retention
    cdef object __weakref__

    # Opening and closing.

    def __cinit__(self, *args, **kwargs):
        self._c = new CoreStore()
        self._retention = new Retention()

    def __init__(self, bytes path not None, config not None, bint recovers=False):
        """Lock and open an existing directory. `config` is a QueueConfig."""
        raise_if_forked()
        cdef const char* c_path = path
        cdef int error
        cdef Status status
        cdef bytes fd_path
        cdef JobSettings job_settings
        with nogil:
            error = self._c.owner.acquire(c_path)
        if error != 0:
            raise lock_error(error, path, self._c.owner.owner_pid())
        fd_path = self._c.owner.directory()  # stays valid if the directory is renamed or `path` is replaced
        read_config(fd_path, config, &self._c.settings)
        read_job_settings(config, &job_settings)
        self._c.job_settings.set(job_settings)
        with nogil:
            status = self._c.open(recovers)
            if status.ok():
                status = load_metadata(self._c)
            if status.ok():
                # Unreadable markers must not prevent opening. Every reaper pass retries them and reports the error.
                resume_pending_releases(self._c, <int64_t>self._c.last_seen_us())
            else:
                self._c.close()
        if not status.ok():
            raise open_error(&status, path, fd_path)

    def __dealloc__(self):
        del self._retention
        # A forked child leaks the store on purpose: its files, threads and locks belong to the parent.
        if is_forked_child():
            return
        with nogil:
            self._c.close()
            del self._c

    def flush(self):
        cdef Status status
        with nogil:
            status = self._c.flush()
        raise_for(&status)

    def reopen(self):
        cdef Status status
        with nogil:
            status = self._c.reopen()
            if status.ok():
                resume_pending_releases(self._c, <int64_t>self._c.last_seen_us())
        raise_for(&status)

    def close(self):
        cdef Status status
        cdef bytes fd_path
        if is_forked_child():
            return
        fd_path = self._c.owner.directory()
        display_path = resolve_fd_paths(fd_path)  # resolve it while the descriptor is still open
        with nogil:
            status = self._c.close()
        if not status.ok():
            raise error_of(&status, None, 0, fd_path, display_path)

    def directory(self):
        """Return the directory's current path, which changes if it is moved while open."""
        return resolve_fd_paths(self._c.owner.directory())

    def directory_fd(self):
        """Return the directory's descriptor, for `dir_fd`, or -1 once the store is closed."""
        return self._c.owner.directory_fd()

    @property
    def recovered(self):
        """A `Recovered` that describes the data lost in recovery when the store was opened, or None."""
        from telha_queue.job import Recovered

        if self._c.data_loss.damage.empty():
            return None
        damage = resolve_fd_paths(self._c.data_loss.damage.c_str()).decode(errors="replace")
        return Recovered(tuple(damage.split("; ")), self._c.data_loss.sequence_numbers)

    @property
    def failure(self):
        """The message of the error that currently prevents writes, or None."""
        cdef Status status
        if is_forked_child() or not self._c.failure.is_set():
            return None
        with nogil:
            status = self._c.failure.status()
        if status.rocks_status().ok():
            return None  # the failure was cleared in the meantime
        return remedy_of(&status) + resolve_fd_paths(status.rocks_status().ToString()).decode(errors="replace")

    @property
    def corrupt_rows(self):
        return self._c.corrupt_rows.load()

    def last_seen_us(self):
        return self._c.last_seen_us()

    def save_clock(self, int64_t at_us):
        """Store a time that `last_seen_us` does not fall below, even after a crash."""
        cdef Status status
        with nogil:
            status = save_clock(self._c, at_us)
        raise_for(&status)

    # Serving other processes.

    def count_repeats(self, int counted):
        """Choose which repeats this thread's operations count. See telha_queue/model/repeats.py."""
        thread_repeats().counted = <Counted>counted

    def begin_call(self, bytes slot not None, int64_t sequence, bint is_retry):
        """Make this thread's next operation take effect once. Unless this raises, `end_call` must follow.

        `sequence` is the time of the first attempt in microseconds, and must increase within the 16-byte `slot`. With
        `is_retry`, the operation returns the result of an earlier attempt that took effect. Raises StorageError with
        outcome "unknown" if that result is unavailable.
        """
        cdef const char* c_slot = bytes_or_null(slot, SLOT_BYTES)
        cdef Status status
        if is_forked_child():
            raise forked_error()
        if sequence < 1:
            raise ValueError(f"sequence must be positive, got {sequence}")
        if thread_call().calls != NULL:
            raise RuntimeError("this thread is already in a call; use end_call first")
        enter_call(self._c, c_slot, sequence)
        if is_retry:
            with nogil:
                status = load_receipt(self._c)
            check_reads(&status)
            if not status.ok():
                self.end_call()
            raise_for(&status)

    def end_call(self):
        """End this thread's call, if any."""
        leave_call(self._c)

    def direct_calls(self):
        """Return (function, store, on_completed) for the shared-mode loop. See python/direct.pxd."""
        return wrap_direct(_serve_direct), self, None

    def defer_sync(self):
        """With durability `sync`, let this thread's writes share the fsync in `sync_deferred`.

        The caller must withhold every result until then, including those of reads.
        """
        self._c.defer_sync()

    def start_sync(self, int event):
        """Stop deferring, and fsync in the background. Returns the `writes` for `sync_deferred`, which must follow.

        The pipe `event` receives a byte once that call need not wait, and must stay open until then.
        """
        if is_forked_child():
            raise forked_error()
        cdef DeferredWrites writes = self._c.end_deferral()
        self._c.request_sync(event)
        return writes.first, writes.last

    def sync_deferred(self, tuple writes=None):
        """Make `writes` durable or, by default, stop deferring and do so for those since `defer_sync`.

        On error, their outcome is unknown.
        """
        cdef DeferredWrites c_writes
        cdef Status status
        if is_forked_child():
            raise forked_error()
        if writes is None:
            c_writes = self._c.end_deferral()
        else:
            c_writes.first, c_writes.last = writes
        with nogil:
            status = self._c.sync(c_writes)
        raise_for(&status)

    # Enqueueing and leasing.

    def set_scope_name(self, bytes scope not None, str name not None):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Bytes c_name = borrow_utf8(name)
        cdef Status status
        with nogil:
            status = put_scope_name(self._c, c_scope, c_name)
        raise_for(&status)

    def enqueue(self, bytes scope not None, NewJob job not None, int64_t now_us):
        cdef NewJobView c_job
        cdef List[Outcome] out
        read_new_job(job, &c_job)
        _enqueue(self, scope, &c_job, 1, True, now_us, &out)
        return record_of_outcome(out.at(0), self)

    def enqueue_many(self, bytes scope not None, jobs not None, bint atomic, int64_t now_us):
        cdef List[NewJobView] c_jobs
        cdef List[Outcome] out
        c_jobs.reserve(len(jobs))
        for job in jobs:
            read_new_job(job, c_jobs.add())
        _enqueue(self, scope, c_jobs.at(0), c_jobs.size(), atomic, now_us, &out)
        return outcomes_of(&out, NULL, self)

    def lease_next(self, bytes scope, kinds, str worker_id not None, int64_t ttl_us, int64_t now_us):
        cdef Command command = make_command(LEASE)
        cdef List[Outcome] out
        command.worker_id = borrow_utf8(worker_id)
        command.ttl_us = ttl_us
        _lease(self._c, scope, 1, 0, kinds, &command, now_us, &out)
        return record_of(out.at(0).row, self) if out.size() > 0 else None

    def lease_many(
        self,
        bytes scope,
        size_t n,
        int64_t max_bytes,
        kinds,
        str worker_id not None,
        int64_t ttl_us,
        int64_t now_us,
    ):
        cdef Command command = make_command(LEASE)
        cdef List[Outcome] out
        command.worker_id = borrow_utf8(worker_id)
        command.ttl_us = ttl_us
        _lease(self._c, scope, n, max_bytes, kinds, &command, now_us, &out)
        return records_of(&out, self)

    def complete_and_lease(self, LeaseToken token not None, kinds, int64_t ttl_us, int64_t now_us):
        cdef List[Outcome] completed
        return self._complete_and_lease(token, kinds, ttl_us, now_us, &completed)

    def counted_complete_and_lease(self, LeaseToken token not None, kinds, int64_t ttl_us, int64_t now_us):
        """Return the completed job's kind key in a list, which is empty in a replay, and the leased job."""
        cdef List[Outcome] completed
        job = self._complete_and_lease(token, kinds, ttl_us, now_us, &completed)
        return [kind_key(&completed.at(0).row, None)] if completed.size() > 0 else [], job

    cdef object _complete_and_lease(
        self, LeaseToken token, kinds, int64_t ttl_us, int64_t now_us, List[Outcome]* completed
    ):
        cdef JobUpdate update
        cdef Command command = make_command(LEASE)
        cdef List[Outcome] out
        cdef KindFilter c_kinds
        cdef NextLease following
        update.command = make_command(COMPLETE)
        read_token(token, &update)
        command.worker_id = token.worker
        command.ttl_us = ttl_us
        following.n, following.command = 1, &command
        read_lease_request(kinds, now_us, &c_kinds, &following.request)
        run_complete_and_lease(self._c, &update, &following, completed, &out)
        return record_of(out.at(0).row, self) if out.size() > 0 else None

    def finish_many(
        self, tokens not None, results, failures not None, bint accept_late, size_t n, tuple terms, int64_t now_us
    ):
        cdef list token_list = list(tokens)
        cdef tuple result_tuple = None if results is None else tuple(results)
        cdef tuple failure_tuple = tuple(failures)
        cdef Command command = make_command(LEASE)
        cdef List[JobUpdate] updates
        cdef List[Outcome] out
        cdef KindFilter c_kinds
        cdef NextLease following
        cdef Prefetch c_prefetch
        following.prefetch = NULL
        read_endings(token_list, result_tuple, failure_tuple, accept_late, &updates)
        following.n, following.command, kinds = 0, &command, None
        if terms is not None:
            scope, kinds, worker_id, command.ttl_us, prefetch = terms
            if prefetch is not None:
                c_prefetch.n, c_prefetch.remaining_bytes, prefetch_kinds = prefetch
                read_kinds(prefetch_kinds, &c_prefetch.kinds)
                following.prefetch = &c_prefetch
            following.n, following.scope = n, bytes_or_null(scope, SCOPE_BYTES)
            command.worker_id = borrow_utf8(<str?>worker_id)
        read_lease_request(kinds, now_us, &c_kinds, &following.request)
        run_finish(self._c, &updates, &following, &out)
        return finish_result_of(&out, &updates, self)

    def next_by_scan(self, bytes scope not None, kinds, int64_t now_us):
        """Return the job that should be leased next, using a plain scan. Tests use it as the reference order."""
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef KindFilter c_kinds
        cdef Row row
        cdef Status status
        read_kinds(kinds, &c_kinds)
        with nogil:
            status = next_by_scan(self._c, c_scope, &c_kinds, now_us, &row)
        raise_for(&status)
        return None if row.is_null() else record_of(row, self)

    # Updates of existing jobs.

    def update(self, LeaseToken token not None, command not None, int64_t now_us):
        cdef Command c_command
        read_command(command, &c_command)
        return self._update(token, &c_command, now_us)

    def update_many(self, tokens not None, commands not None, bint atomic, int64_t now_us):
        cdef list token_list = list(tokens)
        cdef list command_list = list(commands)
        cdef List[JobUpdate] updates
        cdef List[Outcome] out
        read_updates(token_list, command_list, &updates)
        run_updates(self._c, &updates, atomic, now_us, &out)
        return outcomes_of(&out, updates.data(), self)

    def report_cost(self, LeaseToken token not None, int64_t cost, int64_t now_us):
        cdef str detail = f"cost {cost}"
        cdef JobUpdate update
        cdef List[Outcome] out
        cdef Status status
        update.command = make_command(STATS)
        update.command.detail = borrow_utf8(detail)
        read_token(token, &update)
        with nogil:
            self._c.acquire_turn()
            status = report_cost(self._c, &update, cost, now_us, &out)
        self._c.release_turn()
        raise_for(&status)
        if not out.at(0).status.ok():
            raise rejection_of_update(out.at(0), &update)
        return record_of(out.at(0).row, self)

    def complete(self, LeaseToken token not None, bint accept_late, bytes result, int64_t now_us):
        cdef Command command = make_command(COMPLETE)
        command.accept_late = accept_late
        read_result(result, &command)
        return self._update(token, &command, now_us)

    def complete_many(self, tokens not None, bint accept_late, bint atomic, int64_t now_us):
        cdef list token_list = list(tokens)
        cdef List[JobUpdate] updates
        cdef List[Outcome] out
        read_endings(token_list, None, (), accept_late, &updates)
        run_updates(self._c, &updates, atomic, now_us, &out)
        return outcomes_of(&out, updates.data(), self)

    def renewer(self):
        """Return the callbacks through which a lease keeper renews leases in this store."""
        cdef Renewer renewer = Renewer.__new__(Renewer)
        renewer.owner, renewer.core.store = self, self._c
        renewer.core.renew, renewer.core.seen_us = renew_leases, last_seen_of
        return renewer

    cdef object _update(self, LeaseToken token, const Command* command, int64_t now_us):
        cdef JobUpdate update
        cdef List[Outcome] out
        update.command = command[0]
        read_token(token, &update)
        run_update(self._c, &update, now_us, &out)
        return record_of(out.at(0).row, self)

    # Administrative operations.

    def operate_many(self, list jobs not None, int operation, str detail, int64_t now_us):
        cdef Command command = make_command(<Operation>operation)
        cdef List[Row] rows
        cdef List[Outcome] out
        cdef Status status
        cdef JobRecord job
        if detail is not None:
            command.detail = borrow_utf8(detail)
        for job in jobs:
            if job is None:
                raise TypeError("each job must be a JobRecord, not None")
            rows.add()[0] = job._row
        with nogil:
            self._c.acquire_turn()
            status = update_if_unchanged(self._c, &rows, &command, now_us, &out)
            release_dependents(self._c, now_us)
        self._c.release_turn()
        raise_for(&status)
        return records_of(&out, self)

    def pause(self, bytes scope, str kind, str actor not None, int64_t now_us, until_us=None):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Bytes c_kind = borrow_utf8(kind or "")
        cdef Bytes c_actor = borrow_utf8(actor)
        cdef uint64_t c_until_us = NO_END if until_us is None else <uint64_t><int64_t>until_us
        cdef bint has_capacity = True
        cdef Status status
        with nogil:
            status = pause(self._c, c_scope, c_kind, c_actor, now_us, c_until_us, &has_capacity)
        raise_for(&status)
        return has_capacity

    def resume(self, bytes scope, str kind, int64_t now_us):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Bytes c_kind = borrow_utf8(kind or "")
        cdef bint was_paused = False
        cdef Status status
        with nogil:
            status = resume(self._c, c_scope, c_kind, now_us, &was_paused)
        raise_for(&status)
        return was_paused

    def archive_many(self, bytes scope, jobs not None, str detail, int64_t now_us):
        cdef ArchiveRequest request
        request.is_purge = False
        request.detail = nil() if detail is None else borrow_utf8(detail)
        request.now_us = now_us
        return self._archive_or_purge(scope, list(jobs), &request, "archive")

    def purge_many(self, bytes scope, jobs not None):
        cdef ArchiveRequest request
        request.is_purge = True
        request.detail = nil()
        request.now_us = 0
        return self._archive_or_purge(scope, list(jobs), &request, "purge")

    cdef list _archive_or_purge(self, bytes scope, list jobs, const ArchiveRequest* request, str operation):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef List[JobRef] refs
        cdef List[Outcome] out
        cdef Status status
        cdef size_t i
        for job in jobs:
            read_job_ref(job, refs.add())
        with nogil:
            self._c.acquire_turn()
            status = archive_or_purge(self._c, self._retention, c_scope, refs.data(), refs.size(), request, &out)
            release_dependents(self._c, <int64_t>self._c.last_seen_us())
        self._c.release_turn()
        raise_for(&status)
        return [
            record_of(out.at(i).row, self)
            if out.at(i).status.ok()
            else error_of(&out.at(i).status, PyBytes_FromStringAndSize(refs.at(i).job_id, JOB_ID_BYTES), 0, None, None,
                          RETRY, operation)
            for i in range(out.size())
        ]

    # Limits and fairness.

    def write_limit(self, str name not None, bytes value, bytes budget, int64_t now_us):
        """Store an encoded limit, or remove it if `value` is None. Returns False without room or such a limit."""
        cdef Bytes c_name = borrow_utf8(name)
        cdef Bytes c_value = nil() if value is None else borrow_bytes(value)
        cdef Bytes c_budget = nil() if budget is None else borrow_bytes(budget)
        cdef bint is_done = False
        cdef Status status
        with nogil:
            status = write_limit(self._c, c_name, c_value, c_budget, now_us, &is_done)
        raise_for(&status)
        return is_done

    def write_override(self, str name not None, bytes scope, str key, bytes value, int64_t now_us):
        """Store an encoded override, or remove it if `value` is None. See `Engine.set_override` for the result."""
        cdef Bytes c_name = borrow_utf8(name)
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Bytes c_key = borrow_utf8(key or "")
        cdef Bytes c_value = nil() if value is None else borrow_bytes(value)
        cdef bint is_done = False
        cdef Status status
        with nogil:
            status = write_override(self._c, c_name, c_scope, c_key, c_value, now_us, &is_done)
        raise_for(&status)
        return is_done

    def cool_down(self, str name not None, bytes scope, str key, int64_t until_us, bint only_extends, int64_t now_us):
        cdef Bytes c_name = borrow_utf8(name)
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Bytes c_key = borrow_utf8(key or "")
        cdef bint is_done = False
        cdef Status status
        with nogil:
            status = write_cooldown(self._c, c_name, c_scope, c_key, until_us, only_extends, now_us, &is_done)
        raise_for(&status)
        return is_done

    def set_weight(self, bytes scope not None, uint16_t weight):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Status status
        with nogil:
            status = write_weight(self._c, c_scope, weight)
        raise_for(&status)

    def limit_usage(self, str name not None, size_t max_keys, int64_t now_us):
        cdef Bytes c_name = borrow_utf8(name)
        cdef List[UsedKey] keys
        cdef Status status
        with nogil:
            status = list_usage(self._c, c_name, max_keys, now_us, &keys)
        raise_for(&status)
        return [usage_of(name, keys.at(i)) for i in range(keys.size())]

    def blocking_limits(self, bytes scope not None, bytes job_id not None, int64_t now_us):
        cdef JobRecord job = self._find(scope, job_id)
        cdef List[LimitBlock] blocks
        cdef Status status
        with nogil:
            status = list_blocks(self._c, job._row, now_us, &blocks)
        raise_for(&status)
        return [block_of(blocks.at(i)) for i in range(blocks.size())]

    def ready_counts(self, bytes scope, kinds, int64_t now_us):
        cdef List[KindCount] counts
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef KindFilter c_kinds
        cdef Status status
        read_kinds(kinds, &c_kinds)
        with nogil:
            status = count_ready(self._c, c_scope, &c_kinds, now_us, &counts)
        raise_for(&status)
        return {counts.at(i).kind.decode("utf-8"): counts.at(i).jobs[<size_t>PENDING] for i in range(counts.size())}

    # Settings.

    def write_settings(self, dict rows not None):
        """Write metadata rows atomically, without applying them. An empty value deletes its row."""
        cdef List[MetaRow] c_rows
        cdef MetaRow* c_row
        cdef bytes key, value
        cdef Status status
        for key, value in rows.items():
            c_row = c_rows.add()
            assign_bytes(&c_row.key, key, len(key))
            assign_bytes(&c_row.value, value, len(value))
        with nogil:
            status = write_settings(self._c, &c_rows)
        raise_for(&status)

    def apply_settings(self, config not None):
        """Use those settings of a QueueConfig that can change while the store is open."""
        cdef JobSettings settings
        cdef Status status
        read_job_settings(config, &settings)
        with nogil:
            status = apply_settings(self._c, self._retention, settings)
        raise_for(&status)

    # Transactions and application data.

    def transact(self, changes not None, groups not None, puts not None, int64_t now_us):
        """Commit a transaction. Returns the records of the updated jobs and those of each group of new jobs."""
        cdef List[JobUpdate] c_updates
        cdef List[NewJobView] c_jobs
        cdef List[JobGroup] c_groups
        cdef List[DataWrite] c_puts
        cdef List[Outcome] updates_out
        cdef List[List[Outcome]] groups_out
        cdef size_t i
        for scope, job_id, command, result in changes:
            read_update(scope, job_id, command, result, c_updates.add())
        for scope, jobs in groups:
            read_job_group(scope, jobs, &c_jobs, c_groups.add())
        for key, value in puts:
            read_data_write(key, value, c_puts.add())
        run_transaction(
            self._c, self._retention, &c_updates, &c_jobs, &c_groups, &c_puts, now_us, &updates_out, &groups_out
        )
        return records_of(&updates_out, self), [records_of(groups_out.at(i), self) for i in range(groups_out.size())]

    def data_get(self, bytes key not None):
        """Return the application data stored under `key`, or None."""
        cdef CallGuard guard  # must outlive `value`, which may pin a RocksDB block
        cdef PinnableSlice value
        cdef Bytes c_key = borrow_bytes(key)
        cdef Status status
        with nogil:
            status = get_data(self._c, &guard, c_key, &value)
        check_reads(&status)
        if status.code == CODE_NOT_FOUND:
            return None
        raise_for(&status)
        return PyBytes_FromStringAndSize(value.data(), value.size())

    def data_scan(self, bytes prefix not None, bytes after not None, size_t limit, size_t max_bytes):
        """Return (key, value) pairs of application data, in key order."""
        return self.scan_rows(<size_t>DATA, prefix, after, limit, max_bytes)

    def scan_rows(self, size_t family, bytes prefix not None, bytes after not None, size_t limit, size_t max_bytes):
        """Like `data_scan`, for the column family with this index."""
        cdef ColumnFamily c_family = <ColumnFamily>_check_family(family)
        cdef List[string] rows
        cdef Bytes c_prefix = borrow_bytes(prefix)
        cdef Bytes c_after = borrow_bytes(after)
        cdef Status status
        cdef size_t i
        with nogil:
            status = scan_rows(self._c, c_family, c_prefix, c_after, limit, max_bytes, &rows)
        raise_for(&status)
        return [
            (
                PyBytes_FromStringAndSize(rows.at(2 * i).data(), rows.at(2 * i).size()),
                PyBytes_FromStringAndSize(rows.at(2 * i + 1).data(), rows.at(2 * i + 1).size()),
            )
            for i in range(rows.size() // 2)
        ]

    # Reading jobs.

    def get(self, bytes scope not None, bytes job_id not None):
        return self._find(scope, job_id)

    def find(self, bytes job_id not None):
        return self._find(None, job_id)

    cdef object _find(self, bytes scope, bytes job_id):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef const char* c_job_id = bytes_or_null(job_id, JOB_ID_BYTES)
        cdef Row row
        cdef Status status
        with nogil:
            status = read_job(self._c, c_scope, c_job_id, &row)
        raise_for(&status, job_id)
        return record_of(row, self)

    def load_payload(self, bytes job_id not None):
        return self._load_external(PAYLOADS, job_id)

    def load_result(self, bytes job_id not None):
        return self._load_external(RESULTS, job_id)

    cdef bytes _load_external(self, ColumnFamily family, bytes job_id):
        cdef const char* c_job_id = bytes_or_null(job_id, JOB_ID_BYTES)
        cdef CallGuard guard  # must outlive `value`, which may pin a RocksDB block
        cdef PinnableSlice value
        cdef Status status
        with nogil:
            status = read_external(self._c, &guard, family, c_job_id, &value)
        raise_for(&status, job_id)
        return PyBytes_FromStringAndSize(value.data(), value.size())

    def list(
        self, bytes scope, state, kinds, size_t limit, bytes after, bint archived=False, str group=None,
        ready_at_us=None
    ):
        cdef List[Outcome] out
        cdef PageRequest page
        cdef KindFilter c_kinds
        cdef Status status
        read_kinds(kinds, &c_kinds)
        page.scope = bytes_or_null(scope, SCOPE_BYTES)
        page.state = ANY_STATE if state is None else state
        page.kinds = &c_kinds
        page.after = bytes_or_null(after, KEY_BYTES)
        page.limit = limit
        page.is_archived = archived
        page.group = nil() if group is None else borrow_utf8(group)
        page.ready_at_us = -1 if ready_at_us is None else ready_at_us
        with nogil:
            status = list_jobs(self._c, &page, &out)
        raise_for(&status)
        return records_of(&out, self)

    def list_newest(
        self, bytes scope, uint8_t state, bint archived, uint64_t since_us, bytes before not None, size_t limit
    ):
        cdef NewestQuery query
        cdef List[Outcome] out
        cdef Status status
        query.scope = bytes_or_null(scope, SCOPE_BYTES)
        query.state = state
        query.is_archived = archived
        query.low.at_us = since_us
        query.high = decode_position(bytes_or_null(before, POSITION_BYTES))
        with nogil:
            status = list_newest(self._c, query, limit, &out)
        raise_for(&status)
        return records_of(&out, self)

    def list_id_range(self, bytes scope, bytes low not None, bytes high not None, size_t limit):
        """Return the live and archived jobs with `low` <= id < `high`, highest id first."""
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Bytes c_low = borrow_bytes(low)
        cdef Bytes c_high = borrow_bytes(high)
        cdef List[Outcome] out
        cdef Status status
        with nogil:
            status = list_id_range(self._c, c_scope, slice_of_bytes(c_low), slice_of_bytes(c_high), limit, &out)
        raise_for(&status)
        return records_of(&out, self)

    def list_key_owner(self, bytes scope not None, str key not None):
        """Return a list with the last owner of an idempotency key, if any."""
        bytes_or_null(scope, SCOPE_BYTES)
        cdef bytes row_key = scope + key.encode()
        cdef Bytes c_row_key = borrow_bytes(row_key)
        cdef List[Outcome] out
        cdef Status status
        with nogil:
            status = list_key_owner(self._c, slice_of_bytes(c_row_key), &out)
        raise_for(&status)
        return records_of(&out, self)

    def dependents(self, bytes scope not None, bytes job_id not None, size_t limit, bytes after):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef const char* c_job_id = bytes_or_null(job_id, JOB_ID_BYTES)
        cdef const char* c_after = bytes_or_null(after, JOB_ID_BYTES)
        cdef List[Outcome] out
        cdef Status status
        with nogil:
            status = list_dependents(self._c, c_scope, c_job_id, c_after, limit, &out)
        raise_for(&status, job_id)
        return records_of(&out, self)

    def scopes(self):
        cdef List[MetaRow] rows
        cdef Status status
        with nogil:
            status = find_scopes(self._c, &rows)
        raise_for(&status)
        return scopes_of(&rows)

    # Statistics and the change feed.

    def counts(self, bytes scope, kinds):
        cdef StateCounts counts
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef KindFilter c_kinds
        cdef Status status
        read_kinds(kinds, &c_kinds)
        with nogil:
            status = count_jobs(self._c, c_scope, &c_kinds, &counts)
        raise_for(&status)
        return counts_of(counts)

    def counts_by_kind(self, bytes scope):
        cdef List[KindCount] counts
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef Status status
        with nogil:
            status = count_kinds(self._c, c_scope, &counts)
        raise_for(&status)
        return kind_counts_of(&counts)

    def has_cached_counts(self):
        """Return whether the job counts are cached, so that counting needs no scan. For tests."""
        return self._c.observers.counts.is_known()

    def limit_counts(self, size_t pairs):
        """Limit the number of (scope, kind) pairs whose counts are cached. For tests."""
        self._c.observers.counts.set_limit(pairs)

    def finished_scans(self):
        """Return the number of scans that have filled a finished window. For tests."""
        return self._c.observers.finished.scans()

    def limit_finished_windows(self, size_t jobs):
        """Limit the number of jobs in each finished window. For tests."""
        self._c.observers.finished.set_max_jobs(jobs)

    def cache_version(self):
        """Return the number of job updates and ready window scan steps so far. For tests."""
        return self._c.cache_version.load()

    def oldest_ready(self, bytes scope, kinds, int64_t now_us):
        cdef int64_t since_us = INT64_MAX
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef KindFilter c_kinds
        cdef LeaseRequest request
        cdef Status status
        read_lease_request(kinds, now_us, &c_kinds, &request)
        with nogil:
            status = oldest_ready(self._c, c_scope, request, &since_us)
        raise_for(&status)
        return None if since_us == INT64_MAX else since_us

    def archived_estimate(self):
        return self.read_property(<size_t>ARCHIVE, b"rocksdb.estimate-num-keys")

    def read_property(self, size_t family, bytes name not None):
        """Return an integer property of the column family with this index, or 0 if RocksDB does not know it."""
        cdef ColumnFamily c_family = <ColumnFamily>_check_family(family)
        cdef Bytes c_name = borrow_bytes(name)
        cdef uint64_t value = 0
        cdef Status status
        with nogil:
            status = read_property(self._c, c_family, c_name, &value)
        raise_for(&status)
        return value

    def keep_changes(self, uint64_t kept):
        cdef uint64_t after = 0
        cdef Status status
        with nogil:
            status = set_feed_capacity(self._c, kept, &after)
        raise_for(&status)
        return after

    def changes(self, bytes scope, uint64_t after, size_t limit):
        """Read the change feed. Syncs the WAL first, so a returned sequence number is never reused after power loss."""
        from telha_queue.reports import Changes
        from telha_queue.errors import ChangesLost, ChangesNotKept

        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef List[string] rows
        cdef FeedBounds bounds
        cdef uint64_t position = after
        cdef size_t i
        cdef Status status
        with nogil:
            status = feed_bounds(self._c, &bounds)
        raise_for(&status)
        if bounds.capacity == 0:
            raise ChangesNotKept()
        if after < bounds.next and after + 1 < bounds.end:
            with nogil:
                if self._c.settings.durability != SYNC:
                    status = self._c.flush()
                if status.ok():
                    status = read_changes(self._c, c_scope, bounds.end, limit, &position, &bounds.oldest, &rows)
            raise_for(&status)
        if after >= bounds.next or after + 1 < bounds.oldest:
            raise ChangesLost(after, oldest=bounds.oldest - 1)
        entries = [change_of(rows.at(i).data(), rows.at(i).size(), self) for i in range(rows.size())]
        return Changes(entries, position, max(bounds.end, position + 1) - 1 - position)

    # Waiting.

    def ready_ticket(self, bytes scope):
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef uint64_t ticket = 0
        cdef Status status
        with nogil:
            status = ready_ticket(self._c, c_scope, &ticket)
        raise_for(&status)
        return ticket

    def next_due_us(self, bytes scope, kinds, int64_t now_us):
        cdef int64_t due_us = INT64_MAX
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef KindFilter c_kinds
        cdef LeaseRequest request
        cdef Status status
        read_lease_request(kinds, now_us, &c_kinds, &request)
        with nogil:
            status = next_due_time(self._c, c_scope, request, &due_us)
        raise_for(&status)
        return None if due_us == INT64_MAX else due_us

    def wait_ready(self, bytes scope, kinds, uint64_t ticket, int64_t timeout_us):
        cdef KindFilter c_kinds
        cdef Waiter waiter
        read_kinds(kinds, &c_kinds)
        waiter.scope = bytes_or_null(scope, SCOPE_BYTES)
        waiter.kinds = &c_kinds
        _wait(self._c, &waiter, ticket, timeout_us, _in_main_thread())

    def finished_ticket(self, bytes job_id not None):
        cdef const char* c_job_id = bytes_or_null(job_id, JOB_ID_BYTES)
        cdef uint64_t ticket = 0
        cdef Status status
        with nogil:
            status = finished_ticket(self._c, c_job_id, &ticket)
        raise_for(&status)
        return ticket

    def wait_finished(self, bytes job_id not None, uint64_t ticket, int64_t timeout_us):
        cdef Waiter waiter
        waiter.job_id = bytes_or_null(job_id, JOB_ID_BYTES)
        _wait(self._c, &waiter, ticket, timeout_us, _in_main_thread())

    def wake(self):
        with nogil:
            wake_all(self._c)

    # Maintenance.

    def reap_expired(self, int64_t now_us):
        cdef ReapCounts counts
        cdef RetentionCounts retention
        cdef List[Row] dead
        cdef size_t i
        cdef Status status
        cdef Status markers_status
        counts.reclaimed = counts.dead = counts.corrupt = counts.expired = retention.archived = retention.purged = 0
        with nogil:
            status = reap(self._c, now_us, &counts, &dead)
            resume_pending_releases(self._c, now_us)
            if status.ok():
                status = apply_retention(self._c, self._retention, now_us, &retention)
                markers_status = resume_pending_releases(self._c, now_us)
                expire_receipts(self._c)
        raise_for(&status)
        raise_for(&markers_status)
        return reap_report_of(&counts, &retention, [record_of(dead.at(i)[0], self) for i in range(dead.size())])

    def is_retention_behind(self):
        """Whether the last reaper pass stopped at its limits, with finished jobs left to scan."""
        return self._retention.is_behind()

    def retention_idle_secs(self):
        """The time from the last reaper pass until a finished job can be due; 0 if one is, or without retention."""
        return self._retention.idle_secs()

    def check_rows(self, bint is_repairing):
        """Run fsck on everything except scope names. See `Engine.fsck`."""
        from telha_queue.reports import FindingKind, FsckReport

        cdef Audit audit
        cdef Status status
        cdef size_t i
        with nogil:
            status = fsck(self._c, is_repairing, &audit)
        raise_for(&status)
        kinds = list(FindingKind)
        counts = {kind: audit.findings.found(<FindingCode><int>i) for i, kind in enumerate(kinds)}
        repaired = {kind: audit.findings.repaired(<FindingCode><int>i) for i, kind in enumerate(kinds)}
        listed = [finding_of(&audit.findings.at(i), kinds) for i in range(audit.findings.listed())]
        return FsckReport(audit.jobs, nonzero_counts(counts), nonzero_counts(repaired), tuple(listed), audit.is_partial)

    def list_meta_rows(self, bytes prefix not None, bytes after not None, size_t limit):
        """Return (key, value) pairs of the metadata rows under `prefix` that follow `after`."""
        cdef List[MetaRow] rows
        cdef Bytes c_prefix = borrow_bytes(prefix)
        cdef Bytes c_after = borrow_bytes(after)
        cdef Status status
        cdef size_t i
        with nogil:
            status = list_meta_rows(self._c, c_prefix, c_after, limit, &rows)
        raise_for(&status)
        return [
            (
                PyBytes_FromStringAndSize(rows.at(i).key.data(), rows.at(i).key.size()),
                PyBytes_FromStringAndSize(rows.at(i).value.data(), rows.at(i).value.size()),
            )
            for i in range(rows.size())
        ]

    def delete_meta_row(self, bytes key not None, bytes expected not None):
        """Delete a metadata row if its value is still `expected`."""
        cdef Bytes c_key = borrow_bytes(key)
        cdef Bytes c_expected = borrow_bytes(expected)
        cdef Status status
        with nogil:
            status = delete_meta_row(self._c, c_key, c_expected)
        raise_for(&status)

    def erase_receipts(self, bytes scope not None):
        """Delete the receipts that have a record of a scope, unless they are in use. Returns how many there were."""
        cdef const char* c_scope = bytes_or_null(scope, SCOPE_BYTES)
        cdef size_t found = 0
        cdef Status status
        with nogil:
            status = erase_receipts(self._c, c_scope, &found)
        raise_for(&status)
        return found

    def rewrite_files(self):
        """Rewrite every file without the deleted rows, except those that a running consistency check can see."""
        cdef Status status
        with nogil:
            status = rewrite_files(self._c)
        raise_for(&status)

    def put_rows(self, tuple rows not None):
        """Write (column family index, key, value) tuples atomically.

        Only for loading a new store, which must be closed before it is used as a queue.
        """
        cdef List[RawRow] c_rows
        cdef RawRow* c_row
        cdef tuple row
        cdef Status status
        for row in rows:
            family, key, value = row
            c_row = c_rows.add()
            c_row.family = <ColumnFamily>_check_family(family)
            c_row.key = borrow_bytes(<bytes?>key)
            c_row.value = borrow_bytes(<bytes?>value)
        with nogil:
            status = put_rows(self._c, &c_rows)
        raise_for(&status)

    def copy_to(self, bytes path not None):
        """Create a RocksDB checkpoint at `path`, which must not exist. Returns the sequence for its sync mark."""
        cdef const char* c_path = PyBytes_AS_STRING(path)
        cdef uint64_t sequence = 0
        cdef Status status
        with nogil:
            status = checkpoint_store(self._c, c_path, &sequence)
        raise_for(&status)
        return sequence

    def fence(self, int64_t now_us, int64_t seen_us):
        """Revoke all leases and invalidate every earlier token. Call this before the store is in use.

        Returns (jobs, revoked leases, corrupt rows, generation floor).
        """
        cdef RestoreCounts counts
        cdef Status status
        counts.jobs = counts.leases_ended = counts.corrupt = 0
        with nogil:
            status = fence_leases(self._c, now_us, seen_us, &counts)
        raise_for(&status)
        return counts.jobs, counts.leases_ended, counts.corrupt, self._c.generation_floor


cdef inline int _enqueue(
    Store owner, bytes scope, const NewJobView* jobs, size_t n, bint atomic, int64_t now_us, List[Outcome]* out
) except -1:
    return run_enqueue(owner._c, owner._retention, bytes_or_null(scope, SCOPE_BYTES), jobs, n, atomic, now_us, out)


cdef inline int _lease(
    CoreStore* store, bytes scope, size_t n, int64_t max_bytes, kinds, Command* command, int64_t now_us,
    List[Outcome]* out
) except -1:
    cdef KindFilter c_kinds
    cdef LeaseRequest request
    read_lease_request(kinds, now_us, &c_kinds, &request)
    return run_lease(store, bytes_or_null(scope, SCOPE_BYTES), request, n, max_bytes, command, out)


cdef object _serve_direct(owner, DirectCall* call, clock, on_completed):
    cdef Store store = <Store?>owner
    return serve_direct(store._c, store._retention, store, call, clock, on_completed)


cdef inline int _wait(CoreStore* store, Waiter* waiter, uint64_t ticket, int64_t timeout_us, bint is_main) except -1:
    cdef bint is_notified = False
    cdef int64_t slice_us
    cdef Status status
    while timeout_us > 0 and not is_notified:
        slice_us = min(timeout_us, <int64_t>SIGNAL_SLICE_US) if is_main else timeout_us
        with nogil:
            status = wait_for_notification(store, waiter, ticket, slice_us, &is_notified)
        raise_for(&status)
        PyErr_CheckSignals()
        timeout_us -= slice_us
    return 0


cdef int _check_family(size_t index) except -1:
    if index >= COLUMN_FAMILIES:
        raise ValueError(f"a column family index must be below {COLUMN_FAMILIES}, got {index}")
    return <int>index


cdef bint _in_main_thread() except -1:
    return threading.current_thread() is threading.main_thread()


@atexit.register
def _close_all():
    cdef size_t failure_count
    if is_forked_child():
        skip_destructors()
        return
    with nogil:
        failure_count = close_all_stores()
    if failure_count:
        print(f"telha_queue: {failure_count} queues could not be closed cleanly at exit", file=sys.stderr)


def raise_if_forked():
    """Raise StoreForked in a process that was forked from one that had a store open."""
    if is_forked_child():
        raise forked_error()


def mark_copy(bytes path not None, uint64_t sequence):
    """Write the sync mark of a checkpoint whose files are already synced to disk. Raises OSError."""
    from os import strerror

    cdef string c_path
    cdef int error
    assign_bytes(&c_path, PyBytes_AS_STRING(path), len(path))
    with nogil:
        error = write_checkpoint_mark(c_path, sequence)
    if error != 0:
        raise OSError(error, strerror(error))


def crc32c(bytes data not None):
    """Return the CRC-32C of `data`, the checksum used in the store's non-RocksDB files."""
    return compute_crc32c(PyBytes_AS_STRING(data), len(data))


def build_info():
    return {
        "rocksdb": f"{ROCKSDB_MAJOR}.{ROCKSDB_MINOR}.{ROCKSDB_PATCH}",
        "rocksdb_mode": ROCKSDB_MODE.decode(),
        "rocksdb_asserts": ROCKSDB_ASSERTS,
    }
