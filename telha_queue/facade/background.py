"""Hands requests from threads and coroutines to a background thread, and answers many of them with one wake-up.

Submitting takes no lock, so a signal handler may use an app while its thread is in a call.
"""

from __future__ import annotations

import asyncio
import os
import threading
import time
import weakref
from collections import deque
from collections.abc import Callable, Iterable
from contextlib import suppress
from contextvars import Context
from copy import copy
from typing import Any, Generic, TypeVar

_SIGNAL_CHECK_SECS = 0.05
_DRAIN_SECS = 5


class Request:
    """One caller's request. Its outcome is a value, or an exception that the caller raises."""

    __slots__ = ("_answered", "future", "is_open", "outcome", "thread")
    thread: object
    """Keeps the `Background` alive until it has served the request, even if the caller has left."""

    def __init__(self, loop: asyncio.AbstractEventLoop | None) -> None:
        """With a loop, the caller awaits `future`, and otherwise it calls `block`. It then calls `result`."""
        self.is_open = True
        """False once the request is answered, or its caller has left."""
        self.outcome: Any = None
        self.future: Any = None if loop is None else loop.create_future()
        if loop is None:
            self._answered = threading.Lock()
            self._answered.acquire()

    def block(self, timeout_secs: float) -> None:
        """Wait for the answer. Only the main thread handles signals, and it must wake up for that."""
        deadline = time.monotonic() + timeout_secs
        step_secs = _SIGNAL_CHECK_SECS if threading.current_thread() is threading.main_thread() else 3600
        while timeout_secs > 0 and not self._answered.acquire(timeout=min(timeout_secs, step_secs)):
            timeout_secs = deadline - time.monotonic()

    def result(self) -> Any:
        """Return the outcome, None if there is none, or raise it."""
        if isinstance(self.outcome, BaseException):
            raise copy(self.outcome) from self.outcome.__cause__  # several callers may have the same one
        return self.outcome


def answer(requests: Iterable[Request], outcomes: Iterable[object]) -> None:
    """Give each open request its outcome, waking each event loop once."""
    by_loop: dict[asyncio.AbstractEventLoop, list[asyncio.Future[None]]] = {}
    for request, outcome in zip(requests, outcomes, strict=False):
        if request.is_open:
            request.outcome, request.is_open = outcome, False
            if request.future is not None:
                by_loop.setdefault(request.future.get_loop(), []).append(request.future)
            else:
                with suppress(RuntimeError):  # another thread has answered it too
                    request._answered.release()
    for loop, futures in by_loop.items():
        with suppress(RuntimeError):  # the loop is closed
            loop.call_soon_threadsafe(wake, *futures)


def wake(*futures: asyncio.Future[None]) -> None:
    """Resume the coroutines that still await these futures."""
    for future in futures:
        if not future.done():
            future.set_result(None)


R = TypeVar("R", bound=Request)


class Inbox(Generic[R]):
    """The requests that a background thread has yet to take."""

    def __init__(self) -> None:
        self.requests: deque[R] = deque()
        self.is_closed = self.is_being_served = False
        self._pid = os.getpid()
        self._arrival = threading.Lock()

    def notify(self, *, closes: bool = False) -> None:
        """End the current or the next `wait`."""
        if closes:
            self.is_closed = True
        if self._arrival.locked():
            with suppress(RuntimeError):
                self._arrival.release()

    def wait(self, timeout_secs: float = -1) -> None:
        """Sleep until there is a request. May return early."""
        self._arrival.acquire(blocking=False)
        if not (self.requests or self.is_closed):
            self._arrival.acquire(timeout=timeout_secs)

    def drain(self) -> None:
        """Wait briefly until every request has been served."""
        deadline = time.monotonic() + _DRAIN_SECS
        while (self.requests or self.is_being_served) and os.getpid() == self._pid and time.monotonic() < deadline:
            time.sleep(0.001)

    def take(self) -> list[R]:
        """Remove and return the requests."""
        return [self.requests.popleft() for _ in range(len(self.requests))]


class Background(Generic[R]):
    """A daemon thread that calls `serve` whenever its inbox has requests.

    It starts on first use, and ends once this object is freed. While it is idle, it keeps nothing else alive.
    """

    def __init__(self, name: str, serve: Callable[[Inbox[R]], None]) -> None:
        self._inbox: Inbox[R] = Inbox()
        self.drain = self._inbox.drain
        """Waits briefly until every request has been served. Does not keep this object alive."""
        self._name = name
        self._serve = serve
        self._is_running = False
        self._claim = threading.Lock()
        weakref.finalize(self, self._inbox.notify, closes=True).atexit = False

    def submit(self, request: R) -> None:
        """Pass a request to the thread. Raises RuntimeError, without effect, if no thread can be started."""
        if not self._is_running:
            arguments = _run, self._claim, self._inbox, weakref.ref(self)
            threading.Thread(target=Context().run, args=arguments, name=self._name, daemon=True).start()
            self._is_running = True
        request.thread = self
        self._inbox.requests.append(request)
        self._inbox.notify()


def _run(claim: threading.Lock, inbox: Inbox[R], thread: weakref.ref[Background[R]]) -> None:
    if claim.acquire(blocking=False):  # concurrent first callers each start a thread
        while not inbox.is_closed:
            inbox.is_being_served = bool(inbox.requests)
            if inbox.is_being_served and (background := thread()) is not None:
                background._serve(inbox)
                inbox.is_being_served = False  # first, because freeing its queue drains the inbox
                del background
            else:
                inbox.wait()
