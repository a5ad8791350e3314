"""Benchmark tasks and workers. A full run with the bundled RocksDB writes bench/results/tasks.json."""

from __future__ import annotations

import argparse
import sys

from bench import runner
from bench.tasks import app_overhead, memory, overhead

BENCHMARKS = {"overhead": overhead.run, "app": app_overhead.run, "memory": memory.run}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench tasks", description=__doc__)
    return runner.run("tasks", BENCHMARKS, runner.parse_arguments(parser, BENCHMARKS))


if __name__ == "__main__":
    sys.exit(main())
