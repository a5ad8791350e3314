"""Compare the interpreters, and then the systems in rounds."""

from __future__ import annotations

import sys
import time
from collections.abc import Sequence
from itertools import product
from typing import Any

from bench.batching import BULK_TASKS
from bench.batching.systems import PEERS, POSTGRES, STORES, WITH_HOOKS, WITH_REAPING, measure
from bench.load import Options
from bench.peers.__main__ import log
from bench.peers.adapters.postgresql import SERVER_SETTINGS
from bench.peers.protocol import expect
from bench.peers.rounds import rotated, scratch_directory
from bench.programs import Programs

MAX_SPEED_RATIO = 1.25
"""Optimized builds of adjacent versions differ by less, and an unoptimized build by more."""

PLAIN_CASES = tuple(product(BULK_TASKS, STORES))
ALL_CASES = (*PLAIN_CASES, (WITH_HOOKS, "sync"), (WITH_REAPING, "sync"))
"""Pairs of a workload and a store. Hooks cost the same on every store."""

Rates = dict[str, dict[str, list[int]]]
"""Each round's tasks per second, by row and system."""


def probe_interpreters(options: Options, peers_python: str) -> dict[str, Any]:
    """Describe both interpreters. They take turns and keep their best time, because the machine's speed varies."""
    command = "bench.batching.interpreter"
    packages = " ".join(peer.app for peer in PEERS)
    probes: dict[str, list[dict[str, Any]]] = {"ours": [], "peers": []}
    with scratch_directory(options.folder) as directory:
        for _ in range(options.size(5, 1)):
            probes["ours"].append(Programs(directory).call(command))
            probes["peers"].append(Programs(directory, python=peers_python).call(f"{command} {packages}"))
    return {side: min(each, key=lambda probe: probe["secs"]) for side, each in probes.items()}


def check_interpreters(interpreters: dict[str, Any]) -> None:
    ratio = interpreters["peers"]["secs"] / interpreters["ours"]["secs"]
    expect(
        1 / MAX_SPEED_RATIO <= ratio <= MAX_SPEED_RATIO,
        f"{sys.executable} is {ratio:.2f} times as fast as the peers' interpreter; use equally optimized builds, "
        "such as Debian's or conda-forge's (pyenv's default build is not optimized)",
    )


def run(options: Options, peers_python: str, deadline: float, cases: Sequence[tuple[str, str]] = PLAIN_CASES) -> Rates:
    """Run three rounds, or fewer if the next would end after the deadline."""
    from tests.postgres.servers import Server  # needs psycopg

    rates: Rates = {}
    with scratch_directory(options.folder) as directory, Server(SERVER_SETTINGS, parent=directory) as postgres:
        for number in range(options.size(3, 1)):
            started = time.monotonic()
            for workload, store in cases:
                label = f"{workload}, {store if store == POSTGRES else f'`{store}`'}"
                for system in rotated(STORES[store], number):
                    log(f"round {number + 1}, {time.monotonic() - started:.1f} s: {label}: {system.name}")
                    for phase, rate in measure(system, store, workload, options, peers_python, postgres).items():
                        rates.setdefault(f"{label}: {phase}", {}).setdefault(system.name, []).append(round(rate))
            round_secs = time.monotonic() - started
            if time.monotonic() + round_secs > deadline:
                break
    return rates
