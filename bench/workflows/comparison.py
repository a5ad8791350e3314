"""Compare a ten-step workflow with DBOS from enqueue to result, as ratios within each round."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from functools import partial

from bench.load import Measurement, Options, advantage
from bench.peers.protocol import expect
from bench.report import ROOT
from bench.workflows import LIMIT_SECS, STEPS, time_workflows
from bench.workflows.application import serving
from bench.workflows.stores import Store, empty_store

SUBJECT = "telha-queue"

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
    """Yield the advantage over each way to use DBOS."""
    for load in rounds[0][SUBJECT]:
        is_delay = load == "one at a time"
        figures = {
            system: [each[system][load] if is_delay else 1 / each[system][load] for each in rounds]
            for system in rounds[0]
        }
        for system in ("queued", "direct"):
            label = f"{engine}, ten steps, {load}"
            yield advantage(label, f"DBOS {system}", figures[SUBJECT], figures[system], is_delay=is_delay)
