"""The comparisons of `Queue` with other queues, embedded and from many processes."""

from __future__ import annotations

from bench.published import Data, unpack
from bench.render import measurements, text
from bench.render.text import SUBJECT


def embedded_totals(results: Data) -> list[str]:
    def cell(ratios: Data) -> str:
        slower = text.SLOWER if ratios["total"][0] < 1 else ""
        return "{} ({} to {})".format(*map(_ratio, ratios["total"])) + slower

    rows = [
        [name, *(cell(ratios[load]) if load in ratios else "" for load in results["workloads"])]
        for name, ratios in results["ratios"].items()
    ]
    return [text.table(["times as fast as", *results["workloads"]], *rows)]


def embedded_details(results: Data) -> list[str]:
    loads, queues = results["workloads"], results["queues"]
    phases = [
        [name, *(" / ".join(map(_ratio, ratios[load]["phases"])) if load in ratios else "" for load in loads)]
        for name, ratios in results["ratios"].items()
    ]
    columns = {"version": "Version", "access": "Access", "sync": "`sync`", "os": "`os`", "batching": "Batching"}
    settings = [[name, *(queue[key] for key in columns)] for name, queue in queues.items()]
    return [
        text.table(["Enqueue / lease + complete", *loads], *phases),
        *_conditions(results),
        "## Settings",
        text.table(["Queue", *columns.values()], *settings),
        "## Differences in behaviour",
        *(f"**{name}**: {queue['caveats']}." for name, queue in queues.items()),
    ]


def process_rates(results: Data) -> list[str]:
    rates = results["rates"]

    def cell(name: str, load: str) -> str:
        best = max((rates[peer][load] for peer in rates if not peer.startswith(SUBJECT)), default=0)
        return f"{rates[name][load]:,}" + (text.SLOWER if name.startswith(SUBJECT) and rates[name][load] < best else "")

    rows = [[name, *(cell(name, load) for load in results["workloads"])] for name in rates]
    return [text.table(["jobs per second", *results["workloads"]], *rows)]


def process_details(results: Data) -> list[str]:
    rows = [
        [load, name, each["peer"], "{:.2f} ({:.2f} to {:.2f})".format(*ratios)]
        for load, each in results["ratios"].items()
        for name, ratios in each["subjects"].items()
    ]
    return [
        text.table(["Workload", "Queue", "Fastest peer", "Ratio"], *rows),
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
