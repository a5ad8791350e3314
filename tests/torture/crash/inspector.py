"""Opens possibly corrupt queues in a child process, which may crash, and reports their contents.

The child reads one JSON request per line from stdin and writes one JSON reply per line.
"""

from __future__ import annotations

import json
import sys
import threading
from pathlib import Path
from types import TracebackType
from typing import Any, NamedTuple
from uuid import UUID

from telha_queue import JobRecord, Queue, QueueConfig, Scope
from telha_queue.errors import JobError, JobNotFound
from tests.torture import children

PAGE_JOBS = 1000
TIMEOUT_SECS = 60


class Inspection(NamedTuple):
    """The contents of a queue directory."""

    jobs: dict[bytes, JobRecord]
    """The jobs that `list` returns, by id."""
    error: str = ""
    """The name of the exception from opening or reading, or "died" or "hung" if the child did not reply."""
    reported: int = 0
    """The number of expected jobs that are not listed and for which `find` reports corruption."""
    missing: int = 0
    """The number of expected jobs that are silently missing: `find` raises JobNotFound."""
    inconsistencies: tuple[str, ...] = ()
    """Mismatches between counts, index rows and payloads, or a failure to process a new job."""
    text: str = ""


class Inspector:
    """The parent's handle on the child. If the child dies, the next request starts a new one."""

    def __init__(self, folder: Path) -> None:
        self._errors = folder / "inspector-errors"
        self._context: Any = None
        self._child: Any = None

    def __enter__(self) -> Inspector:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._stop()

    def inspect(self, path: Path, expected: Path | None = None) -> Inspection:
        """Open and read a queue. `expected` is a file with one job id per line."""
        if self._child is None:
            self._context = children.start("crash.inspector", [], self._errors)
            self._child = self._context.__enter__()
        hung = threading.Event()

        def on_timeout() -> None:
            hung.set()
            self._child.kill()

        alarm = threading.Timer(TIMEOUT_SECS, on_timeout)
        alarm.start()
        self._child.stdin.write(f"{json.dumps([str(path), str(expected or '')])}\n")
        self._child.stdin.flush()
        line = self._child.stdout.readline()
        alarm.cancel()
        if not line:
            self._stop()
            return Inspection(
                {}, "hung" if hung.is_set() else "died", text=self._errors.read_text(errors="replace")[-2000:]
            )
        reply = json.loads(line)
        jobs = [JobRecord(bytes.fromhex(key), bytes.fromhex(value)) for key, value in reply.pop("jobs")]
        return Inspection(
            {job.job_id.bytes: job for job in jobs}, **{**reply, "inconsistencies": tuple(reply["inconsistencies"])}
        )

    def _stop(self) -> None:
        if self._child is not None:
            self._context.__exit__(None, None, None)
        self._child = None


def read_queue(path: str, expected: str) -> dict[str, Any]:
    """In the child, return the fields of an `Inspection`."""
    reply: dict[str, Any] = {"jobs": [], "error": "", "reported": 0, "missing": 0, "inconsistencies": [], "text": ""}
    try:
        # A new configuration gets a new block cache. Cached blocks would hide corruption.
        with Queue.open(path, QueueConfig(durability="os", memtable_bytes=64 * 1024)) as queue:
            jobs = _list_jobs(queue)
            reply["jobs"] = [(job.key.hex(), job.value.hex()) for job in jobs]
            _find_missing(queue, {job.job_id for job in jobs}, expected, reply)
            _check_consistency(queue, jobs, reply["inconsistencies"])
            _check_usable(queue, reply["inconsistencies"])
    except JobError as error:
        reply["error"], reply["text"] = type(error).__name__, str(error)[:500]
    except BaseException as error:  # noqa: BLE001  # the parent treats any other exception as a failure
        reply["error"], reply["text"] = f"untyped {type(error).__name__}", str(error)[:500]
    return reply


def _list_jobs(queue: Queue) -> list[JobRecord]:
    found: list[JobRecord] = []
    while page := queue.list(limit=PAGE_JOBS, after=found[-1] if found else None):
        found += page
    return found


def _find_missing(queue: Queue, listed_ids: set[UUID], expected: str, reply: dict[str, Any]) -> None:
    for line in Path(expected).read_text().split() if expected else ():
        job_id = UUID(line)
        if job_id in listed_ids:
            continue
        try:
            queue.find(job_id)
        except JobNotFound:
            reply["missing"] += 1
        except JobError:
            reply["reported"] += 1
        else:
            reply["inconsistencies"].append(f"job {job_id} is found by id but not listed")


def _check_consistency(queue: Queue, jobs: list[JobRecord], inconsistencies: list[str]) -> None:
    total = sum(queue.counts().values())
    if total != len(jobs):
        inconsistencies.append(f"{total} jobs are counted and {len(jobs)} listed")
    created = [job.created_at for job in jobs]
    if len(set(created)) != len(created):
        inconsistencies.append("two jobs have the same created_at")
    for job in jobs:
        try:
            consistent = queue.find(job.job_id) == job and len(job.payload) == job.payload_bytes
        except JobNotFound:
            consistent = False
        if not consistent:
            inconsistencies.append(f"job {job.job_id}: its index or payload row does not match")
            continue
        if job.idempotency_key is not None:
            repeat = queue.enqueue(job.scope, job.kind, job.payload, idempotency_key=job.idempotency_key)
            if repeat != job:
                inconsistencies.append(f"job {job.job_id}: its idempotency key maps to a different job")


def _check_usable(queue: Queue, inconsistencies: list[str]) -> None:
    scope = Scope.named("inspector")
    job = queue.enqueue(scope, "new")
    lease = queue.lease_next(scope, worker_id="inspector")
    if lease is None or lease.job_id != job.job_id or queue.complete(lease).lease_generation != 1:
        inconsistencies.append("a new job cannot be enqueued, leased and completed")


def main() -> None:
    for line in sys.stdin:
        sys.stdout.write(f"{json.dumps(read_queue(*json.loads(line)))}\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
