"""Ends the process of a worker command whose shutdown is blocked by a stalled log.

Any thread that logs or prints can block, including the one that stops the worker, and so can the interpreter's exit.
The watchdog therefore has its own thread, and writes no message. It does nothing while the log is working, because the
application's resources and `atexit` functions may take as long as they need.
"""

from __future__ import annotations

import _thread
import atexit
import math
import multiprocessing
import os
import time
from collections.abc import Callable
from contextlib import suppress

from telha_queue._internal.green import has_gevent_threads, unpatched
from telha_queue.tasks.forks import flush_output
from telha_queue.worker.lifecycle.run_loop import EXIT_NOT_DRAINED
from telha_queue.worker.monitoring.log_stalls import would_block
from telha_queue.worker.processes.forced_exit import save_files

OVERTIME_SECS = 11.0
"""How long after the grace period a worker's watchdog begins to check the log."""
SUPERVISOR_OVERTIME_SECS = 13.0
"""Later than the workers' exit, because they die with their supervisor. The command still exits within 15 s."""
_BLOCKED_SECS = 1.0
"""How long the log must stay blocked to count as stalled."""
_CLEAN_UP_SECS = 1.0
_STEP_SECS = 0.05


class ExitWatchdog:
    """Only a command that owns its process may create one, and should do so before it imports the application."""

    def __init__(self, *, is_supervisor: bool = False) -> None:
        self._is_supervisor = is_supervisor
        self._check_from = math.inf
        self._process_id = os.getpid()
        atexit.register(self._flush)  # runs after the application's functions

    def arm(self, grace_secs: float) -> None:
        """Begin a grace period; the earliest end applies. Takes no lock, so it is safe in a signal handler."""
        was_armed = self._check_from < math.inf
        overtime_secs = SUPERVISOR_OVERTIME_SECS if self._is_supervisor else OVERTIME_SECS
        self._check_from = min(self._check_from, time.monotonic() + grace_secs + overtime_secs)
        if not was_armed:
            _start_thread(self._watch)

    def _flush(self) -> None:
        """Write out the standard streams while the watchdog can still act. Python does so after stopping its thread."""
        if self._check_from < math.inf and os.getpid() == self._process_id:
            flush_output()

    def _watch(self) -> None:
        unblocked_at = time.monotonic()
        while True:
            time.sleep(_STEP_SECS)
            now = time.monotonic()
            if now < self._check_from or not would_block():
                unblocked_at = now
            elif now - unblocked_at >= _BLOCKED_SECS:
                break
        _start_thread(_clean_up_and_exit)  # in another thread, because the stalled log may be one of the files
        time.sleep(_CLEAN_UP_SECS)
        os._exit(EXIT_NOT_DRAINED)


def _clean_up_and_exit() -> None:
    """Skip the `atexit` functions, which include that of `logging`, but keep the output of the completed jobs."""
    try:
        for child in multiprocessing.active_children():
            child.kill()
        save_files()
    finally:
        os._exit(EXIT_NOT_DRAINED)


def _start_thread(function: Callable[[], None]) -> None:
    """Start a thread of the operating system, since a blocked write stops all green threads.

    A `threading.Thread` would also take locks as it starts, and `ExitPlan` would count it as the application's.
    """
    start = unpatched("start_new_thread") if has_gevent_threads() else _thread.start_new_thread
    with suppress(RuntimeError):  # the process is out of threads, or is exiting
        start(function, ())
