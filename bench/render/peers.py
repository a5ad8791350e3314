"""The comparisons of `Queue` with other queues, embedded and from many processes."""

from __future__ import annotations

from bench.published import Data, unpack
from bench.render import measurements, text
from bench.render.text import SUBJECT


def embedded(results: Data) -> list[str]:
    def cell(ratios: Data) -> str:
        return "{} ({} to {})".format(*map(_ratio, ratios["total"])) + text.verdict(ratios["total"][0])

    loads, queues = results["workloads"], results["queues"]
    totals = [
        [name, *(cell(ratios[load]) if load in ratios else "" for load in loads)]
        for name, ratios in results["ratios"].items()
    ]
    phases = [
        [name, *(" / ".join(map(_ratio, ratios[load]["phases"])) if load in ratios else "" for load in loads)]
        for name, ratios in results["ratios"].items()
    ]
    columns = {"version": "Version", "access": "Access", "sync": "`sync`", "os": "`os`", "batching": "Batching"}
    settings = [[name, *(queue[key] for key in columns)] for name, queue in queues.items()]
    return [
        text.table(["Times as fast as", *loads], *totals),
        text.table(["Enqueue / lease + complete", *loads], *phases),
        *_conditions(results),
        "## Settings",
        text.table(["Queue", *columns.values()], *settings),
        "## Differences in behaviour",
        *(f"**{name}**: {queue['caveats']}." for name, queue in queues.items()),
    ]


def processes(results: Data) -> list[str]:
    rates = results["rates"]

    def cell(name: str, load: str) -> str:
        best = max((rates[peer][load] for peer in rates if not peer.startswith(SUBJECT)), default=0)
        rate = rates[name][load]
        return text.compared(rate, rate / best) if best and name.startswith(SUBJECT) else f"{rate:,}"

    rows = [[name, *(cell(name, load) for load in results["workloads"])] for name in rates]
    return [
        text.table(["Jobs per second", *results["workloads"]], *rows),
        text.table(["Queue", "Version"], *results["versions"].items()),
        "The background owner has these costs:",
        measurements.table(unpack(results)),
        *_conditions(results),
    ]


def _conditions(results: Data) -> list[str]:
    return [
        *(f"{name} was not measured: {reason}" for name, reason in results["omissions"].items()),
        f"Medians of {results['repeats']} rounds, in which a timed phase lasts up to {results['secs']:g} s. "
        f"Measured at {text.conditions(results['run'])}.",
    ]


def _ratio(value: float) -> str:
    """Round to about two significant digits, the precision of the measurement. Integer digits are all kept."""
    return f"{value:.0f}" if value >= 10 else f"{value:.1f}" if value >= 1 else f"{value:.2f}"
