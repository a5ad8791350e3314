"""How much has ended in a queue since it is served: numbers that only grow.

What a queue holds tells no throughput, since finished jobs leave it for the archive and for good. So the verbs that end
an attempt are counted around the engine, which all calls reach: those that come by a door, and those of workers in the
server's own process.
"""

from __future__ import annotations

import threading
from collections import Counter
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, NamedTuple, cast

from telha_queue.job import JobRecord
from telha_queue.model.transitions import Verb
from telha_queue.scope import Scope

if TYPE_CHECKING:
    from telha_queue.queue import Queue

MAX_SCOPES = 65_536
"""Those that are counted by themselves; all that come later count in the sum alone."""


class Ended(NamedTuple):
    """Of one scope, or of all."""

    completed: int
    """Jobs."""
    failed: int
    """Attempts, whether the job is tried again or dead."""


class Tally:
    """Safe to use from many threads."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._completed: Counter[bytes | None] = Counter()  # by the key of a scope
        self._failed: Counter[bytes | None] = Counter()

    def watch(self, queue: Queue) -> None:
        """Count what ends in this queue from now on; another tally counts no more."""
        engine: Any = queue._engine
        own = engine._engine if isinstance(engine, _Counted) else engine
        queue._engine = cast(Any, _Counted(own, self))

    def of(self, scope: Scope | None) -> Ended:
        """What has ended in a scope; None is all of them."""
        key = None if scope is None else scope.key
        with self._lock:
            return Ended(self._completed[key], self._failed[key])

    def completed(self, scopes: Sequence[bytes]) -> None:
        """Count jobs that were completed, by the keys of their scopes."""
        self._add(self._completed, scopes)

    def failed(self, scopes: Sequence[bytes]) -> None:
        """Count attempts that have failed."""
        self._add(self._failed, scopes)

    def _add(self, counter: Counter[bytes | None], scopes: Sequence[bytes]) -> None:
        with self._lock:
            counter[None] += len(scopes)
            has_room = len(counter) <= MAX_SCOPES
            counter.update(scopes if has_room else [scope for scope in scopes if scope in counter])


class _Counted:
    """An engine with a tally. All verbs are the engine's own, and found at once when they are called again."""

    def __init__(self, engine: Any, tally: Tally) -> None:
        self._engine = engine
        self._tally = tally

    def __getattr__(self, name: str) -> Any:
        found = getattr(self._engine, name)
        if callable(found):
            setattr(self, name, found)
        return found

    def complete(self, token: Any, *how: Any) -> Any:
        job = self._engine.complete(token, *how)
        self._tally.completed((token.scope,))
        return job

    def complete_and_lease(self, token: Any, *how: Any) -> Any:
        following = self._engine.complete_and_lease(token, *how)
        self._tally.completed((token.scope,))
        return following

    def complete_many(self, tokens: Sequence[Any], *how: Any) -> Any:
        outcomes = self._engine.complete_many(tokens, *how)
        self._tally.completed(_scopes(tokens, outcomes))
        return outcomes

    def fail(self, token: Any, *how: Any) -> Any:
        job = self._engine.fail(token, *how)
        self._tally.failed((token.scope,))
        return job

    def fail_many(self, tokens: Sequence[Any], *how: Any) -> Any:
        outcomes = self._engine.fail_many(tokens, *how)
        self._tally.failed(_scopes(tokens, outcomes))
        return outcomes

    def transact(self, changes: Sequence[Any], *how: Any) -> Any:
        done = self._engine.transact(changes, *how)
        for verb, count in ((Verb.COMPLETE, self._tally.completed), (Verb.FAIL, self._tally.failed)):
            count([change.scope for change in changes if change.command.verb == verb])
        return done


def _scopes(tokens: Sequence[Any], outcomes: Sequence[Any]) -> list[bytes]:
    """Of those jobs to which it was done."""
    return [token.scope for token, outcome in zip(tokens, outcomes, strict=True) if type(outcome) is JobRecord]
