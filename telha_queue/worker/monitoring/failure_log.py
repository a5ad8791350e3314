"""Logs failed attempts with their tracebacks, at a bounded rate."""

from __future__ import annotations

import logging
import threading
import time
from collections import Counter
from contextlib import suppress
from datetime import UTC, datetime

from telha_queue.job import JobRecord, JobState
from telha_queue.tasks.job import Job
from telha_queue.tasks.outcome import (
    MAX_ERROR_CHARACTERS,
    Failed,
    error_message,
    skip_worker_frames,
)
from telha_queue.worker.logs import TracebackText, enable_loggers, job_fields

log = logging.getLogger("telha_queue.worker")

WINDOW_SECS = 60
MAX_TRACEBACKS = 10
"""Per window, for failures with the same kind, resulting state, exception class and source line."""
MAX_GROUPS = 100
MAX_LINES = 1000
"""Per window, for the records that get no traceback."""


class FailureLog:
    """The failure records of one worker. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._started_at = time.monotonic()
        self._groups: Counter[object] = Counter()
        self._lines = 0

    def add(self, job: Job, stored: JobRecord, failed: Failed, error: BaseException | None) -> None:
        """Log a failure. `error` is its exception, if this process has it."""
        name, _, frames = failed.exceptions()[0]
        group = stored.kind, stored.state, name or failed.cause, *frames[-1:]
        with self._lock:
            count = self._groups[group]
            if has_traceback := count < MAX_TRACEBACKS and (count > 0 or len(self._groups) < MAX_GROUPS):
                self._groups[group] += 1
            else:
                self._lines += 1
                if self._lines > MAX_LINES:
                    return
        summary, _, details = failed.error.partition("\n")
        record = _record(stored, job_fields(job.record) | {"attempt": job.attempt}, summary)
        if has_traceback:
            if error is not None and error.__traceback__ and len(error_message(error)) < MAX_ERROR_CHARACTERS:
                info = type(error), error, skip_worker_frames(error.__traceback__)
                with suppress(Exception):  # a handler would lose the record if `traceback` cannot format the error
                    logging.Formatter().formatException(info)
                    record.exc_info = info
            if details and not record.exc_info:
                text = failed.error.replace("\n  File ", "\nTraceback (most recent call last):\n  File ", 1)
                record.exc_info = TracebackText.exc_info(text)
            if frames and not log.hasHandlers():  # on bare stderr, a traceback would look like a crash of the program
                record.exc_text = '  File "{}", line {}, in {}'.format(*frames[-1])
        _keep_loggers_enabled()
        if log.isEnabledFor(record.levelno):
            with suppress(Exception):  # an application's log filter must not stop the writer
                log.handle(record)

    def flush(self, *, is_final: bool = False) -> None:
        """If the window has ended, log how many records it has omitted, and begin the next."""
        _keep_loggers_enabled()  # the worker calls this regularly, so its other messages resume too
        if is_final or time.monotonic() - self._started_at >= WINDOW_SECS:
            with self._lock:
                omitted = self._lines - MAX_LINES
                self._started_at, self._groups, self._lines = time.monotonic(), Counter(), 0
            if omitted > 0:
                log.error("%d more failed attempts were not logged; their errors are stored with the jobs", omitted)


def _keep_loggers_enabled() -> None:
    """Undo the side effect of a task's `dictConfig` or `fileConfig`, such as the call in an Alembic migration."""
    if log.disabled:
        enable_loggers()


def _record(job: JobRecord, fields: dict[str, object], summary: str) -> logging.LogRecord:
    values: tuple[object, ...]
    if job.dead_reason == "cancelled":
        level, text, values = logging.WARNING, "failed, and a newer job has replaced it: %s", (summary,)
    elif job.state is JobState.DEAD:
        level, text, values = logging.ERROR, "is dead, %s: %s", (job.dead_reason, summary)
    else:
        due_us = job.not_before or job.events[-1].at
        retry_at = datetime.fromtimestamp(due_us / 1e6, UTC).isoformat(timespec="milliseconds")
        level, text = logging.WARNING, "failed and will be retried: %s (attempt %d; next at %s)"
        values, fields["retry_at"] = (summary, fields["attempt"], retry_at), retry_at
    values = job.job_id, job.kind, *values
    return log.makeRecord(
        log.name, level, __file__, 0, f"job %s (%s) {text}", values, None, extra={"telha_job": fields}
    )
