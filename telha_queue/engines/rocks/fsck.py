"""The part of fsck that checks the metadata rows that Python decodes: scope names, timed pauses and limits."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator

from telha_queue._internal._rocks import Store
from telha_queue.engines.rocks import limit_rows, pause_rows, scope_names
from telha_queue.reports import MAX_FINDINGS, Finding, FindingKind, FsckReport
from telha_queue.scope import SCOPE_BYTES

_PAGE_ROWS = 1000
_CHECKS: tuple[tuple[bytes, Callable[[bytes, bytes], object], FindingKind], ...] = (
    (scope_names.PREFIX, scope_names.is_valid_name, FindingKind.NAME_WRONG),
    (pause_rows.TIMED_PREFIX, pause_rows.is_timed_pause, FindingKind.PAUSE_WRONG),
    (limit_rows.LIMIT_PREFIX, limit_rows.decode_limit, FindingKind.LIMIT_WRONG),
    (limit_rows.WEIGHT_PREFIX, limit_rows.decode_weight, FindingKind.LIMIT_WRONG),
    (limit_rows.BUDGET_PREFIX, limit_rows.decode_budget, FindingKind.LIMIT_WRONG),
    (limit_rows.OVERRIDE_PREFIX, limit_rows.decode_override, FindingKind.LIMIT_WRONG),
    (limit_rows.START_PREFIX, limit_rows.is_start, FindingKind.LIMIT_WRONG),
    (limit_rows.COST_PREFIX, limit_rows.is_cost, FindingKind.LIMIT_WRONG),
    (limit_rows.COOLDOWN_PREFIX, limit_rows.is_start, FindingKind.LIMIT_WRONG),
)


def check_meta_rows(store: Store, repair: bool, report: FsckReport) -> FsckReport:
    """Return `report` plus a finding for each invalid row. With `repair`, delete those rows."""
    found: Counter[FindingKind] = Counter()
    findings: list[Finding] = []
    for prefix, is_valid, kind in _CHECKS:
        for key, value in _rows(store, prefix):
            if is_valid(key, value):
                continue
            found[kind] += 1
            if repair:
                store.delete_meta_row(key, value)
            if found[kind] <= MAX_FINDINGS:
                findings.append(Finding(kind, _scope_of(prefix, key), None, key))
    return report._replace(
        found=dict(Counter(report.found) + found),
        repaired=dict(Counter(report.repaired) + found) if repair else report.repaired,
        findings=(*report.findings, *findings),
    )


def _rows(store: Store, prefix: bytes) -> Iterator[tuple[bytes, bytes]]:
    after = prefix
    while rows := store.list_meta_rows(prefix, after, _PAGE_ROWS):
        yield from rows
        after = rows[-1][0]


def _scope_of(prefix: bytes, key: bytes) -> bytes | None:
    scope = key.removeprefix(prefix)
    return scope if prefix in (scope_names.PREFIX, limit_rows.WEIGHT_PREFIX) and len(scope) == SCOPE_BYTES else None
