"""Blocking waits for a job to become ready or to finish.

Each wait is a loop: get a ticket (a notification counter), check the condition, then sleep unless the counter has
changed. There is no polling. The engine wakes waiters when a job is enqueued, retried, reaped or released. Most engines
do not wake them when a delayed job becomes due, so this module shortens the sleep accordingly.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import NamedTuple, TypeVar
from uuid import UUID

from telha_queue._internal.clock import Clock
from telha_queue._internal.retry_period import Unanswered, run_until
from telha_queue.engines.interface import Engine, Kinds
from telha_queue.errors import (
    NotEnded,
    ServerUnreachable,
    StorageError,
    TooBusy,
)
from telha_queue.job import FINISHED_STATES, JobRecord, JobRecords, JobState

T = TypeVar("T")

_TICKET_BITS = 64
_COUNTER_MASK = (1 << _TICKET_BITS) - 1
_NO_JOB = bytes(16)
"""An id that no job has. A wait on it is still interrupted when a manual clock moves or the queue closes."""
MAX_TICKET = (1 << 63 + _TICKET_BITS) - 1


class LeaseRequest(NamedTuple):
    """The validated arguments of a lease call. A scope of None means any scope."""

    scope: bytes | None
    n: int
    max_bytes: int
    kinds: Kinds
    worker_id: str
    ttl_us: int


def lease_within(
    wait_us: int, request: LeaseRequest, engine: Engine, now_us: Clock, after_sleep: Callable[[], object]
) -> JobRecords:
    """Lease jobs, waiting up to `wait_us` for the first one. Returns an empty list on timeout.

    The timeout does not end the retries in an outage. An empty list would tell the caller that the queue is drained,
    and a lease whose reply was abandoned would cost its job an attempt.
    """
    if wait_us == 0:
        return _lease_now(request, engine, now_us())
    deadline_ns = time.monotonic_ns() + 1000 * wait_us
    while True:
        ticket = ready_ticket(request.scope, engine, now_us)
        leased = _lease_now(request, engine, ticket_time_us(ticket))
        remaining_us = (deadline_ns - time.monotonic_ns()) // 1000
        if leased or remaining_us <= 0:
            return leased
        wait_ready(request.scope, request.kinds, ticket, remaining_us, engine, now_us)
        after_sleep()


def ready_ticket(scope: bytes | None, engine: Engine, now_us: Clock) -> int:
    """Return a ticket with the engine's counter in the low 64 bits and the current time above them.

    The time lets `wait_ready` detect delayed jobs that became due after the ticket was issued.
    """
    counter = engine.ready_ticket(scope)
    return now_us() << _TICKET_BITS | counter & _COUNTER_MASK


def next_due(scope: bytes | None, kinds: Kinds, ticket: int, engine: Engine, now_us: Clock) -> int | None:
    """See `Queue.next_due`. A future time counts as now, because an engine may advance its clock to any it is given."""
    return engine.next_due_us(scope, kinds, min(ticket_time_us(ticket), now_us()))


def wait_ready(scope: bytes | None, kinds: Kinds, ticket: int, wait_us: int, engine: Engine, now_us: Clock) -> None:
    """Sleep until a matching job may have become ready since the ticket was issued, or for at most `wait_us`."""
    if not engine.capabilities.wakes_when_due:
        due_us = next_due(scope, kinds, ticket, engine, now_us)
        if due_us is not None:
            wait_us = min(wait_us, max(due_us - now_us(), 0))
    engine.wait_ready(scope, kinds, ticket & _COUNTER_MASK, wait_us)


def read_again(read: Callable[..., T], *arguments: object) -> T:
    """Repeat a read that shared an fsync with another caller's failed write, which need not end a wait."""
    try:
        return read(*arguments)
    except StorageError as error:
        if error.outcome != "unknown":
            raise
    return read(*arguments)


def wait_until_finished(wait_us: int, scope: bytes, job_id: bytes, engine: Engine) -> JobRecord:
    """Return the job once it is completed or dead. Raises NotEnded on timeout, JobNotFound or StoreClosed."""
    wait_secs = wait_us / 1_000_000
    deadline = time.monotonic() + wait_secs
    state = JobState.PENDING

    def wait() -> JobRecord:
        nonlocal state
        while True:
            ticket = read_again(engine.finished_ticket, job_id)
            record = read_again(engine.get, scope, job_id)
            if (state := record.state) in FINISHED_STATES:
                return record
            remaining_us = int((deadline - time.monotonic()) * 1_000_000)
            if remaining_us <= 0:
                raise NotEnded(record.job_id, state=state, waited_secs=wait_secs)
            engine.wait_finished(job_id, ticket, remaining_us)

    if not wait_us:  # no read could meet this timeout, so it does not limit the retries
        return wait()
    try:
        return run_until(deadline, wait)
    except (ServerUnreachable, TooBusy) as error:
        if time.monotonic() < deadline:
            raise
        timeout = Unanswered.class_for(error)(UUID(bytes=job_id), state=state, waited_secs=wait_secs)
        timeout.add_note("the queue did not answer in time, so the job may be in a later state")
        raise timeout from error


def sleep_until(at_us: int, engine: Engine, now_us: Clock) -> None:
    """Sleep until the queue's clock reaches `at_us`. Raises StoreClosed if the queue is closed meanwhile."""
    while True:
        ticket = read_again(engine.finished_ticket, _NO_JOB)
        remaining_us = at_us - now_us()
        if remaining_us <= 0:
            return
        engine.wait_finished(_NO_JOB, ticket, remaining_us)


def ticket_time_us(ticket: int) -> int:
    """Return the time at which a ticket was issued."""
    return ticket >> _TICKET_BITS


def _lease_now(request: LeaseRequest, engine: Engine, now_us: int) -> JobRecords:
    scope, n, max_bytes, kinds, worker_id, ttl_us = request
    if n > 1:
        return engine.lease_many(scope, n, max_bytes, kinds, worker_id, ttl_us, now_us)
    record = engine.lease_next(scope, kinds, worker_id, ttl_us, now_us)
    return [] if record is None else [record]
