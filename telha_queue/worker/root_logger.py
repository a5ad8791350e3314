"""Shares the root logger between a handler of ours and the application's own logging set-up."""

from __future__ import annotations

import logging
import os
import sys
from collections.abc import Callable
from contextvars import Context
from functools import wraps
from typing import Any, TextIO

from telha_queue._internal.warn_once import WarnOnce
from telha_queue.worker.logs import PROCESS_VARIABLE, all_loggers

log = logging.getLogger("telha_queue.worker")
_warnings = WarnOnce(log)

_basic_config = logging.basicConfig
_IGNORED_LEVEL = (
    "logging.basicConfig asks for level %s, but standard error stays at %s; "
    "pass --log-level to telha worker, or call logging.root.setLevel"
)


class _SharedLevel(int):
    """The root logger's level while it is the lower of two. Any later `setLevel` replaces both."""

    stderr: int
    application: int


class CommandHandler(logging.StreamHandler[TextIO]):
    """A command's log on standard error. `dictConfig` and `basicConfig(force=True)` can replace it."""

    def install(self, formatter: logging.Formatter) -> None:
        """Start logging at INFO level, unless the process has set up logging already."""
        self.setFormatter(formatter)
        if logging.root.handlers:
            return
        _basic_config(level=logging.INFO, handlers=[self])
        self.apply_level()
        intercept_basic_config(self, self._configure, report_ignored_level)

    def apply_level(self) -> None:
        """Give standard error this handler's level, if it has one, whatever the application has set up since."""
        if self.level:
            for handler in [*filter(_is_stderr, logging.root.handlers)] or [self]:
                handler.setLevel(self.level)
                logging.root.addHandler(handler)
            share_root_level(self, self.level)

    def _configure(self, settings: dict[str, Any]) -> int | None:
        stderr_level = _stderr_level()
        ignored_level = configure_beside(self, settings, owns_stderr=True)
        share_root_level(self, stderr_level)
        return ignored_level


def report_ignored_level(level: int) -> None:
    """Warn once if standard error omits records that `basicConfig` asked for, unless --log-level has decided that."""
    lacks_flag = any(isinstance(each, CommandHandler) and not each.level for each in logging.root.handlers)
    is_first_process = os.environ.get(PROCESS_VARIABLE, "1") == "1"  # the others run the same code
    if level < _stderr_level() and lacks_flag and is_first_process:
        names = map(logging.getLevelName, (level, _stderr_level()))
        Context().run(_warnings.warn, "level", _IGNORED_LEVEL, *names)  # without the fields of the current job


def intercept_basic_config(
    ours: logging.Handler, configure: Callable[[dict[str, Any]], int | None], on_ignored_level: Callable[[int], None]
) -> None:
    """Pass `configure` the settings of each `basicConfig` call that only our handler would disable.

    If it returns a level, as `configure_beside` may, that goes to `on_ignored_level`.

    `basicConfig` does nothing once the root logger has a handler. Ours must be there during the application's import,
    which may add a filter to it or remove it, and where libraries that find no handler add one for standard error.
    """

    @wraps(_basic_config)
    def basic_config(**settings: Any) -> None:
        ignored_level = reason = None
        with vars(logging)["_lock"]:  # as `basicConfig` does, because tasks may call it concurrently
            if settings.get("force") or logging.root.handlers != [ours]:
                _basic_config(**settings)
                return
            try:
                ignored_level = configure(settings)
            except (OSError, LookupError, TypeError, ValueError) as error:  # the original would have ignored the call
                reason = str(error)
        # Under the lock, these reports could deadlock with a handler.
        if reason is not None:
            log.warning("logging.basicConfig failed: %s", reason)
        elif ignored_level is not None:
            on_ignored_level(ignored_level)

    logging.basicConfig = basic_config


def configure_beside(ours: logging.Handler, settings: dict[str, Any], *, owns_stderr: bool) -> int | None:
    """Run `basicConfig` as if our handler were absent. With `owns_stderr`, drop a second handler for standard error.

    Returns the lowest level that the dropped handler would have logged, if there was one.
    """
    logging.root.handlers = handlers = _UncountedHandlers(ours, owns_stderr)
    try:
        _basic_config(**settings)
    finally:
        logging.root.handlers = handlers.copy()
    return None if handlers.dropped is None else max(handlers.dropped.level, application_level())


class _UncountedHandlers(list[logging.Handler]):
    """Root handlers that `basicConfig` takes for none, while the records of other threads still reach them."""

    def __init__(self, ours: logging.Handler, owns_stderr: bool) -> None:
        super().__init__([ours])
        self._owns_stderr = owns_stderr
        self.dropped: logging.Handler | None = None

    def __len__(self) -> int:
        return 0

    def append(self, handler: logging.Handler) -> None:
        if self._owns_stderr and _is_stderr(handler):
            self.dropped = handler
        else:
            super().append(handler)


def application_level() -> int:
    """Return the root logger's level, as the application's handlers see it."""
    return int(getattr(logging.root.level, "application", logging.root.level))


def _stderr_level() -> int:
    return int(getattr(logging.root.level, "stderr", logging.root.level))


def portable_level(logger: logging.Logger) -> int:
    """Return a logger's level in a form that a task process can receive, with both parts of a shared level."""
    return logger.level if isinstance(logger.level, _SharedLevel) else int(logger.level)


def level_filters(handler: logging.Handler) -> list[Callable[[logging.LogRecord], bool]]:
    """Return the filters that `share_root_level` has added to a handler."""
    return [each for each in (_is_for_stderr, _is_for_application) if each in handler.filters]


def share_root_level(ours: logging.Handler, stderr: int) -> None:
    """Make the root logger's level appear to be `stderr` to our handler and standard error, and unchanged to others."""
    application = application_level()
    level = _SharedLevel(max(min(stderr, application), 1))  # `getEffectiveLevel` skips 0
    level.stderr, level.application = stderr, application
    logging.root.setLevel(level)
    for logger in all_loggers():
        for handler in logger.handlers:
            if handler is ours or _is_stderr(handler):
                handler.addFilter(_is_for_stderr)
            elif application > level:
                handler.addFilter(_is_for_application)


def _is_stderr(handler: logging.Handler) -> bool:
    stream = getattr(handler, "stream", None)  # also None for a file that opens on first use
    return stream is not None and stream in (sys.stderr, sys.__stderr__)


def _is_for_stderr(record: logging.LogRecord) -> bool:
    level = logging.getLogger(record.name).getEffectiveLevel()
    return not isinstance(level, _SharedLevel) or record.levelno >= level.stderr


def _is_for_application(record: logging.LogRecord) -> bool:
    level = logging.getLogger(record.name).getEffectiveLevel()
    return not isinstance(level, _SharedLevel) or record.levelno >= level.application
