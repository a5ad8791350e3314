"""A command's log on standard error, which gets only the records that no handler of the application gets."""

from __future__ import annotations

import io
import logging
import sys
from typing import TextIO

from telha_queue.worker.logs import JsonFormatter, KeyValueFormatter, line_buffer_stdout


class CommandHandler(logging.StreamHandler[TextIO]):
    """Never repeats a record that the application handles, because it would write what that handler redacts."""

    def __init__(self, formatter: logging.Formatter, level: str | None = None) -> None:
        super().__init__()
        self.setFormatter(formatter)
        self.addFilter(self._is_unhandled)
        if level is not None:
            self.setLevel(level.upper())

    def stand_by(self) -> None:
        """Log while the application starts, without being a root handler, which would disable its `basicConfig`."""
        if not logging.root.handlers:
            logging.root.setLevel(self.level or logging.INFO)
            logging.lastResort = self

    def attach(self) -> None:
        """Once the application has started, become the root logger's handler if that has none, and apply the level."""
        if not logging.root.handlers:
            logging.root.addHandler(self)
        if self.level:
            logging.root.setLevel(self.level)

    def _is_unhandled(self, record: logging.LogRecord) -> bool:
        logger: logging.Logger | None = logging.getLogger(record.name)
        while logger is not None:
            # Libraries add a NullHandler only to be silent in a program that has no log.
            if any(each is not self and not isinstance(each, logging.NullHandler) for each in logger.handlers):
                return False
            logger = logger.parent if logger.propagate else None
        return True


def start_logging(log_format: str, level: str | None = None) -> CommandHandler:
    """Log to stderr in UTF-8, and keep printed lines in step with the log. Call `attach` on the result later."""
    line_buffer_stdout()
    if isinstance(sys.stderr, io.TextIOWrapper):
        sys.stderr.reconfigure(encoding="utf-8", errors="backslashreplace")
    handler = CommandHandler(JsonFormatter() if log_format == "json" else KeyValueFormatter(), level)
    handler.stand_by()
    return handler


def configure_logging(log_format: str) -> None:
    """Set up the log of a command that has already imported the application, if it has one."""
    start_logging(log_format).attach()
