"""Compile and run baseline.cc, linked against the same RocksDB library as the queue."""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import sys
import sysconfig
import tempfile
from functools import cache
from pathlib import Path
from typing import Any

from telha_queue.engines.rocks import build_info

ROOT = Path(__file__).resolve().parent.parent
SOURCE = ROOT / "bench" / "baseline.cc"
FLAGS = ["-std=c++20", "-O2", "-g0", "-Wall", "-Wextra", "-Wconversion", "-Werror", "-pthread", f"-I{ROOT / 'ext'}"]


def executable() -> Path:
    """Return the path of the baseline executable, compiling it first if it is missing or stale."""
    mode = str(build_info()["rocksdb_mode"])
    library = Path(_rocksdb_prefix()).name if mode == "bundled" else mode
    target = ROOT / "build" / "bench" / f"baseline-{library}"
    sources = [SOURCE, *(ROOT / "ext").rglob("*.hpp"), *(ROOT / "scripts").glob("*rocksdb*")]
    if target.exists() and target.stat().st_mtime > max(path.stat().st_mtime for path in sources):
        return target
    target.parent.mkdir(parents=True, exist_ok=True)
    compiler = shlex.split(os.environ.get("CXX") or sysconfig.get_config_var("CXX") or "c++")
    temporary = target.with_suffix(f".{os.getpid()}")
    subprocess.run([*compiler, *FLAGS, *_include_flags(mode), "-o", temporary, SOURCE, *_link_flags(mode)], check=True)
    temporary.rename(target)
    return target


@cache
def _rocksdb_prefix() -> str:
    if prefix := os.environ.get("TELHA_BUNDLED_PREFIX"):
        return prefix
    result = subprocess.run(
        ["scripts/build-rocksdb.sh", "--where"], cwd=ROOT, text=True, stdout=subprocess.PIPE, check=False
    )
    if result.returncode != 0:
        sys.exit('bench: the bundled RocksDB is not built; run "make rocksdb"')
    return result.stdout.strip()


def _include_flags(mode: str) -> list[str]:
    return ["-isystem", f"{_rocksdb_prefix()}/include"] if mode == "bundled" else []


def _link_flags(mode: str) -> list[str]:
    if mode != "bundled":
        return ["-lrocksdb"]
    return [f"{_rocksdb_prefix()}/lib/librocksdb.a", "-Wl,--gc-sections", "-llz4", "-lzstd", "-ldl"]


def run(
    path: Path, jobs: int, sizes: tuple[int, int, int], *, batch: int = 1, threads: int = 1, durability: str = "os",
    order: str = "phases", backlog: int = 0,
) -> dict[str, dict[str, float]]:  # fmt: skip
    """Run the baseline in `path`, which must not exist. Return wall-clock and CPU seconds per phase."""
    arguments = [path, jobs, batch, threads, durability, order, *sizes, backlog]
    return _invoke("run", *arguments)


def wall_secs(folder: Path, jobs: int, sizes: tuple[int, int, int], **plan: Any) -> float:
    """Call `run` on a temporary store in `folder` and return the total duration of its phases."""
    with tempfile.TemporaryDirectory(dir=folder) as path:
        result = run(Path(path) / "baseline", jobs, sizes, **plan)
    return sum(phase["wall_s"] for name, phase in result.items() if name != "rocksdb")


def trial(
    path: Path, jobs: int, sizes: tuple[int, int, int], *, batch: int, database: str, family: str
) -> dict[str, float]:
    """Run the baseline with RocksDB option overrides. Return `wall_s`, `seek_us` and `disk_bytes`."""
    return _invoke("trial", path, jobs, batch, database, family, *sizes)


def rows(path: Path) -> dict[str, Any]:
    """Return a closed store's write count and, per column family, its rows as [state, key size, value size]."""
    return _invoke("rows", path)


def _invoke(*arguments: object) -> dict[str, Any]:
    command = [str(executable()), *map(str, arguments)]
    output = subprocess.run(command, text=True, stdout=subprocess.PIPE, check=True).stdout
    result: dict[str, Any] = json.loads(output)
    return result
