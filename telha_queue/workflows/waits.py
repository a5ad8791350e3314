"""Runs the steps that wait for the clock or for a signal."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from telha_queue.config import SIGNAL_KIND
from telha_queue.errors import ConfigError, InvalidArgument
from telha_queue.facade import arguments as check
from telha_queue.job import Exact, JobRecord, JobState
from telha_queue.queue import MAX_LIST
from telha_queue.worker import BadPayload, Job
from telha_queue.workflows.control import RECHECK_SECS, oldest_signal, wake_after
from telha_queue.workflows.replay import Replay, StepMismatch
from telha_queue.workflows.rows import MAX_NAME_BYTES
from telha_queue.workflows.steps import Step, encode_step
from telha_queue.workflows.values import explain, format_of

if TYPE_CHECKING:
    from telha_queue.worker.codecs.typed_format import TypedFormat

MAX_SIGNALS = 32
"""In one wait."""
_END_BYTES = 32
"""What `ended_at` adds to a step's row."""


def sleep(replay: Replay, name: str, secs: float) -> None:
    """See `Flow.sleep`."""
    step = replay.begin("sleep", name)
    if step.ended_at is None:
        with replay.halting():
            until = step.until or step.started_at + check.duration_us("secs", secs)
            step = step._replace(until=until)
            if (remaining_us := until - replay.queue.now_us()) > 0:
                replay.suspend(step, remaining_us / 1_000_000)
            replay.end(step)


def wait(
    replay: Replay, name: str, signals: Sequence[str], value_type: Any, timeout_secs: float | None
) -> tuple[str, Any] | None:
    """See `Flow.wait_any`."""
    step = replay.begin("wait", name)
    is_replayed = step.ended_at is not None
    with replay.halting():
        value_format, key = _signal_format(value_type), None
        if not is_replayed:
            if not step.signals and timeout_secs is not None:
                step = step._replace(until=step.started_at + check.duration_us("timeout_secs", timeout_secs))
            step, key = _receive(replay, step._replace(signals=_check_signals(signals)))
        try:
            if key is not None and len(encode_step(step)) + _END_BYTES > replay.queue.config.max_payload_bytes:
                raise ValueError("it is too large to store")
            received = None if step.received is None else (step.received, value_format.decode(step.value))
        except ValueError as error:
            problem = f"the value of signal {step.received!r} is invalid: {explain(error)}"
            if is_replayed:
                raise StepMismatch(problem) from None
        else:
            if not is_replayed:
                replay.end(step, key)
            return received
    failure = BadPayload(f"{problem}; send another, and retry the workflow")
    replay.fail(step._replace(received=None, value=b""), failure, key)
    raise failure


def _signal_format(value_type: Any) -> TypedFormat:
    if isinstance(value_type, (int, float)):
        raise InvalidArgument(f"value_type must be a type; for a timeout, write timeout_secs={value_type}")
    try:
        return format_of(value_type)
    except ConfigError as error:
        raise InvalidArgument(str(error)) from None


def _check_signals(signals: Sequence[str]) -> tuple[str, ...]:
    if isinstance(signals, str) or not 1 <= len(signals) <= MAX_SIGNALS:
        raise InvalidArgument(f"signals must be a list of 1 to {MAX_SIGNALS} names")
    return tuple(check.name("a signal's name", name, MAX_NAME_BYTES) for name in signals)


def _receive(replay: Replay, step: Step) -> tuple[Step, bytes | None]:
    """Return the step with its signal and that signal's key, or without one after a timeout. Otherwise suspend."""
    workflow, now_us = replay.job.record, replay.queue.now_us()
    # First, because a signal's job ends after it has stored the signal.
    undelivered = _undelivered(replay.job, step.until) if step.until is not None and step.until <= now_us else None
    if (signal := oldest_signal(replay.rows, step)) is not None:
        name, key, value = signal
        return step._replace(received=name, value=value), key
    if undelivered is not None:
        replay.suspend(step, RECHECK_SECS, [wake_after(workflow, [undelivered.job_id])])
    remaining_secs = RECHECK_SECS if step.until is None else (step.until - now_us) / 1_000_000
    if remaining_secs > 0:
        replay.suspend(step, min(remaining_secs, RECHECK_SECS), [wake_after(workflow)])
    return step, None


def _undelivered(job: Job, until: int) -> JobRecord | None:
    """Return an unfinished job that may carry a signal sent to this workflow by the deadline."""
    kind, job_id = Exact(SIGNAL_KIND), str(job.job_id).encode()
    counts = job.queue.counts(job.scope, kind)
    for state in (JobState.PENDING, JobState.LEASED):
        limit = min(counts[state], MAX_LIST)  # a longer page would scan the whole backlog
        oldest = job.queue.list(job.scope, state=state, kinds=kind, limit=limit) if limit else []
        in_time = [sender for sender in oldest if sender.created_at <= until]
        if len(in_time) == MAX_LIST:
            return in_time[-1]
        if own := next((sender for sender in in_time if job_id in sender.payload.lower()), None):
            return own
    return None
