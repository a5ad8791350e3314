"""Waits for any number of jobs with two threads, each of which reads all its jobs in one call.

One polls briefly for new waits, because most awaited jobs end sooner than PostgreSQL would announce it. The other takes
the remaining waits over, and reads when the engine reports that some job has finished.
"""

from __future__ import annotations

import asyncio
import time
from functools import partial
from itertools import repeat

from telha_queue._internal.green import green_library
from telha_queue._internal.retry_period import Unanswered
from telha_queue.errors import NotEnded
from telha_queue.facade.background import Background, Inbox, Request, answer, wake
from telha_queue.facade.waiting import read_again
from telha_queue.job import ANY_JOB, ID_BYTES, JobRecord
from telha_queue.queue import Queue

DIRECT_CALLS = 4
"""How many threads wait for themselves."""
_MIN_POLL_SECS = 0.0005
_NEW_SECS = 0.025
_WATCH_SECS = 1.0
"""A blocking call cannot be interrupted, so this bounds how long it outlives a cancelled wait."""
_UNWATCHED_SECS = 0.05
"""How often the other jobs are read if the engine can watch only one."""
_REST_FACTOR = 4
"""After a read, the watching thread rests this many times as long, which bounds its load on a busy queue."""
_READ_JOBS = 250


class _Wait(Request):
    __slots__ = ("key", "started_at")

    def __init__(self, loop: asyncio.AbstractEventLoop | None, job: JobRecord) -> None:
        super().__init__(loop)
        self.key, self.started_at = job.key, time.monotonic()


class Waiters:
    """The waits of one process on one queue. Thread-safe.

    Each method returns the finished record, or None if the caller must read the job itself: its time is up, or the job
    is missing or unreadable.
    """

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._direct_calls: list[None] = []
        watcher = Background("telha-result-watch", _Reader(queue).watch)
        self._poller: Background[_Wait] = Background("telha-result-poll", partial(_Reader(queue).poll, watcher=watcher))

    def wait(self, job: JobRecord, timeout_secs: float) -> JobRecord | None:
        """Wait in this thread."""
        # Only PostgreSQL wakes every waiting thread whenever any job finishes.
        if len(self._direct_calls) < DIRECT_CALLS or self._queue._engine.capabilities.remote or green_library():
            try:
                self._direct_calls.append(None)
                return self._queue.wait(job.scope, job.job_id, timeout_secs)
            except Unanswered:  # another read would only delay the error
                raise
            except NotEnded:
                return None
            finally:
                del self._direct_calls[-1:]
        wait = _Wait(None, job)
        try:
            self._poller.submit(wait)
            wait.block(timeout_secs)
        finally:
            wait.is_open = False
        record: JobRecord | None = wait.result()
        return record

    async def wait_async(self, job: JobRecord, timeout_secs: float) -> JobRecord | None:
        """Wait on the event loop."""
        loop = asyncio.get_running_loop()
        wait = _Wait(loop, job)
        timer = loop.call_later(timeout_secs, wake, wait.future)
        try:
            self._poller.submit(wait)
            await wait.future
        finally:
            wait.is_open = False
            timer.cancel()
        record: JobRecord | None = wait.result()
        return record


class _Reader:
    def __init__(self, queue: Queue) -> None:
        self._engine = queue._engine
        self._is_bulk = self._engine.capabilities.reads_finished

    def poll(self, inbox: Inbox[_Wait], watcher: Background[_Wait]) -> None:
        waits: list[_Wait] = []
        try:
            while waits := [each for each in (*waits, *inbox.take()) if each.is_open]:
                time.sleep(_MIN_POLL_SECS)  # a job that has just been enqueued cannot have ended
                waits += inbox.take()
                old_at = time.monotonic() - (_NEW_SECS if self._is_bulk else 0)
                for wait in waits:  # before its last read here, so that the watcher is woken for any later end
                    if wait.started_at <= old_at:
                        watcher.submit(wait)
                self._read(waits)
                if waits := [each for each in waits if each.is_open and each.started_at > old_at]:
                    inbox.wait((time.monotonic() - waits[-1].started_at) / 4)
        except BaseException as error:  # noqa: BLE001  # the callers raise it
            answer(waits, repeat(error))

    def watch(self, inbox: Inbox[_Wait]) -> None:
        waits: list[_Wait] = []
        try:
            while waits := [each for each in (*waits, *inbox.take()) if each.is_open]:
                watched = ANY_JOB if self._is_bulk else waits[0].key[-ID_BYTES:]
                started_at, ticket = time.monotonic(), read_again(self._engine.finished_ticket, watched)
                waits += inbox.take()  # the ticket would not cover one that came before it
                self._read(waits)
                time.sleep(min((time.monotonic() - started_at) * _REST_FACTOR, _WATCH_SECS))
                if any(each.is_open for each in waits):
                    wait_secs = _WATCH_SECS if self._is_bulk else _UNWATCHED_SECS
                    self._engine.wait_finished(watched, ticket, round(wait_secs * 1_000_000))
        except BaseException as error:  # noqa: BLE001  # the callers raise it
            answer(waits, repeat(error))

    def _read(self, waits: list[_Wait]) -> None:
        for start in range(0, len(waits), _READ_JOBS):
            page = waits[start : start + _READ_JOBS]
            found = read_again(self._engine.finished_among, [each.key for each in page])
            answer([page[index] for index in found], found.values())
