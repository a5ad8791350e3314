"""Benchmark the PostgreSQL engine. A full run writes bench/results/postgres.json."""

from __future__ import annotations

import argparse
import sys
from importlib.metadata import version

from bench import runner
from bench.peers.adapters.postgresql import PostgreSQL
from bench.postgres import groups, lease_cost, storage, sustained, throughput

BENCHMARKS = {
    "throughput": throughput.run,
    "backlog": lease_cost.backlog,
    "snapshot": lease_cost.snapshot,
    "vacuum": lease_cost.between_vacuums,
    "groups": groups.run,
    "storage": storage.run,
}
ON_REQUEST = {"sustained": sustained.run}
"""Too slow for a full run."""


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench postgres", description=__doc__)
    arguments = runner.parse_arguments(parser, BENCHMARKS | ON_REQUEST)
    parts = BENCHMARKS | ON_REQUEST if arguments.only else BENCHMARKS
    return runner.run("postgres", parts, arguments, _versions, uses_rocksdb=False)


def _versions() -> list[str]:
    return [f"PostgreSQL {PostgreSQL().version()}", f"pgqueuer {version('pgqueuer')}", f"asyncpg {version('asyncpg')}"]


if __name__ == "__main__":
    sys.exit(main())
