"""Finds out whether LISTEN works through a pooler, as it does if each client keeps its own server session."""

from __future__ import annotations

import math
import os
import time
from collections.abc import Callable

from telha_queue._internal.green import wait_for_socket
from telha_queue.engines.postgres.session import OwnedSession, Rows

_PID = "SELECT pg_backend_pid()"
_ROUNDS = 3
_DELIVERY_SECS = 5


def can_listen(session: OwnedSession, execute_elsewhere: Callable[[str], Rows]) -> bool:
    """Return whether `session` receives a notification that `execute_elsewhere` sends on another connection."""
    # In transaction mode, LISTEN would stay on a server session that other clients use, so look for that mode first.
    if _shares_sessions(session, execute_elsewhere):
        return False
    channel = f"telha_probe_{os.urandom(8).hex()}"
    session.script(f"LISTEN {channel}")
    try:
        execute_elsewhere(f"NOTIFY {channel}")
        return _receives_notification(session)
    finally:
        session.script(f"UNLISTEN {channel}")


def _shares_sessions(session: OwnedSession, execute_elsewhere: Callable[[str], Rows]) -> bool:
    """A pooler either rotates its server sessions, or gives the one that was last released to the next client."""
    pid = session.execute(_PID)
    return any(session.execute(_PID) != pid or execute_elsewhere(_PID) == pid for _ in range(_ROUNDS))


def _receives_notification(session: OwnedSession) -> bool:
    deadline = time.monotonic() + _DELIVERY_SECS
    while session.pgconn.notifies() is None:
        if (remaining_secs := deadline - time.monotonic()) <= 0:
            return False
        wait_for_socket(session.pgconn.socket, False, math.ceil(1000 * remaining_secs))
        session.pgconn.consume_input()
    return True
