"""The owners of a shared queue: the background process, a server that takes over from it, and short commands."""

from __future__ import annotations

import faulthandler
import logging
import math
import os
import signal
import socket
import sys
import threading
import time
from contextlib import ExitStack, closing, suppress

from telha_queue._internal.directory import DirectoryHandle
from telha_queue._internal.platform import trim_heap
from telha_queue._internal.process import close_queues_before_stores
from telha_queue.config import QueueConfig
from telha_queue.engines.rocks import RocksEngine
from telha_queue.errors import ConfigError, InvalidPath, JobError, StoreClosed, StoreLocked
from telha_queue.job import ReapReport
from telha_queue.queue import Queue
from telha_queue.reaper import Reaper
from telha_queue.reports import Setting
from telha_queue.shared import election, inheritance
from telha_queue.shared.election import LOG_NAME, ElectionFile, Lock, Poller, Record, path_errors
from telha_queue.shared.launch import REPORT_MARK, describe
from telha_queue.shared.protocol import SOCKET_NAME, decode, encode
from telha_queue.shared.service import Service
from telha_queue.shared.settings import conflicts, stated_settings, to_config, to_settings, without_overridden

log = logging.getLogger("telha_queue.owner")

LINGER_SECS = 1.0
"""How long the background owner outlives its last client, so that consecutive commands can reuse it."""
RENEWAL_SECS = 2.0
"""How long a new owner delays its first reaper pass. Lease holders could not renew while there was no owner."""
STOP_SECS = 2.0
"""How long the background owner keeps serving after a stop signal, for clients that were signalled with it."""
EXIT_SECS = 3.0
"""How long it then has to finish its calls and close the store. Clients resend what it leaves unanswered."""
TRIM_SECS = 20.0
"""The least time between two trims of the heap. Only owners trim, because an application's heap may take long."""
MAX_LOG_BYTES = 1024 * 1024
_POLL_SECS = 0.05
_GROUP_POLL_SECS = 1.0
_LOCKED_RETRIES = 3
_DRAIN_SECS = 30.0
_STOP_SIGNALS = {signal.SIGTERM, signal.SIGINT}
# A service manager may send these to every process of the application, to reload it or rotate its logs.
_IGNORED_SIGNALS = {signal.SIGHUP, signal.SIGUSR1, signal.SIGUSR2}


class _OwnedQueue(Queue):
    """An exclusive queue whose owner takes part in the election."""

    def __init__(
        self,
        path: str | os.PathLike[str],
        config: QueueConfig,
        file: ElectionFile,
        create: bool,
        recovers: bool = False,
    ) -> None:
        self.after_close = ExitStack()
        self._reap_time = 0.0
        self._trimmed_time = time.monotonic()
        self._closing = threading.Event()
        close_queues_before_stores()
        file.begin_busy()
        super().__init__(_open_engine(path, config, create, recovers), config)
        file.end_busy()

    def delay_reaping(self) -> None:
        """Give lease holders `RENEWAL_SECS` to reconnect and renew."""
        self._reap_time = time.monotonic() + RENEWAL_SECS

    def reap_delay_secs(self) -> float:
        return max(self._reap_time - time.monotonic(), 0)

    def reap_expired(self, now_us: int | None = None) -> ReapReport:
        if (delay_secs := self.reap_delay_secs()) and self._closing.wait(delay_secs):
            raise StoreClosed
        if time.monotonic() - self._trimmed_time >= TRIM_SECS:
            self._trimmed_time = time.monotonic()
            trim_heap()
        return super().reap_expired(now_us)

    def _close(self) -> None:
        self._closing.set()
        with self.after_close:
            super()._close()


def _open_engine(path: str | os.PathLike[str], config: QueueConfig, create: bool, recovers: bool) -> RocksEngine:
    for _ in range(_LOCKED_RETRIES):  # a killed owner may lose its election locks just before its lock on the store
        with suppress(StoreLocked):
            return RocksEngine.open(path, config, create=create, recovers=recovers)
        time.sleep(_POLL_SECS)
    return RocksEngine.open(path, config, create=create, recovers=recovers)


def take_over(path: str | os.PathLike[str], config: QueueConfig | None = None, *, create: bool = True) -> Queue:
    """Open a queue exclusively for a server, after its background owner has finished its calls and exited.

    Until the queue is closed, clients wait for the caller's `Service`. Settings that they stated stay in force, and a
    conflict with an application's raises ConfigError. Raises PermissionDenied if they run as another user, and the
    errors of `Queue.open`.
    """
    stated = stated_settings(config)
    directory = election.open_directory(path, create)
    with path_errors(directory.path), ExitStack() as stack:
        file, poller = stack.enter_context(ElectionFile.open(directory)), Poller(directory)
        file.lock(Lock.MUTEX, poller)
        while not file.try_lock(Lock.SERVER):
            # Raises StoreLocked with the other server's pid, unless that server is just exiting.
            RocksEngine.open(path, to_config(stated), create=False).close()
            poller.pause(lock=Lock.SERVER)
        old = file.read() if file.is_locked(Lock.CLIENTS) else None
        required = {} if old is None else old.stated
        if old is not None:
            election.require_user(directory.path, old.uid)
        if not file.is_locked(Lock.SETTINGS):
            required = {name: value for name, value in required.items() if stated.get(name, value) == value}
        if conflicts(stated, required):
            required = without_overridden(required, stated, _read_resolved(path))
        if text := conflicts(stated, required):
            raise ConfigError(
                f"{directory.path} is open in processes that require {text}; use those settings, or stop them first"
            )
        config = to_config(required | stated)
        election.stop_background_owner(file, poller)
        file.try_lock(Lock.OWNER)
        queue = stack.enter_context(_OwnedQueue(path, config, file, create))
        if old is not None:
            queue.delay_reaping()
        file.write(Record(to_settings(config), required, os.geteuid(), "", True))
        file.unlock(Lock.MUTEX)
        queue.after_close.push(file)
        stack.pop_all()
    return queue


def _read_resolved(path: str | os.PathLike[str]) -> dict[str, Setting]:
    """Return the storable settings, from the owner if there is one. Requires the election's mutex."""
    if (owner := describe(path)) is None:
        with suppress(StoreLocked), closing(_open_engine(path, QueueConfig(), False, False)) as engine:
            return engine.settings(False)
    return {} if owner is None else owner.resolved


def borrow(path: str | os.PathLike[str], *, create: bool = False) -> Queue | None:
    """Open a queue exclusively for a short command, or return None if it is being shared.

    Until the queue is closed, clients, servers and other commands wait instead of raising StoreLocked.
    """
    config = QueueConfig.from_env()
    directory = election.open_directory(path, create)
    with path_errors(directory.path), ExitStack() as stack:
        file, poller = stack.enter_context(ElectionFile.open(directory)), Poller(directory)
        file.lock(Lock.MUTEX, poller)
        monitored = file.read() if file.is_locked(Lock.PASSIVE) and file.is_locked(Lock.OWNER) else None
        if file.is_in_use() or (monitored is not None and monitored.settings == to_settings(config)):
            return None
        election.stop_background_owner(file, poller)
        queue = _OwnedQueue(path, config, file, create)
        file.begin_busy(needs_cpu=True)
        queue.after_close.push(stack.pop_all())
    return queue


class BackgroundOwner:
    """Serves a queue until it is idle, deleted, signalled or wanted by another owner. `file` holds `Lock.OWNER`."""

    def __init__(self, queue: _OwnedQueue, directory: DirectoryHandle, file: ElectionFile) -> None:
        self._queue = queue
        self._directory = directory
        self._file = file
        self._service = Service(queue, directory.path)
        self._reaper: Reaper | None = None
        self._linger_secs = LINGER_SECS
        self._used_time = self._group_time = time.monotonic()
        self._stop_time = math.inf
        self._group = inheritance.ControlGroup()

    def open(self) -> None:
        """Start serving. A reaper pass that is due runs first, so that the first client finds the reclaimed jobs."""
        self._update_reaper()
        if self._reaper is not None:
            self._reaper.wait_pass(0, RENEWAL_SECS)
        self._service.open()

    def run(self) -> None:
        """Serve, then finish the calls in flight and close the store."""
        while not (reason := self._exit_reason()):
            self._update_reaper()
            _rotate_log(self._directory)
            time.sleep(_POLL_SECS)
            if self._stop_time == math.inf and _STOP_SIGNALS & signal.sigpending():  # macOS lacks sigtimedwait
                self._linger_secs = 0
                self._stop_time = time.monotonic() + STOP_SECS
        log.info("exiting: %s", reason)
        if self._is_deleted():  # closing would create files in a directory that is being removed
            return
        self._file.begin_busy()
        threading.Thread(target=self._enforce_stop_time, name="telha-stop", daemon=True).start()
        with self._queue:
            self._service.close(_DRAIN_SECS)

    def _enforce_stop_time(self) -> None:
        """Exit without closing if a slow call outlasts a stop signal. Every acknowledged write is in the WAL."""
        if self._stop_time == math.inf:
            signal.sigwait(_STOP_SIGNALS)
        time.sleep(EXIT_SECS)
        log.warning("exiting before the running calls have finished")
        os._exit(0)

    def _exit_reason(self) -> str | None:
        if self._is_deleted():
            return "its files were deleted"
        if self._file.is_locked(Lock.STOP):
            return "requested by another process"
        if time.monotonic() >= self._stop_time:
            return "received a stop signal"
        if self._has_clients():
            if self._is_left_behind():
                return "the other processes of its control group have exited"
            self._used_time = time.monotonic()
        elif time.monotonic() - self._used_time >= self._linger_secs and self._file.try_lock(Lock.MUTEX):
            if not self._has_clients():
                return "no clients"  # the mutex stays locked, so a new client waits and then starts the next owner
            self._file.unlock(Lock.MUTEX)
        return None

    def _has_clients(self) -> bool:
        return self._file.is_locked(Lock.CLIENTS) or self._file.is_locked(Lock.PASSIVE) or bool(self._service.clients())

    def _is_left_behind(self) -> bool:
        """A worker that is draining may start an owner, which then gets no signal but keeps its service from ending."""
        if time.monotonic() - self._group_time < _GROUP_POLL_SECS:
            return False
        self._group_time = time.monotonic()
        return self._group.is_deserted()

    def _is_deleted(self) -> bool:
        try:
            election.require_files(self._directory)
        except InvalidPath:
            return True
        return not (self._file.is_current() and self._directory.has(SOCKET_NAME))

    def _update_reaper(self) -> None:
        """Reap only for active clients. A passive one may have started this owner with other retry limits."""
        is_wanted = self._file.is_locked(Lock.CLIENTS) and not self._queue.reap_delay_secs()
        if is_wanted and self._reaper is None:
            self._reaper = self._queue._new_reaper(self._queue.config.reaper_interval_secs)
            self._reaper.start()
        elif not is_wanted and self._reaper is not None:
            self._reaper.stop()
            self._reaper = None


def main(path: str) -> None:
    """Run the background owner. Stdin is the locked election file, and stdout a socket to the starting client."""
    _reset_process()
    file = ElectionFile(os.dup(0))
    with socket.socket(fileno=os.dup(1)) as starter:
        starter.setblocking(True)
        with starter.makefile("rb") as stream:
            settings, create, recovers, had_owner = decode(stream.read())
        try:
            with path_errors(path):
                directory = DirectoryHandle(path)
                _start_logging(directory)
                queue = _OwnedQueue(path, to_config(settings), file, create, recovers)
                if had_owner:
                    queue.delay_reaping()
                owner = BackgroundOwner(queue, directory, file)
                owner.open()
        except JobError as error:
            log.error("cannot open the queue: %s", error)
            _report(starter, error)
            os._exit(1)
        log.info("serving %s", path)
        _report(starter, None)
    try:
        owner.run()
    except Exception:
        log.exception("exiting after an error")
        os._exit(1)
    os._exit(0)  # releases the locks; the next owner need not wait for the interpreter to shut down


def _report(starter: socket.socket, error: JobError | None) -> None:
    with suppress(OSError):  # the starter may have exited
        starter.sendall(REPORT_MARK + encode((os.getpid(), error)))
        starter.shutdown(socket.SHUT_WR)


def _reset_process() -> None:
    """Replace the state that survives exec. Call before starting any thread."""
    for number in _IGNORED_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    signal.pthread_sigmask(signal.SIG_SETMASK, _STOP_SIGNALS)
    for number in _STOP_SIGNALS:
        signal.signal(number, signal.SIG_DFL)
    inheritance.reset_resources()


def _start_logging(directory: DirectoryHandle) -> None:
    """Send everything that the process prints, including crash reports, to the log."""
    _redirect(directory, os.devnull, os.O_RDWR, (0, 1, 2))
    _open_log(directory)
    _rotate_log(directory)
    logging.basicConfig(level=logging.INFO, format="%(asctime)s [%(process)d] %(levelname)s %(message)s")
    faulthandler.enable()
    threading.excepthook = _exit_after_thread_failure


def _exit_after_thread_failure(failure: threading.ExceptHookArgs) -> None:
    """Let the clients start a new owner, since this one may no longer answer them."""
    log.error("exiting after an error in a thread", exc_info=failure.exc_value)
    os._exit(1)


def _open_log(directory: DirectoryHandle) -> None:
    _redirect(directory, LOG_NAME, os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_NOFOLLOW, (1, 2))


def _rotate_log(directory: DirectoryHandle) -> None:
    if os.fstat(sys.stderr.fileno()).st_size > MAX_LOG_BYTES:
        with suppress(OSError):
            directory.rename(LOG_NAME, f"{LOG_NAME}.1")
        _open_log(directory)


def _redirect(directory: DirectoryHandle, path: str, flags: int, streams: tuple[int, ...]) -> None:
    with suppress(OSError):  # the queue works without a log
        descriptor = directory.open(path, flags)
        for stream in streams:
            os.dup2(descriptor, stream)
        os.close(descriptor)
