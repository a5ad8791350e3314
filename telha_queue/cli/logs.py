"""Sets up a command's log on standard error."""

from __future__ import annotations

import io
import sys

from telha_queue.worker.logs import JsonFormatter, KeyValueFormatter, line_buffer_stdout
from telha_queue.worker.root_logger import CommandHandler


def configure_logging(log_format: str, level: str | None = None) -> CommandHandler:
    """Log to stderr in UTF-8, as --log-format and --log-level say, and keep printed lines in step with the log."""
    line_buffer_stdout()
    if isinstance(sys.stderr, io.TextIOWrapper):
        sys.stderr.reconfigure(encoding="utf-8", errors="backslashreplace")
    handler = CommandHandler()
    if level is not None:
        handler.setLevel(level.upper())
    handler.install(JsonFormatter() if log_format == "json" else KeyValueFormatter())
    return handler
