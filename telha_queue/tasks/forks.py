"""Ends a process that a handler has forked, before it can act as a second copy of the worker."""

from __future__ import annotations

import os
import sys
import threading
import traceback
from contextlib import ContextDecorator, suppress
from typing import NoReturn

_FLUSH_SECS = 5.0


class ForkBoundary(ContextDecorator):
    """A reusable context manager around user code. Only the process that created it gets past the end of the block.

    It compares process ids, because a fork from C runs no fork handler.
    """

    def __init__(self) -> None:
        self._pid = os.getpid()

    def __enter__(self) -> None:
        pass

    def __exit__(self, error_type: object, error: BaseException | None, trace: object) -> None:
        self.check(error)

    def check(self, error: BaseException | None = None) -> None:
        """In a forked child, exit with the status of a program that has returned or raised `error`."""
        if os.getpid() != self._pid:
            exit_child(error)


def flush_output() -> None:
    """Flush the standard streams, whose buffers `os._exit` and SIGKILL would discard."""
    for stream in (sys.stdout, sys.stderr):
        with suppress(Exception):  # the handler may have closed the stream
            stream.flush()


def exit_child(error: BaseException | None) -> NoReturn:
    """Exit like a program that has raised `error`, but skip the exit handlers, which belong to the parent."""
    reason = error.code if isinstance(error, SystemExit) else error
    code = reason & 0xFF if isinstance(reason, int) else int(reason is not None)
    try:
        with suppress(RuntimeError):  # the timer is for a stream that another thread had locked during the fork
            threading.Timer(_FLUSH_SECS, os._exit, [code]).start()
        if isinstance(reason, BaseException):
            traceback.print_exception(reason)
        elif not isinstance(reason, int | None):
            sys.stderr.write(f"{reason}\n")
        flush_output()
    finally:
        os._exit(code)
