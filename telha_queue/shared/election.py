"""`telha.shared`: the locks that decide which process owns a shared queue, and the settings for its next owner.

The locks are open file description locks on single bytes. The kernel releases them when a process dies, they can be
tested without being taken, and they work between versions whose socket protocols differ.
"""

from __future__ import annotations

import enum
import fcntl
import json
import logging
import os
import re
import selectors
import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple, Self
from weakref import WeakSet

from telha_queue._internal.descriptors import Descriptor
from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.green import green_library
from telha_queue._internal.platform import IS_LINUX, lock_range, watch_cpu
from telha_queue._internal.process import reserve_standard_descriptors
from telha_queue.engines.rocks.paths import LOCK_NAME, prepare_directory, sync, validate_path
from telha_queue.errors import InvalidPath, PermissionDenied, ServerUnreachable, path_error
from telha_queue.shared.settings import Settings

FILE_NAME = "telha.shared"
LOG_NAME = "telha.messages"  # not *.log, the suffix of WAL files
TIMEOUT_SECS = 60.0
_MIN_POLL_SECS = 0.002
_MAX_POLL_SECS = 0.1
_WARNING_SECS = 10.0
_HEARTBEAT_SECS = 1.0
_MAX_PAUSE_SECS = 1.0
"""The most that one pause counts towards `TIMEOUT_SECS`."""

log = logging.getLogger("telha_queue.shared")


class Lock(enum.IntEnum):
    """The offset of each lock."""

    MUTEX = 0
    """Required to use the record and to take any other lock but BUSY and HEARTBEAT."""
    CLIENTS = 1
    """Shared by all open clients that are not passive, connected or not."""
    OWNER = 2
    """Held from before an owner is started until it has closed the store."""
    SERVER = 3
    """The owner is a server, which never yields."""
    STOP = 4
    """Asks the background owner to exit."""
    BUSY = 5
    """The store is being opened, closed or used by a command. These have no time limit while the holder runs."""
    PASSIVE = 6
    """Shared by clients that only keep the owner from exiting, such as monitoring commands."""
    SETTINGS = 7
    """Shared by clients that do not let a later client change any setting."""
    HEARTBEAT = 8
    """The holder of BUSY updates the file's modification time while it runs, if it can start a thread."""


_SHARED_LOCKS = (Lock.CLIENTS, Lock.PASSIVE, Lock.SETTINGS)


class Record(NamedTuple):
    """The contents of the file. They apply only while CLIENTS or OWNER is held."""

    settings: Settings
    stated: Settings
    """The settings that clients have required since the queue last had no client."""
    uid: int
    build: str
    """Identifies the installation that started the background owner."""
    had_owner: bool
    """Whether the clients may hold leases from an earlier owner."""


class ElectionFile:
    """One open description of the file, and thus one set of locks. A forked child drops its copy. Raises OSError."""

    def __init__(self, descriptor: int) -> None:
        self._descriptor = Descriptor(descriptor)
        self._pid = os.getpid()  # a fork from C, as in uWSGI, runs no fork handler
        self._heartbeat: _Heartbeat | None = None
        _open_files.add(self)

    @classmethod
    def open(cls, directory: DirectoryHandle, *, create: bool = True) -> Self:
        """Open the file of a queue. Raises InvalidPath if the queue has been deleted."""
        reserve_standard_descriptors()
        queue = _stat_queue_file(directory, LOCK_NAME)
        flags = os.O_RDWR | os.O_NOFOLLOW
        if create:
            with suppress(FileExistsError):
                file = cls(directory.open(FILE_NAME, flags | os.O_CREAT | os.O_EXCL))
                if queue.st_uid != os.geteuid():
                    with suppress(OSError):  # only root can
                        os.fchown(file.fileno(), queue.st_uid, queue.st_gid)
                return file
        return cls(directory.open(FILE_NAME, flags))

    def fileno(self) -> int:
        """Return the descriptor, or -1 once it is closed."""
        return self._descriptor.fileno()

    def is_current(self) -> bool:
        """Return False if the file has been closed, deleted or inherited."""
        try:
            return self._pid == os.getpid() and os.fstat(self.fileno()).st_nlink > 0
        except OSError:
            return False

    def try_lock(self, lock: Lock) -> bool:
        try:
            lock_range(self.fileno(), fcntl.F_RDLCK if lock in _SHARED_LOCKS else fcntl.F_WRLCK, lock, 1)
        except (BlockingIOError, PermissionError):
            return False
        return True

    def lock(self, lock: Lock, poller: Poller) -> None:
        while not self.try_lock(lock):
            poller.pause(lock=lock)

    def unlock(self, lock: Lock) -> None:
        lock_range(self.fileno(), fcntl.F_UNLCK, lock, 1)

    def begin_busy(self, *, needs_cpu: bool = False) -> None:
        """Take `Lock.BUSY`, so that others wait for as long as this process runs. Ended by `end_busy` or `close`.

        With `needs_cpu`, the calling thread must run. A command may be blocked on its output, as under a pager.
        """
        self.end_busy()
        if not green_library():  # a green thread cannot run while the store opens
            with suppress(RuntimeError):  # the thread limit
                self._heartbeat = _Heartbeat(self, needs_cpu)
                self.try_lock(Lock.HEARTBEAT)
        self.try_lock(Lock.BUSY)

    def end_busy(self) -> None:
        self._stop_heartbeat()
        self.unlock(Lock.BUSY)
        self.unlock(Lock.HEARTBEAT)

    def is_locked(self, lock: Lock) -> bool:
        """Return whether another description holds the lock."""
        return lock_range(self.fileno(), fcntl.F_WRLCK, lock, 1, is_test=True) != fcntl.F_UNLCK

    def is_in_use(self) -> bool:
        """Return whether the queue has a client or a server."""
        return self.is_locked(Lock.CLIENTS) or self.is_locked(Lock.SERVER)

    def read(self) -> Record | None:
        """Return the record, or None if it is missing or damaged."""
        line = os.pread(self.fileno(), os.fstat(self.fileno()).st_size, 0).partition(b"\n")[0]
        try:
            fields = json.loads(line)
            return Record._make(fields[name] for name in Record._fields)
        except (ValueError, TypeError, KeyError):
            return None

    def write(self, record: Record) -> None:
        """Replace the record. It needs no fsync, because no lock survives a power failure."""
        line, offset = json.dumps(record._asdict()).encode() + b"\n", 0
        while offset < len(line):
            offset += os.pwrite(self.fileno(), line[offset:], offset)
        os.ftruncate(self.fileno(), offset)

    def close(self, *, unlocks: bool = True) -> None:
        """Close the file. Without `unlocks`, the locks stay with other processes that have the descriptor."""
        self._stop_heartbeat()
        if unlocks and self._pid == os.getpid():  # a child that was just forked may still have a copy
            with suppress(OSError, ValueError):  # already closed
                lock_range(self.fileno(), fcntl.F_UNLCK, 0, 0)
        with suppress(OSError):
            self._descriptor.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _stop_heartbeat(self) -> None:
        heartbeat, self._heartbeat = self._heartbeat, None
        if heartbeat is not None and self._pid == os.getpid():
            heartbeat.stop()


class _Heartbeat:
    """Updates the modification time of the election file. Raises RuntimeError if its thread cannot start."""

    def __init__(self, file: ElectionFile, needs_cpu: bool) -> None:
        has_run = watch_cpu() if needs_cpu else lambda: True
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._run, args=(file, has_run), name="telha-heartbeat", daemon=True)
        self._thread.start()

    def stop(self) -> None:
        self._stopped.set()
        self._thread.join()

    def _run(self, file: ElectionFile, has_run: Callable[[], bool]) -> None:
        while not self._stopped.wait(_HEARTBEAT_SECS):
            with suppress(OSError):
                if has_run():
                    os.utime(file.fileno())


class Poller:
    """Paces a wait for another process. Polling keeps signal handlers and green threads running."""

    def __init__(
        self, directory: DirectoryHandle, check: Callable[[], None] = lambda: None, timeout_secs: float | None = None
    ) -> None:
        """`check` runs before each pause, and ends the wait by raising. `timeout_secs` replaces `TIMEOUT_SECS`."""
        self._timeout_secs = timeout_secs
        self._check = check
        self._has_warned = False
        self._directory = directory
        self._start_time = self._pause_time = time.monotonic()
        self._silent_secs = 0.0
        self._modified_ns = 0

    def pause(self, sock: socket.socket | None = None, lock: Lock = Lock.OWNER) -> bool:
        """Sleep briefly, or until `sock` is readable, and return whether it is. The wait is for the holder of `lock`.

        Raises ServerUnreachable after `TIMEOUT_SECS` in which no holder of `Lock.BUSY` was running.
        """
        self._check()
        now, timeout_secs = time.monotonic(), self._timeout_secs or TIMEOUT_SECS
        self._silent_secs += min(now - self._pause_time, _MAX_PAUSE_SECS)  # this process may have been suspended
        self._pause_time = now
        with ElectionFile.open(self._directory) as file:
            if file.is_locked(Lock.BUSY) and self._is_busy_holder_running(file, timeout_secs):
                self._silent_secs = 0
            if self._silent_secs > timeout_secs:
                raise ServerUnreachable(
                    f"{self._directory.path} is held by {self._name_holder(file, lock)}, which has not responded for "
                    f"{timeout_secs:g} s; resume or end it, and read {LOG_NAME}"
                )
            if now - self._start_time > _WARNING_SECS and not self._has_warned:
                self._has_warned = True
                log.warning("still waiting for %s, which holds %s", self._name_holder(file, lock), self._directory.path)
        pause_secs = min(_MIN_POLL_SECS + (now - self._start_time) / 8, _MAX_POLL_SECS)
        if sock is None:
            time.sleep(pause_secs)
            return False
        with selectors.DefaultSelector() as selector:
            selector.register(sock, selectors.EVENT_READ)
            return bool(selector.select(pause_secs))

    def _is_busy_holder_running(self, file: ElectionFile, timeout_secs: float) -> bool:
        if file.is_locked(Lock.HEARTBEAT):  # also detects a frozen control group, or a holder in another container
            previous_ns, self._modified_ns = self._modified_ns, os.fstat(file.fileno()).st_mtime_ns
            return previous_ns != self._modified_ns
        if self._silent_secs <= timeout_secs:  # reading /proc is slow
            return False
        return not any(holder.is_suspended for holder in find_holders(self._directory.join(FILE_NAME), Lock.BUSY))

    def _name_holder(self, file: ElectionFile, awaited: Lock) -> str:
        lock = next(filter(file.is_locked, (Lock.BUSY, awaited, Lock.MUTEX)), None)
        if lock is None:  # a server that is embedded in an application holds no lock here
            return f"the process named in {LOCK_NAME}"
        if not IS_LINUX:
            return f"a process that has {FILE_NAME} open (see lsof)"
        holders = find_holders(self._directory.join(FILE_NAME), lock)
        suspended = [holder for holder in holders if holder.is_suspended]
        return " and ".join(map(str, suspended or holders)) or "a process in another container or of another user"


def stop_background_owner(file: ElectionFile, poller: Poller) -> None:
    """Make the background owner, if any, close the store, and wait for that. Requires `Lock.MUTEX`."""
    file.try_lock(Lock.STOP)
    while file.is_locked(Lock.OWNER):
        poller.pause()
    file.unlock(Lock.STOP)


def open_directory(path: str | os.PathLike[str], create: bool) -> DirectoryHandle:
    """Validate and create a queue directory as an exclusive open does, but leave the store closed."""
    return open_or_create_directory(path, create)[0]


def open_or_create_directory(path: str | os.PathLike[str], create: bool) -> tuple[DirectoryHandle, bool]:
    """Like `open_directory`, but also return whether the queue is new. That is true for only one concurrent caller."""
    is_new = False
    name = validate_path(path)
    reserve_standard_descriptors()
    prepare_directory(name, create)
    with path_errors(name):
        directory = DirectoryHandle(name)
        with suppress(FileExistsError):  # a directory with other files but not this one would be rejected
            os.close(directory.open(LOCK_NAME, os.O_WRONLY | os.O_CREAT | os.O_EXCL))
            is_new = True
        if not directory.has(FILE_NAME):
            sync(directory.join(""))
    return directory, is_new


def require_files(directory: DirectoryHandle) -> None:
    """Raise InvalidPath if an open queue has been deleted. Writes to its unlinked files would still succeed."""
    for name in (LOCK_NAME, "CURRENT"):
        _stat_queue_file(directory, name)


def _stat_queue_file(directory: DirectoryHandle, name: str) -> os.stat_result:
    try:
        return directory.stat(name)
    except FileNotFoundError:
        raise InvalidPath(f"{directory.path}: the queue was deleted while it was open; open it again") from None


def require_user(path: str, uid: int) -> None:
    """Raise PermissionDenied unless this process runs as `uid`."""
    if uid != os.geteuid():
        raise PermissionDenied(
            f"{path} belongs to uid {uid}, and only one user can share a queue; "
            f"run as that user instead of uid {os.geteuid()}, or connect through telha serve"
        )


@contextmanager
def path_errors(path: str) -> Iterator[None]:
    """Convert an OSError to InvalidPath or StorageError."""
    try:
        yield
    except OSError as error:
        if error.errno is None:  # for example, TimeoutError from the application's signal handler
            raise
        raise path_error(path, error.errno) from None


def _drop_inherited_files() -> None:
    for file in list(_open_files):
        file.close(unlocks=False)


_open_files: WeakSet[ElectionFile] = WeakSet()
os.register_at_fork(after_in_child=_drop_inherited_files)


# `fcntl` reports no process for an open file description lock, but /proc lists such locks with each descriptor.
_WRITE_LOCK = re.compile(r"^lock:.* OFDLCK +ADVISORY +WRITE .* (\d+) (\d+)$", re.MULTILINE)


class Holder(NamedTuple):
    """A process that holds a lock."""

    pid: int
    name: str
    is_suspended: bool
    """It was stopped by a signal, as by Ctrl-Z, or by a debugger."""

    def __str__(self) -> str:
        return f"{'suspended ' if self.is_suspended else ''}process {self.pid} ({self.name!r})"


def find_holders(path: str, offset: int) -> list[Holder]:
    """Return the holders of the write lock on one byte of a file, except those that /proc hides from this process."""
    holders = []
    with suppress(OSError):
        status = os.stat(path)
        for pid in filter(str.isdigit, os.listdir("/proc")):
            with suppress(OSError):  # it has exited, or belongs to another user
                descriptors = Path("/proc", pid, "fd").iterdir()
                if any(_has_lock(link, os.path.basename(path), status, offset) for link in descriptors):
                    head, _, tail = Path("/proc", pid, "stat").read_text(errors="replace").rpartition(") ")
                    holders.append(Holder(int(pid), head.partition("(")[2], tail.startswith(("T", "t"))))
    return holders


def _has_lock(link: Path, name: str, status: os.stat_result, offset: int) -> bool:
    with suppress(FileNotFoundError):  # closed since the listing
        # The name comes first, because stat() would hang on another process's file on a dead network mount.
        if link.readlink().name == name and os.path.samestat(link.stat(), status):
            ranges = _WRITE_LOCK.findall((link.parent.with_name("fdinfo") / link.name).read_text())
            return any(int(first) <= offset <= int(last) for first, last in ranges)
    return False
