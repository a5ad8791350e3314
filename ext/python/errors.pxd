"""From a fault of the core to an error of telha_queue/errors.py. Needs the GIL; errors are made nowhere else."""

from libc.errno cimport EAGAIN
from libc.stdint cimport uint64_t

from record.command cimport RETRY
from storage.storage cimport (
    CODE_AWAITED, CODE_CLOSED, CODE_CORRUPT, CODE_FORKED, CODE_IDEMPOTENCY_CONFLICT, CODE_INVALID_TRANSITION,
    CODE_LEASE_CONFLICT, CODE_NOT_FOUND, CODE_UNIQUE_CONFLICT, CODE_UNSUPPORTED_VERSION, CODE_WRITE_FAILED, Status,
)


cdef inline object error_of(
    Status* status, bytes job_id, uint64_t presented, bytes place=None, bytes where=None, int verb=RETRY, str asked=None
):
    """The exception that a fault stands for. What of its text leads through `place` is told as being in `where`.

    `asked` is the name of a verb that moves no job.
    """
    from telha_queue import errors

    job = None if job_id is None else _uuid(job_id)
    if status.code == CODE_NOT_FOUND:
        return errors.JobNotFound(job)
    if status.code == CODE_LEASE_CONFLICT:
        return errors.LeaseConflict(job, held=status.generation, presented=presented, state=status.state)
    if status.code == CODE_INVALID_TRANSITION:
        from telha_queue.model.transitions import Verb

        return errors.InvalidTransition(job, verb=asked or Verb(verb).name.lower(), state=status.state)
    if status.code == CODE_IDEMPOTENCY_CONFLICT:
        return errors.IdempotencyConflict(job)
    if status.code == CODE_UNIQUE_CONFLICT:
        return errors.UniqueConflict(job, state=status.state)
    if status.code == CODE_AWAITED:
        return errors.JobAwaited(job)
    if status.code == CODE_CORRUPT:
        return errors.CorruptRecord(f"job {job}: {status.reason.decode()}" if job else status.reason.decode())
    if status.code == CODE_UNSUPPORTED_VERSION:
        return errors.UnsupportedVersion("written in a format of a newer release")
    if status.code == CODE_CLOSED:
        return errors.StoreClosed()
    if status.code == CODE_FORKED:
        return forked_error()
    cdef bytes told = status.rocks_status().ToString()
    text = (resolve_fd_paths(told) if place is None else told.replace(place, where)).decode(errors="replace")
    if status.code == CODE_WRITE_FAILED:
        text = f"an earlier write failed, and until the queue is opened again it takes no more: {text}"
    outcome = "unknown" if status.outcome_unknown else "none"
    if status.rocks_status().IsNoSpace():
        return errors.StorageFull(text, outcome=outcome)
    if status.rocks_status().IsCorruption():
        return errors.CorruptionError(text, outcome=outcome)
    return errors.StorageError(text, outcome=outcome)


cdef inline bytes resolve_fd_paths(bytes text):
    """A text with the directories named that it reaches through descriptors, see storage/owner_lock.hpp."""
    import re
    from os import readlink

    for way in sorted(set(re.findall(rb"/proc/self/fd/[0-9]+", text)), key=len, reverse=True):
        try:
            text = text.replace(way, readlink(way))
        except OSError:  # it was closed
            pass
    return text


cdef inline int raise_for(Status* status) except -1:
    """Raise what a fault stands for, if it is one."""
    if not status.ok():
        raise error_of(status, None, 0)
    return 0


cdef inline object open_error(Status* status, bytes path, bytes place):
    """The exception for a store that could not be opened."""
    from os import fsdecode

    from telha_queue import errors

    text = status.rocks_status().ToString().decode(errors="replace")
    where = fsdecode(path)
    # RocksDB's own lock: somebody has opened the database without this library.
    if "lock hold by current process" in text or f"{fsdecode(place)}/LOCK: Resource temporarily unavailable" in text:
        return errors.StoreLocked(where, None)
    error = error_of(status, None, 0, place, path)
    return error if isinstance(error, errors.StoreClosed) else type(error)(f"{where}: {error}")


cdef inline object lock_error(int error, bytes path, int owner_pid):
    """The exception for a directory that could not be owned."""
    from os import fsdecode

    from telha_queue import errors

    where = fsdecode(path)
    if error == EAGAIN:  # the lock is somebody's
        return errors.StoreLocked(where, owner_pid or None)
    return errors.path_error(where, error)


cdef inline object forked_error():
    """The exception for a process that may use no store."""
    from telha_queue import errors

    return errors.StoreForked()


cdef inline object _uuid(bytes job_id):
    from uuid import UUID

    return UUID(bytes=job_id)
