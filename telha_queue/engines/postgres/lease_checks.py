"""Checks and finds leases without downloading every leased job.

`Queue.check_leases` reads a job's record only if the status of its lease may have changed.

It first reads each row's version and the id of the claim that leased it. A current lease stays current while that id is
unchanged, and any other status stays valid while the version is.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from telha_queue._internal._facade import token as token_of
from telha_queue.config import MAX_CHECKED_LEASES, MAX_INLINE_BYTES, MAX_WORKER_ID_BYTES
from telha_queue.engines.interface import LeaseToken
from telha_queue.engines.lease_status import status_of
from telha_queue.engines.postgres.base import EngineBase
from telha_queue.engines.postgres.rows import ROW_COLUMNS, read_row
from telha_queue.errors import CorruptRecord
from telha_queue.job import JobRecord, LeaseStatus

PAGE_BYTES = 2 * 1024 * 1024
"""A query returns no further record once it has this many bytes of them."""
_PAGE_JOBS = 256
_REMEMBER_SECS = 60.0

_CURRENT_CLAIM = "CASE WHEN state = 1 AND kind <> '' THEN claim END AS claim"
_VERSIONS = f"""
    SELECT job.* FROM unnest($1::bytea[]) job_id,
        LATERAL (SELECT id, scope, version, {_CURRENT_CLAIM} FROM {{schema}}.job WHERE id = job_id LIMIT 1) job"""
# `octet_length` does not fetch a large value.
_RECORDS = f"""
    SELECT n, scope, version, claim, {ROW_COLUMNS} FROM (
        SELECT n, job.*, sum(octet_length(record)) OVER (ORDER BY n) - octet_length(record) AS earlier_bytes
        FROM unnest($1::bytea[]) WITH ORDINALITY AS wanted (job_id, n),
            LATERAL (SELECT {_CURRENT_CLAIM}, {ROW_COLUMNS} FROM {{schema}}.job WHERE id = job_id LIMIT 1) job
    ) page WHERE earlier_bytes < $2 ORDER BY n"""
# No column has the holder once a lease is in the record. There, the worker id is followed by the deadline, which tells
# it from the ids in the event trail, and of the fields before them only the inline payload can be long. MessagePack
# encodes any time after the first 72 minutes of 1970 as 0xcf and eight bytes.
_HELD = f"""
    SELECT id FROM {{schema}}.job WHERE state = 1 AND scope = coalesce($1, scope) AND CASE
        WHEN stamp_worker IS NOT NULL THEN substr(stamp_worker, length(stamp_worker) - length($2::bytea) + 1) = $2
        ELSE position(
            $2 || CASE WHEN deadline >> 32 > 0 THEN decode('cf', 'hex') || int8send(deadline) ELSE '' END
            IN substr(record, 1, {2 * MAX_INLINE_BYTES})
        ) > 0
    END"""

_LeaseKey = tuple[bytes, str, int]


class _Finding(NamedTuple):
    """The status of a lease in one version of its job's row."""

    status: LeaseStatus
    version: int


class _Stored(NamedTuple):
    """The columns of a job's row that show whether an earlier finding still applies."""

    scope: bytes
    version: int
    claim: int | None
    """The version that began the job's current lease. Heartbeats, checkpoints and progress do not change it."""

    def confirms(self, finding: _Finding) -> bool:
        return finding.version == self.version or (finding.status == "held" and finding.version == self.claim)


class _Findings:
    """The findings of recent checks. Bounded, and thread-safe without a lock, because a lost one only costs a read."""

    def __init__(self) -> None:
        self._recent: dict[_LeaseKey, _Finding] = {}
        self._older: dict[_LeaseKey, _Finding] = {}
        self._ages_at = 0.0

    def get(self, token: LeaseToken) -> _Finding | None:
        key = _key_of(token)
        return self._recent.get(key) or self._older.get(key)

    def put(self, token: LeaseToken, status: LeaseStatus, stored: _Stored) -> None:
        if len(token.worker_id) > MAX_WORKER_ID_BYTES:  # a server passes on ids of any length
            return
        if len(self._recent) >= MAX_CHECKED_LEASES or time.monotonic() >= self._ages_at:
            self._older, self._recent, self._ages_at = self._recent, {}, time.monotonic() + _REMEMBER_SECS
        version = stored.claim if status == "held" and stored.claim is not None else stored.version
        self._recent[_key_of(token)] = _Finding(status, version)


class LeaseChecks(EngineBase):
    """Reads versions, and then the records for which neither the lease cache nor an earlier check has the answer."""

    def _reset_process_state(self) -> None:
        super()._reset_process_state()
        self._findings = _Findings()

    def check_leases(self, tokens: Sequence[LeaseToken]) -> list[LeaseStatus]:
        """See `Engine.check_leases`."""
        rows = self.database.read(_VERSIONS, ([*{token.job_id for token in tokens}],), prepare=True)
        stored_by_id = {row[0]: _Stored(*row[1:]) for row in rows}
        statuses: list[LeaseStatus] = ["missing"] * len(tokens)
        unknown: dict[bytes, list[int]] = {}
        for index, token in enumerate(tokens):
            stored = stored_by_id.get(token.job_id)
            if stored is None or token.scope not in (None, stored.scope):
                continue
            if (status := self._known_status(token, stored)) is None:
                unknown.setdefault(token.job_id, []).append(index)
            else:
                statuses[index] = status
                self._findings.put(token, status, stored)
        for job_id, stored, job in self._read_records([*unknown]):
            for index in unknown[job_id]:
                statuses[index] = "lost" if job is None else status_of(tokens[index], job)
                self._findings.put(tokens[index], statuses[index], stored)
        return statuses

    def held_leases(self, scope: bytes | None, holder: str) -> list[LeaseToken]:
        """See `Engine.held_leases`."""
        candidates = self._read_records([row[0] for row in self.database.read(_HELD, (scope, holder.encode()))])
        return [token_of(job) for _, _, job in candidates if job is not None and (job.worker_id or "").endswith(holder)]

    def _known_status(self, token: LeaseToken, stored: _Stored) -> LeaseStatus | None:
        finding = self._findings.get(token)
        if finding is not None and stored.confirms(finding):
            return finding.status
        if (row := self._leases.rows.get(token.job_id)) is None:
            return None
        finding = _Finding(status_of(token, row.job), row.version)
        return finding.status if stored.confirms(finding) else None

    def _read_records(self, job_ids: list[bytes]) -> Iterator[tuple[bytes, _Stored, JobRecord | None]]:
        """Yield the jobs that still exist, a page in memory at a time. A corrupt record is None."""
        start = 0
        while page := job_ids[start : start + _PAGE_JOBS]:
            rows = self.database.read(_RECORDS, (page, PAGE_BYTES), prepare=True)
            for number, scope, version, claim, *values in rows:
                yield page[number - 1], _Stored(scope, version, claim), self._intact_job(values)
            start += rows[-1][0] if rows else len(page)

    def _intact_job(self, values: list[Any]) -> JobRecord | None:
        try:
            return read_row(values, self).job
        except CorruptRecord:
            return None


def _key_of(token: LeaseToken) -> _LeaseKey:
    return token.job_id, token.worker_id, token.lease_generation
