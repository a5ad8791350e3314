"""A workload that runs out of disk space or file descriptors. Its output format is that of workload.py.

It writes until a write fails, checks its reads, restores the resource, and then reopens the queue and continues.
"""

from __future__ import annotations

import os
import resource
import sys
from collections.abc import Callable
from contextlib import suppress

import telha_queue.bulk
import telha_queue.data
import telha_queue.transaction  # noqa: F401  # a lazy import would fail once descriptors run out
from telha_queue import Queue, QueueConfig
from telha_queue.errors import JobError
from tests.rocks.kill_worker import SCOPES, emit
from tests.torture.crash.workload import Worker, observing

MAX_JOBS = 12_000
SMALL_LOAD_BYTES = 2 * 2**20
"""The amount to write when the jobs must not fill the disk. It has to fit in both the WAL and SST files."""
STEPS_AFTER_RESTORE = 30
CHUNK = bytes(64 * 1024)


class Workload:
    def __init__(self, path: str, config: QueueConfig, payload_bytes: int, seed: str) -> None:
        self.path = path
        self.config = config
        self.payload = os.urandom(payload_bytes)
        self.seed = seed
        self._small_load_jobs = min(400, SMALL_LOAD_BYTES // (payload_bytes + 1500))

    def run(self, phase: str, exhaust: Callable[[], None], restore: Callable[[], None]) -> None:
        """Call `exhaust` in the given phase ("open", "work" or "close"), and `restore` before the last session."""
        if phase == "open":
            self._session("first", jobs=self._small_load_jobs)
            exhaust()
        at_work, at_close = (exhaust if phase == name else None for name in ("work", "close"))
        self._session("exhausted", jobs=MAX_JOBS, exhaust=at_work, before_close=at_close, restore=restore)
        restore()
        self._session("restored", jobs=0)

    def _session(
        self,
        name: str,
        jobs: int,
        exhaust: Callable[[], None] | None = None,
        before_close: Callable[[], None] | None = None,
        restore: Callable[[], None] | None = None,
    ) -> None:
        try:
            emit("opening", name)
            queue = Queue.open(self.path, self.config)
            emit("open", name)
            with observing(queue, self.seed) as observer:
                worker = Worker(queue, name, f"{self.seed}.{name}", observer)
                if exhaust is not None:
                    exhaust()
                if before_close is not None:
                    jobs = self._small_load_jobs
                self._write(worker, jobs)
            worker.check_reads()
            if before_close is not None:
                before_close()
            elif restore is not None:
                restore()  # before closing, as the manual recommends
            if jobs == 0:
                worker.steps(STEPS_AFTER_RESTORE)
            queue.close()
            emit("closed", name)
        except JobError as error:
            emit("failed", name, type(error).__name__, str(error).replace("\n", " "))
        except BaseException as error:  # noqa: BLE001  # report every exception to the parent
            emit("violation", "untyped", repr(error).replace("\n", " "))

    def _write(self, worker: Worker, jobs: int) -> None:
        for n in range(jobs):
            if worker.call("enqueue", SCOPES[n % 3], f"{self.seed}:{worker.name}:{n}", self.payload) is None:
                worker.call("enqueue", SCOPES[0], f"{self.seed}:{worker.name}:again", self.payload)
                return
            if n % 4 == 0:
                worker.work_once()
        emit("never", "failed", worker.name)


def disk(
    path: str, ballast: str, phase: str, free_bytes: str, payload_bytes: str, memtable_bytes: str, mode: str
) -> None:
    """Run the workload, filling the disk with a ballast file until `free_bytes` remain."""
    config = QueueConfig(durability=mode, memtable_bytes=int(memtable_bytes), backoff_base_secs=0)

    def exhaust() -> None:
        usage = os.statvfs(os.path.dirname(ballast))
        size = max(0, usage.f_bavail * usage.f_frsize - int(free_bytes))
        with suppress(OSError), open(ballast, "wb") as file:  # the queue's own writes may fill the disk first
            for _ in range(size // len(CHUNK)):
                file.write(CHUNK)
            file.write(CHUNK[: size % len(CHUNK)])

    def restore() -> None:
        if os.path.exists(ballast):
            os.unlink(ballast)

    Workload(path, config, int(payload_bytes), "d").run(phase, exhaust, restore)
    emit("done")


def descriptors(path: str, phase: str, spare: str, payload_bytes: str, mode: str) -> None:
    """Run the workload, lowering RLIMIT_NOFILE to `spare` above the highest open descriptor."""
    config = QueueConfig(durability=mode, memtable_bytes=64 * 1024, backoff_base_secs=0)
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)

    def exhaust() -> None:
        limit = max(map(int, os.listdir("/proc/self/fd"))) + 1 + int(spare)
        resource.setrlimit(resource.RLIMIT_NOFILE, (limit, hard))

    def restore() -> None:
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(4096, hard), hard))

    Workload(path, config, int(payload_bytes), "f").run(phase, exhaust, restore)
    emit("done")


if __name__ == "__main__":
    if sys.argv[1] == "disk":
        disk(*sys.argv[2:])
    else:
        descriptors(*sys.argv[2:])
