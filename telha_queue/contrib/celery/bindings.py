"""The bindings of queues to exchanges. They are stored in the queue, so that every process routes in the same way."""

from __future__ import annotations

import json
from typing import NamedTuple

from telha_queue import JobState, Queue, Scope
from telha_queue.contrib.celery.messages import TRANSIENT_HEADER, kind_prefix
from telha_queue.contrib.celery.options import Options
from telha_queue.contrib.celery.store import ExpiringStore
from telha_queue.render.internal import mark_internal
from telha_queue.search import JobFilter

TRANSIENT_SECS = 30
"""How long the bindings of an auto-delete queue for control messages or events outlive their last renewal."""
TRANSIENT_TASK_SECS = 600
"""The same for other queues. A task that holds the GIL, or does not yield in a green pool, delays renewals."""


class Binding(NamedTuple):
    """A route from an exchange to a queue."""

    exchange: str
    routing_key: str
    queue: str
    exchange_type: str
    is_transient: bool


class Bindings:
    """The bindings of one scope."""

    def __init__(self, queue: Queue, options: Options) -> None:
        self._store = ExpiringStore(queue, "celery.bindings")
        self._options = options

    def add(self, binding: Binding) -> None:
        """Store a binding, or restart the lifetime of a transient one."""
        key, value = self._key(*binding[:3]), json.dumps(binding).encode()
        is_control = self._options.scope_of(binding.queue) == self._options.control_scope
        if is_control:
            mark_internal(self._store.queue, self._options.control_scope)
        if binding.is_transient:
            self._store.put({key: value}, TRANSIENT_SECS if is_control else TRANSIENT_TASK_SECS)
        elif self._store.get(key) != value:
            self._store.put({key: value}, None)

    def remove(self, exchange: str, routing_key: str, queue_name: str) -> None:
        self._store.delete(self._key(exchange, routing_key, queue_name))

    def find(self, exchange: str | None = None) -> list[Binding]:
        """Return the bindings of one exchange, or of all."""
        prefix = self._key() if exchange is None else self._key(exchange)
        return [Binding(*json.loads(value)) for _, value in self._store.items(prefix)]

    def _key(self, *names: str) -> bytes:
        return self._options.scope.key + "".join(map(json.dumps, names)).encode()


def drop_abandoned(queue: Queue, scope: Scope, prefix: str) -> None:
    """Delete the waiting messages of a queue that has no binding, if it is transient. Recent ones are spared."""
    first = queue.list(scope, state=JobState.PENDING, kinds=prefix, limit=1)
    if first and TRANSIENT_HEADER in first[0].headers:
        which = JobFilter(scope, JobState.PENDING, prefix, older_than_secs=TRANSIENT_SECS, header=TRANSIENT_HEADER)
        after = None
        while True:
            page = queue.search(which, limit=500, after=after)
            if page.jobs:
                cancelled = queue.operate_many("cancel", page.jobs, actor="celery", reason="its consumer is gone")
                queue.purge(scope, [job.job_id for job in cancelled])
            if (after := page.after) is None:
                return


class Sweeper:
    """Deletes the messages of a scope's auto-delete and exclusive queues whose consumer is gone."""

    def __init__(self, queue: Queue, scope: Scope, bindings: Bindings) -> None:
        self._queue = queue
        self._scope = scope
        self._bindings = bindings
        self._unbound_since_us: dict[str, int] = {}

    def run(self) -> None:
        """Empty the queues that have stayed unbound long enough for a live consumer to renew its bindings."""
        counts, now_us = self._queue.counts_by_kind(self._scope), self._queue.now_us()
        waiting = {kind[: kind.find(":") + 1] for kind in counts if ":" in kind and counts[kind][JobState.PENDING]}
        unbound = waiting - {kind_prefix(binding.queue) for binding in self._bindings.find()}
        self._unbound_since_us = {prefix: self._unbound_since_us.get(prefix, now_us) for prefix in unbound}
        for prefix, since_us in self._unbound_since_us.items():
            if now_us - since_us >= TRANSIENT_SECS * 1_000_000:
                drop_abandoned(self._queue, self._scope, prefix)
