"""The `damage` harness: flips a bit in, truncates or deletes one file of a closed or crashed queue, then opens it.

The queue must be intact or report the corruption, either as a whole or row by row. Silently missing or altered jobs,
inconsistent rows, crashes and hangs are failures.

One store has the outdated sync mark that a power cut leaves. Its WAL gets a flipped bit, or a zeroed header or sector,
anywhere before the last write, which could not be told from a torn one.
"""

from __future__ import annotations

import shutil
from collections import Counter
from pathlib import Path
from random import Random
from uuid import UUID

from telha_queue import JobRecord, JobSpec, Queue, QueueConfig, Scope
from tests.torture import children
from tests.torture.crash.disk_model import SECTOR_BYTES
from tests.torture.crash.inspector import Inspection, Inspector
from tests.torture.crash.live_copy import copy_live_directory
from tests.torture.crash.wal_records import HEADER_BYTES, batch_offsets
from tests.torture.harness import Harness, Request, Result, total

EXPECTED_ERRORS = ("CorruptionError", "CorruptRecord", "UnsupportedVersion", "StorageError", "InvalidPath")
METHODS = ("flip", "cut", "delete")
WEIGHTS = (12, 6, 1)
JOBS = 240
STORES = ("log", "tables", "both", "crashed", "stale")
"""Where the jobs are stored: in the WAL, in SST files, half in each, or in the WAL of a `sync` queue after a crash or a
power cut."""


def run(request: Request) -> Result:
    share = -(-request.cycles // len(STORES))  # rounded up
    with Inspector(request.folder) as inspector:
        return total(_Sweep(request, kind, inspector).run(share) for kind in STORES)


class _Sweep:
    """Corrupts copies of one store, each at a different location."""

    def __init__(self, request: Request, kind: str, inspector: Inspector) -> None:
        self._request = request
        self._kind = kind
        self._rng = request.rng(kind)
        self._store = request.folder / kind
        self._image = request.folder / "image"
        self._before = request.folder / "before"
        self._ids = request.folder / f"{kind}.ids"
        self._inspector = inspector
        self._jobs = {job.job_id.bytes: job for job in _create_store(self._store, kind)}
        self._ids.write_text("".join(f"{UUID(bytes=job_id)}\n" for job_id in self._jobs))

    def run(self, count: int) -> Result:
        files = sorted(path.name for path in self._store.glob("*.log" if self._kind == "stale" else "*"))
        results = []
        for number in range(count):
            rng = self._request.rng(self._kind, number)
            results.append(self._check_image(files[number % len(files)], rng))
        return total(results)

    def _check_image(self, name: str, rng: Random) -> Result:
        shutil.copytree(self._store, self._image)
        label = (_corrupt_before_last_write if self._kind == "stale" else _corrupt)(self._image / name, rng)
        if self._request.keep is not None:
            children.remove(self._before)
            shutil.copytree(self._image, self._before)
        inspection = self._inspector.inspect(self._image, self._ids)
        children.remove(self._image)
        category, failures = self._classify(inspection)
        if failures and self._request.keep is not None:
            shutil.move(self._before, self._request.keep / f"{self._kind} {label}")
        return Result(
            1,
            lost=inspection.missing,
            aborts=inspection.error == "died",
            hangs=inspection.error == "hung",
            counters=Counter({category: 1}),
            failures=tuple(f"store {self._kind}, {label}: {text}" for text in failures),
        )

    def _classify(self, inspection: Inspection) -> tuple[str, list[str]]:
        """Return the category of the outcome and its failures."""
        if inspection.error in EXPECTED_ERRORS:
            return f"rejected with {inspection.error}", []
        if inspection.error:
            return inspection.error, [f"{inspection.error}: {inspection.text}"]
        changed = [job for job_id, job in inspection.jobs.items() if self._jobs.get(job_id) != job]
        if changed and inspection.missing == 0 and not all(self._is_earlier(job) for job in changed):
            return "changed", [f"{len(changed)} jobs were altered, such as {changed[0]!r}"]
        if inspection.missing or changed:
            text = f"silent loss: {inspection.missing} of {len(self._jobs)} jobs missing, {len(changed)} rolled back"
            return "silent_loss", [text, *inspection.inconsistencies[:1]]
        if inspection.reported:
            return "rows reported", []
        if inspection.inconsistencies:
            return "silent_inconsistency", list(inspection.inconsistencies[:3])
        return "intact", []

    def _is_earlier(self, job: JobRecord) -> bool:
        """Whether the record is an earlier version of the job, without its newest transitions."""
        original = self._jobs.get(job.job_id.bytes)
        return original is not None and original.events[: len(job.events)] == job.events


def _corrupt(path: Path, rng: Random) -> str:
    """Corrupt a file and return a description of the change."""
    data = bytearray(path.read_bytes())
    method = rng.choices(METHODS, WEIGHTS)[0] if data else "delete"
    if method == "delete":
        path.unlink()
        return f"{path.name} deleted"
    offset = rng.randrange(len(data))
    if method == "cut":
        path.write_bytes(data[:offset])
        return f"{path.name} truncated to {offset} of {len(data)} bytes"
    return _flip(path, data, offset, rng)


def _corrupt_before_last_write(wal: Path, rng: Random) -> str:
    """Corrupt a write, often one of the last, and return a description of the change."""
    data = bytearray(wal.read_bytes())
    *earlier, last = batch_offsets(data)
    offset = rng.choice(earlier[-rng.choice((4, len(earlier))) :])
    size = rng.choice((0, HEADER_BYTES, SECTOR_BYTES))
    if size == 0:
        return _flip(wal, data, offset + rng.randrange(HEADER_BYTES), rng)
    end = min(offset + size, last)
    data[offset:end] = bytes(end - offset)
    wal.write_bytes(data)
    return f"{wal.name} bytes {offset} to {end} zeroed"


def _flip(path: Path, data: bytearray, offset: int, rng: Random) -> str:
    bit = rng.randrange(8)
    data[offset] ^= 1 << bit
    path.write_bytes(data)
    return f"{path.name} bit {bit} of byte {offset} flipped"


def _create_store(path: Path, kind: str) -> list[JobRecord]:
    """Create a store with jobs in every state. Small memtables put them in SST files, large ones in the WAL."""
    buffers = {"tables": [64 << 10] * 2, "both": [64 << 10, 64 << 20]}.get(kind, [64 << 20])
    is_crashed = kind in ("crashed", "stale")
    source = path.with_suffix(".live") if is_crashed else path
    scope = Scope.named("acme")
    for session, memtable_bytes in enumerate(buffers):
        config = QueueConfig(durability="sync" if is_crashed else "os", memtable_bytes=memtable_bytes, max_attempts=1)
        with Queue.open(source, config) as queue:
            for n in range(0, JOBS // len(buffers), 10):
                payload = b"p" * (6000 if n % 40 == 0 else 300)
                keys = [f"key {session} {n} {i}" if i % 2 else None for i in range(10)]
                queue.enqueue_many(scope, [JobSpec("x", payload, idempotency_key=key) for key in keys])
                leases = queue.lease_many(scope, 6, worker_id="w")
                queue.complete_many(leases[:3])
                queue.fail(leases[3], "broken")
                queue.checkpoint(leases[4], b"half way")
                if n == 0:
                    early_mark = (source / "telha.mark").read_bytes()
            jobs = [*queue.list(limit=1000)]  # reopening to list them would flush the WAL
            if is_crashed:
                copy_live_directory(source, path)
    if kind == "stale":
        (path / "telha.mark").write_bytes(early_mark)
    return jobs


HARNESS = Harness(
    name="damage",
    description="Corrupts, truncates or deletes a file",
    unit="images",
    ci=200,
    nightly=5000,
    run=run,
)
