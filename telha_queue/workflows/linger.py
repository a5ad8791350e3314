"""Waits in place for up to `linger_secs`. The caller then ends its step or suspends, exactly as it would without."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from contextlib import nullcontext
from typing import TYPE_CHECKING, cast

from telha_queue.tasks.retry_classification import Released
from telha_queue.workflows.control import RECHECK_SECS, oldest_signal, wake_after
from telha_queue.workflows.replay import Replay
from telha_queue.workflows.steps import Step

if TYPE_CHECKING:
    from telha_queue.worker.execution.running_job import RunningJob
    from telha_queue.worker.lingering import Lingering


def linger(replay: Replay, step: Step, is_over: Callable[[], bool] = lambda: False) -> bool:
    """Store a sleep or a wait as the open step, and keep the lease for as long as it may.

    `is_over` is called whenever a signal may have arrived. Returns whether the caller should check its step again.
    """
    job = cast("RunningJob", replay.job)
    lingering: Lingering | None = job._task.limits.lingering
    if lingering is None:
        return False
    linger_secs = job.task.limits.linger_secs
    ends = step.started_at + round(linger_secs * 1_000_000), step.until, job.record.expires_at
    end_us = min(each for each in ends if each is not None)
    deadline = time.monotonic() + linger_secs  # the queue's clock may stand still or be set back

    def remaining_secs() -> float:
        secs = min((end_us - replay.queue.now_us()) / 1_000_000, deadline - time.monotonic())
        return secs if replay.may_linger and not replay.is_ending else 0

    if (step.type == "sleep" and end_us != step.until) or remaining_secs() <= 0:
        return step.until is not None and step.until <= replay.queue.now_us()  # perhaps since the caller's check
    with lingering.place(job) as has_place:
        if not has_place:
            return False
        job._write_rows(replay.open_rows(step))
        watch = lingering.watch(job, lambda: oldest_signal(replay.rows, step))
        with watch if step.signals else nullcontext(threading.Event()) as arrival:
            replay.is_lingering = True
            while lingering.wait(job, arrival, remaining_secs) and not is_over():
                pass
    replay.raise_if_halted()
    if job.lost:
        raise Released("the lease has ended")
    if not replay.may_linger:  # the function will not receive the outcome, so none may be stored
        delay_secs = RECHECK_SECS if step.until is None else max(step.until - replay.queue.now_us(), 0) / 1_000_000
        replay.suspend(step, min(delay_secs, RECHECK_SECS), [wake_after(job.record)])
    return True
