"""Keeps Celery's prefork pool from forgetting running tasks when the worker reconnects or shuts down."""

from __future__ import annotations

import selectors
import time
from contextlib import suppress
from typing import Any

_WAIT_SECS = 2


def keep_sent_tasks_on_flush(pool: Any, hub: Any) -> None:
    """Make `pool.flush` remember the tasks that were sent to its processes, and that those are busy.

    Celery discards a task whose start it has not read, although its process runs it. Celery 5.5 discards started tasks
    too. Their outcomes would be ignored, so a task that succeeds would run twice or be dead. This needs the pool's
    private attributes, and does nothing if they change.
    """
    flush = pool.flush

    def flush_and_restore() -> None:
        sent = []
        with suppress(AttributeError, OSError):
            _await_starts(pool._pool, hub)
        with suppress(AttributeError):
            unsent = set(pool._pool.outbound_buffer)  # includes the tasks taken back from a lost process
            sent = [(key, job, job._write_to) for key, job in pool._pool._cache.items() if job not in unsent]
        flush()  # finishes sending a task that is partly sent
        with suppress(AttributeError):
            for key, job, process in sent:
                if job.ready():
                    continue
                if process and process._is_alive():
                    pool._pool._cache[key] = job
                    pool._pool._busy_workers.add(process.inqW_fd)
                elif job.accepted():  # the pool has yet to report the loss of its process
                    pool._pool._cache[key] = job

    pool.flush = flush_and_restore


def _await_starts(pool: Any, hub: Any) -> None:
    """Read the starts that the processes are about to report, because after a cold shutdown nothing else would."""
    deadline = time.monotonic() + _WAIT_SECS
    for job in list(pool._cache.values()):
        while job._write_to and not job.accepted() and time.monotonic() < deadline:
            descriptor, read = job._write_to.outqR_fd, pool.handle_result_event
            if hub.readers.get(descriptor) != (read, (descriptor,)):  # a message is partly read, or the hub was reset
                break
            with selectors.DefaultSelector() as selector:
                selector.register(descriptor, selectors.EVENT_READ)
                if selector.select(deadline - time.monotonic()):
                    read(descriptor)
