"""Makes a worker wait for the end of an outage, because a write that Celery gives up on loses a finished task's work.

Celery's own settings cannot do this. They would make producers wait too, they cover neither chords nor shutdowns, and
Celery limits the retries of a chain's next message.
"""

from __future__ import annotations

import math
import mmap
import time
from collections.abc import Callable
from contextvars import ContextVar
from typing import Any, Protocol, TypeVar

from billiard.process import current_process
from celery import bootsteps

from telha_queue.contrib.celery.leases import log
from telha_queue.contrib.celery.overflow import continues_accepted_work
from telha_queue.errors import CorruptionError, StorageError, StoreClosed, TooBusy

T = TypeVar("T")

SHUTDOWN_SECS = 60.0
"""How long a process waits during a warm shutdown. This outlasts a usual failover."""
_MIN_PAUSE_SECS = 0.05
_MAX_PAUSE_SECS = 1.0

_is_stopping = mmap.mmap(-1, 1)
"""A flag in memory that forks share, because Celery does not tell the pool's processes of a warm shutdown."""
_MAX_WAIT_SECS = math.inf if current_process().name == "MainProcess" else 3600
"""A process of the pool that imports this module itself, as a spawned one does, has a flag that nothing sets."""
_shutdown_deadline = math.inf
_is_in_attempt = ContextVar("is_in_attempt", default=False)


class Caller(Protocol):
    """`persist` or `attempt`."""

    def __call__(self, call: Callable[..., T], /, *args: Any, **kwargs: Any) -> T: ...


def persist(call: Callable[..., T], /, *args: Any, **kwargs: Any) -> T:
    """Make an idempotent call. In a worker or its task, repeat it while the queue is unreachable or its disk full."""
    if _is_in_attempt.get():
        return call(*args, **kwargs)
    pause_secs, deadline = 0.0, time.monotonic() + _MAX_WAIT_SECS
    while True:
        try:
            return attempt(call, *args, **kwargs)
        except (CorruptionError, StoreClosed):
            raise
        except (StorageError, TooBusy) as error:
            if not continues_accepted_work() or time.monotonic() >= min(deadline, _deadline_of_shutdown()):
                raise
            if not pause_secs:
                log.warning("waiting until the queue is available: %s", error)
        pause_secs = min(max(2 * pause_secs, _MIN_PAUSE_SECS), _MAX_PAUSE_SECS)
        time.sleep(pause_secs)


def attempt(call: Callable[..., T], /, *args: Any, **kwargs: Any) -> T:
    """Make a call once. A `persist` inside it does not wait."""
    token = _is_in_attempt.set(True)
    try:
        return call(*args, **kwargs)
    finally:
        _is_in_attempt.reset(token)


def _deadline_of_shutdown() -> float:
    """All calls of a process share one deadline, because Celery follows a failed write with several others."""
    from celery.worker import state

    global _shutdown_deadline
    if state.should_terminate is not None:  # a cold shutdown
        return 0
    if _is_stopping[0]:
        _shutdown_deadline = min(_shutdown_deadline, time.monotonic() + SHUTDOWN_SECS)
    return _shutdown_deadline


def begin_shutdown(**_: object) -> None:
    """Limit the waits of this process and of its pool."""
    _is_stopping[0] = 1


class ShutdownStep(bootsteps.StartStopStep):
    """Notices a shutdown that no signal has caused, such as one by remote control."""

    name = "telha_queue.contrib.celery.outages.ShutdownStep"

    def create(self, worker: Any) -> None:
        """Forget the shutdown of an earlier worker of this process, before the pool forks."""
        global _shutdown_deadline
        _is_stopping[0], _shutdown_deadline = 0, math.inf

    def close(self, worker: Any) -> None:
        begin_shutdown()
