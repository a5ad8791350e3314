"""The writes and waits that the concurrent callers of one queue share."""

from __future__ import annotations

from telha_queue.facade.combining import Combiner
from telha_queue.facade.shared_waits import Waiters
from telha_queue.queue import Queue


class SharedCalls:
    """Belongs to a queue in one process, until the queue is closed. Its threads end when it is freed."""

    def __init__(self, queue: Queue) -> None:
        self.queue = queue
        self.combiner = Combiner(queue)
        self.waiters = Waiters(queue)


def shared_calls(queue: Queue) -> SharedCalls:
    """Return a queue's shared calls. From the first use on, the handlers of its workers share writes too."""
    calls: SharedCalls = queue._shared_calls.get() or queue._shared_calls.setdefault(SharedCalls(queue))
    return calls
