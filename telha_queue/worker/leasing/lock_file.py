"""A worker's lock file, which proves that the worker has died and lists the leases that it held.

The worker and its task processes share one `flock`, so the kernel releases it when the last of them ends. The leases
are listed because a worker id need not be unique. The list may include leases that have ended, which fencing makes
harmless. It lacks those of a call in flight, so the file of a worker with a generated id also names the scope to search
for them. A lease that is not found waits for its deadline, so no failure here matters, and nothing is fsynced.
"""

from __future__ import annotations

import hashlib
import logging
import mmap
import os
import random
import re
import secrets
import socket
import stat
import struct
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from multiprocessing import reduction
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple
from uuid import UUID

from telha_queue._internal._worker import pack_leases
from telha_queue._internal.descriptors import Descriptor
from telha_queue._internal.platform import IS_LINUX, after_fork
from telha_queue._internal.text import environment_value
from telha_queue.job import Lease
from telha_queue.queue import Queue
from telha_queue.render.disk import directory_of
from telha_queue.scope import Scope
from telha_queue.worker.execution.running_job import RunningJob

if sys.platform != "win32":
    import fcntl

log = logging.getLogger("telha_queue.worker")

DIRECTORY_VARIABLE = "TELHA_WORKER_LOCK_DIR"
_FORMAT_VERSION = 1
_HEADER = struct.Struct("=48sQQ256s")
"""How the process ended, if known; the file's own device and inode, since a copy is never locked; the worker id."""
_LEASE = struct.Struct("=32s16sQ8x")
"""Scope, job id and generation. Both sizes are multiples of 64, so a write that stops at a page tears no entry."""
_SPARE_BYTES = 1024 * _LEASE.size
_STALE_SECS = 7 * 86_400
_MAX_LIVE_CHECKS = 16
"""Bounds the cost of a search among many live workers, all of which search."""
_SEARCHABLE_NAME = re.compile(r"\w+-\w+-(?:all|(?P<scope>[0-9a-f]{64}))\.(?:lock|(?P<first_search_secs>\d+)\.dead)")
"""The scope to search is in the name, because the header has no spare field."""
_SEARCH_PERIOD_SECS = 300
"""How long after a worker's death its last call may commit and still be found. This is the default lease TTL."""
_SEARCH_BACKOFF = 0.25
"""The time between searches, as a fraction of the time since the first."""


class Search(NamedTuple):
    """Where to find a worker's leases by its id, which must be a generated one. None stands for all scopes."""

    scope: Scope | None


class DeadWorker(NamedTuple):
    """The contents of a lock file that no process holds."""

    worker_id: str
    cause: str
    leases: list[Lease]
    search: Search | None


class LockDirectory(NamedTuple):
    """The lock files of the workers that use one queue, with one token, under one kernel."""

    path: Path
    prefix: str

    @classmethod
    def open(cls, queue: Queue) -> LockDirectory | None:
        """Create the directory if needed. Returns None on Windows and for a queue in memory. Raises OSError."""
        if sys.platform == "win32":
            return None
        parent, address = directory_of(queue), ""
        if queue._engine.client_identity:
            parent, address = _machine_directory(), queue._engine.client_identity
        elif parent is None:
            return None
        elif os.stat(parent).st_uid not in (0, os.geteuid()):
            # The queue's owner could not copy or delete our directory, but could replace it with a link.
            parent, address = _machine_directory(), os.path.realpath(parent)
        path = Path(parent, f"telha-workers-{os.geteuid()}").absolute()
        path.mkdir(0o700, exist_ok=True)
        status = path.lstat()
        # Not 0o022: a Kubernetes volume with fsGroup is made writable by that group.
        if not stat.S_ISDIR(status.st_mode) or status.st_uid != os.geteuid() or status.st_mode & 0o002:
            raise PermissionError(f"{path} must be a directory that belongs to this user, and that others cannot write")
        identity = ascii((_FORMAT_VERSION, _kernel_id(), address))
        return cls(path, hashlib.sha256(identity.encode()).hexdigest()[:24])

    def unlocked_files(self) -> Iterator[BinaryIO]:
        """Yield the files of dead workers that are due. Each is locked meanwhile, so that one process handles it."""
        paths, live = [*self.path.glob(f"{self.prefix}-*.lock")], 0
        paths += filter(_is_search_due, self.path.glob(f"{self.prefix}-*.dead"))
        for path in random.SystemRandom().sample(paths, len(paths)):
            with _if_unlocked(path) as file:
                if file is not None:
                    yield file
                elif (live := live + 1) == _MAX_LIVE_CHECKS:
                    return

    def has_live_namesake(self, dead_file: BinaryIO, worker_id: str) -> bool:
        """Return True if a live worker shares a dead one's id, as after a fork between its creation and its start."""
        for path in set(self.path.glob("*.lock")) - {Path(dead_file.name)}:
            with suppress(FileNotFoundError, struct.error), open(path, "rb") as file:
                if _text(_HEADER.unpack(file.read(_HEADER.size))[-1]) == worker_id:
                    with _if_unlocked(path) as unlocked:
                        if unlocked is None:
                            return True
        return False

    def remove_stale(self) -> None:
        """Delete old files that no worker will handle, such as those from before a reboot."""
        for path in self.path.iterdir():
            with suppress(OSError):
                if time.time() - path.stat().st_mtime > _STALE_SECS:
                    with _if_unlocked(path) as file:
                        if file is not None and path.suffix == ".lock":
                            discard(file, "it was last written over a week ago")
                        elif file is not None:
                            path.unlink()


class LockFile:
    """The file of a live worker. It stays locked until `remove` or the end of the process. Thread-safe."""

    def __init__(
        self,
        directory: LockDirectory,
        worker_id: str,
        all_jobs: Callable[[], Sequence[RunningJob]],
        search: Search | None,
    ) -> None:
        name = f"{directory.prefix}-{secrets.token_hex(8)}"
        if search is not None:
            name += "-all" if search.scope is None else f"-{search.scope.key.hex()}"
        self.path = directory.path / f"{name}.lock"
        self._all_jobs = all_jobs
        self._lock = threading.Lock()
        self._next_offset = self._rewrite_offset = 0
        draft = self.path.with_suffix(".new")  # it must not be found before it is locked
        fd = os.open(draft, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600)
        self._descriptor = Descriptor(fd)
        try:
            fcntl.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
            with _if_unlocked(draft) as again:
                if again is not None:
                    raise OSError(f"the file system of {directory.path} does not enforce locks")
            header = _HEADER.pack(b"", *_identity(fd), worker_id.encode())
            if os.write(fd, header) < len(header):
                raise OSError(f"no space for {draft}")
            self._mapping = _keep_locked(fd)
            draft.rename(self.path)
        finally:
            draft.unlink(missing_ok=True)
        _open_files.add(self)

    def fileno(self) -> int:
        """Return the descriptor, or -1 if it has been closed."""
        return self._descriptor.fileno()

    def share(self) -> object:
        """Return an argument for a spawned process, which holds the lock for as long as it keeps that argument."""
        if (fd := self.fileno()) < 0:
            self.remove()  # it could be unlocked while that process runs
            return None
        return _SharedLock(fd)

    def add(self, jobs: Sequence[RunningJob]) -> None:
        """List new leases, which `all_jobs` must already include. Occasionally overwrite those that have ended."""
        with self._lock:
            if self._next_offset >= self._rewrite_offset:
                jobs, self._next_offset = self._all_jobs(), _HEADER.size
                self._rewrite_offset = 2 * len(jobs) * _LEASE.size + _SPARE_BYTES
            try:
                os.pwrite(self.fileno(), pack_leases(jobs), self._next_offset)
                self._next_offset += len(jobs) * _LEASE.size
            except OSError:
                self._rewrite_offset = 0

    def remove(self) -> None:
        """Delete and unlock the file of a worker that holds no lease."""
        with self._lock, suppress(OSError):
            self.path.unlink(missing_ok=True)
            self._close()

    def _close(self) -> None:
        if self.fileno() >= 0:  # otherwise the mapping's own descriptor may now be one of the program's
            self._mapping.close()
            self._descriptor.close()
            _open_files.discard(self)


class _SharedLock(NamedTuple):
    fd: int

    def __reduce__(self) -> tuple[Any, ...]:
        return _adopt, (reduction.DupFd(self.fd),)


def _adopt(inherited: Any) -> mmap.mmap | None:
    os.set_inheritable(fd := inherited.detach(), False)
    with suppress(ValueError):  # the file has been truncated
        return _keep_locked(fd)
    return None


_open_files: set[LockFile] = set()


def _close_inherited() -> None:
    """A fork is not part of the worker, and may outlive it indefinitely."""
    for file in _open_files.copy():
        file._close()


after_fork(_close_inherited)


def _keep_locked(fd: int) -> mmap.mmap:
    """Return a mapping that is never read. It holds the lock even if the program closes all of its descriptors."""
    return mmap.mmap(fd, 1, access=mmap.ACCESS_READ)


def record_cause(path: str, cause: str) -> None:
    """Record how a worker's process ended, unless the worker has removed its file."""
    with suppress(OSError), open(path, "r+b") as file:
        file.write(cause.encode())


def read_dead_worker(file: BinaryIO) -> DeadWorker | None:
    """Read one of the `unlocked_files`. Returns None if it proves nothing."""
    header, entries = file.read(_HEADER.size), file.read()
    if len(header) < _HEADER.size:
        return None
    cause, device, inode, worker = _HEADER.unpack(header)
    if (device, inode) != _identity(file.fileno()):
        return None
    cause, worker = _text(cause), _text(worker)
    leases = dict.fromkeys(_LEASE.iter_unpack(entries[: len(entries) - len(entries) % _LEASE.size]))
    leases.pop(_LEASE.unpack(bytes(_LEASE.size)), None)  # a short write on a full disk leaves a hole
    held = [Lease(Scope(scope), UUID(bytes=job_id), worker, generation) for scope, job_id, generation in leases]
    search = None
    if name := _SEARCHABLE_NAME.fullmatch(Path(file.name).name):
        search = Search(Scope(bytes.fromhex(name["scope"])) if name["scope"] else None)
    return DeadWorker(worker, cause, held, search)


def discard(file: BinaryIO, reason: str) -> None:
    """Delete one of the `unlocked_files` whose leases have not been reclaimed."""
    os.unlink(file.name)
    log.warning("discarded the lock file %s, so any leases that it lists must expire: %s", file.name, reason)


def schedule_search(file: BinaryIO) -> None:
    """Keep a file whose leases have been reclaimed for another search, or delete it after the last one.

    The schedule is in the file's name and modification time, so the workers share the searches, and any may stop.
    """
    path, now_secs = Path(file.name), time.time()
    first_secs = _first_search_secs(path)
    if first_secs is None:
        file.truncate(_HEADER.size)
        path.rename(path.with_suffix(f".{int(now_secs)}.dead"))
    elif abs(now_secs - first_secs) >= _SEARCH_PERIOD_SECS:
        path.unlink()
    os.utime(file.fileno(), (now_secs, now_secs))


def _is_search_due(path: Path) -> bool:
    with suppress(OSError):  # another worker has deleted it
        if (first_secs := _first_search_secs(path)) is not None:
            last_secs = path.stat().st_mtime
            return abs(time.time() - last_secs) >= (last_secs - first_secs) * _SEARCH_BACKOFF  # the clock may step back
    return False


def _first_search_secs(path: Path) -> int | None:
    name = _SEARCHABLE_NAME.fullmatch(path.name)
    return int(name["first_search_secs"]) if name and name["first_search_secs"] else None


def _text(field: bytes) -> str:
    return field.rstrip(b"\0").decode(errors="replace")


@contextmanager
def _if_unlocked(path: Path) -> Iterator[BinaryIO | None]:
    with ExitStack() as stack:
        file: BinaryIO | None
        try:
            file = stack.enter_context(open(path, "r+b", buffering=0))
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            stack.callback(fcntl.flock, file, fcntl.LOCK_UN)  # a fork would otherwise keep it
        except OSError:
            file = None
        yield file


def _identity(fd: int) -> tuple[int, int]:
    status = os.fstat(fd)
    return status.st_dev % 2**64, status.st_ino  # a device number can be negative on macOS


def _machine_directory() -> str:
    """A systemd unit's state directory outlives the unit's private /tmp."""
    state = os.environ.get("STATE_DIRECTORY", "").partition(":")[0]
    return environment_value(DIRECTORY_VARIABLE) or state or tempfile.gettempdir()


def _kernel_id() -> str:
    """Containers share this, but machines do not. A lock that another machine holds may be invisible."""
    return Path("/proc/sys/kernel/random/boot_id").read_text() if IS_LINUX else socket.gethostname()
