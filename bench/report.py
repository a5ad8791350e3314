"""Write the results to bench/results/embedded.md and its plot. Text outside the markers is preserved."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

from bench import chart, headlines
from bench.conditions import describe_run
from bench.load import Measurement

ROOT = Path(__file__).resolve().parent.parent
PAGE = headlines.RESULTS / "embedded.md"
PLOT = PAGE.with_suffix(".svg")
FOLDER = ROOT / "build" / "bench"
RESULTS = PAGE.with_suffix(".json")
"""The published results. They are committed with the page, so that a partial run keeps the other rows."""
BEGIN, END = "<!-- written by make bench: begin -->", "<!-- written by make bench: end -->"


def conclude(results: list[Measurement], versions: str) -> tuple[str, int]:
    """Return a run's summary line, and its exit code: 1 if a target is missed, otherwise 0."""
    met = [result.passes for result in results if result.target is not None]
    return f"{sum(met)} of {len(met)} targets met; {describe_run(versions)}.", 0 if all(met) else 1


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


def _plot(results: list[Measurement]) -> str:
    """Return a chart in which a bar that ends left of the dashed line meets its target."""
    bars = []
    for result in results:
        share = result.target / result.value if result.at_least else result.value / result.target
        colour = chart.BLUE if result.passes else chart.RED
        bars.append(chart.Bar(result.label, min(max(share, 0), 2), _value(result), colour))
    return chart.draw("Each result relative to its target", {"Shorter is better; the target is dashed": bars}, mark=1)
