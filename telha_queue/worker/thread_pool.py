"""A thread pool that starts threads on demand and can replace hung ones.

The threads are daemons, so a hung handler cannot prevent the process from exiting. An *abandoned* thread no longer
counts toward the pool size, and exits if its handler ever returns.
"""

from __future__ import annotations

import threading
from collections.abc import Callable
from contextvars import Context
from queue import SimpleQueue
from typing import Generic, TypeVar

T = TypeVar("T")


class ThreadPool(Generic[T]):
    """Calls `run` on submitted items in up to `max_threads` threads. Thread-safe."""

    def __init__(self, name: str, max_threads: int, run: Callable[[T], None]) -> None:
        self._name = name
        self._max_threads = max_threads
        self._run = run
        self._work: SimpleQueue[T | None] = SimpleQueue()
        self._lock = threading.Lock()
        self._all_taken = threading.Condition(self._lock)
        self._spare = 0
        """Idle threads minus queued items. Negative while items wait for a thread."""
        self._count = 0
        self._last_number = 0
        self._busy_ids: set[int] = set()
        self._abandoned_ids: set[int] = set()

    def submit(self, *items: T) -> None:
        """Run each item in an idle or new thread, or queue it if the pool is full."""
        with self._lock:
            for item in items:
                if self._spare <= 0 and self._count < self._max_threads:
                    self._add_thread_locked()
                self._spare -= 1
                self._work.put(item)

    def queued(self) -> int:
        """Return the number of submitted items that no thread has taken yet."""
        return self._work.qsize()

    def wait_until_taken(self, timeout_secs: float) -> None:
        """Block until threads have taken all submitted items, or the timeout expires."""
        with self._lock:
            if not self._work.empty():
                self._all_taken.wait(timeout_secs)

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
            if self._spare < 0:
                self._add_thread_locked()

    @property
    def abandoned(self) -> int:
        """Number of abandoned threads that are still running."""
        return len(self._abandoned_ids)

    def stop(self) -> None:
        """Ask each thread to exit once it is idle. Does not wait."""
        with self._lock:
            count = self._count
        for _ in range(count):
            self._work.put(None)

    def _add_thread_locked(self) -> None:
        self._last_number += 1
        name = f"{self._name}-{self._last_number}"
        # On free-threaded Python, a thread would otherwise inherit the context variables of its creator.
        threading.Thread(target=Context().run, args=(self._thread_main,), name=name, daemon=True).start()
        self._count += 1
        self._spare += 1

    def _thread_main(self) -> None:
        ident = threading.get_ident()
        while (item := self._work.get()) is not None:
            self._busy_ids.add(ident)
            if self._work.empty():
                with self._lock:
                    self._all_taken.notify_all()
            self._run(item)
            del item  # an idle thread must not keep a payload or result alive
            with self._lock:
                self._busy_ids.discard(ident)
                if ident in self._abandoned_ids:
                    self._abandoned_ids.discard(ident)
                    return
                self._spare += 1
        with self._lock:
            self._count -= 1
