"""A thread pool that starts threads on demand and can replace hung ones.

The threads are daemons, so a hung handler cannot prevent the process from exiting. An *abandoned* thread no longer
counts toward the pool size, and exits if its handler ever returns.
"""

from __future__ import annotations

import logging
import threading
from collections import deque
from collections.abc import Callable
from contextvars import Context
from typing import Generic, TypeVar

log = logging.getLogger("telha_queue.worker")

T = TypeVar("T")


class ThreadPool(Generic[T]):
    """Calls `run` on submitted items in up to `max_threads` threads. Thread-safe.

    One thread is woken at a time, and it wakes the next before it runs an item if more are queued. A run of short
    items therefore needs no thread switch, and no item waits for a slow one. A thread that finds no item calls
    `on_idle` before it sleeps.
    """

    def __init__(
        self, name: str, max_threads: int, run: Callable[[T], None], on_idle: Callable[[], None] = lambda: None
    ) -> None:
        self._name = name
        self._max_threads = max_threads
        self._run = run
        self._on_idle = on_idle
        self._items: deque[T] = deque()
        self._sleepers: deque[threading.Lock] = deque()
        """A held lock for each sleeping thread; releasing it wakes the thread."""
        self._lock = threading.Lock()
        self.has_standby = False
        """True if a thread has been woken, and is about to take an item or to call `on_idle`."""
        self._is_stopped = False
        self._count = 0
        self._last_number = 0
        self._busy_ids: set[int] = set()
        self._abandoned_ids: set[int] = set()

    def submit(self, *items: T) -> None:
        """Run each item in an idle or new thread, or queue it if the pool is full."""
        self._items.extend(items)
        self._wake_one()

    def may_abandon(self) -> bool:
        """Return True while fewer than `max_threads` threads are abandoned."""
        return len(self._abandoned_ids) < self._max_threads

    def abandon(self, ident: int) -> None:
        """Remove a hung thread from the pool so that a new one can replace it. Does nothing if it is idle by now."""
        with self._lock:
            if ident not in self._busy_ids or ident in self._abandoned_ids:
                return
            self._abandoned_ids.add(ident)
            self._count -= 1
        self._wake_one()

    @property
    def abandoned(self) -> int:
        """Number of abandoned threads that are still running."""
        return len(self._abandoned_ids)

    def stop(self) -> None:
        """Ask each thread to exit once it is idle. Does not wait."""
        with self._lock:
            self._is_stopped = True
            while self._sleepers:
                self._sleepers.pop().release()

    def _wake_one(self) -> None:
        with self._lock:
            if self.has_standby or not self._items:
                return
            if self._sleepers:
                self._sleepers.popleft().release()
                self.has_standby = True
            elif self._count < self._max_threads and self._add_thread_locked():
                self.has_standby = True

    def _add_thread_locked(self) -> bool:
        self._last_number += 1
        name = f"{self._name}-{self._last_number}"
        try:
            # On free-threaded Python, a thread would otherwise inherit the context variables of its creator.
            threading.Thread(target=Context().run, args=(self._thread_main,), name=name, daemon=True).start()
        except RuntimeError as error:
            if not self._count:
                raise
            log.warning("%s; the job waits for one of the %d existing threads", error, self._count)
            return False
        self._count += 1
        return True

    def _thread_main(self) -> None:
        ident, wakeup = threading.get_ident(), threading.Lock()
        wakeup.acquire()
        while True:
            with self._lock:
                self.has_standby = False
                self._busy_ids.add(ident)
            while ident in self._busy_ids:
                self._run_items(ident)
                self._on_idle()
                with self._lock:
                    if ident in self._abandoned_ids:
                        self._abandoned_ids.discard(ident)
                        self._busy_ids.discard(ident)
                        return
                    if not self._items:
                        self._busy_ids.discard(ident)
                        if self._is_stopped:
                            self._count -= 1
                            return
                        self._sleepers.append(wakeup)
            wakeup.acquire()

    def _run_items(self, ident: int) -> None:
        items = self._items
        while items and ident not in self._abandoned_ids:
            try:
                item = items.popleft()
            except IndexError:  # another thread was faster
                break
            if items and not self.has_standby:
                self._wake_one()
            self._run(item)
            del item  # it may hold an exception, whose traceback keeps this frame
