"""Shared benchmark utilities: temporary queues, test data and timing."""

from __future__ import annotations

import argparse
import contextlib
import gc
import tempfile
import threading
import time
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from itertools import accumulate
from pathlib import Path
from statistics import median
from typing import NamedTuple

from telha_queue import JobRecord, JobSpec, Queue, QueueConfig, Scope

SCOPE = Scope.named("bench")
KIND = "embed"
WORKER = "worker-1"
BATCH = 50
FILL_BATCH = 1000
RECORD_BYTES = 300
"""Mean size of a record over enqueue, lease and complete."""


class Measurement(NamedTuple):
    """A measured value. Only one that guards a claim, such as flat cost or bounded memory, has a bound."""

    label: str
    value: float
    bound: float | None = None
    at_least: bool = False
    """Whether the bound is a lower one."""
    unit: str = "x"
    detail: str = ""
    peer: str = ""
    """The other queue, if the value is a ratio to one."""
    rates: Sequence[int] = ()
    """Jobs per second of the queue and of its reference. A comparison of delays has `delays_ms` instead."""
    delays_ms: Sequence[float] = ()

    @property
    def passes(self) -> bool:
        """False if the value is outside its bound."""
        if self.bound is None:
            return True
        return self.value >= self.bound if self.at_least else self.value <= self.bound


class Options(NamedTuple):
    """Options that apply to every benchmark."""

    quick: bool
    folder: Path
    sustained_secs: int = 600

    def size(self, full: int, quick: int) -> int:
        """Return the workload size for this run."""
        return quick if self.quick else full


def parse_with_folder(parser: argparse.ArgumentParser, folder_help: str) -> argparse.Namespace:
    """Add --folder and parse the command line. Exits unless the folder exists."""
    parser.add_argument("--folder", type=Path, default=tempfile.gettempdir(), help=folder_help)
    arguments = parser.parse_args()
    if not arguments.folder.is_dir():
        parser.error(f"--folder {arguments.folder} is not a directory; create it first")
    return arguments


@contextlib.contextmanager
def open_shared(path: Path | str, durability: str, **settings: float) -> Iterator[Queue]:
    """Yield a shared queue. As the first client, it gives its settings to the owner, and so to the other clients."""
    with Queue.open(path, QueueConfig(durability=durability, **settings), shared=True) as queue:
        yield queue
    Queue.open(path).close()  # stops the idle owner before its directory is deleted


@contextlib.contextmanager
def temporary_queue(options: Options, durability: str = "os") -> Iterator[Queue]:
    """Yield an empty queue on the disk being measured, and delete it on exit."""
    with (
        tempfile.TemporaryDirectory(dir=options.folder) as path,
        Queue.open(Path(path) / "queue", QueueConfig(durability=durability)) as queue,
    ):
        gc.collect()  # do not charge this benchmark for the previous one's garbage
        yield queue


def fill(queue: Queue, n: int, kind: str = KIND, payload: bytes = b"", **fields: object) -> None:
    """Enqueue n jobs in large batches."""
    specs = [JobSpec(kind, payload, **fields)] * FILL_BATCH  # type: ignore[arg-type]
    for remaining in range(n, 0, -FILL_BATCH):
        queue.enqueue_many(SCOPE, specs[:remaining])


def drain(queue: Queue, n: int) -> None:
    """Lease and complete n jobs in large batches."""
    for remaining in range(n, 0, -FILL_BATCH):
        queue.complete_many(queue.lease_many(SCOPE, min(remaining, FILL_BATCH), worker_id=WORKER))


def record_sizes(options: Options, payload: bytes) -> tuple[int, int, int]:
    """Return the record size in bytes after enqueue, lease and complete for a job with this payload."""
    with temporary_queue(options) as queue:
        enqueued = queue.enqueue(SCOPE, KIND, payload)
        leased = lease(queue)
        return len(enqueued.value), len(leased.value), len(queue.complete(leased).value)


def payload_for_records(options: Options) -> tuple[bytes, tuple[int, int, int]]:
    """Return a payload that gives a mean record size of RECORD_BYTES, and the resulting record sizes."""
    payload = random_bytes(RECORD_BYTES // 2)
    for _ in range(3):  # header size depends on payload size, so iterate; this converges in two steps
        sizes = record_sizes(options, payload)
        payload = random_bytes(len(payload) + RECORD_BYTES - round(sum(sizes) / 3))
    return payload, record_sizes(options, payload)


def random_bytes(size_bytes: int) -> bytes:
    """Return deterministic, incompressible bytes."""
    state, out = 1, bytearray()
    while len(out) < size_bytes:
        state = (state * 6364136223846793005 + 1442695040888963407) % 2**64
        out += state.to_bytes(8, "big")[:4]
    return bytes(out[:size_bytes])


def pause(secs: float) -> None:
    threading.Event().wait(secs)


def wait_until_idle(cpu_secs: Callable[[], float] = time.process_time) -> None:
    """Wait up to a minute for a process's background threads to go idle, so they do not skew the next timing."""
    idle = 0
    for _ in range(600):
        before = cpu_secs()
        pause(0.1)
        idle = idle + 1 if cpu_secs() - before < 0.005 else 0
        if idle == 3:
            return


def time_call(call: Callable[[], object]) -> float:
    """Return the wall-clock duration of one call in seconds."""
    started = time.perf_counter()
    call()
    return time.perf_counter() - started


def time_workload(workload: contextlib.AbstractContextManager[Callable[[], object]]) -> float:
    """Return the duration in seconds of the call that a workload yields, without its setup and cleanup."""
    with workload as call:
        return time_call(call)


def latency(label: str, histogram: Counter[float]) -> Measurement:
    """Summarize durations in seconds as nearest-rank percentiles."""
    durations = sorted(histogram)
    ranks = list(accumulate(histogram[secs] for secs in durations))
    p50, p99, p999 = (durations[bisect_left(ranks, ranks[-1] * per_mille / 1000)] for per_mille in (500, 990, 999))
    detail = f"p99 {format_secs(p99)}, p99.9 {format_secs(p999)}, max {format_secs(durations[-1])}"
    return Measurement(label, p50 * 1e6, unit="us (p50)", detail=f"{detail}; {ranks[-1]:,} samples")


def memory_bytes(field: str) -> int:
    """Return this process's current ("VmRSS") or peak ("VmHWM") resident memory."""
    status = Path("/proc/self/status").read_text()
    return 1024 * next(int(line.split()[1]) for line in status.splitlines() if line.startswith(f"{field}:"))


def lease(queue: Queue, kinds: str | None = None) -> JobRecord:
    """Lease one job, asserting that one is ready."""
    job = queue.lease_next(SCOPE, kinds, worker_id=WORKER)
    assert job is not None
    return job


class PairedTimings(NamedTuple):
    """Timings of a subject and a reference call, taken alternately so that system noise affects both equally."""

    subject: list[float]
    base: list[float]

    @classmethod
    def measure(
        cls, subject: Callable[[], object], base: Callable[[], object], rounds: int, limit_secs: float
    ) -> PairedTimings:
        """Time both calls for up to `rounds` rounds. The time limit applies only after the first three."""
        pair = cls([], [])
        deadline = time.monotonic() + limit_secs
        for i in range(rounds):
            if i >= 3 and time.monotonic() > deadline:
                break
            pair.base.append(time_call(base))
            pair.subject.append(time_call(subject))
        return pair

    @property
    def ratio(self) -> float:
        """The ratio of total times, which includes rare slow calls."""
        return sum(self.subject) / sum(self.base)

    def throughput(self, label: str, jobs: int, unit: str) -> Measurement:
        """Return the subject's rate relative to the reference's, as the median over rounds of `jobs` jobs."""
        ratio = median(base / subject for subject, base in zip(self.subject, self.base, strict=True))
        rates = [round(jobs / median(secs)) for secs in (self.subject, self.base)]
        return Measurement(label, ratio, unit=unit, rates=rates)


def advantage(label: str, peer: str, ours: list[float], theirs: list[float], *, is_delay: bool = False) -> Measurement:
    """Return the ratio of the median rates, or delays in seconds. A ratio above 1 favors telha-queue."""
    ratios = [their / our if is_delay else our / their for our, their in zip(ours, theirs, strict=True)]
    detail = f"rounds {min(ratios):.2f} to {max(ratios):.2f}" if len(ratios) > 1 else ""
    ratio = median(ours) / median(theirs)
    result = Measurement(label, 1 / ratio if is_delay else ratio, detail=detail, peer=peer)
    if is_delay:
        return result._replace(delays_ms=[round(1000 * median(secs), 2) for secs in (ours, theirs)])
    return result._replace(rates=[round(median(rates)) for rates in (ours, theirs)])


def format_secs(secs: float) -> str:
    """Format a duration in us, ms or s, depending on its size."""
    return f"{secs * 1e6:,.1f} us" if secs < 1e-3 else f"{secs * 1e3:,.1f} ms" if secs < 1 else f"{secs:,.2f} s"
