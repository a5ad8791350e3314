"""A command's log on standard error, which shares the root logger with the application's own set-up."""

from __future__ import annotations

import io
import logging
import sys
from functools import wraps
from typing import Any, TextIO

from telha_queue.worker.logs import JsonFormatter, KeyValueFormatter, all_loggers

_basic_config = logging.basicConfig


class _SharedLevel(int):
    """The root logger's level while it is the lower of two. Any later `setLevel` replaces both."""

    stderr: int
    application: int


class CommandHandler(logging.StreamHandler[TextIO]):
    """The command's handler on the root logger. `dictConfig` and `basicConfig(force=True)` can replace it."""

    def install(self, formatter: logging.Formatter) -> None:
        """Start logging at INFO level, unless the process has set up logging already."""
        self.setFormatter(formatter)
        if logging.root.handlers:
            return
        _basic_config(level=logging.INFO, handlers=[self])
        self.apply_level()

        # `basicConfig` does nothing once the root logger has a handler. Adding ours only after the import would leave
        # the import's records unformatted, and still disable a call from a resource or a task.
        @wraps(_basic_config)
        def basic_config(**settings: Any) -> None:
            if settings.get("force") or logging.root.handlers != [self]:
                _basic_config(**settings)
            else:
                self._configure_beside(settings)

        logging.basicConfig = basic_config

    def apply_level(self) -> None:
        """Give standard error this handler's level, if it has one, whatever the application has set up since."""
        if self.level:
            for handler in [*filter(_is_stderr, logging.root.handlers)] or [self]:
                handler.setLevel(self.level)
                logging.root.addHandler(handler)
            _share_root_level(self.level)

    def _configure_beside(self, settings: dict[str, Any]) -> None:
        """Run `basicConfig` as if this handler were absent, but keep the format and level of standard error."""
        root = logging.root
        stderr_level = getattr(root.level, "stderr", root.level)
        root.removeHandler(self)
        try:
            _basic_config(**settings)
        finally:
            root.handlers = [self, *(handler for handler in root.handlers if not _is_stderr(handler))]
        _share_root_level(stderr_level)


def configure_logging(log_format: str, level: str | None = None) -> CommandHandler:
    """Log to stderr in UTF-8, as --log-format and --log-level say."""
    if isinstance(sys.stderr, io.TextIOWrapper):
        sys.stderr.reconfigure(encoding="utf-8", errors="backslashreplace")
    handler = CommandHandler()
    if level is not None:
        handler.setLevel(level.upper())
    handler.install(JsonFormatter() if log_format == "json" else KeyValueFormatter())
    return handler


def _is_stderr(handler: logging.Handler) -> bool:
    stream = getattr(handler, "stream", None)  # also None for a file that opens on first use
    return stream is not None and stream in (sys.stderr, sys.__stderr__)


def _share_root_level(stderr: int) -> None:
    """Make the root logger's level appear to be `stderr` on standard error, and unchanged to other handlers."""
    application = getattr(logging.root.level, "application", logging.root.level)
    level = _SharedLevel(max(min(stderr, application), 1))  # `getEffectiveLevel` skips 0
    level.stderr, level.application = stderr, application
    logging.root.setLevel(level)
    for logger in all_loggers():
        for handler in logger.handlers:
            if _is_stderr(handler):
                handler.addFilter(_is_for_stderr)
            elif application > level:
                handler.addFilter(_is_for_application)


def _is_for_stderr(record: logging.LogRecord) -> bool:
    level = logging.getLogger(record.name).getEffectiveLevel()
    return not isinstance(level, _SharedLevel) or record.levelno >= level.stderr


def _is_for_application(record: logging.LogRecord) -> bool:
    level = logging.getLogger(record.name).getEffectiveLevel()
    return not isinstance(level, _SharedLevel) or record.levelno >= level.application
