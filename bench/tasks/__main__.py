"""Benchmark tasks and workers. A full run with the bundled RocksDB writes bench/results/tasks.json."""

from __future__ import annotations

import argparse
import sys
from importlib.metadata import version

from bench import runner
from bench.peers.adapters.redis_streams import RedisStreams
from bench.tasks import app_overhead, comparison, memory, overhead
from bench.tasks.systems import PEERS

BENCHMARKS = {"peers": comparison.run, "overhead": overhead.run, "app": app_overhead.run, "memory": memory.run}


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench tasks", description=__doc__)
    arguments = runner.parse_arguments(parser, BENCHMARKS)

    def versions() -> list[str]:
        if arguments.only and "peers" not in arguments.only:
            return []
        return [*(f"{peer.name} {version(peer.name)}" for peer in PEERS), f"Redis {RedisStreams().version()}"]

    return runner.run("tasks", BENCHMARKS, arguments, versions)


if __name__ == "__main__":
    sys.exit(main())
