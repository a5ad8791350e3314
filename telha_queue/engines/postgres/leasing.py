"""Leasing: calls of the SQL function `claim_v1`."""

from __future__ import annotations

import json
from collections.abc import Sequence
from contextlib import suppress
from functools import cache, lru_cache
from hashlib import sha256
from operator import itemgetter
from typing import Any, NamedTuple

from telha_queue.engines.interface import JobRecords, Kinds
from telha_queue.engines.postgres.base import EngineBase, placeholders
from telha_queue.engines.postgres.rows import ROW_COLUMNS, read_row
from telha_queue.engines.postgres.write import Write, new_version
from telha_queue.errors import CorruptRecord, JobError, UnsupportedVersion
from telha_queue.job import JobRecord

_CLAIM = f"SELECT {ROW_COLUMNS} FROM {{schema}}.claim_v1({placeholders(1, 15)})"
_UNFINISHED = b""
"""The id in the row of `unfinished_claim_v1`."""
_MAX_BIGINT = 2**63 - 1
_place_of = itemgetter(ROW_COLUMNS.split(", ").index("place"))


class Claim(NamedTuple):
    """The arguments of `lease_many`."""

    scope: bytes | None
    n: int
    max_bytes: int
    kinds: Kinds
    worker_id: str
    ttl_us: int
    now_us: int


class Leasing(EngineBase):
    """Leases jobs, usually in one round trip. See `Engine` for the contract of each public method."""

    def lease_next(
        self, scope: bytes | None, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecord | None:
        leased = self.lease_many(scope, 1, 0, kinds, worker_id, ttl_us, now_us)
        return leased[0] if leased else None

    def lease_many(
        self, scope: bytes | None, n: int, max_bytes: int, kinds: Kinds, worker_id: str, ttl_us: int, now_us: int
    ) -> JobRecords:
        claim = Claim(scope, n, max_bytes, kinds, worker_id, ttl_us, now_us)
        return self._collect(claim, self.database.write(_CLAIM, self._claim_arguments(claim), prepare=True))

    def _collect(self, claim: Claim, rows: Sequence[Sequence[Any]]) -> JobRecords:
        """Return the jobs of a claim's rows, and claim again while it is unfinished or has found only corrupt rows."""
        leased: JobRecords = []
        try:
            while rows:
                is_unfinished = rows[-1][0] == _UNFINISHED
                leased += (jobs := self._accept(claim, rows))
                if leased and not is_unfinished:
                    break
                bytes_left = claim.max_bytes - sum(job.payload_bytes for job in jobs)
                claim = claim._replace(n=claim.n - len(jobs), max_bytes=bytes_left)
                rows = self.database.write(_CLAIM, self._claim_arguments(claim, bool(leased)), prepare=True)
        except JobError:
            if not leased:  # otherwise the caller must get the jobs that it now holds
                raise
        return leased

    def _commit_and_claim(self, write: Write, claim: Claim) -> JobRecords | None:
        """Apply a write that only updates jobs, and lease in the same statement. Returns None if it lost a race."""
        if write.first_pending_place is not None:  # a failed job may be due at once
            self._bounds.include(write.first_pending_place)
        arguments = self._arguments_of(write)
        statement = _write_and_claim_statement(len(arguments))
        rows = self.database.write(statement, self._claim_arguments(claim) + arguments, prepare=True)
        if not rows:
            return None
        self._after_commit(write, rows[0][0])
        with suppress(JobError):
            return self._collect(claim, [row[1:] for row in rows if row[1] is not None])
        return []

    def _is_fair(self, claim: Claim) -> bool:
        return claim.scope is None and self._config.fairness == "fair"

    def _claim_arguments(self, claim: Claim, continues: bool = False) -> list[Any]:
        scope, n, max_bytes, kinds, worker_id, ttl_us, now_us = claim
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
            *self._bounds.get((scope, kinds), now_us),
            _filter_id(kinds) if self._is_fair(claim) else None,
            continues,
        ]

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
                    self._set_aside(*values[:2])
        self._leases.update(leased)
        self._bounds.advance((claim.scope, claim.kinds), len(rows), _place_of(rows[-1]), claim.now_us)
        self._last_seen_us = max(self._last_seen_us, claim.now_us)
        return [row.job for row in leased]


@cache
def _write_and_claim_statement(write_arguments: int) -> str:
    """Return a statement that yields no row if the write lost a race, and a job of nulls if no job was ready.

    Multiplying the number of jobs by the result makes the claim run after the write, and lease nothing if that lost.
    """
    return f"""
SELECT result, {ROW_COLUMNS} FROM {{schema}}.write_v1({placeholders(16, write_arguments)}) result
LEFT JOIN LATERAL {{schema}}.claim_v1($1::bigint * least(result, 1), {placeholders(2, 14)}) ON true WHERE result > 0
"""


@lru_cache(maxsize=256)
def _filter_id(kinds: Kinds) -> bytes:
    """Return the key under which all processes share a filter's position among the scopes."""
    return sha256(json.dumps(kinds).encode()).digest()


@lru_cache(maxsize=256)
def _disjoint_filters(kinds: Kinds) -> tuple[tuple[bytes, ...], tuple[bytes, ...]]:
    """Split a filter into exact kinds and prefixes, such that no kind matches twice."""
    if kinds is None:
        return (), (b"",)
    prefixes: tuple[bytes, ...] = ()
    for prefix in sorted(text.encode() for text, is_exact in kinds if not is_exact):
        if not prefix.startswith(prefixes):
            prefixes += (prefix,)
    exact = {text.encode() for text, is_exact in kinds if is_exact}
    return tuple(kind for kind in exact if not kind.startswith(prefixes)), prefixes
