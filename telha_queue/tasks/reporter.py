"""Stores the buffered progress and output of all running jobs from one thread, so that they share commits.

A handler only fills a *buffer*. Nothing here waits for a locked job or retries a write, so no job can hold up the
others. A buffer keeps what was not stored, and schedules itself again.
"""

from __future__ import annotations

import logging
import math
import threading
import time
from collections.abc import Generator, Iterable
from contextlib import suppress
from itertools import repeat
from typing import Protocol
from weakref import WeakKeyDictionary

from telha_queue._internal.process import PerProcess
from telha_queue.facade.background import Background, Inbox, Request
from telha_queue.facade.shared_commits import commit_each
from telha_queue.queue import Queue
from telha_queue.transaction import WriteSet

log = logging.getLogger("telha_queue.worker")

EARLY_SECS = 0.02
"""A buffer that is due this soon joins the current commit."""
_REST_SECS = 0.002
"""Between two commits, which bounds how often short jobs wake the thread."""

Writing = Generator[WriteSet, BaseException | None, None]
"""Yields the transactions of one job in turn, and receives the error of each, or None once it has committed."""


class Buffer(Protocol):
    """The progress or the output of one job."""

    queue: Queue

    def writing(self) -> Writing:
        """Store the contents, unless another thread is doing so."""


def write_together(queue: Queue, writings: Iterable[Writing]) -> None:
    """Run the writings to their ends, with one transaction of each in a shared commit."""
    outcomes: Iterable[tuple[Writing, BaseException | None]] = zip(writings, repeat(None))
    while pending := {each: work for each, error in outcomes if (work := _resume(each, error)) is not None}:
        outcomes = zip(pending, commit_each(queue, [*pending.values()]), strict=True)


def _resume(writing: Writing, error: BaseException | None) -> WriteSet | None:
    try:
        return writing.send(error)
    except StopIteration:
        return None
    except Exception:  # the other jobs must go on
        log.exception("could not write a job's progress or output")
        return None


class Reporter:
    """The buffers of one queue in one process. Thread-safe. It holds only those that are scheduled."""

    def __init__(self) -> None:
        self._timetable = _Timetable()
        self._thread: Background[Request] = Background("telha-reports", self._timetable.serve)

    def schedule(self, buffer: Buffer, due_at: float) -> None:
        """Have a buffer written at a monotonic time, which replaces any earlier call. Does not block."""
        timetable = self._timetable
        with timetable.lock:
            timetable.due_at[buffer] = due_at
            if due_at < timetable.wakes_at:
                with suppress(RuntimeError):  # out of threads; the next call tries again, and the job's end writes too
                    self._thread.submit(Request(None))
                    timetable.wakes_at = due_at

    def cancel(self, buffer: Buffer) -> None:
        """Undo `schedule`. A write that has begun goes on."""
        self._timetable.due_at.pop(buffer, None)


class _Timetable:
    def __init__(self) -> None:
        self.lock = threading.RLock()
        self.due_at: dict[Buffer, float] = {}
        self.wakes_at = math.inf
        """No later than any time in `due_at`. Requires the lock."""
        self._rests_until = 0.0

    def serve(self, inbox: Inbox[Request]) -> None:
        """Run until nothing is scheduled. A request only wakes the thread."""
        while True:
            inbox.take()
            wait_secs = self._next_write_at() - time.monotonic()
            if wait_secs == math.inf:
                return
            if wait_secs > 0:
                inbox.wait(wait_secs)
            else:
                self._write_due()

    def _write_due(self) -> None:
        if buffers := self._take_due():
            write_together(buffers[0].queue, [buffer.writing() for buffer in buffers])
        self._rests_until = time.monotonic() + _REST_SECS

    def _next_write_at(self) -> float:
        with self.lock:
            return max(self.wakes_at, self._rests_until)

    def _take_due(self) -> list[Buffer]:
        with self.lock:
            times, until = self.due_at.copy(), time.monotonic() + EARLY_SECS
            due = [buffer for buffer, due_at in times.items() if due_at <= until]
            for buffer in due:
                self.due_at.pop(buffer, None)
            self.wakes_at = min((due_at for due_at in times.values() if due_at > until), default=math.inf)
            return due


_by_queue: WeakKeyDictionary[Queue, PerProcess[Reporter]] = WeakKeyDictionary()


def reporter_of(queue: Queue) -> Reporter:
    """Return a queue's reporter in this process. Its thread starts on first use."""
    by_process = _by_queue.get(queue) or _by_queue.setdefault(queue, PerProcess())
    if (reporter := by_process.get()) is None:
        reporter = by_process.setdefault(Reporter())
        queue._before_close.add(by_process.pop)  # the thread ends once nothing is scheduled
    return reporter


def existing_reporter(queue: Queue) -> Reporter | None:
    """Like `reporter_of`, but return None unless this process has called that."""
    return None if (by_process := _by_queue.get(queue)) is None else by_process.get()
