"""Follows a task through a worker's pool, and ends its job with the outcome.

Celery has no hook for this. Its signals for outcomes are sent in the pool's processes, and it overrides `on_success` in
every custom Request class. So a run wraps the callbacks of one Request object as they are passed to the pool, which
works with any Request and Task class.
"""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, Protocol

from billiard.einfo import ExceptionInfo
from celery import states
from celery.concurrency import solo, thread
from celery.exceptions import TaskRevokedError

from telha_queue.contrib.celery import outcomes
from telha_queue.contrib.celery.deliveries import Deliveries
from telha_queue.contrib.celery.dispatch import Dispatcher
from telha_queue.contrib.celery.leases import Leases, log
from telha_queue.contrib.celery.outcomes import Outcome
from telha_queue.contrib.celery.overflow import in_worker
from telha_queue.contrib.celery.revocations import Revocations
from telha_queue.errors import JobError

_CALLBACKS = ("on_accepted", "on_success", "on_failure", "on_timeout")
_FRESH_SECS = 0.25
"""A task that has waited for less than this starts without a round trip to check its lease."""


class PoolOwner(Protocol):
    """What a run uses of `worker.Worker`."""

    leases: Leases
    revocations: Revocations
    running: dict[int, tuple[float, bool]]
    pool: Any
    has_event_loop: bool
    dispatcher: Dispatcher | None

    def flush(self) -> None: ...

    def notify(self) -> None: ...


class Run:
    """One request's stay in the pool. Only the pool refers to it, so it is finalized if the pool forgets the task."""

    def __init__(self, worker: PoolOwner, deliveries: Deliveries, request: Any, received_at: float) -> None:
        self._worker = worker
        self._leases = worker.leases
        self._deliveries = deliveries
        self._request = request
        self._received_at = received_at
        self._tag: int = request.message.delivery_tag
        self._acks_late: bool = request.task.acks_late
        self._pid: int | None = None
        """The process that has accepted the task."""
        self._has_timed_out = self._is_over = False
        self._events: dict[str, dict[str, Any]] = {}

    def execute(self, pool: Any, **options: Any) -> Any:
        """Pass the request to the pool, as `Request.execute_using_pool` does."""
        request = self._request
        self._leases.in_pool.add(self._tag)
        self._admit(TaskRevokedError, starts=self._worker.dispatcher is not None, defers_write=True)
        with _replacing(request, {name: getattr(self, name) for name in _CALLBACKS}):
            return request.execute_using_pool(pool, **options)

    def on_accepted(self, pid: int, *args: Any, **kwargs: Any) -> None:
        in_worker.set(True)
        worker = self._worker
        if worker.pool.is_green:  # in this process, the task has not begun yet, and may have waited for a slot
            from greenlet import GreenletExit

            self._admit(GreenletExit, starts=True)
        elif pid == os.getpid() and worker.dispatcher is None:  # a prefork pool gives this pid for a task that it drops
            self._admit(TaskRevokedError, starts=True)
        elif not self._acks_late and worker.dispatcher is None:
            self._leases.start(self._tag)
            worker.flush()
        self._pid = pid
        worker.running[self._tag] = time.monotonic(), self._acks_late
        self._original("on_accepted", pid, *args, **kwargs)

    def on_success(self, result: Any, **kwargs: Any) -> Any:
        if not isinstance(result, (tuple, list)):  # an in-process pool passes an ExceptionInfo after a SystemExit
            outcome = outcomes.raised(result)
        elif result[0]:
            outcome = outcomes.raised(result[1])
        else:
            is_ignored = self._request.ignore_result
            outcome = outcomes.completed(states.SUCCESS, result=None if is_ignored else result[1])
        return self._report(outcome, "on_success", result, **kwargs)

    def on_failure(self, info: Any, *args: Any, **kwargs: Any) -> Any:
        return self._report(outcomes.raised(info), "on_failure", info, *args, **kwargs)

    def on_timeout(self, soft: bool, timeout: float) -> Any:
        if soft:
            return self._original("on_timeout", soft, timeout)
        self._has_timed_out = True
        return self._report(outcomes.timed_out(timeout), "on_timeout", soft, timeout)

    def __del__(self) -> None:
        self._end(outcomes.UNREPORTED if self._pid is not None and not self._acks_late else None)

    def _original(self, name: str, *args: Any, **kwargs: Any) -> Any:
        return getattr(type(self._request), name)(self._request, *args, **kwargs)

    def _admit(self, exception: type[BaseException], *, starts: bool, defers_write: bool = False) -> None:
        """Raise `exception` if the task was revoked or its lease lost, or if the queue cannot confirm otherwise.

        No other exception may escape: the pool would forget this task, or the one whose end made room for it.
        """
        from celery.worker import state

        request = self._request
        outcome = outcomes.RELEASED  # an acknowledgement could still complete a job whose lease is lost
        try:
            if job := self._leases.job(self._tag):
                self._worker.revocations.enforce(job, request.request_dict)
                if request.revoked():
                    outcome = outcomes.ACKNOWLEDGED
                elif not starts or self._start(defers_write):
                    return
        except Exception as error:  # noqa: BLE001  # a revocation is stored in the result backend, which may be any
            log.warning("cannot start task %s, so it returns to the queue: %r", request.id, error)
            if not isinstance(error, JobError):
                outcome = Outcome(error=repr(error), requeued=True)
        self._end(outcome)
        state.task_ready(request)
        request.acknowledge()
        raise exception(request.id)

    def _start(self, defers_write: bool) -> bool:
        """Record the start, and return whether the lease is still held."""
        is_fresh = time.monotonic() - self._received_at < _FRESH_SECS
        if not self._acks_late:
            self._leases.start(self._tag)
            if not (is_fresh and defers_write):  # otherwise the event loop flushes before it writes to the pool's pipes
                self._leases.flush()
        elif not is_fresh:
            self._leases.confirm(self._tag)
        return self._leases.job(self._tag) is not None

    def _report(self, outcome: Outcome, callback: str, *args: Any, **kwargs: Any) -> Any:
        """Run Celery's callback, whose events show what it has decided, and then end the job."""
        request = self._request
        send_event = request.send_event

        def note_event(type: str, **fields: Any) -> None:
            self._events[type] = fields
            send_event(type, **fields)

        in_worker.set(True)
        try:
            if outcome.error is None:
                return self._original(callback, *args, **kwargs)
            with _replacing(request, {"send_event": note_event}):
                return self._original(callback, *args, **kwargs)
        except Exception:
            if self._acks_late and not request.acknowledged:  # nothing else would settle the message
                request.acknowledge()
            raise
        finally:
            self._end(self._decided(outcome))
            if not self._worker.has_event_loop:
                self._worker.flush()

    def _decided(self, outcome: Outcome) -> Outcome | None:
        if self._acks_late and not self._request.acknowledged:
            return None
        if self._request._already_cancelled:
            return outcomes.RELEASED if self._acks_late else outcomes.SHUT_DOWN
        if retried := self._events.get("task-retried"):  # retry_on_worker_lost
            return outcomes.completed(states.RETRY, reason=retried.get("exception"))
        if "task-succeeded" in self._events:  # the process was lost after it had stored the result
            return outcomes.completed(states.SUCCESS)
        return outcome._replace(requeued=bool(self._events.get("task-rejected", {}).get("requeue")))

    def _end(self, outcome: Outcome | None) -> None:
        """Leave the pool. Without an outcome, the job follows its message, as that of a plain consumer does."""
        if self._is_over:
            return
        self._is_over = True
        self._worker.running.pop(self._tag, None)
        if self._pid is not None and (dispatcher := self._worker.dispatcher):
            dispatcher.on_ended(self._pid, kills_process=self._has_timed_out)
        if outcome is not None:
            self._leases.end(self._tag, outcome)
        self._leases.in_pool.discard(self._tag)
        if self._deliveries.is_closed:
            self._leases.end(self._tag, outcomes.RELEASED)
        elif self._request.acknowledged:
            self._leases.end(self._tag, outcomes.ACKNOWLEDGED)
        self._worker.notify()


def report_internal_errors(pool: Any) -> None:
    """Make an in-process pool report an exception outside a task's body, as prefork does.

    An unreachable result backend raises one. Celery would drop it, and never settle the message.
    """
    on_apply = pool.on_apply

    def apply(target: Callable[..., Any], *args: Any, **options: Any) -> Any:
        def run(*args: Any, **kwargs: Any) -> Any:
            try:
                return target(*args, **kwargs)
            except Exception:
                if report := options.get("error_callback"):
                    report(ExceptionInfo())
                raise

        return on_apply(run, *args, **options)

    if pool.is_green or isinstance(pool, (solo.TaskPool, thread.TaskPool)):
        pool.on_apply = apply


@contextmanager
def _replacing(request: Any, methods: dict[str, Callable[..., Any]]) -> Iterator[None]:
    vars(request).update(methods)
    try:
        yield
    finally:
        for name in methods:
            vars(request).pop(name, None)
