"""The conditions of a run, in the one line that every results file records."""

from __future__ import annotations

import os
import platform
import subprocess
from pathlib import Path
from statistics import median

from bench.headlines import BUSY, PAGE, README, RESULTS, ROOT
from bench.load import pause

BUSY_CORES = 0.25
SAMPLES, SAMPLE_SECS = 9, 0.25
OUTPUTS = (RESULTS, PAGE, README, ROOT / "bench" / "counts.json")


def describe_run(versions: str) -> str:
    """Describe the commit, the measured software and the machine. Call it once the benchmark's processes have ended."""
    return f"commit {commit(ROOT)}, {versions}, {describe_machine()}"


def describe_machine() -> str:
    """Describe the hardware, the system and its other load. Blocks for about two seconds."""
    cpuinfo = Path("/proc/cpuinfo").read_text()
    model = next((line.split(":")[1].strip() for line in cpuinfo.splitlines() if line.startswith("model name")), "?")
    cores = other_load()
    return (
        f"{os.cpu_count()} x {model}, Linux {platform.release()}, Python {platform.python_version()}, "
        f"other load {cores:.2f} cores{f' ({BUSY})' if cores > BUSY_CORES else ''}"
    )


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
