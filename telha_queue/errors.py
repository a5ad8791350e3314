"""The exception hierarchy of telha_queue.

Errors expose their details as attributes, so callers never need to parse a message. Every layer, including the compiled
core, imports this module, so it must not import anything from the package.
"""

from __future__ import annotations

import errno
import os
from contextlib import suppress
from typing import Any
from uuid import UUID

_MAX_REPR_CHARACTERS = 80
_MAX_REPR_BITS = 256


class JobError(Exception):
    """Base class of all telha_queue errors. Every subclass can be copied and pickled."""

    def __reduce__(self) -> tuple[Any, ...]:
        # The default calls cls(*args). That fails here: `args` holds the message, not the constructor's arguments.
        return _made_again, (type(self), self.args), self.__dict__


class ConfigError(JobError, ValueError):
    """A setting is missing, malformed or out of range, or conflicts with the settings of a shared queue.

    On PostgreSQL, it is also raised for a missing database, a renamed schema, or a schema that this role can neither
    use nor upgrade.
    """


class InvalidArgument(JobError, ValueError):
    """An argument is outside its documented range. Nothing was changed."""


class InvalidType(InvalidArgument, TypeError):
    """An argument has the wrong type. Nothing was changed."""


class InvalidScope(InvalidArgument):
    """A scope is malformed, or names the system scope where a tenant was expected."""


class InvalidPath(InvalidArgument):
    """A path is unusable: it is empty, inaccessible, a symbolic link, not a directory, or contains unrelated files.

    Parent directories may be symbolic links. A queue's directory must contain `telha.lock` or be empty, apart from a
    fresh volume's entries such as `lost+found`, and cannot be inside another queue or snapshot. Opening another user's
    shared queue raises this error too, or PermissionDenied for root. It is also raised for a PostgreSQL schema
    without a queue, if `create` is false.

    If the directory is deleted, a server or background owner exits once it notices, and calls in shared mode raise this
    error. An exclusive queue raises StorageError, but only when it needs a new file.
    """


class PayloadTooLarge(InvalidArgument):
    """A payload, continuation or batch exceeds its size limit. The message names any setting that raises it."""

    def __init__(self, what: str, *, size_bytes: int, limit_bytes: int, setting: str | None = None) -> None:
        origin = f", set by {setting}" if setting else ""
        super().__init__(f"{what} is {size_bytes} bytes; the limit is {limit_bytes} bytes{origin}")
        self.size_bytes = size_bytes
        self.limit_bytes = limit_bytes


class JobNotFound(JobError, LookupError):
    """The scope has no job with this id.

    A job in another scope raises the same error, so one tenant cannot probe for the ids of another.

    The record of a job that has since been purged raises it when it loads a payload or result above 4,096 bytes.
    """

    def __init__(self, job_id: UUID) -> None:
        super().__init__(f"job {job_id} not found")
        self.job_id = job_id


class ScheduleNotFound(JobError, LookupError):
    """The scope has no stored schedule with this name."""


class ScheduleExists(JobError):
    """The scope already has a stored schedule with this name. Nothing was changed."""


class LeaseConflict(JobError):
    """The lease is no longer valid. Nothing was changed.

    The job was reaped, released, finished or leased again. Discard the result: if the job is unfinished, its current or
    next lease holder will run it.

    `held` is the job's current lease generation, `presented` the caller's, and `state` the job's state as an int.
    `holder` is the worker that has the job now. It is None if the job is not leased, or if the caller may not read it.
    """

    holder: str | None = None  # a server omits it if there is none

    def __init__(self, job_id: UUID, *, held: int, presented: int, state: int, holder: str | None = None) -> None:
        if held < presented:  # a restored queue has not seen the leases that the original issued after the snapshot
            reason = f"lease generation {presented} was not issued by this queue"
        elif held != presented:
            reason = f"lease generation {presented} was superseded by {held}"
        elif state == _LEASED:
            reason = f"lease generation {presented} belongs to another worker"
        else:
            reason = f"lease generation {presented} has ended: the job is {_state_name(state)}"
        if holder is not None:
            reason += f"; the job is leased by {holder!r}"
            self.holder = holder
        super().__init__(f"job {job_id}: {reason}")
        self.job_id = job_id
        self.held = held
        self.presented = presented
        self.state = state


class InvalidTransition(JobError):
    """The operation named by `verb` is not allowed in the job's current `state`. Nothing was changed."""

    def __init__(self, job_id: UUID, *, verb: str, state: int) -> None:
        super().__init__(f"job {job_id}: cannot {verb} a job that is {_state_name(state)}")
        self.job_id = job_id
        self.verb = verb
        self.state = state


class IdempotencyConflict(JobError):
    """The idempotency key belongs to a job with a different kind or payload. Nothing was stored.

    `job_id` is the job that owns the key. It may be an earlier job of the same call; if that call was atomic, that job
    was not stored either.
    """

    def __init__(self, job_id: UUID) -> None:
        super().__init__(f"the idempotency key belongs to job {job_id}, which has a different kind or payload")
        self.job_id = job_id


class UniqueConflict(JobError):
    """An enqueue or retry was rejected because another job holds the unique key. Nothing was changed.

    `job_id` is the job that holds the key and `state` is its state as an int. See `Unique.on_conflict`.
    """

    def __init__(self, job_id: UUID, *, state: int, is_caller: bool = False) -> None:
        remedy = (
            "it is the job that makes this call, so its next run would not be stored; use Unique.one_waiting(key), "
            "or, if no further run is needed, do not enqueue when the key equals job.record.unique_key"
            if is_caller
            else "if it belongs to another task, put each task's name in its keys"
        )
        super().__init__(f"job {job_id} holds this unique key: it is {_state_name(state)}; {remedy}")
        self.job_id = job_id
        self.state = state


class BacklogFull(JobError):
    """A new job would exceed a limit on pending jobs. Nothing was stored.

    `limit` is the name of the limit, and `waiting` is the number of pending jobs that it allows per key.
    """

    def __init__(self, limit: str, *, waiting: int) -> None:
        super().__init__(f"the backlog of limit {limit!r} is full (waiting={waiting}); retry later or raise the limit")
        self.limit = limit
        self.waiting = waiting


class JobAwaited(JobError):
    """A dead job cannot be purged while it blocks other jobs. Retry it or cancel them. Nothing was changed."""

    def __init__(self, job_id: UUID) -> None:
        super().__init__(f"job {job_id}: other jobs are waiting for it; retry it or cancel them")
        self.job_id = job_id


class NotEnded(JobError):
    """`Queue.wait` timed out before the job was completed or dead. Nothing was changed.

    `state` is the last observed state as an int, or pending if an outage prevented every read.
    """

    def __init__(self, job_id: UUID, *, state: int, waited_secs: float) -> None:
        super().__init__(f"job {job_id} is still {_state_name(state)} after {waited_secs:g} s")
        self.job_id = job_id
        self.state = state
        self.waited_secs = waited_secs


class JobFailed(JobError):
    """The job whose result was requested is dead. `dead_reason` is its record's, and `error` its last error, if any.

    If the last attempt's worker is known to have died, the message also says so.
    """

    def __init__(
        self, job_id: UUID, *, kind: str, dead_reason: str, error: str | None, worker_death: str | None = None
    ) -> None:
        summary = ": " + str(error).partition("\n")[0] if error else ""
        if worker_death:
            summary += f" because {worker_death}"
        super().__init__(f"job {job_id} ({kind}) is dead, {dead_reason}{summary}")
        self.job_id = job_id
        self.dead_reason = dead_reason
        self.error = error


class ChangesNotKept(JobError):
    """The change feed is disabled. Enable it with `Queue.keep_changes`."""

    def __init__(self, message: str = "this queue keeps no changes; keep_changes() begins with it") -> None:
        super().__init__(message)


class ChangesLost(JobError):
    """The change feed has been trimmed past `after`, or this queue never issued that sequence number.

    Read the jobs again and resume from `oldest`, the smallest sequence number after which no change is missing.
    A restored or recovered queue skips far ahead of all the numbers it issued before.

    Disabling the feed has the same effect. In each case, the history may differ from what readers saw.
    """

    def __init__(self, after: int, *, oldest: int) -> None:
        super().__init__(f"changes after sequence number {after} are not available; resume after {oldest}")
        self.after = after
        self.oldest = oldest


class UnsupportedByEngine(JobError):
    """The queue's storage engine does not support this operation.

    During a rolling deploy, it is also raised for a new feature until the server or the queue's owner is upgraded.
    """


class Unauthenticated(JobError):
    """The server rejected the token: it is missing, wrong, expired or revoked. Nothing was changed.

    On PostgreSQL, the user or password is wrong. No error's message contains the password.
    """


class PermissionDenied(JobError):
    """The caller is authenticated but lacks permission for this operation or scope. Nothing was changed.

    On PostgreSQL, the role lacks a privilege.
    """


class TooBusy(JobError):
    """The server is at capacity or stopping. Nothing was changed; try again later.

    On PostgreSQL, the pool or the server has no free connection, or the server's `lock_timeout` has passed.
    """


class JobLocked(JobError):
    """Another PostgreSQL transaction has locked the job. Nothing was changed.

    Only the calls of a worker, lease keeper or reaper receive it, and they try again. A program's own calls wait.
    """

    def __init__(self, message: str = "another transaction has locked the job; try again when it has ended") -> None:
        super().__init__(message)


class StorageError(JobError):
    """The store failed.

    `outcome` is "none" if nothing was written, and "unknown" if a write was in progress and may or may not be present
    after the store is reopened. In that case, retry with the same idempotency key or check the job first.

    On a full or failing disk, the first failed write has an unknown outcome. Later writes fail with "none" until the
    store is reopened (see `Queue.reopen`), as they do after a failed flush or compaction. In mode "sync", no read or
    rejection reveals the failed write unless it has become durable. A concurrent call, even a read, can therefore fail
    with "unknown" too; repeat it.

    It is also raised on a read-only file system, and in shared mode if a write is resent after more than ten minutes or
    after its job was purged. Such a write is not repeated.
    """

    def __init__(self, message: str, *, outcome: str = "none") -> None:
        super().__init__(message)
        self.outcome = outcome


class StoreClosed(StorageError):
    """The queue was closed, either explicitly or at interpreter exit."""

    def __init__(self, message: str = "this queue is closed") -> None:
        super().__init__(message)


class ServerUnreachable(StorageError):
    """The server did not respond before the timeout. `outcome` says whether the call may have taken effect.

    In shared mode, a slow call has no time limit while the owner responds. The error is raised in these cases:
    - One call loses its owner 20 times.
    - A reply is 10 s overdue, and the owner then accepts no connection for 60 s.
    - A process that is opening the queue, or a command that has it open, is suspended or blocked for 60 s. Resume or
      end it; the message has its PID unless it is in another container. An exclusive open raises StoreLocked instead.

    On PostgreSQL, no primary is reachable, the server's `transaction_timeout` has passed, or no reply came, even
    because of a lock, within `patience_secs` or 10 s, whichever is longer.
    """


class StoreForked(StoreClosed):
    """This process was forked from one that had a queue open. Use `shared=True`, or open queues after the fork.

    Shared and PostgreSQL queues reconnect in a child, but a `Queue` that is connected to a server does not. If the
    parent has opened any queue exclusively, the child can neither use it nor open another exclusively; use `spawn` or
    `subprocess`. The parent is unaffected.
    """

    def __init__(
        self,
        message: str = "this process was forked from one that had a queue open; a queue belongs to one process: "
        "run workers as threads of it, or open another queue in a process started with spawn",
    ) -> None:
        super().__init__(message)


class StoreLocked(StorageError):
    """The directory is already open. `pid` is the owner's process id, or None if unknown or in another container.

    To use one directory from several processes, open it with `shared=True` in all of them.
    """

    def __init__(self, path: str, pid: int | None) -> None:
        owner = f"process {pid}" if pid else "another process, possibly in another container"
        rule = "to use a queue from several processes, open it with shared=True in each, or connect through a server"
        if pid == os.getpid():
            rule = "that is this process, so share the open Queue or close it first"
        super().__init__(f"{path} is in use by {owner}; {rule}")
        self.path = path
        self.pid = pid


class StorageFull(StorageError):
    """The disk or quota is full. Reads still work, and writes resume once there is space.

    For a directory, the message says how many bytes must be free, which depends on the size of the WAL.

    If PostgreSQL's WAL fills its disk, the server stops, and later calls raise ServerUnreachable. No acknowledged write
    is lost.
    """


def path_error(path: str, number: int | None) -> InvalidPath | StorageError:
    """Convert the errno of a failed file operation to an exception.

    Returns InvalidPath if this process cannot use the path, and StorageError if the disk is at fault, for example
    because it is full, read-only or failing.
    """
    text = f"{path}: {os.strerror(number) if number else 'unknown error'}{_path_remedy(path, number)}"
    if number in _DISK_FULL_ERRNOS:
        return StorageFull(text)
    return InvalidPath(text) if number in _INVALID_PATH_ERRNOS else StorageError(text)


def _path_remedy(path: str, number: int | None) -> str:
    if number == errno.ENOENT and not os.path.isabs(path):
        try:
            os.getcwd()
        except OSError:
            return "; the working directory was deleted, so use an absolute path"
    if number == errno.EACCES and hasattr(os, "geteuid"):
        with suppress(OSError):
            existing = path if os.path.lexists(path) else os.path.dirname(os.path.abspath(path))
            if (owner := os.stat(existing).st_uid) != os.geteuid():
                return f"; {existing} belongs to uid {owner}, so run as that user or give uid {os.geteuid()} access"
    return ""


_DISK_FULL_ERRNOS = (errno.ENOSPC, errno.EDQUOT)
_INVALID_PATH_ERRNOS = (
    *(errno.EACCES, errno.EPERM, errno.ENOENT, errno.ENOTDIR, errno.EISDIR, errno.EEXIST, errno.ENOTEMPTY),
    *(errno.ELOOP, errno.ENAMETOOLONG, errno.EILSEQ, errno.EINVAL, errno.ENXIO, errno.ENODEV, errno.EMLINK),
)


class CorruptionError(StorageError):
    """Stored data is damaged.

    `recover="point_in_time"` handles most WAL damage and a truncated MANIFEST, but not a missing SST file, CURRENT or
    MANIFEST. `Recovered.lost_rows` is a lower bound, since a truncated MANIFEST loses uncounted SST files. Corrupt id,
    clock or scope-name rows do not prevent opening.
    """


class CorruptRecord(CorruptionError):
    """A row cannot be decoded. It is left untouched, is never leased, and does not affect other jobs.

    `Queue.list` omits it, and counts include it in the state of its key. If it was leased, the reaper reports it on
    each pass and logs a warning. A job with two rows can leave a count off by one until `fsck(repair=True)`.
    """


class UnsupportedVersion(CorruptRecord):
    """One row, or the whole store, was written by a newer release in a format this one cannot read.

    That includes a newer RocksDB, and a PostgreSQL schema that is not backward compatible. The data is untouched, so
    upgrade, or use the build that wrote it.
    """


STATE_NAMES = ("pending", "leased", "completed", "failed", "dead")
_LEASED = 1


def short_repr(value: object) -> str:
    """Return a truncated repr for an error message. Never raises, even for an int that is too large to print."""
    if isinstance(value, int) and int.bit_length(value) > _MAX_REPR_BITS:
        return f"an int of {int.bit_length(value)} bits"
    if type(value) is str or type(value) is bytes:
        value = value[:_MAX_REPR_CHARACTERS]  # escapes can make a repr many times larger than its value
    try:
        text = repr(value)
    except Exception:  # noqa: BLE001  # a broken __repr__ must not hide the error being reported
        return f"a {type(value).__name__}"
    return text if len(text) <= _MAX_REPR_CHARACTERS else f"{text[: _MAX_REPR_CHARACTERS - 3]}..."


def _state_name(state: int) -> str:
    return STATE_NAMES[state] if 0 <= state < len(STATE_NAMES) else str(state)


# Serialized errors refer to this function by name, so the name must stay the same across releases.
def _made_again(error_type: type[JobError], args: tuple[Any, ...]) -> JobError:
    return error_type.__new__(error_type, *args)  # sets `args` without running __init__
