"""Passes a thread's log records to their handlers in another thread, in order.

A log handler may enqueue a job, and so wait for the shared writer while it holds its lock. The writer must therefore
never call a handler. Any logger may be used there, because the garbage collector runs finalizers in any thread.
"""

from __future__ import annotations

import logging
import threading
from contextlib import suppress
from functools import cache
from typing import Any

from telha_queue.facade.background import Background, Inbox, Request

_local = threading.local()


class _Entry(Request):
    __slots__ = ("logger", "record")

    def __init__(self, logger: logging.Logger, record: logging.LogRecord) -> None:
        super().__init__(None)
        self.logger, self.record = logger, record


class LogRelay(Background[_Entry]):
    """The thread that calls the handlers. It starts with the first record."""

    def __init__(self) -> None:
        super().__init__("telha-log", _handle)

    def adopt_thread(self) -> None:
        """Relay the records of the calling thread from now on. Idempotent."""
        _local.relay = self
        _filter_every_logger()


@cache
def _filter_every_logger() -> None:
    """Wrap `Logger.filter`, because `addFilter` reaches neither a logger's descendants nor loggers created later.

    Wrapping `handle` would add a frame to the stack, which some handlers search for their caller.
    """
    original = logging.Logger.filter

    def relay_or_filter(self: logging.Logger, record: logging.LogRecord) -> Any:
        if (relay := getattr(_local, "relay", None)) is not None:
            with suppress(RuntimeError):  # no thread can be started, as during the exit
                relay.submit(_Entry(self, record))
                return False
        return original(self, record)

    logging.Logger.filter = relay_or_filter  # type: ignore[method-assign,assignment]


def _handle(inbox: Inbox[_Entry]) -> None:
    for entry in inbox.take():
        with suppress(Exception):  # an application's filter or handler must not stop the thread
            entry.logger.handle(entry.record)
