"""The engine of `Queue.open(path, shared=True)`, which forwards each call to the process that owns the directory."""

from __future__ import annotations

import os
import weakref
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, cast

from telha_queue._internal._keeper import Renewer
from telha_queue._internal._pool import forwarder
from telha_queue._internal.clock import GuardedClock
from telha_queue.config import QueueConfig
from telha_queue.engines.interface import (
    Capabilities,
    DataWrite,
    FailureInfo,
    FinishResult,
    JobGroup,
    JobRecords,
    JobUpdate,
    Kinds,
    LeaseTerms,
    LeaseToken,
    Outcomes,
    Results,
    TransactionResult,
    kind_pairs,
)
from telha_queue.engines.separate_calls import finish_separately
from telha_queue.errors import InvalidArgument, JobError, UnsupportedByEngine
from telha_queue.job import JobRecord, JobState
from telha_queue.model.transitions import Command, Operation
from telha_queue.reports import Setting, SnapshotReport, WorkerInfo
from telha_queue.scope import Scope, scope_as_stored, warn_if_lookalike
from telha_queue.shared.launch import Launcher
from telha_queue.shared.pool import ConnectionPool
from telha_queue.shared.protocol import METHODS, PROPERTIES, encode_terms
from telha_queue.shared.renewal import owner_renewer
from telha_queue.shared.settings import from_resolved
from telha_queue.shared.snapshots import snapshot_through_owner
from telha_queue.shared.update_calls import PARAMETERS, update_call, update_many_call

_MAX_CACHED_SCOPES = 1024
_NAME_UUID_VERSION = 5


class SharedEngine:
    """An engine whose store is open in another process. Methods that are not defined here come from `METHODS`."""

    capabilities = Capabilities(durable=True, single_owner=False, native_keeper=True, wakes_when_due=True, remote=True)

    def __init__(self, launcher: Launcher) -> None:
        """Connect through `launcher`, which is closed with the engine or if connecting fails."""
        self.launcher = launcher
        self._pool = ConnectionPool(launcher)
        self._scopes: dict[bytes, Scope] = {}
        self._older_owner: bytes | None = None
        """The instance of the last owner that lacked `finish_many`."""
        weakref.finalize(self, self._pool.close).atexit = False  # at exit, workers must release their jobs first
        try:
            self._pool.call("now_us")
        except BaseException:
            self._pool.close()
            raise

    if TYPE_CHECKING:

        def __getattr__(self, name: str) -> Any: ...

    @property
    def clock(self) -> GuardedClock:
        """A local clock that follows the owner's."""
        return self._pool.clock

    def follow_config(self, method: Callable[[QueueConfig, dict[str, Setting]], None]) -> None:
        """Pass the owner's settings to a bound method now and after each new connection. Holds it weakly."""
        reference, launcher = weakref.WeakMethod(method), self.launcher
        self._pool.on_connect = lambda: (apply := reference()) and apply(launcher.config, launcher.resolved)
        self._pool.on_connect()

    def settings(self, is_worker: bool) -> dict[str, Setting]:
        return from_resolved(self._pool.call("settings", (is_worker,)))

    def sync_clock(self) -> None:
        self.clock.advance_to(self._pool.call("now_us"))

    def save_clock(self, at_us: int) -> None:
        with suppress(UnsupportedByEngine):  # an older owner takes the step in `reap_expired`
            self._pool.call("advance_clock", (at_us,))

    def describe_owner(self) -> dict[str, Any]:
        """See `service.describe_process`. Raises UnsupportedByEngine if the owner is an older release."""
        return dict(self._pool.call("describe"))

    def set_scope_name(self, scope: bytes, name: str) -> None:
        named = scope_as_stored(scope, name)
        if named.name is not None:
            warn_if_lookalike(name, self.scope_of)  # the owner's warning does not reach this program's log
            self._pool.call("set_scope_name", (scope, name))
            self._cache(named)

    def scope_of(self, scope: bytes) -> Scope:
        known = self._scopes.get(scope)
        if known is None:
            try:
                known = self._pool.call("scope_of", (scope,))
            except JobError:  # the key alone still identifies the scope
                return Scope(scope)
            self._cache(known)
        return known

    def update(self, token: LeaseToken, command: Command, now_us: int) -> JobRecord:
        job: JobRecord = self._pool.call(*update_call(token, command, now_us), True, self)
        return job

    def update_many(
        self, tokens: Sequence[LeaseToken], commands: Sequence[Command], atomic: bool, now_us: int
    ) -> Outcomes:
        outcomes: Outcomes = self._pool.call(*update_many_call(tokens, commands, atomic, now_us), True, self)
        return outcomes

    def finish_many(
        self,
        tokens: Sequence[LeaseToken],
        results: Results,
        failures: Sequence[FailureInfo],
        accept_late: bool,
        n: int,
        terms: LeaseTerms | None,
        now_us: int,
    ) -> FinishResult:
        pool = self._pool
        if self._older_owner != pool.owner_instance:
            args = tokens, results, failures, accept_late, n, encode_terms(terms), now_us
            try:
                finished: FinishResult = pool.call("finish_many", args, True, self)
            except UnsupportedByEngine:
                self._older_owner = pool.owner_instance
            else:
                return finished
        return finish_separately(self, tokens, results, failures, accept_late, n, terms, now_us)

    def transact(
        self, changes: Sequence[JobUpdate], groups: Sequence[JobGroup], puts: Sequence[DataWrite], now_us: int
    ) -> TransactionResult:
        args = [*map(_decodable_update, changes)], groups, puts, now_us
        try:
            result: TransactionResult = self._pool.call("transact", args, True, self)
        except InvalidArgument as error:
            if not str(error).startswith("operation must be one of"):  # the released owners' text
                raise
            raise UnsupportedByEngine(
                "the queue's owner is too old to support Transaction.extend; "
                "stop the processes that use the queue and restart them with one version"
            ) from None
        return result

    def list(
        self,
        scope: bytes | None,
        state: JobState | None,
        kinds: Kinds,
        limit: int,
        after: bytes | None,
        archived: bool = False,
        group: str | None = None,
        ready_at_us: int | None = None,
    ) -> JobRecords:
        args = scope, state, kinds, limit, after, archived, group, ready_at_us
        jobs: JobRecords = self._pool.call("list", args, source=self)
        return jobs

    def pause(
        self, scope: bytes | None, kind: str | None, actor: str, now_us: int, until_us: int | None = None
    ) -> bool:
        return bool(self._pool.call(METHODS["pause"].wire_name, (scope, kind, actor, now_us, until_us), True))

    def announce_worker(self, worker: WorkerInfo, now_us: int) -> bool:
        """Send plain tuples. An older owner rejects an unknown method, but disconnects on an unknown type."""
        counts, schedules = (worker.concurrency, worker.running), [*map(tuple, worker.schedules)]
        fields = worker.scope, kind_pairs(worker.kinds), worker.worker_id, worker.started_at, *counts, schedules
        is_listed: bool = self._pool.call("announce_worker", (fields, now_us))
        return is_listed

    def ready_ticket(self, scope: bytes | None) -> int:
        return self._pool.ticket("ready_ticket", scope)

    def wait_ready(self, scope: bytes | None, kinds: Kinds, ticket: int, timeout_us: int) -> None:
        self._pool.wait("wait_ready", (scope, kinds), ticket, timeout_us)

    def finished_ticket(self, job_id: bytes) -> int:
        return self._pool.ticket("finished_ticket", job_id)

    def wait_finished(self, job_id: bytes, ticket: int, timeout_us: int) -> None:
        self._pool.wait("wait_finished", (job_id,), ticket, timeout_us)

    def wake(self) -> None:
        with suppress(JobError):  # closing, or losing the owner, has already ended every wait
            self._pool.call("wake")

    def snapshot(self, directory: str | os.PathLike[str]) -> SnapshotReport:
        return snapshot_through_owner(self._pool.call, self.launcher.directory.current_path(), directory)

    def renewer(self) -> Renewer:
        return owner_renewer(self.launcher.directory)

    def close(self) -> None:
        self._pool.close(flushes=self.launcher.config.durability != "sync")

    def _cache(self, scope: Scope) -> None:
        if scope.name is None and scope.key[6] >> 4 == _NAME_UUID_VERSION:
            return  # another process may yet store the name that this key was derived from
        if len(self._scopes) >= _MAX_CACHED_SCOPES:
            self._scopes.clear()
        self._scopes[scope.key] = scope


def _decodable_update(update: JobUpdate) -> JobUpdate:
    """Send RESET as a number. An older owner rejects an unknown number, but disconnects on an unknown member."""
    if update.command.operation is not Operation.RESET:
        return update
    return update._replace(command=update.command._replace(operation=cast(Operation, Operation.RESET.value)))


for _name in METHODS.keys() - vars(SharedEngine).keys() - PARAMETERS.keys():
    _forward = forwarder(METHODS[_name].wire_name, METHODS[_name].writes)
    setattr(SharedEngine, _name, property(_forward) if _name in PROPERTIES else _forward)
