"""Ends the process of a worker command, although handlers have left threads that Python would wait for."""

from __future__ import annotations

import atexit
import gc
import io
import logging
import multiprocessing
import os
import signal
import stat
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from multiprocessing.util import Finalize
from typing import NamedTuple

from telha_queue._internal.green import green_library
from telha_queue.worker.execution.forks import flush_output

log = logging.getLogger("telha_queue.worker")

_MIN_WAIT_SECS = 1.0
_MAX_WAIT_SECS = min(1e8, threading.TIMEOUT_MAX)  # macOS rejects a longer timer
_BUFFERED_TYPES = (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom)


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
            _kill_children_at_exit()

    def _exit_now(self) -> None:
        try:
            log.warning("exiting without waiting for the threads that are still running")
            _kill_children_at_exit()
            atexit._run_exitfuncs()
            flush_output()
            _flush_files()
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


def _flush_files() -> None:
    """Flush the open regular files, whose buffers may hold the output of completed jobs. A pipe or socket could block.

    They are not closed, because the remaining threads may still use them.
    """
    gc.unfreeze()  # `get_objects` omits frozen objects
    for each in gc.get_objects():
        if issubclass(type(each), _BUFFERED_TYPES):  # `isinstance` would evaluate lazy proxies
            with suppress(Exception):  # it may be closed, or wrap any object
                if stat.S_ISREG(os.fstat(each.fileno()).st_mode):
                    each.flush()


def _kill_children_at_exit() -> None:
    def kill() -> None:
        for child in multiprocessing.active_children():
            child.kill()

    Finalize(None, kill, exitpriority=0)  # runs just before `multiprocessing` joins them
