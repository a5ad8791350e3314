"""Frees, in a handler's fork, the locks of the standard library that another thread held during the fork.

That thread does not exist in the child, which would wait for it forever. The standard library does this for most of its
locks, such as those of log handlers. These are the others that a worker takes. For our own, see `renew_in_forks`.
"""

from __future__ import annotations

import io
import logging
import queue
import sys
import threading
from collections.abc import Iterator
from contextlib import suppress
from functools import cache, partial
from logging.handlers import QueueHandler
from typing import Any

from telha_queue._internal.locks import renew
from telha_queue._internal.platform import after_fork


@cache
def free_locks_in_forks() -> None:
    """Apply this module to all later forks of this process, and to theirs."""
    enclosing = {name for name, owner in _importers().items() if owner == threading.get_ident()}
    forget_imports = partial(_forget_unfinished_imports, enclosing)
    for step in (_renew_streams, _renew_log_queues, _renew_resource_tracker, forget_imports):
        after_fork(step)


def _log_handlers() -> Iterator[logging.Handler]:
    """Yield all handlers, including those that only another handler or a listener refers to."""
    for reference in vars(logging)["_handlerList"].copy():
        if (handler := reference()) is not None:
            yield handler


def _renew_streams() -> None:
    """Only `__init__` replaces a buffer's lock. It also drops the unwritten bytes, which the parent will write."""
    owners = [sys.stdout, sys.stderr, sys.__stdout__, sys.__stderr__]
    for owner in (*owners, *_log_handlers()):
        with suppress(Exception):  # the program's objects may raise anything
            stream = getattr(owner, "stream", owner)  # of a handler, or of a writer from `codecs`
            stream = getattr(stream, "stream", stream)  # a handler may have such a writer
            buffer = getattr(stream, "buffer", stream)
            if isinstance(buffer, io.BufferedWriter) and not buffer.closed:
                io.BufferedWriter.__init__(buffer, buffer.raw)
            elif isinstance(buffer, io.BufferedRandom) and not buffer.closed:
                io.BufferedRandom.__init__(buffer, buffer.raw)


def _renew_log_queues() -> None:
    for handler in _log_handlers():
        if isinstance(handler, QueueHandler) and isinstance(records := getattr(handler, "queue", None), queue.Queue):
            renew(records.mutex)


def _renew_resource_tracker() -> None:
    """Starting a task process takes its lock, as does a fork that uses shared memory or spawns a process."""
    tracker = getattr(sys.modules.get("multiprocessing.resource_tracker"), "_resource_tracker", None)
    renew(getattr(tracker, "_lock", None))


def _import_locks() -> dict[str, Any]:
    return getattr(sys.modules["_frozen_importlib"], "_module_locks", {})


def _importers() -> dict[str, int | None]:
    """Return the thread that is importing each module."""
    return {name: getattr(reference(), "owner", None) for name, reference in _import_locks().copy().items()}


def _forget_unfinished_imports(enclosing: set[str]) -> None:
    """Treat the imports of other threads as failed, so that the fork repeats one if it needs the module.

    Codecs, engines and tracing import their libraries on first use, while other handlers run. The `enclosing` modules
    are kept, because their import has started the worker.
    """
    for name, owner in _importers().items():
        if owner not in (None, threading.get_ident()):
            del _import_locks()[name]
            is_unfinished = getattr(getattr(sys.modules.get(name), "__spec__", None), "_initializing", False)
            if is_unfinished and name not in enclosing:
                del sys.modules[name]
