"""Compare the interpreters, and then the systems in rounds."""

from __future__ import annotations

import sys
from collections.abc import Collection
from typing import Any

from bench.batching import DRAIN, WORKLOADS
from bench.batching.systems import ASYNC, DEF, PEERS, POSTGRES, SYSTEMS, Case, measure
from bench.load import Options
from bench.peers.adapters.postgresql import SERVER_SETTINGS
from bench.peers.protocol import expect
from bench.peers.rounds import scratch_directory
from bench.programs import Programs
from bench.turns import take_turns

MAX_SPEED_RATIO = 1.25
"""Optimized builds of adjacent versions differ by less, and an unoptimized build by more."""

DRAIN_SECS = 3
ON_POSTGRES = (DEF, ASYNC, "gylo", "pgqueuer")
BACKLOGS = {
    Case("small", "sync"): {
        DEF: 250_000,
        ASYNC: 250_000,
        "blitzq": 100_000,
        "cauli": 100_000,
        "ardiq": 20_000,
        "taskiq": 15_000,
        "Dramatiq": 12_000,
        "Celery": 2500,
        "SAQ": 6000,
        "BullMQ": 4000,
        "Huey": 7000,
    },
    Case("small", POSTGRES): dict.fromkeys(ON_POSTGRES, 64_000),
    Case("small, half the backlog", POSTGRES): dict.fromkeys(ON_POSTGRES, 32_000),
    Case("small", "os"): {DEF: 280_000, ASYNC: 280_000, "blitzq": 120_000, "cauli": 120_000, "Huey": 15_000},
    Case("document", "sync"): dict.fromkeys((DEF, ASYNC, "blitzq", "cauli"), 25_000),
    Case("document", POSTGRES): dict.fromkeys(ON_POSTGRES, 10_000),
    Case("document", "os"): dict.fromkeys((DEF, ASYNC, "blitzq", "cauli"), 25_000),
    Case("document with reaping", "sync"): {DEF: 25_000},
    Case("1 ms of CPU", "os"): dict.fromkeys((DEF, "blitzq", "Huey"), 4500),
    Case("50 ms of waiting", "os"): {ASYNC: 50_000, "blitzq": 50_000, "taskiq": 15_000},
    Case("delay to start", "os"): dict.fromkeys((DEF, "blitzq", "cauli", "taskiq", "Huey"), 412),
}
"""The systems of each case, with their tasks in the first round. Later rounds are sized by the previous rate.

On PostgreSQL, a rate can depend on the backlog, so all systems and rounds have the same backlog.
"""


def probe_interpreters(options: Options, peers_python: str, packages: Collection[str] = PEERS) -> dict[str, Any]:
    """Describe both interpreters. They take turns and keep their best time, because the machine's speed varies."""
    command = "bench.batching.interpreter"
    probes: dict[str, list[dict[str, Any]]] = {"ours": [], "peers": []}
    with scratch_directory(options.folder) as directory:
        for _ in range(options.size(8, 1)):
            probes["ours"].append(Programs(directory).call(command))
            probes["peers"].append(Programs(directory, python=peers_python).call(" ".join([command, *packages])))
    return {side: min(each, key=lambda probe: probe["secs"]) for side, each in probes.items()}


def check_interpreters(interpreters: dict[str, Any]) -> None:
    ratio = interpreters["peers"]["secs"] / interpreters["ours"]["secs"]
    expect(
        1 / MAX_SPEED_RATIO <= ratio <= MAX_SPEED_RATIO,
        f"{sys.executable} is {ratio:.2f} times as fast as the peers' interpreter; use equally optimized builds, "
        "such as Debian's or conda-forge's (pyenv's default build is not optimized)",
    )


def run(options: Options, peers_python: str, limit_secs: float) -> dict[str, Any]:
    """Return each round's figures by row and system, and the turns that failed."""
    from tests.postgres.servers import Server  # needs psycopg

    backlogs = {case: dict(tasks) for case, tasks in BACKLOGS.items()}

    def turn(case: Case, name: str) -> dict[str, int]:
        result = measure(SYSTEMS[name], case, backlogs[case][name], options, peers_python, postgres)
        if DRAIN in result and case.store != POSTGRES:
            first = BACKLOGS[case][name]  # the bounds limit an outlier's effect, and Redis's memory
            backlogs[case][name] = min(max(DRAIN_SECS * result[DRAIN], first // 2), 2 * first)
        return result

    with scratch_directory(options.folder) as directory, Server(SERVER_SETTINGS, parent=directory) as postgres:
        results, failures = take_turns(BACKLOGS, turn, options.size(3, 1), limit_secs)
    figures = {
        f"{case}: {figure}": {
            name: [each[figure] for each in rounds] for name, rounds in systems.items() if figure in rounds[0]
        }
        for case, systems in results.items()
        for figure in WORKLOADS[case.workload].figures
    }
    return {"figures": figures, "failures": failures}
