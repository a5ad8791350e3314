"""Compare tasks with minimal loops on the same queue, and check that a worker's memory stays level."""

from __future__ import annotations

import argparse
import sys

from bench import runner
from bench.tasks import app_overhead, memory, overhead

BENCHMARKS = {"overhead": overhead.run, "app": app_overhead.run, "memory": memory.run}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench tasks", description=__doc__)
    return runner.run("tasks", BENCHMARKS, runner.parse_arguments(parser, BENCHMARKS), publishes=False)


if __name__ == "__main__":
    sys.exit(main())
