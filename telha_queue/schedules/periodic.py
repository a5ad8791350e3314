"""Periodic tasks: the `@periodic` decorator and the scheduler that enqueues their jobs.

A tick is one scheduled run. Its job is enqueued in advance with a unique key that identifies the tick, so any number
of workers create exactly one job. Starting that job enqueues the next tick, and each worker also checks regularly that
the next tick exists. The schedule therefore lives in the queue and survives restarts.

The job also has an idempotency key, which identifies the tick if the task has a unique key of its own. The scheduler
needs no permission besides `enqueue` and `lease`.

A tick that a full backlog or the holder of its unique key refuses is kept in memory and enqueued later, when the
misfire policy applies to it as usual.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from datetime import timedelta
from heapq import merge
from typing import TypeVar

from telha_queue._internal.times import to_secs
from telha_queue.config import MAX_SECS
from telha_queue.errors import BacklogFull, ConfigError, IdempotencyConflict, JobError, UniqueConflict
from telha_queue.job import JobRecord, JobState, Unique
from telha_queue.queue import Queue
from telha_queue.reports import MAX_SCHEDULE_BYTES, WorkerSchedule
from telha_queue.scope import Scope
from telha_queue.tasks.cron import (
    LATE_US,
    Cron,
    Interval,
    Recurrence,
    Schedule,
    check_steps,
    lateness,
    missed_ticks,
    ticks_around,
)
from telha_queue.tasks.outcome import Failed, Outcome, Requeued, failure_of
from telha_queue.tasks.task import AnyTask, BytesTask, Task, TaskWrapper, unwrap_task
from telha_queue.ticks import SCHEDULE_HEADER, SKIPPED_PREFIX, TICK_HEADER, tick_key

T = TypeVar("T")

log = logging.getLogger("telha_queue.worker")

HANDOVER = Requeued(delay_secs=2)
"""Offers a tick to the workers that have its schedule. It is skipped if none has appeared within LATE_US."""
_SCHEDULING_FAILED = "cannot enqueue the following ticks: "


def periodic(
    cron: str | None = None,
    *,
    every_secs: float | timedelta | None = None,
    zone: str = "UTC",
    misfire: str = "one",
    scope: Scope | None = None,
) -> Callable[[T], T]:
    """Run a task on a cron schedule or at a fixed interval. Place this decorator above `@task`.

    Each tick creates exactly one job, however many workers have the task. `misfire` handles ticks that passed while no
    worker was running: "one" runs once for all of them, "all" runs each of the last 1,000, and "none" skips them.
    A skipped tick's job is dead, with the reason as its error; retrying it runs the handler.
    `scope` defaults to the worker's scope, else the app's, else the system scope. Raises ConfigError for invalid
    settings.
    """
    if (cron is None) == (every_secs is None):
        raise ConfigError("@periodic requires exactly one of cron and every_secs, as in @periodic('*/5 * * * *')")
    if cron is None and zone != "UTC":
        raise ConfigError(f"an interval has no time zone; remove the zone {zone!r}, or use a cron expression")
    schedule = Cron(cron, zone) if cron is not None else Interval(to_secs(every_secs))  # type: ignore[arg-type]
    if cron is not None:
        check_steps(cron)
    recurrence = Recurrence(schedule, misfire, scope)

    def decorate(decorated: T) -> T:
        task = unwrap_task(decorated)
        if not isinstance(task, (BytesTask, Task)):
            raise ConfigError("@periodic must be placed above @task")
        if isinstance(decorated, TaskWrapper) and decorated._is_copy:
            raise ConfigError(
                f"@periodic needs {task!r} as the app has declared it, without options(); "
                "pass a scope to @periodic, and other options to @app.task"
            )
        try:
            task.spec()
        except TypeError as error:
            raise ConfigError(f"{task!r} is periodic, so its parameters must have defaults: {error}") from None
        if getattr(task.defaults.get("unique"), "on_conflict", None) == "debounce":
            raise ConfigError(f"{task!r} is periodic, so it cannot debounce, which would move its ticks")
        task.recurrence = recurrence
        return decorated

    return decorate


class PeriodicScheduler:
    """Enqueues the ticks of a worker's periodic tasks. Thread-safe."""

    def __init__(
        self,
        queue: Queue,
        tasks: list[AnyTask],
        scope: Scope | None,
        on_refusal: Callable[[], None] = lambda: None,
        on_tick: Callable[[], None] = lambda: None,
    ) -> None:
        self._queue = queue
        self._scope = scope
        self._recurring = {task.kind: (task, task.recurrence) for task in tasks if task.recurrence is not None}
        self._refused: dict[str, set[int]] = {kind: set() for kind in self._recurring}
        self._on_refusal = on_refusal
        self._on_tick = on_tick
        self._last_ticks_us: dict[str, int] = {}
        self._nearby_ticks_us: dict[str, tuple[int, int, int]] = {}

    def __bool__(self) -> bool:
        return bool(self._recurring)

    @property
    def has_refused_ticks(self) -> bool:
        """Whether a tick is waiting for room in a full backlog."""
        return any(self._refused.values())

    def schedule_next(self) -> None:
        """Enqueue the refused ticks and the next tick of every task, unless they already exist."""
        for task, recurrence in self._recurring.values():
            self._enqueue(task, recurrence, sorted(self._refused[task.kind]), self._queue.now_us())

    def schedules(self) -> list[WorkerSchedule]:
        """Describe the tasks for `Queue.announce_worker`, with the ticks around now and the last one started here."""
        now_us, schedules = self._queue.now_us(), []
        for kind, (_, recurrence) in self._recurring.items():
            text = recurrence.schedule.text
            if len(text.encode()) > MAX_SCHEDULE_BYTES:
                continue
            nearby_us = self._nearby_ticks_us.get(kind)
            if nearby_us is None or not nearby_us[0] <= now_us < nearby_us[1]:
                nearby_us = self._nearby_ticks_us[kind] = ticks_around(recurrence.schedule, now_us)
            ticks_us = sorted({*nearby_us, self._last_ticks_us.get(kind, nearby_us[0])})
            schedules.append(WorkerSchedule(kind, self._scope_of(recurrence), text, tuple(ticks_us)))
        return schedules

    def prepare(self, record: JobRecord) -> Outcome | None:
        """Enqueue the ticks that follow a job about to start. Returns an outcome if its handler must be skipped.

        A job without the tick header, such as a manually enqueued one, always runs and schedules nothing.
        """
        is_recurring = record.kind in self._recurring
        if not (is_recurring or record.idempotency_key) or TICK_HEADER not in record.headers:
            return None
        if not is_recurring or record.headers.get(SCHEDULE_HEADER) != self._recurring[record.kind][1].schedule.text:
            return self._prepare_foreign_tick(record)
        if _is_retry(record):
            return None  # the following ticks were enqueued before, and may since have run and been purged
        try:
            return self._prepare_tick(record)
        except JobError as error:
            return failure_of(error).prefixed(_SCHEDULING_FAILED)

    def _prepare_foreign_tick(self, record: JobRecord) -> Outcome | None:
        """Handle a tick whose schedule this worker lacks. In a rolling deploy, it may be the old one or the new one."""
        transitions = [event.transition for event in record.events]
        if record.attempts or "retried" in transitions or "rescheduled" in transitions:
            return None  # it has begun, or an operator asked for it
        stored, own = record.headers.get(SCHEDULE_HEADER), self._recurring.get(record.kind)
        is_live = self._is_announced(record, stored)
        if is_live and own is None:
            return None  # another worker schedules the task, and this one only runs it
        now_us = self._queue.now_us()
        offered_us = next((event.at for event in record.events if event.transition == "released"), now_us)
        if is_live or now_us - offered_us < LATE_US:
            return HANDOVER
        current = "no schedule" if own is None else repr(own[1].schedule.text)
        return _skipped(f"its schedule is {stored!r}, but the task now has {current}")

    def _is_announced(self, record: JobRecord, schedule: str | None) -> bool:
        """Whether a live worker has the schedule. False if this worker cannot list workers."""
        try:
            workers = self._queue.workers(record.scope)
        except JobError:
            return False
        return any((each.kind, each.schedule) == (record.kind, schedule) for w in workers for each in w.schedules)

    def _prepare_tick(self, record: JobRecord) -> Outcome | None:
        task, recurrence = self._recurring[record.kind]
        schedule = recurrence.schedule
        now_us, tick_us = self._queue.now_us(), int(record.headers[TICK_HEADER])
        is_rescheduled = any(event.transition == "rescheduled" for event in record.events)
        leased_at = [event.at for event in record.events if event.transition == "leased"]
        is_resumed = len(leased_at) > 1
        missed: list[int] = []
        if recurrence.misfire == "all":
            # An interrupted attempt may have enqueued some ticks, so omit those that can have been purged since.
            since_us = tick_us
            retention_us = round(self._queue.config.purge_after_secs * 1_000_000)
            if is_resumed and 0 < retention_us < now_us - leased_at[0]:
                since_us = max(since_us, now_us - retention_us)
            missed = missed_ticks(schedule, since_us, now_us)
        # A client's clock can trail the server's, and would then take this tick for the next one.
        self._enqueue(task, recurrence, missed, max(now_us, tick_us))
        self._last_ticks_us[task.kind] = tick_us
        self._on_tick()
        if is_rescheduled:
            return None

        started_us = leased_at[0] if is_resumed else now_us
        if recurrence.misfire == "none" and (reason := lateness(schedule, tick_us, started_us)):
            return _skipped(reason)
        if record.unique_key is None and not is_resumed and self._key_can_expire(schedule, tick_us):
            # A stored tick without a unique key may have duplicates. All copies yield to the unique job.
            job = _tick_task(task, schedule, tick_us).options(idempotency_key=None).enqueue(self._queue, record.scope)
            return _skipped(f"job {job.job_id} runs it instead")
        return None

    def _scope_of(self, recurrence: Recurrence) -> Scope:
        return recurrence.scope or self._scope or Scope.SYSTEM

    def _key_can_expire(self, schedule: Schedule, tick_us: int) -> bool:
        """Whether an idempotency key created at the previous tick expires before this one."""
        lifetime_us = round(self._queue.config.idempotency_secs * 1_000_000)
        return lifetime_us > 0 and next(schedule.after(tick_us - lifetime_us - 1)) >= tick_us

    def _enqueue(self, task: AnyTask, recurrence: Recurrence, missed_us: list[int], now_us: int) -> None:
        """Enqueue the missed ticks, then those after `now_us` up to the first that has not been cancelled.

        Only the first refused tick is remembered, since its job enqueues the later ones.
        """
        scope = self._scope_of(recurrence)
        refused = self._refused[task.kind]
        for tick_us in merge(missed_us, recurrence.schedule.after(now_us)):
            is_cancelled = False
            try:
                job = _tick_task(task, recurrence.schedule, tick_us).enqueue(self._queue, scope)
                # With a unique key of the task's own, `job` may be any holder of that key.
                is_cancelled = job.state is JobState.DEAD and not task.defaults.get("unique")
            except IdempotencyConflict:  # already enqueued by a worker that uses a different codec
                pass
            except (BacklogFull, UniqueConflict) as error:
                if tick_us not in refused:
                    refused.add(tick_us)
                    log.warning("cannot enqueue a tick of %s; retrying every second: %s", task.kind, error)
                    self._on_refusal()
                return
            refused.discard(tick_us)
            if tick_us > now_us and not is_cancelled:
                return


def _tick_task(task: AnyTask, schedule: Schedule, tick_us: int) -> AnyTask:
    """Return the task with the options of one tick."""
    key = tick_key(task.kind, schedule.text, tick_us)
    return task.options(
        not_before=tick_us,
        idempotency_key=key,
        unique=task.defaults.get("unique") or Unique(key, until=MAX_SECS),
        headers={**(task.defaults.get("headers") or {}), TICK_HEADER: str(tick_us), SCHEDULE_HEADER: schedule.text},
    )


def _is_retry(record: JobRecord) -> bool:
    """Whether the handler has run and failed, or an operator has retried the job. A truncated trail implies a run."""
    return record.events_dropped > 0 or any(
        event.transition == "retried"
        or (event.transition == "failed" and not (event.detail or "").startswith(_SCHEDULING_FAILED))
        for event in record.events
    )


def _skipped(reason: str) -> Failed:
    return Failed(SKIPPED_PREFIX + reason, retryable=False)
