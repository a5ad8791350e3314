"""Write the results to docs/reference/performance.md and its plot. Text outside the markers is preserved."""

from __future__ import annotations

import json
import os
import platform
import subprocess
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape

from bench.load import Measurement

ROOT = Path(__file__).resolve().parent.parent
PAGE = ROOT / "docs" / "reference" / "performance.md"
PLOT = ROOT / "docs" / "images" / "performance.svg"
CACHE_FILE = ROOT / "build" / "bench" / "measurements.json"
"""The latest results of each benchmark, so that a partial run keeps the other rows of the table."""
BEGIN, END = "<!-- written by make bench: begin -->", "<!-- written by make bench: end -->"
TITLE = "# Performance\n\n"
METHOD = """\
## Method

`make bench` generates the table and the plot; `make bench ARGS="--only lifecycle,threads"` reruns selected benchmarks.
Timings depend on the machine, so most results are ratios between two workloads that alternate in the same run. A
result is the median ratio of 7 rounds, or the ratio of total times where rare slow calls matter. A life-cycle round
has 100,000 jobs. Durability is `os` unless stated otherwise.

- **The baseline** (`bench/baseline.cc`) is a C++ program that issues the writes of enqueue, lease and complete directly
  to RocksDB, with the same column families, options, keys and record sizes, and one write batch per call. It prepares
  its data in advance and reads nothing. `tests/bench/test_baseline.py` checks that its rows match the queue's. The
  queue is called from Python, with 300-byte records.
- **In phases** enqueues all jobs, then leases all, then completes all. **Interleaved** finishes each job or batch
  before starting the next. The **CPU time ratio** counts only the calling thread, excluding time lost to other
  processes.
- **Lease behind** puts jobs that cannot be leased at a higher priority than the ready ones. *Drained* jobs were
  completed by the same `Queue`; *completed* jobs were completed before the store was reopened. Timing starts once
  RocksDB's background threads are idle.
- **Wake-up** is compared with passing a value between threads through `threading.Condition`.
- **Server clients** are concurrent processes on the server's machine, each running interleaved batches. They are
  compared with one thread that processes the same number of jobs on an embedded queue.
"""


def describe_machine() -> str:
    """Describe the hardware, software versions and load average."""
    cpuinfo = Path("/proc/cpuinfo").read_text()
    model = next((line.split(":")[1].strip() for line in cpuinfo.splitlines() if line.startswith("model name")), "?")
    return (
        f"{os.cpu_count()} x {model}, Linux {platform.release()}, Python {platform.python_version()}, "
        f"load {os.getloadavg()[1]:.1f}"
    )


def format_line(result: Measurement) -> str:
    """Format one measurement for the terminal."""
    status = "meets" if result.passes else "MISSES"
    detail = f"  [{result.detail}]" if result.detail else ""
    return f"{result.label}: {_value(result)} {status} {_target(result)}{detail}"


def write(new_results: dict[str, list[Measurement]], order: list[str], rocksdb: str) -> None:
    """Merge new results into the cache, then regenerate the page and the plot from the cache."""
    cache = json.loads(CACHE_FILE.read_text()) if CACHE_FILE.exists() else {}
    for name, results in new_results.items():
        cache[name] = {
            "measurements": [result._asdict() for result in results],
            "run": f"commit {_commit()}, RocksDB {rocksdb} bundled, {describe_machine()}",
        }
    CACHE_FILE.parent.mkdir(parents=True, exist_ok=True)
    CACHE_FILE.write_text(json.dumps(cache, indent=1))
    rows = {name: cache[name] for name in order if name in cache}
    results = [Measurement(**fields) for row in rows.values() for fields in row["measurements"]]
    text = PAGE.read_text() if PAGE.exists() else f"{TITLE}{BEGIN}\n{END}\n"
    before, _, rest = text.partition(BEGIN)
    PAGE.write_text(f"{before}{BEGIN}\n\n{_section(rows)}\n{END}{rest.partition(END)[2]}")
    PLOT.write_text(_plot(results))


def _section(rows: dict[str, dict[str, Any]]) -> str:
    lines = [
        "![Each result relative to its target](../images/performance.svg)",
        "",
        "| Benchmark | Result | Target | Status | Details |",
        "|---|---|---|---|---|",
    ]
    runs: dict[str, list[str]] = {}
    for name, row in rows.items():
        runs.setdefault(row["run"], []).append(name)
        for fields in row["measurements"]:
            result = Measurement(**fields)
            status = "met" if result.passes else "**missed**"
            cells = (result.label, _value(result), _target(result), status, result.detail)
            lines.append(f"| {' | '.join(cells)} |")
    lines += ["", *(f"- {', '.join(names)}: {run}" for run, names in runs.items()), "", METHOD]
    return "\n".join(lines)


def _value(result: Measurement) -> str:
    number = f"{result.value:,.0f}" if result.value >= 100 else f"{result.value:.2f}"
    return f"{number} {result.unit}"


def _target(result: Measurement) -> str:
    return f"{'at least' if result.at_least else 'at most'} {result.target:g}"


def _commit() -> str:
    """Return the current commit, followed by "+" if there are uncommitted changes."""
    process = subprocess.run(
        ["git", "--no-optional-locks", "describe", "--always", "--dirty=+"],
        cwd=ROOT,
        text=True,
        capture_output=True,
        check=False,
    )
    return process.stdout.strip() or "unknown"


def _plot(results: list[Measurement]) -> str:
    """Return an SVG bar chart, scaled so that a bar that ends left of the dashed line meets its target."""
    width, left, row, top, scale = 900, 430, 22, 40, 200
    height = top + row * len(results) + 10
    target_x = left + scale
    out = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" font-family="sans-serif" '
        'font-size="12">',
        f'<rect width="{width}" height="{height}" fill="white"/>',
        f'<text x="{target_x}" y="16" text-anchor="middle">target</text>',
        f'<text x="{left}" y="30" fill="#555">better</text>',
        f'<text x="{width - 10}" y="30" fill="#555" text-anchor="end">worse</text>',
    ]
    for i, result in enumerate(results):
        share = result.target / result.value if result.at_least else result.value / result.target
        length = min(share * scale, width - left - 80)
        y = top + i * row
        colour = "#2a7f4f" if result.passes else "#b3372f"
        out += [
            f'<text x="{left - 8}" y="{y + 13}" text-anchor="end">{escape(result.label)}</text>',
            f'<rect x="{left}" y="{y + 3}" width="{length:.1f}" height="{row - 8}" fill="{colour}"/>',
            f'<text x="{left + max(length, scale) + 6:.1f}" y="{y + 13}">{_value(result)}</text>',
        ]
    out.append(
        f'<line x1="{target_x}" x2="{target_x}" y1="20" y2="{height - 6}" stroke="black" stroke-dasharray="3 3"/></svg>'
    )
    return "\n".join(out) + "\n"
