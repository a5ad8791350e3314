"""The sections of the performance page that summarize longer tables."""

from __future__ import annotations

from bench.published import read, select
from bench.render import text

SOURCES = ("tasks", "web", "peers", "embedded", "postgres", "workflows", "celery", "limits", "dashboard")


def conditions() -> list[str]:
    runs = [(name, part["run"]) for name in SOURCES for part in read(name).values()]
    setups = ["commit {commit} on {cores} cores of {cpu} with Python {python}".format_map(run) for _, run in runs]
    sentences = f"Unless stated otherwise, figures were measured on Linux, at {text.join(setups)}."
    if len(set(setups)) > 1:
        sentences += " The runs differ in commit or machine, so compare figures only within a row."
    if busy := [f"`bench/results/{name}.json`" for name, run in runs if text.is_busy(run)]:
        sentences += f" The machine was busy while measuring {text.join(busy)}, so those results are provisional."
    return [sentences]


def embedded() -> list[str]:
    labels = {
        "1 thread, single jobs": ["enqueue .* one at a time, sync", "enqueue .* one at a time, interleaved"],
        "1 thread, batches of 50": ["enqueue .* batches of 50, sync", "enqueue .* batches of 50, interleaved"],
        "8 threads, single jobs": ["8 threads .*, sync", "8 threads .*, os"],
    }
    rows = [[name, *(f"{select('embedded', label)[0].rates[0]:,}" for label in each)] for name, each in labels.items()]
    return [text.table(["jobs per second", "`sync`", "`os`"], *rows)]


def large_queues() -> list[str]:
    leases = [_span("limits", r".*: lease of \d+", engine) for engine in ("RocksDB", "PostgreSQL")]
    first_leases = [_span("limits", ".*: open to first lease", engine) for engine in ("RocksDB", "PostgreSQL")]
    rows = {
        "a lease behind a million delayed, finished or other-kind jobs": (
            f"{_span('embedded', 'lease behind .*')} times as long as in an empty queue"
        ),
        "a lease under a [limit](../guides/limits.md), with a million jobs, 100,000 groups or 10,000 tenants": (
            "{} times as long ({} on PostgreSQL)".format(*leases)
        ),
        "opening such a queue and leasing one job": "{} ms ({} ms on PostgreSQL)".format(*first_leases),
        "a dashboard page or search with a million jobs, on either engine": (
            f"{_span('dashboard', '.*')} times as long as with 10,000"
        ),
        "opening 10 million pending jobs and leasing one, without limits": (
            f"{_value('open to first lease')}, and {_value('memory above a fresh store')} of extra memory"
        ),
        "sustained full load, with retention": (
            f"peak memory {_value('peak memory')}, longest call {_value('longest call')}"
        ),
    }
    return [text.table(["situation", "result"], *rows.items())]


def _span(name: str, label: str, part: str = "") -> str:
    return text.span(result.value for result in select(name, label, part))


def _value(figure: str) -> str:
    return text.value(select("embedded", f".*: {figure}")[0])
