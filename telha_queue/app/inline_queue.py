"""The queue of `App.testing`, which runs jobs on request and has a manual clock."""

from __future__ import annotations

import asyncio
import os
import threading
from collections.abc import Callable, Generator
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar, copy_context
from datetime import timedelta
from typing import TypeVar
from uuid import UUID

from telha_queue._internal.times import to_secs
from telha_queue.config import QueueConfig
from telha_queue.engines.memory import MemoryEngine
from telha_queue.errors import NotEnded
from telha_queue.facade import arguments as check
from telha_queue.facade.shared_calls import shared_calls
from telha_queue.job import FINISHED_STATES, JobRecord
from telha_queue.output import Item, OutputReader, Reset
from telha_queue.queue import Queue
from telha_queue.scope import Scope
from telha_queue.tasks.running import is_in_handler
from telha_queue.testing import ManualClock
from telha_queue.worker.execution.inline_loop import InlineLoop
from telha_queue.worker.hooks import NO_HOOKS, Hooks, Lifespan
from telha_queue.workflows.replay_check import ReplayCheck

T = TypeVar("T")

_OUTPUT_TIMEOUT_SECS = 86_400

_blocks_loop = ContextVar("blocks_loop", default=False)
"""True during an async handler's blocking wait. The jobs that it runs need another event loop."""


class InlineQueue(Queue):
    """A memory queue that runs an app's jobs itself, one at a time. Its time moves only on request."""

    _ignores_using = True
    """Read by `Job.completing`."""

    def __init__(
        self,
        config: QueueConfig,
        clock: ManualClock,
        run: Callable[[InlineQueue, InlineLoop | None], list[JobRecord]],
        replay: bool = False,
        hooks: Hooks = NO_HOOKS,
    ) -> None:
        super().__init__(MemoryEngine(config), config, clock)
        self.clock = clock
        """Moves time without running jobs."""
        self._run = run
        self._loop, self._loop_pid = InlineLoop(), os.getpid()
        self._lifespan = Lifespan(hooks, self._loop)
        """The app's resources, which stay open from the first run until the queue closes."""
        self._run_lock = threading.Lock()
        self._nested_runs: list[threading.Lock] = []
        """One lock per wait in a handler, held until it ends. It goes on running jobs if the handler abandons it."""
        self._replay_check = ReplayCheck() if replay else None
        shared_calls(self)  # so that handlers write as they do on an app's own queue

    def run_due(self) -> list[JobRecord]:
        """Run the due jobs, including those that they enqueue, and return their records in order."""
        return self.advance(0)

    def advance(self, secs: float | timedelta) -> list[JobRecord]:
        """Let `secs` seconds pass, running each job at its due time. Returns their records in order.

        The clock does not stop at lease deadlines. A lease that expires meanwhile is reaped at the next due time or at
        the end, and its backoff starts then. After a simulated crash, advance past the TTL, then past the backoff.
        """
        return self._run_until(check.duration_us("secs", to_secs(secs)), lambda: False)

    def wait(self, scope: Scope, job_id: UUID, timeout_secs: float) -> JobRecord:
        """Like `advance`, but stop once the job is completed or dead, and return it. Raises NotEnded otherwise."""
        timeout_us = check.duration_us("timeout_secs", timeout_secs)
        self._run_until(timeout_us, lambda: self.get(scope, job_id).state in FINISHED_STATES)
        record = self.get(scope, job_id)
        if record.state not in FINISHED_STATES:
            raise NotEnded(job_id, state=record.state, waited_secs=timeout_secs)
        return record

    def _follow(self, reader: OutputReader, timeout_secs: float | None) -> Generator[Item | Reset]:
        """Like `OutputReader.follow`, but run jobs instead of waiting."""
        timeout_secs = _OUTPUT_TIMEOUT_SECS if timeout_secs is None else timeout_secs
        events: list[Item | Reset] = []

        def has_news() -> bool:
            events[:] = reader.read()
            return bool(events) or reader.has_ended

        while not reader.has_ended:
            self._run_until(check.duration_us("timeout_secs", timeout_secs), has_news)
            if not (events or reader.has_ended):
                raise NotEnded(reader.job_id, state=reader.state, waited_secs=timeout_secs)
            yield from events

    def _close(self) -> None:
        try:
            if os.getpid() == self._loop_pid:
                self._lifespan.close()
                _outside_loop(self._loop.stop)
        finally:
            super()._close()

    def _run_until(self, duration_us: int, is_done: Callable[[], bool]) -> list[JobRecord]:
        return _outside_loop(lambda: self._run_jobs(duration_us, is_done))

    def _run_jobs(self, duration_us: int, is_done: Callable[[], bool]) -> list[JobRecord]:
        loop = None if _blocks_loop.get() or os.getpid() != self._loop_pid else self._loop
        is_nested = is_in_handler()
        deadline_us, records = self.now_us() + duration_us, []
        with (lock := threading.Lock() if is_nested else self._run_lock):
            if is_nested:
                self._nested_runs.append(lock)
            while True:
                ticket = self.ready_ticket(None)
                if not is_nested:  # nothing renews the handler's own lease
                    self.reap_expired()
                records += (ran := self._run(self, loop))
                while self._nested_runs and not is_nested:
                    self._nested_runs.pop().acquire()
                if self._replay_check is not None:
                    self._replay_check.verify(ran)
                if is_done() or self.now_us() >= deadline_us:
                    return records
                due_us = self.next_due(None, None, ticket)
                self.clock.set_us(deadline_us if due_us is None else min(due_us, deadline_us))


def _outside_loop(function: Callable[[], T]) -> T:
    """Call `function`, in another thread if this one runs an event loop, because a thread can run only one."""
    if asyncio._get_running_loop() is None:
        return function()
    context = copy_context()
    context.run(_blocks_loop.set, is_in_handler())
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(context.run, function).result()
