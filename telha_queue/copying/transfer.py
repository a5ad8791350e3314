"""Copies and verifies the sections of a queue.

No position is stored. Rows are written in key order, so an interrupted copy holds a prefix of each section. The next
run compares that prefix with the source and appends the rest.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from typing import Literal, NamedTuple

from telha_queue._internal.platform import require_rocksdb
from telha_queue._internal.postgres_url import is_postgres_url
from telha_queue.copying.interface import BATCH_BYTES, BATCH_ROWS, Row, Rows, Section, Source, Target
from telha_queue.errors import CorruptionError, InvalidArgument, StorageError

Phase = Literal["checking", "copying", "verifying"]


class CopyProgress(NamedTuple):
    """The position of a running copy."""

    phase: Phase
    section: str
    """What is being processed, such as "jobs" or "large payloads"."""
    rows: int
    """The rows processed so far. Live and archived jobs are counted together."""
    total: int | None
    """The number of rows expected, which is known only for jobs."""


class CopyReport(NamedTuple):
    """The result of `copy_queue`."""

    target: str
    """The path, or the URL without secrets."""
    jobs: int
    """Live and archived jobs."""
    rows: dict[str, int]
    """The number of verified rows in each section."""
    resumed_rows: int
    """The rows that an interrupted run had already copied."""


def copy_queue(
    source: str | os.PathLike[str],
    target: str | os.PathLike[str],
    *,
    restart: bool = False,
    on_progress: Callable[[CopyProgress], object] | None = None,
) -> CopyReport:
    """Copy a stopped queue from a directory to a PostgreSQL URL, or the reverse, in constant memory.

    The target must be missing, empty or an unfinished copy, which is resumed or, with `restart`, discarded. It cannot
    be opened as a queue until every row has been read back and compared with the source. The source is kept.

    Raises CorruptionError if the source fails fsck, StoreLocked or TooBusy if it is in use, and StorageError if the
    copy differs from it.
    """
    if is_postgres_url(source) == is_postgres_url(target):
        raise InvalidArgument(
            "one of the source and the target must be a directory and the other a postgresql:// URL; "
            "use telha snapshot between directories, and pg_dump between databases"
        )
    if any("://" in str(location) and not is_postgres_url(location) for location in (source, target)):
        raise InvalidArgument("only postgresql:// URLs can be copied; stop the server and pass its directory instead")
    require_rocksdb(target if is_postgres_url(source) else source)
    import telha_queue.engines.postgres  # noqa: F401 - reports a missing extra
    from telha_queue.copying.directory import DirectorySource, DirectoryTarget
    from telha_queue.copying.postgres import PostgresSource, PostgresTarget

    report_progress = on_progress or (lambda progress: None)
    reader: Source = PostgresSource(str(source)) if is_postgres_url(source) else DirectorySource(source)
    with closing(reader):
        report_progress(CopyProgress("checking", "the source", 0, None))
        jobs = _check(reader)
        writer: Target = (
            PostgresTarget(str(target), restart) if is_postgres_url(target) else DirectoryTarget(target, restart)
        )
        with closing(writer):
            return _Transfer(reader, writer, jobs, report_progress).run()


def _check(source: Source) -> int:
    """Return the number of jobs. Raises if the source is damaged or in use."""
    report = source.fsck()
    source.require_unchanged()
    if not report.is_clean:
        findings = ", ".join(f"{count} {kind.value}" for kind, count in report.found.items())
        raise CorruptionError(
            f"{source.name}: cannot copy a damaged queue ({findings}); "
            "run telha fsck --repair on it, and restore a backup if damage remains"
        )
    return report.jobs


class _Transfer:
    def __init__(self, source: Source, target: Target, jobs: int, report: Callable[[CopyProgress], object]) -> None:
        self._source, self._target, self._jobs, self._report = source, target, jobs, report
        self._rows: dict[str, int] = {}

    def run(self) -> CopyReport:
        resumed_rows = 0
        for section in Section:
            with closing(self._source.read(section)) as rows:
                self._compare_prefix("copying", section, rows)
                resumed_rows += self._rows[section]
                for batch in _batches(rows):
                    self._target.write(section, batch)
                    self._advance("copying", section, len(batch))
        for section in Section:
            with closing(self._source.read(section)) as rows:
                self._compare_prefix("verifying", section, rows)
                if next(rows, None) is not None:
                    raise self._mismatch(section, rows)
        self._source.require_unchanged()
        self._target.finish(self._source.last_seen_us())
        return CopyReport(self._target.name, self._jobs, self._rows, resumed_rows)

    def _compare_prefix(self, phase: Phase, section: Section, expected: Rows) -> None:
        """Consume one expected row for each row in the target, and raise unless they are equal."""
        self._rows[section.value] = 0
        with closing(self._target.read(section)) as stored:
            for batch in _batches(stored):
                if any(row != next(expected, None) for row in batch):
                    raise self._mismatch(section, expected)
                self._advance(phase, section, len(batch))

    def _mismatch(self, section: Section, source_rows: Rows) -> StorageError:
        source_rows.close()
        self._source.require_unchanged()
        return StorageError(
            f"{self._target.name}: the unfinished copy differs from {self._source.name} in its {section}; "
            "if the source has changed since the copy began, run telha copy with --restart"
        )

    def _advance(self, phase: Phase, section: Section, count: int) -> None:
        self._rows[section] += count
        if section in (Section.JOBS, Section.ARCHIVE):
            earlier = self._rows[Section.JOBS] if section is Section.ARCHIVE else 0
            self._report(CopyProgress(phase, "jobs", earlier + self._rows[section], self._jobs))
        else:
            self._report(CopyProgress(phase, section.value, self._rows[section], None))


def _batches(rows: Iterable[Row]) -> Iterator[list[Row]]:
    batch: list[Row] = []
    size_bytes = 0
    for row in rows:
        batch.append(row)
        size_bytes += len(row[0]) + len(row[1])
        if len(batch) >= BATCH_ROWS or size_bytes >= BATCH_BYTES:
            yield batch
            batch, size_bytes = [], 0
    if batch:
        yield batch
