"""Compare with Celery on Redis. A full run writes bench/results/celery.json."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Iterator
from importlib.metadata import version
from itertools import product

from bench import runner
from bench.celery.systems import Rates, Workload, celery_on_redis, celery_on_telha
from bench.load import Measurement, Options, advantage
from bench.peers.adapters.redis_streams import RedisStreams
from bench.peers.protocol import Durability
from bench.peers.rounds import rotated, scratch_directory

REDIS, TRANSPORT = "Celery on Redis", "Celery on telha-queue"
SYSTEMS = {REDIS: celery_on_redis, TRANSPORT: celery_on_telha}
WORKLOADS = [Workload(*each) for each in product((Durability.OS, Durability.SYNC), (False, True))]


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench celery", description=__doc__)
    for name in [name for name in os.environ if name.startswith("CELERY_")]:
        del os.environ[name]  # CELERY_BROKER_URL would override the benchmark's own servers
    return runner.run("celery", {"celery": run}, runner.parse_arguments(parser), _versions)


def run(options: Options) -> Iterator[Measurement]:
    for workload in WORKLOADS:
        yield from summarize(workload, measure(workload, options))


def measure(workload: Workload, options: Options) -> dict[str, list[Rates]]:
    """Measure each system once per round, in a new directory. Each round starts with a different system."""
    rounds: dict[str, list[Rates]] = {name: [] for name in SYSTEMS}
    for number in range(options.size(3, 1)):
        for name in rotated(list(SYSTEMS), number, step=1):
            with scratch_directory(options.folder) as directory:
                rounds[name].append(SYSTEMS[name](directory, workload, options.size(1000, 300)))
    return rounds


def summarize(workload: Workload, rounds: dict[str, list[Rates]]) -> Iterator[Measurement]:
    """Compare the transport with Celery on Redis, as the median ratio of rates from the same round."""
    setting = f"{workload.durability}, {'with' if workload.keeps_results else 'no'} results"
    for phase in Rates._fields:
        ours, theirs = ([getattr(rates, phase) for rates in rounds[system]] for system in (TRANSPORT, REDIS))
        yield advantage(f"{phase}, {setting}", "Redis", ours, theirs)


def _versions() -> list[str]:
    return [f"Celery {version('celery')}", f"kombu {version('kombu')}", f"Redis {RedisStreams().version()}"]


if __name__ == "__main__":
    sys.exit(main())
