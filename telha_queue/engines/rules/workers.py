"""The list of announced workers, for the engines that keep it in memory."""

from __future__ import annotations

import math
import threading
from collections import Counter, OrderedDict

from telha_queue.reports import MAX_WORKERS, MAX_WORKERS_PER_SCOPE, WORKER_EXPIRY_SECS, WorkerInfo
from telha_queue.scope import Scope


def expired_at_us(now_us: int) -> int:
    """Return the latest `seen_at` of an announcement that has expired."""
    return now_us - WORKER_EXPIRY_SECS * 1_000_000


def weight_of(worker: WorkerInfo) -> int:
    """Return how many workers an announcement counts as, which bounds the size of the list.

    A schedule takes about three times the memory of a kind, so 64 of each count as one worker.
    """
    return max(1, math.ceil((len(worker.kinds or ()) + 3 * len(worker.schedules)) / 256))


class WorkerRegistry:
    """Implements the worker methods of `Engine`. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.RLock()  # a signal handler may use the queue
        self._workers: OrderedDict[tuple[str, int], WorkerInfo] = OrderedDict()  # least recently seen first
        self._counts: Counter[Scope | None] = Counter()
        self._total = 0

    def announce(self, worker: WorkerInfo, now_us: int) -> bool:
        with self._lock:
            self.withdraw(worker.worker_id, worker.started_at)
            while (oldest := next(iter(self._workers.values()), None)) and oldest.seen_at <= expired_at_us(now_us):
                self.withdraw(oldest.worker_id, oldest.started_at)
            weight = weight_of(worker)
            if self._total + weight > MAX_WORKERS or self._counts[worker.scope] + weight > MAX_WORKERS_PER_SCOPE:
                return False
            self._workers[worker.worker_id, worker.started_at] = worker._replace(seen_at=now_us)
            self._counts[worker.scope] += weight
            self._total += weight
            return True

    def withdraw(self, worker_id: str, started_at: int) -> None:
        with self._lock:
            if worker := self._workers.pop((worker_id, started_at), None):
                self._counts[worker.scope] -= weight_of(worker)
                self._total -= weight_of(worker)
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
