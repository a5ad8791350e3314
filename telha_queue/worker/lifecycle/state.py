"""The state that a `Worker` shares with its run loop and its stop sequence."""

from __future__ import annotations

import os
import threading
from typing import Protocol

from telha_queue.errors import ConfigError, JobError
from telha_queue.worker.monitoring.status import WorkerView


class Lifecycle:
    """How far a worker has come. Each flag is set at most once, and any thread may read it without the lock."""

    def __init__(self) -> None:
        self.process_id = os.getpid()
        self.lock = threading.Lock()
        """Held while the worker starts, and to set `is_stopped`."""
        self.is_started = False
        self.is_recycling = False
        """Set by the thread in `run`, when leasing ends at the memory limit."""
        self.has_lost_queue = False
        """Set by the thread that closes the queue of a running worker."""
        self.is_stopped = False
        """Set when the first call of `stop` begins."""
        self.is_drained = False
        """The result of that call. Valid once `has_stopped` is set."""
        self.has_stopped = threading.Event()

    def require_new(self) -> None:
        if self.is_started or self.is_stopped:
            raise ConfigError("this worker was already started or stopped; create a new Worker")


class ControlledWorker(WorkerView, Protocol):
    """Public members of `Worker`. Look them up at each use, because a program may assign or override them."""

    grace_secs: float

    @property
    def refusal(self) -> JobError | None: ...

    def start(self) -> None: ...

    def stop(self) -> bool: ...

    def hurry(self) -> None: ...

    def wait_idle(self, *, wait_for_limits: bool) -> bool: ...
