"""Own a queue while other processes load it, and print a sample of the owner's resources as JSON every ten seconds."""

from __future__ import annotations

import argparse
import contextlib
import ctypes
import json
import os
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from bench.conditions import describe_run
from bench.load import memory_bytes, pause
from bench.peers.protocol import expect
from bench.peers.server import running
from bench.report import ROOT
from telha_queue import Queue, QueueConfig
from telha_queue.shared.owner import take_over
from telha_queue.shared.service import Service

FAMILIES = ("default", "jobs", "ids", "idempotency", "payloads", "results", "expiries", "data", "unique", "links")
SAMPLE_SECS, PERIODS = 10, 6


class Mallinfo(ctypes.Structure):
    """glibc's `mallinfo2`."""

    _fields_ = tuple((name, ctypes.c_size_t) for name in ("a", "b", "c", "d", "mapped", "e", "f", "used", "g", "h"))


def sample(queue: Queue, path: Path) -> Counter[str]:
    """Measure this process and its queue directory."""
    store, values = queue._engine, Counter[str]()
    heap = ctypes.CFUNCTYPE(Mallinfo)(("mallinfo2", ctypes.CDLL(None)))()
    values["memory: RssAnon, MB"] = memory_bytes("RssAnon") / 1e6
    values["memory: block cache, MB"] = store.read_property(0, b"rocksdb.block-cache-usage") / 1e6
    values["memory: Python blocks"] = sys.getallocatedblocks()
    values["threads"] = len(list(Path("/proc/self/task").iterdir()))
    for index, family in enumerate(FAMILIES):
        values["memory: memtables, MB"] += store.read_property(index, b"rocksdb.size-all-mem-tables") / 1e6
        after = b""
        while rows := store.scan_rows(index, b"", after, 100, 1 << 16):
            values[f"rows: {family}"] += len(rows)
            after = rows[-1][0]
    buffers = values["memory: memtables, MB"] + values["memory: block cache, MB"]
    values["memory: other malloc, MB"] = (heap.used + heap.mapped) / 1e6 - buffers
    for link in Path("/proc/self/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            values.update(["descriptors", f"descriptors: {'sockets' if link.is_socket() else _type(link.readlink())}"])
    for file in path.iterdir():
        with contextlib.suppress(FileNotFoundError):  # deleted by a flush or compaction
            values.update(dict.fromkeys(["disk, MB", f"disk: {_type(file)}, MB"], file.stat().st_size / 1e6))
            if _type(file) == "SST":
                with file.open("rb") as stream:
                    stream.seek(max(file.stat().st_size - 4096, 0))
                    properties = stream.read()  # includes "rocksdb.column.family.name", without its shared prefix
                values.update(f"SST files: {name}" for name in FAMILIES if f"name{name}".encode() in properties)
    return values


def _type(file: Path) -> str:
    return {".sst": "SST", ".log": "WAL"}.get(file.suffix, "other")


def run(folder: Path, secs: int, rate: float, config: QueueConfig) -> Iterator[Counter[str]]:
    """Serve a worker and a producer, and yield the samples."""
    path, log, module = folder / "queue", folder / "producer.log", "bench.soak.application"
    modules = os.environ.get("PYTHONPATH", ROOT)  # --python may have set it, to hide the checkout's package
    python = ["env", f"PYTHONPATH={modules}", f"BENCH_QUEUE={path}", sys.executable, "-m"]
    with take_over(path, config) as queue, contextlib.ExitStack() as stack:
        service = Service(queue, os.fspath(path))
        service.open()
        stack.callback(service.close, SAMPLE_SECS)
        queue.start_reaper()
        worker = [*python, "telha_queue.cli", "worker", f"{module}:app"]
        stack.enter_context(running(worker, lambda: True, folder / "worker.log"))
        producer = stack.enter_context(running([*python, module, str(rate)], lambda: log.stat().st_size > 0, log))
        started = time.monotonic()
        for due_secs in range(SAMPLE_SECS, secs + 1, SAMPLE_SECS):
            pause(started + due_secs - time.monotonic())
            last_line = log.read_text().splitlines()[-1]
            expect(producer.poll() is None, f"the producer failed: {last_line}")
            yield sample(queue, path) + Counter({"total rounds": int(last_line), "total CPU, s": time.process_time()})


def main() -> None:
    """Print the samples to stderr, then a table of each period's peaks."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--minutes", type=int, default=60)
    parser.add_argument("--rate", type=float, default=10, help="rounds per second")
    parser.add_argument("--config", type=json.loads, default={}, help="settings of the queue, as a JSON object")
    arguments = parser.parse_args()
    config = QueueConfig(**{"purge_after_secs": 60} | arguments.config)
    secs, peaks = 60 * arguments.minutes, [Counter[str]() for _ in range(PERIODS)]
    with tempfile.TemporaryDirectory() as folder:
        for number, values in enumerate(run(Path(folder), secs, arguments.rate, config)):
            print(json.dumps(values), file=sys.stderr)
            peaks[number * SAMPLE_SECS * PERIODS // secs] |= values
    ends = (f"{arguments.minutes * (period + 1) / PERIODS:.3g} |" for period in range(PERIODS))
    print("| Peak in the period that ends at minute |", *ends, "\n|---|" + "---|" * PERIODS)
    for name in sorted(set().union(*peaks)):
        print(f"| {name} |", *(f"{round(period[name], 1):,} |" for period in peaks))
    print(f"\n{describe_run(f'{arguments.rate:g} rounds/s')}.")


if __name__ == "__main__":
    main()
