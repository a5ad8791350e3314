"""Print measurements, check their bounds and publish them."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterable

from bench import published
from bench.load import Measurement
from bench.published import ROOT, Data
from bench.render import pages, text

FOLDER = ROOT / "build" / "bench"


def collect(name: str, measure: Callable[[], Iterable[Measurement]]) -> list[Measurement]:
    """Run a part of a benchmark, and print each measurement as it arrives."""
    started, results = time.perf_counter(), []
    for result in measure():
        print(format_line(result), flush=True)
        results.append(result)
    print(f"    {name}: {time.perf_counter() - started:.0f} s", file=sys.stderr, flush=True)
    return results


def format_line(result: Measurement) -> str:
    """Format one measurement for the terminal."""
    peer = f", vs {result.peer}" if result.peer else ""
    notes = "".join(f"  [{note}]" for note in (text.bound(result), text.details(result)) if note)
    return f"{result.label}{peer}: {text.value(result)}{notes}"


def conclude(name: str, parts: dict[str, list[Measurement]], run: Data, *, publishes: bool, quick: bool) -> int:
    """End a run, and return its exit code."""
    print(text.conditions(run))
    if publishes:
        publish(name, {part: published.pack(results, run) for part, results in parts.items()})
    return check_bounds([result for results in parts.values() for result in results], quick=quick)


def check_bounds(results: list[Measurement], *, quick: bool) -> int:
    """Return the exit code: 1 if a result is outside its bound, which a quick run is too short to show."""
    return 0 if quick or all(result.passes for result in results) else 1


def publish(name: str, parts: Data) -> None:
    """Replace these parts of a benchmark's results, keep its others, and render every page."""
    published.write(name, published.read(name) | parts)
    pages.update()
