"""Compare Celery on telha-queue with Celery on Redis. A full run writes bench/results/celery.json."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Iterator
from importlib.metadata import version

from bench import runner
from bench.batching import DRAIN, SINGLE
from bench.batching.systems import CELERY, Case, measure
from bench.load import Measurement, Options, advantage
from bench.peers.adapters.redis_streams import RedisStreams
from bench.peers.protocol import expect
from bench.turns import take_turns

BROKERS = {"telha-queue": CELERY._replace(is_peer=False), "Redis": CELERY}
RESULTS = {"small": "no results", "small with results": "with results"}
CASES = {Case(workload, store): BROKERS for store in ("os", "sync") for workload in RESULTS}
TASKS = 3000


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m bench celery", description=__doc__)
    return runner.run("celery", {"celery": run}, runner.parse_arguments(parser), _versions)


def run(options: Options) -> Iterator[Measurement]:
    results, failures = take_turns(
        CASES, lambda case, name: measure(BROKERS[name], case, TASKS, options), options.size(3, 1)
    )
    expect(not failures, f"these turns failed: {'; '.join(failures)}")
    for phase, figure in {"consuming": DRAIN, "publishing": SINGLE}.items():
        for case, rounds in results.items():
            ours, theirs = ([each[figure] for each in rounds[name]] for name in BROKERS)
            yield advantage(f"{phase}, {case.store}, {RESULTS[case.workload]}", "Redis", ours, theirs)


def _versions() -> list[str]:
    return [f"Celery {version('celery')}", f"kombu {version('kombu')}", f"Redis {RedisStreams().version()}"]


if __name__ == "__main__":
    sys.exit(main())
