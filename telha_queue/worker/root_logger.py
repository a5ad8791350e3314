"""Shares the root logger between a handler of ours and the application's own logging set-up."""

from __future__ import annotations

import logging
import sys
from collections.abc import Callable
from functools import wraps
from typing import Any, TextIO

from telha_queue.worker.logs import all_loggers

log = logging.getLogger("telha_queue.worker")

_basic_config = logging.basicConfig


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
        intercept_basic_config(self, self._configure)

    def apply_level(self) -> None:
        """Give standard error this handler's level, if it has one, whatever the application has set up since."""
        if self.level:
            for handler in [*filter(_is_stderr, logging.root.handlers)] or [self]:
                handler.setLevel(self.level)
                logging.root.addHandler(handler)
            share_root_level(self, self.level)

    def _configure(self, settings: dict[str, Any]) -> None:
        stderr_level = getattr(logging.root.level, "stderr", logging.root.level)
        configure_beside(self, settings, owns_stderr=True)
        share_root_level(self, stderr_level)


def intercept_basic_config(ours: logging.Handler, configure: Callable[[dict[str, Any]], None]) -> None:
    """Pass `configure` the settings of each `basicConfig` call that only our handler would disable.

    `basicConfig` does nothing once the root logger has a handler. Ours must be there during the application's import,
    which may add a filter to it or remove it, and where libraries that find no handler add one for standard error.
    """

    @wraps(_basic_config)
    def basic_config(**settings: Any) -> None:
        with vars(logging)["_lock"]:  # as `basicConfig` does, because tasks may call it concurrently
            if settings.get("force") or logging.root.handlers != [ours]:
                _basic_config(**settings)
                return
            try:
                configure(settings)
            except (OSError, LookupError, TypeError, ValueError) as error:  # the original would have ignored the call
                reason = str(error)
            else:
                return
        log.warning("logging.basicConfig failed: %s", reason)  # under the lock, this could deadlock with a handler

    logging.basicConfig = basic_config


def configure_beside(ours: logging.Handler, settings: dict[str, Any], *, owns_stderr: bool) -> None:
    """Run `basicConfig` as if our handler were absent. With `owns_stderr`, drop a second handler for standard error."""
    logging.root.handlers = handlers = _UncountedHandlers(ours, owns_stderr)
    try:
        _basic_config(**settings)
    finally:
        logging.root.handlers = handlers.copy()


class _UncountedHandlers(list[logging.Handler]):
    """Root handlers that `basicConfig` takes for none, while the records of other threads still reach them."""

    def __init__(self, ours: logging.Handler, owns_stderr: bool) -> None:
        super().__init__([ours])
        self._owns_stderr = owns_stderr

    def __len__(self) -> int:
        return 0

    def append(self, handler: logging.Handler) -> None:
        if not (self._owns_stderr and _is_stderr(handler)):
            super().append(handler)


def application_level() -> int:
    """Return the root logger's level, as the application's handlers see it."""
    return int(getattr(logging.root.level, "application", logging.root.level))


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
