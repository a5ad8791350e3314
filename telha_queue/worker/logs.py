"""Structured `logging` formatters, key=value and JSON, that add the current job to each line.

    handler.setFormatter(JsonFormatter())      # or KeyValueFormatter()

Every line that a task handler logs, through any logger, includes job, kind, scope and attempt, but never the payload.
The lines of a batch with several jobs have none of these fields, because they belong to no single job.
"""

from __future__ import annotations

import io
import json
import logging
import os
import sys
from contextlib import suppress
from datetime import UTC, datetime

from telha_queue.facade.running_jobs import running_record
from telha_queue.job import JobRecord

PROCESS_VARIABLE = "TELHA_WORKER_PROCESS"
"""Holds the number of a supervised worker process, from 1. Applications may read it."""


class TracebackText(Exception):
    """A log record's exception, if only the text of its traceback is known, as when a task process has raised it.

    The text is not put in `exc_text`, because that bypasses a formatter's `formatException`, which may redact it.
    """

    @classmethod
    def exc_info(cls, text: str) -> tuple[type[BaseException], BaseException, None]:
        """Return the value for a record's `exc_info`."""
        return cls, cls(text), None


def all_loggers() -> list[logging.Logger]:
    """Return the loggers that exist, including the root."""
    named = logging.root.manager.loggerDict.copy().values()
    return [logging.root, *(logger for logger in named if isinstance(logger, logging.Logger))]


def enable_loggers() -> None:
    """Re-enable this package's loggers. By default, `dictConfig` and `fileConfig` disable all that already exist."""
    for logger in all_loggers():
        if logger.name.partition(".")[0] == "telha_queue":
            logger.disabled = False


def line_buffer_stdout() -> None:
    """Write each printed line at once. Python buffers output to a pipe or file, and a killed process would lose it."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        with suppress(OSError, ValueError):  # the stream is broken or closed
            sys.stdout.reconfigure(line_buffering=True)


def job_fields(job: JobRecord) -> dict[str, object]:
    """Return the log fields of a leased job."""
    return {"job": str(job.job_id), "kind": job.kind, "scope": str(job.scope), "attempt": job.attempts + 1}


def _fields(record: logging.LogRecord) -> dict[str, object]:
    fields: dict[str, object] = {
        "at": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
        "level": record.levelname.lower(),
        "logger": record.name,
        "text": record.getMessage(),
    }
    if number := os.environ.get(PROCESS_VARIABLE):
        fields["process"] = int(number) if number.isdecimal() else number
    if (job := running_record()) is not None:
        fields |= job_fields(job)
    fields |= getattr(record, "telha_job", {})
    if record.exc_info and isinstance(record.exc_info[1], TracebackText):
        fields["error"] = str(record.exc_info[1])
    elif record.exc_info:
        fields["error"] = logging.Formatter().formatException(record.exc_info)
    elif record.exc_text:
        fields["error"] = record.exc_text
    return fields


class JsonFormatter(logging.Formatter):
    """Formats each record as a single-line JSON object."""

    def format(self, record: logging.LogRecord) -> str:
        return _to_json(_fields(record))


class KeyValueFormatter(logging.Formatter):
    """Formats each record as key=value pairs, quoting values where necessary."""

    def format(self, record: logging.LogRecord) -> str:
        return " ".join(f"{name}={_quote(str(value))}" for name, value in _fields(record).items())


def _quote(text: str) -> str:
    plain = text.isprintable() and text and not set(' "=') & set(text)
    return text if plain else _to_json(text)


def _to_json(value: object) -> str:
    """Encode as JSON that keeps every script readable, and escapes whatever could break a line or affect a terminal."""
    text = json.dumps(value, ensure_ascii=False, default=str)
    if text.isprintable():
        return text
    return "".join(char if char.isprintable() else json.dumps(char)[1:-1] for char in text)
