"""Connects to the owner of a shared queue, starting a background owner if there is none."""

from __future__ import annotations

import os
import shlex
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from queue import SimpleQueue
from typing import NamedTuple, TypeVar

from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.green import green_library
from telha_queue._internal.platform import MSG_NOSIGNAL
from telha_queue._internal.process import describe_exit
from telha_queue._internal.retry_period import remaining_secs
from telha_queue._internal.unix_socket import ShortPath
from telha_queue.config import QueueConfig
from telha_queue.engines.rocks.paths import LOCK_NAME, validate_path
from telha_queue.errors import (
    ConfigError,
    InvalidPath,
    JobError,
    ServerUnreachable,
    StorageError,
    StoreClosed,
    StoreLocked,
)
from telha_queue.reports import Setting
from telha_queue.shared import election, inheritance, spawn
from telha_queue.shared.election import ElectionFile, Lock, Poller, Record, path_errors
from telha_queue.shared.protocol import SOCKET_NAME, Channel, decode, encode, greet
from telha_queue.shared.settings import (
    Settings,
    conflicts,
    from_resolved,
    stated_settings,
    storing_command,
    to_config,
    to_settings,
    without_overridden,
)

REPORT_MARK = b"\0report\0"
"""Separates a starting owner's report from anything that the interpreter printed before it."""
_OWNER_MODULE = "telha_queue.shared.owner"
_GREETING_SECS = 5.0
_LOCKED_RETRY_SECS = 0.5
_MAX_CRASHES = 5
_MAX_OUTPUT_BYTES = 1000
_SIGNAL_HINTS: dict[int, str] = {
    signal.SIGSYS: " (check the system call filter, such as systemd's SystemCallFilter)",
    signal.SIGKILL: " (check the memory limit)",
}

T = TypeVar("T")
NewSocket = Callable[[], socket.socket]
Wait = Callable[[int, bool], object]


class OwnerInfo(NamedTuple):
    """The process that serves a shared queue."""

    pid: int
    role: str
    """Either "background" or "server"."""
    version: str
    clients: tuple[int, ...]
    """The ids of the other connected processes."""
    config: QueueConfig
    """Its own settings, without the stored values."""
    resolved: dict[str, Setting]


class _OwnerCrashed(Exception):
    """A starting owner exited without a report. The argument says how."""


class Launcher:
    """Makes the connections of one shared queue. Thread-safe, and usable after a fork.

    From the first `connect` until `close`, a background owner stays, and any successor gets the same settings.
    """

    def __init__(
        self,
        path: str | os.PathLike[str],
        config: QueueConfig | None,
        *,
        create: bool = True,
        recovers: bool = False,
        stated: Collection[str] | None = None,
        passive: bool = False,
    ) -> None:
        """Without `config`, settings that the environment leaves unset are adopted from the owner.

        With `stated`, only the named settings are required: a later client may change the others, and a server any.
        A `passive` client requires none, does not activate the reaper, and does not prevent an exclusive open.
        """
        settings = stated_settings(config)
        self.config = to_config(settings)
        """The owner's settings as of the latest `connect`, without the stored values."""
        self.resolved: dict[str, Setting] = {}
        """Its storable settings at that time."""
        names = () if passive else settings if stated is None else stated
        self._stated = {name: value for name, value in settings.items() if name in names}
        self._locks = [Lock.PASSIVE if passive else Lock.CLIENTS]
        if stated is None and not passive:
            self._locks.append(Lock.SETTINGS)
        _reject_root_on_foreign_queue(validate_path(path))
        self.directory, self.is_new_queue = election.open_or_create_directory(path, create)
        self._creates = create
        self._recovers = recovers
        self._registration: ElectionFile | None = None  # holds `_locks`
        self._owner_instance = b""
        self._has_connected = False
        self._is_closed = False

    def connect(self, new_socket: NewSocket | None = None, wait: Wait | None = None) -> Channel:
        """Return a greeted channel, waiting while an owner starts, stops or hands over.

        Raises ConfigError for conflicting settings, PermissionDenied for another user's queue, ServerUnreachable,
        StoreClosed after `close`, and the errors of an exclusive open.
        """
        timeout_secs = remaining_secs(election.TIMEOUT_SECS)
        poller, crashes, start_time = Poller(self.directory, self._require_open, timeout_secs), 0, time.monotonic()
        may_replace = True
        with path_errors(self.directory.path):
            while True:
                try:
                    self._require_open()
                    if self._registration is None or not self._registration.is_current():
                        self._register_despite_stored(poller, new_socket, wait)
                    if channel := _dial(self.directory, poller, new_socket, wait):
                        if not (may_replace and self._would_be_better_owner(channel)):
                            return self._accept(channel, poller)
                        channel.close()
                        may_replace = False
                        self._run_off_main_thread(self._replace_owner, poller)
                        continue
                    if self._run_off_main_thread(self._start_owner, poller):
                        continue
                except StoreLocked:  # an established client waits for an exclusive opener that came between two owners
                    if not self._has_connected or time.monotonic() - start_time > timeout_secs:
                        raise
                    time.sleep(_LOCKED_RETRY_SECS)
                except _OwnerCrashed as crash:
                    if (crashes := crashes + 1) == _MAX_CRASHES:
                        raise StorageError(f"the owner of {self.directory.path} failed to start: {crash}") from None
                poller.pause()

    def close(self) -> None:
        """Stop counting as a client, and make `connect` raise StoreClosed. Idempotent."""
        self._is_closed = True
        if self._registration is not None:
            self._registration.close()

    def _require_open(self) -> None:
        if self._is_closed:
            self.close()  # again, in case this thread has registered since
            raise StoreClosed

    def _run_off_main_thread(self, step: Callable[[Poller], T], poller: Poller) -> T:
        """Run a locking step outside the main thread, where a signal handler that uses the queue would deadlock."""
        is_main = threading.get_ident() == threading.main_thread().ident
        if not (is_main and self._has_connected) or green_library() or sys.is_finalizing():
            return step(poller)
        outcomes: SimpleQueue[T | Exception] = SimpleQueue()

        def run() -> None:
            try:
                outcomes.put(step(poller))
            except Exception as error:  # noqa: BLE001  # raised below
                outcomes.put(error)

        thread = threading.Thread(target=run, name="telha-launch", daemon=True)
        try:
            thread.start()
        except RuntimeError:  # the thread limit, or interpreter shutdown
            return step(poller)
        outcome = outcomes.get()
        thread.join()
        if isinstance(outcome, Exception):
            raise outcome
        return outcome

    def _register_despite_stored(self, poller: Poller, new_socket: NewSocket | None, wait: Wait | None) -> None:
        """Register. After a conflict, ask the owner which settings are stored, and try again without those."""
        try:
            self._run_off_main_thread(self._register, poller)
        except ConfigError:
            while not (channel := _dial(self.directory, poller, new_socket, wait)):
                if not self._run_off_main_thread(self._start_owner, poller):
                    poller.pause()
            with closing(channel):
                self._adopt(channel)
            self._run_off_main_thread(self._register, poller)

    def _adopt(self, channel: Channel) -> None:
        self.resolved = from_resolved(channel.greeting.resolved)
        self._stated = without_overridden(self._stated, channel.greeting.settings, self.resolved)

    def _register(self, poller: Poller) -> None:
        """Agree on the settings and become a client."""
        with ExitStack() as stack:
            file = stack.enter_context(ElectionFile.open(self.directory))
            file.lock(Lock.MUTEX, poller)
            old = file.read()
            if (new := self._negotiate(file, old, poller)) != old:
                file.write(new)
            for lock in self._locks:
                file.try_lock(lock)
            file.unlock(Lock.MUTEX)
            stack.pop_all()
            self._registration = file
        self._require_open()

    def _negotiate(self, file: ElectionFile, old: Record | None, poller: Poller) -> Record:
        """Return the record that includes this client, and stop a background owner that does not match it."""
        is_passive = Lock.PASSIVE in self._locks
        if old is not None and (file.is_in_use() or (is_passive and file.is_locked(Lock.OWNER))):
            election.require_user(self.directory.path, old.uid)
            if file.is_locked(Lock.SERVER) and Lock.SETTINGS not in self._locks:
                return old if file.is_locked(Lock.CLIENTS) else old._replace(stated={})
            required = old.stated if file.is_locked(Lock.CLIENTS) else {}
            self._check(old.settings if file.is_locked(Lock.SETTINGS) or file.is_locked(Lock.SERVER) else required)
            new = old._replace(stated=required | self._stated)
            if conflicts(self._stated, old.settings):
                new = new._replace(settings=to_settings(to_config(old.settings | self._stated)))
                election.stop_background_owner(file, poller)
            return new
        # An idle owner passes on no settings, or the result would depend on whether it had exited yet.
        new = Record(to_settings(self.config), self._stated, os.geteuid(), _installation_id(), self._has_connected)
        is_same = old is not None and (old.settings, old.uid, old.build) == (new.settings, new.uid, new.build)
        if (self._recovers or not is_same) and not file.is_in_use():
            election.stop_background_owner(file, poller)
        return new._replace(had_owner=True) if file.is_locked(Lock.OWNER) else new

    def _check(self, settings: Settings) -> None:
        if text := conflicts(self._stated, settings):
            if command := storing_command(self._stated, settings):
                remedy = f"store yours for all of them with `{command} --path {shlex.quote(str(self.directory.path))}`"
            else:
                remedy = "close the queue in every process first, and give a server yours as TELHA_JOBS_* variables"
            raise ConfigError(
                f"{self.directory.path} is already open with {text}; processes that share a queue need the same "
                f"settings: use those, adopt them by omitting config and the TELHA_JOBS_* variables, or {remedy}"
            )

    def _accept(self, channel: Channel, poller: Poller) -> Channel:
        try:
            self._adopt(channel)
            if Lock.SETTINGS in self._locks:
                self._check(channel.greeting.settings)
            self.config = to_config(channel.greeting.settings)
            if channel.greeting.role == "server" and not self._has_connected:
                self._record_server_settings(poller)
        except BaseException:
            channel.close()
            raise
        self._owner_instance = channel.greeting.instance
        self._has_connected = True
        self._creates = self._recovers = False  # a restart must never hide lost data
        return channel

    def _record_server_settings(self, poller: Poller) -> None:
        """Record the settings of a server that is embedded in an application, and so took no part in the election."""
        with ElectionFile.open(self.directory) as file:
            file.lock(Lock.MUTEX, poller)
            if not file.is_locked(Lock.OWNER) and (record := file.read()):
                file.write(record._replace(settings=to_settings(self.config), had_owner=True))

    def _would_be_better_owner(self, channel: Channel) -> bool:
        """Return whether the owner has inherited limits or a low priority that this client does not have."""
        greeting = channel.greeting
        is_new = greeting.instance != self._owner_instance
        return is_new and Lock.CLIENTS in self._locks and inheritance.is_less_restricted_than(greeting.allowances)

    def _replace_owner(self, poller: Poller) -> None:
        """Stop the background owner and start the next one. Does nothing while another process has the mutex."""
        with ElectionFile.open(self.directory) as file, suppress(ConfigError):  # no interpreter to run an owner
            spawn.python_command(_OWNER_MODULE)
            if file.try_lock(Lock.MUTEX) and file.is_locked(Lock.OWNER) and not file.is_locked(Lock.SERVER):
                election.stop_background_owner(file, poller)
                self._start_owner(poller, file)

    def _start_owner(self, poller: Poller, file: ElectionFile | None = None) -> bool:
        """Start an owner and wait until it listens. Returns False if another process has won the election."""
        with ExitStack() as stack:
            file = stack.enter_context(file or ElectionFile.open(self.directory))
            if file.is_locked(Lock.OWNER) or not file.try_lock(Lock.MUTEX) or not file.try_lock(Lock.OWNER):
                return False
            record = file.read() or Record(to_settings(self.config), self._stated, os.geteuid(), "", True)
            file.write(record._replace(build=_installation_id(), had_owner=True))
            file.unlock(Lock.MUTEX)
            request = encode((record.settings, self._creates, self._recovers, record.had_owner))
            ours, theirs = map(stack.enter_context, socket.socketpair())
            path, log_bytes = self.directory.current_path(), _log_size(self.directory)
            try:
                parent = spawn.start_detached(_OWNER_MODULE, path, file.fileno(), theirs.fileno())
            finally:
                file.close(unlocks=False)  # the owner keeps the lock, even if this process dies
            try:
                theirs.close()
                with suppress(OSError):  # the read reports an owner that has died or does not respond
                    ours.settimeout(election.TIMEOUT_SECS)
                    ours.sendall(request, MSG_NOSIGNAL)
                    ours.shutdown(socket.SHUT_WR)
                output, _, report = _read_to_end(ours, poller).partition(REPORT_MARK)
            finally:
                with suppress(OSError):  # after a crash it has already exited, and its status is unaffected
                    os.kill(parent, signal.SIGKILL)
                code = spawn.wait(parent)
        if not report:
            raise _OwnerCrashed(_describe_crash(code, output + _read_log(self.directory, log_bytes)))
        pid, error = decode(report)
        spawn.reap_later(pid)
        if isinstance(error, StoreLocked):
            raise StoreLocked(self.directory.path, error.pid)  # the message depends on which process reports it
        if error is not None:
            raise error
        return True


def describe(path: str | os.PathLike[str]) -> OwnerInfo | None:
    """Describe the live owner of a shared queue, or return None. Starts no owner and creates no file."""
    try:
        directory = DirectoryHandle(validate_path(path))
    except InvalidPath:
        return None
    with path_errors(directory.path):
        try:
            if (channel := _dial(directory, None, None, None)) is None:
                return None
            with closing(channel):
                channel.sock.settimeout(_GREETING_SECS)
                clients = tuple(pid for pid in channel.call("clients", ()) if pid != os.getpid())
        except ConnectionError:
            return None
        except TimeoutError:
            raise ServerUnreachable(f"the owner of {directory.path} does not respond") from None
    greeting = channel.greeting
    config, resolved = to_config(greeting.settings), from_resolved(greeting.resolved)
    return OwnerInfo(greeting.pid, greeting.role, greeting.version, clients, config, resolved)


def is_in_use(path: str | os.PathLike[str]) -> bool:
    """Return whether a queue has a server or a client that is not passive. Creates no file."""
    with suppress(OSError, JobError), ElectionFile.open(DirectoryHandle(validate_path(path)), create=False) as file:
        return file.is_in_use()
    return False


@contextmanager
def idle_owner_stopped(
    path: str | os.PathLike[str], *, spares_passive: bool = False, timeout_secs: float | None = None
) -> Iterator[None]:
    """Stop a background owner that has no clients, and let none start during the block. Otherwise do nothing.

    Passive clients count only with `spares_passive`. If the holder of a lock does not respond within `timeout_secs`
    (see `Poller`), the block runs anyway, and a StoreLocked that it raises names that holder.
    """
    obstacle = None
    with ExitStack() as stack:
        try:
            directory = DirectoryHandle(path)
            file = stack.enter_context(ElectionFile.open(directory, create=False))
            poller = Poller(directory, timeout_secs=timeout_secs)
            while not (has_mutex := file.try_lock(Lock.MUTEX)) and file.is_locked(Lock.OWNER) and not file.is_in_use():
                poller.pause(lock=Lock.MUTEX)
            if has_mutex and not file.is_in_use() and not (spares_passive and file.is_locked(Lock.PASSIVE)):
                election.stop_background_owner(file, poller)
                file.begin_busy()
        except (OSError, JobError) as error:  # the caller's open reports what is wrong
            obstacle = error
        try:
            yield
        except StoreLocked as error:
            if isinstance(obstacle, ServerUnreachable):
                error.args = obstacle.args
            raise


def main(path: str) -> None:
    """Make sure that a queue has an owner. Native code runs this in a new process, since it cannot take the GIL."""
    with closing(Launcher(path, None, create=False, stated=())) as launcher:
        launcher.connect().close()


def _dial(
    directory: DirectoryHandle, poller: Poller | None, new_socket: NewSocket | None, wait: Wait | None
) -> Channel | None:
    """Return a greeted channel, or None if no owner is accepting connections."""
    with ExitStack() as stack:
        sock = stack.enter_context(new_socket() if new_socket else socket.socket(socket.AF_UNIX))
        timeout_secs = sock.gettimeout() if new_socket else None
        try:
            sock.settimeout(_GREETING_SECS)
            short = ShortPath(directory.join(SOCKET_NAME))
            sock.connect(short.resolve())
            while poller is not None and not poller.pause(sock):
                pass
            channel = greet(sock, wait)
        except (FileNotFoundError, ConnectionError, BlockingIOError):  # the last means that the backlog is full
            return None
        sock.settimeout(timeout_secs)
        stack.pop_all()
        return channel


def _read_to_end(sock: socket.socket, poller: Poller) -> bytes:
    data = b""
    with suppress(ConnectionError):
        while True:
            if poller.pause(sock):
                if not (chunk := sock.recv(65536)):
                    break
                data += chunk
    return data


def _log_size(directory: DirectoryHandle) -> int:
    with suppress(OSError):
        return directory.stat(election.LOG_NAME, follow_symlinks=False).st_size
    return 0


def _read_log(directory: DirectoryHandle, offset: int) -> bytes:
    """Return the end of what owners have logged since the log had this size."""
    size = _log_size(directory)
    start = max(offset if offset <= size else 0, size - _MAX_OUTPUT_BYTES)  # it may have been rotated
    flags = os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK
    with suppress(OSError), open(directory.open(election.LOG_NAME, flags), "rb") as log:
        return os.pread(log.fileno(), _MAX_OUTPUT_BYTES, start)
    return b""


def _describe_crash(code: int, output: bytes) -> str:
    ending = f"it ended with {describe_exit(code)}{_SIGNAL_HINTS.get(-code, '')}" if code else "it exited"
    text = output[-_MAX_OUTPUT_BYTES:].decode(errors="replace").strip()
    return f"{ending}; its last output was: {text}" if text else f"{ending}; it printed nothing"


def _installation_id() -> str:
    """Identify this installation. The result changes when the package is reinstalled."""
    path = sys.executable if getattr(sys, "frozen", False) else spawn.BOOTSTRAP
    try:
        return f"{path} {os.stat(path).st_ctime_ns}"
    except OSError:
        return ""


def _reject_root_on_foreign_queue(path: str) -> None:
    """An owner started by root would create files that the queue's user cannot open."""
    if os.geteuid() == 0:
        for candidate in (os.path.join(path, LOCK_NAME), path):
            with suppress(OSError):
                election.require_user(path, os.stat(candidate).st_uid)
                return
