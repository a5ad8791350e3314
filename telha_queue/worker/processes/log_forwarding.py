"""Delivers each log record of a task process once to every handler of the application.

The process sends its records to the worker. It also imports the application, and so may have copies of the worker's
handlers. A copy that writes straight to a file or stream stays, because it sees the record's original objects and
context; the worker then skips its own. Other copies are removed: they may buffer, or rotate the worker's file.
"""

from __future__ import annotations

import json
import logging
import os
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from logging.handlers import BaseRotatingHandler
from typing import Any
from uuid import UUID

from telha_queue.worker import root_logger
from telha_queue.worker.logs import all_loggers

_PARSERS: dict[type, Callable[[str], object]] = {
    Decimal: Decimal,
    UUID: UUID,
    date: date.fromisoformat,
    datetime: datetime.fromisoformat,
}
"""The types of `extra` fields that are rebuilt from their text."""
_PARSERS_BY_NAME = {kind.__name__: parse for kind, parse in _PARSERS.items()}


@dataclass
class LogSetup:
    """The worker's logging set-up when it starts a process."""

    disabled_level: int
    levels: dict[str, int]
    handlers: dict[str, dict[str, object]]
    """By logger, the `_identity` and `_settings` of each handler."""
    application_level: int
    is_configured_in_worker: bool
    """Whether the application has root handlers there. Its `basicConfig` must then not run again."""
    is_configured_here: bool = False
    """Whether `basicConfig` has added handlers in the task process."""

    @classmethod
    def capture(cls) -> LogSetup:
        is_configured = not all(isinstance(each, root_logger.CommandHandler) for each in logging.root.handlers)
        setup = cls(logging.root.manager.disable, {}, {}, root_logger.application_level(), is_configured)
        for logger in all_loggers():
            if logger.level or logger is logging.root:
                setup.levels[logger.name] = int(logger.level)
            if logger.handlers or logger is logging.root:
                setup.handlers[logger.name] = {_identity(logger, each): _settings(each) for each in logger.handlers}
        return setup

    def start(self, send: Callable[[bytes], None]) -> None:
        """Begin forwarding."""
        forwarder = _Forwarder(send)
        logging.basicConfig(level=self.levels["root"], handlers=[forwarder], force=True)
        logging.disable(self.disabled_level)
        if not self.is_configured_in_worker:
            root_logger.intercept_basic_config(forwarder, lambda settings: self._configure(forwarder, settings))

    def _configure(self, forwarder: _Forwarder, settings: dict[str, Any]) -> None:
        """Run the application's `basicConfig`, without changing what a command logs on standard error."""
        level, is_command = logging.root.level, bool(self.handlers["root"])
        root_logger.configure_beside(forwarder, {"level": self.application_level} | settings, owns_stderr=is_command)
        self.is_configured_here = logging.root.handlers != [forwarder]
        if not self.is_configured_here:
            logging.root.setLevel(level)
        elif is_command:
            root_logger.share_root_level(forwarder, level)

    def apply(self, send: Callable[[bytes], None]) -> None:
        """Match the worker's set-up, after the application has made its own in this process."""
        for name, level in self.levels.items():
            if name != "root" or not self.is_configured_here:
                logging.getLogger(name).setLevel(level)
        for name, in_worker in self.handlers.items():
            logger = logging.getLogger(name)
            kept = []
            for handler in logger.handlers:
                settings = in_worker.get(_identity(logger, handler))
                if settings is None or (settings == _settings(handler) and _may_stay(handler)):
                    kept.append(handler)
            if not any(isinstance(handler, _Forwarder) for handler in kept):
                kept.append(_Forwarder(send))  # on each logger, because it may not propagate
            logger.handlers = kept


class _Forwarder(logging.Handler):
    """Sends a record to the worker, unless another forwarder further up will."""

    def __init__(self, send: Callable[[bytes], None]) -> None:
        super().__init__()
        self._send = send
        self._pid = os.getpid()

    def emit(self, record: logging.LogRecord) -> None:
        try:
            logger = logging.getLogger(record.name)
            route = list(_route(logger))
            if self in [handler for _, handler in route if isinstance(handler, _Forwarder)][:-1]:
                return
            written = [_identity(owner, handler) for owner, handler in route if _destination(handler)]
            if not written or os.getpid() == self._pid:  # forks share the pipe, but not its lock
                self._send(json.dumps([_encode(record), written, len(logger.filters)]).encode())
        except Exception:  # noqa: BLE001  # a logging error must not fail the job
            self.handleError(record)


def deliver(body: bytes) -> None:
    """Pass a forwarded record to the worker's handlers. Raises if it is malformed."""
    encoded, written, filter_count = json.loads(body)
    record = _decode(*encoded)
    logger = logging.getLogger(record.name)
    with suppress(Exception):  # an error in an application's log filter is not a failure of the child
        # The same filters must not run again, outside the task's context.
        accepted: object = len(logger.filters) == filter_count or logger.filter(record)
        if logger.disabled or not accepted:
            return
        if isinstance(accepted, logging.LogRecord):
            record = accepted
        if not written:
            logger.callHandlers(record)
            return
        for owner, handler in _route(logger):
            if record.levelno >= handler.level and _identity(owner, handler) not in written:
                handler.handle(record)


def _route(logger: logging.Logger | None) -> Iterator[tuple[logging.Logger, logging.Handler]]:
    """Yield the handlers that a logger's records reach, each after the logger that has it."""
    while logger is not None:
        for handler in logger.handlers:
            yield logger, handler
        logger = logger.parent if logger.propagate else None


def _destination(handler: logging.Handler) -> object:
    """Return the name of the handler's file or stream, if it has one."""
    if isinstance(handler, logging.FileHandler):
        return handler.baseFilename
    return getattr(handler.stream, "name", None) if isinstance(handler, logging.StreamHandler) else None


def _identity(logger: logging.Logger, handler: logging.Handler) -> str:
    """Return what a handler has in common with its copy in another process."""
    return repr((logger.name, type(handler).__qualname__, handler.name, _destination(handler)))


def _settings(handler: logging.Handler) -> object:
    """Summarize what the worker's program may have changed after the import."""
    return int(handler.level), len(handler.filters), type(handler.formatter).__qualname__


def _may_stay(handler: logging.Handler) -> bool:
    """Whether a copy writes by itself. A file that needs one writer yields to filters, which may read the context."""
    needs_one_writer = isinstance(handler, BaseRotatingHandler) or getattr(handler, "mode", "a") == "w"
    return bool(_destination(handler) and (handler.filters or not needs_one_writer))


class _DictMessage(dict[str, Any]):
    """A message that structured formatters read as a dict, and others as its original text."""

    text: str

    def __str__(self) -> str:
        return self.text


def _encode(record: logging.LogRecord) -> tuple[dict[str, object], dict[str, str], object]:
    """Return the record's attributes, the types to rebuild among them, and its message if that is a dict."""
    fields = vars(record) | {"msg": record.getMessage(), "args": None, "exc_info": None}
    if record.exc_info:
        fields["exc_text"] = logging.Formatter().formatException(record.exc_info)
    types = {name: type(value).__name__ for name, value in fields.items() if type(value) in _PARSERS}
    items = _plain(record.msg) if isinstance(record.msg, dict) else None
    return {name: _plain(value) for name, value in fields.items()}, types, items


def _decode(fields: dict[str, Any], types: dict[str, str], items: object) -> logging.LogRecord:
    for name, kind in types.items():
        fields[name] = _PARSERS_BY_NAME[kind](fields[name])
    if isinstance(items, dict):
        message = _DictMessage(items)
        message.text, fields["msg"] = fields["msg"], message
    return logging.makeLogRecord(fields | {"args": ()})


def _plain(value: object) -> object:
    """Return a JSON value, with text for whatever JSON lacks. No value may cost the whole record."""
    if value is None or isinstance(value, (str, int, float)):
        return value
    with suppress(Exception):
        return json.loads(json.dumps(value, default=str))
    with suppress(Exception):
        return str(value)
    return object.__repr__(value)
