"""Ends the process of a worker command, although handlers have left threads that Python would wait for or abort in."""

from __future__ import annotations

import atexit
import gc
import io
import logging
import multiprocessing
import os
import signal
import stat
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from multiprocessing.util import Finalize
from typing import Any, NamedTuple

from telha_queue._internal.green import green_library
from telha_queue.tasks.forks import flush_output

log = logging.getLogger("telha_queue.worker")

_MIN_WAIT_SECS = 1.0
_MAX_WAIT_SECS = min(1e8, threading.TIMEOUT_MAX)  # macOS rejects a longer timer
_BUFFERED_TYPES = (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom)
_COMPRESSED_TYPES = {"gzip": "GzipFile", "bz2": "BZ2File", "lzma": "LZMAFile", "zipfile": "ZipFile"}
"""Class names by module. Such a file is unreadable unless it is closed."""
_SELF_CLOSING_TYPES = {"shelve": "Shelf", "dbm.dumb": "_Database", "tempfile": "_TemporaryFileWrapper"}
"""Finalization would close these, which saves or deletes their files. One may write to the next."""
_IDLE_EXIT_SECS = 0.2
"""How long the idle threads of a stopped worker get to exit."""


class ExitPlan(NamedTuple):
    """How long a stopped worker's process waits for the application's threads."""

    code: int
    deadline: float | None
    """A monotonic time, or None to wait as any program does."""
    has_abandoned_work: bool
    """Whether handlers may still be working on jobs that the worker has given up."""

    def enforce(self) -> None:
        """Return if Python can exit by itself. Otherwise run the `atexit` functions, and end the process.

        Only a command that owns its process may call this, as the last action of its main thread.
        """
        if self.deadline is None:
            return
        with _alarm(min(max(self.deadline - time.monotonic(), _MIN_WAIT_SECS), _MAX_WAIT_SECS), self._exit_now):
            # The interpreter's own wait. It also stops the pools of `concurrent.futures`, and marks the main thread as
            # finished, which other threads may be waiting for.
            vars(threading)["_shutdown"]()
        if self.has_abandoned_work:
            # Finalization ends a daemon thread by unwinding its stack, which aborts the process inside a C++ library.
            if _has_running_threads():
                self._exit_now()
            _kill_children_at_exit()

    def _exit_now(self) -> None:
        try:
            log.warning("exiting without waiting for the threads that are still running")
            _kill_children_at_exit()
            atexit._run_exitfuncs()
            flush_output()
            save_files()
        finally:
            os._exit(self.code)


@contextmanager
def _alarm(secs: float, action: Callable[[], None]) -> Iterator[None]:
    """Call `action` if the block takes too long, in the main thread where possible: `atexit` functions expect that."""
    with ExitStack() as stack:
        if hasattr(signal, "setitimer") and not green_library():
            previous = signal.signal(signal.SIGALRM, lambda *_: action())
            stack.callback(signal.signal, signal.SIGALRM, previous or signal.SIG_DFL)
            stack.callback(signal.setitimer, signal.ITIMER_REAL, 0)
            signal.setitimer(signal.ITIMER_REAL, secs)
        else:  # no signal interrupts a wait on Windows, and a handler must not block in the event loop of green threads
            timer = threading.Timer(secs, action)
            timer.daemon = True
            timer.start()
            stack.callback(timer.join)
            stack.callback(timer.cancel)
        yield


def _has_running_threads() -> bool:
    """Return whether any other thread outlasts a short wait."""
    deadline = time.monotonic() + _IDLE_EXIT_SECS
    while threading.active_count() > 1 and time.monotonic() < deadline:
        time.sleep(0.005)  # a thread that was started from C cannot be joined
    return threading.active_count() > 1


def save_files() -> None:
    """Write out the open regular files, which may hold the output of completed jobs. A pipe or socket could block.

    Only those that need it are closed, because the remaining threads may still use the others.
    """
    gc.unfreeze()  # `get_objects` omits frozen objects
    buffered, compressed = _regular_files(_BUFFERED_TYPES), _regular_files(_imported(_COMPRESSED_TYPES))
    flushes, closes = [file.flush for file in buffered], [file.close for file in compressed]
    for step in (*flushes, *closes, *flushes):  # a compressor may have a buffer on either side
        with suppress(Exception):
            step()
    for class_ in _imported(_SELF_CLOSING_TYPES):
        for each in _instances((class_,)):
            with suppress(Exception):
                each.close()


def _imported(names: dict[str, str]) -> tuple[type, ...]:
    """Return the named classes of the modules that the program has imported."""
    return tuple(filter(None, (getattr(sys.modules.get(module), name, None) for module, name in names.items())))


def _instances(types: tuple[type, ...]) -> list[Any]:
    return [each for each in gc.get_objects() if issubclass(type(each), types)]  # `isinstance` evaluates lazy proxies


def _regular_files(types: tuple[type, ...]) -> list[Any]:
    files = []
    for each in _instances(types):
        with suppress(Exception):  # it may be closed, or wrap any object
            stream = each if isinstance(each, io.IOBase) else each.fp  # a ZipFile is no stream
            if stat.S_ISREG(os.fstat(stream.fileno()).st_mode):
                files.append(each)
    return files


def _kill_children_at_exit() -> None:
    def kill() -> None:
        for child in multiprocessing.active_children():
            child.kill()

    Finalize(None, kill, exitpriority=0)  # runs just before `multiprocessing` joins them
