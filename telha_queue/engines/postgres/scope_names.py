"""Stores the names of scopes without waiting for an application's transaction that is storing the same name."""

from __future__ import annotations

import threading
import time

from telha_queue.engines.postgres.database import Database
from telha_queue.errors import JobError

# The application's lock_timeout is restored for the rest of its transaction.
STORE_NAME = """
    WITH old AS MATERIALIZED (SELECT current_setting('lock_timeout') AS timeout), stored AS (
        INSERT INTO {schema}.scope SELECT $1::bytea, $2::bytea FROM old
        WHERE set_config('lock_timeout', '20ms', true) <> ''
        ON CONFLICT (scope) DO UPDATE SET name = excluded.name RETURNING true
    ) SELECT set_config('lock_timeout', timeout, true) FROM old, stored"""
_FIRST_PAUSE_SECS, _MAX_PAUSE_SECS = 0.02, 1.0
_STALL_SECS = 0.25
_POLL_SECS = 0.001


class DeferredNames:
    """Names that a thread stores as soon as it can, because the transaction that holds one may roll back."""

    _thread: threading.Thread | None

    def __init__(self, database: Database) -> None:
        self._database = database
        self._reset()
        database.after_fork(self._reset)

    def add(self, scope: bytes, name: str) -> None:
        """Store a name later, with a last attempt at `close`."""
        with self._lock:
            self._names[scope] = name
            if self._thread is None:
                self._progress_at = time.monotonic()
                thread = threading.Thread(target=self._run, name="telha-scope-names", daemon=True)
                thread.start()
                self._thread = thread

    def store_promptly(self, scope: bytes, name: str) -> bool:
        """Like `add`, but wait for the name. Returns False if the thread stalls, as it does without a connection."""
        self.add(scope, name)
        while scope in self._names and time.monotonic() < self._progress_at + _STALL_SECS:
            time.sleep(_POLL_SECS)
        return scope not in self._names

    def close(self) -> None:
        """Wait briefly for the last attempt."""
        self._database.notice_fork()
        if (thread := self._thread) is not None:
            self._closing.set()
            thread.join(self._database.close_step_secs())

    def _reset(self) -> None:
        self._names: dict[bytes, str] = {}
        self._lock = threading.RLock()  # a signal handler may use the queue
        self._closing = threading.Event()
        self._thread = None

    def _run(self) -> None:
        pause_secs = 0.0
        while True:
            is_last = self._closing.wait(pause_secs)
            has_failed = False
            for scope, name in self._names.copy().items():
                try:
                    self._database.write(STORE_NAME, (scope, name.encode()))
                except JobError:
                    has_failed = True
                else:
                    del self._names[scope]
                    self._progress_at = time.monotonic()
            with self._lock:
                if is_last or not self._names:
                    self._thread = None
                    return
            pause_secs = min(2 * pause_secs or _FIRST_PAUSE_SECS, _MAX_PAUSE_SECS) if has_failed else 0
