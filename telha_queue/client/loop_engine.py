"""The engine that a client is in an event loop: what a cancelled task leaves behind, and records that cannot wait."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from contextlib import suppress
from typing import Any, TypeVar

from telha_queue._facade import token
from telha_queue.client.engine import ServerEngine
from telha_queue.client.link import Link
from telha_queue.client.loop import is_beside, run, wait
from telha_queue.engines.interface import JobRecords, Outcomes
from telha_queue.errors import JobError, StorageError
from telha_queue.job import JobRecord
from telha_queue.scope import Scope
from telha_queue.wire.jobs import MAX_INLINE_BYTES

T = TypeVar("T")

_LEASING = ("LeaseMany", "CompleteAndLease")


class LoopEngine(ServerEngine):
    """Jobs that a server stores. Its verbs are called by `run` of loop.py."""

    def __init__(self, link: Link) -> None:
        super().__init__(link)
        self._returning: set[asyncio.Task[None]] = set()
        """Those that give back jobs which were leased for nobody."""

    def close(self) -> None:
        """Give back first what was leased for tasks that were cancelled meanwhile."""
        while self._returning:
            wait(asyncio.wait(self._returning))
        super().close()

    # What a record asks for when it is read, and nobody can wait for the answer.

    def scope_of(self, scope: bytes) -> Scope:
        """With its name, which `_named` has learnt when the record came."""
        return super().scope_of(scope) if is_beside() else self._scopes.get(scope) or Scope(scope)

    def load_payload(self, job_id: bytes) -> bytes:
        _require_patience("payload")
        return super().load_payload(job_id)

    def load_result(self, job_id: bytes) -> bytes:
        _require_patience("result")
        return super().load_result(job_id)

    def _job(self, name: str, request: Any) -> JobRecord:
        return _named([super()._job(name, request)])[0]

    def _jobs(self, name: str, request: Any) -> JobRecords:
        return self._leased(name, request) if name in _LEASING else super()._jobs(name, request)

    def jobs_of(self, reply: Any) -> JobRecords:
        return _named(super().jobs_of(reply))

    def _records(self, jobs: Iterable[Any]) -> JobRecords:
        return _named(super()._records(jobs))

    def _outcomes(self, name: str, request: Any) -> Outcomes:
        return _named(super()._outcomes(name, request))

    # Leases of a task that is cancelled while they are on their way.

    def _leased(self, name: str, request: Any) -> JobRecords:
        leasing = asyncio.ensure_future(run(super()._jobs, name, request))
        try:
            wait(asyncio.wait([leasing]))
        except asyncio.CancelledError:
            returning = asyncio.ensure_future(self._give_back(leasing))
            self._returning.add(returning)
            returning.add_done_callback(self._returning.discard)
            raise
        return leasing.result()

    async def _give_back(self, leasing: asyncio.Task[JobRecords]) -> None:
        """Release what comes, so that others need not wait until the leases expire."""
        with suppress(JobError):
            for job in await leasing:
                await run(self.release, token(job), 0, 0)


def _named(outcomes: list[T]) -> list[T]:
    """What came, once the names of its jobs' scopes are known."""
    for outcome in outcomes:
        if isinstance(outcome, JobRecord):
            _ = outcome.scope
    return outcomes


def _require_patience(what: str) -> None:
    if not is_beside():
        raise StorageError(
            f"this {what} is longer than {MAX_INLINE_BYTES} bytes and did not come with the job, and to read it now "
            "would hold up the event loop: `await queue.get(scope, job_id)` returns a job with all that it has"
        )
