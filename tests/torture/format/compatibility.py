"""The `format` harness: backward and forward compatibility of the on-disk format.

A copy of each store in golden/ must match its JSON file byte for byte and remain usable. Then each job's row is
rewritten in turn as a future release might write it.
"""

from __future__ import annotations

import hashlib
import json
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from telha_queue import JobRecord, JobState, Queue
from telha_queue.errors import JobError, UnsupportedVersion
from telha_queue.model.record import RecordFields
from telha_queue.testing import START_US, ManualClock
from tests.rocks.programs import LDB
from tests.torture.format.make_golden import CONFIG, GOLDEN
from tests.torture.harness import Harness, Request, Result

LDB_TIMEOUT_SECS = 60
FUTURE_BYTES = b"of a later release"
CI_ROW_STRIDE = 3
"""CI rewrites every third row, starting at an offset chosen by the seed. Longer runs rewrite every row."""
LAST_ATTEMPT = 2**32 - 2


class Store:
    """A copy of a golden store, with raw row access through RocksDB's `ldb` tool."""

    def __init__(self, name: str, folder: Path) -> None:
        self.path = folder / "store"
        self.expected: dict[str, Any] = json.loads((GOLDEN / f"{name}.json").read_text())
        shutil.copytree(GOLDEN / name, self.path)

    def open(self, at_us: int = START_US) -> Queue:
        return Queue.open(self.path, CONFIG, ManualClock(at_us))

    def put(self, key: bytes, value: bytes) -> None:
        assert "OK" in self._ldb("put", f"0x{key.hex()}", f"0x{value.hex()}")

    def row(self, key: bytes) -> bytes:
        return bytes.fromhex(self._ldb("get", f"0x{key.hex()}").strip().removeprefix("0x"))

    def _ldb(self, *args: str) -> str:
        command = [LDB, "--ignore_unknown_options", f"--db={self.path}", "--column_family=jobs", "--hex", *args]
        return subprocess.run(command, capture_output=True, text=True, check=True, timeout=LDB_TIMEOUT_SECS).stdout


def check_contents(store: Store) -> list[str]:
    """Every row, payload, scope and count matches what the writing release recorded."""
    failures = []
    with store.open() as queue:
        jobs = queue.list(limit=1000)
        rows = [[job.key.hex(), job.value.hex(), hashlib.sha256(job.payload).hexdigest()] for job in jobs]
        if rows != store.expected["rows"]:
            failures.append(f"{sum(a != b for a, b in zip(rows, store.expected['rows'], strict=False))} rows differ")
        if [[scope.key.hex(), scope.name] for scope in queue.scopes()] != store.expected["scopes"]:
            failures.append(f"the scopes are {queue.scopes()}")
        if {state.name: count for state, count in queue.counts().items()} != store.expected["counts"]:
            failures.append(f"the counts are {queue.counts()}")
        failures += [f"{job.job_id} is not found" for job in jobs if queue.find(job.job_id) != job]
    return failures


def check_usable(store: Store) -> list[str]:
    """Idempotency keys and leases are still valid, and every job can be completed."""
    failures = []
    with store.open() as queue:
        for job in queue.list(limit=1000):
            if job.idempotency_key is not None:
                repeat = queue.enqueue(job.scope, job.kind, job.payload, idempotency_key=job.idempotency_key)
                failures += [] if repeat.job_id == job.job_id else [f"{job.idempotency_key} maps to a different job"]
            if job.state == JobState.LEASED:
                queue.complete(queue.extend(job))
            if job.state == JobState.DEAD:
                queue.retry(job.scope, job.job_id)
        total = sum(queue.counts().values())
    with store.open(START_US + 10**12) as queue:
        waiting = sorted(queue.list(state=JobState.PENDING, limit=1000), key=lambda job: (job.priority, job.created_at))
        leases = queue.lease_many(None, 1000, worker_id="w")
        if [job.job_id for job in leases] != [job.job_id for job in waiting]:
            failures.append("jobs were leased in the wrong order")
        failures += [str(done) for done in queue.complete_many(leases) if isinstance(done, JobError)]
        if queue.counts()[JobState.COMPLETED] != total or total != len(store.expected["rows"]):
            failures.append(f"expected all {total} jobs to be completed, got {queue.counts()}")
    return failures


def check_future_version(store: Store, job: JobRecord) -> list[str]:
    """A row of a future version raises UnsupportedVersion, is skipped by scans and is never modified."""
    value = bytes([job.value[0] + 1]) + job.value[1:] + FUTURE_BYTES
    store.put(job.key, value)
    failures = []
    with store.open(START_US + 10**12) as queue:
        for name, call in _calls_on(queue, job).items():
            try:
                call()
                failures.append(f"{name} accepted a row of a future version")
            except UnsupportedVersion:
                pass
        others = queue.list(limit=1000)
        if len(others) != len(store.expected["rows"]) - 1 or any(each.job_id == job.job_id for each in others):
            failures.append(f"list returned {len(others)} jobs, expected exactly the other rows")
        queue.reap_expired()
        leased = queue.lease_many(None, 1000, worker_id="w")
        if any(each.job_id == job.job_id for each in leased) or len(leased) < 10:
            failures.append(f"leased {len(leased)} jobs, expected at least 10 and not the future row")
        queue.complete_many(leased)
    if store.row(job.key) != value:
        failures.append("the row of a future version was modified")
    return [f"{failure} ({job.state})" for failure in failures]


def check_unknown_field(store: Store, job: JobRecord) -> list[str]:
    """An unknown field appended by a future release survives every rewrite of the row."""
    unset = [RecordFields._field_defaults.get(name) for name in RecordFields._fields[:-1]]
    store.put(job.key, _edit_fields(job.value, lambda fields: fields.extend([*unset[len(fields) :], FUTURE_BYTES])))
    with store.open(START_US + 10**12) as queue:
        queue.reap_expired()
    with store.open(START_US + 2 * 10**12) as queue:
        if queue.find(job.job_id).state == JobState.DEAD:
            queue.retry(job.scope, job.job_id)
        for lease in queue.lease_many(None, 1000, worker_id="w"):
            queue.complete(queue.checkpoint(lease, b"here"))
        after = queue.find(job.job_id)
    failures = [] if after.state == JobState.COMPLETED else [f"a job with an unknown field ended as {after.state}"]
    return failures + ([] if _fields(after.value)[-1] == FUTURE_BYTES else ["an unknown field was dropped"])


def check_counter_limits(store: Store, job: JobRecord) -> list[str]:
    """Attempts and generation do not overflow. Only editing a stored row can bring them near their limits."""

    def set_near_limits(fields: list[Any]) -> None:
        fields[6], fields[7], fields[12], fields[19] = LAST_ATTEMPT, 2**64 - 2, 2**32 - 1, 0

    if job.state != JobState.PENDING:
        return []
    store.put(job.key, _edit_fields(job.value, set_near_limits))
    with store.open(START_US + 10**12) as queue:
        lease = next(each for each in queue.lease_many(None, 1000, worker_id="w") if each.job_id == job.job_id)
        dead = queue.fail(lease, "error")
        if (dead.state, dead.attempts, dead.lease_generation) != (JobState.DEAD, 2**32 - 1, 2**64 - 1):
            return [f"the last attempt left {dead!r}, attempts {dead.attempts}"]
        retried = queue.retry(job.scope, job.job_id)
        repeat = queue.lease_many(None, 1000, worker_id="w")
    if retried.attempts != 0 or any(each.job_id == job.job_id for each in repeat):
        return ["the generation overflowed, or retry did not reset the attempts"]
    return []


def _calls_on(queue: Queue, job: JobRecord) -> dict[str, Callable[[], object]]:
    calls: dict[str, Callable[[], object]] = {
        "get": lambda: queue.get(job.scope, job.job_id),
        "find": lambda: queue.find(job.job_id),
        "retry": lambda: queue.retry(job.scope, job.job_id),
        "extend_any": lambda: queue.extend_any(job.job_id, "w", 1),
    }
    if job.state == JobState.LEASED:
        calls |= {"complete": lambda: queue.complete(job), "fail": lambda: queue.fail(job, "error")}
    return calls


def _fields(value: bytes) -> list[Any]:
    import msgpack  # type: ignore[import-untyped]

    fields: list[Any] = msgpack.unpackb(value[1:])
    return fields


def _edit_fields(value: bytes, change: Callable[[list[Any]], object]) -> bytes:
    import msgpack

    fields = _fields(value)
    change(fields)
    return value[:1] + bytes(msgpack.packb(fields))


ROW_CHECKS = (check_future_version, check_unknown_field, check_counter_limits)


def run(request: Request) -> Result:
    done, failures, counters = 0, [], {"stores": 0}
    for golden in sorted(GOLDEN.glob("*.json")):
        counters["stores"] += 1
        rows = len(json.loads(golden.read_text())["rows"])
        cases: list[tuple[Callable[..., list[str]], int | None]] = [(check_contents, None), (check_usable, None)]
        first, step = (request.seed % CI_ROW_STRIDE, CI_ROW_STRIDE) if request.scale == "ci" else (0, 1)
        changes = [(change, n) for change in ROW_CHECKS for n in range(first, rows, step)]
        for case, number in cases + changes:
            with TemporaryDirectory(dir=request.folder) as folder:
                store = Store(golden.stem, Path(folder))
                found = case(store) if number is None else case(store, _job(store, number))
            failures += [f"{golden.stem}, {case.__name__} {number}: {failure}" for failure in found]
            done += 1
    return Result(done, counters=counters, failures=tuple(failures))


def _job(store: Store, number: int) -> JobRecord:
    with store.open() as queue:
        return queue.list(limit=1000)[number]


HARNESS = Harness(
    name="format",
    description="Reads old stores and future-version rows",
    unit="cases",
    ci=29,
    nightly=83,
    run=run,
)
