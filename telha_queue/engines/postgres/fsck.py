"""Checks the invariants of docs/internals/format.md in one snapshot, then repairs the rows that records determine."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from functools import partial
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue._internal._codec import decode_record, make_job_id
from telha_queue.config import QueueConfig
from telha_queue.engines.postgres.database import Database
from telha_queue.engines.postgres.rows import ROW_COLUMNS, Row, columns_of, read_row
from telha_queue.errors import CorruptRecord, InvalidScope, UnsupportedVersion
from telha_queue.job import HOLD, UNTIL_DONE, JobState, unpack_ids
from telha_queue.model.record import RecordFields
from telha_queue.reports import MAX_FINDINGS, Finding, FindingKind, FsckReport
from telha_queue.scope import Scope

_PAGE_ROWS = 256
_MAX_REPAIRS = 100_000
"""Bounds memory. Further findings are reported as not repaired, and the next run continues."""

_DERIVED = (
    "kind",
    "ready",
    "payload_bytes",
    "not_before",
    "expires_at",
    "deadline",
    "job_group",
    "grouped",
    "requeued",
)
_JOBS = f"""
    SELECT (SELECT length(value) FROM {{schema}}.blob WHERE blob.id = job.id AND NOT is_result),
        (SELECT length(value) FROM {{schema}}.blob WHERE blob.id = job.id AND is_result),
        {", ".join(_DERIVED)}, {ROW_COLUMNS}, {{beside}}
    FROM {{schema}}.job"""
_BESIDE_JOBS = """
    coalesce((SELECT cost FROM {schema}.job_cost WHERE id = job.id), 1),
    EXISTS (SELECT FROM {schema}.parked_job WHERE id = job.id AND version = job.version AND NOT job.ready),
    (SELECT not_before FROM {schema}.parked_job WHERE id = job.id)"""
_KEY_HOLDER = """
    SELECT id, record FROM {schema}.job_key LEFT JOIN {schema}.job USING (scope, id)
    WHERE scope = $1 AND is_unique = $2 AND key = $3"""
_DEPENDENCY = """
    SELECT EXISTS (SELECT FROM {schema}.link WHERE dependency = $1 AND dependent = $2),
        EXISTS (SELECT FROM {schema}.pending_release WHERE id = $1), (SELECT record FROM {schema}.job WHERE id = $1)"""
_KEYS = "SELECT scope, is_unique, key, id, record FROM {schema}.job_key LEFT JOIN {schema}.job USING (scope, id)"
_LINKS = "SELECT dependency, dependent, record FROM {schema}.link LEFT JOIN {schema}.job ON id = dependent"
_STRAY_BLOBS = "SELECT id, is_result FROM {schema}.blob WHERE NOT EXISTS (SELECT FROM {schema}.job WHERE id = blob.id)"
_COUNT_ERRORS = """
    SELECT scope, kind, state, sum(n)::bigint AS missing FROM (
        SELECT scope, kind, state, 1 AS n FROM {schema}.job WHERE NOT archived
        UNION ALL SELECT scope, kind, state, -delta FROM {schema}.count_delta WHERE state >= 0
    ) terms GROUP BY scope, kind, state HAVING sum(n) <> 0"""
_LOST_LANES = """
    SELECT count(*) FROM (
        SELECT FROM (
            SELECT scope, kind, job_group, place, true AS is_job FROM {schema}.job
            WHERE ready AND width_bucket(kind, (SELECT limited_kinds FROM {schema}.meta)) % 2 = 1
            UNION ALL SELECT *, false FROM {schema}.lane_update WHERE place IS NOT NULL
            UNION ALL SELECT scope, kind, job_group, place, false FROM {schema}.lane l WHERE closed_until IS NOT NULL
                OR place >= (SELECT place FROM {schema}.scope_head WHERE scope = l.scope AND kind = l.kind)
        ) places GROUP BY scope, kind, job_group
        HAVING min(ARRAY[place]) IS DISTINCT FROM min(ARRAY[place]) FILTER (WHERE NOT is_job)
    ) lost HAVING count(*) > 0"""
"""For the lanes of schemas before 4, which remain after an upgrade until a lease has adopted them."""
_HAS_ADOPTED_LANES = """
    SELECT NOT EXISTS (SELECT FROM ONLY {schema}.lane)
        AND NOT EXISTS (SELECT FROM ONLY {schema}.lane_update WHERE place IS NOT NULL)"""
_LOST_LANES_V2 = """
    SELECT count(*) FROM (
        SELECT FROM (
            SELECT scope, kind, job_group, place, true AS is_job FROM {schema}.job
            WHERE ready AND width_bucket(kind, (SELECT limited_kinds FROM {schema}.meta)) % 2 = 1
            UNION ALL SELECT *, false FROM {schema}.pending_updates_v1(NULL) WHERE place IS NOT NULL
            UNION ALL SELECT scope, kind, job_group, l.place, false
            FROM {schema}.lane_v2 l LEFT JOIN {schema}.scope_head_v2 h USING (scope, epoch, kind)
            WHERE epoch = coalesce((SELECT epoch FROM {schema}.lane_epoch ORDER BY number DESC LIMIT 1), 0)
                AND (l.closed_until IS NOT NULL OR l.place >= h.place)
        ) places GROUP BY scope, kind, job_group, {schema}.priority_of_v1(place)
        HAVING min(ARRAY[place]) IS DISTINCT FROM min(ARRAY[place]) FILTER (WHERE NOT is_job)
    ) lost HAVING count(*) > 0"""
_RESTORE_LIMITS = "SELECT true FROM {schema}.restore_limits_v1()"
_BUDGET_CHECKS = {
    "keys whose total differs from their costs": """
        SELECT FROM (
            SELECT name, key, -total AS cost, true AS is_total FROM {schema}.limit_total
            UNION ALL SELECT name, key, CASE WHEN at > counted_after THEN cost ELSE 0 END, false
            FROM {schema}.limit_spend LEFT JOIN {schema}.limit_total USING (name, key)
        ) terms GROUP BY name, key
        HAVING sum(cost) <> 0 OR NOT bool_or(is_total) OR name NOT IN (SELECT name FROM {schema}.limit_budget)""",
    "budgets without their limit": """
        SELECT name, scope, per, kind_bounds FROM {schema}.limit_budget
        EXCEPT SELECT name, scope, per, kind_bounds FROM {schema}.job_limit""",
    "jobs that are held back as oversized, but fit": """
        SELECT FROM {schema}.parked_job JOIN {schema}.job USING (id, version)
        WHERE NOT {schema}.is_oversized_v1(place)""",
}
"""Queries for the rows that `_RESTORE_LIMITS` corrects."""
_STRAY_COSTS = "SELECT id FROM {schema}.job_cost WHERE NOT EXISTS (SELECT FROM {schema}.job WHERE id = job_cost.id)"
_STRAY_KEY_SETTINGS = "SELECT name, per FROM {schema}.key_setting EXCEPT SELECT name, per FROM {schema}.job_limit"

_PUT_KEY = """
    INSERT INTO {schema}.job_key (scope, is_unique, key, id) VALUES ($1, $2, $3, $4)
    ON CONFLICT (scope, is_unique, key) DO UPDATE SET id = $4 WHERE job_key.id = $5"""
_DELETE_KEY = "DELETE FROM {schema}.job_key WHERE scope = $1 AND is_unique = $2 AND key = $3 AND id = $4"
_PUT_LINK = "INSERT INTO {schema}.link VALUES ($1, $2) ON CONFLICT DO NOTHING"
_DELETE_LINK = "DELETE FROM {schema}.link WHERE dependency = $1 AND dependent = $2"
_PUT_RELEASE = "INSERT INTO {schema}.pending_release VALUES ($1, $2) ON CONFLICT DO NOTHING"
_DELETE_BLOB = "DELETE FROM {schema}.blob WHERE id = $1 AND is_result = $2"
_PUT_COST = "SELECT {schema}.store_costs_v1(1, $2, ARRAY[$1::bytea], ARRAY[$3::bigint])"
_DELETE_COST = "DELETE FROM {schema}.job_cost WHERE id = $1"
_DELETE_KEY_SETTINGS = """
    DELETE FROM {schema}.key_setting WHERE name = $1 AND per = $2
        AND NOT EXISTS (SELECT FROM {schema}.job_limit WHERE name = $1 AND per = $2)"""
_CORRECT_COUNTS = f"""
    INSERT INTO {{schema}}.count_delta (scope, kind, state, delta, at)
    SELECT *, 0 FROM ({_COUNT_ERRORS}) errors WHERE scope = $1 AND kind = $2 AND state = $3"""


class _Repair(NamedTuple):
    kind: FindingKind
    sql: str
    params: tuple[object, ...]
    job: tuple[bytes, int] | None
    """The id and version of the job that the repair was derived from. It is skipped if that job has changed."""


def check_jobs(database: Database, config: QueueConfig, repair: bool) -> FsckReport:
    """Audit the tables in one snapshot. With `repair`, then apply each repair in a transaction of its own."""
    audit = database.transaction(lambda: _Audit(database, config).run(), snapshot=True)
    repairs = audit.repairs if repair else []
    repaired = Counter(each.kind for each in repairs if database.transaction(partial(_apply, database, each)))
    return FsckReport(audit.jobs, dict(audit.found), dict(repaired), tuple(audit.findings))


def _apply(database: Database, repair: _Repair) -> bool:
    database.write("SELECT true FROM {schema}.meta FOR UPDATE")  # concurrent repairs would correct a count twice
    unchanged = "SELECT true FROM {schema}.job WHERE id = $1 AND version = $2 FOR SHARE"
    if repair.job is not None and not database.write(unchanged, repair.job):
        return False
    database.write(repair.sql, repair.params)
    return True


class _Audit:
    """One pass over all tables, in constant memory. Must run in a snapshot."""

    def __init__(self, database: Database, config: QueueConfig) -> None:
        self._idempotency_us = round(config.idempotency_secs * 1_000_000)
        self._now_us: int = database.read("SELECT coalesce(max(at), 0) FROM {schema}.count_delta")[0][0]
        self._database = database
        self.jobs = 0
        self.found: Counter[FindingKind] = Counter()
        self.findings: list[Finding] = []
        self.repairs: list[_Repair] = []

    def run(self) -> _Audit:
        jobs = _JOBS.replace("{beside}", _BESIDE_JOBS)
        for payload_bytes, result_bytes, *values, cost, is_parked, due_us in self._scan(jobs):
            self.jobs += 1
            stored = dict(zip(_DERIVED, values, strict=False))
            if is_parked:
                stored |= {"ready": True, "not_before": due_us}
            self._check_job(stored, values[len(_DERIVED) :], cost, payload_bytes, result_bytes)
        self._check_orphans()
        self._check_metadata()
        self._check_lanes()
        self._check_budgets()
        return self

    def _check_job(
        self, stored: dict[str, Any], values: list[Any], cost: int, payload_bytes: int | None, result_bytes: int | None
    ) -> None:
        try:
            row = read_row(values, None)
            fields, columns = decode_record(row.job.value), columns_of(row.job)
        except CorruptRecord as error:
            kind = FindingKind.JOB_VERSION if isinstance(error, UnsupportedVersion) else FindingKind.JOB_RECORD
            job_id, _, scope, *_ = values
            self._report(Finding(kind, scope, _uuid(job_id), job_id, str(error)))
            return
        if cost != row.job.cost:
            detail = f"budgets count the job's cost as {cost}, not {row.job.cost}"
            self._report_job(FindingKind.LIMIT_WRONG, row, detail, _PUT_COST, row.id, row.version, row.job.cost)
        if columns.not_before is not None:
            del stored["ready"]  # a claim sets it once the job is due
        if wrong := [name for name, value in stored.items() if value != getattr(columns, name)]:
            self._report_job(FindingKind.JOB_RECORD, row, f"columns differ from the record: {', '.join(wrong)}")
        if make_job_id(fields.created_at, 0)[:8] != row.id[:8]:
            self._report_job(FindingKind.JOB_TIME, row)
        self._check_blob(row, "payload", fields.payload_bytes if fields.payload is None else None, payload_bytes)
        self._check_blob(row, "result", fields.result_bytes if fields.result is None else None, result_bytes)
        self._check_key(row, fields, is_unique=False)
        if fields.state == JobState.PENDING and not fields.lease_generation and not _may_be_retried(fields):
            self._check_key(row, fields, is_unique=True)
        for dependency in unpack_ids(fields.depends_on):
            self._check_dependency(row, fields, dependency)

    def _check_blob(self, row: Row, name: str, expected_bytes: int | None, stored_bytes: int | None) -> None:
        if expected_bytes == stored_bytes:
            return
        if expected_bytes is None:
            self._report_job(FindingKind(f"{name}_orphan"), row, "", _DELETE_BLOB, row.id, name == "result")
        else:
            self._report_job(FindingKind(f"{name}_{'missing' if stored_bytes is None else 'wrong'}"), row)

    def _check_key(self, row: Row, fields: RecordFields, *, is_unique: bool) -> None:
        if (key := _key_of(fields, is_unique)) is None:
            return
        if is_unique:
            has_lapsed = UNTIL_DONE < (fields.unique_until or 0) <= self._now_us
        else:
            has_lapsed = 0 < self._idempotency_us <= self._now_us - fields.created_at
        if has_lapsed:
            return  # a later job may have taken the lapsed key, and been purged with its row
        holders = self._database.read(_KEY_HOLDER, (row.scope, is_unique, key), prepare=True)
        holder_id, record = holders[0] if holders else (None, None)
        if holder_id == row.id:
            return
        if record is not None:
            if (holder := _decode(record)) is None:
                return
            if _key_of(holder, is_unique) == key:  # its creation time proves nothing, since clocks differ slightly
                return
        kind = FindingKind(f"{'unique' if is_unique else 'key'}_{'wrong' if holders else 'missing'}")
        self._report_job(kind, row, "", _PUT_KEY, row.scope, is_unique, key, row.id, holder_id)

    def _check_dependency(self, row: Row, fields: RecordFields, dependency: bytes) -> None:
        [(has_link, is_releasing, record)] = self._database.read(_DEPENDENCY, (dependency, row.id), prepare=True)
        detail = f"dependency {UUID(bytes=dependency)}"
        if not has_link:
            self._report_job(FindingKind.LINK_MISSING, row, detail, _PUT_LINK, dependency, row.id)
        if is_releasing or fields.state != JobState.PENDING or dependency not in unpack_ids(fields.waits_for):
            return
        if record is None:
            self._report_job(FindingKind.WAIT_LOST, row, f"{detail} does not exist; cancel and retry the job")
        elif (awaited := _decode(record)) is None:
            return
        elif awaited.state == JobState.COMPLETED or (
            awaited.state == JobState.DEAD and fields.dependency_policy != HOLD and not _may_be_retried(fields)
        ):
            self._report_job(FindingKind.WAIT_LOST, row, detail, _PUT_RELEASE, dependency, self._now_us)
        elif not awaited.has_dependents:
            self._report_job(FindingKind.WAIT_LOST, row, f"{detail} is not marked as having dependents")

    def _check_orphans(self) -> None:
        """Find rows that no job refers to. The rows of a corrupt job are kept."""
        for job_id, is_result in self._scan(_STRAY_BLOBS):
            kind = FindingKind.RESULT_ORPHAN if is_result else FindingKind.PAYLOAD_ORPHAN
            self._report(Finding(kind, None, _uuid(job_id), job_id), _DELETE_BLOB, job_id, is_result)
        for scope, is_unique, key, job_id, record in self._scan(_KEYS):
            if record is None or ((fields := _decode(record)) and _key_of(fields, is_unique) != key):
                kind = FindingKind.UNIQUE_ORPHAN if is_unique else FindingKind.KEY_ORPHAN
                self._report(Finding(kind, scope, None, scope + key), _DELETE_KEY, scope, is_unique, key, job_id)
        for dependency, dependent, record in self._scan(_LINKS):
            if record is None or ((fields := _decode(record)) and dependency not in unpack_ids(fields.depends_on)):
                finding = Finding(FindingKind.LINK_ORPHAN, None, None, dependency + dependent)
                self._report(finding, _DELETE_LINK, dependency, dependent)

    def _check_metadata(self) -> None:
        for scope, name in self._scan("SELECT scope, name FROM {schema}.scope"):
            if not _is_scope(scope, name.decode(errors="replace")):
                delete = "DELETE FROM {schema}.scope WHERE scope = $1 AND name = $2"
                self._report(Finding(FindingKind.NAME_WRONG, scope, None, scope), delete, scope, name)
        for scope, kind in self._scan("SELECT scope, kind FROM {schema}.pause"):
            if scope and not _is_scope(scope, None):
                delete = "DELETE FROM {schema}.pause WHERE scope = $1 AND kind = $2"
                self._report(Finding(FindingKind.PAUSE_WRONG, None, None, scope + kind), delete, scope, kind)
        for scope, kind, state, missing in self._scan(_COUNT_ERRORS):
            detail = f"the count of kind {kind.decode(errors='replace')!r} in state {state} is off by {-missing:+}"
            finding = Finding(FindingKind.COUNT_WRONG, scope, None, kind, detail)
            self._report(finding, _CORRECT_COUNTS, scope, kind, state)

    def _check_lanes(self) -> None:
        is_v2 = self._database.read(_HAS_ADOPTED_LANES)[0][0]
        for (lanes,) in self._scan(_LOST_LANES_V2 if is_v2 else _LOST_LANES):
            finding = Finding(FindingKind.LIMIT_WRONG, None, None, b"", f"lanes that omit ready jobs: {lanes}")
            self._report(finding, _RESTORE_LIMITS)

    def _check_budgets(self) -> None:
        for (job_id,) in self._scan(_STRAY_COSTS):
            finding = Finding(FindingKind.LIMIT_WRONG, None, _uuid(job_id), job_id, "a cost without its job")
            self._report(finding, _DELETE_COST, job_id)
        for name, by in self._scan(_STRAY_KEY_SETTINGS):
            finding = Finding(FindingKind.LIMIT_WRONG, None, None, name, "overrides or cooldowns without their limit")
            self._report(finding, _DELETE_KEY_SETTINGS, name, by)
        for what, query in _BUDGET_CHECKS.items():
            for (count,) in self._scan(f"SELECT count(*) FROM ({query}) wrong HAVING count(*) > 0"):
                self._report(Finding(FindingKind.LIMIT_WRONG, None, None, b"", f"{what}: {count}"), _RESTORE_LIMITS)

    def _scan(self, query: str) -> Iterator[tuple[Any, ...]]:
        self._database.read(f"DECLARE fsck NO SCROLL CURSOR FOR {query}")
        while rows := self._database.read(f"FETCH {_PAGE_ROWS} FROM fsck"):
            yield from rows
        self._database.read("CLOSE fsck")

    def _report_job(self, kind: FindingKind, row: Row, detail: str = "", sql: str = "", *params: object) -> None:
        self._report(Finding(kind, row.scope, row.job.job_id, row.id, detail), sql, *params, job=(row.id, row.version))

    def _report(self, finding: Finding, sql: str = "", *params: object, job: tuple[bytes, int] | None = None) -> None:
        """Record a finding, and the statement that repairs it if there is one."""
        self.found[finding.kind] += 1
        if self.found[finding.kind] <= MAX_FINDINGS:
            self.findings.append(finding)
        if sql and len(self.repairs) < _MAX_REPAIRS:
            self.repairs.append(_Repair(finding.kind, sql, params, job))


def _decode(record: bytes) -> RecordFields | None:
    """Return the fields, without any stamp applied, or None if the record is corrupt."""
    try:
        return decode_record(record)
    except CorruptRecord:
        return None


def _key_of(fields: RecordFields, is_unique: bool) -> bytes | None:
    key = fields.unique_key if is_unique else fields.idempotency_key
    return None if key is None else key.encode()


def _may_be_retried(fields: RecordFields) -> bool:
    return fields.events_dropped > 0 or any(event.transition == "retried" for event in fields.events)


def _is_scope(key: bytes, name: str | None) -> bool:
    try:
        Scope(key, name)
    except InvalidScope:
        return False
    return True


def _uuid(job_id: bytes) -> UUID | None:
    return UUID(bytes=job_id) if len(job_id) == 16 else None
