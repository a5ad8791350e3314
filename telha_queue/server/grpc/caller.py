"""Who has made a call, and how long it is worth while to work for them."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, nullcontext
from typing import Any, NamedTuple

from telha_queue.errors import StorageError
from telha_queue.job import KindArgument
from telha_queue.scope import Scope
from telha_queue.server.desk import Desk
from telha_queue.server.lines import nobody_leaves

MAX_WAIT_SECS = 60
LOOK_SECS = 1
"""So often it is looked whether the server stops."""
IDLE_SECS = 5
"""So often, whether somebody who waits for jobs is still there. That the server stops ends such a wait at once."""


class Stopping(StorageError):
    """Ends a call that waits as a connection that breaks would, so that a client looks for the next server."""


class Caller(NamedTuple):
    """Who calls."""

    desk: Desk
    as_rows: bool
    """Whether jobs are to be told as they are stored."""
    is_stopping: Callable[[], bool]
    """Whether the server ends, so that they had better wait at the next one."""
    is_there: Callable[[], bool] = nobody_leaves
    """Whether somebody still waits for the reply."""
    waiting: Callable[[], AbstractContextManager[None]] = nullcontext
    """To be entered while the thread sleeps for them. Raises TooBusy."""

    def spans(self, wait_secs: float, longest_secs: float = LOOK_SECS) -> Iterator[float]:
        """The parts of a wait, in seconds, at least one; no more of them when nobody waits any longer.

        Raises Stopping when the server ends before the wait does, and TooBusy.
        """
        if not wait_secs:
            yield 0
            return
        with self.waiting():
            began = time.monotonic()
            give_up = began + min(wait_secs, MAX_WAIT_SECS)
            while True:
                now = time.monotonic()  # who has waited long is likely to go on
                yield max(min(give_up - now, max(now - began, LOOK_SECS), longest_secs), 0)
                if time.monotonic() >= give_up or not self.is_there():
                    return
                if self.is_stopping():
                    raise Stopping("the server is stopping")

    def looks(self, scope: Scope | None, kinds: KindArgument, wait_secs: float) -> Iterator[None]:
        """Now, and whenever it is time to look again for jobs, as long as somebody waits. Raises as `spans`."""
        if not wait_secs:
            yield
            return
        ticket = self.desk.ready_ticket(scope)
        yield
        for secs in self.spans(wait_secs, IDLE_SECS):
            if self.desk.wait_ready(scope, kinds, ticket, secs, self.is_there):
                ticket = self.desk.ready_ticket(scope)
                yield


Verb = Callable[[Caller, Any], Any]
"""Does what a request asks for; returns the reply."""
