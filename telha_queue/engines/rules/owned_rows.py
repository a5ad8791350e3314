"""The application data that a job owns, and that a purge deletes with it."""

from __future__ import annotations

from collections.abc import Iterator
from uuid import UUID

from telha_queue.config import MAX_BATCH_BYTES
from telha_queue.engines.interface import DataWrite, Engine
from telha_queue.errors import CorruptRecord, JobNotFound
from telha_queue.reports import MAX_FINDINGS, Finding, FindingKind, FsckReport
from telha_queue.scope import SCOPE_BYTES

FAMILY_PREFIX = b"\x0btelha.steps"
"""The stored form of `data.STEPS_FAMILY`. ext/ops/owned_rows.hpp and the SQL function `purge_v1` also have it."""
OWNER_END = len(FAMILY_PREFIX) + SCOPE_BYTES + 16
"""The length of the part of a stored key that names the owner: the family, the scope and the job id."""

_PAGE_ROWS = 1000
_ABOVE_ANY_SUFFIX = b"\xff" * 1024
_HIDE_JOBS = FindingKind.JOB_KEY, FindingKind.JOB_RECORD, FindingKind.ID_MISSING, FindingKind.ID_WRONG


def check(engine: Engine, repair: bool, report: FsckReport) -> FsckReport:
    """Return `report` plus a finding for each missing job that owns rows. With `repair`, delete those rows."""
    if any(report.found.get(kind, 0) > report.repaired.get(kind, 0) for kind in _HIDE_JOBS):
        return report  # a failed lookup would not prove that the job is gone
    kind, count, findings = FindingKind.STEPS_ORPHAN, 0, list(report.findings)
    for prefix in _owner_prefixes(engine):
        scope, job_id = prefix[len(FAMILY_PREFIX) : -16], prefix[-16:]
        if _exists(engine, scope, job_id) or not engine.data_scan(prefix, b"", 1, 0):  # it may have just been purged
            continue
        count += 1
        if count <= MAX_FINDINGS:
            findings.append(Finding(kind, scope, UUID(bytes=job_id), prefix))
        after = b""
        while repair and (rows := engine.data_scan(prefix, after, _PAGE_ROWS, MAX_BATCH_BYTES)):
            engine.transact((), (), [DataWrite(key, None) for key, _ in rows], 0)
            after = rows[-1][0]
    found = {kind: count} if count else {}
    repaired = report.repaired | found if repair else report.repaired
    return report._replace(found=report.found | found, repaired=repaired, findings=tuple(findings))


def _owner_prefixes(engine: Engine) -> Iterator[bytes]:
    after = b""
    while rows := engine.data_scan(FAMILY_PREFIX, after, 1, 0):
        after = rows[0][0]
        if len(after) >= OWNER_END:
            yield after[:OWNER_END]
            after = after[:OWNER_END] + _ABOVE_ANY_SUFFIX


def _exists(engine: Engine, scope: bytes, job_id: bytes) -> bool:
    try:
        engine.get(scope, job_id)
    except (JobNotFound, CorruptRecord) as error:
        return isinstance(error, CorruptRecord)
    return True
