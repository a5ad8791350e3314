"""Monotonic counters of completed jobs and failed attempts since the server started.

Throughput cannot be derived from job counts, because finished jobs are archived and purged. The counters wrap the
engine, so they cover both remote clients and workers in the server's own process. On PostgreSQL, workers can bypass the
server, so the engine keeps the counters instead; they start when the queue is created.

A *kind key* is a scope's key followed by a kind in UTF-8. The kind is empty if it is unknown.
"""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from telha_queue._internal._codec import kind_keys
from telha_queue.errors import JobError
from telha_queue.model.transitions import Command, Operation
from telha_queue.scope import SCOPE_BYTES, Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue

MAX_SCOPES = 65_536
"""Maximum number of scopes counted individually. Further scopes contribute only to the total."""
MAX_KIND_KEYS = 16_384
"""Maximum number of kinds counted individually, over all scopes. Further ones count as their scope's empty kind."""


class Totals(NamedTuple):
    """Counter values for one scope or for all scopes."""

    completed: int
    """Completed jobs."""
    failed: int
    """Failed attempts, whether or not the job is retried."""


class _Counts:
    """One counter's values. Adding updates a single dict, which reads then fold into the others. Not thread-safe."""

    def __init__(self) -> None:
        self.new: Counter[bytes] = Counter()
        self.by_scope: Counter[bytes | None] = Counter()  # None is the total
        self.by_kind: Counter[bytes] = Counter()  # the empty key stands for the scopes beyond MAX_SCOPES

    def fold(self) -> _Counts:
        for key, count in self.new.items():
            scope = key[:SCOPE_BYTES]
            self.by_scope[None] += count
            if scope in self.by_scope or len(self.by_scope) <= MAX_SCOPES:
                self.by_scope[scope] += count
                self.by_kind[key if key in self.by_kind or len(self.by_kind) < MAX_KIND_KEYS else scope] += count
            else:
                self.by_kind[b""] += count
        self.new.clear()
        return self


class ThroughputCounter:
    """Counts completions and failures per scope and kind. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._completed = _Counts()
        self._failed = _Counts()
        self._counting_engine: Any = None  # an engine that keeps the counters itself
        self._highest: dict[tuple[Scope, ...], Totals] = {}

    def watch(self, queue: Queue) -> None:
        """Start counting on `queue`, replacing any counter attached earlier."""
        engine: Any = queue._engine
        if engine.capabilities.has_database:  # it counts for all processes
            self._counting_engine = engine
        elif isinstance(engine, _CountingEngine):
            engine._throughput = self  # keep the proxy alive: other threads read `queue._engine` without a lock
        else:
            queue._engine = cast(Any, _CountingEngine(engine, self))

    def totals(self, scope: Scope | None) -> Totals:
        """Return the totals for a scope, or for all scopes if it is None."""
        key = None if scope is None else scope.key
        if self._counting_engine is not None:
            return Totals(*self._counting_engine.throughput(key))
        with self._lock:
            return Totals(self._completed.fold().by_scope[key], self._failed.fold().by_scope[key])

    def by_kind(self) -> dict[bytes, tuple[int, int]]:
        """Return completions and failures by kind key. Only a scope's sum is monotonic, not each of its kinds."""
        if self._counting_engine is not None:
            return dict(self._counting_engine.throughput_by_kind())
        with self._lock:
            completed, failed = self._completed.fold().by_kind.copy(), self._failed.fold().by_kind.copy()
        return {key: (completed[key], failed[key]) for key in completed.keys() | failed.keys()}

    def totals_without(self, excluded: Sequence[Scope]) -> Totals:
        """Return the totals of all other scopes.

        A job that ends between the reads lowers the difference, and Prometheus would take that for a restart, so the
        highest values so far are returned.
        """
        completed, failed = self.totals(None)
        for part in map(self.totals, excluded):
            completed, failed = completed - part.completed, failed - part.failed
        with self._lock:
            highest = self._highest.get(key := tuple(excluded), Totals(0, 0))
            self._highest[key] = Totals(max(completed, highest.completed), max(failed, highest.failed))
            return self._highest[key]

    def completed(self, keys: Sequence[bytes]) -> None:
        """Count one completed job for each kind key."""
        self._add(self._completed, keys)

    def failed(self, keys: Sequence[bytes]) -> None:
        """Count one failed attempt for each kind key."""
        self._add(self._failed, keys)

    def _add(self, counts: _Counts, keys: Sequence[bytes]) -> None:
        with self._lock:
            new = counts.new
            if keys and keys.count(keys[0]) == len(keys):  # the usual case, and much cheaper than `update`
                new[keys[0]] += len(keys)
            else:
                new.update(keys)
            if len(new) > MAX_KIND_KEYS:
                counts.fold()


class _CountingEngine:
    """An engine proxy that counts completions and failures. Other methods are delegated and cached on first use."""

    def __init__(self, engine: Any, throughput: ThroughputCounter) -> None:
        self._engine = engine
        self._throughput = throughput

    def __getattr__(self, name: str) -> Any:
        attribute = getattr(self._engine, name)
        if callable(attribute):
            setattr(self, name, attribute)
        return attribute

    def direct_calls(self) -> tuple[object, object, Callable[[Sequence[bytes]], None]] | None:
        """Let the shared-mode loop bypass this proxy, and count the jobs that it completes.

        A call that fails a job is never direct, so the methods below still count those.
        """
        if not self._engine.capabilities.single_owner:
            return None
        function, store, _ = self._engine.direct_calls()
        return function, store, lambda keys: self._throughput.completed(keys)  # `watch` may replace the counter

    def complete(self, token: Any, *args: Any) -> Any:
        job = self._engine.complete(token, *args)
        self._throughput.completed(kind_keys((job,)))
        return job

    def complete_and_lease(self, token: Any, *args: Any) -> Any:
        if self._engine.capabilities.single_owner:
            keys, next_job = self._engine.counted_complete_and_lease(token, *args)
        else:
            keys, next_job = [token.scope or b""], self._engine.complete_and_lease(token, *args)
            with suppress(JobError):  # the job may have been purged already
                keys = kind_keys((self._engine.find(token.job_id),))
        self._throughput.completed(keys)
        return next_job

    def complete_many(self, *args: Any) -> Any:
        outcomes = self._engine.complete_many(*args)
        self._throughput.completed(kind_keys(outcomes))
        return outcomes

    def update(self, token: Any, command: Command, now_us: int) -> Any:
        job = self._engine.update(token, command, now_us)
        if command.operation is Operation.FAIL:
            self._throughput.failed(kind_keys((job,)))
        return job

    def update_many(self, tokens: Sequence[Any], commands: Sequence[Command], *args: Any) -> Any:
        outcomes = self._engine.update_many(tokens, commands, *args)
        if commands and commands[0].operation is Operation.FAIL:
            self._throughput.failed(kind_keys(outcomes))
        return outcomes

    def finish_many(self, tokens: Sequence[Any], results: Any, failures: Sequence[Any], *args: Any) -> Any:
        outcomes, leased = self._engine.finish_many(tokens, results, failures, *args)
        count = len(tokens) - len(failures)
        self._throughput.completed(kind_keys(outcomes[:count]))
        if failures:
            self._throughput.failed(kind_keys(outcomes[count:]))
        return outcomes, leased

    def transact(self, changes: Sequence[Any], *args: Any) -> Any:
        result = self._engine.transact(changes, *args)
        for operation, count in (
            (Operation.COMPLETE, self._throughput.completed),
            (Operation.FAIL, self._throughput.failed),
        ):
            jobs = zip(changes, result[0], strict=True)
            count(kind_keys([job for change, job in jobs if change.command.operation == operation]))
        return result
