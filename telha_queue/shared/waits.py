"""The owner's side of `ready_ticket`, `wait_ready` and `wake`.

Clients wait in a `WakeupQueue`, so a job wakes one of them rather than all. `wake` applies only to the calling process,
because a worker with lanes calls it after every job.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial

from telha_queue._internal._loop import Connection
from telha_queue.engines.interface import Kinds, kind_patterns
from telha_queue.facade.tickets import COUNTER_MASK, TICKET_BITS, pack_ticket, unpack_time_us
from telha_queue.facade.wakeup_queue import Waiter, WakeupQueue
from telha_queue.queue import Queue
from telha_queue.scope import Scope


@dataclass
class _Process:
    woken_us: int
    """When it last called `wake`, or else connected."""
    waiters: dict[Connection, Waiter] = field(default_factory=dict)
    """The latest waiter of each connection."""


class ClientWaits:
    """The clients that wait for jobs. Call the methods on the event loop's thread."""

    def __init__(self, queue: Queue) -> None:
        self._queue = queue
        self._wakeups = WakeupQueue(queue)
        self._processes: dict[int, _Process] = {}

    def add(self, pid: int, connection: Connection) -> None:
        """Register a new connection."""
        self._processes.setdefault(pid, _Process(self._queue.now_us())).waiters[connection] = Waiter()

    def remove(self, pid: int, connection: Connection) -> None:
        """Forget a connection and end its wait."""
        waiters = self._processes[pid].waiters
        self._wakeups.cancel(waiters.pop(connection))
        if not waiters:
            del self._processes[pid]

    def ticket(self, scope: bytes | None) -> int:
        """Return a ticket for a wait. Thread-safe."""
        return pack_ticket(self._queue._engine.ready_ticket(scope), self._queue.now_us())

    def prepare(self, pid: int, connection: Connection) -> Callable[[bytes | None, Kinds, int, int], None]:
        """Return the function that runs one `wait_ready` in another thread. It can be ended before it starts."""
        process = self._processes[pid]
        waiter = process.waiters[connection] = Waiter()
        return partial(self._wait, waiter, process.woken_us)

    def wake(self, pid: int) -> None:
        """End a process's waits, including later ones whose ticket has already been issued."""
        process = self._processes[pid]
        process.woken_us = self._queue.now_us()
        for waiter in process.waiters.values():
            self._wakeups.cancel(waiter)
        self._queue.wake()  # advances the counters and ends `wait_finished`

    def close(self) -> None:
        """End all waits. Can be repeated."""
        self._wakeups.close()

    def _wait(
        self, waiter: Waiter, woken_us: int, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int
    ) -> None:
        if ticket >> TICKET_BITS:  # issued by another owner
            return
        # A ticket's time is coarse. If its counter is still current, it was issued after the `wake`.
        if unpack_time_us(ticket, self._queue.now_us()) <= woken_us and (ticket ^ self.ticket(scope)) & COUNTER_MASK:
            return
        patterns = kind_patterns(kinds)
        self._wakeups.wait_as(waiter, None if scope is None else Scope(scope), patterns, ticket, timeout_us / 1_000_000)
