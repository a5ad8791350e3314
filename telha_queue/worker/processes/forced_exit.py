"""Ends the process of a worker command, although handlers have left threads that Python would wait for."""

from __future__ import annotations

import atexit
import logging
import multiprocessing
import os
import threading
import time
from multiprocessing.util import Finalize
from typing import NamedTuple

from telha_queue.worker.execution.forks import flush_output

log = logging.getLogger("telha_queue.worker")

_MIN_WAIT_SECS = 1.0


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
        waiter = threading.Thread(target=_join_threads, name="telha-exit", daemon=True)
        waiter.start()
        waiter.join(min(max(self.deadline - time.monotonic(), _MIN_WAIT_SECS), threading.TIMEOUT_MAX))
        is_blocked = waiter.is_alive()
        if is_blocked or self.has_abandoned_work:
            Finalize(None, _kill_children, exitpriority=0)  # runs just before `multiprocessing` joins them at exit
        if is_blocked:
            try:
                log.warning("exiting without waiting for the threads that are still running")
                atexit._run_exitfuncs()
                flush_output()
            finally:
                os._exit(self.code)


def _join_threads() -> None:
    """Do what the interpreter does, without a time limit, before it runs the `atexit` functions."""
    hooks = getattr(threading, "_threading_atexits", [])  # these stop and join the pools of `concurrent.futures`
    while hooks:
        hooks.pop()()
    main = threading.main_thread()
    while threads := [each for each in threading.enumerate() if not (each.daemon or each is main) and each.is_alive()]:
        threads[0].join()


def _kill_children() -> None:
    for child in multiprocessing.active_children():
        child.kill()
