"""Compare with Celery on Redis. A full run writes bench/results/celery.md."""

from __future__ import annotations

import argparse
import os
import sys
from collections.abc import Iterator
from importlib.metadata import PackageNotFoundError, version
from itertools import product
from pathlib import Path
from statistics import median

from bench import report
from bench.celery.systems import Rates, Workload, celery_on_redis, celery_on_telha
from bench.load import Measurement, Options, parse_with_folder
from bench.peers.adapters.redis_streams import RedisStreams
from bench.peers.protocol import Durability, PeerFailed
from bench.peers.rounds import rotated, scratch_directory
from bench.peers.server import stop_on_sigterm
from telha_queue import build_info

PAGE = report.PAGE.with_name("celery.md")
REDIS, TRANSPORT = "Celery on Redis", "Celery on telha-queue"
SYSTEMS = {REDIS: celery_on_redis, TRANSPORT: celery_on_telha}
WORKLOADS = [Workload(*each) for each in product((Durability.OS, Durability.SYNC), (False, True))]


def main() -> int:
    """Return 0 if every target is met, otherwise 1."""
    arguments = _parse_arguments()
    options = Options(arguments.quick, arguments.folder.resolve())
    for name in [name for name in os.environ if name.startswith("CELERY_")]:
        del os.environ[name]  # CELERY_BROKER_URL would override the benchmark's own servers
    stop_on_sigterm()
    results = []
    try:
        versions = (
            f"Celery {version('celery')}, kombu {version('kombu')}, Redis {RedisStreams().version()}, "
            + "RocksDB {rocksdb} {rocksdb_mode}".format_map(build_info())
        )
        for workload in WORKLOADS:
            for result in summarize(workload, measure(workload, options)):
                print(report.format_line(result), flush=True)
                results.append(result)
    except PackageNotFoundError as error:
        sys.exit(f'bench: {error.name} is not installed; "make bench-celery" installs it')
    except PeerFailed as error:
        sys.exit(f"bench: {error}")
    summary, exit_code = report.conclude(results, versions)
    print(summary)
    if not options.quick:
        publish(PAGE, results, summary)
    return exit_code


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
        ratios = [our / their for our, their in zip(ours, theirs, strict=True)]
        detail = f"{median(ours):,.0f} vs {median(theirs):,.0f} tasks/s; rounds {min(ratios):.2f} to {max(ratios):.2f}"
        yield Measurement(f"{TRANSPORT}, {phase}, {setting}", median(ratios), 1, at_least=True, detail=detail)


def publish(page: Path, results: list[Measurement], summary: str) -> None:
    """Replace the results on the page."""
    rows = sorted(results, key=lambda result: result.label.split(", ")[:2])
    report.replace_section(page, "\n".join([*report.table(rows), "", summary, ""]))


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m bench.celery", description=__doc__)
    parser.add_argument("--quick", action="store_true", help="run one short round; do not update the docs")
    return parse_with_folder(parser, "directory for the queues, on the disk to measure")


if __name__ == "__main__":
    sys.exit(main())
