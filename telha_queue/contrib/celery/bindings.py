"""The bindings of queues to exchanges. They are stored in the queue, so that every process routes in the same way."""

from __future__ import annotations

import json
from typing import NamedTuple

from telha_queue import Queue
from telha_queue.contrib.celery.options import Options
from telha_queue.contrib.celery.store import ExpiringStore
from telha_queue.render.internal import mark_internal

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
