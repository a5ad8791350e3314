"""Fetches the messages of a set of queues without polling."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Callable
from typing import Any

from telha_queue import Queue, Scope
from telha_queue.config import MAX_KINDS
from telha_queue.contrib.celery.deliveries import Deliveries
from telha_queue.errors import JobError

Callback = Callable[[Any], object]

_WAIT_SECS = 60


class Subscription:
    """The queues that a channel consumes from one scope, in one acknowledgement mode.

    The consuming thread leases jobs itself, so that none is taken while it is busy. When it runs out of jobs, a second
    thread waits for more and then calls `notify`.
    """

    def __init__(self, queue: Queue, scope: Scope, deliveries: Deliveries, notify: Callable[[], None]) -> None:
        self.scope = scope
        self.callbacks: dict[str, Callback] = {}
        """By kind prefix. Replaced instead of modified, because other threads read it."""
        self.fetched: deque[int] = deque()
        """The tags of the jobs that are leased but not yet delivered."""
        self._queue = queue
        self._deliveries = deliveries
        self._notify = notify
        self._turn = 0
        self._ticket = queue.ready_ticket(scope)
        self._is_empty = threading.Event()
        self._error: JobError | None = None
        self._is_closed = False
        threading.Thread(target=self._wait_for_jobs, name="telha-celery-waiter", daemon=True).start()

    @property
    def kind_filter(self) -> list[str] | None:
        """A filter that matches at least the jobs of these queues."""
        kinds = list(self.callbacks)
        return kinds if 0 < len(kinds) <= MAX_KINDS else None

    @property
    def may_have_jobs(self) -> bool:
        return not self._is_empty.is_set()

    def set_callbacks(self, callbacks: dict[str, Callback]) -> None:
        """Change the set of queues."""
        self.callbacks = callbacks
        if self._is_empty.is_set():
            self._queue.wake()

    def fetch(self, n: int) -> None:
        """Lease up to `n` jobs. The queues take turns at being first, so that a backlog cannot starve the others."""
        if self._error is not None:
            error, self._error = self._error, None
            raise error
        kinds = list(self.callbacks)
        filters = [kinds[start : start + MAX_KINDS] for start in range(0, len(kinds), MAX_KINDS)]
        if len(kinds) > 1:
            self._turn += 1
            filters.insert(0, [kinds[self._turn % len(kinds)]])
        for kind_filter in filters:
            tags = self._deliveries.lease(self.scope, kind_filter, n)
            self.fetched += tags
            n -= len(tags)
            if not n:
                return
        self._is_empty.set()

    def close(self) -> None:
        """Stop the waiting thread, and release the jobs that were not delivered."""
        self._is_closed = True
        self.set_callbacks({})
        self._is_empty.set()
        tags, self.fetched = list(self.fetched), deque()
        self._deliveries.release(tags)

    def _wait_for_jobs(self) -> None:
        """Wait for jobs and notify the consumer. The ticket is taken before each lease call, so no job is missed."""
        while not self._is_closed and self._is_empty.wait() and not self._is_closed:
            try:
                self._queue.wait_ready(self.scope, self.kind_filter, self._ticket, _WAIT_SECS)
                self._ticket = self._queue.ready_ticket(self.scope)
            except JobError as error:
                self._error = error
            self._is_empty.clear()
            self._notify()
