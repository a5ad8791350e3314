"""The queue and default scope that an `App` shares with its tasks and their handles."""

from __future__ import annotations

from telha_queue.app.inline_queue import InlineQueue
from telha_queue.app.location import Location
from telha_queue.app.waiting import Waiters
from telha_queue.errors import InvalidArgument, InvalidType
from telha_queue.facade.queue_cache import QueueCache
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.logs import current_job as running_record


class QueueSource:
    """Opens a queue on first use in each process. Thread-safe."""

    def __init__(self, location: Location, scope: Scope | None) -> None:
        self.location = location
        self.scope = scope
        self.inline: InlineQueue | None = None
        """Replaces the queue during `App.testing`."""
        self.recent: Queue | None = None
        """The directory's queue that was last returned. It may be closed, or inherited, which shared mode allows."""
        self.waiters = Waiters()
        self._queues = QueueCache()

    def queue(self) -> Queue:
        """Return this process's queue."""
        if self.inline is not None:
            return self.inline
        queue = self._queues.get(None, self.location.open)
        self.recent = queue if self.location.is_directory else None
        return queue

    def relocate(self, location: Location, queue: Queue | None = None) -> None:
        """Replace the location. `queue` is one that the caller has opened there."""
        if queue is not None or location != self.location:
            self.close()
            self.location = location
        if queue is not None:
            self._queues.get(None, lambda: queue)

    def close(self) -> None:
        """Close this process's queue, if it is open."""
        self.recent = None
        self._queues.close()

    def default_scope(self, kind: str) -> Scope:
        """Return the running job's scope, or else the app's. Raises InvalidArgument if there is neither."""
        record = running_record.get()
        scope = self.scope if record is None else record.scope
        if scope is None:
            raise InvalidArgument(f"the app has no default scope, so task {kind!r} needs options(scope=...)")
        return scope


def as_scope(scope: Scope | str) -> Scope:
    """Convert a name to a scope. Raises InvalidArgument."""
    if not isinstance(scope, (Scope, str)):
        raise InvalidType(f"scope must be a name or a Scope, not {type(scope).__name__}")
    return Scope.named(scope) if isinstance(scope, str) else scope
