"""The README's headline, and the sections of the performance page that combine several benchmarks.

Each quantity is read from one benchmark, even if another measures it too in order to compute a ratio.
"""

from __future__ import annotations

from statistics import median

from bench.features import ENGINES
from bench.published import read
from bench.render import batching, chart, text, workflows

STORES = {"directory": "`sync`", "postgres": "PostgreSQL"}
DRAINS = {"small tasks": "small, {}: drain", "20 kB documents": "document, {}: drain"}
ENQUEUES = {"enqueues, one at a time": "small, {}: single enqueue", "enqueues, in bulk": "small, {}: bulk enqueue"}
PRODUCTION = "small tasks in the `production` case"
FEATURES = {PRODUCTION: "production"}
STEPS = "a workflow's steps"
WORKFLOWS = {"a workflow's children": "children", STEPS: "steps"}
FIRST_WORD = "delay to an answer's first word"
UNITS = "rate per second, or delay"
OTHERS = {
    "web": "Concurrent enqueues and FastAPI, against taskiq and pgqueuer",
    "workflows": "Workflows, against Restate, DBOS, Absurd and unhinged",
    "celery": "Celery on telha-queue, against Celery on Redis",
    "peers": "`Queue` in one and in many processes, against Redis streams, beanstalkd and others",
    "postgres": "`Queue` on PostgreSQL, against bare SKIP LOCKED and pgqueuer; disk and WAL use",
    "fleet": "What many workers cost PostgreSQL",
    "embedded": "An embedded queue: millions of jobs, threads and sustained load",
}


def headline() -> list[str]:
    results, rows, peers = read("batching"), [], []
    for engine, store in STORES.items():
        for name, label in DRAINS.items():
            rows.append([f"{ENGINES[engine]}: {name}", *batching.against_fastest(results, label.format(store))])
            peers += [each for each in results["figures"][label.format(store)] if each not in batching.OURS]
        rows.append([f"{ENGINES[engine]}: {PRODUCTION}", _feature(engine, FEATURES[PRODUCTION]), "", ""])
    rounds = read("workflows")["rounds"]["directory"]
    rows.append([f"directory: {STEPS}", *workflows.against_fastest(rounds, WORKFLOWS[STEPS], batching.OURS)])
    rows += [[f"{ENGINES[engine]}: {FIRST_WORD}", "", _first_word(engine), ""] for engine in STORES]  # it is async
    peers += [each for each in rounds if not each.startswith(text.SUBJECT)]
    return [
        "![Bar chart of each queue's rates for small tasks and documents](bench/results/batching.svg)",
        text.table([UNITS, *batching.COLUMNS], *rows),
        f"Compared with {text.join(peers or ['no other queue'])}. {_conditions()}",
    ]


def headline_chart() -> str:
    panels = {
        f"{workload}, {ENGINES[engine]}": [
            chart.Bar(name.replace("`", ""), rate, f"{rate:,}", chart.BLUE if name in batching.OURS else chart.GREY)
            for name, rate in rates.items()
        ]
        for engine, store in STORES.items()
        for workload, label in DRAINS.items()
        if (rates := batching.medians(read("batching"), label.format(store)))
    }
    return chart.draw("Tasks per second, with fsync (each panel has its own scale)", panels)


def application() -> list[str]:
    rows = [
        [name, *(cell(engine, key) for engine in STORES)]
        for names, cell in ((DRAINS, _compared), (FEATURES, _feature), (WORKFLOWS, _workflow), (ENQUEUES, _compared))
        for name, key in names.items()
    ]
    rows.append([FIRST_WORD, *map(_first_word, STORES)])
    head = [UNITS, *(ENGINES[engine] for engine in STORES)]
    return [text.table(head, *rows), _conditions()]


def other_results() -> list[str]:
    rows = []
    for name, subject in OTHERS.items():
        results = read(name)
        parts = [results] if "run" in results else results.values()
        rows.append(
            [f"[{subject}](../../bench/results/{name}.md)", text.join(part["run"]["version"] for part in parts)]
        )
    return [text.table(["results", "version measured"], *rows)]


def _compared(engine: str, label: str) -> str:
    return _rate(read("batching")["figures"][label.format(STORES[engine])].get(batching.OURS[0]))


def _feature(engine: str, case: str) -> str:
    return _rate(read("features")["rates"][engine].get(case))


def _workflow(engine: str, workload: str) -> str:
    rounds = read("workflows")["rounds"].get(ENGINES[engine], {}).get(batching.OURS[0])
    return text.number(median(each[workload] for each in rounds)) if rounds else "not measured"


def _first_word(engine: str) -> str:
    """Return the delay of a workflow that is suspended while it waits, which is the default."""
    rounds = read("workflows")["delays"]["first_word"].get(ENGINES[engine])
    return f"{text.number(median(each['suspended']['word'] for each in rounds))} ms" if rounds else "not measured"


def _rate(rounds: list[int] | None) -> str:
    return f"{median(rounds):,.0f}" if rounds else "not measured"


def _conditions() -> str:
    sources = (read("batching"), read("features"), read("workflows"), read("workflows")["delays"])
    runs = [results["run"] for results in sources]
    versions = text.join(run["version"] for run in runs)
    machines = text.join("{cores} cores of {cpu}".format_map(run) for run in runs)
    warning = f" ({text.BUSY})" if any(map(text.is_busy, runs)) else ""
    return f"Measured with version {versions} on {machines}{warning}."
