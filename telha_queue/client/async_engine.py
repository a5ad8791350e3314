"""The asyncio client's engine. Handles task cancellation, and lazy record attributes, which cannot await."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from typing import Any, TypeVar

from telha_queue._internal._facade import token
from telha_queue.client.engine import ServerEngine
from telha_queue.client.greenlets import blocking_load_error, in_greenlet, run, wait
from telha_queue.client.transport import Transport
from telha_queue.engines.interface import FinishResult, JobRecords, Outcomes
from telha_queue.errors import JobError
from telha_queue.job import JobRecord
from telha_queue.model.transitions import Command, Operation
from telha_queue.scope import Scope

T = TypeVar("T")


class AsyncEngine(ServerEngine):
    """A `ServerEngine` whose methods run under `greenlets.run`."""

    def __init__(self, transport: Transport) -> None:
        super().__init__(transport)
        self._release_tasks: set[asyncio.Task[None]] = set()
        """Tasks that are releasing jobs leased for cancelled callers."""

    def close(self) -> None:
        """Finish releasing the jobs of cancelled callers, then disconnect."""
        while self._release_tasks:
            wait(asyncio.wait(self._release_tasks))
        super().close()

    # Records call these on attribute access, possibly outside a greenlet, where no RPC can be made.

    def scope_of(self, scope: bytes) -> Scope:
        """Outside a greenlet, use the name that `_resolve_scopes` cached when the record arrived."""
        return super().scope_of(scope) if in_greenlet() else self._scopes.get(scope) or Scope(scope)

    def load_payload(self, job_id: bytes) -> bytes:
        _require_greenlet("payload")
        return super().load_payload(job_id)

    def load_result(self, job_id: bytes) -> bytes:
        _require_greenlet("result")
        return super().load_result(job_id)

    def _job(self, name: str, request: Any) -> JobRecord:
        return _resolve_scopes([super()._job(name, request)])[0]

    def _leases(self, name: str, request: Any) -> JobRecords:
        return self._lease(partial(super()._leases, name, request), lambda jobs: jobs)

    def _finished(self, request: Any) -> FinishResult:
        def call() -> FinishResult:
            outcomes, leased = ServerEngine._finished(self, request)
            return _resolve_scopes(outcomes), leased

        return self._lease(call, lambda finished: finished[1]) if request.n else call()

    def jobs_of(self, reply: Any) -> JobRecords:
        return _resolve_scopes(super().jobs_of(reply))

    def _records(self, jobs: Iterable[Any]) -> JobRecords:
        return _resolve_scopes(super()._records(jobs))

    def _outcomes(self, name: str, request: Any) -> Outcomes:
        return _resolve_scopes(super()._outcomes(name, request))

    # A lease call runs in its own task, so its jobs can be released if the caller is cancelled.

    def _lease(self, call: Callable[[], T], leases_of: Callable[[T], JobRecords]) -> T:
        lease_task = asyncio.ensure_future(run(call))
        try:
            wait(asyncio.wait([lease_task]))
        except asyncio.CancelledError:
            release_task = asyncio.ensure_future(self._release_abandoned(lease_task, leases_of))
            self._release_tasks.add(release_task)
            release_task.add_done_callback(self._release_tasks.discard)
            raise
        return lease_task.result()

    async def _release_abandoned(self, lease_task: asyncio.Task[T], leases_of: Callable[[T], JobRecords]) -> None:
        """Release the leased jobs, so that other workers need not wait for the leases to expire."""
        with suppress(JobError):
            for job in leases_of(await lease_task):
                await run(self.update, token(job), Command(Operation.RELEASE, delay_us=0), 0)


def _resolve_scopes(outcomes: list[T]) -> list[T]:
    """Fetch and cache the jobs' scope names while an RPC is still possible. Returns `outcomes`."""
    for outcome in outcomes:
        if isinstance(outcome, JobRecord):
            _ = outcome.scope
    return outcomes


def _require_greenlet(attribute: str) -> None:
    if not in_greenlet():
        raise blocking_load_error(attribute)
