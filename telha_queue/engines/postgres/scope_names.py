"""Stores the names of scopes without waiting for an application's transaction that is storing the same name."""

from __future__ import annotations

import threading
from contextlib import suppress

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
                thread = threading.Thread(target=self._run, name="telha-scope-names", daemon=True)
                thread.start()
                self._thread = thread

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
        pause_secs = _FIRST_PAUSE_SECS
        while True:
            is_last = self._closing.wait(pause_secs)
            for scope, name in self._names.copy().items():
                with suppress(JobError):
                    self._database.write(STORE_NAME, (scope, name.encode()))
                    del self._names[scope]
            with self._lock:
                if is_last or not self._names:
                    self._thread = None
                    return
            pause_secs = min(2 * pause_secs, _MAX_PAUSE_SECS)
