"""Periodic tasks: the `@periodic` decorator and the scheduler that enqueues their jobs.

A tick is one scheduled run. Its job is enqueued in advance with an idempotency key that identifies the tick, so any
number of workers create exactly one job. Starting that job enqueues the next tick, and each worker also checks
regularly that the next tick exists. The schedule therefore lives in the queue and survives restarts.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from contextlib import suppress
from itertools import takewhile
from typing import TypeVar

from telha_queue.errors import ConfigError, IdempotencyConflict
from telha_queue.job import JobRecord
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.worker.cron import Cron, Interval, Recurrence
from telha_queue.worker.task import AnyTask, BytesTask, Task

T = TypeVar("T")

LATE_US = 60_000_000
"""A tick is missed if it starts more than this late, or after the next tick is due."""
MAX_MISSED = 1000
"""misfire="all" catches up on at most this many of the most recent ticks."""
MAX_MISSED_US = 31 * 86_400 * 1_000_000
"""misfire="all" does not catch up on ticks older than this."""
TICK_HEADER, SCHEDULE_HEADER = "telha-tick", "telha-schedule"


def periodic(
    cron: str | None = None,
    *,
    every_secs: float | None = None,
    zone: str = "UTC",
    misfire: str = "one",
    scope: Scope | None = None,
) -> Callable[[T], T]:
    """Run a task on a cron schedule or at a fixed interval. Place this decorator above `@task`.

    Each tick creates exactly one job, however many workers have the task. `misfire` handles ticks that passed while no
    worker was running: "one" runs once for all of them, "all" runs each of the last 1,000, and "none" skips them.
    `scope` defaults to the worker's scope, or the system scope if it has none. Raises ConfigError for invalid settings.
    """
    if (cron is None) == (every_secs is None):
        raise ConfigError("@periodic requires exactly one of cron and every_secs, as in @periodic('*/5 * * * *')")
    schedule = Cron(cron, zone) if cron is not None else Interval(every_secs)  # type: ignore[arg-type]
    recurrence = Recurrence(schedule, misfire, scope)

    def decorate(task: T) -> T:
        if not isinstance(task, (BytesTask, Task)):
            raise ConfigError("@periodic must be placed above @task")
        try:
            task.spec()
        except TypeError as error:
            raise ConfigError(f"{task!r} is periodic, so its parameters must have defaults: {error}") from None
        task.recurrence = recurrence
        return task

    return decorate


class PeriodicScheduler:
    """Enqueues the ticks of a worker's periodic tasks. Thread-safe."""

    def __init__(self, queue: Queue, tasks: list[AnyTask], scope: Scope | None) -> None:
        self._queue = queue
        self._scope = scope
        self._recurring = {task.kind: (task, task.recurrence) for task in tasks if task.recurrence is not None}

    def __bool__(self) -> bool:
        return bool(self._recurring)

    def schedule_next(self) -> None:
        """Enqueue the next tick of every task, unless it already exists."""
        for task, recurrence in self._recurring.values():
            self._enqueue(task, recurrence, next(recurrence.schedule.after(self._queue.now_us())))

    def advance(self, record: JobRecord) -> bool:
        """Enqueue the ticks that follow a job about to start. Returns False if its handler must be skipped.

        A job without the tick header, such as a manually enqueued one, always runs and schedules nothing.
        """
        if record.kind not in self._recurring or TICK_HEADER not in record.headers:
            return True
        task, recurrence = self._recurring[record.kind]
        schedule = recurrence.schedule
        if record.headers.get(SCHEDULE_HEADER) != schedule.text:
            return False  # the schedule has changed since this tick was enqueued
        now_us, tick_us = self._queue.now_us(), int(record.headers[TICK_HEADER])
        since_us = max(tick_us, now_us - MAX_MISSED_US)
        missed = takewhile(lambda at_us: at_us <= now_us, schedule.after(since_us))
        is_late = now_us - tick_us > LATE_US
        if recurrence.misfire == "all":
            for at_us in deque(missed, maxlen=MAX_MISSED):
                self._enqueue(task, recurrence, at_us)
        else:
            is_late = is_late or next(missed, None) is not None
        self._enqueue(task, recurrence, next(schedule.after(now_us)))
        return not (is_late and recurrence.misfire == "none")

    def _enqueue(self, task: AnyTask, recurrence: Recurrence, tick_us: int) -> None:
        text = recurrence.schedule.text
        tick_task = task.options(
            not_before=tick_us,
            idempotency_key=f"tick {tick_us} of {task.kind} {text}"[:250],
            headers={TICK_HEADER: str(tick_us), SCHEDULE_HEADER: text},
        )
        with suppress(IdempotencyConflict):  # already enqueued by a worker that uses a different codec
            tick_task.enqueue(self._queue, recurrence.scope or self._scope or Scope.SYSTEM)
