"""Ends the pauses of output readers and lingering workflows when their job has new rows.

A *hint* names such a job and carries nothing else. It may be lost or repeated, so its receiver polls as well.
A reader also *requests* the hints of its job, which lets the writer save the work while the job has no reader.
"""

from __future__ import annotations

import asyncio
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from typing import TYPE_CHECKING, NamedTuple, Self
from uuid import UUID
from weakref import WeakKeyDictionary

from telha_queue._internal.green import green_library
from telha_queue._internal.process import PerProcess
from telha_queue.engines.interface import HintChannel
from telha_queue.errors import JobError
from telha_queue.facade.background import Background, Inbox, Request, wake
from telha_queue.facade.hint_board import KEY_BYTES, REQUEST_SECS, HintBoard

if TYPE_CHECKING:
    from telha_queue.queue import Queue

_RENEWAL_SECS = REQUEST_SECS / 3
_WAIT_US = 1_000_000
"""Bounds how long the receiving thread's call outlives the last watch."""
_REST_SECS = 0.001
"""Between two batches of hints, which bounds the load of the receiving thread on a busy queue."""
_RETRY_SECS = 1.0


class _Watch(NamedTuple):
    key: bytes
    on_hint: Callable[[], object]
    is_reader: bool


class Hints:
    """The hints of one queue in one process. Thread-safe. An error of the queue only loses a hint."""

    def __init__(self, channel: HintChannel) -> None:
        self.channel = channel
        self._watches: set[_Watch] = set()
        self._receiver: Background[Request] = Background("telha-hints", partial(_receive, channel, self._watches))
        request = partial(_request, channel, self._watches)
        self._requester: Background[Request] = Background("telha-hint-requests", request)

    def send(self, job_id: UUID) -> None:
        """Announce that a job has new, committed rows. May block."""
        with suppress(JobError):
            self.channel.send(_key_of(job_id))

    def has_reader(self, job_id: UUID) -> bool:
        """Return whether a reader has recently requested a job's hints. May block."""
        try:
            return self.channel.is_requested(_key_of(job_id))
        except JobError:
            return False

    @contextmanager
    def watch(self, job_id: UUID, on_hint: Callable[[], object], *, is_reader: bool = False) -> Iterator[None]:
        """During the block, have another thread call `on_hint` after the hints for a job. Neither may block."""
        watch = _Watch(_key_of(job_id), on_hint, is_reader)
        try:
            self._watches.add(watch)
            with suppress(RuntimeError):  # out of threads
                self._receiver.submit(Request(None))
                if is_reader:
                    self._requester.submit(Request(None))
            yield
        finally:
            self._watches.discard(watch)


_by_queue: WeakKeyDictionary[Queue, PerProcess[Hints]] = WeakKeyDictionary()


def hints_of(queue: Queue) -> Hints:
    """Return a queue's hints. Unless its engine carries them, they stay in this process. Does not block."""
    by_process = _by_queue.get(queue) or _by_queue.setdefault(queue, PerProcess())
    if (hints := by_process.get()) is None:
        engine = queue._engine
        hints = by_process.setdefault(Hints(engine.hint_channel() or HintBoard()))
        queue._before_close.add(by_process.pop)  # the threads end once their last watch has
    return hints


class HintedPauses:
    """The pauses of one reader, in a thread or a coroutine. A hint that arrives between two ends the second."""

    def __init__(self, queue: Queue | None) -> None:
        """Without a queue, each pause lasts its full time."""
        self._queue = queue
        self._watch: ExitStack | None = None
        self._hinted = threading.Lock()  # free after a hint; unlike an event, it is safe in a fork
        self._hinted.acquire()
        self._future: asyncio.Future[None] | None = None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        if self._watch is not None:
            self._watch.close()

    def watch(self, job_id: UUID) -> None:
        """Request a job's hints until the end of the block, unless that is done. Does not block."""
        if self._watch is None and self._queue is not None and not _locks_block_green_threads():
            self._watch = ExitStack()
            self._watch.enter_context(hints_of(self._queue).watch(job_id, self._on_hint, is_reader=True))

    def sleep(self, secs: float) -> None:
        """Sleep until a hint, for at most `secs`."""
        if self._watch is None or not secs:
            time.sleep(secs)
        else:
            self._hinted.acquire(timeout=secs)

    async def sleep_async(self, secs: float) -> bool:
        """Like `sleep`. Returns whether there was a hint."""
        loop = asyncio.get_running_loop()
        future = self._future = loop.create_future()
        timer = loop.call_later(secs if self._hinted.locked() else 0, wake, future)
        try:
            await future
        finally:
            timer.cancel()
        return self._hinted.acquire(blocking=False)

    def _on_hint(self) -> None:
        with suppress(RuntimeError):  # an earlier hint is pending, or the event loop is closed
            self._hinted.release()
            if (future := self._future) is not None:
                future.get_loop().call_soon_threadsafe(wake, future)


def _key_of(job_id: UUID) -> bytes:
    return job_id.bytes[-KEY_BYTES:]


def _locks_block_green_threads() -> bool:
    """True after `patch_all(thread=False)`, where only `time.sleep` lets the other green threads run."""
    return bool(green_library(("time", "socket"))) and not green_library(("threading", "thread"))


def _receive(channel: HintChannel, watches: set[_Watch], inbox: Inbox[Request]) -> None:
    ticket = 0
    while inbox.take() or watches:
        try:
            ticket, keys = channel.wait(ticket, _WAIT_US)
        except JobError:  # an outage, which the polls report
            time.sleep(_RETRY_SECS)
            continue
        hinted = set(keys)
        for watch in watches.copy():
            if watch.key in hinted:
                watch.on_hint()
        time.sleep(_REST_SECS)


def _request(channel: HintChannel, watches: set[_Watch], inbox: Inbox[Request]) -> None:
    """Request the hints of each new reader at once. The renewals also reach a new owner or worker."""
    requested: set[bytes] = set()
    renew_at = 0.0
    while inbox.take() or watches:
        if time.monotonic() >= renew_at:
            requested, renew_at = set(), time.monotonic() + _RENEWAL_SECS
        if keys := {watch.key for watch in watches.copy() if watch.is_reader} - requested:
            requested |= keys
            with suppress(JobError):
                channel.request([*keys])
        inbox.wait(max(renew_at - time.monotonic(), 0))
