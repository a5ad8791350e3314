"""Applies a `Throttled` to the jobs that this worker has leased but not started, which the queue cannot hold back."""

from __future__ import annotations

import threading
from contextlib import suppress

from telha_queue.errors import JobError
from telha_queue.facade.throttling import LimitSpec, held_keys, record_limit_key
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.tasks.outcome import Requeued
from telha_queue.worker.execution.running_job import RunningJob
from telha_queue.worker.slots import Slots


class Cooldowns:
    """The throttles that concern a worker's waiting jobs. Thread-safe.

    A job that is leased after a throttle is never checked against it, so the queue has the last word.
    """

    def __init__(self, queue: Queue, slots: Slots) -> None:
        self._queue = queue
        self._slots = slots
        self._lock = threading.Lock()
        self.waiting: set[RunningJob] = set()
        """The jobs that had not started when another was throttled. It is changed in place."""
        self._throttles: dict[tuple[object, ...], tuple[JobRecord, str | None, int]] = {}
        """The throttled job, the name of its limit and the end of its cooldown, once for similar jobs."""
        self._limits: list[LimitSpec] | None = None

    def add(self, job: RunningJob, outcome: Requeued) -> None:
        """Record a throttle, and stop leasing until the job is passed to `Slots.end_throttles`."""
        record, unstarted = job.record, self._slots.begin_throttle(job)
        if not unstarted:
            return
        with suppress(JobError), self._lock:  # the queue is closed
            now_us, self._limits = self._queue.now_us(), None
            until_us = now_us + round(outcome.delay_secs * 1_000_000)
            self._throttles = {key: throttle for key, throttle in self._throttles.items() if throttle[-1] > now_us}
            self._throttles[record.scope, record.kind, record.group, outcome] = record, outcome.limit, until_us
            self.waiting.update(unstarted)

    def holds_back(self, job: RunningJob) -> bool:
        """Whether a job must return to the queue instead of starting. May read the queue's limits."""
        with self._lock:
            if job not in self.waiting:
                return False
            throttles, limits = list(self._throttles.values()), self._limits
        try:
            now_us = self._queue.now_us()
            if limits is None:
                limits = self._limits = self._queue._limit_specs()
        except JobError:
            return True
        return any(
            now_us < until_us and _shares_cooldown(job.record, throttled, name, limits)
            for throttled, name, until_us in throttles
        )

    def prune(self) -> None:
        """Forget the jobs that have started or ended, and the throttles once no job is left."""
        with self._lock:
            self.waiting.difference_update([job for job in self.waiting if not job.is_waiting])
            if not self.waiting:
                self._throttles.clear()


def _shares_cooldown(job: JobRecord, throttled: JobRecord, name: str | None, limits: list[LimitSpec]) -> bool:
    """Predict whether `Queue.throttle` holds back `job`. A wrong answer costs only a lease or a call to the API."""
    held = held_keys(limits, throttled, name) or held_keys(limits, throttled, None)  # a wrong name is ignored
    if not held:
        return (job.scope, job.kind) == (throttled.scope, throttled.kind)
    return any(record_limit_key(limit, job) == key for limit, key in held)
