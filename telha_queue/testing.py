"""Helpers for testing programs that use a queue: an in-memory queue, a manual clock and assertions.

    clock = ManualClock()
    queue = memory_queue(clock=clock)
    my_program.submit(queue, "report.pdf")
    assert_enqueued(queue, kinds="ingest:pdf", count=1)
    drain(queue, my_program.handle)
    clock.advance(secs=10)

The last line skips the backoff of any failed job without sleeping.

Unlike a worker, `run_due` runs process tasks in the calling thread, and writes every `Job.progress` call at once. A
handler's background asyncio tasks may run only while an async handler does. No reaper runs; call `Queue.reap_expired`.
"""

from __future__ import annotations

import inspect
import threading
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta

from telha_queue._internal.clock import MAX_TIME_US, Clock
from telha_queue._internal.times import time_text, to_epoch_us, to_secs
from telha_queue.config import QueueConfig
from telha_queue.engines.memory import MemoryEngine
from telha_queue.errors import InvalidType
from telha_queue.job import JobRecord, JobState, KindArgument
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.execution.inline import WorkerLost, run_due

__all__ = [
    "ManualClock",
    "START_US",
    "WorkerLost",
    "assert_enqueued",
    "drain",
    "memory_queue",
    "run_due",
]

START_US = 1_750_000_000_000_000
"""The default start time of a manual clock: a realistic timestamp in June 2025."""
_PAGE_JOBS = 1000


class ManualClock:
    """A clock that moves only on request. Pass it to `memory_queue` or `Queue.open` and call `advance`. Thread-safe.

    Moving it wakes the blocked calls of every queue that uses it, so a delayed job is leased as soon as it is due. If
    the clock is set back, the queue stays at the latest time it has seen. A shared queue does not accept a clock.
    """

    def __init__(self, start_us: int | datetime = START_US) -> None:
        self._lock = threading.Lock()
        self._now_us = _validate_time(start_us)
        self._callbacks: list[Callable[[], object]] = []

    def __call__(self) -> int:
        """Return the time in microseconds since the Unix epoch."""
        return self._now_us

    def advance(self, secs: float | timedelta) -> int:
        """Advance by `secs` seconds and return the new time."""
        return self.advance_us(round(to_secs(secs) * 1_000_000))

    def advance_us(self, us: int) -> int:
        """Advance by `us` microseconds and return the new time."""
        with self._lock:
            self._now_us = _validate_time(self._now_us + us)
        return self._notify()

    def set_us(self, at_us: int | datetime) -> int:
        """Set the clock forwards or backwards and return the new time."""
        with self._lock:
            self._now_us = _validate_time(at_us)
        return self._notify()

    def subscribe(self, callback: Callable[[], object]) -> None:
        """Call `callback()` whenever the clock moves. Queues subscribe automatically."""
        with self._lock:
            self._callbacks.append(callback)

    def _notify(self) -> int:
        with self._lock:
            now_us, callbacks = self._now_us, tuple(self._callbacks)
        for callback in callbacks:  # outside the lock, because a callback may use the clock
            callback()
        return now_us


def memory_queue(config: QueueConfig | None = None, clock: Clock | None = None) -> Queue:
    """Create a queue that stores its jobs in memory and otherwise behaves like an on-disk queue.

    Without `config`, the defaults apply and environment variables are ignored. `clock` defaults to the wall clock.
    The queue takes no snapshots.
    """
    settings = QueueConfig() if config is None else config
    return Queue(MemoryEngine(settings), settings, clock)


def assert_enqueued(
    queue: Queue,
    *,
    kinds: KindArgument = None,
    scope: Scope | None = None,
    payload: bytes | None = None,
    state: JobState | None = None,
    count: int | None = None,
) -> list[JobRecord]:
    """Assert that the queue has exactly `count` matching jobs, or at least one if `count` is None, and return them.

    Omitted filters match everything. As in `Queue.list`, a kind is exact unless it ends in ":" or ".".
    """
    __tracebackhide__ = True
    if payload is not None and not isinstance(payload, bytes):
        raise InvalidType(
            f"payload must be bytes, not {type(payload).__name__}; for a task, use task.spec(...).payload"
        )
    matches = [job for job in _jobs(queue, scope, state, kinds) if payload is None or job.payload == payload]
    if len(matches) == count or (count is None and matches):
        return matches
    expected = "at least one job" if count is None else f"{count} job{'' if count == 1 else 's'}"
    filters = {"kinds": kinds, "scope": scope, "payload": payload, "state": state}
    description = ", ".join(f"{name}={value!s:.80}" for name, value in filters.items() if value is not None) or "any"
    raise AssertionError(f"expected {expected} with {description}, found {len(matches)}; {_inventory(queue)}")


def drain(
    queue: Queue,
    handler: Callable[[JobRecord], object],
    *,
    scope: Scope | None = None,
    kinds: KindArgument = None,
    worker_id: str = "drain",
) -> list[JobRecord]:
    """Run `handler` in the calling thread on every due job, including jobs that the handler enqueues.

    A job is completed if the handler returns and failed if it raises an Exception. Returns the updated jobs in the
    order they ran. To retry a failed job, advance the clock past its backoff and drain again.
    """
    if inspect.iscoroutinefunction(handler):
        raise InvalidType("drain would complete the jobs without awaiting an async handler; use a task and run_due")
    done: list[JobRecord] = []
    while True:
        if scope is None:
            lease = queue.lease_next_any(kinds, worker_id=worker_id)
        else:
            lease = queue.lease_next(scope, kinds, worker_id=worker_id)
        if lease is None:
            return done
        try:
            handler(lease)
        except Exception as error:  # noqa: BLE001  # any handler error fails the job
            done.append(queue.fail(lease, f"{type(error).__name__}: {error}"))
        else:
            done.append(queue.complete(lease))


def _jobs(queue: Queue, scope: Scope | None, state: JobState | None, kinds: KindArgument) -> Iterator[JobRecord]:
    after: JobRecord | None = None
    while True:
        page = queue.list(scope, state=state, kinds=kinds, limit=_PAGE_JOBS, after=after)
        yield from page
        if len(page) < _PAGE_JOBS:
            return
        after = page[-1]


def _inventory(queue: Queue) -> str:
    kinds: dict[str, int] = {}
    for job in _jobs(queue, None, None, None):
        kinds[job.kind] = kinds.get(job.kind, 0) + 1
    return "the queue holds " + (", ".join(f"{n} {kind}" for kind, n in sorted(kinds.items())) or "no jobs")


def _validate_time(at_us: int | datetime) -> int:
    at_us = to_epoch_us("the time", at_us)
    if type(at_us) is int and at_us < 0:
        raise ValueError(f"the time must be in 1970 or later, not {time_text(at_us)}")
    if type(at_us) is not int or at_us > MAX_TIME_US:
        raise ValueError(f"a timestamp must be an int from 0 to {MAX_TIME_US}, not {at_us!r}")
    return at_us
