"""Copy the headline figures from the tables in bench/results/ into the performance page and the README.

Publishing a result does this automatically. After editing this file, run `python -m bench.headlines`.
"""

from __future__ import annotations

import re
import sys
import textwrap
from collections.abc import Callable
from itertools import product
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
RESULTS = ROOT / "bench" / "results"
README = ROOT / "README.md"
PAGE = ROOT / "docs" / "reference" / "performance.md"
NUMBER = r"\d[\d,.]*"
LIFE_CYCLE = r"enqueue \+ lease \+ complete, "


class Results:
    """The tables of one file in bench/results/, or of the part under one of its headings."""

    def __init__(self, name: str, heading: str = "") -> None:
        self._path = RESULTS / f"{name}.md"
        self._text = self._path.read_text()
        self._part = self._text.partition(f"# {heading}\n")[2].partition("\n#")[0] if heading else self._text

    def rows(self, label: str) -> list[list[str]]:
        """Return the other cells of each row whose label matches the pattern, or exit if there is no such row."""
        rows = [line[2:-2].split(" | ") for line in self._part.splitlines() if line.startswith("| ")]
        return [cells for first, *cells in rows if re.fullmatch(label, first)] or sys.exit(
            f"bench: {self._path} has no row that matches {label!r}, so the performance page was not updated; "
            "run the whole benchmark, or change the label in bench/headlines.py"
        )

    def is_published(self) -> bool:
        """Return whether a run has written its table to the file."""
        return "| Benchmark |" in self._text

    def value(self, label: str) -> str:
        """Return a row's result, with its unit."""
        return self.rows(label)[0][0]

    def rate(self, label: str) -> str:
        """Return the queue's own rate, with which a row's details start."""
        return self.rows(label)[0][-1].partition(" vs ")[0]

    def span(self, label: str) -> str:
        """Return the lowest and highest result of the matching rows."""
        return _span([cells[0].split()[0] for cells in self.rows(label)])

    def medians(self, label: str) -> str:
        """Return the lowest and highest of the medians in the matching rows, which the peer tables print in bold."""
        return _span(re.findall(rf"\*\*({NUMBER})\*\*", str(self.rows(label))))

    def machine(self) -> str:
        """Name the CPUs on which the results were measured, or exit if the file does not say."""
        names = re.findall(r"\d+ x [^,|\n]+(?=, Linux)|(?<=Measured on )\d+ cores", self._text)
        return " and ".join(dict.fromkeys(names)) or sys.exit(f"bench: {self._path} names no machine; rerun it")

    def source(self) -> str:
        """Return a sentence for the performance page that names the machine and links to the file."""
        caveat = ", while the machine was busy, so these figures are provisional" if "provisional" in self._text else ""
        return f"Measured on {self.machine()}{caveat} ([details](../../bench/results/{self._path.name}))."


def _task_overview() -> list[str]:
    tasks = Results("tasks")
    if not tasks.is_published():
        return ["`make bench-tasks` compares tasks with taskiq, Dramatiq, Celery, SAQ, BullMQ and Huey."]
    sync, os = (f"no-op, {durability}, working, vs the best peer" for durability in ("sync", "os"))
    return [
        f"Two worker processes run no-op tasks at {tasks.rate(sync)} with fsync, and {tasks.rate(os)} without. "
        f"That is {tasks.span(sync)} and {tasks.span(os)} times the rate of the fastest of taskiq, Dramatiq, Celery, "
        f"SAQ and BullMQ on Redis at equal durability ({tasks.machine()}, `make bench-tasks`)."
    ]


def _tasks() -> list[str]:
    tasks = Results("tasks")
    if not tasks.is_published():
        return ["No results are published. `make bench-tasks` [measures them](../../bench/results/tasks.md)."]
    workloads = {
        "no-op tasks, `sync`": "no-op, sync, working",
        "no-op tasks, `os`": "no-op, os, working",
        "enqueueing, `sync`": "no-op, sync, enqueueing",
        "enqueueing, `os`": "no-op, os, enqueueing",
        "tasks that compute for 1 ms": "1 ms handler, working",
        "`async` tasks that wait 50 ms, concurrency 500": "50 ms async handler, working",
        "delay from enqueue to start, p50": "delay to start, p50",
        "delay from enqueue to start, p99": "delay to start, p99",
    }
    comparisons = []
    for name, label in workloads.items():
        [[ratio, *_, details]] = tasks.rows(f"{label}, vs the best peer")
        comparisons.append([name, *details.partition(";")[0].split(" vs "), ratio])
    overheads = [
        [
            name,
            *(f"{tasks.rate(label)} ({tasks.span(label)})" for label in (f"task.enqueue, {name}", f"Worker, {name}")),
        ]
        for name in ("JSON", "JSON async", "TYPED with results")
    ]
    return [
        _table(["workload", "telha-queue", "best other queue", "advantage"], *comparisons),
        "The next table is for one process with an exclusive queue. In parentheses is the rate relative to a minimal "
        "loop that only encodes or decodes JSON and calls the queue.",
        _table(["tasks per second", "`task.enqueue`", "`Worker`"], *overheads),
        f"After five million jobs, a worker uses {tasks.span('worker memory .*')} times as much memory as after one "
        f"million. {tasks.source()}",
    ]


def _workflows() -> list[str]:
    workflows = Results("workflows")
    if not workflows.is_published():
        return ["No results are published. `make bench-workflows` [measures them](../../bench/results/workflows.md)."]
    rows = []
    for engine, load in product(("directory", "PostgreSQL"), ("one at a time", "many at once")):
        label = f"{engine}, ten steps, {load}, vs DBOS"
        ratios = (workflows.value(f"{label} {system}") for system in ("queued", "direct"))
        rows.append([f"{engine}, {load}", workflows.rate(f"{label} queued"), *ratios])
    growth = "directory, .* sleeping, growth of the"
    return [
        _table(["ten steps", "telha-queue", "advantage over a DBOS queue", "over `DBOS.start_workflow`"], *rows),
        "Sleeping workflows hold no worker slot. On a directory, going from 1,000 to 100,000 of them changes the "
        f"worker's idle CPU use by {workflows.value(f'{growth} worker.s idle CPU')} and its memory by "
        f"{workflows.value(f'{growth} worker.s memory')}. The owner's memory changes by "
        f"{workflows.value(f'{growth} owner.s memory')}, or {workflows.value(f'{growth} .* restart')} once it has "
        f"restarted. A gather of 100,000 children takes {workflows.value('directory, gather .*')}. "
        f"{workflows.source()}",
    ]


def _overview() -> list[str]:
    embedded = Results("embedded")
    return [
        f"One Python thread enqueues, leases and completes {embedded.rate(LIFE_CYCLE + 'one at a time, sync')} jobs a "
        f"second with an fsync for every call, and {embedded.rate(LIFE_CYCLE + 'in batches of 50, interleaved')} in "
        f"batches without fsync ({embedded.machine()}, `make bench`)."
    ]


def _throughput() -> list[str]:
    embedded = Results("embedded")
    workloads = {
        "1 thread, single jobs": (LIFE_CYCLE + "one at a time, sync", LIFE_CYCLE + "one at a time, interleaved"),
        "1 thread, batches of 50": (LIFE_CYCLE + ".*50, sync", LIFE_CYCLE + ".*50, interleaved"),
        "8 threads, single jobs": ("8 threads .*, sync", "8 threads .*, os"),
        "8 local server clients, batches of 50": (None, "8 server clients, .* by call"),
    }
    rows = [[name, *(embedded.rate(label) if label else "" for label in labels)] for name, labels in workloads.items()]
    return [
        _table(["jobs per second", "`sync`", "`os`"], *rows),
        f"With `os`, one thread reaches {embedded.span(LIFE_CYCLE + '(?!.*sync).*')} of the rate of a C++ program that "
        f"makes the same RocksDB writes. {embedded.source()}",
    ]


def _large_queues() -> list[str]:
    embedded = Results("embedded")
    return [
        _table(
            ["situation", "result"],
            [
                "a lease behind a million delayed, finished or other-kind jobs",
                f"{embedded.span('lease behind .*')} times as long as in an empty queue",
            ],
            ["opening a queue of 10 million pending jobs and leasing one", embedded.value(".*: open to first lease")],
            ["extra memory for those jobs", embedded.value(".*: memory above a fresh store")],
            ["peak memory at sustained full load, with retention", embedded.value(".* full load: peak memory")],
            ["longest call at that load", embedded.value(".* full load: longest call")],
        ),
        embedded.source(),
    ]


def _limits() -> list[str]:
    engines = [Results("limits", heading) for heading in ("RocksDB", "PostgreSQL")]
    return [
        _table(
            ["with a limit", "directory", "PostgreSQL"],
            ["time of a lease, relative to an empty queue", *(each.span(r".*: lease of \d+") for each in engines)],
            ["under a `cost_rate`, relative to a `rate`", *(each.span(".* vs a plain rate") for each in engines)],
            ["open to first lease, a million jobs", *(each.value(".* group: open to .*") for each in engines)],
            ["ready count, 100,000 groups", *(each.value("100,000 groups: ready count") for each in engines)],
        ),
        engines[0].source(),
    ]


def _dashboard() -> list[str]:
    dashboard = Results("dashboard")
    return [
        f"With a million jobs, a dashboard page, listing or search takes {dashboard.span('(?!Benchmark).*')} times as "
        f"long as with 10,000, on either engine. {dashboard.source()}"
    ]


def _peers() -> list[str]:
    peers = Results("peers")
    names = ("beanstalkd", "Redis streams", "PostgreSQL, SKIP LOCKED", "Huey on SQLite (no acknowledgement)")
    shared = peers.medians("telha-queue, `shared=True`")
    return [
        _table(["queue", "an embedded queue's speedup"], *([name, peers.medians(re.escape(name))] for name in names)),
        f"Shared mode with 8 client processes reaches {shared} of the rate of the fastest other queue "
        f"({' or '.join(dict.fromkeys(peers.rows('Fastest peer')[0]))}). {peers.source()}",
    ]


def _postgres() -> list[str]:
    postgres = Results("postgres")
    rows = [
        [
            name,
            postgres.rate(f"{name}, .*"),
            *(postgres.value(f"{name}, vs {peer}") for peer in ("bare .*", "pgqueuer")),
        ]
        for name in (
            f"{size}, {who}" for size in ("single jobs", "batches of 50") for who in ("1 process", "4 processes")
        )
    ]
    return [
        _table(["workload", "jobs per second", "relative to bare SKIP LOCKED", "relative to pgqueuer"], *rows),
        f"With a 300-byte payload, a pending job takes {postgres.value('disk per pending job')} of disk, and a "
        f"completed one {postgres.value('disk per completed job.*')} until it is vacuumed, after writing "
        f"{postgres.value('WAL per completed job')} of WAL. While a transaction stays open for 60,000 jobs, an empty "
        f"poll takes {postgres.span('empty poll under .*')} times as long. {postgres.source()}",
    ]


def _celery() -> list[str]:
    celery = Results("celery")
    publishing, consuming = (celery.span(f".*, {phase}, .*") for phase in ("publishing", "consuming"))
    return [
        f"Celery on telha-queue publishes {publishing} times as fast as on Redis, and consumes {consuming} times as "
        f"fast. {celery.source()}"
    ]


def render() -> dict[Path, str]:
    """Return the up-to-date text of each page. Exits if a page lacks the markers of one of its sections."""
    sections: dict[Path, list[Callable[[], list[str]]]] = {
        README: [_task_overview, _overview],
        PAGE: [_tasks, _workflows, _throughput, _large_queues, _limits, _dashboard, _peers, _postgres, _celery],
    }
    pages = {}
    for page, functions in sections.items():
        text = page.read_text()
        for function in functions:
            begin, end = (f"<!-- bench/headlines.py {function.__name__[1:]}: {edge} -->" for edge in ("begin", "end"))
            before, _, rest = text.partition(begin)
            if end not in rest:
                sys.exit(f"bench: {page} lacks the line {begin} or {end}; restore it")
            blocks = [block if block.startswith("|") else _wrap(block) for block in function()]
            text = "\n\n".join([before + begin, *blocks, end + rest.partition(end)[2]])
        pages[page] = text
    return pages


def update() -> None:
    """Rewrite the generated sections of both pages."""
    for page, text in render().items():
        page.write_text(text)


def save(file: Path, text: str) -> None:
    """Write a results file and, if it is a published one, update the figures that are copied from it."""
    file.write_text(text)
    if file.resolve().parent == RESULTS:
        update()


def _span(numbers: list[str]) -> str:
    ordered = sorted(numbers, key=lambda number: float(number.replace(",", "")))
    return " to ".join(dict.fromkeys([ordered[0], ordered[-1]]))


def _table(head: list[str], *rows: list[str]) -> str:
    head_line, *lines = (f"| {' | '.join(cells)} |" for cells in (head, *rows))
    return "\n".join([head_line, "|" + "---|" * len(head), *lines])


def _wrap(text: str) -> str:
    return textwrap.fill(text, 120, break_long_words=False, break_on_hyphens=False)


if __name__ == "__main__":
    update()
