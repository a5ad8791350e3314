"""Values that older releases cannot decode. gRPC clients and servers use this too, even without RocksDB."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from telha_queue.engines.interface import NewJob
from telha_queue.reports import FindingKind, FsckReport

_OLDER_FINDINGS = {
    FindingKind.SETTING_WRONG: FindingKind.CLOCK_WRONG,
    FindingKind.STEPS_ORPHAN: FindingKind.RESULT_ORPHAN,
}
"""For each kind that older releases cannot decode, a similar one that all of them know."""


def with_older_findings(report: FsckReport) -> FsckReport:
    """Return a report that an older client can decode. The detail of a renamed finding starts with its true kind."""

    def renamed(counts: dict[FindingKind, int]) -> dict[FindingKind, int]:
        totals: Counter[FindingKind] = Counter()
        for kind, count in counts.items():
            totals[_OLDER_FINDINGS.get(kind, kind)] += count
        return dict(totals)

    findings = tuple(
        each._replace(kind=_OLDER_FINDINGS[each.kind], detail=": ".join(filter(None, (each.kind.value, each.detail))))
        if each.kind in _OLDER_FINDINGS
        else each
        for each in report.findings
    )
    return report._replace(found=renamed(report.found), repaired=renamed(report.repaired), findings=findings)


def metering_in(jobs: Iterable[NewJob]) -> str | None:
    """Name an option of these jobs that an older release lacks, or return None."""
    for job in jobs:
        if job.max_wait_us:
            return "debouncing"
        if job.cost != 1:
            return "job costs"
    return None
