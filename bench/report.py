"""Write the results to bench/results/embedded.md and its plot. Text outside the markers is preserved."""

from __future__ import annotations

import json
import os
import platform
import subprocess
import sys
from pathlib import Path
from typing import Any
from xml.sax.saxutils import escape

from bench import headlines
from bench.load import Measurement

ROOT = Path(__file__).resolve().parent.parent
PAGE = headlines.RESULTS / "embedded.md"
PLOT = PAGE.with_suffix(".svg")
FOLDER = ROOT / "build" / "bench"
RESULTS = PAGE.with_suffix(".json")
"""The published results. They are committed with the page, so that a partial run keeps the other rows."""
BEGIN, END = "<!-- written by make bench: begin -->", "<!-- written by make bench: end -->"


def describe_machine() -> str:
    """Describe the hardware, software versions and load average."""
    cpuinfo = Path("/proc/cpuinfo").read_text()
    model = next((line.split(":")[1].strip() for line in cpuinfo.splitlines() if line.startswith("model name")), "?")
    return (
        f"{os.cpu_count()} x {model}, Linux {platform.release()}, Python {platform.python_version()}, "
        f"load {os.getloadavg()[1]:.1f}"
    )


def conclude(results: list[Measurement], versions: str) -> tuple[str, int]:
    """Return a run's summary line, and its exit code: 1 if a target is missed, otherwise 0."""
    met = [result.passes for result in results if result.target is not None]
    return f"{sum(met)} of {len(met)} targets met; {describe_run(versions)}.", 0 if all(met) else 1


def describe_run(versions: str) -> str:
    """Describe the commit, the measured software and the machine."""
    return f"commit {_commit()}, {versions}, {describe_machine()}"


def format_line(result: Measurement) -> str:
    """Format one measurement for the terminal."""
    status = "" if result.target is None else f" {'meets' if result.passes else 'MISSES'} {_target(result)}"
    detail = f"  [{result.detail}]" if result.detail else ""
    return f"{result.label}: {_value(result)}{status}{detail}"


def read() -> dict[str, dict[str, Any]]:
    """Return the published results by benchmark name, or exit if they are unreadable."""
    try:
        return json.loads(RESULTS.read_text())
    except (OSError, ValueError) as error:
        sys.exit(f'bench: cannot read the published results in {RESULTS}: {error}; restore the file with "git restore"')


def write(new_results: dict[str, list[Measurement]], order: list[str], rocksdb: str) -> None:
    """Merge new results into the published ones, then regenerate the page and the plot."""
    published = read()
    run = describe_run(f"RocksDB {rocksdb} bundled")
    for name, results in new_results.items():
        published[name] = {"measurements": [result._asdict() for result in results], "run": run}
    rows = {name: published[name] for name in order if name in published}
    RESULTS.write_text(json.dumps(rows, indent=1) + "\n")
    results = [Measurement(**fields) for row in rows.values() for fields in row["measurements"]]
    PLOT.write_text(_plot([result for result in results if result.target is not None]))
    replace_section(PAGE, _section(rows, order, results))


def replace_section(page: Path, section: str) -> None:
    """Replace the text between the markers of a page, or append it if there are none."""
    before, _, rest = (page.read_text() if page.exists() else "# Performance\n\n").partition(BEGIN)
    headlines.save(page, f"{before}{BEGIN}\n\n{section}\n{END}{rest.partition(END)[2]}")


def table(results: list[Measurement]) -> list[str]:
    """Return the lines of a Markdown table of the results."""
    lines = ["| Benchmark | Result | Target | Status | Details |", "|---|---|---|---|---|"]
    for result in results:
        status = "" if result.target is None else "met" if result.passes else "**missed**"
        cells = (result.label, _value(result), _target(result), status, result.detail)
        lines.append(f"| {' | '.join(cells)} |")
    return lines


def _section(rows: dict[str, dict[str, Any]], order: list[str], results: list[Measurement]) -> str:
    lines = [f"![Each result relative to its target]({PLOT.name})", "", *table(results)]
    runs: dict[str, list[str]] = {}
    for name, row in rows.items():
        runs.setdefault(row["run"], []).append(name)
    lines += ["", *(f"- {', '.join(names)}: {run}" for run, names in runs.items())]
    if missing := [name for name in order if name not in rows]:
        lines.append(f"- {', '.join(missing)}: no published results")
    return "\n".join(lines) + "\n"


def _value(result: Measurement) -> str:
    number = f"{result.value:,.0f}" if result.value >= 100 else f"{result.value:.2f}"
    return f"{number} {result.unit}"


def _target(result: Measurement) -> str:
    if result.target is None:
        return "none"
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
