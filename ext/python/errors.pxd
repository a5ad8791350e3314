"""Maps a core Status to an exception from telha_queue/errors.py. Requires the GIL."""

from libc.errno cimport EAGAIN
from libc.stdint cimport uint64_t

from record.command cimport RETRY
from storage.storage cimport (
    CODE_AWAITED, CODE_BACKLOG_FULL, CODE_CLOSED, CODE_CORRUPT, CODE_FORKED, CODE_IDEMPOTENCY_CONFLICT,
    CODE_INVALID_TRANSITION, CODE_LEASE_CONFLICT, CODE_NO_RECEIPT, CODE_NOT_FOUND, CODE_TOO_MANY_REPEATS,
    CODE_UNIQUE_CONFLICT, CODE_UNSUPPORTED_VERSION, CODE_WRITE_FAILED, PROBE_BYTES, Status, resolve_pinned,
)
from store.store cimport check_reads


cdef inline object error_of(
    Status* status, bytes job_id, uint64_t presented, bytes fd_path=None, bytes display_path=None, int operation=RETRY,
    str operation_name=None
):
    """Return the exception for a failed status.

    `presented` is the caller's lease generation. In RocksDB messages, `fd_path` is replaced with `display_path`.
    `operation_name` overrides `operation` for archive and purge, which are not state transitions.
    """
    from telha_queue import errors

    job = None if job_id is None else _uuid(job_id)
    if status.code == CODE_NOT_FOUND:
        return errors.JobNotFound(job)
    if status.code == CODE_LEASE_CONFLICT:
        holder = status.holder().decode("utf-8", "replace") or None
        return errors.LeaseConflict(job, held=status.generation, presented=presented, state=status.state, holder=holder)
    if status.code == CODE_INVALID_TRANSITION:
        from telha_queue.model.transitions import Operation as PythonOperation

        name = operation_name or PythonOperation(operation).name.lower()
        return errors.InvalidTransition(job, verb=name, state=status.state)
    if status.code == CODE_IDEMPOTENCY_CONFLICT:
        return errors.IdempotencyConflict(job)
    if status.code == CODE_UNIQUE_CONFLICT:
        return errors.UniqueConflict(job, state=status.state)
    if status.code == CODE_AWAITED:
        return errors.JobAwaited(job)
    if status.code == CODE_BACKLOG_FULL:
        return errors.BacklogFull(status.limit_name().decode("utf-8", "replace"), waiting=status.generation)
    if status.code == CODE_TOO_MANY_REPEATS:
        from telha_queue.model.repeats import too_many_repeats

        return too_many_repeats(status.generation)
    if status.code == CODE_CORRUPT:
        return errors.CorruptRecord(f"job {job}: {status.reason.decode()}" if job else status.reason.decode())
    if status.code == CODE_UNSUPPORTED_VERSION and status.rocks_status().ok():
        return errors.UnsupportedVersion("the data was written by a newer release; upgrade telha-queue to read it")
    if status.code == CODE_CLOSED:
        return errors.StoreClosed()
    if status.code == CODE_FORKED:
        return forked_error()
    if status.code == CODE_NO_RECEIPT:
        return errors.StorageError(
            f"the reply to this call was lost and cannot be recovered: {status.reason.decode()}; "
            "check its jobs before repeating it",
            outcome="unknown",
        )
    cdef bytes raw = status.rocks_status().ToString()
    text = (resolve_fd_paths(raw) if fd_path is None else raw.replace(fd_path, display_path)).decode(errors="replace")
    if status.code == CODE_UNSUPPORTED_VERSION:
        return errors.UnsupportedVersion(text.removeprefix("Not implemented: "))
    text = remedy_of(status) + text
    if status.code == CODE_WRITE_FAILED:
        text = f"an earlier write failed, so the queue rejects writes until it is reopened: {text}"
    outcome = "unknown" if status.outcome_unknown else "none"
    if _is_disk_full(status):
        return errors.StorageFull(text, outcome=outcome)
    if status.rocks_status().IsCorruption():
        return errors.CorruptionError(text, outcome=outcome)
    return errors.StorageError(text, outcome=outcome)


cdef inline bint _is_disk_full(Status* status) except -1:
    # RocksDB wraps a failure to write its OPTIONS file in a plain I/O error, which keeps only the text of the cause.
    cdef bytes text = status.rocks_status().ToString()
    return status.rocks_status().IsNoSpace() or b": IO error: No space left on device" in text


cdef inline str remedy_of(Status* status):
    """Return the start of a storage error's message: how much space to free, if it is the queue's disk that is full."""
    if status.generation == 0 or not _is_disk_full(status):
        return ""
    wal_bytes = status.generation - PROBE_BYTES
    return f"writes resume once {status.generation} bytes are free, because the WAL has {wal_bytes} bytes: "


cdef inline bytes resolve_fd_paths(bytes text):
    """Replace each pinned path in `text` with its target. storage/pinned_path.hpp explains these paths."""
    import re
    from os import readlink

    for fd_path in sorted(set(re.findall(rb"/(?:proc/self|dev/telha)/fd/[0-9]+", text)), key=len, reverse=True):
        try:
            text = text.replace(fd_path, readlink(fd_path) if b"proc" in fd_path else resolve_pinned(fd_path))
        except OSError:  # the descriptor is closed
            pass
    return text


cdef inline int raise_for(Status* status, bytes job_id=None) except -1:
    """Raise the exception for the operation that this thread has just run, unless its result can be reported."""
    check_reads(status)
    if not status.ok():
        raise error_of(status, job_id, 0)
    return 0


cdef inline object open_error(Status* status, bytes path, bytes fd_path):
    """Return the exception for a failure to open the store."""
    from os import fsdecode

    from telha_queue import errors

    text = status.rocks_status().ToString().decode(errors="replace")
    display_path = fsdecode(path)
    # RocksDB's own lock is held, so the database was opened without going through this library.
    if f"{fsdecode(fd_path)}/LOCK: Resource temporarily unavailable" in text:
        return errors.StoreLocked(display_path, None)
    error = error_of(status, None, 0, fd_path, path)
    return error if isinstance(error, errors.StoreClosed) else type(error)(f"{display_path}: {error}")


cdef inline object lock_error(int error, bytes path, int owner_pid):
    """Return the exception for a failure to lock the queue directory. `error` is an errno."""
    from os import fsdecode

    from telha_queue import errors

    display_path = fsdecode(path)
    if error == EAGAIN:  # the lock is already held
        return errors.StoreLocked(display_path, owner_pid or None)
    return errors.path_error(display_path, error)


cdef inline object forked_error():
    """Return the exception for using a store in a forked child."""
    from telha_queue import errors

    return errors.StoreForked()


cdef inline object _uuid(bytes job_id):
    from uuid import UUID

    return UUID(bytes=job_id)
