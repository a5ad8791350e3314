"""A queue directory as the source or the target of a copy."""

from __future__ import annotations

import fcntl
import os
import re
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, closing, contextmanager
from enum import IntEnum
from itertools import groupby
from pathlib import Path

from telha_queue._internal._codec import JobRecord, decode_key
from telha_queue._internal.token_document import FILE_NAME as TOKENS_NAME
from telha_queue.config import QueueConfig
from telha_queue.copying.interface import BATCH_BYTES, BATCH_ROWS, Row, Rows, Section
from telha_queue.engines.rocks import RocksEngine, limit_rows
from telha_queue.engines.rocks.engine import SETTING_PREFIX
from telha_queue.engines.rocks.limit_rows import NONCE_BYTES
from telha_queue.engines.rocks.paths import (
    COPY_NAME,
    DIRECTORY_MODE,
    IGNORED_NAMES,
    LOCK_NAME,
    prepare_directory,
    sync,
    validate_path,
)
from telha_queue.engines.rocks.pause_rows import PAUSE_PREFIX, TIMED_PREFIX
from telha_queue.engines.rocks.snapshots import read_token_file
from telha_queue.errors import CorruptionError, InvalidPath, TooBusy, path_error
from telha_queue.job import JobState
from telha_queue.reports import FsckReport

_CONFIG = QueueConfig(durability="os", memtable_bytes=16 << 20, block_cache_bytes=8 << 20)
"""Closing the store makes the copy durable. Sequential scans need little cache."""
_UNUSED_FEED = (0).to_bytes(8) + (1).to_bytes(8)
_STORE_FILE = re.compile(r"CURRENT|IDENTITY|LOCK|(MANIFEST|OPTIONS)-\d+|\d+\.(log|sst)|telha\.(mark|tokens)")


class Family(IntEnum):
    """The column families, in the order of ext/storage/column_families.hpp."""

    DEFAULT, JOBS, IDS, IDEMPOTENCY, PAYLOADS, RESULTS, EXPIRIES, DATA, UNIQUE, LINKS, ARCHIVE, CHANGES = range(12)


_LOCATIONS = {
    Section.JOBS: (Family.JOBS, b""),
    Section.ARCHIVE: (Family.ARCHIVE, b""),
    Section.PAYLOADS: (Family.PAYLOADS, b""),
    Section.RESULTS: (Family.RESULTS, b""),
    Section.IDEMPOTENCY: (Family.IDEMPOTENCY, b""),
    Section.UNIQUE: (Family.UNIQUE, b""),
    Section.LINKS: (Family.LINKS, b"\1"),
    Section.DATA: (Family.DATA, b""),
    Section.SCOPES: (Family.DEFAULT, b"scope:"),
    Section.PAUSES: (Family.DEFAULT, PAUSE_PREFIX),
    Section.TIMED_PAUSES: (Family.DEFAULT, TIMED_PREFIX),
    Section.STARTS: (Family.DEFAULT, limit_rows.START_PREFIX),
    Section.COSTS: (Family.DEFAULT, limit_rows.COST_PREFIX),
    Section.OVERRIDES: (Family.DEFAULT, limit_rows.OVERRIDE_PREFIX),
    Section.WEIGHTS: (Family.DEFAULT, limit_rows.WEIGHT_PREFIX),
    Section.SETTINGS: (Family.DEFAULT, SETTING_PREFIX),
    Section.CHANGES: (Family.CHANGES, b""),
    Section.FEED: (Family.DEFAULT, b"changes"),
    Section.FLOOR: (Family.DEFAULT, b"floor"),
}
"""The column family and key prefix of each section that is stored as it is copied."""


class _Reader:
    def __init__(self, name: str, engine: RocksEngine) -> None:
        self.name, self._engine = name, engine
        self._tokens = Path(os.fsdecode(engine.directory()), TOKENS_NAME)

    def read(self, section: Section) -> Rows:
        if section is Section.TOKENS:
            with path_errors(str(self._tokens)):
                if (document := read_token_file(self._engine.directory_fd())) is not None:
                    yield b"", document
            return
        if section is Section.LIMITS:
            yield from ((spec.name.encode(), limit_rows.pack_limit(spec)) for spec in self._engine.limits())
            return
        rows = self._scan(*_LOCATIONS[section])
        for key, value in _number_starts(rows) if section is Section.STARTS else rows:
            if section is Section.JOBS and (job := JobRecord(key, value)).is_held:
                yield key, self._engine.find(job.job_id.bytes).value  # applies the settlement log
            elif section is Section.LINKS:
                yield key, b""  # drops the settlement log
            elif section is not Section.FEED or value != _UNUSED_FEED:
                yield key, value

    def _scan(self, family: Family, prefix: bytes) -> Iterator[Row]:
        after = b""
        while rows := self._engine.scan_rows(family, prefix, after, BATCH_ROWS, BATCH_BYTES):
            for key, value in rows:
                yield key.removeprefix(prefix), value
            after = rows[-1][0]


class DirectorySource(_Reader):
    """Implements `Source`."""

    def __init__(self, path: str | os.PathLike[str]) -> None:
        super().__init__(validate_path(path), RocksEngine.open(path, _CONFIG, create=False))

    def fsck(self) -> FsckReport:
        return self._engine.fsck(False)

    def last_seen_us(self) -> int:
        return self._engine.last_seen_us()

    def require_unchanged(self) -> None:
        """Do nothing, because the directory is locked."""

    def close(self) -> None:
        self._engine.close()


class DirectoryTarget(_Reader):
    """Implements `Target`."""

    def __init__(self, path: str | os.PathLike[str], restart: bool) -> None:
        name = validate_path(path)
        with ExitStack() as stack:
            self._staging = stack.enter_context(closing(StagingDirectory(name, restart)))
            engine = RocksEngine(os.fsencode(self._staging.path), _CONFIG)  # type: ignore[abstract]
            super().__init__(name, stack.enter_context(closing(engine)))
            self._resources = stack.pop_all()

    def write(self, section: Section, rows: list[Row]) -> None:
        if section is Section.TOKENS:
            self._write_tokens(rows[0][1])
            return
        if section is Section.LIMITS:
            self._engine.put_rows(tuple(_limit_rows(rows)))
            return
        family, prefix = _LOCATIONS[section]
        batch = [(family, prefix + key, value) for key, value in rows]
        if section in (Section.JOBS, Section.ARCHIVE):
            batch += _index_rows(rows)
        self._engine.put_rows(tuple(batch))

    def finish(self, seen_us: int) -> None:
        self._engine.save_clock(seen_us)
        self._engine.reopen()  # flushes the WAL to SST files
        report = self._engine.fsck(False)
        if not report.is_clean:
            findings = ", ".join(kind.value for kind in report.found)
            raise CorruptionError(f"{self.name}: the copy fails fsck ({findings}); run telha copy with --restart")
        self._engine.close()
        self._staging.publish()

    def close(self) -> None:
        self._resources.close()

    def _write_tokens(self, document: bytes) -> None:
        temporary = self._tokens.with_name(f"{TOKENS_NAME}.new")
        with path_errors(self.name):
            temporary.touch(0o600)
            temporary.write_bytes(document)
            sync(str(temporary))
            temporary.rename(self._tokens)


def _number_starts(starts: Iterator[Row]) -> Iterator[Row]:
    """Replace the random nonces, which PostgreSQL does not store."""
    for prefix, rows in groupby(starts, lambda row: row[0][:-NONCE_BYTES]):
        for number, value in enumerate(sorted(value for _, value in rows), 1):
            yield prefix + number.to_bytes(NONCE_BYTES), value


def _limit_rows(limits: list[Row]) -> Iterator[tuple[Family, bytes, bytes]]:
    for name, value in limits:
        if (spec := limit_rows.unpack_limit(name, value)) is None:
            raise CorruptionError(f"limit {name!r} of the source is malformed; run telha fsck --repair on it")
        yield Family.DEFAULT, limit_rows.LIMIT_PREFIX + name, limit_rows.encode_limit(spec)
        if budget := limit_rows.encode_budget(spec):
            yield Family.DEFAULT, limit_rows.BUDGET_PREFIX + name, budget


def _index_rows(jobs: list[Row]) -> Iterator[tuple[Family, bytes, bytes]]:
    for key, value in jobs:
        scope, state, priority, created_at, job_id = decode_key(key)
        yield Family.IDS, job_id, scope + priority.to_bytes(1) + created_at.to_bytes(8)
        if state <= JobState.LEASED and (expires_at := JobRecord(key, value).expires_at) is not None:
            yield Family.EXPIRIES, expires_at.to_bytes(8) + job_id, b""


@contextmanager
def path_errors(path: str) -> Iterator[None]:
    """Convert an OSError to a JobError that names `path`."""
    try:
        yield
    except OSError as error:
        raise path_error(path, error.errno) from error


class StagingDirectory:
    """Creates or reuses the subdirectory in which a copy is built, and excludes other copies until it is closed.

    It is inside the target, which may be a mount point. Opening rejects a directory that contains it, and earlier
    releases reject the target too, because its lock file arrives last.
    """

    def __init__(self, target: str, restart: bool) -> None:
        self._target = target
        self.path = os.path.join(target, COPY_NAME)
        if not os.path.lexists(self.path):
            prepare_directory(target, create=True)
        with path_errors(target):
            self._descriptor = os.open(target, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
            try:
                self._prepare(restart)
            except BaseException:
                self.close()
                raise

    def publish(self) -> None:
        """Move the closed store into the target, which makes it a queue."""
        with path_errors(self._target):
            _move([name for name in os.listdir(self.path) if name != LOCK_NAME], self.path, self._target)
            _move([LOCK_NAME], self.path, self._target)
            os.rmdir(self.path)
            sync(self._target)

    def close(self) -> None:
        """Release the lock."""
        os.close(self._descriptor)

    def _prepare(self, restart: bool) -> None:
        try:
            fcntl.flock(self._descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise TooBusy(f"{self._target}: another telha copy is writing here; wait for it or stop it") from None
        names = set(os.listdir(self._target)) - IGNORED_NAMES
        if COPY_NAME not in names:
            if names:
                raise InvalidPath(f"{self._target}: already holds a queue; copy to a new or empty directory")
            os.mkdir(self.path, DIRECTORY_MODE)
        # Undo an interrupted `publish`.
        _move(names & {LOCK_NAME}, self._target, self.path)
        _move(filter(_STORE_FILE.fullmatch, names), self._target, self.path)
        if restart:
            for name in os.listdir(self.path):
                os.unlink(os.path.join(self.path, name))


def _move(names: Iterable[str], source: str, destination: str) -> None:
    for name in names:
        os.rename(os.path.join(source, name), os.path.join(destination, name))
    sync(destination)
    sync(source)
