"""The comparison of a default App with batching queues, which is also the README's headline."""

from __future__ import annotations

from collections.abc import Mapping
from operator import truediv
from statistics import median

from bench.published import Data
from bench.render import chart, text
from bench.render.text import SUBJECT

HEADLINE = {
    "small tasks, directory": "small, `sync`: drain",
    "20 kB documents, directory": "document, `sync`: drain",
    "small tasks, PostgreSQL": "small, PostgreSQL: drain",
    "20 kB documents, PostgreSQL": "document, PostgreSQL: drain",
}


def headline(results: Data) -> list[str]:
    run = results["run"]
    return [
        "![Bar chart of the rates in the table below](bench/results/batching.svg)",
        _against_fastest({name: results["rates"][label] for name, label in HEADLINE.items()}, has_ratios=False),
        f"Measured on {run['cores']} cores of {run['cpu']}{f' ({text.BUSY})' if text.is_busy(run) else ''}.",
    ]


def headline_chart(results: Data) -> str:
    panels = {
        heading: [
            chart.Bar(name.replace("`", ""), rate, f"{rate:,}", chart.BLUE if name.startswith(SUBJECT) else chart.GREY)
            for name, rate in sorted(_medians(results["rates"][label]).items(), key=lambda item: -item[1])
        ]
        for heading, label in HEADLINE.items()
    }
    return chart.draw("Tasks per second, with fsync (each panel has its own scale)", panels)


def summary(results: Data) -> list[str]:
    memory = results["memory_bytes"]
    growths = [[f"{size} payloads", *(f"{each / 2**20:.1f} MiB" for each in memory[size].values())] for size in memory]
    ours, theirs = (results["interpreters"][side] for side in ("ours", "peers"))
    count = min(len(rates) for systems in results["rates"].values() for rates in systems.values())
    return [
        _against_fastest(results["rates"]),
        text.table(["growth of a worker's peak memory", *memory["small"]], *growths),
        f"Measured at {text.conditions(results['run'])}. Rounds: {count}. On a calibration loop, that interpreter is "
        f"{theirs['secs'] / ours['secs']:.2f} times as fast as the other queues' Python {theirs['version']}.",
    ]


def rounds(results: Data) -> list[str]:
    rows = [
        [label, name, " / ".join(f"{rate:,}" for rate in rates)]
        for label, systems in results["rates"].items()
        for name, rates in systems.items()
    ]
    return [text.table(["workload", "system", "tasks per second in each round"], *rows)]


def _against_fastest(workloads: Mapping[str, Mapping[str, list[int]]], *, has_ratios: bool = True) -> str:
    """Tabulate the rate of each of telha-queue's variants, with its median per-round ratio to the fastest peer."""
    rows = []
    for label, systems in workloads.items():
        rates = _medians(systems)
        ours = [name for name in systems if name.startswith(SUBJECT)]
        peer = max((name for name in systems if name not in ours), key=rates.__getitem__)
        cells = [
            f"{rates[name]:,}"
            + (f" ({median(map(truediv, systems[name], systems[peer])):.2f}x)" if has_ratios else "")
            + (text.SLOWER if rates[name] < rates[peer] else "")
            for name in ours
        ]
        rows.append([label, *cells, f"{rates[peer]:,} ({peer})"])
    return text.table(["tasks per second", *ours, "fastest other queue"], *rows)


def _medians(systems: Mapping[str, list[int]]) -> dict[str, int]:
    return {name: round(median(rates)) for name, rates in systems.items()}
