"""The comparison of a default App with other task queues."""

from __future__ import annotations

from statistics import median

from bench.batching import DELAYS, DRAIN, SERVER_CPU, SINGLE
from bench.published import Data
from bench.render import text

OURS = (f"{text.SUBJECT}, `def`", f"{text.SUBJECT}, `async def`")
GRAPHILE = "Graphile Worker"
COLUMNS = (*OURS, "fastest other measured")


def summary(results: Data) -> list[str]:
    tables: dict[str, list[list[str]]] = {}
    for label in results["figures"]:
        unit = "microseconds" if label.endswith(DELAYS) else "tasks per second"
        tables.setdefault(unit, []).append([label, *against_fastest(results, label)])
    drains, singles = (medians(results, f"small, `sync`: {figure}") for figure in (DRAIN, SINGLE))
    every_queue = ([name, f"{rate:,}", f"{singles[name]:,}"] for name, rate in drains.items())
    ours, theirs = (results["interpreters"][side] for side in ("ours", "peers"))
    count = max((len(each) for systems in results["figures"].values() for each in systems.values()), default=0)
    return [
        text.table(["small tasks per second, `sync`", DRAIN, SINGLE], *every_queue),
        *(text.table([unit, *COLUMNS], *rows) for unit, rows in tables.items()),
        *text.failures(results),
        f"Measured at {text.conditions(results['run'])}. Rounds: {count}. On a calibration loop, that interpreter is "
        f"{theirs['secs'] / ours['secs']:.2f} times as fast as the other queues' Python {theirs['version']}.",
    ]


def memory(results: Data) -> list[str]:
    growth = results["memory_bytes"]
    rows = [[f"{size} payloads", *(f"{each / 2**20:.1f} MiB" for each in growth[size].values())] for size in growth]
    return [
        text.table(["growth of a worker's peak memory", *growth["small"]], *rows),
        f"Measured at {text.conditions(results['run'])}.",
    ]


def graphile(results: Data) -> list[str]:
    if not (part := results.get("graphile")):
        return ["No results have been published."]
    names = (*OURS, GRAPHILE)
    server_us = medians(part, SERVER_CPU)
    rates = ["drained per second", *(cell.removesuffix(f" ({GRAPHILE})") for cell in against_fastest(part, DRAIN))]
    costs = [
        "PostgreSQL's CPU time per task",
        *(f"{server_us[name]} µs" if name in server_us else "" for name in names),
    ]
    return [
        text.table(["small tasks", *names], rates, costs),
        f"Measured at {text.conditions(part['run'])}.",
    ]


def against_fastest(results: Data, label: str) -> list[str]:
    """Return a row's cells for COLUMNS. A ratio above 1 favors telha-queue."""
    figures = medians(results, label)
    peer = next((name for name in figures if name not in OURS), None)

    def cell(figure: int) -> str:
        if not peer:
            return f"{figure:,}"
        return text.compared(figure, figures[peer] / figure if label.endswith(DELAYS) else figure / figures[peer])

    ours = [cell(figures[name]) if name in figures else "" for name in OURS]
    return [*ours, f"{figures[peer]:,} ({peer})" if peer else ""]


def medians(results: Data, label: str) -> dict[str, int]:
    """Return each system's figure in a row, starting with the fastest."""
    figures = {name: round(median(each)) for name, each in results["figures"][label].items()}
    return dict(sorted(figures.items(), key=lambda item: item[1], reverse=not label.endswith(DELAYS)))
