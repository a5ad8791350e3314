"""Compare a default App with Graphile Worker on PostgreSQL. A full run adds to bench/results/batching.json."""

from __future__ import annotations

import argparse
import json
import sys

from bench import report, runner
from bench.batching import DRAIN, NODE_MODULES, SERVER_CPU
from bench.batching.systems import ASYNC, DEF, POSTGRES, SYSTEMS, Case, System, measure
from bench.load import Options
from bench.peers.rounds import scratch_directory
from bench.peers.server import read_version
from bench.published import Data
from bench.render import batching
from bench.render.batching import GRAPHILE
from bench.render.text import paragraphs
from bench.turns import take_turns
from tests.postgres.servers import Server

QUEUES = {DEF: SYSTEMS[DEF], ASYNC: SYSTEMS[ASYNC], GRAPHILE: System("graphile", 2 * ("{app}",))}
CASE = Case("small", POSTGRES)
TASKS = 90_000
ROUNDS = 5
SERVER_SETTINGS = {"autovacuum": "off"}
"""A vacuum during the drain records a shrinking table, for which Graphile Worker's deletes become sequential scans."""
PACKAGE = NODE_MODULES / "graphile-worker" / "package.json"


def main() -> int:
    arguments = runner.parse_arguments(argparse.ArgumentParser(prog="python -m bench graphile", description=__doc__))
    if not PACKAGE.exists():
        sys.exit(f'bench: {GRAPHILE} is not installed in {NODE_MODULES}; "make bench-graphile" installs it')
    software = f"{GRAPHILE} {json.loads(PACKAGE.read_text())['version']}, Node.js {read_version(['node', '--version'])}"
    results = {"graphile": run(arguments.options) | {"run": runner.record_conditions(software)}}
    failures = results["graphile"]["failures"]
    if not (arguments.quick or failures):
        report.publish("batching", results)
    print(paragraphs(batching.graphile(results)))
    return 1 if failures else 0


def run(options: Options) -> Data:
    """Return each round's figures by system, and the turns that failed."""

    def drain(case: Case, name: str) -> dict[str, int]:
        # On a server of its own, a turn cannot meet a checkpoint that the earlier turns have caused.
        with scratch_directory(options.folder) as directory, Server(SERVER_SETTINGS, parent=directory) as postgres:
            return measure(QUEUES[name], case, TASKS, options, postgres=postgres)

    results, failures = take_turns({CASE: QUEUES}, drain, options.size(ROUNDS, 1))
    figures = {
        figure: {name: [each[figure] for each in rounds] for name, rounds in results[CASE].items()}
        for figure in (DRAIN, SERVER_CPU)
    }
    return {"figures": figures, "failures": failures}


if __name__ == "__main__":
    sys.exit(main())
