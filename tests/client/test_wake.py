"""`wake()` ends a client's own waits even when no job is ready."""

from __future__ import annotations

import time
from collections.abc import Callable

import pytest

from telha_queue import Queue, Scope
from tests.conftest import TIMEOUT_SECS

pytestmark = pytest.mark.quick

ACME = Scope.named("acme")


def test_wake_between_ticket_and_wait_is_not_lost(connect: Callable[..., Queue]) -> None:
    queue = connect()
    ticket = queue.ready_ticket(ACME)
    queue.wake()
    start = time.monotonic()
    queue.wait_ready(ACME, None, ticket, 3 * TIMEOUT_SECS)
    assert time.monotonic() - start < TIMEOUT_SECS
