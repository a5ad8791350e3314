"""Leasing: calls of the SQL function `claim_v2`, and the release of leases that no caller received.

These rules keep the scheduler lock short:

- A claim that is not fair needs no lock if each limited kind has no ready job, is at its limit, or comes after the jobs
  that it takes.
- If a worker sends outcomes with its claim and the lock is taken, the outcomes commit before the claim waits.
- A search that has closed or corrected 16 subqueues (*lanes* in SQL) checks the following ones in pages of growing
  size. When hundreds of updates are applied together, their subqueues are checked first, so that full ones stay closed.
- A claim commits after 128 jobs, 5,000 updates or 250 ms of search, and the client claims again. Once the client has
  some jobs, it continues only while each claim finds more and half of their TTL remains.
"""

from __future__ import annotations

import json
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import cache, lru_cache, partial
from hashlib import sha256
from operator import itemgetter
from typing import Any, NamedTuple

from telha_queue._internal._facade import token
from telha_queue.config import MAX_INLINE_BYTES, MIN_PREFETCH_ATTEMPTS
from telha_queue.engines.interface import JobRecords, Kinds, Prefetch
from telha_queue.engines.postgres.base import NO_WAIT, after_setting, placeholders
from telha_queue.engines.postgres.database import CLOSE_STEP_SECS, Database, statement
from telha_queue.engines.postgres.failures import is_transient
from telha_queue.engines.postgres.operations import Operations
from telha_queue.engines.postgres.parameters import bytea_array, kind_bounds
from telha_queue.engines.postgres.rows import ROW_COLUMNS, Row, read_row
from telha_queue.engines.postgres.scan_bounds import ClaimBounds
from telha_queue.engines.postgres.session import OwnedSession, Rows, log
from telha_queue.engines.postgres.write import Write, new_version
from telha_queue.engines.rules.updates import fenced_many
from telha_queue.errors import CorruptRecord, JobError, StoreClosed, TooBusy, UnsupportedVersion
from telha_queue.job import JobRecord
from telha_queue.model.transitions import Command, Operation

_CLAIMED = f"SELECT {ROW_COLUMNS} FROM {{schema}}.job WHERE state = 1 AND claim = $1"
# Not prepared, because a plan that was made for a small table would go on reading all of it.
_PAYLOADS = "SELECT id, value FROM {schema}.blob WHERE id = ANY ($1::bytea[]) AND NOT is_result"
_MAX_LOADED_BYTES = 4 * 1024 * 1024
"""A claim loads large payloads up to this total. The others are loaded on first access."""
_UNFINISHED = b""
"""The id in the row of `unfinished_claim_v1`."""
_MAX_SMALL_JOBS = 16
"""The reply to a claim of up to this many jobs normally fits in the socket's buffer."""
_MAX_BIGINT = 2**63 - 1
_place_of = itemgetter(ROW_COLUMNS.split(", ").index("place"))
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
_SHORT_WAIT = "set_config('lock_timeout', '100ms', true)"
_HOLDING_WAIT = "set_config('lock_timeout', least($11::bigint / 8000 + 1, 2147483647)::text, true)"
"""An eighth of the TTL, which is $11, in milliseconds."""
_POLL_SECS = 0.01


class Claim(NamedTuple):
    """The arguments of `lease_many`, and what `finish_many` may add."""

    scope: bytes | None
    n: int
    max_bytes: int
    kinds: Kinds
    worker_id: str
    ttl_us: int
    now_us: int
    prefetch: Prefetch | None = None


class Leasing(Operations):
    """Leases jobs, usually in one round trip. See `Engine` for the contract of each public method."""

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        leased = self.lease_many(scope, 1, 0, kinds, worker_id, ttl_us, now_us)
        return leased[0] if leased else None

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        return self._lease(Claim(scope, n, max_bytes, kinds, worker_id, ttl_us, now_us))

    def _lease(self, claim: Claim) -> JobRecords:
        with self._unreceived.guard() as sent:
            return self._collect(claim, self._send(sent, claim), sent)

    def _reset_process_state(self) -> None:
        super()._reset_process_state()
        self._claim_bounds = ClaimBounds(self.database)
        self._unreceived = UnreceivedLeases(self.database, self._release_claim)

    def _send(self, sent: list[ClaimId], claim: Claim, write: Sequence[Any] = (), continues: bool = False) -> Rows:
        """Run a claim, and add it to `sent`. `write` holds the arguments of a write that must succeed first."""
        prefetch = self._prefetch_arguments(claim)
        wait = self._scheduler_wait(bool(write), continues)
        sql = _claim_statement(len(write), bool(prefetch), self.database.lock_clause, wait)
        arguments = [*self._claim_arguments(claim, continues), *write, *prefetch]
        claim_id = ClaimId(*arguments[1:3])
        if self.database.in_transaction:
            return self.database.write(sql, arguments, prepare=True)
        most_jobs = claim.n + (prefetch[0] if prefetch else 0)
        build = partial(statement, prepare=True, is_large=most_jobs > _MAX_SMALL_JOBS)
        is_sealed = False

        def attempt(session: OwnedSession) -> Rows:
            nonlocal is_sealed
            if self.database.is_in_doubt and not is_sealed:
                session.execute(SEAL, claim_id)
                is_sealed = True
            return build(self.database.for_attempt(sql), arguments)(session)

        try:
            sent.append(claim_id)
            rows = self.database.run(attempt, writes=True)
        except JobError as error:
            sent.remove(claim_id)
            if getattr(error, "outcome", None) == "unknown":
                self._unreceived.release([claim_id])
            raise
        # A sealed claim leases nothing new, so if it has no jobs, the caller must make another.
        if is_sealed and not write and not rows:
            return [(_UNFINISHED,)]
        if is_sealed and write and rows and rows[0][1] is None:
            return [(rows[0][0], _UNFINISHED)]
        return rows

    def _scheduler_wait(self, has_write: bool, holds_jobs: bool = False) -> str:
        """Return the SQL, if any, that limits a claim's wait for the scheduler's lock.

        No outcome waits for it, and no job that the call holds expires meanwhile. A thread that skips locked jobs
        writes a worker's outcomes. It waits only if no job is left that could end, and briefly, because the worker's
        poller can lease instead.
        """
        if self.database.in_transaction:
            return ""
        if has_write or self.database.lock_clause:
            return NO_WAIT if has_write or self._leases.rows else _SHORT_WAIT
        return _HOLDING_WAIT if holds_jobs and self.database.checks_clock else ""

    def _collect(self, claim: Claim, rows: Sequence[Sequence[Any]], sent: list[ClaimId]) -> JobRecords:
        """Return the jobs of a claim's rows, and claim again while it is unfinished or has found only corrupt rows.

        Once the call holds jobs, it goes on only while each claim finds more and half of their TTL remains.
        """
        try:
            self.database.require_open()
        except StoreClosed:  # the caller could neither finish nor release the jobs
            self._unreceived.release(sent if rows else ())
            raise
        leased: JobRecords = []
        try:
            while rows:
                is_unfinished = rows[-1][0] == _UNFINISHED
                leased += (jobs := self._accept(claim, rows))
                if leased and (not is_unfinished or not jobs or self._is_half_over(leased[0], claim.ttl_us)):
                    break
                if is_unfinished and not jobs and self._scheduler_wait(has_write=False) == NO_WAIT:
                    break
                bytes_left = claim.max_bytes - sum(job.payload_bytes for job in jobs)
                claim = claim._replace(n=claim.n - len(jobs), max_bytes=bytes_left)
                rows = self._send(sent, claim, continues=bool(leased))
        except JobError:
            if not leased:  # otherwise the caller must get the jobs that it now holds
                raise
        return leased

    def _is_half_over(self, job: JobRecord, ttl_us: int) -> bool:
        """Return whether half of a lease's TTL has passed. An injected clock is assumed to stand still in a call."""
        return self.database.checks_clock and (job.lease_deadline or 0) - self.database.clock() < ttl_us // 2

    def _commit_and_claim(self, write: Write, claim: Claim) -> JobRecords | None:
        """Apply a write that only updates jobs, and lease in the same statement. Returns None if it lost a race."""
        arguments = self._arguments_of(write)
        with self._unreceived.guard() as sent:
            rows = self._send(sent, claim, arguments)
            if not rows:
                return None
            self._after_commit(write, rows[0][0])
            with suppress(JobError):
                return self._collect(claim, [row[1:] for row in rows if row[1] is not None], sent)
            return []

    def _release_claim(self, claim_id: ClaimId) -> None:
        """Release the jobs that a claim has leased, and keep it from leasing any later. Requires a transaction."""
        self.database.write(SEAL, claim_id)
        tokens = []
        for values in self.database.read(_CLAIMED, (claim_id.version,)):
            with suppress(CorruptRecord, UnsupportedVersion):
                tokens.append(token(read_row(values, self).job))
        now_us = self.database.clock() if self.database.checks_clock else self._last_seen_us
        self.update_with_rules(fenced_many(tokens, [Command(Operation.RELEASE)] * len(tokens), None), False, now_us)

    def _is_fair(self, claim: Claim) -> bool:
        return claim.scope is None and self._config.fairness == "fair"

    def _claim_arguments(self, claim: Claim, continues: bool = False) -> list[Any]:
        scope, n, max_bytes, kinds, worker_id, ttl_us, now_us, _ = claim
        return [
            n,
            self._new_call(),
            new_version(),
            now_us,
            self.database.checks_clock,
            scope,
            *_disjoint_filters(kinds),
            min(max_bytes, _MAX_BIGINT),
            worker_id.encode(),
            ttl_us,
            self._claim_bounds.for_claim((scope, kinds), now_us),
            0,  # p_due_after, which the scan bound has replaced
            _filter_id(kinds) if self._is_fair(claim) else None,
            continues,
        ]

    def _prefetch_arguments(self, claim: Claim) -> list[Any]:
        """Return the fields of `prefetch_v1`, or none if the settings allow no prefetching."""
        config = self._config
        if claim.prefetch is None or config.fairness == "fair" or config.max_crashes:
            return []
        count, max_bytes, kinds = claim.prefetch
        return [count, max_bytes, kind_bounds(kinds), 1 if config.max_attempts >= MIN_PREFETCH_ATTEMPTS else 2]

    def _accept(self, claim: Claim, rows: Sequence[Sequence[Any]]) -> JobRecords:
        """Decode and cache claimed rows, and return their jobs in lease order. Sets corrupt rows aside."""
        if rows[-1][0] == _UNFINISHED and not (rows := rows[:-1]):
            return []
        leased = []
        if not self._is_fair(claim):
            rows = sorted(rows, key=_place_of)
        for values in rows:
            try:
                leased.append(read_row(values, self))
            except (CorruptRecord, UnsupportedVersion):
                with suppress(JobError):  # the other jobs are leased, and the reaper will find this one
                    self.set_aside(*values[:2])
        self._leases.update(leased)
        self._load_payloads(leased)
        self._renew_requests(leased, claim.now_us, bool(leased))
        self._claim_bounds.count_leased((claim.scope, claim.kinds), len(rows))
        self._last_seen_us = max(self._last_seen_us, claim.now_us)
        return [row.job for row in leased]

    def _load_payloads(self, leased: Sequence[Row]) -> None:
        """Load several large payloads in one query. The claim would have to copy them while it holds its locks."""
        wanted, room_bytes = {}, _MAX_LOADED_BYTES
        for row in leased:
            if MAX_INLINE_BYTES < row.job.payload_bytes <= room_bytes:
                wanted[row.id] = row
                room_bytes -= row.job.payload_bytes
        if len(wanted) > 1:
            with suppress(JobError):  # the caller must get its leases
                for job_id, payload in self.database.read(_PAYLOADS, (list(wanted),)):
                    wanted[job_id].attach_payload(payload)


@cache
def _claim_statement(write_arguments: int, prefetches: bool, lock_clause: str, wait: str) -> str:
    """Return the statement whose parameters are those of the claim, of the write and of `prefetch_v1`.

    With a write, it yields no row if that lost a race, and a job of nulls if no job was ready. The numbers of jobs
    depend on the write's result, which makes the claim run after the write, and lease nothing if that lost.
    `wait` is from `Leasing._scheduler_wait`.
    """
    claim = "{schema}.claim_v2"
    arguments = placeholders(2, 14)
    if prefetches:
        room = f"ROW({placeholders(16 + write_arguments, 4)})::{{schema}}.prefetch_v1"
        arguments += f", CASE WHEN result > 0 THEN {room} END" if write_arguments else f", {room}"
    n = "$1::bigint * least(result, 1)" if write_arguments else "$1::bigint"
    if wait:
        n = after_setting(wait, n)
    if not write_arguments:
        return f"SELECT {ROW_COLUMNS} FROM {claim}({n}, {arguments})"
    if lock_clause:  # that timeout is only for the write
        n = after_setting("set_config('lock_timeout', NULL, true)", n)
    return f"""
SELECT result, {ROW_COLUMNS}
FROM (SELECT {{schema}}.write_v1({placeholders(16, write_arguments)}){lock_clause} OFFSET 0) written (result)
LEFT JOIN LATERAL {claim}({n}, {arguments}) ON true WHERE result > 0
"""


@lru_cache(maxsize=128)
def _filter_id(kinds: Kinds) -> bytes:
    """Return the key under which all processes share a filter's position among the scopes."""
    return sha256(json.dumps(kinds).encode()).digest()


@lru_cache(maxsize=128)
def _disjoint_filters(kinds: Kinds) -> tuple[bytes, bytes]:
    """Split a filter into sorted arrays of exact kinds and of prefixes, such that no kind matches twice."""
    if kinds is None:
        return bytea_array(()), bytea_array((b"",))
    prefixes: tuple[bytes, ...] = ()
    for prefix in sorted(text.encode() for text, is_exact in kinds if not is_exact):
        if not prefix.startswith(prefixes):
            prefixes += (prefix,)
    exact = {text.encode() for text, is_exact in kinds if is_exact}
    return bytea_array(sorted(kind for kind in exact if not kind.startswith(prefixes))), bytea_array(prefixes)


class ClaimId(NamedTuple):
    """The receipt of a claim, and the version that it writes."""

    call: bytes
    version: int


class UnreceivedLeases:
    """Releases the jobs of leases that no caller received. If those expired instead, each would count as a crash.

    Calls `release` for each claim, in a transaction, from a thread that retries until the queue is closed.
    """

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
