"""The PostgreSQL engine for asyncio. Statements run in a few threads; waiting for a job takes none."""

from __future__ import annotations

import asyncio
import threading
import time
from collections.abc import Callable
from concurrent import futures
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from contextvars import copy_context
from functools import partial, partialmethod
from typing import Any, TypeVar

from telha_queue._internal._facade import token
from telha_queue._internal.clock import Clock
from telha_queue._internal.retry_period import QueuedCalls, current_deadline, remaining_secs, run_until
from telha_queue.client.greenlets import blocking_load_error, in_greenlet, wait
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import Engine
from telha_queue.engines.postgres.database import CLOSE_STEP_SECS, MIN_POOL_WAIT_SECS, Database
from telha_queue.engines.postgres.engine import PostgresEngine
from telha_queue.engines.postgres.pool import exhausted
from telha_queue.engines.postgres.waits import Sleeper, Waits
from telha_queue.errors import JobError, ServerUnreachable
from telha_queue.job import JobRecord, JobState
from telha_queue.model.transitions import Command, Operation
from telha_queue.scope import SCOPE_BYTES, Scope

T = TypeVar("T")

_LEASE_METHODS = ("lease_next", "lease_many", "complete_and_lease", "finish_many")
_MAX_URGENT_THREADS = 10_000  # they start on demand, so the application's connections are the real limit


class AsyncEngine(PostgresEngine):
    """Under `greenlets.run`, each call suspends the task and runs in a thread. Elsewhere it runs directly."""

    now_us: Clock
    loop_thread: int | None = None

    def __init__(self, database: Database, config: QueueConfig) -> None:
        super().__init__(database, config)
        self._resolved_scopes: dict[bytes, Scope] = {}

    def _reset_process_state(self) -> None:
        super()._reset_process_state()
        self._executor = ThreadPoolExecutor(self.database.address.pool_size, "telha-postgres")
        self._queued = QueuedCalls()
        self.urgent_executor = ThreadPoolExecutor(_MAX_URGENT_THREADS, "telha-postgres")
        """For heartbeats and application transactions, which must not queue behind calls that wait for locks."""
        self._cleanups: set[Future[None]] = set()

    def close(self) -> None:
        """Wait briefly until the jobs of cancelled callers are released, then disconnect."""
        if in_greenlet():
            wait(asyncio.shield(asyncio.to_thread(self.close)))
            return
        self.database.notice_fork()
        futures.wait(self._cleanups.copy(), CLOSE_STEP_SECS)
        super().close()
        self._executor.shutdown()
        self.urgent_executor.shutdown(wait=False)

    def forget_scope(self, scope: bytes) -> None:
        self._call("forget_scope", scope)
        self._resolved_scopes.pop(scope, None)

    # Records call these on attribute access, possibly on the event loop, which must not block.

    def scope_of(self, scope: bytes) -> Scope:
        if not self._would_block():
            with suppress(JobError):  # for example, the queue is closed; the key alone still identifies the scope
                if (found := self._call("scope_of", scope)).name is not None:
                    self._resolved_scopes[scope] = found
        return self._resolved_scopes.get(scope) or Scope(scope)

    def load_payload(self, job_id: bytes) -> bytes:
        return self._load_off_loop("payload", job_id)

    def load_result(self, job_id: bytes) -> bytes:
        return self._load_off_loop("result", job_id)

    def _load_off_loop(self, attribute: str, job_id: bytes) -> bytes:
        if self._would_block():
            raise blocking_load_error(attribute)
        value: bytes = self._call(f"load_{attribute}", job_id)
        return value

    def _would_block(self) -> bool:
        return threading.get_ident() == self.loop_thread and not in_greenlet()

    def resolving(self, work: Callable[[], T], loads_payloads: bool = False) -> T:
        """Call `work`, then load what its jobs would otherwise read on the event loop."""
        result = work()
        jobs = _jobs_in(result)
        with suppress(JobError):  # the call itself succeeded
            for scope in {job.key[:SCOPE_BYTES] for job in jobs}:
                self.scope_of(scope)
        for job in _leases_in(result) if loads_payloads else ():
            with suppress(JobError):
                _ = job.payload
        return result

    def _call(self, name: str, *args: Any, **kwargs: Any) -> Any:
        work = partial(getattr(super(), name), *args, **kwargs)
        if not in_greenlet():
            return work()
        self.database.require_open()
        work = partial(self.resolving, work, name in _LEASE_METHODS)
        if name == "update_many" and args[1][0].operation is Operation.EXTEND:
            future = self.urgent_executor.submit(copy_context().run, self.database.urgently, work)
        else:
            future = self._executor.submit(run_until, current_deadline(), self._queued.run, time.monotonic(), work)
        try:
            return wait(self._result_of(future, remaining_secs(self.database.patience_secs)))
        except asyncio.CancelledError:
            if name in _LEASE_METHODS and not future.cancel():
                with suppress(RuntimeError):  # already closed
                    cleanup = self.urgent_executor.submit(self._release_abandoned, future)
                    self._cleanups.add(cleanup)
                    cleanup.add_done_callback(self._cleanups.discard)
            raise

    async def _result_of(self, future: Future[T], period_secs: float) -> T:
        """Wait for a call. Waiting for a thread has the same time limit as waiting for a connection."""
        result = asyncio.wrap_future(future)
        try:
            await asyncio.wait([result], timeout=max(period_secs, MIN_POOL_WAIT_SECS))
            if future.cancel():
                failure = self.database.failure
                raise ServerUnreachable(failure) if failure else exhausted(self.database.address)
            return await result
        finally:
            result.cancel()

    def _release_abandoned(self, lease: Future[Any]) -> None:
        """Release a cancelled caller's jobs, so that other workers need not wait for the leases to expire."""
        with suppress(JobError):
            for job in _leases_in(lease.result()):
                self.update(token(job), Command(Operation.RELEASE, delay_us=0), self.now_us())

    def _sleeper(self) -> Sleeper:
        loop = asyncio.get_running_loop()
        woken = asyncio.Event()

        def sleep(secs: float) -> None:
            timer = loop.call_later(secs, woken.set)
            try:
                wait(woken.wait())
            finally:
                timer.cancel()
                woken.clear()

        def wake() -> None:
            with suppress(RuntimeError):  # the loop is closed
                loop.call_soon_threadsafe(woken.set)

        return sleep, wake


def _jobs_in(result: object) -> list[JobRecord]:
    if isinstance(result, (list, tuple)):
        return [job for item in result for job in _jobs_in(item)]
    return [result] if isinstance(result, JobRecord) else []


def _leases_in(result: object) -> list[JobRecord]:
    return [job for job in _jobs_in(result) if job.state is JobState.LEASED]


for _name, _member in vars(Engine).items():
    _is_default = getattr(PostgresEngine, _name, None) is _member  # which makes no statement of its own
    if callable(_member) and not (_name.startswith("_") or _is_default or _name in vars(Waits) | vars(AsyncEngine)):
        setattr(AsyncEngine, _name, partialmethod(AsyncEngine._call, _name))
