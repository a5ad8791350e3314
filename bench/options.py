"""Measure alternative RocksDB options and print a table.

Each trial alternates runs of the baseline with and without one option override and reports the ratios.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from pathlib import Path
from statistics import median
from typing import NamedTuple

from bench import baseline
from bench.conditions import ROCKSDB, describe_run
from bench.load import Options, parse_with_folder, payload_for_records
from telha_queue.engines.rocks import build_info

JOBS = {1: 40_000, 50: 200_000}
HEADER = """# RocksDB options

The queue sets its RocksDB options in `ext/storage/database.hpp`. Each row below changes one option and runs the
baseline (`bench/baseline.cc`, durability `os`). Values are ratios to the unchanged
options in the same run.

- **One at a time** and **batches of 50** are throughput: 0.90 is 10% slower.
- **Seek** is the time of the first seek into the pending key range after all its rows are deleted. Without the
  in-memory ready window, every lease would pay this cost. Lower is better.
- **Disk** is the size of the jobs' SST files after the run. Lower is better.

| Change | Compared with | One at a time | Batches of 50 | Seek | Disk | Notes |
|---|---|---|---|---|---|---|
"""


class Trial(NamedTuple):
    """A table row. `database` and `family` are RocksDB option strings for the database and the jobs column family."""

    option: str
    compared_with: str
    note: str
    database: str = ""
    family: str = ""


HINT = "memtable_insert_with_hint_prefix_extractor"
TRIALS = (
    Trial("none", "none", "shows run-to-run noise"),
    Trial("no insert hint", "34-byte prefix", "rows of one priority are inserted in order", family=f"{HINT}=nullptr"),
    Trial("33-byte hint prefix", "34", "helps less with mixed priorities", family=f"{HINT}=rocksdb.FixedPrefix.33"),
    Trial("16 MiB memtable", "64 MiB", "set `memtable_bytes` on small machines", family="write_buffer_size=16777216"),
    Trial("256 MiB memtable", "64 MiB", "uses four times the memory", family="write_buffer_size=268435456"),
    Trial(
        "universal compaction",
        "leveled",
        "leveled bounds read and space amplification",
        family="compaction_style=kCompactionStyleUniversal",
    ),
    Trial("compaction at 4 files", "8", "compactions use more CPU", family="level0_file_num_compaction_trigger=4"),
    Trial("early tombstone compaction", "off", "ready windows already skip tombstones", family="deletions"),
    Trial(
        "no compression",
        "LZ4",
        "LZ4 does not slow writes; these payloads are random",
        family="compression=kNoCompression",
    ),
    Trial("ZSTD", "LZ4", "compactions use more CPU", family="compression=kZSTD"),
    Trial("1 background job", "2", "flushes wait for compactions", database="max_background_jobs=1"),
    Trial("4 background jobs", "2", "needs spare cores", database="max_background_jobs=4"),
    Trial("64 MiB WAL limit", "256 MiB", "forces early memtable flushes", database="max_total_wal_size=67108864"),
    Trial("WAL writeback every MiB", "OS writeback", "smooths I/O bursts", database="wal_bytes_per_sync=1048576"),
    Trial("pipelined writes", "off", "writes are already serialized", database="enable_pipelined_write=true"),
    Trial("serial memtable writes", "concurrent", "same reason", database="allow_concurrent_memtable_write=false"),
    Trial("no writer spinning", "spinning", "same reason", database="enable_write_thread_adaptive_yield=false"),
)


def main() -> int:
    """Measure every trial and print its row."""
    parser = argparse.ArgumentParser(prog="python -m bench options", description=__doc__)
    parser.add_argument("--rounds", type=int, choices=range(1, 10), default=3, help="rounds per trial; default 3")
    arguments = parse_with_folder(parser, "directory for the stores, on the disk to measure")
    if build_info()["rocksdb_mode"] != "bundled":
        sys.exit('bench: option trials need the bundled RocksDB; run "make bench-options"')
    print(HEADER, end="")
    with tempfile.TemporaryDirectory(prefix="telha-options-", dir=arguments.folder) as folder:
        options = Options(quick=False, folder=Path(folder))
        sizes = payload_for_records(options)[1]
        for trial in TRIALS:
            single = _ratios(options, trial, 1, sizes, arguments.rounds)
            batch = _ratios(options, trial, 50, sizes, arguments.rounds)
            ratios = (single[0], batch[0], batch[1], batch[2])
            cells = " | ".join(f"{ratio:.2f}" for ratio in ratios)
            print(f"| {trial.option} | {trial.compared_with} | {cells} | {trial.note} |", flush=True)
    print(f"\nMedians of {arguments.rounds} rounds; {describe_run(ROCKSDB)}.")
    return 0


def _ratios(
    options: Options, trial: Trial, batch: int, sizes: tuple[int, int, int], repeats: int
) -> tuple[float, float, float]:
    """Return throughput, seek time and disk use relative to the unchanged baseline."""
    rounds = [
        (_run(options, Trial("", "", ""), batch, sizes), _run(options, trial, batch, sizes)) for _ in range(repeats)
    ]
    return (
        median(base["wall_s"] / changed["wall_s"] for base, changed in rounds),
        median(changed["seek_us"] / base["seek_us"] for base, changed in rounds),
        median(changed["disk_bytes"] / base["disk_bytes"] for base, changed in rounds),
    )


def _run(options: Options, trial: Trial, batch: int, sizes: tuple[int, int, int]) -> dict[str, float]:
    with tempfile.TemporaryDirectory(dir=options.folder) as path:
        return baseline.trial(
            Path(path) / "trial", JOBS[batch], sizes, batch=batch, database=trial.database, family=trial.family
        )


if __name__ == "__main__":
    sys.exit(main())
