"""The cost of fleets of workers, and their reaction times."""

from __future__ import annotations

from statistics import median

from bench.published import Data
from bench.render import text

COSTS = {
    "rate": "jobs/s through the proxy",
    "cpu_us": "server CPU µs per job",
    "wal_bytes": "WAL bytes per empty task",
    "connections": "connections",
}
REACTIONS = {
    "rerun_secs": "a killed worker's job runs again",
    "busy_rerun_secs": "all jobs of a killed busy worker have run",
    "cancel_secs": "a cancellation reaches the handler",
}


def fleet(results: Data) -> list[str]:
    rows = [
        [load, str(each["workers"]), *(f"{each[load][key]:,.0f}" for key in COSTS)]
        for load in ("quiet", "backlog")
        for each in results["fleets"]
    ]
    round_trip_ms = median(each["round_trip_ms"] for each in results["fleets"])
    return [
        text.table(["load", "workers", *COSTS.values()], *rows),
        f"A round trip took {round_trip_ms:.1f} ms; {text.conditions(results['run'])}.",
    ]


def reaction(results: Data) -> list[str]:
    rows = []
    for key in next(iter(results["rounds"].values()))[0]:
        samples = ([each[key] for each in rounds] for rounds in results["rounds"].values())
        rows.append([REACTIONS[key], *(f"{median(secs):.2f} ({text.span(secs)})" for secs in samples)])
    return [
        text.table(["seconds until", *results["rounds"]], *rows),
        f"Median and range of {len(results['rounds']['directory'])} rounds; {text.conditions(results['run'])}.",
    ]
