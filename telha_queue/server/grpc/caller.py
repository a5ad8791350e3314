"""The context of one call: its session, and helpers for waiting only while the client is connected."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, nullcontext
from typing import Any, NamedTuple

from telha_queue.errors import StorageError
from telha_queue.facade.wakeup_queue import always_connected
from telha_queue.job import KindArgument
from telha_queue.scope import Scope
from telha_queue.server.grpc.requests import arguments
from telha_queue.server.session import Session

MAX_WAIT_SECS = 60
SHUTDOWN_POLL_SECS = 1
"""How often a blocked call checks for server shutdown."""
DISCONNECT_POLL_SECS = 5
"""How often a wait for jobs checks that the client is connected. Shutdown interrupts such a wait immediately."""


class ServerStopping(StorageError):
    """Aborts a blocked call at shutdown. The client sees a broken connection and reconnects."""


class Caller(NamedTuple):
    """The client of the current call."""

    session: Session
    as_rows: bool
    """Whether to return jobs in their stored encoding."""
    is_stopping: Callable[[], bool]
    """Whether the server is shutting down."""
    is_connected: Callable[[], bool] = always_connected
    """Whether the client is still waiting for the reply."""
    wait_slot: Callable[[], AbstractContextManager[None]] = nullcontext
    """A context to hold while the call blocks its thread. Raises TooBusy."""

    def arguments(self, request: Any, *required: str) -> tuple[list[Any], dict[str, Any]]:
        """Decode a request into positional and keyword arguments. A principal with one scope may omit `scope`."""
        args, kwargs = arguments(request, *required)
        if required[:1] == ("scope",) and args[0] is None:
            args[0] = self.session.principal.scope_or_default(None)
        return args, kwargs

    def wait_slices(self, wait_secs: float, max_slice_secs: float = SHUTDOWN_POLL_SECS) -> Iterator[float]:
        """Split a wait into one or more timeouts, in seconds. Stops early if the client disconnects.

        Raises ServerStopping if the server shuts down during the wait, and TooBusy.
        """
        if not wait_secs:
            yield 0
            return
        with self.wait_slot():
            started_at = time.monotonic()
            deadline = started_at + min(wait_secs, MAX_WAIT_SECS)
            while True:
                now = time.monotonic()  # slices grow, because a long wait is likely to continue
                yield max(min(deadline - now, max(now - started_at, SHUTDOWN_POLL_SECS), max_slice_secs), 0)
                if time.monotonic() >= deadline or not self.is_connected():
                    return
                if self.is_stopping():
                    raise ServerStopping("the server is stopping")

    def polls(self, scope: Scope | None, kinds: KindArgument, wait_secs: float) -> Iterator[None]:
        """Yield once immediately, then each time a job may have become ready. Stops and raises like `wait_slices`."""
        if not wait_secs:
            yield
            return
        ticket = self.session.ready_ticket(scope)
        yield
        for secs in self.wait_slices(wait_secs, DISCONNECT_POLL_SECS):
            if self.session.wait_ready(scope, kinds, ticket, secs, self.is_connected):
                ticket = self.session.ready_ticket(scope)
                yield
