"""Keeps Celery's prefork pool from forgetting running tasks when the worker reconnects or shuts down."""

from __future__ import annotations

import selectors
import time
from contextlib import suppress
from typing import Any

_WAIT_SECS = 2


def await_starts_before_flush(pool: Any, hub: Any) -> None:
    """Make `pool.flush` first read the starts that the pool's processes are about to report.

    Celery discards a task whose start it has not read, although its process runs it. The task would be released, and so
    run twice. This needs the pool's private attributes, and does nothing if they change.
    """
    flush = pool.flush

    def await_starts_and_flush() -> None:
        deadline = time.monotonic() + _WAIT_SECS
        with suppress(AttributeError, OSError):
            for job in list(pool._pool._cache.values()):
                while job._write_to and not job.accepted() and time.monotonic() < deadline:
                    descriptor, read = job._write_to.outqR_fd, pool._pool.handle_result_event
                    if hub.readers.get(descriptor) != (read, (descriptor,)):  # a message is partly read
                        break
                    with selectors.DefaultSelector() as selector:
                        selector.register(descriptor, selectors.EVENT_READ)
                        if selector.select(deadline - time.monotonic()):
                            read(descriptor)
        flush()

    pool.flush = await_starts_and_flush


def keep_running_tasks_on_flush(pool: Any) -> None:
    """Make `pool.flush` remember the running tasks, and that their processes are busy.

    Celery 5.5 forgets both when it reconnects, and so ignores the outcomes. A task that succeeds would be dead, or with
    `acks_late` run twice. This needs the pool's private attributes, and does nothing if they change.
    """
    flush = pool.flush

    def flush_and_restore() -> None:
        running = {}
        with suppress(AttributeError):
            running = {key: job for key, job in pool._pool._cache.items() if job.accepted()}
        flush()
        with suppress(AttributeError):
            for key, job in running.items():
                if not job.ready():
                    pool._pool._cache[key] = job
                    if job._write_to._is_alive():
                        pool._pool._busy_workers.add(job._write_to.inqW_fd)

    pool.flush = flush_and_restore
