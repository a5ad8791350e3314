"""Compare a ten-step workflow with DBOS from enqueue to result, as ratios within each round."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from statistics import median

from bench.load import Measurement, Options, format_secs
from bench.peers.protocol import expect
from bench.report import ROOT
from bench.workflows import LIMIT_SECS, STEPS, time_workflows
from bench.workflows.application import serving
from bench.workflows.stores import DIRECTORY, POSTGRES, Store, empty_store

SUBJECT = "telha-queue"
TARGETS = {DIRECTORY: 6, POSTGRES: 2}

Round = dict[str, dict[str, float]]
"""Seconds per workflow, by system and load. DBOS counts as two systems, "queued" and "direct"."""


def run(options: Options, engine: str) -> Iterator[Measurement]:
    rounds: list[Round] = []
    for number in range(options.size(3, 1)):
        rounds.append({})
        for measure in (measure_subject, measure_dbos)[:: -1 if number % 2 else 1]:
            with empty_store(engine, options) as store:
                rounds[-1] |= measure(store, options)
    return summarize(engine, rounds)


def measure_subject(store: Store, options: Options) -> Round:
    with serving(store.location, store.directory) as (workflows, _):
        chain = workflows.chain
        timings = time_workflows(lambda number: partial(chain.enqueue(number).result, LIMIT_SECS), *_sizes(options))
        sample = chain.enqueue(0)
        expect(sample.result(LIMIT_SECS) == len(sample.steps()) == STEPS, "the workflow did not store its steps")
    return {SUBJECT: timings}


def measure_dbos(store: Store, options: Options) -> Round:
    command = [sys.executable, "-m", "bench.workflows.dbos_peer", store.dbos_url, *map(str, _sizes(options))]
    # Inherited settings could point DBOS at another database.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("DBOS")}
    process = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=LIMIT_SECS)
    expect(process.returncode == 0, f"DBOS failed:\n{process.stderr[-2000:]}")
    return json.loads(process.stdout.splitlines()[-1])


def _sizes(options: Options) -> tuple[int, int]:
    return options.size(30, 10), options.size(100, 30)


def summarize(engine: str, rounds: list[Round]) -> Iterator[Measurement]:
    """Yield the advantage over each way to use DBOS. The target applies to its queue, which does the same work."""
    for load in rounds[0][SUBJECT]:
        show = format_secs if load == "one at a time" else lambda secs: f"{1 / secs:,.0f}/s"
        ours = [each[SUBJECT][load] for each in rounds]
        for system, target in (("queued", TARGETS[engine]), ("direct", None)):
            theirs = [each[system][load] for each in rounds]
            ratios = [their / our for our, their in zip(ours, theirs, strict=True)]
            detail = f"{show(median(ours))} vs {show(median(theirs))}; rounds {min(ratios):.2f} to {max(ratios):.2f}"
            label = f"{engine}, ten steps, {load}, vs DBOS {system}"
            yield Measurement(label, median(ratios), target, True, detail=detail)
