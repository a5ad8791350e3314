"""Releases the jobs of leases that no caller received. If those expired instead, each would count as a crash."""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from typing import NamedTuple

from telha_queue.engines.postgres.database import CLOSE_STEP_SECS, Database
from telha_queue.engines.postgres.failures import is_transient
from telha_queue.engines.postgres.session import log
from telha_queue.errors import JobError, TooBusy

SEAL = """
INSERT INTO {schema}.receipt AS r (call, leased) SELECT $1, 0 FROM pg_advisory_xact_lock($2)
ON CONFLICT (call) DO UPDATE SET leased = r.leased
RETURNING (
    SELECT count(*) FROM (SELECT FROM {schema}.job WHERE state = 1 AND claim = $2 FOR NO KEY UPDATE SKIP LOCKED) held
)
"""
"""Takes a `ClaimId`, waits for that claim if it is running, and keeps it from leasing anything later.

A claim that finds no job stores no receipt, so a delayed copy of its request could otherwise lease a later job. The row
locks keep reapers away from the claim's jobs while the commit waits for a standby.
"""
_RETRY_SECS = 0.25
_POLL_SECS = 0.01


class ClaimId(NamedTuple):
    """The receipt of a claim, and the version that it writes."""

    call: bytes
    version: int


class UnreceivedLeases:
    """Calls `release` for each claim, in a transaction, from a thread that retries until the queue is closed."""

    def __init__(self, database: Database, release: Callable[[ClaimId], None]) -> None:
        self._database = database
        self._release = release
        self._claims: deque[ClaimId] = deque()
        self._calls: set[int] = set()
        self._is_running = False
        self._is_closed = False
        self._lock = threading.RLock()  # a signal handler may use the queue
        database.after_close(self._close)

    @contextmanager
    def guard(self) -> Iterator[list[ClaimId]]:
        """Provide a list for the claims of one call, and release them if it is interrupted, as by Ctrl-C."""
        sent: list[ClaimId] = []
        try:
            self._calls.add(id(sent))
            yield sent
        except JobError:
            raise
        except BaseException:
            self.release(sent)
            raise
        finally:
            self._calls.discard(id(sent))

    def release(self, claims: Sequence[ClaimId]) -> None:
        """Release the jobs of claims that may have been applied. Does not block."""
        with self._lock, suppress(RuntimeError):  # at the thread limit, the next call starts the thread
            self._claims.extend(claims)
            if self._claims and not self._is_running:
                threading.Thread(target=self._run, name="telha-release", daemon=True).start()
                self._is_running = True

    def _run(self) -> None:
        while True:
            with self._lock:
                if self._is_closed or not self._claims:
                    self._is_running = False
                    return
            try:
                self._database.clean_up(partial(self._release, self._claims[0]))
            except JobError as error:
                if is_transient(error) or isinstance(error, TooBusy):
                    time.sleep(_RETRY_SECS)
                    continue
                log.warning("could not release the jobs of a failed lease call, so their leases will expire: %s", error)
            self._claims.popleft()

    def _close(self) -> None:
        deadline = time.monotonic() + min(CLOSE_STEP_SECS, self._database.cleanup_secs())
        while (self._calls or self._claims) and time.monotonic() < deadline:
            time.sleep(_POLL_SECS)
        self._is_closed = True
        if self._claims:
            log.warning("%s did not answer a lease call; any lease that it grants will expire", self._database.name)
