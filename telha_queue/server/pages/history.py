"""What a queue did lately, for the plots: samples in memory, as many as half an hour has."""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Sequence
from typing import NamedTuple

from telha_queue.scope import Scope
from telha_queue.server.session import Session

EVERY_SECS = 5
KEPT_SECS = 30 * 60
MAX_SCOPES = 64
"""Those that are sampled by themselves, the ones looked at most lately."""
_KEPT = KEPT_SECS // EVERY_SECS + 1


class Sample(NamedTuple):
    """A queue at one moment."""

    at_us: int
    completed: int
    """Jobs since the server began."""
    failed: int
    """Attempts since then."""
    wait_us: int
    """How long the job has been ready that has been for longest; 0 when none is."""


class Histories:
    """Of all jobs from the start, and of each scope from when it was first looked at."""

    def __init__(self, session: Session) -> None:
        """The desk is one that sees all."""
        self._session = session
        self._lock = threading.Lock()
        self._kept: dict[Scope | None, deque[Sample]] = {None: deque(maxlen=_KEPT)}  # the one looked at last is last

    def of(self, scope: Scope | None) -> Sequence[Sample]:
        """The samples of a scope, or of all; at least one."""
        with self._lock:
            kept = self._kept.pop(scope, None)
            is_new = kept is None
            self._kept[scope] = kept = deque(maxlen=_KEPT) if kept is None else kept
            if len(self._kept) > MAX_SCOPES:
                del self._kept[next(one for one in self._kept if one is not None)]
        if is_new or not kept:
            self._take(scope)
        with self._lock:
            return tuple(kept)

    def sample(self) -> None:
        """Note how all of them stand now."""
        with self._lock:
            scopes = list(self._kept)
        for scope in scopes:
            self._take(scope)

    def _take(self, scope: Scope | None) -> None:
        now_us = self._session.now_us()
        since = self._session.oldest_ready(scope)
        ended = self._session.throughput.totals(scope)
        made = Sample(now_us, ended.completed, ended.failed, 0 if since is None else max(now_us - since, 0))
        with self._lock:
            if scope in self._kept:
                self._kept[scope].append(made)
