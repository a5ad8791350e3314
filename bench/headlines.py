"""Generate the figures on the performance page, its chart and the README's headline from bench/results/.

Publishing a result does this automatically. After editing this file, run `python -m bench.headlines`.
"""

from __future__ import annotations

import json
import re
import sys
import textwrap
from collections.abc import Callable, Iterable, Mapping
from itertools import product
from operator import truediv
from pathlib import Path
from statistics import median
from typing import Any

from bench import chart

ROOT = Path(__file__).resolve().parent.parent
RESULTS = ROOT / "bench" / "results"
README = ROOT / "README.md"
PAGE = ROOT / "docs" / "reference" / "performance.md"
NUMBER = r"\d[\d,.]*"
BUSY = "busy, so these results are provisional"
SUBJECT = "telha-queue"
SOURCES = ("tasks", "web", "peers", "embedded", "postgres", "workflows", "celery", "limits", "dashboard")
SIZES = {"single jobs": "one at a time", "batches of 50": "in batches of 50"}
MODES = {"sync": "sync: every write is fsynced", "os": "os: no fsync"}
UNPUBLISHED = "No results are published. `make bench-batching` measures them."

Figures = dict[str, str]
"""Each system's figure for one workload, as printed. telha-queue comes first."""


class Results:
    """The tables of one file in bench/results/, or of the part under one of its headings."""

    def __init__(self, name: str, heading: str = "") -> None:
        self._path = RESULTS / f"{name}.md"
        self.text = self._path.read_text()
        part = self.text.partition(f"# {heading}\n")[2].partition("\n#")[0] if heading else self.text
        self.table = [line[2:-2].split(" | ") for line in part.splitlines() if line.startswith("| ")]

    def rows(self, label: str) -> list[list[str]]:
        """Return the other cells of each row whose label matches the pattern, or exit if there is no such row."""
        return [cells for first, *cells in self.table if re.fullmatch(label, first)] or sys.exit(
            f"bench: {self._path} has no row that matches {label!r}, so the performance page was not updated; "
            "run the whole benchmark, or change the label in bench/headlines.py"
        )

    def value(self, label: str) -> str:
        """Return a row's result, with its unit."""
        return self.rows(label)[0][0]

    def pair(self, label: str) -> list[str]:
        """Return the queue's own figure and that of its reference, with which a row's details start."""
        return _pair(self.rows(label)[0][-1])

    def span(self, label: str) -> str:
        """Return the lowest and highest result of the matching rows."""
        return _span(cells[0].split()[0] for cells in self.rows(label))

    def runs(self) -> list[tuple[str, ...]]:
        """Return the commit, CPUs and Python version of each run, or exit if the file records none."""
        runs = re.findall(r"commit (\S+), .*?(\d+) x ([^,]+), Linux \S+, (Python [\d.]+)", self.text)
        if not runs:
            sys.exit(f"bench: {self._path} names no commit and machine; rerun its benchmark")
        return [(commit, f"{cores} cores of {model}", python) for commit, cores, model, python in runs]


def _task_figures(label: str) -> Figures:
    """Return a workload's figure for every task queue that ran it, including those that do not acknowledge."""
    details = [cells[-1].partition(";")[0] for cells in Results("tasks").rows(f"{label}, vs (?!the best peer).*")]
    return {SUBJECT: _pair(details[0])[0]} | {each.rpartition(" for ")[2]: _pair(each)[1] for each in details}


def _no_op_rates() -> dict[str, Figures]:
    return {mode: _task_figures(f"no-op, {mode}, working") for mode in MODES}


def _headline() -> list[str]:
    sync, os = _no_op_rates().values()
    sync_peer, os_peer = (_ranked(rates, without=SUBJECT)[0] for rates in (sync, os))
    sync_note = "" if sync_peer == os_peer else f" ({sync_peer})"
    batching = _batching_headline()
    field = "in the chart" if batching else "measured"
    return [
        f"Two worker processes drain a backlog of no-op tasks at {sync[SUBJECT]} with fsync, and {os[SUBJECT]} "
        f"without. The fastest other task queue {field}, on Redis at equal durability, reaches "
        f"{sync[sync_peer]}{sync_note} and {os[os_peer]} ({os_peer}). "
        f"Measured on {_join(cpus for _, cpus, _ in Results('tasks').runs())}.",
        _chart_link(README),
        *batching,
    ]


def _chart_link(page: Path) -> str:
    target = f"{'' if page == README else '../../'}bench/results/tasks.svg"
    order = _join(_ranked(_no_op_rates()["sync"]))
    return f"![Bar chart of no-op tasks per second. With fsync, from fastest to slowest: {order}]({target})"


def _chart() -> str:
    panels = {
        MODES[mode]: [
            chart.Bar(name, _number(rates[name]), rates[name], chart.BLUE if name == SUBJECT else chart.GREY)
            for name in _ranked(rates)
        ]
        for mode, rates in _no_op_rates().items()
    }
    return chart.draw("No-op tasks per second, with two worker processes", panels)


def _conditions() -> list[str]:
    sources = {name: Results(name) for name in SOURCES}
    commits, cpus, pythons = zip(*(run for each in sources.values() for run in each.runs()), strict=True)
    builds = [build for each in sources.values() for build in re.findall(r"(RocksDB [\d.]+) (\w+),", each.text)]
    software = _join([*pythons, *(f"the {mode} {version}" for version, mode in builds)])
    text = f"Measured at commit {_join(commits)} on {_join(cpus)}, with Linux, {software}."
    if len({*zip(commits, cpus, strict=True)}) > 1:
        text += " The runs differ in commit or machine, so compare figures only within a row."
    if busy := [f"`bench/results/{name}.md`" for name, each in sources.items() if BUSY in each.text]:
        text += f" The machine was busy while measuring {_join(busy)}, so those results are provisional."
    return [text]


def _tasks() -> list[str]:
    workloads = {
        "run no-op tasks, `sync`": "no-op, sync, working",
        "run no-op tasks, `os`": "no-op, os, working",
        "enqueue, `sync`": "no-op, sync, enqueueing",
        "enqueue, `os`": "no-op, os, enqueueing",
        "run tasks that compute for 1 ms": "1 ms handler, working",
        "run `async` tasks that wait 50 ms, concurrency 500": "50 ms async handler, working",
        "delay from enqueue to start, p50": "delay to start, p50",
        "delay from enqueue to start, p99": "delay to start, p99",
    }
    rows = []
    for name, label in workloads.items():
        figures = _task_figures(label)
        best = _ranked(figures, without=SUBJECT)[0]
        rows.append([name, _verdict(figures), f"{figures[best]} ({best})"])
    return [_chart_link(PAGE), _table(["workload", SUBJECT, "fastest other queue"], *rows)]


def _read_batching() -> dict[str, Any] | None:
    path = RESULTS / "batching.json"
    return json.loads(path.read_text()) if path.exists() else None


def _against_fastest(rounds: Mapping[str, list[int]]) -> tuple[str, dict[str, float]]:
    """Return the fastest peer, and the median per-round ratio to it of each of telha-queue's variants."""
    ours = [name for name in rounds if name.startswith(SUBJECT)]
    peer = max((name for name in rounds if name not in ours), key=lambda name: median(rounds[name]))
    return peer, {name: median(map(truediv, rounds[name], rounds[peer])) for name in ours}


def summarize_batching(results: Mapping[str, Any]) -> list[str]:
    """Return the tables and the conditions of a run of bench.batching."""
    rows = []
    for label, rounds in results["rates"].items():
        peer, ratios = _against_fastest(rounds)
        rates = {name: round(median(each)) for name, each in rounds.items()}
        cells = [
            f"{rates[name]:,} ({ratio:.2f}x){', **slower**' if rates[name] < rates[peer] else ''}"
            for name, ratio in ratios.items()
        ]
        rows.append([label, *cells, f"{rates[peer]:,} ({peer})"])
    memory = results["memory_bytes"]
    growths = [[f"{size} payloads", *(f"{each / 2**20:.1f} MiB" for each in memory[size].values())] for size in memory]
    ours, theirs = (results["interpreters"][side] for side in ("ours", "peers"))
    return [
        _table(["tasks per second", *ratios, "fastest other queue"], *rows),
        _table(["growth of a worker's peak memory", *memory["small"]], *growths),
        f"Measured at {results['run']}. Rounds: {len(rounds[peer])}. On a calibration loop, that interpreter is "
        f"{theirs['secs'] / ours['secs']:.2f} times as fast as the other queues' Python {theirs['version']}.",
    ]


def _batching() -> list[str]:
    return summarize_batching(results) if (results := _read_batching()) else [UNPUBLISHED]


def _batching_rounds() -> list[str]:
    if not (results := _read_batching()):
        return [UNPUBLISHED]
    rows = [
        [label, name, f"{median(rates):,.0f} ({_span(f'{rate:,}' for rate in rates)})"]
        for label, rounds in results["rates"].items()
        for name, rates in rounds.items()
    ]
    return [_table(["workload", "system", "tasks per second"], *rows), *summarize_batching(results)[1:]]


def _batching_headline() -> list[str]:
    if not (results := _read_batching()):
        return []

    def span(workload: str, *stores: str) -> str:
        rows = [results["rates"][f"{workload}, {store}: drain"] for store in stores]
        return _span(f"{ratio:.2f}" for rounds in rows for ratio in _against_fastest(rounds)[1].values())

    return [
        "Against the fastest [batching queue](docs/reference/performance.md#documents-and-batching-queues)"
        f", a default `App` on a directory drains small tasks {span('small', '`os`', '`sync`')} times as fast, and "
        f"20 kB documents {span('document', '`os`', '`sync`')} times. On PostgreSQL, the ratios are "
        f"{span('small', 'PostgreSQL')} and {span('document', 'PostgreSQL')}."
    ]


def _web() -> list[str]:
    workloads = {
        "enqueue from 32 coroutines": "enqueue, 32 coroutines",
        "enqueue from one coroutine": "enqueue, one coroutine",
        "enqueue and await the result, from 32 coroutines": "enqueue and result, 32 coroutines",
        "FastAPI latency at 500 requests/s, p50": "FastAPI at 500 requests/s, p50",
        "FastAPI latency at 500 requests/s, p99": "FastAPI at 500 requests/s, p99",
    }
    web, rows = Results("web"), []
    for engine, (name, label) in product(("directory", "PostgreSQL"), workloads.items()):
        peer = "taskiq" if engine == "directory" or "result" in label else "pgqueuer"
        figures = _against(web, f"{label}, {engine}, vs", {peer: peer})
        rows.append([f"{engine}: {name}", _verdict(figures), f"{figures[peer]} ({peer})"])
    return [_table(["workload", SUBJECT, "other queue"], *rows)]


def _shared() -> list[str]:
    peers = Results("peers", "Many processes")
    systems = {
        SUBJECT: "telha-queue, `shared=True`",
        "Redis (redis-py)": "Redis streams",
        "Redis (hiredis)": "Redis streams, bare hiredis",
        "beanstalkd": "beanstalkd",
    }
    columns = peers.rows("Jobs/s")[0]
    workloads = {}
    for mode, (size, heading) in product(MODES, SIZES.items()):
        column = columns.index(f"`{mode}`, {heading}")
        workloads[f"{size}, `{mode}`"] = {name: peers.rows(label)[0][column] for name, label in systems.items()}
    return [_comparison("jobs per second", workloads)]


def _embedded() -> list[str]:
    embedded = Results("embedded")
    labels = {
        f"1 thread, {size}": [rf"enqueue \+ lease \+ complete, {heading}, {order}" for order in ("sync", "interleaved")]
        for size, heading in SIZES.items()
    }
    labels["8 threads, single jobs"] = [f"8 threads .*, {mode}" for mode in MODES]
    rows = [[name, *(embedded.pair(label)[0] for label in each)] for name, each in labels.items()]
    peers = Results("peers", "Other queues")
    medians = {
        name: {load: cell.split("**")[1] for load, cell in zip(peers.rows("Peer")[0], cells, strict=True) if cell}
        for name, *cells in peers.table[2:]
    }
    spans = [
        f"{_span(ratios.values())} times as fast as {name}"
        for name, ratios in medians.items()
        if name.startswith(("beanstalkd", "Redis", "Huey"))
    ]
    losses = [
        f"{name.partition(' (')[0]} ({load})"
        for name, each in medians.items()
        for load in each
        if _number(each[load]) < 1
    ]
    return [
        _table(["jobs per second", "`sync`", "`os`"], *rows),
        f"In a [separate comparison](../../bench/results/peers.md), depending on the workload, it is {_join(spans)}."
        + _slower_sentence(losses),
    ]


def _large_queues() -> list[str]:
    embedded = Results("embedded")
    limits = [Results("limits", engine) for engine in ("RocksDB", "PostgreSQL")]
    leases = [each.span(r".*: lease of \d+") for each in limits]
    first_leases = [each.span(".*: open to first lease") for each in limits]
    return [
        _table(
            ["situation", "result"],
            [
                "a lease behind a million delayed, finished or other-kind jobs",
                f"{embedded.span('lease behind .*')} times as long as in an empty queue",
            ],
            [
                "a lease under a [limit](../guides/limits.md), with a million jobs, 100,000 groups or 10,000 tenants",
                "{} times as long ({} on PostgreSQL)".format(*leases),
            ],
            ["opening such a queue and leasing one job", "{} ms ({} ms on PostgreSQL)".format(*first_leases)],
            [
                "a dashboard page or search with a million jobs, on either engine",
                f"{Results('dashboard').span('(?!Benchmark).*')} times as long as with 10,000",
            ],
            [
                "opening 10 million pending jobs and leasing one, without limits",
                f"{embedded.value('.*: open to first lease')}, and "
                f"{embedded.value('.*: memory above a fresh store')} of extra memory",
            ],
            [
                "sustained full load, with retention",
                f"peak memory {embedded.value('.* full load: peak memory')}, "
                f"longest call {embedded.value('.* full load: longest call')}",
            ],
        )
    ]


def _postgres() -> list[str]:
    postgres = Results("postgres")
    workloads = {
        name: _against(postgres, f"{name}, vs", {peer: peer for peer in ("pgqueuer", "bare SKIP LOCKED")})
        for name in map(", ".join, product(SIZES, ("1 process", "4 processes")))
    }
    return [
        _comparison("jobs per second", workloads),
        f"A pending job takes {postgres.value('disk per pending job')} of disk. A completed one takes "
        f"{postgres.value('disk per completed job.*')} until it is vacuumed, and has written "
        f"{postgres.value('WAL per completed job')} of WAL.",
    ]


def _postgres_tasks() -> list[str]:
    labels = {"enqueue, one call at a time": "one call at a time", "run, in two worker processes": "two workers"}
    workloads = {
        name: _against(Results("web"), f"tasks, {label}, PostgreSQL, vs", {"pgqueuer": "pgqueuer"})
        for name, label in labels.items()
    }
    return [_comparison("no-op tasks", workloads)]


def _workflows() -> list[str]:
    peers = {"DBOS queue": "DBOS queued", "`DBOS.start_workflow`": "DBOS direct"}
    workloads = {
        f"{engine}, {load}": _against(Results("workflows"), f"{engine}, ten steps, {load}, vs", peers)
        for engine, load in product(("directory", "PostgreSQL"), ("one at a time", "many at once"))
    }
    return [_comparison("ten steps", workloads)]


def _celery() -> list[str]:
    celery = Results("celery")
    publishing, consuming = (celery.span(f".*, {phase}, .*") for phase in ("publishing", "consuming"))
    cases = "; ".join(
        f"{phase}, `{mode}`, {results}"
        for phase, mode, results in product(("publishing", "consuming"), MODES, ("no results", "with results"))
        if _number(celery.value(f".*, {phase}, {mode}, {results}")) < 1
    )
    losses = [f"Redis ({cases})"] if cases else []
    return [
        f"[Celery on telha-queue](../guides/celery.md) publishes no-op tasks {publishing} times as fast as on Redis, "
        f"and consumes them {consuming} times as fast.{_slower_sentence(losses)}"
    ]


def render() -> dict[Path, str]:
    """Return the up-to-date text of each page and of the chart. Exits if a page lacks the markers of a section."""
    sections: dict[Path, list[Callable[[], list[str]]]] = {
        README: [_headline],
        RESULTS / "batching.md": [_batching_rounds],
        PAGE: [
            _conditions,
            _batching,
            _tasks,
            _web,
            _shared,
            _embedded,
            _large_queues,
            _postgres,
            _postgres_tasks,
            _workflows,
            _celery,
        ],
    }
    pages = {RESULTS / "tasks.svg": _chart()}
    for page, functions in sections.items():
        text = page.read_text()
        for function in functions:
            begin, end = (f"<!-- bench/headlines.py {function.__name__[1:]}: {edge} -->" for edge in ("begin", "end"))
            before, _, rest = text.partition(begin)
            if end not in rest:
                sys.exit(f"bench: {page} lacks the line {begin} or {end}; restore it")
            blocks = [block if block.startswith(("|", "!")) else _wrap(block) for block in function()]
            text = "\n\n".join([before + begin, *blocks, end + rest.partition(end)[2]])
        pages[page] = text
    return pages


def update() -> None:
    """Rewrite the generated sections of the pages, and the chart."""
    for page, text in render().items():
        page.write_text(text)


def save(file: Path, text: str) -> None:
    """Write a results file and, if it is a published one, update the figures that are copied from it."""
    file.write_text(text)
    if file.resolve().parent == RESULTS:
        update()


def _against(results: Results, prefix: str, peers: Mapping[str, str]) -> Figures:
    """Collect a workload's figures from its rows. `peers` maps each name on the page to the end of its row's label."""
    pairs = {name: results.pair(f"{prefix} {label}") for name, label in peers.items()}
    return {SUBJECT: next(iter(pairs.values()))[0]} | {name: theirs for name, (_, theirs) in pairs.items()}


def _pair(details: str) -> list[str]:
    return re.findall(rf"{NUMBER}(?:/s| [mu]?s\b)?", details)[:2]


def _number(figure: str) -> float:
    return float(re.findall(NUMBER, figure)[0].replace(",", ""))


def _speed(figure: str) -> float:
    """Return the rate that a figure states, or the inverse of its duration."""
    unit_secs = {"s": 1, "ms": 1e-3, "us": 1e-6}.get(figure.partition(" ")[2])
    return 1 / (_number(figure) * unit_secs) if unit_secs else _number(figure)


def _ranked(figures: Figures, without: str = "") -> list[str]:
    """Return the systems, fastest first. telha-queue precedes those that it ties with."""
    return sorted((name for name in figures if name != without), key=lambda name: -_speed(figures[name]))


def _verdict(figures: Figures) -> str:
    """Return telha-queue's figure, followed by the name of every system that beats it."""
    ranked = _ranked(figures)
    faster = ranked[: ranked.index(SUBJECT)]
    return figures[SUBJECT] + (f", **slower** than {_join(faster)}" if faster else "")


def _slower_sentence(losses: list[str]) -> str:
    return f" It is **slower** than {_join(losses)}." if losses else ""


def _comparison(title: str, workloads: Mapping[str, Figures]) -> str:
    rows = [[name, _verdict(figures), *list(figures.values())[1:]] for name, figures in workloads.items()]
    return _table([title, *next(iter(workloads.values()))], *rows)


def _span(numbers: Iterable[str]) -> str:
    ordered = sorted(numbers, key=_number)
    return " to ".join(dict.fromkeys([ordered[0], ordered[-1]]))


def _join(names: Iterable[str]) -> str:
    """List the distinct names in a sentence."""
    *others, last = dict.fromkeys(names)
    return f"{', '.join(others)} and {last}" if others else last


def _table(head: list[str], *rows: list[str]) -> str:
    head_line, *lines = (f"| {' | '.join(cells)} |" for cells in (head, *rows))
    return "\n".join([head_line, "|" + "---|" * len(head), *lines])


def _wrap(text: str) -> str:
    return textwrap.fill(text, 120, break_long_words=False, break_on_hyphens=False)


if __name__ == "__main__":
    update()
