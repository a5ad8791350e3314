"""What the queue's limits mean for one Celery worker."""

from __future__ import annotations

from telha_queue import Exact, Queue
from telha_queue.contrib.celery.leases import log
from telha_queue.contrib.celery.messages import kind_prefix
from telha_queue.contrib.celery.options import Options
from telha_queue.errors import PermissionDenied, UnsupportedByEngine
from telha_queue.limits import Limit


class Limits:
    """The limits that match a worker's queues, as last read."""

    def __init__(self, queue: Queue, options: Options) -> None:
        self.counts_leases = False
        """Whether a prefetched task would take a slot, a start or part of a budget."""
        self.bounds_backlog = False
        self._queue = queue
        self._options = options
        self._warnings: set[str] = set()

    def refresh(self, queue_names: list[str]) -> None:
        """Read the limits, and warn once of each that does not work as its author would expect."""
        try:
            limits = self._queue.limits()
        except (PermissionDenied, UnsupportedByEngine) as error:
            self._warn(f"cannot read the queue's limits, so they count prefetched tasks as running: {error}")
            return
        prefixes = [kind_prefix(name) for name in queue_names]
        own = [limit for limit in limits if limit.scope in (None, self._options.scope) and _matches(limit, prefixes)]
        self.counts_leases = any(limit.running or limit.rate or limit.cost_rate for limit in own)
        self.bounds_backlog = any(limit.waiting for limit in own)
        for limit in own:
            if limit.ordered:
                self._warn(
                    f"limit {limit.name!r} is ordered, but later tasks overtake one that calls retry(), which publishes"
                    " a new job; to keep the order, retry inside the task"
                )
        for limit in limits:
            if limit.scope in (None, self._options.control_scope) and limit.kinds is None and limit.by != "group":
                self._warn(
                    f"limit {limit.name!r} also delays Celery's control messages and events;"
                    f" restrict it to the scope {self._options.scope.name!r}, or to kinds"
                )

    def _warn(self, text: str) -> None:
        if text not in self._warnings:
            self._warnings.add(text)
            log.warning("%s", text)


def _matches(limit: Limit, prefixes: list[str]) -> bool:
    return limit.kinds is None or any(
        kind.startswith(prefix) or (not isinstance(kind, Exact) and prefix.startswith(kind))
        for kind in limit.kinds
        for prefix in prefixes
    )
