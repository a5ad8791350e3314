"""Passes a thread's log records to their handlers in another thread, in order.

A log handler may enqueue a job, and so wait for the shared writer while it holds its lock. The writer must therefore
never call a handler.
"""

from __future__ import annotations

import logging
import threading
from contextlib import suppress

from telha_queue.facade.background import Background, Inbox, Request

_LOGGERS = ("telha_queue", "psycopg", "grpc", "opentelemetry", "py.warnings")
"""These and their descendants may log during a write."""

_local = threading.local()


class _Entry(Request):
    __slots__ = ("record",)

    def __init__(self, record: logging.LogRecord) -> None:
        super().__init__(None)
        self.record = record


class LogRelay(Background[_Entry]):
    """The thread that calls the handlers. It starts with the first record."""

    def __init__(self) -> None:
        super().__init__("telha-log", _handle)

    def adopt_thread(self) -> None:
        """Relay the records of the calling thread from now on. Idempotent."""
        if hasattr(_local, "relay"):
            return
        _local.relay = self
        # A logger's filters do not apply to its descendants.
        prefixes = tuple(f"{name}." for name in _LOGGERS)
        descendants = [name for name in logging.root.manager.loggerDict.copy() if name.startswith(prefixes)]
        for logger in map(logging.getLogger, (*_LOGGERS, *descendants)):
            if _is_handled_here not in logger.filters:
                logger.filters = [_is_handled_here, *logger.filters]  # first, so that the others see a record once


def _is_handled_here(record: logging.LogRecord) -> bool:
    if (relay := getattr(_local, "relay", None)) is not None:
        with suppress(RuntimeError):  # no thread can be started, as during the exit
            relay.submit(_Entry(record))
            return False
    return True


def _handle(inbox: Inbox[_Entry]) -> None:
    for entry in inbox.take():
        with suppress(Exception):  # an application's filter or handler must not stop the thread
            logging.getLogger(entry.record.name).handle(entry.record)
