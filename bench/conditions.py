"""The conditions of a run, which every results file records."""

from __future__ import annotations

import os
import platform
import subprocess
from pathlib import Path
from statistics import median

import telha_queue
from bench.load import pause
from bench.published import PAGE, README, RESULTS, ROOT, Data
from bench.render import text
from telha_queue import __version__, build_info

ROCKSDB = "RocksDB {rocksdb} {rocksdb_mode}".format_map(build_info()) if "rocksdb" in build_info() else "no RocksDB"
BUILD = "built in place" if Path(telha_queue.__file__).resolve().parents[1] == ROOT else "installed from a wheel"
SAMPLES, SAMPLE_SECS = 9, 0.25
OUTPUTS = (RESULTS, PAGE, README, ROOT / "bench" / "counts.json")


def describe_run(versions: str) -> str:
    """Return the conditions as one line."""
    return text.conditions(record_run(versions))


def record_run(versions: str) -> Data:
    """Return the commit, the software and the machine. Call it once the benchmark's processes have ended.

    Blocks for about two seconds.
    """
    cpuinfo = Path("/proc/cpuinfo").read_text()
    model = next((line.split(":")[1].strip() for line in cpuinfo.splitlines() if line.startswith("model name")), "?")
    return {
        "version": __version__,
        "commit": commit(ROOT),
        "software": f"{BUILD}, {versions}",
        "cores": os.cpu_count(),
        "cpu": model,
        "linux": platform.release(),
        "python": platform.python_version(),
        "other_load": round(other_load(), 2),
    }


def other_load() -> float:
    """Return the number of cores in use while this process waits.

    The load average would count the benchmark itself, and the one before it. The median ignores a short burst, such as
    the writeback of the benchmark's files.
    """
    samples = []
    for _ in range(SAMPLES):
        before = _cpu_secs()
        pause(SAMPLE_SECS)
        samples.append((_cpu_secs() - before) / SAMPLE_SECS)
    return median(samples)


def commit(checkout: Path) -> str:
    """Return the commit, followed by "+" if a tracked file has changed, other than those that benchmarks write."""

    def git(*arguments: str) -> str:
        command = ["git", "--no-optional-locks", *arguments]
        return subprocess.run(command, cwd=checkout, text=True, capture_output=True, check=False).stdout.strip()

    excluded = (f":!{path.relative_to(ROOT)}" for path in OUTPUTS)
    changes = git("status", "--porcelain", "--untracked-files=no", "--", *excluded)
    return (git("rev-parse", "--short=8", "HEAD") or "unknown") + ("+" if changes else "")


def _cpu_secs() -> float:
    """Return the user, nice and system time of all cores since boot."""
    return sum(map(int, Path("/proc/stat").read_text().split()[1:4])) / os.sysconf("SC_CLK_TCK")
