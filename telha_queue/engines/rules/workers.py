"""The list of announced workers, for the engines that keep it in memory."""

from __future__ import annotations

import threading
from collections import Counter, OrderedDict

from telha_queue.reports import MAX_WORKERS, MAX_WORKERS_PER_SCOPE, WORKER_EXPIRY_SECS, WorkerInfo
from telha_queue.scope import Scope


def expired_at_us(now_us: int) -> int:
    """Return the latest `seen_at` of an announcement that has expired."""
    return now_us - WORKER_EXPIRY_SECS * 1_000_000


class WorkerRegistry:
    """Implements the worker methods of `Engine`. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.RLock()  # a signal handler may use the queue
        self._workers: OrderedDict[tuple[str, int], WorkerInfo] = OrderedDict()  # least recently seen first
        self._counts: Counter[Scope | None] = Counter()

    def announce(self, worker: WorkerInfo, now_us: int) -> bool:
        with self._lock:
            self.withdraw(worker.worker_id, worker.started_at)
            while (oldest := next(iter(self._workers.values()), None)) and oldest.seen_at <= expired_at_us(now_us):
                self.withdraw(oldest.worker_id, oldest.started_at)
            if len(self._workers) >= MAX_WORKERS or self._counts[worker.scope] >= MAX_WORKERS_PER_SCOPE:
                return False
            self._workers[worker.worker_id, worker.started_at] = worker._replace(seen_at=now_us)
            self._counts[worker.scope] += 1
            return True

    def withdraw(self, worker_id: str, started_at: int) -> None:
        with self._lock:
            if worker := self._workers.pop((worker_id, started_at), None):
                self._counts[worker.scope] -= 1
                if not self._counts[worker.scope]:
                    del self._counts[worker.scope]

    def list(self, scope: bytes | None, now_us: int) -> list[WorkerInfo]:
        with self._lock:
            workers = [*self._workers.values()]
        return [
            worker
            for worker in workers
            if worker.seen_at > expired_at_us(now_us) and (worker.scope is None or scope in (None, worker.scope.key))
        ]
