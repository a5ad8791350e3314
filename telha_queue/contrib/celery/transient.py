"""Deletes the messages of auto-delete and exclusive queues whose consumer is gone."""

from __future__ import annotations

from telha_queue import JobState, Queue, Scope
from telha_queue.contrib.celery.bindings import TRANSIENT_SECS, Bindings
from telha_queue.contrib.celery.messages import TRANSIENT_HEADER, kind_prefix
from telha_queue.search import JobFilter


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
    """Finds the abandoned queues of a scope."""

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
